//go:build extended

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

package alerts_test

import (
	"fmt"
	"strings"
)

// series is an input series for promtool.
type series struct {
	Series string `json:"series"`
	Values string `json:"values"`
}

// Value patterns in promtool's notation that cover 70 minutes.
const (
	always    = "x70"
	perSecond = "0+60x70"
)

// fleet holds the series that Prometheus has scraped from a set of clusters.
type fleet []series

// export adds each metric for each target, all with the same values.
func (f *fleet) export(targets []string, values string, metrics ...string) {
	for _, target := range targets {
		for _, metric := range metrics {
			*f = append(*f, series{strings.Replace(metric, "{", "{"+target+",", 1), values})
		}
	}
}

// podTargets returns the target labels of a Pod, once for each job that scrapes it.
func podTargets(cluster, pod string, jobs ...string) []string {
	targets := make([]string, len(jobs))
	for i, job := range jobs {
		targets[i] = fmt.Sprintf(`cluster=%q,job=%q,instance="%s-%d",pod=%q`, cluster, job, pod, i, pod)
	}
	return targets
}

// agentTargets returns the target labels of an agent. Its jobs use the Node name as the instance.
func agentTargets(cluster string) []string {
	return []string{
		fmt.Sprintf(`cluster=%q,job="aether-agent",instance="node"`, cluster),
		fmt.Sprintf(`cluster=%q,job="aether-system/aether-agent",instance="node",pod="agent"`, cluster),
	}
}

// twoClusters returns two clusters that use the same object names. Two jobs scrape every target, as happens
// if Cluster API's job or a PodMonitor runs alongside the shipped job.
func twoClusters() fleet {
	var f fleet
	for _, cluster := range []string{"a", "b"} {
		f.managers(cluster)
		f.aether(cluster)
	}
	return f
}

// managers adds a leader, a standby replica and Cluster API's own manager.
func (f *fleet) managers(cluster string) {
	leader := podTargets(cluster, "leads", "caap5spot-manager", "capi-providers")
	f.export(leader, "1"+always, `caap5spot_time_zone_rules_info{version="2026a"}`, `leader_election_master_status{name="controller-leader-election-caap5spot"}`)
	f.export(leader, "2"+always, `caap5spot_upcoming_edges{edge="activation",within="1h"}`)
	f.export(leader, "3"+always, `caap5spot_scheduledmachines{phase="Active"}`, `caap5spot_scheduledpools{state="Ready"}`, `caap5spot_pool_replicas{state="ready"}`)
	f.export(leader, "4"+always, `caap5spot_aether_installations{state="Running"}`)
	f.export(leader, "3"+always, `caap5spot_nodegate_nodes{nodegate="team/cni",cluster_name="w",state="gated"}`, `caap5spot_nodegate_longest_gated_seconds{nodegate="team/cni"}`)
	f.export(leader, perSecond, `caap5spot_nodegate_taints_added_total{nodegate="team/cni",reason="Reboot"}`)
	f.export(leader, "7200"+always, `caap5spot_next_edge_timestamp_seconds{edge="activation"}`, `caap5spot_object_next_size_timestamp_seconds{name="m",size="0"}`)
	f.export(leader, perSecond, `controller_runtime_reconcile_errors_total{controller="scheduledmachine"}`, `caap5spot_node_writes_total{reason="added"}`,
		`caap5spot_edge_lateness_seconds_bucket{edge="activation",le="1"}`, `caap5spot_edge_lateness_seconds_bucket{edge="activation",le="+Inf"}`,
		`caap5spot_node_taint_delay_seconds_bucket{le="1"}`, `caap5spot_node_taint_delay_seconds_bucket{le="+Inf"}`)
	f.export(leader, "1"+always, `caap5spot_paused_objects{kind="ScheduledMachine"}`)
	f.export(leader, "1"+always, `caap5spot_object_problem{name="m",problem="NodeMissing"}`, `caap5spot_object_problem{name="m",problem="EdgeMissed"}`)
	f.export(leader, "_x64 1 1 stale", `caap5spot_object_problem{name="in-transition",problem="EdgeMissed"}`)
	f.export(leader, "4"+always, `caap5spot_object_machines{name="m",state="wanted"}`)
	f.export(leader, "3"+always, `caap5spot_object_machines{name="m",state="ready"}`)
	f.export(leader, perSecond, `caap5spot_object_machine_seconds_total{cluster_name="w",account="saved"}`, `caap5spot_object_machine_seconds_total{name="m",account="wasted"}`)
	f.export(leader, "0+45x70", `caap5spot_observed_seconds_total{}`)
	f.export(leader, "0+180x70", `caap5spot_wanted_node_seconds_total{kind="ScheduledMachine",state="ready"}`)
	f.export(leader, perSecond, `caap5spot_wanted_node_seconds_total{kind="ScheduledMachine",state="missing"}`)

	standby := podTargets(cluster, "waits", "caap5spot-manager", "capi-providers")
	f.export(standby, "1"+always, `caap5spot_time_zone_rules_info{version="2026a"}`)
	f.export(standby, "0"+always, `leader_election_master_status{name="controller-leader-election-caap5spot"}`)

	other := podTargets(cluster, "capi-controller-manager", "capi-providers")
	f.export(other, perSecond, `controller_runtime_reconcile_errors_total{controller="machine"}`)
}

// aether adds an agent and two guards. One guard is the leader, and both count gated Nodes.
func (f *fleet) aether(cluster string) {
	leader := podTargets(cluster, "guard-1", "aether-guard", "aether-system/aether-guard")
	standby := podTargets(cluster, "guard-2", "aether-guard", "aether-system/aether-guard")
	f.export(append(leader, standby...), "1"+always, `aether_guard_gated_nodes{}`)
	f.export(leader, "30"+always, `aether_guard_longest_gated_seconds{}`)
	f.export(leader, perSecond, `aether_guard_taints_added_total{reason="Reboot"}`)

	agent := agentTargets(cluster)
	f.export(agent, "0"+always, `aether_agent_chained{}`)
	f.export(agent, "1"+always, `aether_agent_build_info{version="v1"}`)
	f.export(agent, perSecond, `aether_agent_conflist_reasserts_total{}`, `aether_agent_cni_failures_total{command="ADD",cause="Timeout"}`,
		`aether_agent_gated_seconds_bucket{le="1"}`, `aether_agent_gated_seconds_bucket{le="+Inf"}`,
		`aether_agent_cni_request_duration_seconds_bucket{command="ADD",le="1"}`, `aether_agent_cni_request_duration_seconds_bucket{command="ADD",le="+Inf"}`)
}
