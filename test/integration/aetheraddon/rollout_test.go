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
	"fmt"
	"maps"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("A rollout", func() {
	It("stops after maxClusters failures, names them, and resumes when the spec is fixed", func() {
		ns, p, m := start(everywhere(runs), "a", "b", "c", "d")
		addon := newAddon(ns, "addon", image("agent:v1"), maxClusters(2))
		Eventually(counts(addon)).Should(Equal("4 4 4"))
		Expect(p.mostAtOnce()).To(BeNumerically("<=", 2))
		Expect(p.takeUpdateOrder()).To(Equal([]string{"a", "b", "c", "d"}))

		p.setOutcome(func(i *v1alpha1.AetherInstallation) outcome {
			if i.Spec.Images.Agent == "agent:bad" && i.Name != "a" {
				return broken
			}
			return runs
		})
		expectations.Edit(ctx, admin, addon, image("agent:bad"))
		const why = `not Ready since \S+Z: 0 of 3 agents are Ready: ImagePullBackOff`
		Eventually(conditionText(addon, v1alpha1.RolledOutCondition)).Should(MatchRegexp(`^False/RollingOut: 1 of 4 Clusters are up to date; ` +
			`waiting for b \(` + why + `\), c \(` + why + `\); the remaining Clusters are queued because spec.rollout.maxClusters is 2$`))
		Expect(conditionText(addon, v1alpha1.ReadyCondition)(Default)).To(HavePrefix("False/RollingOut: RolledOut: 1 of 4"))
		Expect(counts(addon)(Default)).To(Equal("4 3 2"))
		m.expectNoWrites(addon)
		Expect(installed(ns, agentImage)(Default)).To(ConsistOf("a agent:bad", "b agent:bad", "c agent:bad", "d agent:v1"))

		By("rolling out the fix to the failed Clusters first")
		p.takeUpdateOrder()
		expectations.Edit(ctx, admin, addon, image("agent:v2"))
		Eventually(isRolledOut(addon)).Should(BeTrue())
		Expect(p.takeUpdateOrder()).To(Equal([]string{"b", "c", "a", "d"}))
		Expect(p.mostAtOnce()).To(BeNumerically("<=", 2))
		Eventually(expectations.Events(ctx, admin, addon, "RolledOut")).Should(ContainElement("4 of 4 Clusters are up to date"))
	})

	It("skips Clusters that are unreachable or have no Nodes, and updates them later", func() {
		ns, p, m := start(func(i *v1alpha1.AetherInstallation) outcome {
			if i.Name == "a" { // A Cluster without Nodes cannot verify the update.
				return noNodes
			}
			return onlyIn(unreachable, "b")(i)
		}, "a", "b", "c", "d")
		young := newCluster(ns, "0-young", "")
		connect(young, false)
		relabel(young, "aether=yes")
		addon := newAddon(ns, "addon")
		const away = "0-young (Cluster API has no connection to the workload cluster), a (the Cluster has no Node that can run an agent), b (the workload cluster is unreachable)"
		Eventually(conditionText(addon, v1alpha1.RolledOutCondition)).Should(Equal("False/WaitingForClusters: 2 of 5 Clusters are up to date; skipped until they become available: " + away))
		Expect(counts(addon)(Default)).To(Equal("5 4 2"))
		// ClustersReady is False, but Ready is True, because the rollout can make no further progress.
		Expect(conditionText(addon, v1alpha1.ClustersReadyCondition)(Default)).To(Equal("False/WaitingForClusters: Aether cannot currently be updated in " + away))
		Expect(conditionText(addon, v1alpha1.ReadyCondition)(Default)).To(Equal("True/RolledOut: Aether cannot currently be updated in " + away))

		By("changing the spec while the Clusters are unavailable")
		expectations.Edit(ctx, admin, addon, image("agent:v2"))
		Eventually(installed(ns, agentImage)).Should(ConsistOf("a ", "b ", "c agent:v2", "d agent:v2"))
		m.expectNoWrites(addon)
		p.setOutcome(everywhere(runs))
		connect(young, true)
		Eventually(isRolledOut(addon)).Should(BeTrue())
		Expect(installed(ns, agentImage)(Default)).To(ConsistOf("0-young agent:v2", "a agent:v2", "b agent:v2", "c agent:v2", "d agent:v2"))
		Expect(p.mostAtOnce()).To(Equal(1))
	})

	It("is not blocked by a Cluster that fails after it was Ready", expectations.Periodic, func() {
		ns, p, _ := start(everywhere(runs), "a")
		addon := newAddon(ns, "addon")
		Eventually(counts(addon)).Should(Equal("1 1 1"))
		p.setOutcome(onlyIn(broken, "a"))
		Eventually(conditionText(addon, v1alpha1.ClustersReadyCondition)).Should(MatchRegexp(
			`^False/ClustersNotReady: Aether is not Ready in a \(not Ready since \S+: 0 of 3 agents are Ready: ImagePullBackOff\)$`))
		Expect(conditionText(addon, v1alpha1.ReadyCondition)(Default)).To(HavePrefix("True/RolledOut: Aether is not Ready in a"))
		newCluster(ns, "b", "aether=yes")
		Eventually(counts(addon)).Should(Equal("2 2 1"))
		Expect(conditionText(addon, v1alpha1.RolledOutCondition)(Default)).To(HavePrefix("True"))
	})

	It("reports a write that the management cluster rejects", expectations.Periodic, func() {
		ns := newNamespace()
		startManager(ns, strings.Repeat("r", 129))
		newCluster(ns, "a", "aether=yes")
		addon := newAddon(ns, "addon")
		Eventually(conditionText(addon, v1alpha1.ReadyCondition)).Should(And(
			HavePrefix("False/WriteFailed: RolledOut: writing the AetherInstallation of Cluster a: "), ContainSubstring("spec.release: Too long")))
		Expect(counts(addon)(Default)).To(Equal("1 0 0"))
	})

	It("reports invalid patches and updates no Cluster", func() {
		ns, _, m := start(everywhere(runs), "a")
		gone := newCluster(ns, "b", "aether=yes")
		addon := newAddon(ns, "addon", image("agent:v1"))
		Eventually(counts(addon)).Should(Equal("2 2 2"))
		expectations.Edit(ctx, admin, addon, func(a *v1alpha1.AetherAddon) {
			a.Spec.Images.Agent, a.Spec.Patches = "agent:v2", []v1alpha1.Patch{{Patch: "[{op: remove, path: /spec/replicas}]"}}
		})
		Eventually(conditionText(addon, v1alpha1.ReadyCondition)).Should(HavePrefix(
			"False/InvalidPatches: RolledOut: The rollout is blocked by an invalid patch: spec.patches[0]"))
		relabel(gone, "")
		Eventually(installed(ns, agentImage)).Should(ConsistOf("a agent:v1"), "an uninstall does not need valid patches")
		m.expectNoWrites(addon)
		expectations.Edit(ctx, admin, addon, func(a *v1alpha1.AetherAddon) { a.Spec.Patches = nil })
		Eventually(installed(ns, agentImage)).Should(ConsistOf("a agent:v2"))
	})
})

var _ = Describe("An upgrade of the provider", func() {
	It("updates one Cluster at a time", expectations.Periodic, func() {
		names := []string{"a", "b", "c", "d"}
		ns, p, first := start(everywhere(runs), names...)
		addon := newAddon(ns, "addon")
		Eventually(counts(addon)).Should(Equal("4 4 4"))
		first.stop()
		p.takeUpdateOrder()

		p.setOutcome(func(i *v1alpha1.AetherInstallation) outcome {
			if i.Spec.Release == "r2" && i.Name == "c" {
				return broken
			}
			return runs
		})
		m := startManager(ns, "r2")
		Eventually(conditionText(addon, v1alpha1.RolledOutCondition)).Should(HavePrefix("False/RollingOut: 2 of 4 Clusters are up to date; waiting for c (not Ready since"))
		m.expectNoWrites(addon)
		Expect(installed(ns, release)(Default)).To(ConsistOf("a r2", "b r2", "c r2", "d r1"))
		p.setOutcome(everywhere(runs))
		Eventually(isRolledOut(addon)).Should(BeTrue())
		Expect(p.takeUpdateOrder()).To(Equal(names))
		Expect(p.mostAtOnce()).To(Equal(1))
	})
})

var _ = Describe("A restarted manager", func() {
	It("resumes a rollout without repeating a Cluster", expectations.Periodic, func() {
		ns := newNamespace()
		p := startFakeInstaller(ns, everywhere(runs))
		names := make([]string, 30)
		for i := range names {
			names[i] = fmt.Sprintf("c-%02d", i)
			newCluster(ns, names[i], "aether=yes")
		}
		addon := newAddon(ns, "addon", maxClusters(3))
		for at := 1; at < len(names); at += 7 {
			first := startManager(ns, "r1")
			Eventually(func(g Gomega) int { return len(installed(ns, nameOnly)(g)) }).Should(BeNumerically(">=", at))
			first.stop()
		}
		startManager(ns, "r1")
		Eventually(isRolledOut(addon)).Should(BeTrue())
		Expect(p.takeUpdateOrder()).To(Equal(names), "each Cluster is updated once")
		Expect(p.mostAtOnce()).To(BeNumerically("<=", 3))
	})
})

var _ = Describe("Selecting many Clusters at once", func() {
	It("writes each AetherInstallation once", expectations.Periodic, func() {
		ns, p, m := start(everywhere(runs))
		const clusters = 30
		for i := range clusters {
			newCluster(ns, fmt.Sprintf("c-%02d", i), "aether=soon")
		}
		addon := newAddon(ns, "addon", maxClusters(clusters))
		Eventually(conditionText(addon, v1alpha1.ReadyCondition)).Should(Equal("True/RolledOut: No Cluster in namespace " + ns + " matches spec.clusterSelector"))
		before := len(writes(ns))
		expectations.Edit(ctx, admin, addon, func(a *v1alpha1.AetherAddon) { a.Spec.ClusterSelector.MatchLabels = parseLabels("aether=soon") })
		Eventually(counts(addon)).Should(Equal("30 30 30"))
		m.expectNoWrites(addon)

		made := map[string]int{}
		for _, write := range writes(ns)[before:] {
			made[write]++
		}
		GinkgoWriter.Println("writes:", made, "most at once:", p.mostAtOnce())
		Expect(made).To(HaveKeyWithValue("create aetherinstallations", clusters))
		// A status write can conflict with the next change, and is then repeated.
		Expect(made).To(HaveEach(BeNumerically("<=", clusters)))
		Expect(slices.Collect(maps.Keys(made))).To(HaveEach(BeElementOf(
			"create aetherinstallations", "patch aetheraddons/status", "patch aetheraddons/status 409")))
	})
})
