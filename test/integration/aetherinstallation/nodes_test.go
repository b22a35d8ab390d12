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

package aetherinstallation_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("AgentsReady", func() {
	It("names a Node whose agent was evicted by a taint, until the taint is removed", expectations.Periodic, func() {
		i := install(c.object, quick+"agent: {tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists}]}")
		node := addNode(one, "batch", "linux")
		Eventually(expectations.Get(ctx, env.Client, i)).Should(HaveField("Status.Agents.Ready", Equal(ptr.To[int32](2))), dumpStatus(i))
		waitForCondition(i, running)
		restart(func() { // The next manager never sees an agent on this Node.
			edit(node, func(n *corev1.Node) {
				n.Spec.Taints = []corev1.Taint{{Key: "workload", Effect: corev1.TaintEffectNoExecute}}
			})
			Eventually(expectations.Get(ctx, c.Client, agents())).Should(And(
				HaveField("Status.DesiredNumberScheduled", BeEquivalentTo(1)), HaveField("Status.NumberMisscheduled", BeZero())))
		})
		waitForCondition(i, "False/NodesLostAgent")
		Eventually(expectations.Events(ctx, env.Client, i, v1alpha1.InstallationFailedEvent)).Should(ConsistOf(HaveSuffix("Nodes: batch")))
		edit(node, func(n *corev1.Node) { n.Spec.Taints = nil })
		waitForCondition(i, running)
	})

	It("names the Pending host-network Pods that the startup taint blocks", expectations.Periodic, func() {
		namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "cni", Labels: map[string]string{"pod-security.kubernetes.io/enforce": "privileged"}}}
		Expect(c.Client.Create(ctx, namespace)).To(Succeed())
		expectations.Create(ctx, c.Client, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: namespace.Name, Name: "cni"}})
		for name, spec := range map[string]corev1.PodSpec{
			"operator":    {HostNetwork: true, Tolerations: []corev1.Toleration{{Key: corev1.TaintNodeNotReady, Operator: corev1.TolerationOpExists}}},
			"tolerating":  {HostNetwork: true, Tolerations: []corev1.Toleration{{Key: gate.TaintKey, Operator: corev1.TolerationOpExists}}},
			"other-pool":  {HostNetwork: true, NodeSelector: map[string]string{"pool": "other"}},
			"pod-network": {},
		} {
			spec.ServiceAccountName, spec.Containers = "cni", []corev1.Container{{Name: name, Image: name}}
			expectations.Create(ctx, c.Client, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: namespace.Name, Name: name}, Spec: spec})
		}
		addNode(one, down, "linux")
		i := install(c.object, quick)
		Eventually(expectations.Message(ctx, env.Client, i, v1alpha1.AgentsReadyCondition)).Should(
			ContainSubstring("do not tolerate the taint aether.io/agent-not-ready: cni/operator. "))
	})
})

var _ = It("An uninstall does not wait for a Node that is down and never ran the installer", expectations.Periodic, func() {
	By("removing what earlier specs left, so that all Nodes are recorded from the start")
	i := install(c.object, quick)
	waitForCondition(i, running)
	remove(i)

	addNode(one, down, "linux")
	i = install(c.object, quick)
	Eventually(expectations.Get(ctx, env.Client, i)).Should(HaveField("Status.Agents.Ready", Equal(ptr.To[int32](1))), dumpStatus(i))
	Expect(env.Client.Delete(ctx, i)).To(Succeed())
	Eventually(expectations.Message(ctx, env.Client, i, v1alpha1.ReadyCondition)).Should(HavePrefix("Uninstalling Aether from Nodes down: "))
	backdateAgents(time.Minute)
	Eventually(expectations.Gone(ctx, env.Client, i)).Should(BeTrue(), dumpStatus(i))
	Expect(remainingObjects(one)).To(BeEmpty())
})

// backdateAgents makes the agent DaemonSet look as if it was last applied the given time ago.
func backdateAgents(age time.Duration) {
	GinkgoHelper()
	edit(agents(), func(ds *appsv1.DaemonSet) {
		// The API server ignores an update that only changes managedFields timestamps.
		metav1.SetMetaDataAnnotation(&ds.ObjectMeta, "backdated", ds.ResourceVersion)
		for n := range ds.ManagedFields {
			ds.ManagedFields[n].Time = &metav1.Time{Time: time.Now().Add(-age)}
		}
	})
}
