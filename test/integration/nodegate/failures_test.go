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
	"net/http"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

var _ = Describe("A NodeGate that meets a problem", func() {
	It("taints the first Node before it is Ready, and ends a deadlock of a new cluster", func() {
		expectations.Delete(ctx, workload.Client, healthy)
		registered := register(addTaint)
		Eventually(ready(nodeGate)).Should(Equal("False/AllNodesGated"))
		plain := register()
		Eventually(gated(plain)).Should(BeTrue())
		Expect(gated(registered)(Default)).To(BeTrue())
		expectations.Create(ctx, workload.Client, expectations.NewPod("operator", ""), func(p *corev1.Pod) { p.Namespace, p.Spec.Tolerations = daemonSet.Namespace, nil })
		advance(gate.DefaultDeadline)
		Eventually(gated(registered)).Should(BeFalse())
		Eventually(gated(plain)).Should(BeFalse())
		Eventually(ready(nodeGate)).Should(Equal("False/NoReadyPods"))
		Eventually(problems).Should(ContainElement(HaveField("Message", ContainSubstring("from being scheduled: kube-system/operator. "))))
	})

	It("reports a misspelled DaemonSet and taints nothing", func() {
		editGate("False/DaemonSetNotFound", func(s *v1alpha1.NodeGateSpec) { s.DaemonSets[0].Name = "typo" })
		Eventually(expectations.Events(ctx, env.Client, nodeGate, v1alpha1.GateDaemonSetNotFoundReason)).Should(ConsistOf(
			"Cluster gated: DaemonSet kube-system/typo does not exist. Install the DaemonSet, or correct spec.daemonSets[0]. " +
				"The Cluster has kube-system/" + daemonSet.Name))
		Consistently(gated(join())).Should(BeFalse())
	})

	It("removes a taint that the DaemonSet does not tolerate", func() {
		node := joinGated()
		expectations.Edit(ctx, workload.Client, daemonSet, func(ds *appsv1.DaemonSet) { ds.Spec.Template.Spec.Tolerations = nil })
		Eventually(gated(node)).Should(BeFalse())
		Eventually(ready(nodeGate)).Should(Equal("False/NotTolerated"))
	})

	DescribeTable("writes no Node while paused, and names the gated Nodes", func(setPaused func(bool)) {
		node := joinGated()
		setPaused(true)
		DeferCleanup(setPaused, false)
		Eventually(problems).Should(And(haveProblem("", "Paused"), haveProblem(node.Name, "Gated")))
		setPod(node, corev1.ConditionTrue)
		join()
		Consistently(gatedNodes).Should(ConsistOf(HaveField("Name", node.Name)))
		setPaused(false)
		Eventually(gated(node)).Should(BeFalse())
	},
		Entry("by its Cluster", func(paused bool) {
			expectations.Edit(ctx, env.Client, workload.Cluster, func(c *clusterv1.Cluster) { c.Spec.Paused = &paused })
		}),
		Entry("by its annotation", func(paused bool) {
			expectations.Edit(ctx, env.Client, nodeGate, func(g *v1alpha1.NodeGate) {
				if delete(g.Annotations, clusterv1.PausedAnnotation); paused {
					g.Annotations[clusterv1.PausedAnnotation] = ""
				}
			})
		}),
	)

	It("names the gated Nodes of an unreachable Cluster, and detects a reboot after it reconnects", expectations.Periodic, func() {
		node, rebooted := joinGated(), startPod(joinGated())
		reconnect := sync.OnceFunc(proxy.OnRequest(func(*http.Request) fault.Action { return fault.Fail(http.StatusServiceUnavailable) }))
		DeferCleanup(reconnect)
		Eventually(problems).Should(And(haveProblem("", "ClusterUnreachable"), ContainElement(HaveField("Message", HaveSuffix("when it was last read")))))
		Expect(nodeGate.Status.Problems).To(haveProblem(node.Name, "Gated"))
		reboot(rebooted)
		expectations.Delete(ctx, workload.Client, node)
		reconnect()
		Eventually(gated(rebooted)).Should(BeTrue())
		Eventually(problems).Should(BeEmpty())
	})

	It("keeps a rebooted Node gated while a mute watch still shows a Ready Pod", func() {
		Eventually(proxy.MuteWatches).WithArguments("pods").ShouldNot(BeZero())
		setPod(healthy, corev1.ConditionFalse)
		reboot(healthy)
		Eventually(gated(healthy)).Should(BeTrue())
		advance(time.Minute) // Pass the 30 seconds after which a gate would normally trust a Ready status from before the reboot.
		Consistently(advancing(time.Second, gated(healthy))).Should(BeTrue())
		setPod(healthy, corev1.ConditionTrue)
		Eventually(advancing(time.Second, gated(healthy))).Should(BeFalse())
	})

	It("taints a Node whose Pod fails while the watch of the Pods is mute", expectations.Periodic, func() {
		node := startPod(joinGated())
		Eventually(proxy.MuteWatches).WithArguments("pods").ShouldNot(BeZero())
		setPod(node, corev1.ConditionFalse)
		Eventually(advancing(gracePeriod, gated(node))).Should(BeTrue())
	})

	It("backs off and names the controller that keeps adding the taint", func() {
		other := client.WithFieldOwner(workload.Client, "other-controller")
		for range 10 {
			Eventually(advancing(time.Minute, gated(healthy))).Should(BeFalse())
			expectations.Edit(ctx, other, healthy, addTaint)
		}
		Consistently(gated(healthy)).Should(BeTrue())
		Eventually(ready(nodeGate)).Should(Equal("False/TaintConflict"))
		Expect(readyMessage()).To(ContainSubstring(`field manager "other-controller"`))
		advance(gate.MaxConflictDelay)
		Eventually(ready(nodeGate)).Should(Equal("True/Active"))
	})
})
