//go:build e2e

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

package e2e_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// These specs share one Machine, because a real node is slow to start and to delete.
var _ = Describe("A Node in its window", expectations.Periodic, Ordered, func() {
	const evicts = "dedicated=ml:NoExecute"
	labels := map[string]string{"pool": "lives"}
	var sm *v1alpha1.ScheduledMachine

	BeforeAll(func() {
		sm = createTainted("lives", environment.Taints(batch), func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.MachineTemplate = &v1alpha1.MachineTemplate{Labels: labels}
			sm.Spec.GracefulShutdownTimeout = "1h"
		})
	})
	BeforeEach(func() { Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready")) })

	It("evicts Pods for a new NoExecute taint at once, or after their tolerationSeconds", func() {
		patience := 6 * time.Second
		intolerant := createPod("intolerant", onNode("lives"), tolerates(batch))
		patient := createPod("patient", onNode("lives"), tolerates(batch), tolerates(evicts, int64(patience.Seconds())))
		tolerant := createPod("at-home", onNode("lives"), tolerates(batch), tolerates(evicts))
		for _, pod := range []*corev1.Pod{intolerant, patient, tolerant} {
			Eventually(state(pod)).Should(Equal("ready on lives"))
		}
		log := follow(intolerant)
		edited := time.Now()
		expectations.Edit(ctx, env.Client, sm, environment.Taints(batch, evicts))
		Eventually(state(intolerant)).Should(Or(Equal("terminating"), Equal("gone")))
		Eventually(state(patient)).Should(Or(Equal("terminating"), Equal("gone")))
		// API timestamps have a resolution of one second.
		Expect(time.Since(edited)).To(BeNumerically(">=", patience-time.Second))
		Eventually(state(intolerant)).Should(Equal("gone"))
		Expect(log.text()).To(ContainSubstring("received SIGTERM"))
		Consistently(state(tolerant)).Should(Equal("ready on lives"))
	})

	It("keeps its taints across a reboot without a write", func() {
		pod := createPod("survivor", onNode("lives"), tolerates(batch), tolerates(evicts))
		Eventually(state(pod)).Should(Equal("ready on lives"))
		before, machine, writes := nodeOf(sm), machineUID("lives")(), len(ourWrites("lives"))
		Expect(host(sm).Reboot(ctx)).To(Succeed())
		Eventually(func() string { return nodeOf(sm).Status.NodeInfo.BootID }).ShouldNot(Equal(before.Status.NodeInfo.BootID))
		Eventually(func() bool { return util.IsNodeReady(nodeOf(sm)) }).Should(BeTrue())
		Eventually(func() int32 { state(pod)(); return restarts(pod) }).Should(Equal(int32(1)))
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		after := nodeOf(sm)
		Expect(after.UID).To(Equal(before.UID))
		Expect(machineUID("lives")()).To(Equal(machine))
		Expect(expectations.TaintsOf(after)).To(Equal(expectations.TaintsOf(before)))
		Consistently(func() int { return len(ourWrites("lives")) }).Should(Equal(writes))
	})

	It("is reported as not Ready during a network outage, and recovers without replacement", func() {
		before, machine, writes := nodeOf(sm), machineUID("lives")(), len(ourWrites("lives"))
		Expect(host(sm).Disconnect(ctx)).To(Succeed())
		Eventually(condition(sm, v1alpha1.MachineReadyCondition)).ShouldNot(HavePrefix("True"))
		Expect(host(sm).Reconnect(ctx)).To(Succeed())
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		after := nodeOf(sm)
		Expect(after.UID).To(Equal(before.UID))
		Expect(after.Status.NodeInfo.BootID).To(Equal(before.Status.NodeInfo.BootID))
		Expect(expectations.TaintsOf(after)).To(Equal(expectations.TaintsOf(before)))
		Expect(machineUID("lives")()).To(Equal(machine))
		Expect(ourWrites("lives")).To(HaveLen(writes))
	})

	It("is reported in status when it crashes, and is replaced if a MachineHealthCheck remediates it", func() {
		node, machine := nodeOf(sm), machineUID("lives")()
		crashed := time.Now()
		Expect(host(sm).Crash()).To(Succeed())
		Eventually(func() bool { return util.IsNodeReady(nodeOf(sm)) }).Should(BeFalse())
		noticed := time.Now()
		AddReportEntry("from the crash to Node not Ready, by kube-controller-manager", noticed.Sub(crashed))
		Eventually(condition(sm, v1alpha1.MachineReadyCondition)).ShouldNot(HavePrefix("True"))
		Eventually(condition(sm, v1alpha1.ReadyCondition)).ShouldNot(Equal("True/Ready"))
		AddReportEntry("from Node not Ready to the ScheduledMachine's conditions", time.Since(noticed))
		Consistently(machineUID("lives")).Should(Equal(machine), "the Machine is not replaced without a MachineHealthCheck")

		By("creating a MachineHealthCheck")
		expectations.Create(ctx, env.Client, &clusterv1.MachineHealthCheck{
			ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "lives"},
			Spec: clusterv1.MachineHealthCheckSpec{
				ClusterName: cluster,
				Selector:    metav1.LabelSelector{MatchLabels: labels},
				Checks: clusterv1.MachineHealthCheckChecks{UnhealthyNodeConditions: []clusterv1.UnhealthyNodeCondition{{
					Type: corev1.NodeReady, Status: corev1.ConditionUnknown, TimeoutSeconds: ptr.To[int32](1),
				}}},
			},
		})
		Eventually(machineUID("lives")).ShouldNot(Or(BeEmpty(), Equal(machine)))
		again := machineUID("lives")()
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Expect(nodeOf(sm).UID).NotTo(Equal(node.UID))
		Expect(expectations.TaintsOf(nodeOf(sm))).To(ConsistOf(expectations.TaintsOf(node)))
		Consistently(machineUID("lives")).Should(Equal(again))
		machines := &clusterv1.MachineList{}
		Expect(env.Client.List(ctx, machines, client.MatchingLabels(labels))).To(Succeed())
		Expect(machines.Items).To(HaveLen(1))
	})

	It("is deleted without a grace period when killSwitch is set", func() {
		expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.KillSwitch = true })
		began := time.Now()
		expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseTerminated)
		Eventually(machineUID("lives")).Should(BeEmpty())
		AddReportEntry("from killSwitch to the Machine's deletion", time.Since(began))
		Eventually(expectations.ChildKinds(ctx, env.Client, sm)).Should(BeEmpty())
		expectNothingOf(sm)
	})
})

func restarts(pod *corev1.Pod) int32 {
	if len(pod.Status.ContainerStatuses) == 0 || !pod.Status.ContainerStatuses[0].Ready {
		return -1
	}
	return pod.Status.ContainerStatuses[0].RestartCount
}
