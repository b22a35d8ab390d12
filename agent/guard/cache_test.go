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

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/guard/replica"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	. "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

// decide must return the same result for full objects and for their trimmed copies in the cache.
func TestCacheTransformsPreserveDecisions(t *testing.T) {
	node := NewNode(JoinedAt(Ago(20*time.Second)), WithBootID("a"), func(n *corev1.Node) {
		n.Annotations = map[string]string{"some": "annotation"}
		n.Status.Images = []corev1.ContainerImage{{Names: []string{"image"}}}
	})
	for name, pod := range map[string]corev1.Pod{
		"Ready":                      AgentPod(ReadyForAnHour()),
		"not Ready":                  AgentPod(UnreadySince(Ago(10 * time.Second))),
		"being deleted":              AgentPod(ReadyForAnHour(), DeletedAt(Ago(5*time.Second))),
		"not started":                AgentPod(CreatedAt(Ago(15 * time.Second))),
		"owned by another DaemonSet": AgentPod(ReadyForAnHour(), OwnedBy("other")),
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

			decide := func(node *corev1.Node, pod corev1.Pod) gate.Decision {
				agents := []gate.Agent{gate.NewAgent(NewDaemonSet(SelectingPool("a")), []corev1.Pod{pod})}
				return gate.Decide(gate.Input{Policy: gate.AetherPolicy(replica.DefaultMaxClosed.IntOrString), Node: node, Agents: agents, Now: Now})
			}
			g.Expect(decide(keptNode.(*corev1.Node), *keptPod.(*corev1.Pod))).To(Equal(decide(node, pod)))
		})
	}
}

func TestGuardIgnoresANotReadyTaintOnlyIfAGateManagesIt(t *testing.T) {
	const key = gate.Key("example.com/gpu-not-ready")
	cached := func(change ...func(*corev1.Node)) *corev1.Node {
		kept, err := trimNode(NewNode(append(change, JoinedAt(Ago(time.Second)))...))
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		return kept.(*corev1.Node)
	}
	addReason := func(node *corev1.Node) gate.Reason {
		var store gate.Store
		store.Observe(gate.Aether, node, Now)
		state, _ := store.Get(node)
		agents := []gate.Agent{gate.NewAgent(NewDaemonSet(), nil)}
		return gate.Decide(gate.Input{Policy: gate.AetherPolicy(replica.DefaultMaxClosed.IntOrString), Node: node, State: state, Agents: agents, Now: Now}).AddReason
	}
	g, registered := NewWithT(t), WithTaints(corev1.Taint{Key: string(key), Effect: corev1.TaintEffectNoSchedule})
	foreign := cached(registered)
	recorded := cached(registered, func(n *corev1.Node) { n.Annotations = map[string]string{key.Annotation(): `{"bootID":"a"}`} })
	g.Expect(addReason(foreign)).To(BeEmpty())
	g.Expect(addReason(cached(key.AddTaint(Now)))).To(Equal(gate.ReasonNewNode))
	g.Expect(addReason(recorded)).To(Equal(gate.ReasonNewNode))
	g.Expect(nodeChanged(foreign, recorded)).To(BeTrue(), "the ownership annotation can arrive after the Node has registered with the taint")
}
