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
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/guard/replica"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	. "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

// holding returns a fake API server or cache that contains the objects.
func holding(objects ...client.Object) client.WithWatch {
	return fake.NewClientBuilder().WithObjects(objects...).WithIndex(&corev1.Pod{}, nodeNameField, func(o client.Object) []string {
		return []string{o.(*corev1.Pod).Spec.NodeName}
	}).Build()
}

// leading returns a guard that is the leader, with the given cache and API server.
func leading(cached, live client.Client) (*Reconciler, *record.FakeRecorder) {
	elected := make(chan struct{})
	close(elected)
	events := record.NewFakeRecorder(1)
	return &Reconciler{Clock: clocktesting.NewFakeClock(Now), client: cached, live: live, recorder: events, elected: elected}, events
}

func agentsDaemonSet() client.Object {
	ds := NewDaemonSet()
	ds.Namespace = agent.Namespace
	return ds
}

func onNode(p *corev1.Pod) { p.Namespace, p.Spec.NodeName = agent.Namespace, "node" }

func TestReconcileDoesNotTaintFromStaleCache(t *testing.T) {
	missing, back := AgentPod(onNode, UnreadySince(Ago(time.Minute))), AgentPod(onNode, ReadyForAnHour())

	for _, row := range []struct {
		name string
		live []client.Object
		want bool
	}{
		{"the agent is missing", []client.Object{NewNode(), &missing}, true},
		{"the agent recovered and removed the taint", []client.Object{NewNode(), &back}, false},
		{"another Node has the name", []client.Object{NewNode(WithUID("node-2")), &missing}, false},
		{"the Node is gone", []client.Object{&missing}, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			cached := holding(NewNode(), agentsDaemonSet(), missing.DeepCopy())
			r, events := leading(cached, holding(row.live...))
			r.replica.Store.Observe(gate.Aether, NewNode(), Now)
			_, err := r.Reconcile(t.Context(), requestFor("node"))
			g.Expect(err).NotTo(HaveOccurred())

			node := &corev1.Node{}
			g.Expect(cached.Get(t.Context(), client.ObjectKey{Name: "node"}, node)).To(Succeed())
			g.Expect(gate.Tainted(node)).To(Equal(row.want))
			g.Expect(events.Events).To(HaveLen(map[bool]int{true: 1}[row.want]))
		})
	}
}

// The watch may be interrupted right after the write and never deliver the tainted Node.
func TestReconcileMarksBootHandledAfterWrite(t *testing.T) {
	g := NewWithT(t)
	pod := AgentPod(onNode, ReadyForAnHour())
	c := holding(NewNode(WithBootID("b")), agentsDaemonSet(), &pod)
	r, events := leading(c, c)
	r.replica.Store.Observe(gate.Aether, NewNode(WithBootID("a")), Now)
	r.replica.Store.Observe(gate.Aether, NewNode(WithBootID("b")), Now)
	_, err := r.Reconcile(t.Context(), requestFor("node"))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(events.Events).To(Receive(ContainSubstring("The Node has rebooted")))
	s, _ := r.replica.Store.Get(NewNode())
	g.Expect(s.Startup.NeedsTaint(Now)).To(BeFalse())
	g.Expect(r.replica.Store.Counts()).To(Equal(gate.Counts{Nodes: 1, GatedNodes: 1}))
}

func TestReconcileStillNeedsTheTaintIfTheWriteTimesOut(t *testing.T) {
	g := NewWithT(t)
	pod := AgentPod(onNode, ReadyForAnHour())
	c := interceptor.NewClient(holding(NewNode(WithBootID("b")), agentsDaemonSet(), &pod), interceptor.Funcs{
		Patch: func(context.Context, client.WithWatch, client.Object, client.Patch, ...client.PatchOption) error {
			return context.DeadlineExceeded
		},
	})
	r, events := leading(c, c)
	r.replica.Store.Observe(gate.Aether, NewNode(WithBootID("a")), Now)
	r.replica.Store.Observe(gate.Aether, NewNode(WithBootID("b")), Now)
	_, err := r.Reconcile(t.Context(), requestFor("node"))
	g.Expect(err).To(MatchError(context.DeadlineExceeded))
	g.Expect(events.Events).To(BeEmpty())
	s, _ := r.replica.Store.Get(NewNode())
	g.Expect(s.Startup.NeedsTaint(Now)).To(BeTrue())
}

// No agent runs on such a Node, so nothing else would remove the taint.
func TestReconcileRemovesItsTaintFromANodeThatTheDaemonSetExcludes(t *testing.T) {
	g := NewWithT(t)
	ds := NewDaemonSet(SelectingPool("other"))
	ds.Namespace = agent.Namespace
	node := NewNode(gate.Aether.AddTaint(Ago(time.Hour)))
	c := holding(node, ds)
	r, _ := leading(c, c)
	r.replica.Store.Observe(gate.Aether, node, Now)

	result, err := r.Reconcile(t.Context(), requestFor(node.Name))
	g.Expect(err).NotTo(HaveOccurred())
	r.Clock = clocktesting.NewFakeClock(Now.Add(result.RequeueAfter))
	g.Expect(r.Reconcile(t.Context(), requestFor(node.Name))).Error().NotTo(HaveOccurred())
	g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Succeed())
	g.Expect(gate.Tainted(node)).To(BeFalse())
}

// withoutAgents returns a guard that is the leader, and the Nodes of its cluster. Their grace period has ended.
func withoutAgents(count int, funcs interceptor.Funcs) (*Reconciler, []*corev1.Node) {
	var nodes []*corev1.Node
	objects := []client.Object{agentsDaemonSet()}
	for i := range count {
		name := fmt.Sprint("node-", i)
		node := NewNode(WithBootID("a"), WithUID(types.UID(name)))
		pod := AgentPod(onNode, UnreadySince(Ago(time.Minute)))
		node.Name, pod.Name, pod.Spec.NodeName = name, name, name
		nodes, objects = append(nodes, node), append(objects, node, &pod)
	}

	c := interceptor.NewClient(holding(objects...), funcs)
	r, _ := leading(c, c)
	r.recorder = &record.FakeRecorder{}
	for _, node := range nodes {
		r.replica.Store.Observe(gate.Aether, node, Now)
	}
	return r, nodes
}

var twentyPercent = replica.Share{IntOrString: intstr.FromString("20%")}

func TestReconcileKeepsToMaxClosedWithConcurrentWorkers(t *testing.T) {
	g := NewWithT(t)
	var writes atomic.Int32
	r, nodes := withoutAgents(5, interceptor.Funcs{
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
			writes.Add(1)
			time.Sleep(100 * time.Millisecond) // The other workers reach their decision during this write.
			return c.Patch(ctx, o, patch, options...)
		},
	})

	r.MaxClosed = &twentyPercent

	var workers errgroup.Group
	for _, node := range nodes {
		workers.Go(func() error {
			_, err := r.Reconcile(t.Context(), requestFor(node.Name))
			return err
		})
	}
	g.Expect(workers.Wait()).To(Succeed())
	g.Expect(writes.Load()).To(BeEquivalentTo(1))
}

func TestReconcileTaintsEveryNodeWithoutAnAgentHoweverLongAllAreDown(t *testing.T) {
	g := NewWithT(t)
	r, nodes := withoutAgents(6, interceptor.Funcs{})
	for i, node := range nodes {
		r.Clock = clocktesting.NewFakeClock(Now.Add(time.Duration(i) * time.Hour))
		g.Expect(r.Reconcile(t.Context(), requestFor(node.Name))).Error().NotTo(HaveOccurred())
		g.Expect(r.client.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Succeed())
		g.Expect(gate.Tainted(node)).To(BeTrue(), node.Name)
	}
}

func TestReconcileRemovesItsTaintOnlyWhileTheNodeIsOpen(t *testing.T) {
	g := NewWithT(t)
	r, nodes := withoutAgents(1, interceptor.Funcs{})
	node := nodes[0]
	isTaintedWith := func(annotations map[string]string) bool {
		g.Expect(r.client.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Succeed())
		node.Annotations = annotations
		g.Expect(r.client.Update(t.Context(), node)).To(Succeed())
		r.replica.Store.Observe(gate.Aether, node, Now)

		g.Expect(r.Reconcile(t.Context(), requestFor(node.Name))).Error().NotTo(HaveOccurred())
		g.Expect(r.client.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Succeed())
		return gate.Tainted(node)
	}

	open := map[string]string{v1alpha1.OpenForAnnotation: "the webhook"}
	g.Expect(isTaintedWith(nil)).To(BeTrue())
	g.Expect(isTaintedWith(open)).To(BeFalse())
	g.Expect(isTaintedWith(open)).To(BeFalse(), "the taint must not return")
	g.Expect(isTaintedWith(nil)).To(BeTrue())
}

func TestSyncHistoryFailsIfTheRequestTimesOut(t *testing.T) {
	c := interceptor.NewClient(holding(), interceptor.Funcs{
		Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
			return context.DeadlineExceeded
		},
	})
	r, _ := leading(c, c)
	NewWithT(t).Expect(r.syncHistory(t.Context())).To(MatchError(context.DeadlineExceeded))
}

// The cost of one reconcile must not grow with the size of the cluster.
func TestReconcileReadsOnlyThePodsOfOneNode(t *testing.T) {
	g := NewWithT(t)
	objects := []client.Object{NewNode(), agentsDaemonSet()}
	for i := range 20 {
		pod := AgentPod(onNode, ReadyForAnHour())
		if i > 0 {
			pod.Name, pod.Spec.NodeName = fmt.Sprintf("agent-%d", i), fmt.Sprintf("node-%d", i)
		}
		objects = append(objects, &pod)
	}
	read := 0
	c := interceptor.NewClient(holding(objects...), interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			err := c.List(ctx, list, options...)
			read += meta.LenList(list)
			return err
		},
	})
	r, _ := leading(c, c)
	r.replica.Store.Observe(gate.Aether, NewNode(), Now)
	g.Expect(r.initialize(t.Context())).To(Succeed())
	read = 0
	_, err := r.Reconcile(t.Context(), requestFor("node"))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(read).To(Equal(1))
}

// The standby's delay starts at the reboot. The standby never taints a Node for a missing agent, and never
// removes a taint.
func TestStandbyWait(t *testing.T) {
	g := NewWithT(t)
	rebooted := gate.Decision{AddReason: gate.ReasonReboot, State: gate.NodeState{Startup: gate.Startup{At: Ago(standbyDelay / 4)}}}
	g.Expect(standbyWait(rebooted, Now)).To(Equal(standbyDelay * 3 / 4))
	g.Expect(standbyWait(gate.Decision{AddReason: gate.ReasonAgentMissing}, Now)).To(BeNumerically(">", 0))
	g.Expect(standbyWait(gate.Decision{Remove: true}, Now)).To(BeNumerically(">", 0))
}
