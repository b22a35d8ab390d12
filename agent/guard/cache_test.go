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

package guard

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/event"
)

func TestNodeChangedIgnoresHeartbeats(t *testing.T) {
	heartbeat := func(n *corev1.Node) {
		n.ResourceVersion = "2"
		n.Annotations = map[string]string{"some": "annotation"}
		n.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue, LastHeartbeatTime: metav1.NewTime(now)}}
	}
	for _, row := range []struct {
		name   string
		change func(*corev1.Node)
		want   bool
	}{
		{"heartbeat", heartbeat, false},
		{"taint", tainted(startupTaint), true},
		{"label", func(n *corev1.Node) { n.Labels = map[string]string{"pool": "b"} }, true},
		{"boot", boot("b"), true},
		{"another Node", uid("node-2"), true},
	} {
		t.Run(row.name, func(t *testing.T) {
			e := event.TypedUpdateEvent[*corev1.Node]{ObjectOld: newNode(boot("a")), ObjectNew: newNode(boot("a"), row.change)}
			NewWithT(t).Expect(nodeChanged(e)).To(Equal(row.want))
		})
	}
}

// decide must return the same result for full objects and for their trimmed copies in the cache.
func TestCacheTransformsPreserveDecisions(t *testing.T) {
	node := newNode(made(ago(20*time.Second)), boot("a"), func(n *corev1.Node) {
		n.Annotations = map[string]string{"some": "annotation"}
		n.Status.Images = []corev1.ContainerImage{{Names: []string{"image"}}}
	})
	for name, pod := range map[string]corev1.Pod{
		"Ready":            agentPod(ready()),
		"not Ready":        agentPod(notReady(ago(10 * time.Second))),
		"being deleted":    agentPod(ready(), deleted(ago(5*time.Second))),
		"not started":      agentPod(createdAt(ago(15 * time.Second))),
		"of somebody else": agentPod(ready(), ownedBy("other")),
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			pod.Spec.Containers = []corev1.Container{{Name: "agent"}}
			keptNode, err := trimNode(node)
			g.Expect(err).NotTo(HaveOccurred())
			keptPod, err := trimPod(&pod)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(keptNode.(*corev1.Node).Annotations).To(BeEmpty())
			g.Expect(keptNode.(*corev1.Node).Status).To(Equal(corev1.NodeStatus{NodeInfo: corev1.NodeSystemInfo{BootID: "a"}}))
			g.Expect(keptPod.(*corev1.Pod).Spec).To(Equal(corev1.PodSpec{}))

			live := decisionInput{node: node, daemonSet: newDaemonSet(selecting("a")), pods: []corev1.Pod{pod}, now: now}
			cached := live
			cached.node, cached.pods = keptNode.(*corev1.Node), []corev1.Pod{*keptPod.(*corev1.Pod)}
			g.Expect(decide(cached)).To(Equal(decide(live)))
		})
	}
}
