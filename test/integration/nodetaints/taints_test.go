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

package nodetaints_test

import (
	"sync/atomic"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/rival"
)

var _ = Describe("Declared taints", func() {
	It("are applied with one write and one Event, and heartbeats cause no further writes", expectations.MainPath, func() {
		sm := createTainted([]string{"workload=batch:NoSchedule", "dedicated=ml:NoExecute"}, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":{"heartbeatInterval":"200ms"}}`)
		})
		Expect(nodeTaints(sm)(Default)).To(Equal([]string{"workload=batch:NoSchedule", "dedicated=ml:NoExecute"}))
		Expect(node(sm)(Default).Annotations).To(HaveKeyWithValue("5spot.finos.org/applied-taints",
			`[{"key":"dedicated","value":"ml","effect":"NoExecute"},{"key":"workload","value":"batch","effect":"NoSchedule"}]`))
		Eventually(ownedTaints(sm)).Should(HaveLen(2))
		Expect(sm.Status.AppliedNodeTaints).To(Equal(sm.Spec.NodeTaints), "the status lists the taints in the order of the spec")
		Expect(condition(sm, v1alpha1.TaintOwnershipConflictCondition)(Default)).To(Equal("False/NoConflict"))
		Eventually(events(sm, v1alpha1.NodeTaintsAppliedEvent)).Should(Equal([]string{"Node " + sm.Name + ": added workload=batch:NoSchedule, dedicated=ml:NoExecute"}))

		By("waiting for heartbeats")
		var beats atomic.Int32
		stop, err := rival.Watch(ctx, workload.Client, node(sm)(Default), func(*corev1.Node) { beats.Add(1) })
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(stop)
		written := func() int {
			return len(expectations.Writes(env.Management, expectations.ByManager, "scheduledmachines", client.ObjectKeyFromObject(sm)))
		}
		Eventually(func() int {
			before, until := written(), beats.Load()+6
			Eventually(beats.Load).Should(BeNumerically(">=", until))
			return written() - before
		}).Should(BeZero(), "heartbeats cause no writes once the Machine's conditions have settled")
		Expect(writes(sm)).To(HaveExactElements(And(HaveField("Verb", "patch"), HaveField("FieldManager", "5spot-controller"))))
		Expect(events(sm, v1alpha1.NodeTaintsAppliedEvent)(Default)).To(HaveLen(1))
	})

	It("are applied only while the Node is Ready, and are restored after drift", func() {
		sm := create(environment.Taints("a=1:NoSchedule", "b=1:NoSchedule"), func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":{"joinAfter":"2s","readyAfter":"1h"}}`)
		})
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("Unknown/NoNodeYet"))
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/NodeNotReady"))
		Expect(requests(sm)).To(BeEmpty())
		setReady(sm, true)
		Eventually(nodeTaints(sm)).Should(Equal([]string{"a=1:NoSchedule", "b=1:NoSchedule"}))

		By("editing the taints while the Node is not Ready")
		setReady(sm, false)
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/NodeNotReady"))
		edit(sm, environment.Taints("b=2:NoSchedule", "c=1:NoSchedule"))
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/NodeNotReady"))
		Expect(writes(sm)).To(HaveLen(1))

		By("adding, updating and removing taints in one write")
		setReady(sm, true)
		Eventually(nodeTaints(sm)).Should(Equal([]string{"b=2:NoSchedule", "c=1:NoSchedule"}))
		Eventually(events(sm, v1alpha1.NodeTaintsAppliedEvent)).Should(HaveExactElements(
			HaveSuffix("added a=1:NoSchedule, b=1:NoSchedule"), HaveSuffix("added c=1:NoSchedule; updated b=2:NoSchedule; removed a=1:NoSchedule")))
		Expect(writes(sm)).To(HaveLen(2))

		By("restoring a taint that an administrator removed")
		editTaints(sm, removeTaint("b=2:NoSchedule"))
		Eventually(nodeTaints(sm)).Should(Equal([]string{"c=1:NoSchedule", "b=2:NoSchedule"}))
	})

	It("are updated although kube-controller-manager is the field manager of spec.taints", expectations.Periodic, func() {
		sm := createTainted(nil)
		editTaints(sm, setTaint("admin=1:NoSchedule"))
		expectations.Reconcile(ctx, env.Client, sm)
		Expect(requests(sm)).To(BeEmpty())

		edit(sm, environment.Taints("workload=batch:NoSchedule"))
		Eventually(nodeTaints(sm)).Should(Equal([]string{"admin=1:NoSchedule", "workload=batch:NoSchedule"}))
		setReady(sm, false)
		Eventually(node(sm)).Should(HaveField("Spec.Taints", ContainElement(HaveField("Key", corev1.TaintNodeNotReady))))
		setReady(sm, true)
		Eventually(node(sm)).Should(HaveField("Spec.Taints", HaveLen(2)))
		Expect(sets.List(fields.Managers(node(sm)(Default), "spec", "taints"))).To(Equal([]string{"kube-controller-manager"}))

		edit(sm, environment.Taints("workload=web:NoSchedule"))
		Eventually(nodeTaints(sm)).Should(Equal([]string{"admin=1:NoSchedule", "workload=web:NoSchedule"}))
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("True/Applied"))
		Expect(condition(sm, v1alpha1.TaintOwnershipConflictCondition)(Default)).To(Equal("False/NoConflict"))
		Expect(writes(sm)).To(HaveLen(2))
	})
})

var _ = Describe("A taint that another user changed", func() {
	It("is reported as a conflict until that user removes it, and stays on the Node if it is no longer declared", func() {
		log := gbytes.NewBuffer()
		GinkgoWriter.TeeTo(log)
		DeferCleanup(GinkgoWriter.ClearTeeWriters)
		sm := createTainted([]string{"w=batch:NoSchedule"})
		editTaints(sm, setTaint("w=admin:NoSchedule"))
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/TaintOwnershipConflict"))
		const changed = `Taint w:NoSchedule should have the value "batch", but another user or controller changed it from "batch" to "admin"`
		Expect(message(sm, v1alpha1.TaintOwnershipConflictCondition)(Default)).To(ContainSubstring(changed))
		Eventually(events(sm, v1alpha1.TaintConflictEvent)).Should(HaveExactElements(ContainSubstring(changed)))
		Expect(log).To(gbytes.Say("Warning: Taint w:NoSchedule should have the value"))
		expectations.Reconcile(ctx, env.Client, sm)
		Expect(writes(sm)).To(HaveLen(1))

		editTaints(sm, removeTaint("w=admin:NoSchedule"))
		Eventually(nodeTaints(sm)).Should(Equal([]string{"w=batch:NoSchedule"}))
		Eventually(condition(sm, v1alpha1.TaintOwnershipConflictCondition)).Should(Equal("False/NoConflict"))

		editTaints(sm, setTaint("w=admin:NoSchedule"))
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/TaintOwnershipConflict"))
		edit(sm, environment.Taints())
		Eventually(ownedTaints(sm)).Should(BeEmpty())
		Eventually(events(sm, v1alpha1.TaintConflictEvent)).Should(HaveExactElements(
			ContainSubstring(changed), ContainSubstring(changed), ContainSubstring("no longer declared, but stays on the Node")))
		Expect(nodeTaints(sm)(Default)).To(Equal([]string{"w=admin:NoSchedule"}))
	})

	It("belongs to Cluster API while the Machine's spec.taints lists it", expectations.Periodic, func() {
		sm := createTainted([]string{"w=batch:NoSchedule", "d=1:NoSchedule"})
		declare := func(list ...clusterv1.MachineTaint) {
			expectations.Edit(ctx, env.Client, machine(sm), func(m *clusterv1.Machine) { m.Spec.Taints = list })
		}
		declare(clusterv1.MachineTaint{Key: "w", Value: "machine", Effect: corev1.TaintEffectNoSchedule, Propagation: clusterv1.MachineTaintPropagationAlways})
		Eventually(message(sm, v1alpha1.TaintOwnershipConflictCondition)).Should(ContainSubstring(
			`Taint w:NoSchedule should have the value "batch", but the Machine's own spec.taints sets it to "machine"`))
		Eventually(ownedTaints(sm)).Should(Equal([]string{"d=1:NoSchedule"}))
		written := len(writes(sm))
		expectations.Reconcile(ctx, env.Client, sm)
		Expect(nodeTaints(sm)(Default)).To(Equal([]string{"w=machine:NoSchedule", "d=1:NoSchedule"}))
		Expect(writes(sm)).To(HaveLen(written))

		declare()
		Eventually(nodeTaints(sm)).Should(ConsistOf("w=batch:NoSchedule", "d=1:NoSchedule"))
		Eventually(condition(sm, v1alpha1.TaintOwnershipConflictCondition)).Should(Equal("False/NoConflict"))
		Eventually(ownedTaints(sm)).Should(HaveLen(2))
	})
})
