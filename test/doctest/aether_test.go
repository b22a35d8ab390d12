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
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

// The API server accepts any patch. Only rendering shows whether a patch matches its target.
func TestPatchesOfDocumentedAetherAddonsApply(t *testing.T) {
	g := NewWithT(t)
	all, err := doctest.All()
	g.Expect(err).NotTo(HaveOccurred())
	tried := 0
	for _, page := range all {
		for name, text := range page.Manifests {
			addon := &v1alpha1.AetherAddon{}
			if yaml.UnmarshalStrict([]byte(text), addon) != nil || len(addon.Spec.Patches) == 0 {
				continue
			}
			_, err := aether.NewRenderer(manifests.Files, manifests.ReleaseFor, manifests.Source, manifests.Version, nil).Install(addon.Spec.AetherSpec)
			g.Expect(err).NotTo(HaveOccurred(), "%s: %s", page.Name, name)
			tried++
		}
	}
	g.Expect(tried).To(BeNumerically(">", 0))
}
