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
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/guard/replica"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	. "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

// Agents fail and recover, and Nodes join, leave and reboot, in a seeded random order. Watch events
// are delivered late.
func TestReconcileNeverExceedsMaxClosed(t *testing.T) {
	for seed := range uint64(20) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			w := newWorld(t, seed)
			for range 500 {
				w.happen()
				w.decide(w.any())
			}
			w.settle()
		})
	}
}

// server is a minimal fake that acts as both the API server and the guard's cache. controller-runtime's
// fake client is too slow for this test, at a millisecond per call.
type server struct {
	client.WithWatch
	agents  *appsv1.DaemonSet
	nodes   map[string]*corev1.Node
	pods    map[string]*corev1.Pod // by Node name
	version int
}

func (s *server) Get(_ context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	switch o := o.(type) {
	case *appsv1.DaemonSet:
		*o = *s.agents
	case *corev1.Node:
		*o = *s.nodes[key.Name].DeepCopy()
	}
	return nil
}

func (s *server) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	switch list := list.(type) {
	case *corev1.NodeList:
		for _, node := range s.nodes {
			list.Items = append(list.Items, *node)
		}
	case *corev1.PodList:
		requested := (&client.ListOptions{}).ApplyOptions(options)
		name, _ := requested.FieldSelector.RequiresExactMatch(nodeNameField)
		list.Items = []corev1.Pod{*s.pods[name]}
	}
	return nil
}

func (s *server) Patch(_ context.Context, o client.Object, _ client.Patch, _ ...client.PatchOption) error {
	s.write(o.(*corev1.Node))
	return nil
}

func (s *server) write(node *corev1.Node) {
	s.version++
	node.ResourceVersion = strconv.Itoa(s.version)
	s.nodes[node.Name] = node.DeepCopy()
}

// world is a simulated cluster with a guard.
type world struct {
	Gomega
	*rand.Rand
	*server
	guard  *Reconciler
	clock  *clocktesting.FakeClock
	events *record.FakeRecorder
	// late holds the Node versions that the watch has not delivered yet. shown holds the last delivered version of each
	// Node. closed holds the Nodes that the guard has gated because their agent is missing.
	late   []*corev1.Node
	shown  map[string]*corev1.Node
	closed map[string]bool
	made   int
}

func newWorld(t *testing.T, seed uint64) *world {
	w := &world{
		Gomega: NewWithT(t), Rand: rand.New(rand.NewPCG(seed, 0)),
		server: &server{agents: NewDaemonSet(), nodes: map[string]*corev1.Node{}, pods: map[string]*corev1.Pod{}},
		clock:  clocktesting.NewFakeClock(Now), events: record.NewFakeRecorder(100), shown: map[string]*corev1.Node{}, closed: map[string]bool{},
	}
	w.guard, _ = leading(w.server, w.server)
	w.guard.Clock, w.guard.recorder, w.guard.MaxClosed = w.clock, w.events, &twentyPercent
	for range 1 + w.IntN(20) {
		w.join()
	}
	w.show(len(w.late))
	return w
}

func (w *world) names() []string { return slices.Sorted(maps.Keys(w.nodes)) }

func (w *world) any() string { return w.names()[w.IntN(len(w.nodes))] }

// happen performs one random event, and advances the clock.
func (w *world) happen() {
	switch w.IntN(11) {
	case 0:
		w.join()
	case 1:
		w.leave(w.any())
	case 2:
		w.edit(w.any(), func(n *corev1.Node) { n.Status.NodeInfo.BootID += "." })
	case 3:
		for _, name := range w.names() {
			w.report(name, corev1.ConditionFalse)
		}
	case 4, 5:
		w.report(w.any(), corev1.ConditionFalse)
	case 6, 7:
		w.open(w.any())
	case 8:
		w.edit(w.any(), func(n *corev1.Node) {
			n.Spec.Taints = append(n.Spec.Taints, corev1.Taint{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoSchedule})
		})
	case 9:
		for _, name := range w.names() {
			w.edit(name, func(n *corev1.Node) {
				n.Spec.Taints = slices.DeleteFunc(n.Spec.Taints, func(t corev1.Taint) bool { return t.Key == corev1.TaintNodeUnreachable })
			})
		}
	}
	w.show(w.IntN(len(w.late) + 1))
	w.clock.Step(time.Duration(w.IntN(15)) * time.Second)
}

func (w *world) join() {
	w.made++
	name := fmt.Sprint("node-", w.made)
	pod := AgentPod(CreatedAt(w.clock.Now()))
	w.pods[name] = &pod
	w.report(name, []corev1.ConditionStatus{corev1.ConditionTrue, corev1.ConditionFalse}[w.IntN(2)])
	node := NewNode(WithBootID("a"), JoinedAt(w.clock.Now()), WithUID(types.UID(name)), func(n *corev1.Node) { n.Name = name })
	w.write(node)
	w.late = append(w.late, node)
}

func (w *world) leave(name string) {
	if len(w.nodes) == 1 {
		return
	}
	w.show(len(w.late))
	w.guard.replica.Store.Forget(w.nodes[name])
	delete(w.shown, name)
	delete(w.nodes, name)
	delete(w.pods, name)
	delete(w.closed, name)
}

func (w *world) edit(name string, change func(*corev1.Node)) {
	node := w.nodes[name].DeepCopy()
	change(node)
	w.write(node)
	w.late = append(w.late, node)
}

func (w *world) report(name string, ready corev1.ConditionStatus) {
	WithReadiness(ready, w.clock.Now())(w.pods[name])
}

// open simulates an agent that recovers and removes the startup taint.
func (w *world) open(name string) {
	w.report(name, corev1.ConditionTrue)
	w.edit(name, func(n *corev1.Node) { n.Spec.Taints = nil })
	delete(w.closed, name)
}

// show delivers the given number of delayed Node versions to the guard.
func (w *world) show(versions int) {
	for _, node := range w.late[:versions] {
		w.shown[node.Name] = node
		w.guard.replica.Store.Observe(gate.Aether, node, w.clock.Now())
	}
	w.late = w.late[versions:]
}

// decide reconciles a Node, and checks any write by the guard.
func (w *world) decide(name string) {
	before := w.nodes[name]
	_, err := w.guard.Reconcile(context.Background(), requestFor(name))
	w.Expect(err).NotTo(HaveOccurred())
	if after := w.nodes[name]; after != before {
		w.late = append(w.late, after)
	}
	for len(w.events.Events) > 0 {
		if strings.Contains(<-w.events.Events, replica.AgentNotReadyEvent+" No agent has been Ready") {
			w.closed[name] = true
			w.expectFew()
		}
	}
}

func (w *world) expectFew() {
	nodes, closed := 0, 0
	for name, node := range w.shown {
		if !gate.HasNotReadyTaint(node) {
			nodes++
			if w.closed[name] {
				closed++
			}
		}
	}
	w.Expect(closed).To(BeNumerically("<=", fifth(nodes)), "too many of %d Nodes are gated", nodes)
}

// settle makes all agents fail, and checks that the guard gates as many Nodes as maxClosed allows.
func (w *world) settle() {
	for _, name := range w.names() {
		w.open(name)
	}
	w.show(len(w.late))
	for _, ready := range []corev1.ConditionStatus{corev1.ConditionTrue, corev1.ConditionFalse, corev1.ConditionFalse} {
		w.clock.Step(gate.DefaultGracePeriod)
		for _, name := range w.names() {
			w.report(name, ready)
			w.decide(name)
		}
	}
	closed := 0
	for _, node := range w.nodes {
		closed += len(node.Spec.Taints)
	}
	w.Expect(closed).To(Equal(fifth(len(w.nodes))))
	w.Expect(w.guard.replica.Store.Counts()).To(Equal(gate.Counts{Nodes: len(w.nodes), GatedNodes: closed}))
}

// fifth returns 20% of nodes, rounded up.
func fifth(nodes int) int { return (nodes + 4) / 5 }
