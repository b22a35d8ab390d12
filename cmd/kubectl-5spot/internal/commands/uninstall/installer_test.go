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

package uninstall

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestUninstallEndsWithTheCommandOfTheInstaller(t *testing.T) {
	inventory := func(namespace, name string) client.Object {
		return newObject("clusterctl.cluster.x-k8s.io/v1alpha3", "Provider", "metadata: {namespace: "+namespace+", name: "+name+"}")
	}
	operator := newObject("operator.cluster.x-k8s.io/v1alpha2", "AddonProvider", "metadata: {namespace: caap5spot-system, name: 5spot}")
	byFlux := inventory("caap5spot-system", "addon-5spot")
	byFlux.SetLabels(map[string]string{"kustomize.toolkit.fluxcd.io/name": "addons", "kustomize.toolkit.fluxcd.io/namespace": "flux-system"})
	for want, objects := range map[string][]client.Object{
		"If you applied a file, run `kubectl delete -f install.yaml`.":                     {inventory("capi-system", "cluster-api")},
		"clusterctl delete --addon 5spot --include-crd --include-namespace":                {inventory("caap5spot-system", "addon-5spot")},
		"clusterctl delete --addon 5spot --include-crd":                                    {inventory("shared", "addon-5spot")},
		"kubectl delete addonprovider.operator.cluster.x-k8s.io 5spot -n caap5spot-system": {operator, inventory("caap5spot-system", "addon-5spot")},
		"from the manifests of Kustomization flux-system/addons.":                          {byFlux},
	} {
		crds := []client.Object{crd("providers.clusterctl.cluster.x-k8s.io", ""), crd("addonproviders.operator.cluster.x-k8s.io", "")}
		w := newWorld(t, slices.Concat(installation(), crds, objects)...)
		w.Expect(w.uninstall(Options{})).To(ContainSubstring(want + "\n"))
	}
}
