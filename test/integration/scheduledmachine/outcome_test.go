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
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("The outcome of a ScheduledMachine", func() {
	neverJoins := hostSpec(`{"simulated":{"joinAfter":"100h"}}`)

	It("reports a host that never joins, across a replacement and a restart", func() {
		sm := create("outcome-never-joins", neverJoins)
		Eventually(machine(sm)).Should(HaveField("Spec.ProviderID", Not(BeEmpty())))
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Starting"))
		expectNoMoreWrites(sm)
		expectations.MakeOverdue(ctx, env.Client, sm, v1alpha1.NodeMissingReason)
		Expect(condition(sm, v1alpha1.StalledCondition)(Default)).To(Equal("True/NodeMissing"))
		Eventually(events(sm, v1alpha1.NodeMissingReason)).Should(ContainElement(And(ContainSubstring("has not joined"), Not(ContainSubstring("MachineHealthCheck")))))
		since := sm.Status.Outcome.MissingNodes.Since.Time

		restart(func() { expectations.Delete(ctx, env.Client, machine(sm)(Default)) })
		Eventually(events(sm, v1alpha1.MachineReplacedEvent)).Should(ContainElement(ContainSubstring("1 Machine was replaced")))
		Expect(condition(sm, v1alpha1.ReadyCondition)(Default)).To(Equal("False/NodeMissing"))
		Expect(sm.Status.Outcome.MissingNodes.Since.Time).To(BeTemporally("==", since))
	})

	It("reports a host that its provider does not release, with a remedy that unblocks the next window", expectations.Periodic, func() {
		sm := create("outcome-stuck", neverJoins, grace("0s"))
		Eventually(machine(sm)).Should(HaveField("Spec.ProviderID", Not(BeEmpty())))
		expectations.Edit(ctx, env.Client, host(sm)(Default), func(h *infrav1.HostMachine) { h.Finalizers = append(h.Finalizers, "example.com/stuck") })
		edit(sm, schedule(environment.NeverOpen()))
		Eventually(host(sm)).Should(HaveField("Finalizers", ConsistOf("example.com/stuck")))
		expectations.MakeOverdue(ctx, env.Client, sm, v1alpha1.HostNotDeletedReason)
		Eventually(events(sm, v1alpha1.HostNotDeletedReason)).ShouldNot(BeEmpty())

		edit(sm, schedule(environment.AlwaysOpen()), hostSpec(`{}`))
		waitForPhase(sm, v1alpha1.PhasePending)
		const patch = `{"metadata":{"finalizers":null}}`
		Expect(condition(sm, v1alpha1.StalledCondition)(Default)).To(Equal("True/HostNotDeleted"))
		Expect(message(sm, v1alpha1.StalledCondition)(Default)).To(And(
			ContainSubstring("example.com/stuck"), ContainSubstring("kubectl patch hostmachine.%s %s", infrastructureGroup, sm.Name), ContainSubstring(patch)))
		Expect(env.Client.Patch(ctx, host(sm)(Default), client.RawPatch(types.MergePatchType, []byte(patch)))).To(Succeed())
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	})

	It("counts a Node as missing while it has a startup taint", expectations.Periodic, func() {
		sm := createReady("outcome-gated", environment.Taints("example.com/declared=true:NoSchedule"))
		node, key := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: sm.Name}}, gate.Key("example.com/agent-not-ready")
		expectations.Edit(ctx, workload.Client, node, key.AddTaint(now.Now()))
		Eventually(message(sm, v1alpha1.ReadyCondition)).Should(ContainSubstring(string(key)))
		current := expectations.Get(ctx, env.Client, sm)
		Expect(current(Default).Status.Outcome.MissingNodes).NotTo(BeNil())
		expectations.Edit(ctx, workload.Client, node, func(n *corev1.Node) { n.Spec.Taints = nil })
		Eventually(current).Should(HaveField("Status.Outcome.MissingNodes", BeNil()))
	})

	It("reports a cordoned Node, and deletes one that a deleted ScheduledMachine left behind", expectations.Periodic, func() {
		sm := createReady("outcome-cordoned")
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: sm.Name}}
		expectations.Edit(ctx, workload.Client, node, func(n *corev1.Node) { n.Spec.Unschedulable = true })
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("False/NodeCordoned"))
		left := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "outcome-left", Annotations: node.DeepCopy().Annotations}, Spec: corev1.NodeSpec{Unschedulable: true}}
		left.Annotations[clusterv1.MachineAnnotation] = "outcome-recreated"
		Expect(workload.Client.Create(ctx, left)).To(Succeed())
		expectations.Edit(ctx, workload.Client, node, func(n *corev1.Node) { n.Spec.Unschedulable = false })
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))

		waitForPhase(create("outcome-recreated"), v1alpha1.PhaseActive)
		Expect(expectations.Gone(ctx, workload.Client, left)(Default)).To(BeTrue())
	})

	It("is not affected by a webhook that hangs for more ScheduledMachines than there are workers", expectations.Periodic, func() {
		sm, matched := createReady("outcome-bystander"), map[string]string{"hanging": environment.Namespace}
		stop, err := env.StartHangingWebhook(ctx, matched)
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(stop)
		DeferCleanup(func() { restart() }) // The manager suspends dry runs for a minute after one has timed out.
		var blocked []*v1alpha1.ScheduledMachine
		for i := range 12 {
			blocked = append(blocked, create(fmt.Sprintf("outcome-hanging-%d", i), neverJoins, func(sm *v1alpha1.ScheduledMachine) {
				sm.Spec.InfrastructureSpec.Metadata = &v1alpha1.EmbeddedMetadata{Labels: matched}
			}))
		}
		Eventually(message(blocked[0], v1alpha1.ReadyCondition)).Should(ContainSubstring("webhook"))
		previous := machine(sm)(Default).DeepCopy()
		expectations.Delete(ctx, env.Client, previous)
		Eventually(machine(sm)).Should(HaveField("UID", Not(Equal(previous.UID))))

		Expect(stop()).To(Succeed())
		for _, sm := range blocked {
			waitForPhase(sm, v1alpha1.PhaseActive)
		}
		for _, sm := range blocked {
			edit(sm, killed(true))
		}
	})
})
