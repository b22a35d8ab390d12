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

// withNodeGatePanels adds the row for NodeGates. It belongs on the fleet dashboard, because the manager exports
// these metrics.
func withNodeGatePanels(fleet *dashboard.DashboardBuilder) *dashboard.DashboardBuilder {
	return fleet.WithRow(dashboard.NewRowBuilder("NodeGates")).
		WithPanel(timeSeriesPanel("Nodes waiting for a NodeGate", "Number of Nodes on which a gate's DaemonSets are not ready, by gate and state.",
			`sum by (nodegate, state) (`+deduplicated(`caap5spot_nodegate_nodes{cluster=~"$cluster", nodegate=~"$namespace/.*", cluster_name=~"$workload", state!="ready"}`, "nodegate", "cluster_name", "state")+`)`,
			"{{nodegate}} {{state}}").Span(third)).
		WithPanel(timeSeriesPanel("Oldest NodeGate taint", "Age of the oldest taint of each gate.",
			`max by (nodegate) (caap5spot_nodegate_longest_gated_seconds{cluster=~"$cluster", nodegate=~"$namespace/.*", cluster_name=~"$workload"})`, "{{nodegate}}").Unit("s").Span(third)).
		WithPanel(timeSeriesPanel("NodeGate taints added", "Taints added in the last hour, by gate and reason, in all Clusters of the gate.",
			`sum by (nodegate, reason) (`+deduplicated(`increase(caap5spot_nodegate_taints_added_total{cluster=~"$cluster", nodegate=~"$namespace/.*"}[1h])`, "pod", "nodegate", "reason")+`)`,
			"{{nodegate}} {{reason}}").Span(third))
}
