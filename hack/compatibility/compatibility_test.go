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
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

const definition = `---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: lamps.example.com
  labels: {clusterctl.cluster.x-k8s.io/move: ""}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Lamp, plural: lamps, shortNames: [lm], categories: [all]}
  versions:
  - name: v1
    served: true
    storage: true
    additionalPrinterColumns:
    - {name: Colour, type: string, jsonPath: .spec.colour}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [watts]
            x-kubernetes-validations:
            - {rule: self.watts > 0, message: it needs some}
            properties:
              watts: {type: integer, maximum: 100}
              colour: {type: string, default: white, enum: [white, red]}
              note: {type: string, nullable: true, maxLength: 9}
              rooms:
                type: array
                items: {type: string}
`

// Each row changes one thing in a released interface.
func TestBreaksReportsOnlyIncompatibleChanges(t *testing.T) {
	lists := func(was, is string) ([]string, error) { return listBreaks(was, is), nil }
	type change struct{ from, to, want string }
	for _, of := range []struct {
		name, was string
		breaks    func(was, is string) ([]string, error)
		changes   []change
	}{
		{"CRDs", definition, crdBreaks, []change{
			{"              rooms:", "              doors:", "Lamp v1.spec.rooms was removed"},
			{"[white, red]", "[white]", "Lamp v1.spec.colour no longer accepts red"},
			{"default: white, ", "", "Lamp v1.spec.colour no longer has the default white"},
			{"- name: v1", "- name: v2", "Lamp v1 was removed\nLamp v1 column Colour was removed\nLamp v1 column for .spec.colour was removed"},
			{"name: Colour", "name: Color", "Lamp v1 column Colour was removed"},
			{"jsonPath: .spec.colour", "jsonPath: .spec.note", "Lamp v1 column for .spec.colour was removed"},
			{"[lm]", "[]", "Lamp short name lm was removed"},
			{"[all]", "[]", "Lamp category all was removed"},
			{"scope: Namespaced", "scope: Cluster", `Lamp (lamps.example.com) scope changed from "Namespaced" to "Cluster"`},
			{"[watts]", "[watts, note]", "Lamp v1.spec.note is now required"},
			{"maximum: 100", "maximum: 60", "Lamp v1.spec.watts now has maximum 60"},
			{"type: integer, ", "type: integer, minimum: 1, ", "Lamp v1.spec.watts now has minimum 1"},
			{"type: integer, ", "type: integer, default: 5, ", "Lamp v1.spec.watts now has a default: 5"},
			{"nullable: true, ", "", "Lamp v1.spec.note is no longer nullable"},
			{"items: {type: string}", "items: {type: string, pattern: ^a}", "Lamp v1.spec.rooms[] has a new pattern: ^a"},
			{"maxLength: 9", "enum: [a]", "Lamp v1.spec.note now only accepts [a]"},
			{"{rule: self.watts > 0", "{rule: self.watts > 5", "Lamp v1.spec has a new rule: self.watts > 5"},
			{"type: integer, ", "type: string, ", "Lamp v1.spec.watts: type changed from integer to string"},

			{"              rooms:", "              size: {type: string, default: big, enum: [big], maxLength: 5}\n              rooms:", ""},
			{"[white, red]", "[white, red, blue]", ""},
			{", enum: [white, red]", "", ""},
			{"maximum: 100", "maximum: 200", ""},
			{", maximum: 100", "", ""},
			{"[watts]", "[]", ""},
			{"it needs some", "write a number above 0", ""},
			{"[lm]", "[lm, la]", ""},
			{"jsonPath: .spec.colour}", "jsonPath: .spec.note}\n    - {name: Paint, type: string, priority: 1, jsonPath: .spec.colour}", ""},
		}},
		{"lists", "manager: --a = 1\nmanager: --b\n", lists, []change{
			{"manager: --b\n", "", "manager: --b was removed"},
			{"= 1", "= 2", `manager: --a changed from "1" to "2"`},
			{"--b", "--b = 3", `manager: --b changed from "" to "3"`},
			{"manager: --b", "manager: --b\nmanager: --c = 4", ""},
		}},
		{"clusterctl variables", "a.yaml NAME\na.yaml SIZE = \"1\"\n", variableBreaks, []change{
			{"a.yaml NAME\n", "", "a.yaml NAME was removed"},
			{` = "1"`, "", `a.yaml SIZE changed from "\"1\"" to ""`},
			{"a.yaml NAME\n", "a.yaml NAME\na.yaml ZONE\n", "a.yaml ZONE is new and has no default"},
			{"a.yaml NAME\n", "a.yaml NAME\na.yaml ZONE = \"\"\nb.yaml ZONE\n", ""},
		}},
	} {
		for _, change := range of.changes {
			t.Run(of.name+": "+change.from+" becomes "+change.to, func(t *testing.T) {
				g := NewWithT(t)
				g.Expect(strings.Count(of.was, change.from)).To(Equal(1))
				breaks, err := of.breaks(of.was, strings.Replace(of.was, change.from, change.to, 1))
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(strings.Join(breaks, "\n")).To(Equal(change.want))
			})
		}
	}
}

const measuring = `package lamp

const namespace = "lamp"

var (
	burnt = prometheus.NewCounterVec(prometheus.CounterOpts{Namespace: namespace, Name: "burnt_total"}, []string{"why"})
	info  = prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "lamp_info", ConstLabels: prometheus.Labels{"version": "v1"}}, one)
	watts = prometheus.NewDesc("lamp_watts", "What it takes.", []string{"room", "colour"}, nil)
)
`

const objects = `spec: {resources: [{metricNamePrefix: lamp, labelsFromPath: {name: []}, metrics: [
  {name: state, each: {stateSet: {labelName: is, labelsFromPath: {type: []}}}}]}]}`

// The reference page is not generated and can be outdated, so the check must detect a change that is only in the code.
func TestMetricsAreReadFromTheirDefinitions(t *testing.T) {
	const documented = "Lamps: lamp_burnt_total = counter\nLamps: lamp_info = gauge\nLamps: lamp_state = gauge\nLamps: lamp_watts = gauge\n"
	const released = "Lamps: lamp_burnt_total = counter why\nLamps: lamp_info = gauge version\n" +
		"Lamps: lamp_state = gauge is, name, type\nLamps: lamp_watts = gauge colour, room\n"
	for _, change := range []struct{ from, to, want string }{
		{"", "", ""},
		{`"burnt_total"`, `"broken_total"`, "Lamps: lamp_burnt_total was removed"},
		{`= "lamp"`, `= "light"`, "Lamps: lamp_burnt_total was removed"},
		{`"why"`, `"cause"`, `Lamps: lamp_burnt_total changed from "counter why" to "counter cause"`},
		{"NewCounterVec", "NewGaugeVec", `Lamps: lamp_burnt_total changed from "counter why" to "gauge why"`},
		{`"version"`, `"release"`, `Lamps: lamp_info changed from "gauge version" to "gauge release"`},
		{`"lamp_watts"`, `"lamp_power"`, "Lamps: lamp_watts was removed"},
		{`"room", `, "", `Lamps: lamp_watts changed from "gauge colour, room" to "gauge colour"`},
		{"{name: state", "{name: status", "Lamps: lamp_state was removed"},
		{"labelName: is", "labelName: at", `Lamps: lamp_state changed from "gauge is, name, type" to "gauge at, name, type"`},
	} {
		t.Run(change.from+" becomes "+change.to, func(t *testing.T) {
			g, file := NewWithT(t), filepath.Join(t.TempDir(), "lamp.go")
			g.Expect(os.WriteFile(file, []byte(strings.Replace(measuring, change.from, change.to, 1)), 0o600)).To(Succeed())
			made, err := metricsInCode([]string{file})
			g.Expect(err).NotTo(HaveOccurred())
			ofObjects, err := kubeStateMetrics([]byte(strings.Replace(objects, change.from, change.to, 1)))
			g.Expect(err).NotTo(HaveOccurred())
			maps.Copy(made, ofObjects)
			breaks := listBreaks(released, filterDefined(documented, made))
			g.Expect(strings.Join(breaks, "\n")).To(Equal(change.want))
		})
	}
}

func TestRemoveIntendedRequiresAReason(t *testing.T) {
	for _, row := range []struct{ name, list, left, err string }{
		{"no break is intended", "", "a was removed, b was removed", ""},
		{"one break is intended", "a was removed # nobody had it\n", "b was removed", ""},
		{"all breaks are intended", "b was removed # it never worked\na was removed # nobody had it\n", "", ""},
		{"comments and blank lines", "# a was removed # nobody had it\n\n", "a was removed, b was removed", ""},
		{"no reason", "a was removed # \n", "", `"a was removed #" has no reason: write it after a #`},
		{"no break", "c was removed # nobody had it\n", "", `"c was removed" does not match a breaking change: remove the line`},
	} {
		t.Run(row.name, func(t *testing.T) {
			g, breaks := NewWithT(t), map[string]string{"a was removed": "", "b was removed": ""}
			if err := removeIntended(breaks, row.list); row.err != "" {
				g.Expect(err).To(MatchError(row.err))
				return
			}
			g.Expect(strings.Join(slices.Sorted(maps.Keys(breaks)), ", ")).To(Equal(row.left))
		})
	}
}
