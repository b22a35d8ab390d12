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

package aether

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/kustomize/kyaml/openapi"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestCompactSchemaRendersTheSameObjects(t *testing.T) {
	g := NewWithT(t)
	spec := v1alpha1.AetherSpec{Patches: []v1alpha1.Patch{{Patch: `
apiVersion: apps/v1
kind: Deployment
metadata: {name: aether-guard, namespace: aether-system}
spec: {template: {spec: {containers: [{name: aether-guard, ports: [{containerPort: 9000}]}, {name: extra, image: extra}]}}}
`}}}
	spec.Agent.CNIConfDir = "/etc/other"
	render := func() []*unstructured.Unstructured {
		r := NewRenderer(manifests.Files, manifests.ReleaseFor, manifests.Source, manifests.Version, nil)
		installed, err := r.Install(spec)
		g.Expect(err).NotTo(HaveOccurred())
		uninstalled, err := r.Uninstall(spec)
		g.Expect(err).NotTo(HaveOccurred())
		return slices.Concat(installed, uninstalled)
	}
	want := render()
	openapi.ResetOpenAPI()
	t.Cleanup(openapi.ResetOpenAPI)
	g.Expect(UseCompactSchema()).To(Succeed())
	g.Expect(render()).To(Equal(want))
	g.Expect(openapi.Schema().Definitions).NotTo(HaveKey("io.k8s.api.batch.v1.Job"))
}
