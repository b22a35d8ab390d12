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
	"math"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/dashboards"
)

func TestFleetDashboardShowsNoMoneyUntilItHasAPrice(t *testing.T) {
	g := NewWithT(t)
	data, err := os.ReadFile("../../templates/dashboards/fleet.json")
	g.Expect(err).NotTo(HaveOccurred())
	var dashboard struct {
		Templating struct{ List []map[string]any }
	}
	g.Expect(json.Unmarshal(data, &dashboard)).To(Succeed())
	g.Expect(dashboard.Templating.List).To(ContainElement(And(HaveKeyWithValue("name", "price"), HaveKeyWithValue("query", ""))))

	withoutPrice := strings.ReplaceAll(panelExpressions(g)["Money saved"], "$price", "")
	promtool(g, t, "test", "rules", writeYAML(g, t, map[string]any{"tests": []any{map[string]any{
		"interval": "1m", "input_series": twoClusters(), "promql_expr_test": []query{{dashboards.Substitute(withoutPrice, time.Hour), "65m", nil}},
	}}}))
}

func TestDocumentedQueryPricesEachPoolForACalendarMonth(t *testing.T) {
	g := NewWithT(t)
	page, err := os.ReadFile("../../docs/monitoring.md")
	g.Expect(err).NotTo(HaveOccurred())
	documented := regexp.MustCompile("(?s)### Report a month in money\n.*?```promql\n(.*?)```").FindSubmatch(page)
	g.Expect(documented).NotTo(BeNil())

	// Each pool saves one machine-hour per hour during the month, and ten per hour on the days before and after it.
	const saved = "0+36000x23 864000+3600x743 3542400+36000x24"
	var input fleet
	leader := podTargets("a", "leads", "caap5spot-manager")
	for _, name := range []string{"gpu", "builders", "workers"} {
		prefix := `caap5spot_object_machine_seconds_total{object_namespace="team",cluster_name="dev",name="` + name
		input.export(leader, saved, prefix+`",account="saved"}`, prefix+`",account="used"}`)
	}
	const hours = 31 * 24
	labels := func(name string) string { return `{object_namespace="team", cluster_name="dev", name="` + name + `"}` }
	want := []sample{{labels("gpu"), hours * 2.50}, {labels("builders"), math.Round(hours * 0.40)}, {labels("workers"), math.Round(hours * 0.10)}}
	promtool(g, t, "test", "rules", writeYAML(g, t, map[string]any{"evaluation_interval": "1d", "tests": []any{map[string]any{
		"interval": "1h", "input_series": input, "promql_expr_test": []query{{"round(" + string(documented[1]) + ")", "32d", want}},
	}}}))
}
