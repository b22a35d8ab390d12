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

package gate

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	. "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

func TestStoreRecordsEachStartupOnce(t *testing.T) {
	const none = Reason("")
	for _, row := range []struct {
		name     string
		versions []*corev1.Node
		want     Reason
	}{
		{"the first observed boot", []*corev1.Node{NewNode(WithBootID("a"))}, none},
		{"the same boot", []*corev1.Node{NewNode(WithBootID("a")), NewNode(WithBootID("a"))}, none},
		{"the first reported boot ID is not a reboot", []*corev1.Node{NewNode(), NewNode(WithBootID("a"))}, none},
		{"a new boot ID", []*corev1.Node{NewNode(WithBootID("a")), NewNode(WithBootID("b"))}, ReasonReboot},
		{"a new boot ID on a tainted Node",
			[]*corev1.Node{NewNode(WithBootID("a"), WithTaints(startupTaint)), NewNode(WithBootID("b"), WithTaints(startupTaint)), NewNode(WithBootID("b"))}, none},
		{"a new boot ID whose taint was added and removed",
			[]*corev1.Node{NewNode(WithBootID("a")), NewNode(WithBootID("b")), NewNode(WithBootID("b"), WithTaints(startupTaint)), NewNode(WithBootID("b"))}, none},
		{"a second reboot",
			[]*corev1.Node{NewNode(WithBootID("a")), NewNode(WithBootID("b"), WithTaints(startupTaint)), NewNode(WithBootID("b")), NewNode(WithBootID("c"))}, ReasonReboot},
		{"another Node of that name", []*corev1.Node{NewNode(WithBootID("a")), NewNode(WithBootID("b"), WithUID("node-2"))}, ReasonNewNode},
		{"another Node of that name, which registers with the taint",
			[]*corev1.Node{NewNode(WithBootID("a")), NewNode(WithBootID("b"), WithUID("node-2"), WithTaints(startupTaint)), NewNode(WithBootID("b"), WithUID("node-2"))}, none},
		{"a Node that was created just before the first list", []*corev1.Node{NewNode(WithBootID("a"), JoinedAt(Ago(time.Second)))}, ReasonNewNode},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			var m Store
			for _, node := range row.versions {
				m.Observe(Aether, node, Now)
				m.Initialized.Store(true)
			}
			s, shown := m.Get(row.versions[len(row.versions)-1])
			g.Expect(shown).To(BeTrue())
			g.Expect(s.Startup.NeedsTaint(Now)).To(Equal(row.want != none))
			if row.want != none {
				g.Expect(s.Startup.Reason).To(Equal(row.want))
			}
		})
	}
}

func TestStoreTracksTaintAge(t *testing.T) {
	g := NewWithT(t)
	var m Store
	gated := func() []any {
		nodes, longest, _ := m.GatedStats(Now)
		return []any{nodes, Ago(longest)}
	}
	named := func(name string) func(*corev1.Node) {
		return func(n *corev1.Node) { n.Name, n.UID = name, types.UID(name) }
	}
	g.Expect(gated()).To(Equal([]any{0, Now}))

	unknown := NewNode(named("unknown"), WithTaints(startupTaint))
	m.Observe(Aether, unknown, Ago(time.Minute))
	m.Observe(Aether, unknown, Now)
	g.Expect(gated()).To(Equal([]any{1, Ago(time.Minute)}), "counted from when the taint was first seen")

	registered := startupTaint
	registered.Value = ""
	m.Observe(Aether, NewNode(named("registered"), WithTaints(registered)), Now)
	g.Expect(gated()).To(Equal([]any{2, Ago(time.Hour)}), "counted from the Node's registration")

	m.Observe(Aether, NewNode(named("registered")), Now)
	g.Expect(gated()).To(Equal([]any{1, Ago(time.Minute)}))
	m.Observe(Aether, NewNode(named("registered"), WithTaints(registered)), Now)
	m.Forget(unknown)
	g.Expect(gated()).To(Equal([]any{1, Now}), "the Node has been seen without the taint since its registration")
}

func version(v string) func(*corev1.Node) {
	return func(n *corev1.Node) { n.ResourceVersion = v }
}

// The maxClosed limit depends on taints being counted as soon as they are written.
func TestStoreCountsWritesBeforeWatchEvents(t *testing.T) {
	g := NewWithT(t)
	var m Store
	count := func() Counts {
		all := m.Counts()
		return all
	}
	m.Observe(Aether, NewNode(version("9")), Now)
	s, _ := m.Get(NewNode())
	m.CompareAndSwap("node", s, NodeState{UID: "node-1", Eligible: true})
	g.Expect(count()).To(Equal(Counts{Nodes: 1}))

	m.RecordTaint(Aether, NewNode(version("11"), WithTaints(startupTaint)), Now)
	g.Expect(count()).To(Equal(Counts{Nodes: 1, GatedNodes: 1}))
	m.Observe(Aether, NewNode(version("10"), WithBootID("a")), Now)
	g.Expect(count()).To(Equal(Counts{Nodes: 1, GatedNodes: 1}), "a version from before the write is ignored")
	s, _ = m.Get(NewNode())
	g.Expect(s.WrittenVersion).To(Equal("11"))

	m.Observe(Aether, NewNode(version("12"), WithBootID("a")), Now)
	g.Expect(count()).To(Equal(Counts{Nodes: 1}), "the watch missed the taint")
	s, _ = m.Get(NewNode())
	g.Expect(s.WrittenVersion).To(BeEmpty())

	m.RecordTaint(Aether, NewNode(WithUID("node-2"), version("13")), Now)
	g.Expect(count()).To(Equal(Counts{Nodes: 1}), "another Node of that name")
	m.Forget(NewNode())
	g.Expect(count()).To(BeZero())
}

func TestStoreResetsRecreatedNode(t *testing.T) {
	g := NewWithT(t)
	var m Store
	first, second := NewNode(WithUID("node-1")), NewNode(WithUID("node-2"))
	_, shown := m.Get(first)
	g.Expect(shown).To(BeFalse())

	m.Observe(Aether, first, Now)
	s, _ := m.Get(first)
	m.CompareAndSwap("node", s, NodeState{UID: "node-1", evaluated: true, MissingSince: Ago(time.Minute)})
	_, shown = m.Get(second)
	g.Expect(shown).To(BeFalse())

	m.Observe(Aether, second, Now)
	s, _ = m.Get(second)
	g.Expect(s.UID).To(BeEquivalentTo("node-2"))
	g.Expect([]any{s.evaluated, s.MissingSince}).To(HaveEach(BeZero()))
	m.Forget(first)
	_, shown = m.Get(second)
	g.Expect(shown).To(BeTrue())
	m.Forget(second)
	g.Expect(m.nodes).To(BeEmpty())
}

func TestStoreDoesNotCountARebootedNodeAsAReadyPeer(t *testing.T) {
	g := NewWithT(t)
	var store Store
	node := NewNode(WithBootID("a"))
	store.Observe(Aether, node, Now)
	store.Update(node, func(s *NodeState) { s.AgentReady = true })
	g.Expect(store.HasReadyPeer(NodeState{})).To(BeTrue())

	store.Observe(Aether, NewNode(WithBootID("b")), Now)
	g.Expect(store.HasReadyPeer(NodeState{})).To(BeFalse())
}

func TestStoreRejectsStaleUpdate(t *testing.T) {
	g := NewWithT(t)
	var m Store
	m.Observe(Aether, NewNode(WithBootID("a")), Now)
	before, _ := m.Get(NewNode())
	m.Observe(Aether, NewNode(WithBootID("b")), Now)

	after := before
	after.evaluated = true
	m.CompareAndSwap("node", before, after)
	s, _ := m.Get(NewNode())
	g.Expect(s.evaluated).To(BeFalse())
	g.Expect(s.Startup).To(Equal(Startup{At: Now, Reason: ReasonReboot}))
}

func TestNodeChangedIgnoresHeartbeats(t *testing.T) {
	heartbeat := func(n *corev1.Node) {
		n.ResourceVersion = "2"
		n.Annotations = map[string]string{"some": "annotation"}
		n.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue, LastHeartbeatTime: metav1.NewTime(Now)}}
	}
	for _, row := range []struct {
		name   string
		change func(*corev1.Node)
		want   bool
	}{
		{"heartbeat", heartbeat, false},
		{"taint", WithTaints(startupTaint), true},
		{"label", func(n *corev1.Node) { n.Labels = map[string]string{"pool": "b"} }, true},
		{"boot", WithBootID("b"), true},
		{"another Node", WithUID("node-2"), true},
	} {
		t.Run(row.name, func(t *testing.T) {
			NewWithT(t).Expect(NodeChanged(NewNode(WithBootID("a")), NewNode(WithBootID("a"), row.change))).To(Equal(row.want))
		})
	}
}

func TestStoreDoesNotCountTheTimeInWhichAGatedHostIsOff(t *testing.T) {
	g := NewWithT(t)
	var m Store
	m.Observe(Aether, NewNode(WithTaints(startupTaint, corev1.Taint{Key: corev1.TaintNodeUnreachable})), Ago(12*time.Hour))
	_, longest, _ := m.GatedStats(Ago(time.Hour))
	g.Expect(longest).To(BeZero())

	m.Observe(Aether, NewNode(WithTaints(startupTaint)), Ago(time.Minute))
	m.Observe(Aether, NewNode(WithTaints(startupTaint)), Now)
	_, longest, _ = m.GatedStats(Now)
	g.Expect(longest).To(Equal(time.Minute))
}
