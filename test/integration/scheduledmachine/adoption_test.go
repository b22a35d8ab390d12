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

package scheduledmachine_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("An unrelated object with the same name", func() {
	It("is never adopted, changed or deleted", expectations.Periodic, func() {
		// Matching labels do not prove ownership, because any user can set them.
		named := metav1.ObjectMeta{Namespace: environment.Namespace, Name: "foreign", Labels: map[string]string{
			v1alpha1.ScheduledMachineLabel: "foreign", clusterv1.ClusterNameLabel: cluster,
		}}
		host := expectations.Create(ctx, env.Client, &infrav1.HostMachine{ObjectMeta: named})
		machine := expectations.Create(ctx, env.Client, &clusterv1.Machine{ObjectMeta: named, Spec: clusterv1.MachineSpec{
			ClusterName:       cluster,
			InfrastructureRef: clusterv1.ContractVersionedObjectReference{APIGroup: infrastructureGroup, Kind: "HostMachine", Name: "not-there"},
			Bootstrap:         clusterv1.Bootstrap{ConfigRef: clusterv1.ContractVersionedObjectReference{APIGroup: bootstrapGroup, Kind: "HostConfig", Name: "not-there"}},
		}})
		sm := create("foreign")
		expectTaken := func(what string) {
			GinkgoHelper()
			Eventually(message(sm, v1alpha1.MachineReadyCondition)).Should(And(
				ContainSubstring(what+" foreign exists and does not belong to this ScheduledMachine"), ContainSubstring("another name")))
			Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("False/NameTaken"))
			waitForPhase(sm, v1alpha1.PhaseError)
			expectNoMoreWrites(sm)
		}
		expectTaken("Machine")
		Eventually(events(sm, v1alpha1.NameTakenReason)).ShouldNot(BeEmpty())
		edit(sm, killed(true))
		waitForPhase(sm, v1alpha1.PhaseTerminated)
		edit(sm, killed(false))
		expectTaken("Machine")
		expectations.Delete(ctx, env.Client, sm)
		Expect(existingKinds(sm)(Default)).To(Equal([]string{"HostMachine", "Machine"}))
		for _, resource := range []string{"machines", "hostmachines"} {
			Expect(writes(sm, resource)).To(BeEmpty())
		}

		By("creating the Machine after the unrelated objects are deleted")
		sm = create("foreign")
		expectTaken("Machine")
		Expect(env.Client.Delete(ctx, machine)).To(Succeed())
		expectTaken("HostMachine")
		Expect(env.Client.Delete(ctx, host)).To(Succeed())
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	})
})

// disown removes all owner references from the Machine and its bootstrap and infrastructure objects. Cluster API then
// makes the Machine their owner again, as it does after a restore.
func disown(sm *v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	for _, o := range []client.Object{machine(sm)(Default), host(sm)(Default), config(sm)(Default)} {
		expectations.Edit(ctx, env.Client, o, func(o client.Object) { o.SetOwnerReferences(nil) })
	}
}

var _ = Describe("A Machine that lost its owner", func() {
	It("is adopted immediately", func() {
		sm := createReady("disowned")
		uid := machine(sm)(Default).UID
		disown(sm)
		Eventually(machine(sm)).Should(WithTransform(owners, ContainElement("ScheduledMachine/disowned*")))
		Eventually(events(sm, v1alpha1.MachineTakenBackEvent)).ShouldNot(BeEmpty())
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Expect(machine(sm)(Default).UID).To(Equal(uid))
	})

	// A ScheduledMachine that is restored from a backup has a new UID.
	It("is deleted by killSwitch on a restored ScheduledMachine", expectations.Periodic, func() {
		backup := createReady("restored")
		uid := machine(backup)(Default).UID
		edit(backup, paused(true))
		Eventually(condition(backup, v1alpha1.PausedCondition)).Should(HavePrefix("True/"))
		disown(backup)
		Expect(env.Client.Delete(ctx, backup)).To(Succeed())
		edit(backup, func(sm *v1alpha1.ScheduledMachine) { sm.Finalizers = nil })
		Eventually(expectations.Gone(ctx, env.Client, backup)).Should(BeTrue())

		restored := create(backup.Name, paused(true))
		Eventually(condition(restored, v1alpha1.PausedCondition)).Should(HavePrefix("True/"))
		expectNoMoreWrites(restored)
		Expect(machine(restored)(Default)).To(And(HaveField("UID", uid),
			WithTransform(owners, Not(ContainElement(HavePrefix("ScheduledMachine/"))))), "a paused ScheduledMachine adopts nothing")
		edit(restored, killed(true), paused(false))
		Eventually(existingKinds(restored)).Should(BeEmpty())
	})
})
