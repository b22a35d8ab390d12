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
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("Deleting a ScheduledMachine", func() {
	It("waits for its terminating Machine, whose timeouts can still be changed", expectations.MainPath, func() {
		sm := createReady("delete-going", withPreDrainHook)
		edit(sm, schedule(environment.NeverOpen()))
		Eventually(condition(sm, v1alpha1.MachineReadyCondition)).Should(Equal("False/Deleting"))
		edit(sm, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.NodeDrainTimeout, sm.Spec.NodeVolumeDetachTimeout = "7s", "1s"
		})
		Eventually(machine(sm)).Should(HaveField("Spec.Deletion", And(
			HaveField("NodeDrainTimeoutSeconds", HaveValue(BeEquivalentTo(7))), HaveField("NodeVolumeDetachTimeoutSeconds", HaveValue(BeEquivalentTo(1))))))

		Expect(env.Client.Delete(ctx, sm)).To(Succeed())
		Eventually(message(sm, v1alpha1.MachineReadyCondition)).Should(ContainSubstring("Machine delete-going"))
		expectNoMoreWrites(sm)
		release(sm)
		Eventually(expectations.Gone(ctx, env.Client, sm)).Should(BeTrue())
		Expect(existingKinds(sm)(Default)).To(BeEmpty())
	})

	It("in the foreground keeps the host until the Node is drained", expectations.Periodic, func() {
		By("waiting until the garbage collector watches HostMachines")
		of := metav1.ObjectMeta{Namespace: environment.Namespace, Name: "collected"}
		owner := expectations.Create(ctx, env.Client, &corev1.ConfigMap{ObjectMeta: of})
		of.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "ConfigMap", Name: owner.Name, UID: owner.UID}}
		orphan := expectations.Create(ctx, env.Client, &infrav1.HostMachine{ObjectMeta: of})
		Expect(env.Client.Delete(ctx, owner)).To(Succeed())
		collected(expectations.Gone(ctx, env.Client, orphan)).Should(BeTrue())

		sm := createReady("delete-foreground", withPreDrainHook)
		edit(sm, paused(true))
		Eventually(condition(sm, v1alpha1.PausedCondition)).Should(HavePrefix("True/"))
		Expect(env.Client.Delete(ctx, sm, client.PropagationPolicy(metav1.DeletePropagationForeground))).To(Succeed())
		collected(machine(sm)).Should(WithTransform(owners, Equal([]string{"Cluster/" + cluster})), "the garbage collector has looked at the Machine")
		collected(host(sm)).Should(WithTransform(owners, Equal([]string{"Machine/delete-foreground*"})), "it has looked at the infrastructure, too")
		Expect(machine(sm)(Default).DeletionTimestamp).To(BeNil())

		Expect(env.Client.Delete(ctx, machine(sm)(Default), client.PropagationPolicy(metav1.DeletePropagationForeground))).To(
			MatchError(ContainSubstring("--cascade=background")), "users cannot delete the Machine in the foreground either")
		edit(sm, paused(false))
		Eventually(condition(sm, v1alpha1.MachineReadyCondition)).Should(Equal("False/Deleting"))
		expectNoMoreWrites(sm)
		Expect(host(sm)(Default).DeletionTimestamp).To(BeNil())
		release(sm)
		Eventually(expectations.Gone(ctx, env.Client, sm)).Should(BeTrue())
		Expect(existingKinds(sm)(Default)).To(BeEmpty())
	})
})
