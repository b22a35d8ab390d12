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

package noadmission_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

type change = func(*v1alpha1.ScheduledMachine)

func create(name string, changes ...change) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	return expectations.Create(ctx, env.Client, environment.ScheduledMachine(cluster, name, changes...))
}

func edit(sm *v1alpha1.ScheduledMachine, changes ...change) {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, sm, changes...)
}

func condition(sm *v1alpha1.ScheduledMachine, conditionType string) func(Gomega) string {
	return expectations.Condition(ctx, env.Client, sm, conditionType)
}

func waitForPhase(sm *v1alpha1.ScheduledMachine, phase v1alpha1.Phase) {
	GinkgoHelper()
	expectations.WaitForPhase(ctx, env.Client, sm, phase)
}

// machine reads the Machine of a ScheduledMachine.
func machine(sm *v1alpha1.ScheduledMachine) func(Gomega) *clusterv1.Machine {
	return expectations.Get(ctx, env.Client, &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}})
}

// expectInvalidSpec expects the status to name the invalid field and the remedy.
func expectInvalidSpec(sm *v1alpha1.ScheduledMachine, field, remedy string) {
	GinkgoHelper()
	Eventually(condition(sm, v1alpha1.ScheduleValidCondition)).Should(Equal("False/InvalidSpec"))
	waitForPhase(sm, v1alpha1.PhaseError)
	Expect(expectations.Message(ctx, env.Client, sm, v1alpha1.ScheduleValidCondition)(Default)).To(And(ContainSubstring(field), ContainSubstring(remedy)))
	Expect(condition(sm, v1alpha1.ScheduleActiveCondition)(Default)).To(Equal("Unknown/InvalidSpec"))
	Expect(condition(sm, v1alpha1.ReadyCondition)(Default)).To(Equal("False/InvalidSpec"))
	Expect(condition(sm, v1alpha1.StalledCondition)(Default)).To(Equal("True/InvalidSpec"))
	Expect(expectations.Message(ctx, env.Client, sm, v1alpha1.ReadyCondition)(Default)).To(ContainSubstring(field))
	Eventually(expectations.Events(ctx, env.Client, sm, v1alpha1.InvalidSpecReason)).Should(ContainElement(ContainSubstring(field)))
}

// Without validation rules, only the controller checks a ScheduledMachine. TestValidateNamesInvalidFieldAndRemedy covers each message.
var _ = Describe("An invalid spec that bypassed admission", func() {
	secret := func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.BootstrapSpec = environment.Embedded("v1", "Secret", `{}`)
	}

	It("creates no Machine, and does not block deletion", func() {
		sm := create("bad", secret)
		expectInvalidSpec(sm, "spec.bootstrapSpec.apiVersion", "built-in Kubernetes kinds are not allowed")
		Expect(expectations.ChildKinds(ctx, env.Client, sm)(Default)).To(BeEmpty())
		expectations.Delete(ctx, env.Client, sm)
	})

	It("keeps a running Machine, and recovers when corrected", func() {
		sm := create("worse")
		waitForPhase(sm, v1alpha1.PhaseActive)
		before, good := machine(sm)(Default), sm.Spec.DeepCopy()

		edit(sm, secret)
		expectInvalidSpec(sm, "spec.bootstrapSpec.apiVersion", "built-in Kubernetes kinds are not allowed")
		expectations.Reconcile(ctx, env.Client, sm)
		Expect(machine(sm)(Default)).To(And(HaveField("UID", before.UID), HaveField("DeletionTimestamp", BeNil())))

		edit(sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec = *good })
		waitForPhase(sm, v1alpha1.PhaseActive)
		Expect(condition(sm, v1alpha1.ScheduleValidCondition)(Default)).To(Equal("True/Valid"))
		Expect(machine(sm)(Default).UID).To(Equal(before.UID))
	})

	It("does not prevent the scheduled shutdown if only a taint is invalid", func() {
		sm := create("reserved-taint")
		waitForPhase(sm, v1alpha1.PhaseActive)
		edit(sm, environment.Taints("node-restriction.kubernetes.io/pool=a:NoSchedule"))
		expectInvalidSpec(sm, "spec.nodeTaints[0].key", "reserved")
		Expect(machine(sm)(Default).DeletionTimestamp).To(BeNil())

		edit(sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() })
		Eventually(expectations.ChildKinds(ctx, env.Client, sm)).Should(BeEmpty())
		Eventually(condition(sm, v1alpha1.MachineReadyCondition)).Should(Equal("False/NoMachine"))
		Expect(condition(sm, v1alpha1.ReadyCondition)(Default)).To(Equal("False/InvalidSpec"))

		By("creating no Machine in the next window")
		edit(sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.AlwaysOpen() })
		Eventually(condition(sm, v1alpha1.ScheduleActiveCondition)).Should(Equal("Unknown/InvalidSpec"))
		Expect(expectations.ChildKinds(ctx, env.Client, sm)(Default)).To(BeEmpty())
	})

	It("leaves the Node's taints unchanged", func() {
		sm := create("tainted", environment.Taints("workload=batch:NoSchedule"))
		onNode := expectations.NodeTaints(ctx, env.Client, sm.Name)
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("True/Applied"))
		edit(sm, environment.Taints("dedicated=ml:NoSchedule", "aether.io/x=y:NoSchedule"))
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/InvalidTaints"))
		Expect(expectations.Message(ctx, env.Client, sm, v1alpha1.NodeTaintedCondition)(Default)).To(ContainSubstring("spec.nodeTaints[1].key"))
		Expect(onNode(Default)).To(Equal([]string{"workload=batch:NoSchedule"}))

		edit(sm, environment.Taints("dedicated=ml:NoSchedule"))
		Eventually(onNode).Should(Equal([]string{"dedicated=ml:NoSchedule"}))
	})

	It("leaves the Machine and its Node unchanged if clusterName changes", func() {
		_, err := env.Register(ctx, "other", env.Management.Config())
		Expect(err).NotTo(HaveOccurred())
		sm := create("moved", environment.Taints("workload=batch:NoSchedule"))
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		before := machine(sm)(Default)

		edit(sm, environment.Taints(), func(sm *v1alpha1.ScheduledMachine) { sm.Spec.ClusterName = "other" })
		expectInvalidSpec(sm, "spec.clusterName", "delete this ScheduledMachine and create another for the other Cluster")
		expectations.Reconcile(ctx, env.Client, sm)
		Expect(machine(sm)(Default)).To(And(HaveField("UID", before.UID), HaveField("Labels", before.Labels)))
		Expect(expectations.NodeTaints(ctx, env.Client, sm.Name)(Default)).To(Equal([]string{"workload=batch:NoSchedule"}))
	})
})
