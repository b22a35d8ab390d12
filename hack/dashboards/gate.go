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

// nodeGateDashboard shows how many Nodes have Aether's startup taint, for how long, and why.
func nodeGateDashboard() *dashboard.DashboardBuilder {
	return newDashboard("5spot-node-gate", "5-Spot / Node gate", "Nodes that Aether gates with a startup taint until their agent can set up Pod networking.", "Cluster", "aether_guard_gated_nodes").
		WithRow(dashboard.NewRowBuilder("Current state")).
		WithPanel(statPanel("Gated Nodes", "Number of Nodes with the taint aether.io/agent-not-ready.",
			`sum(`+deduplicated(`aether_guard_gated_nodes{cluster=~"$cluster"}`)+`)`, "").Thresholds(threshold(1, "orange"))).
		WithPanel(statPanel("Longest time gated", "Longest time that any Node has currently had the startup taint.",
			`max(aether_guard_longest_gated_seconds{cluster=~"$cluster"})`, "").Unit("s").Thresholds(threshold(600, "red"))).
		WithPanel(statPanel("Nodes missing the CNI plugin", "Number of Nodes whose CNI configuration does not include Aether's plugin.",
			`sum(1 - `+deduplicated(`aether_agent_chained{cluster=~"$cluster"}`, "instance")+`)`, "").Thresholds(threshold(1, "red"))).
		WithPanel(statPanel("Agent versions", "Number of Nodes that run each version of the agent.",
			`count by (version) (`+deduplicated(`aether_agent_build_info{cluster=~"$cluster"}`, "instance", "version")+`)`, "{{version}}")).
		WithRow(dashboard.NewRowBuilder("Startup taint")).
		WithPanel(timeSeriesPanel("Gated Nodes over time", "Number of Nodes with the startup taint, by cluster.",
			deduplicated(`aether_guard_gated_nodes{cluster=~"$cluster"}`), "{{cluster}}")).
		WithPanel(timeSeriesPanel("Time until the taint is removed", "Median and 99th percentile of the time until the agent removed the startup taint, over the last hour.",
			`histogram_quantile(0.5, sum by (le) (increase(aether_agent_gated_seconds_bucket{cluster=~"$cluster"}[1h])))`, "p50").Unit("s").
			WithTarget(query(`histogram_quantile(0.99, sum by (le) (increase(aether_agent_gated_seconds_bucket{cluster=~"$cluster"}[1h])))`, "p99").Range().RefId("B"))).
		WithPanel(timeSeriesPanel("Startup taints added", "Startup taints added in the last hour, by reason: a new Node, a reboot, or an agent that was missing for 30 seconds.",
			`sum by (reason) (`+deduplicated(`increase(aether_guard_taints_added_total{cluster=~"$cluster"}[1h])`, "pod", "reason")+`)`, "{{reason}}")).
		WithPanel(timeSeriesPanel("CNI configuration repairs", "How often the agent restored Aether's plugin in the CNI configuration in the last hour, for the top ten Nodes.",
			`topk(10, `+deduplicated(`increase(aether_agent_conflist_reasserts_total{cluster=~"$cluster"}[1h])`, "instance")+`)`, "{{cluster}} {{instance}}")).
		WithRow(dashboard.NewRowBuilder("CNI plugin calls")).
		WithPanel(timeSeriesPanel("Failed CNI calls", "Failed CNI calls in the last hour, by command and cause.",
			`sum by (command, cause) (`+deduplicated(`increase(aether_agent_cni_failures_total{cluster=~"$cluster"}[1h])`, "instance", "command", "cause")+`)`, "{{command}} {{cause}}")).
		WithPanel(timeSeriesPanel("CNI call duration", "99th percentile of the time that the agent took to handle a CNI call, over the last hour.",
			`histogram_quantile(0.99, sum by (le, command) (increase(aether_agent_cni_request_duration_seconds_bucket{cluster=~"$cluster"}[1h])))`, "{{command}}").Unit("s"))
}
