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

package doctest_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
)

// The Cluster API book has a table of supported Kubernetes versions, which marks those that are supported only
// for workload clusters.
func TestDocumentedKubernetesVersionsMatchClusterAPISupport(t *testing.T) {
	g := NewWithT(t)
	capi, err := release.FindClusterAPI(t.Context(), "../..")
	g.Expect(err).NotTo(HaveOccurred())
	book, err := os.ReadFile(filepath.Join(capi.Dir, "docs/book/src/reference/versions.md"))
	g.Expect(err).NotTo(HaveOccurred())
	_, core, found := strings.Cut(string(book), "### Core provider")
	g.Expect(found).To(BeTrue())

	minor := capi.Version[:strings.LastIndex(capi.Version, ".")]
	column, management, workload := 0, []string{}, []string{}
	for line := range strings.Lines(core) {
		cells := strings.Split(line, "|")
		version, is := strings.CutPrefix(strings.TrimSpace(cells[min(1, len(cells)-1)]), "Kubernetes v")
		switch {
		case column == 0:
			for i, cell := range cells {
				if strings.HasPrefix(strings.TrimSpace(cell), minor) {
					column = i
				}
			}
		case is && strings.Contains(cells[column], "✓"):
			workload = append(workload, version)
			if !strings.Contains(cells[column], "only workload") {
				management = append(management, version)
			}
		}
		if len(workload) > 0 && !is {
			break // Other tables follow.
		}
	}
	g.Expect(management).NotTo(BeEmpty())
	page, err := os.ReadFile("../../docs/installation.md")
	g.Expect(err).NotTo(HaveOccurred())
	for cluster, versions := range map[string][]string{"Management": management, "Workload": workload} {
		g.Expect(string(page)).To(MatchRegexp(`\| %s clusters? \| .*%s`, cluster,
			fmt.Sprintf("Kubernetes %s to %s", versions[0], versions[len(versions)-1])))
	}
}

func TestSupportMatrixListsTheVersionsThatTestsRun(t *testing.T) {
	g := NewWithT(t)
	for _, module := range []string{"k8s.io/kubernetes", "sigs.k8s.io/cluster-api"} {
		version, _, err := release.FindModule(t.Context(), "../../hack/binaries", module)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(os.ReadFile("../../docs/development/tested-versions.md")).To(MatchRegexp(" %s[; ]", strings.TrimPrefix(version, "v")), module)
	}
}
