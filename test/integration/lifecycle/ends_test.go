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

package lifecycle_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("Deletion", func() {
	It("waits for a Machine that goes, whose bounds can be changed meanwhile, and leaves nothing of ours", func() {
		sm := createReady("delete-going", slowToGo)
		edit(sm, schedule(environment.NeverOpen()))
		Eventually(condition(sm, v1alpha1.MachineReadyCondition)).Should(Equal("False/Deleting"))
		edit(sm, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.NodeDrainTimeout, sm.Spec.NodeVolumeDetachTimeout = "7s", "0s"
		})
		Eventually(machine(sm)).Should(HaveField("Spec.Deletion", And(
			HaveField("NodeDrainTimeoutSeconds", HaveValue(BeEquivalentTo(7))), HaveField("NodeVolumeDetachTimeoutSeconds", HaveValue(BeEquivalentTo(1))))))

		Expect(env.Client.Delete(ctx, sm)).To(Succeed())
		Eventually(message(sm, v1alpha1.MachineReadyCondition)).Should(ContainSubstring("Machine delete-going"))
		expectRest(sm)
		release(sm)
		Eventually(expectations.Gone(ctx, env.Client, sm)).Should(BeTrue())
		Expect(made(sm)(Default)).To(BeEmpty())
	})

	It("in the foreground, as Argo CD deletes, leaves the infrastructure until the Node is drained, however late the manager is", func() {
		By("the garbage collector has heard of hosts, up to half a minute after they were installed")
		of := metav1.ObjectMeta{Namespace: environment.Namespace, Name: "collected"}
		owner := expectations.Create(ctx, env.Client, &corev1.ConfigMap{ObjectMeta: of})
		of.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "ConfigMap", Name: owner.Name, UID: owner.UID}}
		orphan := expectations.Create(ctx, env.Client, &infrav1.HostMachine{ObjectMeta: of})
		Expect(env.Client.Delete(ctx, owner)).To(Succeed())
		collected(expectations.Gone(ctx, env.Client, orphan)).Should(BeTrue())

		sm := createReady("delete-foreground", slowToGo)
		edit(sm, paused(true))
		Eventually(condition(sm, v1alpha1.PausedCondition)).Should(HavePrefix("True/"))
		Expect(env.Client.Delete(ctx, sm, client.PropagationPolicy(metav1.DeletePropagationForeground))).To(Succeed())
		collected(machine(sm)).Should(WithTransform(owners, Equal([]string{"Cluster/" + cluster})), "the garbage collector has looked at the Machine")
		collected(host(sm)).Should(WithTransform(owners, Equal([]string{"Machine/delete-foreground*"})), "it has looked at the infrastructure, too")
		Expect(machine(sm)(Default).DeletionTimestamp).To(BeNil())

		Expect(env.Client.Delete(ctx, machine(sm)(Default), client.PropagationPolicy(metav1.DeletePropagationForeground))).To(
			MatchError(ContainSubstring("--cascade=background")), "nor may a person do that")
		edit(sm, paused(false))
		Eventually(condition(sm, v1alpha1.MachineReadyCondition)).Should(Equal("False/Deleting"))
		expectRest(sm)
		Expect(host(sm)(Default).DeletionTimestamp).To(BeNil())
		release(sm)
		Eventually(expectations.Gone(ctx, env.Client, sm)).Should(BeTrue())
		Expect(made(sm)(Default)).To(BeEmpty())
	})
})

var _ = Describe("Somebody else's object of the same name", func() {
	It("is never adopted, changed or deleted", func() {
		// Labels prove nothing: anybody can write them.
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
			reach(sm, v1alpha1.PhaseError)
			expectRest(sm)
		}
		expectTaken("Machine")
		Eventually(events(sm, v1alpha1.NameTakenReason)).ShouldNot(BeEmpty())
		edit(sm, killed(true))
		reach(sm, v1alpha1.PhaseTerminated)
		edit(sm, killed(false))
		expectTaken("Machine")
		expectations.Delete(ctx, env.Client, sm)
		Expect(made(sm)(Default)).To(Equal([]string{"HostMachine", "Machine"}))
		for _, resource := range []string{"machines", "hostmachines"} {
			Expect(writes(sm, resource)).To(BeEmpty())
		}

		By("the name is free when the strangers go")
		sm = create("foreign")
		expectTaken("Machine")
		Expect(env.Client.Delete(ctx, machine)).To(Succeed())
		expectTaken("HostMachine")
		Expect(env.Client.Delete(ctx, host)).To(Succeed())
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	})
})

// disown takes the ScheduledMachine off the owners of what was made for it. Cluster API puts the
// Machine's children below it again, as it does after a restore.
func disown(sm *v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	for _, o := range []client.Object{machine(sm)(Default), host(sm)(Default), config(sm)(Default)} {
		expectations.Edit(ctx, env.Client, o, func(o client.Object) { o.SetOwnerReferences(nil) })
	}
}

var _ = Describe("A Machine that lost its owner", func() {
	It("is taken back at once", func() {
		sm := createReady("disowned")
		uid := machine(sm)(Default).UID
		disown(sm)
		Eventually(machine(sm)).Should(WithTransform(owners, ContainElement("ScheduledMachine/disowned*")))
		Eventually(events(sm, v1alpha1.MachineTakenBackEvent)).ShouldNot(BeEmpty())
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Expect(machine(sm)(Default).UID).To(Equal(uid))
	})

	// The ScheduledMachine out of a backup is another object, with another UID.
	It("goes after a restore when its ScheduledMachine says so", func() {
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
		expectRest(restored)
		Expect(machine(restored)(Default)).To(And(HaveField("UID", uid),
			WithTransform(owners, Not(ContainElement(HavePrefix("ScheduledMachine/"))))), "a pause is for all")
		edit(restored, killed(true), paused(false))
		Eventually(made(restored)).Should(BeEmpty())
	})
})
