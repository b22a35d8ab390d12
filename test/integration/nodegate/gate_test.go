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

package nodegate_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("A NodeGate", func() {
	It("taints a new or rebooted Node until its Pod is Ready, and then stops writing", expectations.MainPath, func() {
		node := joinGated()
		setPod(node, corev1.ConditionFalse)
		pod := "kube-system/" + daemonSet.Name + "-" + node.Name
		Eventually(problems).Should(ConsistOf(And(
			HaveField("Cluster", "gated"), HaveField("Node", node.Name), HaveField("Pod", pod), HaveField("Reason", "Gated"),
			HaveField("Message", "Pod "+pod+" is not Ready"), HaveField("Since", Not(BeZero())),
		)))
		Expect(readyMessage()).To(Equal("1 of 2 Nodes have the taint"))
		startPod(node)

		reboot(node)
		Eventually(gated(node)).Should(BeTrue())
		startPod(node)
		Eventually(expectations.Events(ctx, workload.Client, node, v1alpha1.NodeGatedEvent, v1alpha1.NodeUngatedEvent)).Should(ConsistOf(
			ContainSubstring("the Node is new"), ContainSubstring("are ready"), ContainSubstring("has rebooted"), ContainSubstring("are ready")))

		Eventually(problems).Should(BeEmpty())
		Consistently(advancing(time.Minute, expectations.Get(ctx, env.Client, nodeGate))).Should(HaveField("ResourceVersion", nodeGate.ResourceVersion))
		Expect(writes(node)()).To(HaveLen(4))
		Expect(writes(healthy)()).To(BeEmpty())
	})

	It("taints no more than maxGated Nodes when Pods fail together", func() {
		for range 4 {
			setPod(startPod(joinGated()), corev1.ConditionFalse)
		}
		Expect(gatedNodes(Default)).To(BeEmpty())
		Eventually(advancing(gracePeriod, expectations.Get(ctx, env.Client, nodeGate))).Should(HaveField("Status.UnprotectedNodes", HaveValue(BeEquivalentTo(3))))
		Expect(readyMessage()).To(ContainSubstring("1 of 5 Nodes already have it, and spec.maxGated is 20%"))
		Eventually(gatedNodes).Should(HaveLen(1))
	})

	It("selects DaemonSets by label and waits for their CSI driver", func() {
		editGate("True/Active", func(s *v1alpha1.NodeGateSpec) {
			s.DaemonSets[0] = v1alpha1.NodeGateDaemonSet{Namespace: daemonSet.Namespace, Selector: daemonSet.Spec.Selector, CSIDriver: "csi.example.com"}
		})
		node := joinGated()
		setPod(node, corev1.ConditionTrue)
		Eventually(problems).Should(ContainElement(HaveField("Message", HaveSuffix("the CSINode does not list the driver csi.example.com"))))
		expectations.Create(ctx, workload.Client, &storagev1.CSINode{
			ObjectMeta: metav1.ObjectMeta{Name: node.Name},
			Spec:       storagev1.CSINodeSpec{Drivers: []storagev1.CSINodeDriver{{Name: "csi.example.com", NodeID: "1"}}},
		})
		Eventually(gated(node)).Should(BeFalse())
	})

	It("only reports in a dry run, and removes only its own taints", func() {
		earlier := joinGated()
		expectations.Edit(ctx, workload.Client, earlier, func(n *corev1.Node) { n.Annotations["other"] = "kept" })
		editGate("True/DryRun", func(s *v1alpha1.NodeGateSpec) { s.DryRun = true })
		Eventually(gated(earlier)).Should(BeFalse())
		Expect(earlier.Annotations).To(Equal(map[string]string{"other": "kept"}))
		node, registered := join(), join(addTaint)
		Eventually(expectations.Events(ctx, env.Client, nodeGate, v1alpha1.NodeGatedEvent)).Should(ContainElement(HavePrefix("Dry run for Node " + node.Name)))
		Eventually(problems).Should(haveProblem(node.Name, "Gated"))
		setPod(node, corev1.ConditionTrue)
		setPod(registered, corev1.ConditionTrue)
		setPod(earlier, corev1.ConditionTrue)
		Eventually(problems).Should(ConsistOf(HaveField("Reason", v1alpha1.GateTaintKeptReason)))
		Eventually(expectations.Events(ctx, env.Client, nodeGate, v1alpha1.GateTaintKeptReason)).Should(ConsistOf(ContainSubstring(registered.Name)))
		expectations.Delete(ctx, env.Client, nodeGate)
		Expect(append(writes(node)(), writes(registered)()...)).To(BeEmpty())
	})

	It("keeps the holdUntilTainted taint on a Node until it has added its own", func() {
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "held"}}
		allow := rejectWrites(node.Name)
		sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine("gated", node.Name, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.HoldUntilTainted = true
			sm.Spec.BootstrapSpec.Spec.Raw = []byte(`{"nodeTaints":[{"key":"` + v1alpha1.PendingTaint + `","effect":"NoSchedule"}]}`)
		}))
		DeferCleanup(func() {
			expectations.Delete(ctx, env.Client, sm)
			expectations.Delete(ctx, workload.Client, node)
		})
		Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.NodeHeldCondition)).Should(ContainSubstring("NodeGate " + nodeGate.Name))
		Eventually(ready(nodeGate)).Should(Equal("False/PatchFailed"))
		Expect(expectations.Get(ctx, workload.Client, node)(Default)).To(Satisfy(taints.IsHeld))
		allow()
		Eventually(advancing(statusStep, expectations.Get(ctx, workload.Client, node))).ShouldNot(Satisfy(taints.IsHeld))
		Expect(node).To(Satisfy(taintKey().Tainted))

		By("releasing a held Node on which the gate is satisfied")
		expectations.Edit(ctx, workload.Client, startPod(node), gate.Key(v1alpha1.PendingTaint).AddTaint(now.Now()))
		Eventually(expectations.Get(ctx, workload.Client, node)).ShouldNot(Satisfy(taints.IsHeld))
		expectations.Delete(ctx, workload.Client, environment.DaemonPod(daemonSet, node.Name), client.GracePeriodSeconds(0))
	})
})
