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
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// smallRelease has one example of each documented interface, at the paths that the checks read.
var smallRelease = map[string]string{
	"go.mod": "module " + module + "\n\ngo 1.24\n",
	"main.go": `package main

import "` + module + `/api/v1alpha1"

type library struct{}

func (library) NewDesc(string, string, []string, any) {}

var prometheus library

func main() {
	prometheus.NewDesc("lamp_watts", "", []string{"room"}, nil)
	prometheus.NewDesc("lamp_undocumented", "", nil, nil)
	println(v1alpha1.LitReason, v1alpha1.UndocumentedReason)
}
`,
	"api/v1alpha1/lamp.go":                      "package v1alpha1\n\nconst (\nLitReason = \"Lit\"\nUndocumentedReason = \"Undocumented\"\n)\n",
	"controllers/setup.go":                      "package controllers\n\ntype Options struct{ Watts int }\n\nfunc Setup(Options) {}\n",
	"controllers/lamp/lamp.go":                  "package lamp\n\nfunc Reconcile() {}\n",
	"exp/extension/extension.go":                "package extension\n\ntype Options struct{ Port int }\n\nfunc Setup() {}\n",
	"agent/socket/socket.go":                    "package socket\n\ntype Attachment struct{}\n",
	"agent/cmd/agent/main.go":                   "package main\n\nfunc main() {}\n",
	"test/conformance/go.mod":                   "module " + module + "/test/conformance\n\ngo 1.24\n",
	"test/conformance/spec.go":                  "package conformance\n\nfunc ScheduleSpec() {}\n",
	"config/crd/bases/lamps.yaml":               definition,
	"config/manager/manager.yaml":               "args: [\"--v=${LOGLEVEL:=2}\"]\n",
	"docs/reference/alerts.md":                  "## lamp.yaml\n| `LampOut` | warning |\n",
	"docs/reference/conditions.md":              "## Lamp\n<!-- table-id: Reasons -->\n| `Lit` | It shines. |\n",
	"docs/reference/metrics.md":                 "## Lamps\n| `lamp_watts` | gauge | `room` |\n",
	"docs/reference/flags.md":                   "## manager\n| `--watts` | `60` | Power. |\n| `--feature-gates` |  | Dim=true\\|false (BETA - default=true) |\n",
	"templates/metrics/kube-state-metrics.yaml": "spec: {}\n",
	"config/admission/lamps.yaml": `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: lamps}
spec:
  matchConditions: [{name: spec-changes}]
  variables: [{name: holder}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: all-lamps}
`,
}

// writeSmallRelease writes [smallRelease] to a new directory.
func writeSmallRelease(t *testing.T) (root string) {
	g, root := NewWithT(t), t.TempDir()
	for name, text := range smallRelease {
		file := filepath.Join(root, name)
		g.Expect(os.MkdirAll(filepath.Dir(file), 0o700)).To(Succeed())
		g.Expect(os.WriteFile(file, []byte(text), 0o600)).To(Succeed())
	}
	return root
}

func checkNamed(t *testing.T, name string) check {
	for _, c := range checks {
		if c.name == name {
			return c
		}
	}
	t.Fatalf("no check is named %q", name)
	return check{}
}

func TestChecksReportOnlyChangesOfDocumentedNames(t *testing.T) {
	release := writeSmallRelease(t)
	for _, row := range []struct{ check, file, from, to, want string }{
		{"Go packages", "controllers/setup.go", "Watts", "Power", "controllers: Options.Watts: removed"},
		{"Go packages", "controllers/setup.go", "Watts", "Watts, Volts", ""},
		{"Go packages", "api/v1alpha1/lamp.go", `"Lit"`, `"On"`, `api/v1alpha1: LitReason: value changed from "Lit" to "On"`},
		{"Go packages", "test/conformance/spec.go", "ScheduleSpec", "Spec", "test/conformance: ScheduleSpec: removed"},
		{"Go packages", "exp/extension/extension.go", "Port", "Address", "exp/extension: Options.Port: removed"},
		{"Go packages", "exp/extension/extension.go", "Setup", "Add", ""},
		{"Go packages", "controllers/lamp/lamp.go", "Reconcile", "Run", ""},
		{"CRDs", "config/crd/bases/lamps.yaml", "rooms:", "doors:", "Lamp v1.spec.rooms was removed"},
		{"flags", "docs/reference/flags.md", "--watts", "--power", "manager: --watts was removed"},
		{"flags", "docs/reference/flags.md", "60", "40", `manager: --watts changed from "60" to "40"`},
		{"flags", "docs/reference/flags.md", "Power.", "The power.", ""},
		{"feature gates", "docs/reference/flags.md", "default=true", "default=false", `feature gate Dim changed from "true" to "false"`},
		{"variables", "config/manager/manager.yaml", "LOGLEVEL", "VERBOSITY", "config/manager/manager.yaml LOGLEVEL was removed"},
		{"metrics", "main.go", "lamp_watts", "lamp_power", "Lamps: lamp_watts was removed"},
		{"metrics", "main.go", "lamp_undocumented", "lamp_other", ""},
		{"alerts", "docs/reference/alerts.md", "LampOut", "LampOff", "lamp.yaml: LampOut was removed"},
		{"conditions", "docs/reference/conditions.md", "Lit", "On", "Reasons: Lit was removed"},
		{"conditions", "docs/reference/conditions.md", "## Lamp", "## Lights", ""},
		{"reported reasons", "main.go", "v1alpha1.LitReason, ", "", "the code that reports Lit was removed"},
		{"reported reasons", "main.go", ", v1alpha1.UndocumentedReason", "", ""},
		{"admission policies", "config/admission/lamps.yaml", "all-lamps", "each-lamp", "ValidatingAdmissionPolicyBinding all-lamps was removed"},
		{"admission policies", "config/admission/lamps.yaml", "spec-changes", "edits", "ValidatingAdmissionPolicy lamps match condition spec-changes was removed"},
		{"admission policies", "config/admission/lamps.yaml", "holder", "owner", "ValidatingAdmissionPolicy lamps variable holder was removed"},
	} {
		t.Run(row.check+": "+row.from+" becomes "+row.to, func(t *testing.T) {
			g, current := NewWithT(t), writeSmallRelease(t)
			g.Expect(strings.Count(smallRelease[row.file], row.from)).To(Equal(1))
			edited := strings.Replace(smallRelease[row.file], row.from, row.to, 1)
			g.Expect(os.WriteFile(filepath.Join(current, row.file), []byte(edited), 0o600)).To(Succeed())

			breaks, err := checkNamed(t, row.check).breaks(release, current)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(strings.Join(breaks, "\n")).To(Equal(row.want))
		})
	}
}

func TestAPIBreaksReportsOnlyTheRemovalOfADocumentedPackage(t *testing.T) {
	g, release, current := NewWithT(t), writeSmallRelease(t), writeSmallRelease(t)
	for _, dir := range []string{"agent/socket", "controllers/lamp"} {
		g.Expect(os.RemoveAll(filepath.Join(current, dir))).To(Succeed())
	}
	g.Expect(apiBreaks(release, current)).To(ConsistOf("agent/socket: the package was removed"))
}

func TestCompareFailsIfItFindsNothingInTheRelease(t *testing.T) {
	_, err := compareLists(policies)(t.TempDir(), writeSmallRelease(t))
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("found none in the release")))
}

func TestDocumentedModulesAreListedInTheManual(t *testing.T) {
	g := NewWithT(t)
	page, err := os.ReadFile("../../docs/development/releasing.md")
	g.Expect(err).NotTo(HaveOccurred())
	for _, m := range documentedModules {
		for _, name := range m.packages {
			g.Expect(string(page)).To(ContainSubstring("`" + filepath.Join(m.dir, name) + "`"))
		}
	}
}
