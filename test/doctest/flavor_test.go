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
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

// Providers build their flavors with kustomize before clusterctl replaces the variables, and the braces of a variable
// are invalid inside a mapping in flow style.
func TestDocumentedFlavorBuildsWithKustomizeIfThePoolNameHasAVariable(t *testing.T) {
	const pool = "${CLUSTER_NAME}-md-0"
	g := NewWithT(t)
	page, err := doctest.Read("docs/development/e2e-framework.md")
	g.Expect(err).NotTo(HaveOccurred())
	files := filesys.MakeFsInMemory()
	g.Expect(files.WriteFile("/flavor/schedules.yaml", []byte(strings.ReplaceAll(page.Manifests["schedules.yaml"], "md-0", pool)))).To(Succeed())
	g.Expect(files.WriteFile("/flavor/kustomization.yaml", []byte("resources: [schedules.yaml]"))).To(Succeed())

	flavor, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(files, "/flavor")
	g.Expect(err).NotTo(HaveOccurred())

	objects := flavor.Resources()
	g.Expect(objects).To(HaveLen(2))
	g.Expect(objects[0].GetString("spec.templatesFrom.machineDeployment")).To(Equal(pool))
	g.Expect(objects[1].GetString("spec.machineDeployment")).To(Equal(pool))
}
