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
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// These specs stand in for 5-Spot's agent, so they use its label and annotation keys as literals.
var _ = Describe("Emergency reclaim", func() {
	const agentLabel = "5spot.finos.org/reclaim-agent"
	killIf := func(commands ...string) change {
		return func(sm *v1alpha1.ScheduledMachine) { sm.Spec.KillIfCommands = commands }
	}
	nodeOf := func(sm *v1alpha1.ScheduledMachine) func(Gomega) *corev1.Node {
		return expectations.Get(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: machine(sm)(Default).Status.NodeRef.Name}})
	}
	request := func(sm *v1alpha1.ScheduledMachine, reason string) {
		GinkgoHelper()
		expectations.Edit(ctx, workload.Client, nodeOf(sm)(Default), func(node *corev1.Node) {
			metav1.SetMetaDataAnnotation(&node.ObjectMeta, "5spot.finos.org/reclaim-requested", "true")
			metav1.SetMetaDataAnnotation(&node.ObjectMeta, "5spot.finos.org/reclaim-reason", reason)
		})
	}
	// runPod creates a namespace with one Ready Pod on the Node of sm.
	runPod := func(sm *v1alpha1.ScheduledMachine, namespace, app string) {
		GinkgoHelper()
		Expect(workload.Client.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{
			Name: namespace, Labels: map[string]string{"pod-security.kubernetes.io/enforce": "privileged"},
		}})).To(Succeed())
		expectations.Create(ctx, workload.Client, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "default"}})
		pod := expectations.Create(ctx, workload.Client, &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: app, Labels: map[string]string{"app": app}},
			Spec: corev1.PodSpec{
				NodeName: nodeOf(sm)(Default).Name, TerminationGracePeriodSeconds: new(int64(0)), Containers: []corev1.Container{{Name: "main", Image: app}},
			},
		})
		before := client.MergeFrom(pod.DeepCopy())
		pod.Status.Phase, pod.Status.Conditions = corev1.PodRunning, []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
		Expect(workload.Client.Status().Patch(ctx, pod, before)).To(Succeed())
	}
	// blockDrain runs a Pod that its disruption budget protects from eviction.
	blockDrain := func(sm *v1alpha1.ScheduledMachine) {
		GinkgoHelper()
		edit(sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeDrainTimeout = "1h" })
		runPod(sm, sm.Name, "database")
		budget := expectations.Create(ctx, workload.Client, &policyv1.PodDisruptionBudget{
			ObjectMeta: metav1.ObjectMeta{Namespace: sm.Name, Name: "database"},
			Spec:       policyv1.PodDisruptionBudgetSpec{MinAvailable: new(intstr.FromInt32(1)), Selector: &metav1.LabelSelector{}},
		})
		budget.Status = policyv1.PodDisruptionBudgetStatus{ObservedGeneration: budget.Generation, CurrentHealthy: 1, DesiredHealthy: 1, ExpectedPods: 1}
		Expect(workload.Client.Status().Update(ctx, budget)).To(Succeed())
	}

	It("arms the agent of each Node, deletes only the requesting Machine, and waits for a resume", expectations.MainPath, func() {
		sm, neighbor, unarmed := createReady("reclaimed", killIf("java"), grace("1h")), createReady("reclaim-neighbor", killIf("java")), createReady("reclaim-unarmed")
		Eventually(condition(sm, v1alpha1.ReclaimArmedCondition)).Should(Equal("False/ReclaimAgentNotReady"))
		Eventually(events(sm, v1alpha1.ReclaimAgentNotReadyReason)).Should(ContainElement(ContainSubstring("has no namespace 5spot-system")))

		By("installing the agent")
		runPod(sm, "5spot-system", "5spot-reclaim-agent")
		now.Jump(minutes(now.Now(), 1))
		Eventually(condition(sm, v1alpha1.ReclaimArmedCondition)).Should(Equal("True/Armed"))
		Eventually(condition(neighbor, v1alpha1.ReclaimArmedCondition)).Should(Equal("False/ReclaimAgentStarting"))
		edit(sm, killIf("java", "it's"))
		configMap := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "5spot-system", Name: "reclaim-agent-" + nodeOf(sm)(Default).Name}}
		configured := func(g Gomega) {
			node := nodeOf(sm)(g)
			g.Expect(node.Labels).To(HaveKeyWithValue(agentLabel, "enabled"))
			g.Expect(expectations.Get(ctx, workload.Client, configMap)(g).OwnerReferences).To(ConsistOf(HaveField("UID", node.UID)))
			g.Expect(configMap.Data).To(HaveKeyWithValue("reclaim.toml", "match_argv_substrings = []\nmatch_commands = ['java', \"it's\"]\npoll_interval_ms = 250\n"))
		}
		Eventually(configured).Should(Succeed())

		By("requesting the host")
		others := []*clusterv1.Machine{machine(neighbor)(Default), machine(unarmed)(Default)}
		request(unarmed, "process-match: java")
		request(sm, "process-match: java")
		Eventually(existingKinds(sm)).Should(BeEmpty())
		Eventually(events(sm, v1alpha1.EmergencyReclaimEvent)).Should(ContainElement(ContainSubstring("process-match: java")))
		now.Jump(now.Now().Add(48 * time.Hour))
		expectNoMoreWrites(sm)
		waitForPhase(sm, v1alpha1.PhaseTerminated)
		Expect(message(sm, v1alpha1.ScheduleActiveCondition)(Default)).To(ContainSubstring("kubectl 5spot resume reclaimed"))
		for _, other := range others {
			Expect(expectations.Get(ctx, env.Client, other.DeepCopy())(Default)).To(And(HaveField("UID", other.UID), HaveField("DeletionTimestamp", BeNil())))
		}
		Expect(nodeOf(unarmed)(Default).Labels).NotTo(HaveKey(agentLabel))

		By("resuming the schedule")
		Expect(env.Client.Delete(ctx, environment.Override(sm, v1alpha1.OverrideReclaimed, time.Time{}))).To(Succeed())
		collected(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Eventually(configured).Should(Succeed())
		Expect(machine(sm)(Default).Annotations).NotTo(HaveKey(clusterv1.ExcludeNodeDrainingAnnotation))

		By("removing killIfCommands")
		edit(sm, killIf())
		Eventually(expectations.Gone(ctx, workload.Client, configMap)).Should(BeTrue())
		Expect(nodeOf(sm)(Default).Labels).NotTo(HaveKey(agentLabel))
	})

	It("cordons the Node, and allows no time for the steps that it skips", func() {
		sm := createReady("reclaim-slow", killIf("java"), withPreDrainHook)
		request(sm, "process-match: java")
		Eventually(nodeOf(sm)).Should(HaveField("Spec.Unschedulable", true))
		Eventually(func(g Gomega) time.Duration {
			g.Expect(expectations.Get(ctx, env.Client, sm)(g).Status.Outcome).To(HaveField("UnwantedHosts", Not(BeNil())))
			return sm.Status.Outcome.UnwantedHosts.Deadline.Sub(sm.Status.Outcome.UnwantedHosts.Since.Time)
		}).Should(BeNumerically("~", 20*time.Minute, time.Minute))
	})

	It("ends a grace period and a blocked drain, as timeouts of 0s do for killSwitch", expectations.Periodic, func() {
		waiting, draining := createReady("reclaim-in-grace", killIf("java"), grace("1h")), createReady("reclaim-in-drain", killIf("java"))
		switched := createReady("kill-switch-in-drain")
		all := []*v1alpha1.ScheduledMachine{waiting, draining, switched}
		for _, sm := range all {
			blockDrain(sm)
		}
		override := expectations.Create(ctx, env.Client, environment.Override(waiting, v1alpha1.OverrideStopped, minutes(now.Now(), 120)))
		edit(draining, schedule(environment.NeverOpen()))
		edit(switched, killed(true))
		waitForPhase(waiting, v1alpha1.PhaseShuttingDown)
		for _, sm := range all[1:] {
			Eventually(message(sm, v1alpha1.MachineReadyCondition)).Should(ContainSubstring("disruption budget"))
		}

		request(waiting, "")
		request(draining, strings.Repeat("a long reason ", 100))
		edit(switched, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.NodeDrainTimeout, sm.Spec.NodeVolumeDetachTimeout = "1s", "1s"
		})
		for _, sm := range all {
			Eventually(existingKinds(sm)).Should(BeEmpty())
		}
		Expect(expectations.Get(ctx, env.Client, override)(Default).Spec).To(And(HaveField("State", v1alpha1.OverrideReclaimed), HaveField("Until", BeZero())))
	})
})
