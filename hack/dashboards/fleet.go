/*
Copyright 2026 The 5-Spot Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package main

import (
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
)

// unfiltered is the title suffix for a row that the namespace and Cluster variables cannot filter.
const unfiltered = " (all namespaces)"

// fleetDashboard shows the savings and problems first, then the state of the objects and the manager.
func fleetDashboard() *dashboard.DashboardBuilder {
	// onlyThisManager filters out other controllers that export the same generic metrics. It matches on a metric
	// that only this provider exports, so it works with any job name.
	const onlyThisManager = ` and on (cluster, job, instance) caap5spot_time_zone_rules_info`
	wantedNodeTime := func(states string) string {
		return `sum(` + deduplicated(`increase(caap5spot_wanted_node_seconds_total{cluster=~"$cluster", state=~"`+states+`"}[$__range])`, "pod", "kind", "state") + `)`
	}
	fleet := newDashboard("5spot-fleet", "5-Spot / Fleet", "What runs, what is wrong and what was saved, for all ScheduledMachines and scheduled pools.",
		"Management cluster", "caap5spot_scheduledmachines").Time("now-7d", "now").Refresh("5m").
		WithVariable(filterVariable("namespace", "Namespace", `caap5spot_object_machines{cluster=~"$cluster"}`, "object_namespace")).
		WithVariable(filterVariable("workload", "Cluster", `caap5spot_object_machines{cluster=~"$cluster", object_namespace=~"$namespace"}`, "cluster_name")).
		WithVariable(dashboard.NewTextBoxVariableBuilder("price").Label("Price per machine-hour").DefaultValue(dashboard.StringOrMap{String: new("")}))
	fleet = withObjectPanels(withOverviewPanels(fleet)).
		WithRow(dashboard.NewRowBuilder("Current state" + unfiltered)).
		WithPanel(statPanel("ScheduledMachines", "Number of ScheduledMachines by phase.",
			`sum by (phase) (`+deduplicated(`caap5spot_scheduledmachines{cluster=~"$cluster"}`, "phase")+`) > 0`, "{{phase}}").Span(half)).
		WithPanel(statPanel("Scheduled time with a Ready Node", "Share of the scheduled time in the selected range in which the Node was Ready and schedulable. Use startEarly to keep startup time from lowering it.",
			wantedNodeTime("ready")+` / `+wantedNodeTime("ready|missing"), "").Unit("percentunit").Decimals(1)).
		WithPanel(statPanel("Paused", "Number of ScheduledMachines, pools and NodeGates that are paused.",
			`sum(`+deduplicated(`caap5spot_paused_objects{cluster=~"$cluster"}`, "kind")+`)`, "").Thresholds(threshold(1, "orange"))).
		WithPanel(statPanel("Next transition", "The next time that any schedule turns on (activation) or off (cleanup).",
			`1000 * min by (edge) (caap5spot_next_edge_timestamp_seconds{cluster=~"$cluster"})`, "{{edge}}").Unit("dateTimeFromNow").Span(third)).
		WithPanel(statPanel("Upcoming transitions", "Number of ScheduledMachines and pools that turn on (activation) or off (cleanup) in the next hour and the next 24 hours.",
			`sum by (edge, within) (`+deduplicated(`caap5spot_upcoming_edges{cluster=~"$cluster"}`, "edge", "within")+`)`, "{{edge}} in {{within}}").Span(2 * third)).
		WithPanel(timeSeriesPanel("ScheduledMachines over time", "Number of ScheduledMachines by phase.",
			`sum by (phase) (`+deduplicated(`caap5spot_scheduledmachines{cluster=~"$cluster"}`, "phase")+`)`, "{{phase}}")).
		WithPanel(timeSeriesPanel("Aether in workload clusters", "Number of AetherInstallations by state.",
			`sum by (state) (`+deduplicated(`caap5spot_aether_installations{cluster=~"$cluster"}`, "state")+`) > 0`, "{{state}}")).
		WithPanel(timeSeriesPanel("Reconcile errors", "Failed reconciles per second, by controller. Failed reconciles are retried.",
			`sum by (controller) (`+deduplicated(`rate(controller_runtime_reconcile_errors_total{cluster=~"$cluster"}[$__rate_interval])`+onlyThisManager, "pod", "controller")+`)`, "{{controller}}").Span(full)).
		WithRow(dashboard.NewRowBuilder("Performance" + unfiltered)).
		WithPanel(timeSeriesPanel("Transition delay", "99th percentile of the delay in creating or deleting a Machine on schedule, over the last hour.",
			`histogram_quantile(0.99, sum by (le, edge) (increase(caap5spot_edge_lateness_seconds_bucket{cluster=~"$cluster"}[1h])))`, "{{edge}}").Unit("s")).
		WithPanel(timeSeriesPanel("Time from Node Ready to tainted", "Median and 99th percentile of the time from a Node becoming Ready to its taints being applied, over the last hour.",
			`histogram_quantile(0.5, sum by (le) (increase(caap5spot_node_taint_delay_seconds_bucket{cluster=~"$cluster"}[1h])))`, "p50").Unit("s").
			WithTarget(query(`histogram_quantile(0.99, sum by (le) (increase(caap5spot_node_taint_delay_seconds_bucket{cluster=~"$cluster"}[1h])))`, "p99").Range().RefId("B"))).
		WithPanel(timeSeriesPanel("Writes to Nodes", "Node updates per second, by type of change. The rate is zero in the steady state.",
			`sum by (reason) (`+deduplicated(`rate(caap5spot_node_writes_total{cluster=~"$cluster"}[$__rate_interval])`, "pod", "reason")+`)`, "{{reason}}")).
		WithPanel(timeSeriesPanel("Elected leaders", "Each management cluster should have exactly one leader at all times.",
			`sum by (cluster) (`+deduplicated(`leader_election_master_status{cluster=~"$cluster", name="controller-leader-election-caap5spot"}`, "pod")+`)`, "leaders {{cluster}}"))
	return withNodeGatePanels(withPoolPanels(fleet))
}
