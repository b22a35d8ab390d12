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
	"k8s.io/apimachinery/pkg/types"
)

func boot(id string) func(*corev1.Node) {
	return func(n *corev1.Node) { n.Status.NodeInfo.BootID = id }
}

func uid(id types.UID) func(*corev1.Node) { return func(n *corev1.Node) { n.UID = id } }

func TestStateStoreRecordsEachStartupOnce(t *testing.T) {
	const none = reason("")
	for _, row := range []struct {
		name     string
		versions []*corev1.Node
		want     reason
	}{
		{"the boot that a Node is found in", []*corev1.Node{newNode(boot("a"))}, none},
		{"the same boot", []*corev1.Node{newNode(boot("a")), newNode(boot("a"))}, none},
		{"the first that the kubelet tells of", []*corev1.Node{newNode(), newNode(boot("a"))}, none},
		{"another one", []*corev1.Node{newNode(boot("a")), newNode(boot("b"))}, reasonReboot},
		{"another one, and the taint was there all along",
			[]*corev1.Node{newNode(boot("a"), tainted(startupTaint)), newNode(boot("b"), tainted(startupTaint)), newNode(boot("b"))}, none},
		{"another one, and the taint came and went",
			[]*corev1.Node{newNode(boot("a")), newNode(boot("b")), newNode(boot("b"), tainted(startupTaint)), newNode(boot("b"))}, none},
		{"the next one after that",
			[]*corev1.Node{newNode(boot("a")), newNode(boot("b"), tainted(startupTaint)), newNode(boot("b")), newNode(boot("c"))}, reasonReboot},
		{"another Node of that name", []*corev1.Node{newNode(boot("a")), newNode(boot("b"), uid("node-2"))}, reasonNewNode},
		{"another Node of that name, which registers with the taint",
			[]*corev1.Node{newNode(boot("a")), newNode(boot("b"), uid("node-2"), tainted(startupTaint)), newNode(boot("b"), uid("node-2"))}, none},
		{"a Node that is found and has just been made", []*corev1.Node{newNode(boot("a"), made(ago(time.Second)))}, reasonNewNode},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			var m stateStore
			for _, node := range row.versions {
				m.observe(node, now)
				m.initialized.Store(true)
			}
			s, shown := m.get(row.versions[len(row.versions)-1])
			g.Expect(shown).To(BeTrue())
			g.Expect(s.startup.needsTaint(now)).To(Equal(row.want != none))
			if row.want != none {
				g.Expect(s.startup.reason).To(Equal(row.want))
			}
		})
	}
}

func TestStateStoreTracksTaintAge(t *testing.T) {
	g := NewWithT(t)
	var m stateStore
	gated := func() []any {
		nodes, first, _ := m.gatedStats()
		return []any{nodes, first}
	}
	named := func(name string) func(*corev1.Node) {
		return func(n *corev1.Node) { n.Name, n.UID = name, types.UID(name) }
	}
	g.Expect(gated()).To(Equal([]any{0, time.Time{}}))

	unknown := newNode(named("unknown"), tainted(startupTaint))
	m.observe(unknown, ago(time.Minute))
	m.observe(unknown, now)
	g.Expect(gated()).To(Equal([]any{1, ago(time.Minute)}), "from when it was first seen")

	registered := startupTaint
	registered.Value = ""
	m.observe(newNode(named("registered"), tainted(registered)), now)
	g.Expect(gated()).To(Equal([]any{2, ago(time.Hour)}), "from the Node's registration")

	m.observe(newNode(named("registered")), now)
	g.Expect(gated()).To(Equal([]any{1, ago(time.Minute)}))
	m.observe(newNode(named("registered"), tainted(registered)), now)
	m.forget(unknown)
	g.Expect(gated()).To(Equal([]any{1, now}), "it was seen without the taint since")
}

func version(v string) func(*corev1.Node) {
	return func(n *corev1.Node) { n.ResourceVersion = v }
}

// The maxClosed limit depends on taints being counted as soon as they are written.
func TestStateStoreCountsWritesBeforeWatchEvents(t *testing.T) {
	g := NewWithT(t)
	var m stateStore
	count := func() nodeCounts {
		all, _ := m.summarize(now)
		return all
	}
	m.observe(newNode(version("9")), now)
	s, _ := m.get(newNode())
	m.compareAndSwap("node", s, nodeState{uid: "node-1", eligible: true})
	g.Expect(count()).To(Equal(nodeCounts{nodes: 1}))

	m.recordTaint(newNode(version("11"), tainted(startupTaint)), now)
	g.Expect(count()).To(Equal(nodeCounts{nodes: 1, gatedNodes: 1}))
	m.observe(newNode(version("10"), boot("a")), now)
	g.Expect(count()).To(Equal(nodeCounts{nodes: 1, gatedNodes: 1}), "that was before the write")
	s, _ = m.get(newNode())
	g.Expect(s.writtenVersion).To(Equal("11"))

	m.observe(newNode(version("12"), boot("a")), now)
	g.Expect(count()).To(Equal(nodeCounts{nodes: 1}), "opened, and never shown closed")
	s, _ = m.get(newNode())
	g.Expect(s.writtenVersion).To(BeEmpty())

	m.recordTaint(newNode(uid("node-2"), version("13")), now)
	g.Expect(count()).To(Equal(nodeCounts{nodes: 1}), "another Node of that name")
	m.forget(newNode())
	g.Expect(count()).To(BeZero())
}

func TestStateStoreResetsRecreatedNode(t *testing.T) {
	g := NewWithT(t)
	var m stateStore
	first, second := newNode(uid("node-1")), newNode(uid("node-2"))
	_, shown := m.get(first)
	g.Expect(shown).To(BeFalse())

	m.observe(first, now)
	s, _ := m.get(first)
	m.compareAndSwap("node", s, nodeState{uid: "node-1", evaluated: true, missingSince: ago(time.Minute)})
	_, shown = m.get(second)
	g.Expect(shown).To(BeFalse())

	m.observe(second, now)
	s, _ = m.get(second)
	g.Expect(s.uid).To(BeEquivalentTo("node-2"))
	g.Expect([]any{s.evaluated, s.missingSince}).To(HaveEach(BeZero()))
	m.forget(first)
	_, shown = m.get(second)
	g.Expect(shown).To(BeTrue())
	m.forget(second)
	g.Expect(m.nodes).To(BeEmpty())
}

func TestStateStoreRejectsStaleUpdate(t *testing.T) {
	g := NewWithT(t)
	var m stateStore
	m.observe(newNode(boot("a")), now)
	before, _ := m.get(newNode())
	m.observe(newNode(boot("b")), now)

	after := before
	after.evaluated = true
	m.compareAndSwap("node", before, after)
	s, _ := m.get(newNode())
	g.Expect(s.evaluated).To(BeFalse())
	g.Expect(s.startup).To(Equal(startup{at: now, reason: reasonReboot}))
}

func TestStateStoreDetectsClusterOutage(t *testing.T) {
	g := NewWithT(t)
	var m stateStore
	add := func(name string, agentReady bool) {
		node := newNode(uid(types.UID(name)), func(n *corev1.Node) { n.Name = name })
		m.observe(node, now)
		before, _ := m.get(node)
		after := before
		after.eligible, after.agentReady = true, agentReady
		m.compareAndSwap(name, before, after)
	}
	clusterOutage := func(d time.Duration) bool {
		_, nothing := m.summarize(now.Add(d))
		return nothing
	}
	add("a", false)
	add("b", false)
	g.Expect(clusterOutage(0)).To(BeFalse())
	g.Expect(clusterOutage(time.Hour)).To(BeFalse(), "two Nodes say little")
	add("c", false)
	g.Expect(clusterOutage(time.Hour)).To(BeFalse())
	g.Expect(clusterOutage(time.Hour + outageDelay - 1)).To(BeFalse())
	g.Expect(clusterOutage(time.Hour + outageDelay)).To(BeTrue())
	add("d", true)
	g.Expect(clusterOutage(2 * time.Hour)).To(BeFalse())
	add("d", false)
	g.Expect(clusterOutage(3 * time.Hour)).To(BeFalse())
	g.Expect(clusterOutage(4 * time.Hour)).To(BeTrue())
}
