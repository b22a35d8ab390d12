//go:build periodic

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

package metrics_test

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	. "github.com/onsi/gomega"
	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
)

// row is a table row of the metrics reference: name, type, labels, meaning and series.
var row = regexp.MustCompile("(?m)^\\| `([a-z0-9_]+)` \\| (\\w+) \\| (.*?) \\| (.*) \\| (.*) \\|$")

// catalogue checks that docs/reference/metrics.md lists exactly the exported metrics.
func catalogue() {
	data, err := os.ReadFile(filepath.Join(template(), "..", "docs", "reference", "metrics.md"))
	Expect(err).NotTo(HaveOccurred())
	var documented []string
	most := map[string]int{}
	for _, cells := range row.FindAllStringSubmatch(string(data), -1) {
		labels := strings.Split(strings.ReplaceAll(cells[3], "`", ""), ", ")
		documented = append(documented, describe(cells[1], cells[2], labels, cells[4]))
		if n, err := strconv.Atoi(cells[5]); err == nil {
			most[cells[1]] = n
		}
	}
	token := newToken("catalogue", true)
	Eventually(func(g Gomega) {
		families := export(g, "caap5spot_", func() (*http.Response, error) { return get(token) })
		families = append(families, export(g, "aether_", func() (*http.Response, error) { return http.Get("http://" + metrics.agent.Address() + "/metrics") })...)
		families = append(families, export(g, "caap5spot_", func() (*http.Response, error) { return http.Get("http://" + metrics.objects.Address() + "/metrics") })...)
		var exported []string
		for _, family := range families {
			exported = append(exported, describe(family.GetName(), strings.ToLower(family.GetType().String()), labelsOf(family), family.GetHelp()))
			if bound, bounded := most[family.GetName()]; bounded {
				g.Expect(len(family.GetMetric())).To(BeNumerically("<=", bound), family.GetName())
			}
		}
		g.Expect(exported).To(ConsistOf(documented))
	}).Should(Succeed())
}

func describe(name, kind string, labels []string, meaning string) string {
	slices.Sort(labels)
	return fmt.Sprintf("%s %s{%s}: %s", kind, name, strings.Join(labels, ","), meaning)
}

// export returns a program's metric families whose names have the prefix.
func export(g Gomega, prefix string, ask func() (*http.Response, error)) []*dto.MetricFamily {
	response, err := ask()
	g.Expect(err).NotTo(HaveOccurred())
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	g.Expect(err).NotTo(HaveOccurred())
	parser := expfmt.NewTextParser(model.LegacyValidation)
	all, err := parser.TextToMetricFamilies(strings.NewReader(string(text)))
	g.Expect(err).NotTo(HaveOccurred())
	var found []*dto.MetricFamily
	for name, family := range all {
		if strings.HasPrefix(name, prefix) {
			found = append(found, family)
		}
	}
	return found
}

// labelsOf returns the labels of all series in a family, except those that kube-state-metrics adds to every series.
func labelsOf(family *dto.MetricFamily) []string {
	var labels []string
	for _, metric := range family.GetMetric() {
		for _, label := range metric.GetLabel() {
			if name := label.GetName(); !strings.HasPrefix(name, "customresource_") && !slices.Contains(labels, name) {
				labels = append(labels, name)
			}
		}
	}
	return labels
}
