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
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/drone/envsubst/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/dashboards"
)

// expectedSamples maps each panel's title to its expected result for the series of twoClusters, in promtool's format.
// The key of a panel's second query is the title followed by " B".
var expectedSamples = map[string][]sample{
	"Needs attention":             {{"{}", 2}},
	"Wanted Nodes that are Ready": {{"{}", 0.75}},
	"Hosts left on":               {{"{}", 2}},
	"Machine-hours saved":         {{"{}", 2}},
	"Money saved":                 {{"{}", 0.2}},
	"Problems": {
		{`{cluster="a", name="m", problem="NodeMissing"}`, 1}, {`{cluster="b", name="m", problem="NodeMissing"}`, 1},
		{`{cluster="a", name="m", problem="EdgeMissed"}`, 1}, {`{cluster="b", name="m", problem="EdgeMissed"}`, 1},
	},
	"Machine-hours":       {{`{account="saved"}`, 2}, {`{account="wasted"}`, 2}},
	"Unmeasured time":     {{"{}", 0.25}},
	"Hosts":               {{`{state="wanted"}`, 8}, {`{state="ready"}`, 6}},
	"Savings, by Cluster": {{`{cluster="a", cluster_name="w"}`, 1}, {`{cluster="b", cluster_name="w"}`, 1}},
	"Machine-hours, by name": {
		{`{cluster="a", cluster_name="w", account="saved"}`, 1}, {`{cluster="b", cluster_name="w", account="saved"}`, 1},
		{`{cluster="a", name="m", account="wasted"}`, 1}, {`{cluster="b", name="m", account="wasted"}`, 1},
	},
	"Next changes of size, by name": {{`{cluster="a", name="m", size="0"}`, 7.2e6}, {`{cluster="b", name="m", size="0"}`, 7.2e6}},

	"ScheduledMachines":                 {{`{phase="Active"}`, 6}},
	"Next transition":                   {{`{edge="activation"}`, 7.2e6}},
	"Upcoming transitions":              {{`{edge="activation", within="1h"}`, 4}},
	"ScheduledMachines over time":       {{`{phase="Active"}`, 6}},
	"Aether in workload clusters":       {{`{state="Running"}`, 8}},
	"Reconcile errors":                  {{`{controller="scheduledmachine"}`, 2}},
	"Transition delay":                  {{`{edge="activation"}`, 0.99}},
	"Time from Node Ready to tainted":   {{"{}", 0.5}},
	"Time from Node Ready to tainted B": {{"{}", 0.99}},
	"Writes to Nodes":                   {{`{reason="added"}`, 2}},
	"ScheduledPools":                    {{`{state="Ready"}`, 6}},
	"Replicas in scheduled pools":       {{`{state="ready"}`, 6}},
	"Elected leaders":                   {{`{cluster="a"}`, 1}, {`{cluster="b"}`, 1}},

	"Scheduled time with a Ready Node": {{"{}", 0.75}},
	"Paused":                           {{"{}", 2}},

	"Gated Nodes":                       {{"{}", 2}},
	"Longest time gated":                {{"{}", 30}},
	"Nodes missing the CNI plugin":      {{"{}", 2}},
	"Agent versions":                    {{`{version="v1"}`, 2}},
	"Gated Nodes over time":             {{`{cluster="a"}`, 1}, {`{cluster="b"}`, 1}},
	"Time until the taint is removed":   {{"{}", 0.5}},
	"Time until the taint is removed B": {{"{}", 0.99}},
	"Startup taints added":              {{`{reason="Reboot"}`, 7200}},
	"CNI configuration repairs":         {{`{cluster="a", instance="node"}`, 3600}, {`{cluster="b", instance="node"}`, 3600}},
	"Failed CNI calls":                  {{`{command="ADD", cause="Timeout"}`, 7200}},
	"CNI call duration":                 {{`{command="ADD"}`, 0.99}},

	"Nodes waiting for a NodeGate": {{`{nodegate="team/cni", state="gated"}`, 6}},
	"Oldest NodeGate taint":        {{`{nodegate="team/cni"}`, 3}},
	"NodeGate taints added":        {{`{nodegate="team/cni", reason="Reboot"}`, 7200}},
}

type (
	sample struct {
		Labels string  `json:"labels"`
		Value  float64 `json:"value"`
	}
	query struct {
		Expr     string   `json:"expr"`
		EvalTime string   `json:"eval_time"`
		Expected []sample `json:"exp_samples"`
	}
)

func TestDashboardsCountEachTargetOnce(t *testing.T) {
	g := NewWithT(t)
	promtool(g, t, "test", "rules", writeYAML(g, t, map[string]any{"tests": []any{map[string]any{
		"interval": "1m", "input_series": twoClusters(), "promql_expr_test": panelQueries(g),
	}}}))
}

// panelQueries returns the query and expected result of each dashboard panel, with all clusters selected.
func panelQueries(g Gomega) (queries []query) {
	for title, expr := range panelExpressions(g) {
		g.Expect(expectedSamples).To(HaveKey(title))
		queries = append(queries, query{dashboards.Substitute(expr, time.Hour), "65m", expectedSamples[title]})
	}
	g.Expect(queries).To(HaveLen(len(expectedSamples)))
	return queries
}

// panelExpressions returns the expressions of all dashboards, with the keys of expectedSamples.
func panelExpressions(g Gomega) map[string]string {
	paths, err := filepath.Glob("../../templates/dashboards/*.json")
	g.Expect(err).NotTo(HaveOccurred())
	all := map[string]string{}
	for _, path := range paths {
		data, err := os.ReadFile(path)
		g.Expect(err).NotTo(HaveOccurred())
		var dashboard struct {
			Panels []struct {
				Title   string
				Targets []struct{ Expr, RefID string }
			}
		}
		g.Expect(json.Unmarshal(data, &dashboard)).To(Succeed())
		for _, panel := range dashboard.Panels {
			for _, target := range panel.Targets {
				all[strings.TrimSuffix(panel.Title+" "+target.RefID, " A")] = target.Expr
			}
		}
	}
	return all
}

func TestFleetDashboardStartsWithTheProblemsAndEndsWithTheNodeGates(t *testing.T) {
	g := NewWithT(t)
	data, err := os.ReadFile("../../templates/dashboards/fleet.json")
	g.Expect(err).NotTo(HaveOccurred())
	var dashboard struct {
		Panels []struct {
			Title   string
			GridPos struct{ Y, H int }
		}
	}
	g.Expect(json.Unmarshal(data, &dashboard)).To(Succeed())
	const belowFirstFigures, tenTableRows = 6, 12
	g.Expect(dashboard.Panels).To(ContainElement(And(
		HaveField("Title", "Problems"), HaveField("GridPos.Y", belowFirstFigures), HaveField("GridPos.H", BeNumerically(">=", tenTableRows)))))
	g.Expect(dashboard.Panels[len(dashboard.Panels)-1].Title).To(ContainSubstring("NodeGate"))
}

// Flux substitutes ${...} expressions in every manifest that it applies.
func TestMonitoringTemplatesSurviveFluxSubstitution(t *testing.T) {
	g := NewWithT(t)
	paths, err := filepath.Glob("../../templates/*/*")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(len(paths)).To(BeNumerically(">", 5))
	for _, path := range paths {
		data, err := os.ReadFile(path)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(envsubst.Eval(string(data), func(string) string { return "" })).To(Equal(string(data)), path)
	}
}
