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
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// alertCases gives, for each alert, its metric, healthy and failing values, and the labels that the alert
// should have besides cluster.
var alertCases = map[string]alertCase{
	"FiveSpotClusterUnreachable":     problemCase("ClusterUnreachable", 10, `severity="warning"`),
	"FiveSpotEdgeMissed":             problemCase("EdgeMissed", 5, `severity="critical", edge="r"`),
	"FiveSpotNotReconciled":          problemCase("NotReconciled", 10, `severity="warning"`),
	"FiveSpotMachineMissing":         problemCase("MachineMissing", 5, `severity="warning"`),
	"FiveSpotNodeMissing":            problemCase("NodeMissing", 0, `severity="warning"`),
	"FiveSpotHostNotDeleted":         problemCase("HostNotDeleted", 0, `severity="warning"`),
	"FiveSpotPoolLeftOn":             problemCase("PoolLeftOn", 60, `severity="warning"`),
	"FiveSpotPausedTooLong":          problemCase("PausedTooLong", 20, `severity="warning"`),
	"FiveSpotPoolScheduleNotApplied": problemCase("PoolScheduleNotApplied", 10, `severity="warning"`),
	"FiveSpotScheduleMissing":        problemCase("ScheduleMissing", 5, `severity="warning"`),
	"FiveSpotHolidaysRunningOut":     problemCase("HolidaysRunningOut", 15, `severity="warning", reason="r"`),
	"FiveSpotTaintConflict":          problemCase("TaintConflict", 15, `severity="warning"`),
	"FiveSpotNodeHeld":               problemCase("NodeHeld", 10, `severity="warning"`),
	"FiveSpotReclaimNotArmed":        problemCase("ReclaimNotArmed", 10, `severity="warning"`),
	"FiveSpotNodeGateNotReady":       problemCase("NodeGateNotReady", 15, `severity="warning", nodegate="team/m"`),
	"FiveSpotInstallationStuck":      problemCase("InstallationStuck", 30, `severity="warning"`),
	"FiveSpotNotReady":               problemCase("NotReady", 30, `severity="warning"`),
	"FiveSpotNeedsAttention":         problemCase("NeedsAttention", 15, `severity="warning", reason="r"`),
	"FiveSpotStalled":                problemCase("Stalled", 5, `severity="warning", reason="r"`),

	"FiveSpotDrainTimedOut": {`caap5spot_object_problem{object_namespace="team",problem="NeedsAttention",reason="DrainTimedOut"}`,
		"_x76 1x80", "_x75 1x80", `severity="none", namespace="team", object_namespace="team"`},
	"FiveSpotNodesUnusable": {`caap5spot_object_unusable_ratio{` + emptyPool + `}`,
		"0x3 1x80", "0x2 1x80", `severity="warning", namespace="team", kind="MachineDeployment", object_namespace="team", name="p", cluster_name="w"`},
	"FiveSpotAllObjectsFiltered":  {`caap5spot_watch_filter_objects{state="excluded"}`, "0x80", "3x80", `severity="warning"`},
	"FiveSpotEdgeLate":            {`caap5spot_edge_lateness_seconds_count{edge="cleanup"}`, "0x80", "0x70 1x10", `severity="none", edge="cleanup"`},
	"FiveSpotNodeGated":           {`caap5spot_nodegate_longest_gated_seconds{nodegate="team/g",cluster_name="w"}`, "60x80", "700x80", `severity="warning", nodegate="team/g", namespace="team", object_namespace="team", cluster_name="w"`},
	"FiveSpotWithoutLeader":       {`leader_election_master_status{name="controller-leader-election-caap5spot"}`, "1x80", "0x80", `severity="critical"`},
	"AetherNodeGated":             {`aether_guard_longest_gated_seconds{}`, "0x80", "700x80", `severity="warning"`},
	"AetherNodesHeldOpen":         {`aether_guard_held_open_nodes{reason="MaxClosed"}`, "0x80", "3x80", `severity="critical", reason="MaxClosed"`},
	"AetherGuardMissing":          {`aether_guard_gated_nodes{}`, "0x80", "0x10 stale", `severity="critical"`},
	"AetherAgentUnchained":        {`aether_agent_chained{}`, "1x80", "0x80", `severity="warning", instance="node"`},
	"AetherPluginTakenOut":        {`aether_agent_conflist_reasserts_total{}`, "0x80", "0+1x80", `severity="warning", instance="node"`},
	"AetherTaintConflict":         {`aether_agent_taints_removed_total{}`, "1x70 3x10", "0+1x80", `severity="warning", instance="node"`},
	"FiveSpotAetherNodeGated":     {`caap5spot_aether_longest_gated_seconds{object_namespace="team",cluster_name="w"}`, "60x80", "700x80", `severity="warning", namespace="team", object_namespace="team", cluster_name="w"`},
	"FiveSpotPoliciesNotRetained": {`caap5spot_unretained_policies{}`, "0x80", "1x80", `severity="warning"`},
	"FiveSpotClusterSleepsSoon": {`caap5spot_object_next_size_timestamp_seconds{namespace="caap5spot-system",object_namespace="team",cluster_name="w",size="0"}`,
		"5401x80", "5400x80", `severity="none", namespace="team", object_namespace="team", cluster_name="w"`},
	"FiveSpotAPIUnavailable": {`caap5spot_api_state{resource="nodegates",state="Forbidden"}`, "1 stale", "1x80",
		`severity="warning", resource="nodegates", state="Forbidden"`},
	"AetherPluginFailing": {`aether_agent_cni_failures_total{command="ADD",cause="Timeout"}`, "0x80", "0+1x80",
		`severity="warning", instance="node", command="ADD", cause="Timeout"`},
}

// emptyPool holds the labels of a pool that wants one Node, and has none.
const emptyPool = `namespace="caap5spot-system", kind="MachineDeployment", object_namespace="team", name="p", cluster_name="w"`

type alertCase struct{ metric, healthy, failing, labels string }

// problemCase returns the case for an alert that fires once a problem has lasted the given minutes. At minute 75, the
// failing series has lasted exactly that long, and the healthy one a minute less. The series has the manager's
// namespace, which the alert must replace with the object's namespace.
func problemCase(problem string, minutes int, labels string) alertCase {
	const object = `kind="k", object_namespace="team", name="m", cluster_name="w"`
	return alertCase{
		fmt.Sprintf(`caap5spot_object_problem{%s, namespace="caap5spot-system", problem=%q, reason="r"}`, object, problem),
		fmt.Sprintf("_x%d 1x80", 76-minutes), fmt.Sprintf("_x%d 1x80", 75-minutes), object + `, namespace="team", ` + labels,
	}
}

// Each failure occurs in a cluster named after its alert, and two jobs scrape every target.
func TestEachAlertNamesTheRightClusterOnce(t *testing.T) {
	g := NewWithT(t)
	files, err := filepath.Glob("../../templates/alerts/*.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	var clusters fleet
	var firing []sample
	for i := range files {
		files[i], err = filepath.Abs(files[i])
		g.Expect(err).NotTo(HaveOccurred())
		for _, alert := range alertsIn(g, files[i]) {
			g.Expect(alertCases).To(HaveKey(alert))
			clusters.addFailingCluster(alert)
			firing = append(firing, sample{fmt.Sprintf(`ALERTS{alertname=%q, alertstate="firing", cluster=%q, %s}`, alert, alert, alertCases[alert].labels), 1})
		}
	}
	g.Expect(firing).To(HaveLen(len(alertCases)))
	promtool(g, t, "test", "rules", writeYAML(g, t, map[string]any{"rule_files": files, "group_eval_order": groupOrder, "evaluation_interval": "1m", "tests": []any{map[string]any{
		"interval": "1m", "input_series": clusters, "promql_expr_test": []query{{`ALERTS{alertstate="firing"}`, "75m", firing}},
	}}}))
}

func alertsIn(g Gomega, path string) (names []string) {
	for _, group := range readRules(g, path).Groups {
		for _, rule := range group.Rules {
			if rule.Alert != "" && !slices.Contains(names, rule.Alert) {
				names = append(names, rule.Alert)
			}
		}
	}
	return names
}

// addFailingCluster adds a cluster that is healthy except for the cause of one alert.
func (f *fleet) addFailingCluster(alert string) {
	manager := podTargets(alert, "manager", "caap5spot-manager", "capi-providers")
	f.export(manager, "0x80", `process_start_time_seconds{}`, `caap5spot_edge_lateness_seconds_bucket{edge="cleanup",le="30"}`)
	for name, alertCase := range alertCases {
		values, targets := alertCase.healthy, manager
		if name == alert {
			values = alertCase.failing
		}
		switch {
		case strings.HasPrefix(alertCase.metric, "aether_agent_"):
			targets = agentTargets(alert)
		case strings.HasPrefix(alertCase.metric, "aether_guard_"):
			targets = podTargets(alert, "guard", "aether-guard", "aether-system/aether-guard")
		case strings.HasPrefix(alertCase.metric, "caap5spot_") && alert == "FiveSpotWithoutLeader":
			continue // Only the leader exports object metrics.
		}
		f.export(targets, values, alertCase.metric)
	}
}
