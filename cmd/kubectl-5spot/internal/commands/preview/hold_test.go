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

package preview

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestPreviewPromisesThePoolsHoldOnlyIfKubeadmRegistersTheNodeWithIt(t *testing.T) {
	for name, row := range map[string]struct {
		bootstrap, ofPool, copies string
		isPromised                bool
	}{
		"the pool's pending taint and kubeadm": {"KubeadmConfigTemplate", v1alpha1.PendingTaint, "true", true},
		"another bootstrap provider":           {"RKE2ConfigTemplate", v1alpha1.PendingTaint, "true", false},
		"a pending taint that is not copied":   {"KubeadmConfigTemplate", v1alpha1.PendingTaint, "false", false},
		"another taint":                        {"KubeadmConfigTemplate", "gpu", "true", false},
	} {
		t.Run(name, func(t *testing.T) {
			f := &fleetfixture.Fleet{}
			f.Cluster("ci")
			f.Deployment("ci", "gpu", 0).Spec.Template.Spec = clusterv1.MachineSpec{
				Bootstrap:         clusterv1.Bootstrap{ConfigRef: clusterv1.ContractVersionedObjectReference{APIGroup: "bootstrap.cluster.x-k8s.io", Kind: row.bootstrap, Name: "join"}},
				InfrastructureRef: clusterv1.ContractVersionedObjectReference{APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "AWSMachineTemplate", Name: "large"},
				Taints:            []clusterv1.MachineTaint{{Key: row.ofPool, Effect: "NoSchedule"}},
			}
			plugintest.LogInToFleet(t, f)
			manifest := strings.NewReplacer("gpu}", "gpu, labelsAndTaints: "+row.copies+"}", "true", "false").Replace(followerManifest)

			hasPromise := func(out string) bool { return strings.Contains(out, "The pool's taint "+v1alpha1.PendingTaint) }
			NewWithT(t).Expect(plugin.Execute(t, "preview", "-f", plugintest.WriteFile(t, manifest))).To(
				And(WithTransform(hasPromise, Equal(row.isPromised)), Not(ContainSubstring("holdUntilTainted"))))
		})
	}
}

func TestPreviewPromisesTheHoldOnlyIfTheManagerAddsItsTaint(t *testing.T) {
	for fields, want := range map[string]string{
		"kind: K0sWorkerConfig, spec: {}":                      "(holdUntilTainted).\n",
		"kind: K0sWorkerConfig, spec: {args: [--profile=gpu]}": "Add it to spec.bootstrapSpec yourself, because a worker profile",
		"kind: K0sWorkerConfig, spec: {args: --debug}":         "Correct spec.bootstrapSpec: spec.args must be a list of strings.",
		"kind: TalosConfig, spec: {}":                          "Only a K0sWorkerConfig, KThreesConfig, KubeadmConfig or RKE2Config gets it automatically.",
	} {
		file := plugintest.WriteFile(t, followerManifest+"  bootstrapSpec: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, "+fields+"}\n")
		NewWithT(t).Expect(plugin.ExecuteOffline(t, "preview", "-f", file)).To(ContainSubstring(want))
	}
}

func TestPreviewNamesTheExceptionsToTheHoldOfATemplate(t *testing.T) {
	file := plugintest.WriteFile(t, followerManifest+"  bootstrapRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: K0sWorkerConfigTemplate, name: join}\n")
	NewWithT(t).Expect(plugin.ExecuteOffline(t, "preview", "-f", file)).To(ContainSubstring("(holdUntilTainted), unless a worker profile"))
}
