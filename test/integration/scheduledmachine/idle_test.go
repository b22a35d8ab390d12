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
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// createServiceAccount creates the default ServiceAccount, because the workload cluster runs no controllers.
func createServiceAccount() {
	GinkgoHelper()
	account := metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "default"}
	expectations.Create(ctx, workload.Client, &corev1.ServiceAccount{ObjectMeta: account})
}

// createPod creates a Pod on a Node, or a pending Pod if node is empty.
func createPod(name, node string) *corev1.Pod {
	GinkgoHelper()
	return expectations.Create(ctx, workload.Client, expectations.NewPod(name, node))
}

var _ = Describe("shutdownWhenIdle", func() {
	const closing = v1alpha1.ClosingTaint + ":NoSchedule"

	BeforeEach(createServiceAccount)

	whenIdle := func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.ShutdownWhenIdle, sm.Spec.GracefulShutdownTimeout = true, "2h"
	}
	nodeTaints := func(sm *v1alpha1.ScheduledMachine) func(Gomega) []string {
		return expectations.NodeTaints(ctx, workload.Client, sm.Name)
	}
	// waitMessage returns the message of MachineReady. Each call advances the clock by a second, so that the manager
	// eventually counts the Node's Pods again.
	waitMessage := func(sm *v1alpha1.ScheduledMachine) func(Gomega) string {
		return func(g Gomega) string {
			now.Jump(now.Now().Add(time.Second))
			return message(sm, v1alpha1.MachineReadyCondition)(g)
		}
	}

	It("deletes the Machine after its last Pod ends, including a Pod that was just bound", expectations.MainPath, func() {
		end := now.TransitionTime()
		sm := createReady("idle", windows(minutes(end, -30), end), whenIdle)
		batch, late := createPod("batch", sm.Name), createPod("late", "")
		now.Jump(end)
		Eventually(nodeTaints(sm)).Should(Equal([]string{closing}))

		By("binding a Pod that the scheduler had assigned just before the taint")
		Expect(workload.Client.SubResource("binding").Create(ctx, late, &corev1.Binding{Target: corev1.ObjectReference{Kind: "Node", Name: sm.Name}})).To(Succeed())
		Eventually(waitMessage(sm)).Should(HaveSuffix("is waiting for Pod default/batch and 1 more"))
		Expect(condition(sm, v1alpha1.ReadyCondition)(Default)).To(Equal("True/ShuttingDown"))

		By("completing one Pod")
		before := client.MergeFrom(batch.DeepCopy())
		batch.Status.Phase = corev1.PodSucceeded
		Expect(workload.Client.Status().Patch(ctx, batch, before)).To(Succeed())
		Eventually(waitMessage(sm)).Should(HaveSuffix("is waiting for Pod default/late"))
		Expect(writes(sm, "machines", "delete")).To(BeEmpty())

		By("deleting the other Pod")
		expectations.Delete(ctx, workload.Client, late)
		Eventually(waitMessage(sm)).Should(ContainSubstring("Cluster API"))
		Expect(now.Now()).To(BeTemporally("<", end.Add(2*time.Hour)))
		Eventually(events(sm, v1alpha1.MachineDeletedEvent)).Should(ConsistOf(ContainSubstring("its Node is idle")))
		waitForPhase(sm, v1alpha1.PhaseInactive)
	})

	It("does not wait for a Pod that a MachineDrainRule skips", expectations.Periodic, func() {
		sm := createReady("drain-rule", whenIdle)
		createPod("storage", sm.Name)
		edit(sm, schedule(environment.NeverOpen()))
		Eventually(waitMessage(sm)).Should(HaveSuffix("is waiting for Pod default/storage"))
		rule := named[clusterv1.MachineDrainRule](sm)
		rule.Spec = clusterv1.MachineDrainRuleSpec{
			Drain:    clusterv1.MachineDrainRuleDrainConfig{Behavior: clusterv1.MachineDrainRuleDrainBehaviorSkip},
			Machines: []clusterv1.MachineDrainRuleMachineSelector{{Selector: metav1.SetAsLabelSelector(map[string]string{v1alpha1.ScheduledMachineLabel: sm.Name})}},
			Pods:     []clusterv1.MachineDrainRulePodSelector{{NamespaceSelector: metav1.SetAsLabelSelector(map[string]string{corev1.LabelMetadataName: "default"})}},
		}
		expectations.Create(ctx, env.Client, rule)
		Eventually(waitMessage(sm)).ShouldNot(ContainSubstring("is waiting for"))
		Eventually(events(sm, v1alpha1.MachineDeletedEvent)).Should(ConsistOf(ContainSubstring("its Node is idle")))
	})

	It("reopens the Node during an override, and deletes a busy Machine after the grace period", expectations.Periodic, func() {
		end := now.TransitionTime()
		until := minutes(end, 60)
		sm := createReady("busy", windows(minutes(end, -30), end), whenIdle)
		createPod("server", sm.Name)
		now.Jump(end)
		Eventually(waitMessage(sm)).Should(HaveSuffix("is waiting for Pod default/server"))

		override := expectations.Create(ctx, env.Client, environment.Override(sm, v1alpha1.OverrideStarted, until))
		Eventually(nodeTaints(sm)).Should(BeEmpty())
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(And(expectations.HavePhase(v1alpha1.PhaseActive), HaveField("Status.NodeWork", BeNil())))

		now.Jump(until)
		Eventually(nodeTaints(sm)).Should(Equal([]string{closing}))
		due := expectGracePeriodAfter(sm, until).Add(2 * time.Hour)
		now.Jump(due)
		waitForPhase(sm, v1alpha1.PhaseInactive)
		expectOnce(sm, "delete", "machines", due)
		Eventually(expectations.Gone(ctx, env.Client, override)).Should(BeTrue())
	})
})
