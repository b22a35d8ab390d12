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

package kubectl_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("A start that yields no Node with a provider ID", func() {
	const declared = "team=a:NoSchedule"

	// start returns a ScheduledMachine whose host does not register a Node itself, and the provider ID of that host.
	start := func(name string, hold bool) (*v1alpha1.ScheduledMachine, string) {
		GinkgoHelper()
		sm := create(cluster, name, v1alpha1.NodeTaintedCondition, "Unknown/NoNodeYet", environment.Taints(declared), func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.HoldUntilTainted = hold
			sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":{"joinAfter":"100h"}}`)
		})
		machine := &clusterv1.Machine{ObjectMeta: named(name)}
		Eventually(expectations.Get(ctx, env.Client, machine)).Should(HaveField("Status.Phase", string(clusterv1.MachinePhaseProvisioned)))
		return sm, machine.Spec.ProviderID
	}

	// join registers a Ready Node without a provider ID, and waits until NodeTainted names it.
	join := func(sm *v1alpha1.ScheduledMachine) *corev1.Node {
		GinkgoHelper()
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: sm.Name}}
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
		if sm.Spec.HoldUntilTainted {
			node.Spec.Taints = []corev1.Taint{{Key: v1alpha1.PendingTaint, Effect: corev1.TaintEffectNoSchedule}}
		}
		expectations.Create(ctx, workload.Client, node)
		eventually(sm, v1alpha1.NodeTaintedCondition, "False/NoNodeYet")
		return node
	}

	// failWindow closes the window after the deadline of the Node, and returns the message of the failure.
	failWindow := func(sm *v1alpha1.ScheduledMachine) string {
		GinkgoHelper()
		expectations.MakeOverdue(ctx, env.Client, sm, v1alpha1.NodeMissingReason)
		expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() })
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(HaveField("Status.LastFailedWindow", HaveValue(HaveField("Reason", v1alpha1.NoNodeYetReason))))
		return sm.Status.LastFailedWindow.Message
	}

	DescribeTable("names the Node, and taints it once it has the provider ID", func(name string, hold bool, advice string) {
		failed, _ := start(name+"-failed", hold)
		repaired, providerID := start(name+"-repaired", hold)
		untouched, node := join(failed), join(repaired)

		namesCause := And(ContainSubstring("Node "+failed.Name+" has no providerID, so it gets no taints"), ContainSubstring(advice))
		Expect(expectations.Message(ctx, env.Client, failed, v1alpha1.NodeTaintedCondition)(Default)).To(namesCause)
		Expect(mustKubectl("5spot", "explain", failed.Name)).To(And(namesCause, Not(ContainSubstring("There is no Node"))))
		Expect(expectations.Writes(workload.ControlPlane, expectations.ByManager, "nodes", client.ObjectKeyFromObject(untouched))).To(BeEmpty())
		Expect(failWindow(failed)).To(namesCause)
		Eventually(expectations.Get(ctx, workload.Client, untouched)).Should(HaveField("Spec.Unschedulable", true), "the closing drains the Node")

		expectations.Edit(ctx, workload.Client, node, func(n *corev1.Node) { n.Spec.ProviderID = providerID })
		eventually(repaired, v1alpha1.NodeTaintedCondition, "True/Applied")
		Eventually(expectations.NodeTaints(ctx, workload.Client, node.Name)).Should(ConsistOf(declared))
	},
		Entry("without holdUntilTainted", "open", false, "cloud controller manager is running, and"),
		Entry("with holdUntilTainted", "held", true, "tolerates the taint "+v1alpha1.PendingTaint),
	)

	It("reports a host that has not joined", func() {
		sm, _ := start("absent", false)
		Expect(failWindow(sm)).To(HavePrefix("The host has not joined the cluster"))
	})
})
