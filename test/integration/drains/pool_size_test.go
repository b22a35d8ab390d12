//go:build extended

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

package drains_test

import (
	"maps"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("A pool of three whose drain is blocked", func() {
	var (
		md       *clusterv1.MachineDeployment
		machines map[string]types.UID
		blocked  owned
		database *corev1.Pod
	)

	// start protects a Pod on the Node whose name is the first.
	start := func(name string) {
		GinkgoHelper()
		Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{})).To(Succeed())
		md = expectations.Create(ctx, env.Client, environment.MachineDeployment(withControlPlane, name, name, 3))
		sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(withControlPlane, name, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule = environment.AlwaysOpen()
			sp.Spec.Inside.Replicas = md.Spec.Replicas
			sp.Spec.NodeDrainTimeout = "0s"
		}))

		machines = expectations.WaitForMachines(ctx, env.Client, md, 3)
		blocked = owned{host: host(slices.Min(slices.Collect(maps.Keys(machines)))), owner: sp}.whenReady()
		database = blocked.protect()
	}
	replicas := func(g Gomega) int32 { return *expectations.Get(ctx, env.Client, md)(g).Spec.Replicas }
	scale := func(replicas int32) {
		expectations.Edit(ctx, env.Client, md, func(md *clusterv1.MachineDeployment) { md.Spec.Replicas = &replicas })
	}
	closeWindow := func() {
		GinkgoHelper()
		blocked.stop()
		expectations.WaitForMachines(ctx, env.Client, md, 1)
		blocked.expectBlockedBy(database)
	}

	It("keeps the size to which a user scales it up, and reopens its Node", func() {
		start("scaled-up")
		closeWindow()
		scale(2)
		Eventually(blocked.isCordoned).Should(BeFalse())
		Eventually(expectations.Condition(ctx, env.Client, blocked.owner, v1alpha1.ReadyCondition)).Should(HaveSuffix(v1alpha1.PoolAboveSizeReason))
		Expect(replicas(Default)).To(BeEquivalentTo(2))
	})

	It("stays cancellable if a user follows the advice about Machines above the scheduled size", func() {
		start("left-on")
		sp := blocked.owner.(*v1alpha1.ScheduledPool)
		ready := expectations.Condition(ctx, env.Client, sp, v1alpha1.ReadyCondition)
		stop := environment.Override(sp, v1alpha1.OverrideStopped, now.Now())
		setSchedule := func(s v1alpha1.Schedule) {
			expectations.Edit(ctx, env.Client, sp, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = s })
		}

		By("scaling the sleeping pool up")
		setSchedule(v1alpha1.Schedule{OnDemand: true})
		expectations.WaitForMachines(ctx, env.Client, md, 1)
		blocked.expectBlockedBy(database)
		scale(2)
		Eventually(ready).Should(HaveSuffix(v1alpha1.PoolAboveSizeReason))
		expectations.WaitForMachines(ctx, env.Client, md, 2)
		Eventually(ready).Should(HaveSuffix(v1alpha1.PoolAboveSizeReason))
		advice := blocked.message(Default)

		By("following the advice while a budget blocks the drain")
		runAdvice(advice)
		expectations.WaitForMachines(ctx, env.Client, md, 1)
		blocked.expectBlockedBy(database)

		By("following it again once the drain can end")
		deleteBudgetOf(database)
		runAdvice(advice, "--wait")
		Expect(replicas(Default)).To(BeZero())
		Eventually(expectations.Gone(ctx, env.Client, stop)).Should(BeTrue(), "the stop blocks no Booking afterwards")
	})

	It("reports that Cluster API drains after a user scales it down, and reports no loss", func() {
		start("scaled-down")
		closeWindow()
		scale(0)
		Eventually(blocked.message).Should(And(ContainSubstring("Cluster API is draining a deleted Machine"), ContainSubstring(database.Name)))
		blocked.expectNoWarning()
		deleteBudgetOf(database)
	})

	It("keeps a blocked Machine that a user has marked, and has all its Nodes in the next window", func() {
		start("marked")
		expectations.Edit(ctx, env.Client, blocked.machine(Default), func(m *clusterv1.Machine) {
			metav1.SetMetaDataAnnotation(&m.ObjectMeta, clusterv1.DeleteMachineAnnotation, "yes")
		})
		override := blocked.stop()
		Eventually(blocked.message).Should(ContainSubstring("Cluster API would first delete Machine " + string(blocked.host)))
		Consistently(replicas, time.Second).Should(BeEquivalentTo(3))

		expectations.Delete(ctx, env.Client, override)
		blocked.whenReady()
		Expect(expectations.WaitForMachines(ctx, env.Client, md, 3)).To(Equal(machines))
	})
})
