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

package config_test

import (
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
)

// longCells has a long but realistic value for each column whose values are wider than its heading.
var longCells = map[string]string{
	"Name":         "gpu-workers-1",
	"Cluster":      "team-a-dev-1",
	"Addon":        "aether-canary",
	"By":           "anna@example.com",
	"Severity":     "Progressing",
	"Verdict":      "PoolTemplateMissing",
	"Phase":        "ShuttingDown",
	"State":        "Reclaimed",
	"Next Change":  "2027-01-11T18:00:00Z",
	"Until":        "2027-01-11T18:00:00Z",
	"Covers Until": "2027-12-31",
	"To":           "2-20",
	"Age":          "3d12h",
}

// defaultColumns returns the headings that `kubectl get` prints for each kind without -o wide.
func defaultColumns() map[string][]string {
	all := map[string][]string{}
	for _, crd := range config.CRDs() {
		headings := []string{"Name"}
		for _, column := range crd.Spec.Versions[0].AdditionalPrinterColumns {
			if column.Priority == 0 {
				headings = append(headings, column.Name)
			}
		}
		all[crd.Spec.Names.Kind] = headings
	}
	return all
}

func TestPrinterColumnsFitIn120Characters(t *testing.T) {
	for kind, headings := range defaultColumns() {
		var cells []string
		for _, heading := range headings {
			cells = append(cells, strings.Repeat("x", max(len(heading), len(longCells[heading]))))
		}
		NewWithT(t).Expect(len(strings.Join(cells, "   "))).To(BeNumerically("<=", 120), kind)
	}
}

func TestPrinterColumnsBeginWithTheVerdictAndEndWithTheAge(t *testing.T) {
	g := NewWithT(t)
	identifiesObject := func(heading string) bool { return slices.Contains([]string{"Name", "Cluster", "Addon"}, heading) }
	for kind, headings := range defaultColumns() {
		g.Expect(headings[len(headings)-1]).To(Equal("Age"), kind)
		if kind == "ScheduleOverride" { // A ScheduleOverride has no status.
			continue
		}
		facts := slices.DeleteFunc(headings, identifiesObject)
		g.Expect(facts[:2]).To(HaveExactElements("Severity", "Verdict"), kind)
		g.Expect(facts).NotTo(ContainElement(BeElementOf("Ready", "Reason", "State", "Because")), "%s has a column that repeats the verdict", kind)
	}
}
