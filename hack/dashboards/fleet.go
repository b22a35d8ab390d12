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

// fleetDashboard shows the current state of ScheduledMachines, upcoming transitions and problems.
func fleetDashboard() *dashboard.DashboardBuilder {
	const needsKubeStateMetrics = "Requires kube-state-metrics, configured with templates/metrics/kube-state-metrics.yaml."
	// onlyThisManager filters out other controllers that export the same generic metrics. It matches on a metric
	// that only this provider exports, so it works with any job name.
	const onlyThisManager = ` and on (cluster, job, instance) caap5spot_time_zone_rules_info`
	wantedNodeTime := func(states string) string {
		return `sum(` + deduplicated(`increase(caap5spot_wanted_node_seconds_total{cluster=~"$cluster", state=~"`+states+`"}[$__range])`, "pod", "kind", "state") + `)`
	}
	fleet := newDashboard("5spot-fleet", "5-Spot / Fleet", "Current state, upcoming transitions and problems of all ScheduledMachines and ScheduledPools.", "caap5spot_scheduledmachines").
		WithRow(dashboard.NewRowBuilder("Current state")).
		WithPanel(statPanel("ScheduledMachines", "Number of ScheduledMachines by phase.",
			`sum by (phase) (`+deduplicated(`caap5spot_scheduledmachines{cluster=~"$cluster"}`, "phase")+`) > 0`, "{{phase}}").Span(half)).
		WithPanel(statPanel("Taint conflicts", "Number of ScheduledMachines whose declared taint was set to a different value by another user or controller.",
			`sum(`+deduplicated(`caap5spot_taint_conflicts{cluster=~"$cluster"}`)+`)`, "").Thresholds(threshold(1, "orange"))).
		WithPanel(statPanel("Unreachable clusters", "In these clusters, taints and Aether are not reconciled, and Machines can start and stop late.",
			`sum(`+deduplicated(`caap5spot_clusters{cluster=~"$cluster", connection="down"}`)+`)`, "").Thresholds(threshold(1, "red"))).
		WithRow(dashboard.NewRowBuilder("Availability")).
		WithPanel(statPanel("Scheduled time with a Ready Node", "Share of the scheduled time in the selected range in which the Node was Ready and schedulable. Use startEarly to keep startup time from lowering it.",
			wantedNodeTime("ready")+` / `+wantedNodeTime("ready|missing"), "").Unit("percentunit").Decimals(1).Span(half)).
		WithPanel(statPanel("Paused", "Number of ScheduledMachines and ScheduledPools that do not follow their schedules because of a pause.",
			`sum(`+deduplicated(`caap5spot_paused_objects{cluster=~"$cluster"}`, "kind")+`)`, "").Thresholds(threshold(1, "orange")).Span(half)).
		WithPanel(tablePanel("Overdue, by name", "Objects with a missing Node, an undeleted host or a pause that has lasted past its deadline.",
			deduplicated(`caap5spot_overdue_seconds{cluster=~"$cluster"}`, "kind", "object_namespace", "name", "reason"), "duration", "kind", "object_namespace", "name", "reason").
			OverrideByName("duration", []dashboard.DynamicConfigValue{{Id: "unit", Value: "s"}}).Span(full)).
		WithRow(dashboard.NewRowBuilder("Upcoming")).
		WithPanel(statPanel("Next transition", "The next time that any schedule turns on (activation) or off (cleanup).",
			`1000 * min by (edge) (caap5spot_next_edge_timestamp_seconds{cluster=~"$cluster"})`, "{{edge}}").Unit("dateTimeFromNow").Span(third)).
		WithPanel(statPanel("Upcoming transitions", "Number of ScheduledMachines that turn on (activation) or off (cleanup) in the next hour and the next 24 hours.",
			`sum by (edge, within) (`+deduplicated(`caap5spot_upcoming_edges{cluster=~"$cluster"}`, "edge", "within")+`)`, "{{edge}} in {{within}}").Span(2 * third)).
		WithPanel(tablePanel("Next transitions, by name", needsKubeStateMetrics,
			`1000 * bottomk(20, `+deduplicated(`caap5spot_scheduledmachine_status_next_change{cluster=~"$cluster"}`, "namespace", "name")+` > time())`, "next change", "namespace", "name").
			OverrideByName("next change", []dashboard.DynamicConfigValue{{Id: "unit", Value: "dateTimeFromNow"}})).
		WithPanel(timeSeriesPanel("ScheduledMachines over time", "Number of ScheduledMachines by phase.",
			`sum by (phase) (`+deduplicated(`caap5spot_scheduledmachines{cluster=~"$cluster"}`, "phase")+`)`, "{{phase}}")).
		WithRow(dashboard.NewRowBuilder("Problems")).
		WithPanel(tablePanel("Taint conflicts, by name", needsKubeStateMetrics+" The TaintOwnershipConflict condition identifies the taint.",
			deduplicated(`caap5spot_scheduledmachine_status_condition{cluster=~"$cluster", type="TaintOwnershipConflict", status="True"}`, "namespace", "name")+` == 1`, "", "namespace", "name")).
		WithPanel(tablePanel("Unreachable clusters, by name", "Workload clusters to which the manager's ClusterCache has no connection.",
			deduplicated(`capi_cluster_cache_connection_up{cluster=~"$cluster"}`+onlyThisManager, "cluster_namespace", "cluster_name")+` == 0`, "", "cluster_namespace", "cluster_name")).
		WithPanel(timeSeriesPanel("Aether in workload clusters", "Number of AetherInstallations by state.",
			`sum by (state) (`+deduplicated(`caap5spot_aether_installations{cluster=~"$cluster"}`, "state")+`) > 0`, "{{state}}").Span(full)).
		WithPanel(timeSeriesPanel("Reconcile errors", "Failed reconciles per second, by controller. Failed reconciles are retried.",
			`sum by (controller) (`+deduplicated(`rate(controller_runtime_reconcile_errors_total{cluster=~"$cluster"}[$__rate_interval])`+onlyThisManager, "pod", "controller")+`)`, "{{controller}}").Span(full)).
		WithRow(dashboard.NewRowBuilder("Performance")).
		WithPanel(timeSeriesPanel("Transition delay", "99th percentile of the delay in creating or deleting a Machine on schedule, over the last hour.",
			`histogram_quantile(0.99, sum by (le, edge) (increase(caap5spot_edge_lateness_seconds_bucket{cluster=~"$cluster"}[1h])))`, "{{edge}}").Unit("s")).
		WithPanel(timeSeriesPanel("Time from Node Ready to tainted", "Median and 99th percentile of the time from a Node becoming Ready to its taints being applied, over the last hour.",
			`histogram_quantile(0.5, sum by (le) (increase(caap5spot_node_taint_delay_seconds_bucket{cluster=~"$cluster"}[1h])))`, "p50").Unit("s").
			WithTarget(query(`histogram_quantile(0.99, sum by (le) (increase(caap5spot_node_taint_delay_seconds_bucket{cluster=~"$cluster"}[1h])))`, "p99").Range().RefId("B"))).
		WithPanel(timeSeriesPanel("Writes to Nodes", "Node updates per second, by type of change. The rate is zero in the steady state.",
			`sum by (reason) (`+deduplicated(`rate(caap5spot_node_writes_total{cluster=~"$cluster"}[$__rate_interval])`, "pod", "reason")+`)`, "{{reason}}")).
		WithPanel(timeSeriesPanel("Elected leaders", "Each management cluster should have exactly one leader at all times.",
			`sum by (cluster) (`+deduplicated(`leader_election_master_status{cluster=~"$cluster", name="controller-leader-election-caap5spot"}`, "pod")+`)`, "leaders {{cluster}}")).
		WithRow(dashboard.NewRowBuilder("Savings")).
		WithPanel(statPanel("Machine hours on and off", "Total hours that ScheduledMachines spent with a Machine (on) and without one (off) in the selected time range.",
			`sum by (state) (`+deduplicated(`increase(caap5spot_machine_seconds_total{cluster=~"$cluster"}[$__range])`, "pod", "state")+`) / 3600`, "{{state}}").
			Unit("suffix: h").Decimals(1).Span(2 * half))
	return withPoolPanels(fleet)
}
