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

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
)

func TestBackupCommandExportsEveryKindThatUsersCreate(t *testing.T) {
	g := NewWithT(t)
	definitions, err := crds.ReadFiles("../../config/crd/bases")
	g.Expect(err).NotTo(HaveOccurred())
	var resources []string
	for _, crd := range definitions {
		if crd.Spec.Names.Kind != "AetherInstallation" { // The manager recreates these from the AetherAddons.
			resources = append(resources, crd.Spec.Names.Plural)
		}
	}
	section, err := doctest.ReadSection("docs/operations/backup.md", "Export manifests with kubectl")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(section.Commands).To(HaveExactElements(HaveField("Line", HavePrefix("kubectl get "))))
	g.Expect(strings.Split(strings.Fields(section.Commands[0].Line)[2], ",")).To(ConsistOf(resources))
}
