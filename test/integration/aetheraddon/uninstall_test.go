//go:build integration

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

package aetheraddon_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

func policy(p v1alpha1.DeletionPolicy) func(*v1alpha1.AetherAddon) {
	return func(a *v1alpha1.AetherAddon) { a.Spec.DeletionPolicy = p }
}

var _ = Describe("An AetherAddon whose Clusters are deselected", func() {
	It("uninstalls from at most maxClusters at once, and cancels queued uninstalls when the selector is fixed", func() {
		ns, p, m := start(everywhere(slowUninstall), "a", "b", "c", "d", "e", "f")
		addon := newAddon(ns, "addon", maxClusters(2))
		Eventually(isRolledOut(addon)).Should(BeTrue())
		untouched := installed(ns, identity)(Default)[3:]
		selecting := func(labels string) func(*v1alpha1.AetherAddon) {
			return func(a *v1alpha1.AetherAddon) { a.Spec.ClusterSelector.MatchLabels = parseLabels(labels) }
		}
		expectations.Edit(ctx, admin, addon, selecting("aether=yse"))
		Eventually(conditionText(addon, v1alpha1.ClustersSelectedCondition)).Should(Equal("True/Selected: Aether is being removed from a, b, c, d, e and 1 more; " +
			"removal from 4 Cluster(s) is delayed because spec.rollout.maxClusters is 2, and is canceled if they are selected again first"))
		Expect(conditionText(addon, v1alpha1.ReadyCondition)(Default)).To(Equal("False/RollingOut: RolledOut: 0 of 0 Clusters are up to date; " +
			"deselected Clusters that still have Aether: 6; waiting for a (Aether is being removed), b (Aether is being removed); " +
			"the remaining Clusters are queued because spec.rollout.maxClusters is 2"))
		Eventually(expectations.Events(ctx, admin, addon, "Removing")).Should(ContainElement("Removing Aether from a, b; " +
			"removal from 4 Cluster(s) is delayed because spec.rollout.maxClusters is 2, and is canceled if they are selected again first"))
		m.expectNoWrites(addon)
		Expect(installed(ns, deletionState)(Default)).To(Equal([]string{"a leaves", "b leaves", "c", "d", "e", "f"}))

		By("making one Cluster unreachable, which frees its slot")
		p.setOutcome(func(i *v1alpha1.AetherInstallation) outcome {
			if i.Name == "a" {
				return stuck
			}
			return slowUninstall
		})
		Eventually(installed(ns, deletionState)).Should(Equal([]string{"a leaves", "b leaves", "c leaves", "d", "e", "f"}))
		m.expectNoWrites(addon)

		By("fixing the selector while uninstalls are in progress")
		expectations.Edit(ctx, admin, addon, selecting("aether=yes"))
		Eventually(conditionText(addon, v1alpha1.RolledOutCondition)).Should(Equal("False/RollingOut: 3 of 6 Clusters are up to date; " +
			"waiting for b (Aether is being removed), c (Aether is being removed); skipped until they become available: a (the workload cluster is unreachable)"))
		p.setOutcome(everywhere(runs))
		Eventually(isRolledOut(addon)).Should(BeTrue())
		Expect(installed(ns, identity)(Default)).To(And(HaveLen(6), ContainElements(untouched)))
		Expect(p.mostAtOnce()).To(Equal(2))
	})

	It("waits for an unreachable Cluster until deletionPolicy is Orphan", expectations.Periodic, func() {
		ns, p, _ := start(everywhere(runs))
		a, b := newCluster(ns, "a", "aether=yes"), newCluster(ns, "b", "aether=yes")
		addon := newAddon(ns, "addon")
		Eventually(counts(addon)).Should(Equal("2 2 2"))
		p.setOutcome(onlyIn(stuck, "a"))
		Eventually(counts(addon)).Should(Equal("2 2 1"))
		relabel(a, "")
		relabel(b, "")
		Eventually(conditionText(addon, v1alpha1.RolledOutCondition)).Should(Equal("False/WaitingForClusters: 0 of 0 Clusters are up to date; " +
			"deselected Clusters that still have Aether: 1; skipped until they become available: a (the workload cluster is unreachable)"))
		Expect(installed(ns, deletionState)(Default)).To(Equal([]string{"a"}))

		By("setting deletionPolicy to Orphan")
		expectations.Edit(ctx, admin, addon, policy(v1alpha1.DeletionPolicyOrphan))
		Eventually(isRolledOut(addon)).Should(BeTrue())
		Expect(installed(ns, nameOnly)(Default)).To(BeEmpty())
	})
})

var _ = Describe("A deleted AetherAddon", func() {
	It("uninstalls from at most maxClusters at once, and then removes its finalizer", func() {
		ns, p, m := start(everywhere(slowUninstall), "a", "b", "c", "d", "e")
		addon := newAddon(ns, "addon", maxClusters(2))
		Eventually(counts(addon)).Should(Equal("5 5 5"))
		Expect(admin.Delete(ctx, addon)).To(Succeed())
		Eventually(conditionText(addon, v1alpha1.ReadyCondition)).Should(Equal("False/Deleting: Aether is being removed from a, b, c, d, e; " +
			"removal from 3 Cluster(s) is delayed because spec.rollout.maxClusters is 2, and is canceled if another AetherAddon selects them first"))
		m.expectNoWrites(addon)
		Expect(installed(ns, deletionState)(Default)).To(Equal([]string{"a leaves", "b leaves", "c", "d", "e"}))
		Expect(counts(addon)(Default)).To(Equal("5 -1 -1"))
		p.setOutcome(everywhere(runs))
		Eventually(expectations.Gone(ctx, admin, addon)).Should(BeTrue())
		Expect(installed(ns, nameOnly)(Default)).To(BeEmpty())
		Expect(p.mostAtOnce()).To(Equal(2))
	})

	It("waits for paused and unreachable Clusters until they are orphaned", expectations.Periodic, func() {
		ns, p, m := start(everywhere(runs), "a", "b", "c", "d")
		addon := newAddon(ns, "addon")
		Eventually(counts(addon)).Should(Equal("4 4 4"))
		p.setOutcome(onlyIn(stuck, "b", "c", "d"))
		Eventually(counts(addon)).Should(Equal("4 4 1"))
		b := &v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{Namespace: ns, Name: "b"}}
		expectations.Edit(ctx, admin, b, func(i *v1alpha1.AetherInstallation) {
			i.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
		})
		Expect(admin.Delete(ctx, addon)).To(Succeed())
		Eventually(conditionText(addon, v1alpha1.ReadyCondition)).Should(Equal("False/Deleting: Aether is being removed from " +
			"b (its AetherInstallation is paused), c (the workload cluster is unreachable), d (the workload cluster is unreachable); set spec.deletionPolicy to Orphan to stop waiting for unavailable Clusters and leave Aether installed"))
		Expect(installed(ns, deletionState)(Default)).To(ConsistOf("b", "c", "d"))
		Expect(counts(addon)(Default)).To(Equal("3 -1 -1"))
		m.expectNoWrites(addon)
		expectations.Edit(ctx, admin, b, func(i *v1alpha1.AetherInstallation) { i.Annotations = nil })

		By("orphaning one Cluster")
		c := &v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{Namespace: ns, Name: "c"}}
		expectations.Edit(ctx, admin, c, func(i *v1alpha1.AetherInstallation) { i.Spec.DeletionPolicy = v1alpha1.DeletionPolicyOrphan })
		Expect(admin.Delete(ctx, c)).To(Succeed())
		Eventually(expectations.Gone(ctx, admin, c)).Should(BeTrue())
		Eventually(conditionText(addon, v1alpha1.ReadyCondition)).Should(HavePrefix("False/Deleting: Aether is being removed from b (the workload cluster is unreachable), d (the workload cluster is unreachable); set"))
		m.expectNoWrites(addon)

		By("orphaning the remaining Clusters")
		expectations.Edit(ctx, admin, addon, policy(v1alpha1.DeletionPolicyOrphan))
		Eventually(expectations.Gone(ctx, admin, addon)).Should(BeTrue())
		Expect(installed(ns, nameOnly)(Default)).To(BeEmpty())
	})

	It("applies deletionPolicy Orphan even to Clusters that a stalled rollout has not reached", expectations.Periodic, func() {
		ns, p, _ := start(everywhere(runs), "a", "b")
		addon := newAddon(ns, "addon")
		Eventually(counts(addon)).Should(Equal("2 2 2"))
		p.setOutcome(everywhere(broken))
		expectations.Edit(ctx, admin, addon, image("agent:bad"))
		Eventually(installed(ns, agentImage)).Should(ConsistOf("a agent:bad", "b "))
		p.setOutcome(everywhere(stuck)) // An uninstall would now hang, so only orphaning can finish.
		Eventually(counts(addon)).Should(Equal("2 1 0"))
		expectations.Edit(ctx, admin, addon, policy(v1alpha1.DeletionPolicyOrphan))
		Expect(admin.Delete(ctx, addon)).To(Succeed())
		Eventually(expectations.Gone(ctx, admin, addon)).Should(BeTrue())
	})
})
