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
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/aetheraddon"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("The clusterSelector", func() {
	It("installs Aether when a Cluster is labelled, and uninstalls it when the label is removed", func() {
		ns, _, m := start(everywhere(runs))
		first, second := newCluster(ns, "first", "aether=yes"), newCluster(ns, "second", "")
		addon := newAddon(ns, "addon", image("registry.example.com/agent:v1"))

		Eventually(isRolledOut(addon)).Should(BeTrue())
		Expect(conditionText(addon, v1alpha1.ReadyCondition)(Default)).To(Equal("True/RolledOut: "))
		Expect(counts(addon)(Default)).To(Equal("1 1 1"))
		Expect(conditionText(addon, v1alpha1.RolledOutCondition)(Default)).To(Equal("True/RolledOut: 1 of 1 Clusters are up to date"))
		made := &v1alpha1.AetherInstallation{}
		Expect(admin.Get(ctx, client.ObjectKeyFromObject(first), made)).To(Succeed())
		Expect(made.Spec).To(Equal(v1alpha1.AetherInstallationSpec{
			ClusterName: "first", AddonName: "addon", Release: "r1", AetherSpec: addon.Spec.AetherSpec,
		}))
		Expect(made.OwnerReferences).To(ConsistOf(metav1.OwnerReference{
			APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: "first", UID: first.UID,
		}))
		Expect(made.Labels).To(HaveKeyWithValue(clusterv1.ClusterNameLabel, "first"))

		relabel(second, "aether=yes")
		Eventually(counts(addon)).Should(Equal("2 2 2"))
		relabel(first, "aether=no")
		Eventually(installed(ns, nameOnly)).Should(ConsistOf("second"))
		Eventually(counts(addon)).Should(Equal("1 1 1"))
		Eventually(expectations.Events(ctx, admin, addon, "Installing", "Removing")).Should(ConsistOf(
			"Installing Aether into first", "Installing Aether into second", "Removing Aether from first"))
		m.expectNoWrites(addon)
	})

	It("is reported if it is invalid, and nothing is uninstalled", func() {
		ns, _, m := start(everywhere(runs), "a")
		addon := newAddon(ns, "addon")
		Eventually(counts(addon)).Should(Equal("1 1 1"))
		expectations.Edit(ctx, admin, addon, func(a *v1alpha1.AetherAddon) { a.Spec.ClusterSelector.MatchLabels = parseLabels("a b=c") })
		Eventually(conditionText(addon, v1alpha1.ReadyCondition)).Should(And(HavePrefix("False/InvalidSelector: ClustersSelected: spec.clusterSelector: "), ContainSubstring(`"a b"`)))
		Expect(conditionText(addon, v1alpha1.StalledCondition)(Default)).To(HavePrefix("True/InvalidSelector: "))
		Expect(conditionText(addon, v1alpha1.RolledOutCondition)(Default)).To(Equal("False/InvalidSelector: The rollout is blocked until spec.clusterSelector is fixed"))
		m.expectNoWrites(addon)
		Expect(installed(ns, nameOnly)(Default)).To(ConsistOf("a"))
		expectations.Edit(ctx, admin, addon, func(a *v1alpha1.AetherAddon) { a.Spec.ClusterSelector.MatchLabels = parseLabels("aether=yes") })
		Eventually(isRolledOut(addon)).Should(BeTrue())
	})

	It("ignores Clusters outside the manager's watch filter", func() {
		ns := newNamespace()
		startFakeInstaller(ns, everywhere(runs))
		startManager(ns, "r1", func(r *aetheraddon.Reconciler) { r.WatchFilterValue = "ours" })
		const ours = clusterv1.WatchLabel + "=ours"
		newCluster(ns, "a", "aether=yes")
		newCluster(ns, "b", "aether=yes,"+ours)
		newAddon(ns, "older") // No running manager handles this AetherAddon.
		addon := newAddon(ns, "addon", func(a *v1alpha1.AetherAddon) { a.Labels = parseLabels(ours) })
		Eventually(isRolledOut(addon)).Should(BeTrue())
		Expect(installed(ns, func(i v1alpha1.AetherInstallation) string { return " " + i.Labels[clusterv1.WatchLabel] })(Default)).To(ConsistOf("b ours"))
	})
})

var _ = Describe("Two AetherAddons that select one Cluster", func() {
	It("leave the Cluster to the first, and the second reports ClusterTaken until it takes over", func() {
		ns := newNamespace()
		startFakeInstaller(ns, everywhere(runs))
		newCluster(ns, "a", "aether=yes")
		// If two AetherAddons are created in the same second, the name decides which is older.
		older := newAddon(ns, "a-first")
		younger := newAddon(ns, "b-second", image("agent:v2"))
		m := startManager(ns, "r1")

		Eventually(isRolledOut(older)).Should(BeTrue())
		Eventually(conditionText(younger, v1alpha1.ReadyCondition)).Should(Equal(
			"False/ClusterTaken: ClustersSelected: Only one AetherAddon can manage a Cluster: Cluster a is already managed by AetherAddon a-first; change one of the two clusterSelectors"))
		Expect(counts(younger)(Default)).To(Equal("1 0 0"))
		Expect(installed(ns, addonName)(Default)).To(ConsistOf("a a-first"))
		Eventually(expectations.Events(ctx, admin, younger, "ClusterTaken")).Should(HaveLen(1))

		By("giving both the same spec, as a rename does")
		expectations.Edit(ctx, admin, younger, image(""))
		Eventually(conditionText(younger, v1alpha1.ReadyCondition)).Should(HavePrefix("True/RolledOut"))
		Expect(installed(ns, addonName)(Default)).To(ConsistOf("a a-first"))

		By("deselecting and reselecting the Cluster in the older AetherAddon")
		expectations.Edit(ctx, admin, older, func(a *v1alpha1.AetherAddon) { a.Spec.ClusterSelector.MatchLabels = parseLabels("aether=other") })
		Eventually(installed(ns, addonName)).Should(ConsistOf("a b-second"))
		expectations.Edit(ctx, admin, older, func(a *v1alpha1.AetherAddon) { a.Spec.ClusterSelector.MatchLabels = parseLabels("aether=yes") })
		Eventually(conditionText(older, v1alpha1.ClustersSelectedCondition)).Should(HavePrefix("False/ClusterTaken"))
		m.expectNoWrites(older)
		Expect(installed(ns, addonName)(Default)).To(ConsistOf("a b-second"))

		By("deleting the AetherAddon that manages the Cluster")
		Expect(admin.Delete(ctx, younger)).To(Succeed())
		Eventually(installed(ns, addonName)).Should(ConsistOf("a a-first"))
		Eventually(isRolledOut(older)).Should(BeTrue())
	})
})

var _ = Describe("An AetherInstallation", func() {
	It("is not changed while its AetherAddon or Cluster is paused", func() {
		ns, _, m := start(everywhere(runs))
		a, b := newCluster(ns, "a", "aether=yes"), newCluster(ns, "b", "aether=yes")
		addon := newAddon(ns, "addon", image("agent:v1"))
		Eventually(counts(addon)).Should(Equal("2 2 2"))

		By("pausing a Cluster")
		expectations.Edit(ctx, admin, a, func(c *clusterv1.Cluster) { c.Spec.Paused = new(true) })
		expectations.Edit(ctx, admin, addon, image("agent:v2"))
		Eventually(conditionText(addon, v1alpha1.RolledOutCondition)).Should(Equal(
			"False/WaitingForClusters: 1 of 2 Clusters are up to date; skipped until they become available: a (the Cluster is paused)"))
		relabel(a, "")
		Eventually(conditionText(addon, v1alpha1.ClustersSelectedCondition)).Should(Equal("True/Selected: Aether is being removed from a (the Cluster is paused)"))
		Expect(installed(ns, agentImage)(Default)).To(ConsistOf("a agent:v1", "b agent:v2"))
		expectations.Edit(ctx, admin, a, func(c *clusterv1.Cluster) { c.Spec.Paused = nil })
		Eventually(installed(ns, nameOnly)).Should(ConsistOf("b"))

		By("pausing the AetherAddon")
		expectations.Edit(ctx, admin, addon, func(a *v1alpha1.AetherAddon) { a.Annotations = map[string]string{clusterv1.PausedAnnotation: ""} })
		Eventually(conditionText(addon, v1alpha1.PausedCondition)).Should(HavePrefix("True"))
		relabel(b, "")
		Expect(admin.Delete(ctx, addon)).To(Succeed())
		m.expectNoWrites(addon)
		Expect(installed(ns, nameOnly)(Default)).To(ConsistOf("b"))
		expectations.Edit(ctx, admin, addon, func(a *v1alpha1.AetherAddon) { a.Annotations = nil })
		Eventually(installed(ns, nameOnly)).Should(BeEmpty())
	})

	It("is kept when clusterctl move deletes its AetherAddon", func() {
		ns, _, m := start(everywhere(runs), "a")
		addon := newAddon(ns, "addon")
		Eventually(counts(addon)).Should(Equal("1 1 1"))
		expectations.Edit(ctx, admin, addon, func(a *v1alpha1.AetherAddon) {
			a.Annotations = map[string]string{clusterctlv1.DeleteForMoveAnnotation: ""}
		})
		Expect(admin.Delete(ctx, addon)).To(Succeed())
		m.expectNoWrites(addon)
		Expect(installed(ns, nameOnly)(Default)).To(ConsistOf("a"))
	})
})
