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
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetmodel"
)

const day = 24 * time.Hour

// paging selects the alerts that page someone.
const paging = `ALERTS{alertstate="firing", severity!="none"}`

// recording holds the scrapes of the real collector, taken while a model of a fleet runs.
type recording struct {
	*fleetmodel.Model
	t        *testing.T
	g        Gomega
	start    time.Time
	interval time.Duration
	scrapes  []map[string]float64
	// rules is the file that Prometheus loads.
	rules string
}

// record starts a recording at Monday 00:00 plus start, with one scrape per interval.
func record(t *testing.T, start, interval time.Duration) *recording {
	m, err := fleetmodel.New(t.Context())
	g := NewWithT(t)
	g.Expect(err).NotTo(HaveOccurred())
	m.Clock.SetTime(fleetmodel.Monday.Add(start))
	return &recording{Model: m, t: t, g: g, start: m.Clock.Now(), interval: interval, rules: "../../templates/alerts/5spot.yaml"}
}

// runUntil runs and scrapes the fleet until the recording has the length end.
func (r *recording) runUntil(end time.Duration) {
	for r.Clock.Since(r.start) < end {
		r.g.Expect(r.Reconcile()).To(Succeed())
		scraped, err := r.Collect().Series()
		r.g.Expect(err).NotTo(HaveOccurred())
		r.scrapes = append(r.scrapes, scraped)
		next := r.Clock.Now().Add(r.interval)
		for next.Sub(r.Clock.Now()) > 30*time.Second {
			r.Sample()
		}
		r.Clock.SetTime(next)
	}
}

func (r *recording) seriesNames() []string {
	names := sets.New[string]()
	for _, scraped := range r.scrapes {
		names.Insert(slices.Collect(maps.Keys(scraped))...)
	}
	return sets.List(names)
}

// expect has promtool evaluate the shipped rules and the queries on the recording.
func (r *recording) expect(queries ...query) {
	r.t.Helper()
	var input []series
	for _, name := range r.seriesNames() {
		values := slices.Repeat([]string{"_"}, len(r.scrapes)+1)
		var epoch float64
		if strings.Contains(name, "_timestamp_seconds") {
			epoch = float64(r.start.Unix()) // The clock of promtool starts at zero.
		}
		for i, scraped := range r.scrapes {
			if value, found := scraped[name]; found {
				values[i] = strconv.FormatFloat(value-epoch, 'f', -1, 64)
				values[i+1] = "stale"
			}
		}
		input = append(input, series{name, strings.Join(values[:len(r.scrapes)], " ")})
	}
	rules, err := filepath.Abs(r.rules)
	r.g.Expect(err).NotTo(HaveOccurred())
	promtool(r.g, r.t, "test", "rules", writeYAML(r.g, r.t, map[string]any{
		"rule_files": []string{rules, r.writePagerRules()}, "group_eval_order": groupOrder, "evaluation_interval": r.interval.String(),
		"tests": []any{map[string]any{"interval": r.interval.String(), "input_series": input, "promql_expr_test": queries}},
	}))
}

// firedUntil returns a query that expects exactly the given alerts to have fired by end. Each alert is "ALERT" or
// "ALERT OBJECT".
func firedUntil(end string, alerts ...string) query {
	q := query{Expr: `count by (alertname, name) (count_over_time(ALERTS{alertstate="firing"}[` + end + `]))`, EvalTime: end}
	for _, alert := range alerts {
		name, object, found := strings.Cut(alert, " ")
		labels := fmt.Sprintf("alertname=%q", name)
		if found {
			labels += fmt.Sprintf(", name=%q", object)
		}
		q.Expected = append(q.Expected, sample{"{" + labels + "}", 1})
	}
	return q
}

// page is an alert that pages someone from one time of a recording until another.
type page struct {
	alert, object string
	from, until   time.Duration
}

// pagedOnly returns queries that expect exactly the given pages, each with one start and one end. As for a pager, an alert
// with other labels is another alert. A time may be a minute early, because a range excludes its start in Prometheus 3.
func (r *recording) pagedOnly(pages ...page) (queries []query) {
	end := (time.Duration(len(r.scrapes)-1) * r.interval).String()
	happensAt := func(change string, want time.Duration) query {
		actual := fmt.Sprintf("max_over_time(%s[%s])", change, end)
		return query{fmt.Sprintf("%s < %g or %[1]s > %[3]g", actual, want.Minutes()-1, want.Minutes()), end, nil}
	}

	var once []sample
	for _, p := range pages {
		labels := fmt.Sprintf("{alertname=%q, name=%q}", "FiveSpot"+p.alert, p.object)
		once = append(once, sample{labels, 1})
		queries = append(queries, happensAt("page:start"+labels, p.from), happensAt("page:end"+labels, p.until))
	}
	for _, change := range []string{"page:start", "page:end"} {
		queries = append(queries, query{fmt.Sprintf("sum by (alertname, name) (count_over_time(%s[%s]))", change, end), end, once})
	}
	return queries
}

// writePagerRules returns a file whose rules record the minute in which a page starts or ends. A page stays open while
// Prometheus is down.
func (r *recording) writePagerRules() string {
	earlier := "page:open offset " + r.interval.String()
	return writeYAML(r.g, r.t, map[string]any{"groups": []any{map[string]any{"name": "pager", "rules": []map[string]string{
		{"record": "page:open", "expr": paging + " or " + earlier + " and on (cluster_name) " + prometheusDown},
		{"record": "page:start", "expr": "(page:open unless " + earlier + ") * time() / 60"},
		{"record": "page:end", "expr": "(" + earlier + " unless page:open) * time() / 60"},
	}}}})
}
