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
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/aetheraddon"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// longHandover makes a deleted AetherAddon wait longer than any spec runs.
func longHandover(r *aetheraddon.Reconciler) { r.HandoverTime = time.Hour }

// uid returns the UID, which shows whether an AetherInstallation was recreated.
func uid(i v1alpha1.AetherInstallation) string { return " " + string(i.UID) }

var _ = Describe("An AetherAddon that is renamed in Git", func() {
	DescribeTable("hands its AetherInstallations to the new AetherAddon without deleting them", func(rename func(old *v1alpha1.AetherAddon, create func())) {
		ns := newNamespace()
		p := startFakeInstaller(ns, everywhere(runs))
		m := startManager(ns, "r1", longHandover)
		for _, name := range []string{"a", "b", "c"} {
			newCluster(ns, name, "aether=yes")
		}
		old := newAddon(ns, "old", image("agent:v1"))
		Eventually(counts(old)).Should(Equal("3 3 3"))
		before := installed(ns, uid)(Default)
		p.setOutcome(onlyIn(broken, "a", "b")) // Clusters that break after a successful rollout must not block the handover.
		Eventually(counts(old)).Should(Equal("3 3 1"))

		var renamed *v1alpha1.AetherAddon
		rename(old, func() { renamed = newAddon(ns, "new", image("agent:v1")) })
		Eventually(expectations.Gone(ctx, admin, old)).Should(BeTrue())
		Eventually(conditionText(renamed, v1alpha1.RolledOutCondition)).Should(Equal("True/RolledOut: 3 of 3 Clusters are up to date"))
		Expect(installed(ns, addonName)(Default)).To(Equal([]string{"a new", "b new", "c new"}))
		Expect(installed(ns, uid)(Default)).To(Equal(before))
		Eventually(expectations.Events(ctx, admin, renamed, v1alpha1.TakingOverEvent)).Should(ContainElement(HavePrefix("Taking over Aether in a")))
		m.expectNoWrites(renamed)
		Expect(writes(ns)).NotTo(ContainElement(HavePrefix("delete")))
	},
		Entry("if the new one is created first", expectations.Periodic, func(old *v1alpha1.AetherAddon, create func()) {
			create()
			Expect(admin.Delete(ctx, old)).To(Succeed())
		}),
		Entry("if the old one is deleted first", func(old *v1alpha1.AetherAddon, create func()) {
			Expect(admin.Delete(ctx, old)).To(Succeed())
			Eventually(conditionText(old, v1alpha1.ReadyCondition)).Should(MatchRegexp(
				`^False/Deleting: Aether is being removed from a, b, c; removal from 3 Cluster\(s\) is delayed until \S+Z, and is canceled if another AetherAddon selects them first$`))
			create()
		}),
	)

	It("hands over Clusters even after the uninstall has started", expectations.Periodic, func() {
		ns, p, _ := start(everywhere(slowUninstall), "a", "b", "c")
		only := newCluster(ns, "d", "aether=yes")
		old := newAddon(ns, "old", image("agent:v1"))
		Eventually(counts(old)).Should(Equal("4 4 4"))
		Expect(admin.Delete(ctx, old)).To(Succeed())
		Eventually(installed(ns, deletionState)).Should(Equal([]string{"a leaves", "b", "c", "d"}))
		relabel(only, "aether=old")
		renamed := newAddon(ns, "new", image("agent:v2"))
		Eventually(isRolledOut(renamed)).Should(BeTrue())
		Eventually(installed(ns, deletionState)).Should(Equal([]string{"a", "b", "c", "d leaves"}), "no other AetherAddon selects Cluster d")
		Expect(installed(ns, agentImage)(Default)).To(Equal([]string{"a agent:v2", "b agent:v2", "c agent:v2", "d agent:v1"}))
		p.setOutcome(everywhere(runs))
		Eventually(expectations.Gone(ctx, admin, old)).Should(BeTrue())
		Expect(installed(ns, addonName)(Default)).To(Equal([]string{"a new", "b new", "c new"}))
	})

	It("completes the handover across manager restarts", expectations.Periodic, func() {
		ns := newNamespace()
		startFakeInstaller(ns, everywhere(runs))
		first := startManager(ns, "r1", longHandover)
		const clusters = 30
		for i := range clusters {
			newCluster(ns, fmt.Sprintf("c-%02d", i), "aether=yes")
		}
		old := newAddon(ns, "old", maxClusters(clusters))
		Eventually(counts(old)).Should(Equal("30 30 30"))
		before := installed(ns, uid)(Default)
		renamed := newAddon(ns, "new")
		Expect(admin.Delete(ctx, old)).To(Succeed())
		for at := 1; at < clusters; at += 7 {
			Eventually(func(g Gomega) int {
				list := &v1alpha1.AetherInstallationList{}
				g.Expect(admin.List(ctx, list, client.InNamespace(ns))).To(Succeed())
				return len(slices.DeleteFunc(list.Items, func(i v1alpha1.AetherInstallation) bool { return i.Spec.AddonName != renamed.Name }))
			}).Should(BeNumerically(">=", at))
			first.stop()
			first = startManager(ns, "r1", longHandover)
		}
		Eventually(expectations.Gone(ctx, admin, old)).Should(BeTrue())
		Eventually(isRolledOut(renamed)).Should(BeTrue())
		Expect(installed(ns, uid)(Default)).To(Equal(before))
	})
})
