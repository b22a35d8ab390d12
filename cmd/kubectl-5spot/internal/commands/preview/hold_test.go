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

func TestPreviewAdvisesTheHoldOnceIfPodsCanArriveBeforeANoScheduleTaint(t *testing.T) {
	for name, row := range map[string]struct {
		bootstrap, ofPool, effect, copies, holds string
		want                                     int
	}{
		"NoSchedule":                   {"KubeadmConfigTemplate", "gpu", "NoSchedule", "false", "false", 1},
		"PreferNoSchedule":             {"RKE2ConfigTemplate", "gpu", "PreferNoSchedule", "false", "false", 0},
		"held":                         {"RKE2ConfigTemplate", "gpu", "NoSchedule", "true", "true", 0},
		"the pool's taint":             {"RKE2ConfigTemplate", "gpu", "PreferNoSchedule", "true", "false", 1},
		"the pool's taint and kubeadm": {"KubeadmConfigTemplate", "gpu", "PreferNoSchedule", "true", "false", 0},
		"both taints":                  {"RKE2ConfigTemplate", "gpu", "NoSchedule", "true", "false", 1},

		"the pool's pending taint":             {"RKE2ConfigTemplate", v1alpha1.PendingTaint, "NoSchedule", "true", "false", 1},
		"the pool's pending taint and kubeadm": {"KubeadmConfigTemplate", v1alpha1.PendingTaint, "NoSchedule", "true", "false", 0},
		"a pending taint that is not copied":   {"KubeadmConfigTemplate", v1alpha1.PendingTaint, "NoSchedule", "false", "false", 1},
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
			manifest := strings.NewReplacer("NoSchedule", row.effect, "gpu}", "gpu, labelsAndTaints: "+row.copies+"}", "true", row.holds).Replace(followerManifest)

			countAdvice := func(out string) int { return strings.Count(out, "are applied: set spec.holdUntilTainted to true.\n") }
			NewWithT(t).Expect(plugin.Execute(t, "preview", "-f", plugintest.WriteFile(t, manifest))).To(WithTransform(countAdvice, Equal(row.want)))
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
