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

package aether_test

import (
	"os"
	"strings"
	"sync"
	"syscall"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

// agentOn returns the oldest agent Pod on a node, or nil.
func agentOn(n *nodes.Node) *corev1.Pod {
	GinkgoHelper()
	pods := &corev1.PodList{}
	Expect(aether.Client.List(ctx, pods, client.InNamespace(agent.Namespace),
		client.MatchingLabels{agent.NameLabel: agent.Name}, client.MatchingFields{"spec.nodeName": n.Name()})).To(Succeed())
	var oldest *corev1.Pod
	for i := range pods.Items {
		if pod := &pods.Items[i]; oldest == nil || pod.CreationTimestamp.Before(&oldest.CreationTimestamp) {
			oldest = pod
		}
	}
	return oldest
}

// blockAgent kills a node's agent and takes its file lock. The restarted agent cannot serve until unblock is called.
func blockAgent(n *nodes.Node) (unblock func()) {
	GinkgoHelper()
	folder, err := os.Open(n.Path(agent.RunDir))
	Expect(err).NotTo(HaveOccurred())
	unblock = sync.OnceFunc(func() { _ = folder.Close() })
	DeferCleanup(unblock)
	container := func() corev1.ContainerStatus { return agentOn(n).Status.ContainerStatuses[0] }
	killed := container().ContainerID
	Expect(n.Run(ctx, "ctr", "--namespace", "k8s.io", "tasks", "kill", "--signal", "SIGKILL",
		strings.TrimPrefix(killed, "containerd://"))).Error().NotTo(HaveOccurred())
	Eventually(func() error { return syscall.Flock(int(folder.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) }).
		WithPolling(time.Millisecond).Should(Succeed())
	Eventually(container).Should(And(HaveField("ContainerID", Not(Equal(killed))), HaveField("State.Running", Not(BeNil()))))
	return unblock
}

// attached reports whether a node's agent has recorded an attachment for the Pod.
func attached(pod *corev1.Pod, n *nodes.Node) bool {
	GinkgoHelper()
	found, err := cluster.Attached(pod, n)
	Expect(err).NotTo(HaveOccurred())
	return found
}

// rolledOut succeeds once all Pods of the DaemonSet are up to date and Ready.
func rolledOut(g Gomega) {
	ds := &appsv1.DaemonSet{}
	g.Expect(aether.Client.Get(ctx, client.ObjectKey{Namespace: agent.Namespace, Name: agent.Name}, ds)).To(Succeed())
	g.Expect(ds.Status.ObservedGeneration).To(Equal(ds.Generation))
	g.Expect(ds.Status.UpdatedNumberScheduled).To(BeEquivalentTo(2))
	g.Expect(ds.Status.NumberAvailable).To(BeEquivalentTo(2))
	pods := &corev1.PodList{}
	g.Expect(aether.Client.List(ctx, pods, client.InNamespace(agent.Namespace), client.MatchingLabels{agent.NameLabel: agent.Name})).To(Succeed())
	g.Expect(pods.Items).To(HaveLen(2))
}

// letGuardLeadFrom makes the guard on the given node the leader.
func letGuardLeadFrom(n *nodes.Node) {
	GinkgoHelper()
	Eventually(func(g Gomega) {
		leader, err := cluster.LeadingGuard(ctx, aether.Client)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(leader).NotTo(BeNil())
		if leader.Spec.NodeName != n.Name() {
			g.Expect(client.IgnoreNotFound(aether.Client.Delete(ctx, leader))).To(Succeed())
		}
		g.Expect(leader.Spec.NodeName).To(Equal(n.Name()))
	}).Should(Succeed())
}
