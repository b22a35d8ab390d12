//go:build periodic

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

package gitops_test

import (
	"maps"
	"os/exec"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

var _ = Describe("A scheduled MachineDeployment in Git", expectations.Periodic, func() {
	// declared returns the manifest of a pool with two replicas.
	declared := func(name string) *clusterv1.MachineDeployment {
		md := environment.MachineDeployment(cluster, name, cluster, 2)
		md.Spec.Selector.MatchLabels = map[string]string{clusterv1.ClusterNameLabel: cluster, clusterv1.MachineDeploymentNameLabel: name}
		md.Spec.Template.Labels = md.Spec.Selector.MatchLabels
		return md
	}
	// original holds the Machines that the pool had before it was scheduled.
	var original []types.UID
	expectOriginalAmong := func(md *clusterv1.MachineDeployment, count int) {
		GinkgoHelper()
		Expect(expectations.WaitForMachines(ctx, env.Client, md, count)).To(ContainElements(original))
	}
	// start syncs a new pool, and then schedules three replicas for it.
	start := func(name string, sync tool) (live *clusterv1.MachineDeployment, sp *v1alpha1.ScheduledPool) {
		GinkgoHelper()
		Expect(sync(nil, commit{declared(name)})).Error().NotTo(HaveOccurred())
		live = expectations.Get(ctx, env.Client, declared(name))(Default)
		DeferCleanup(func() { expectations.Delete(ctx, env.Client, live) })
		original = slices.Collect(maps.Values(expectations.WaitForMachines(ctx, env.Client, live, 2)))
		return live, expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, name, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Inside.Replicas = ptr.To[int32](3)
		}))
	}

	It("keeps the size that Flux applies until the manifest hands it over", func() {
		live, sp := start("flux-pool", flux())
		size := expectations.PoolSize(ctx, env.Client, live)
		Eventually(expectations.Message(ctx, env.Client, sp, v1alpha1.ReadyCondition)).Should(MatchRegexp("kustomize-controller .* remove spec.replicas, and add the annotation"))

		manifest := declared(live.Name)
		manifest.Spec.Replicas = nil
		Expect(flux()(nil, commit{manifest})).To(ContainSubstring("unchanged"))
		Expect(size(Default)).To(Equal("2"), "without the annotation, Flux keeps its claim")

		manifest.Annotations = map[string]string{v1alpha1.ReplicasOwnerAnnotation: v1alpha1.ReplicasOwnerSchedule}
		Expect(flux()(nil, commit{manifest})).Error().NotTo(HaveOccurred())
		Eventually(expectations.Events(ctx, env.Client, live, pool.ScaledEvent)).Should(ConsistOf(HavePrefix("Scaled from 2 to 3")))
		Expect(flux()(nil, commit{manifest})).To(ContainSubstring("unchanged"))
		Expect(size(Default)).To(Equal("3"))
		expectOriginalAmong(live, 3)
	})

	It("keeps the size that Argo CD applies on the server side until the manifest hands it over", func() {
		serverSide := func(_, after commit) (string, error) {
			metav1.SetMetaDataAnnotation(&after[0].(*clusterv1.MachineDeployment).ObjectMeta, "argocd.argoproj.io/sync-options", "ServerSideApply=true")
			return argoCD(nil, after)
		}
		live, sp := start("server-side-pool", serverSide)
		Eventually(expectations.Message(ctx, env.Client, sp, v1alpha1.ReadyCondition)).Should(ContainSubstring("field manager argocd-controller applies the size"))

		manifest := declared(live.Name)
		manifest.Spec.Replicas, manifest.Annotations = nil, map[string]string{v1alpha1.ReplicasOwnerAnnotation: v1alpha1.ReplicasOwnerSchedule}
		Expect(serverSide(nil, commit{manifest})).Error().NotTo(HaveOccurred())
		Eventually(expectations.Events(ctx, env.Client, live, pool.ScaledEvent)).Should(ConsistOf(HavePrefix("Scaled from 2 to 3")))
		expectOriginalAmong(live, 3)
	})

	It("warns about the client-side apply of Argo CD, and does not keep reverting it", func() {
		live, _ := start("client-side-pool", argoCD)
		size, risk := expectations.PoolSize(ctx, env.Client, live), expectations.Message(ctx, env.Client, live, pool.ScheduleAtRiskCondition)
		expectOriginalAmong(live, 3)
		manifest := declared(live.Name)
		Expect(argoCD(nil, commit{manifest})).Error().NotTo(HaveOccurred())
		Eventually(risk).Should(MatchRegexp("argocd-controller will reset .* remove spec.replicas .*set-last-applied"))
		Expect(size(Default)).To(Equal("2"))
		remaining := expectations.WaitForMachines(ctx, env.Client, live, 2)

		manifest.Spec.Replicas = nil
		bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Kubectl)
		Expect(err).NotTo(HaveOccurred())
		out, err := exec.CommandContext(ctx, bin.Path(binaries.Kubectl), "--kubeconfig", kubeconfig, "apply", "set-last-applied", "-f", commit{manifest}.file()).CombinedOutput()
		Expect(err).NotTo(HaveOccurred(), "%s", out)
		Expect(argoCD(nil, commit{manifest})).Error().NotTo(HaveOccurred())
		Expect(size(Default)).To(Equal("2"), "not Cluster API's default")
		Eventually(risk).Should(BeEmpty())
		Expect(expectations.WaitForMachines(ctx, env.Client, live, 2)).To(Equal(remaining))
	})
})
