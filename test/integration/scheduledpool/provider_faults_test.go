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

package scheduledpool_test

import (
	"encoding/json"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("A fault of the infrastructure provider", func() {
	const closed = v1alpha1.ClosingTaint + "=NodeWithoutMachine:NoSchedule"

	faultyMachine := func(name string, faults infrav1.SimulatedMachine) *v1alpha1.ScheduledMachine {
		GinkgoHelper()
		spec, err := json.Marshal(infrav1.HostMachineSpec{Simulated: faults})
		Expect(err).NotTo(HaveOccurred())
		sm := environment.ScheduledMachine(workload.Cluster.Name, name, environment.Taints("desk=true:NoSchedule"))
		sm.Spec.InfrastructureSpec.Spec.Raw = spec
		return expectations.Create(ctx, env.Client, sm)
	}
	faultyPool := func(name string, faults infrav1.SimulatedMachine) (*v1alpha1.ScheduledPool, *clusterv1.MachineDeployment) {
		GinkgoHelper()
		Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{Simulated: faults})).To(Succeed())
		md := expectations.Create(ctx, env.Client, environment.MachineDeployment(workload.Cluster.Name, name, name, 0))
		sp := environment.ScheduledPool(workload.Cluster.Name, name)
		sp.Spec.Inside.Replicas = new(int32(1))
		sp.Spec.GracefulShutdownTimeout = "0s"
		return expectations.Create(ctx, env.Client, sp), md
	}
	stop := func(target client.Object) *v1alpha1.ScheduleOverride {
		GinkgoHelper()
		return expectations.Create(ctx, env.Client, environment.Override(target, v1alpha1.OverrideStopped, now.TransitionTime()))
	}
	condition := func(o expectations.Conditioned, conditionType string) func(Gomega) string {
		return expectations.Condition(ctx, env.Client, o, conditionType)
	}
	message := func(o expectations.Conditioned, conditionType string) func(Gomega) string {
		return expectations.Message(ctx, env.Client, o, conditionType)
	}
	nodeTaints := func(node string) func(Gomega) []string { return expectations.NodeTaints(ctx, workload.Client, node) }

	It("is quoted for a ScheduledMachine, a pool and a Booking if no host starts", func() {
		faults := infrav1.SimulatedMachine{StartError: "InsufficientInstanceCapacity:\x1b none left"}
		sm := faultyMachine("fault-start", faults)
		sp, _ := faultyPool("fault-start-pool", faults)
		expectations.Edit(ctx, env.Client, sp, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = environment.NeverOpen() })
		booking := environment.Booking(workload.Cluster.Name, sp.Name, time.Time{}, now.Now().Add(time.Hour))
		booking.Spec.ScheduledPool = sp.Name
		expectations.Create(ctx, env.Client, booking)
		for _, o := range []expectations.Conditioned{sm, sp, booking} {
			Eventually(message(o, v1alpha1.ReadyCondition)).Should(ContainSubstring("InstanceProvisionFailed: InsufficientInstanceCapacity: none left"))
		}

		expectations.MakeOverdue(ctx, env.Client, sm, v1alpha1.NodeMissingReason)
		Eventually(message(sm, v1alpha1.ReadyCondition)).Should(And(
			HavePrefix("HostMachine fault-start reports "), ContainSubstring("has not provisioned a host"), Not(ContainSubstring("has not joined"))))
		Expect(expectations.Get(ctx, env.Client, sp)(Default)).To(HaveField("Status.PoolStatuses", ConsistOf(HaveField("Message", HavePrefix("HostMachine ")))))
	})

	It("is quoted, without the advice to remove finalizers, while a deletion delays a scale-up", expectations.Periodic, func() {
		sp, md := faultyPool("fault-deletion", infrav1.SimulatedMachine{StartError: "no host", DeletionError: "the credentials have expired"})
		Eventually(message(sp, v1alpha1.ReadyCondition)).Should(ContainSubstring("no host"))
		machines := &clusterv1.MachineList{}
		Expect(env.Client.List(ctx, machines, client.InNamespace(md.Namespace), client.MatchingLabels{clusterv1.MachineDeploymentNameLabel: md.Name})).To(Succeed())
		Expect(machines.Items).To(HaveLen(1))
		name := machines.Items[0].Name
		host := &infrav1.HostMachine{ObjectMeta: metav1.ObjectMeta{Namespace: sp.Namespace, Name: name}}
		expectations.Edit(ctx, env.Client, host, func(h *infrav1.HostMachine) { h.Finalizers = append(h.Finalizers, "example.com/host") })
		override := stop(sp)
		Eventually(expectations.Get(ctx, env.Client, host)).Should(HaveField("DeletionTimestamp", Not(BeNil())))
		expectations.Delete(ctx, env.Client, override)

		const patch = `{"metadata":{"finalizers":null}}`
		Eventually(message(sp, v1alpha1.ReadyCondition)).Should(MatchRegexp("the credentials have expired.*0 of 1 Nodes are Ready"))
		Expect(message(sp, v1alpha1.ReadyCondition)(Default)).NotTo(ContainSubstring("finalizers"))
		Expect(condition(sp, v1alpha1.ReadyCondition)(Default)).NotTo(HaveSuffix(v1alpha1.PoolScalingBlockedReason))
		Expect(env.Client.Patch(ctx, host, client.RawPatch(types.MergePatchType, []byte(patch)))).To(Succeed())

		By("letting the next Machine get a host")
		Eventually(func(g Gomega) {
			g.Expect(env.Client.List(ctx, machines, client.InNamespace(md.Namespace), client.MatchingLabels{clusterv1.MachineDeploymentNameLabel: md.Name})).To(Succeed())
			g.Expect(machines.Items).To(ConsistOf(HaveField("Name", Not(Equal(name)))))
			host.Name = machines.Items[0].Name
			g.Expect(env.Client.Patch(ctx, host, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"simulated":null}}`)))).To(Succeed())
		}).Should(Succeed())
		Eventually(condition(sp, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
	})

	It("closes and reports the Nodes of hosts that survive their Machines", func() {
		byName := faultyMachine("fault-by-name", infrav1.SimulatedMachine{Survives: infrav1.SurvivesWithoutProviderID})
		byID := faultyMachine("fault-by-id", infrav1.SimulatedMachine{Survives: infrav1.SurvivesWithProviderID, NodeName: "workstation"})
		sp, md := faultyPool("fault-survivors", infrav1.SimulatedMachine{Survives: infrav1.SurvivesWithoutProviderID})
		byOwnName := faultyMachine("fault-own-name", infrav1.SimulatedMachine{Survives: infrav1.SurvivesWithoutProviderID, NodeName: "pc-0077"})
		lenders, _ := faultyPool("fault-own-names", infrav1.SimulatedMachine{Survives: infrav1.SurvivesWithoutProviderID, NodeName: "pc-0078"})
		owners := map[string]expectations.Conditioned{
			byName.Name: byName, "workstation": byID, "pc-0077": byOwnName, waitForNodes(md, 1)[0]: sp, "pc-0078": lenders,
		}
		overrides := map[string]*v1alpha1.ScheduleOverride{}
		for node, owner := range owners {
			Eventually(condition(owner, v1alpha1.ReadyCondition)).Should(BeElementOf("True/Ready", "True/"+v1alpha1.PoolAtSizeReason))
			overrides[node] = stop(owner)
		}
		for node, owner := range owners {
			Eventually(condition(owner, v1alpha1.NodeLeftBehindCondition)).Should(Equal("True/" + v1alpha1.NodeWithoutMachineReason))
			Expect(message(owner, v1alpha1.NodeLeftBehindCondition)(Default)).To(And(ContainSubstring(node), ContainSubstring("reset")))
			Eventually(nodeTaints(node)).Should(ContainElement(closed))
			Eventually(condition(owner, v1alpha1.StalledCondition)).Should(HaveSuffix("/" + v1alpha1.NodeWithoutMachineReason))
		}

		By("keeping one of the Nodes without its ScheduledMachine")
		expectations.Delete(ctx, env.Client, byOwnName)
		Eventually(expectations.Gone(ctx, env.Client, byOwnName)).Should(BeTrue())
		Expect(nodeTaints("pc-0077")(Default)).NotTo(ContainElement(closed))

		By("giving one of the Nodes a Machine again")
		expectations.Delete(ctx, env.Client, overrides["workstation"])
		Eventually(nodeTaints("workstation")).Should(And(ContainElement("desk=true:NoSchedule"), Not(ContainElement(closed))))
		Eventually(condition(byID, v1alpha1.NodeLeftBehindCondition)).Should(BeEmpty())
	})

	It("deletes the Nodes that register without a provider ID while their hosts are deleted", func() {
		faults := infrav1.SimulatedMachine{JoinAfter: &metav1.Duration{Duration: time.Hour}, RegistersWhileStopping: true}
		sm := faultyMachine("fault-late", faults)
		sp, md := faultyPool("fault-late-pool", faults)
		machines := &clusterv1.MachineList{}
		Eventually(func(g Gomega) {
			g.Expect(env.Client.List(ctx, machines, client.InNamespace(md.Namespace), client.MatchingLabels{clusterv1.MachineDeploymentNameLabel: md.Name})).To(Succeed())
			g.Expect(machines.Items).To(HaveLen(1))
		}).Should(Succeed())
		owners := map[string]expectations.Conditioned{sm.Name: sm, machines.Items[0].Name: sp}
		machineNamed := func(name string) *clusterv1.Machine {
			return &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: md.Namespace, Name: name}}
		}
		for name := range owners {
			Eventually(expectations.Get(ctx, env.Client, machineNamed(name))).Should(HaveField("Status.Addresses", Not(BeEmpty())))
		}
		for name, owner := range owners {
			stop(owner)
			Eventually(expectations.Gone(ctx, env.Client, machineNamed(name))).Should(BeTrue())

			By("marking the Node as the node lifecycle controller does")
			node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}}
			const unknown = `{"status":{"conditions":[{"type":"Ready","status":"Unknown"}]}}`
			Expect(workload.Client.Status().Patch(ctx, node, client.RawPatch(types.StrategicMergePatchType, []byte(unknown)))).To(Succeed())
			Eventually(expectations.Gone(ctx, workload.Client, node)).Should(BeTrue())
			Eventually(expectations.Events(ctx, env.Client, owner, "NodeDeleted")).Should(ConsistOf(ContainSubstring(name)))
			Eventually(condition(owner, v1alpha1.NodeLeftBehindCondition)).Should(BeEmpty())
			Expect(expectations.Events(ctx, env.Client, owner, v1alpha1.NodeWithoutProviderIDReason)(Default)).To(BeEmpty())
		}
	})

	It("reports a running host that is missing from a backup", func() {
		node := expectations.NewNode("fault-restored-host")
		node.Annotations = map[string]string{clusterv1.MachineAnnotation: "fault-restored", clusterv1.OwnerKindAnnotation: "ScheduledMachine"}
		node.Spec.ProviderID = "host://lost"
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
		Expect(workload.Client.Create(ctx, node)).To(Succeed())
		sm := environment.ScheduledMachine(workload.Cluster.Name, "fault-restored")
		sm.Spec.Schedule = environment.NeverOpen()
		expectations.Create(ctx, env.Client, sm)
		Eventually(expectations.Events(ctx, env.Client, sm, v1alpha1.NodeWithoutMachineReason)).Should(ConsistOf(ContainSubstring(node.Name)))

		expectations.Delete(ctx, workload.Client, node)
		Eventually(condition(sm, v1alpha1.NodeLeftBehindCondition)).Should(BeEmpty())
	})
})
