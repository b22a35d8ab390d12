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

package remover

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// The agent keeps running during `kubectl delete node` and a restart of the kubelet.
func TestReconcileResetsTaintAgeForARecreatedNode(t *testing.T) {
	g := NewWithT(t)
	made := func(uid types.UID, at time.Time) *corev1.Node {
		return &corev1.Node{
			ObjectMeta: metav1.ObjectMeta{Name: "a", UID: uid, CreationTimestamp: metav1.NewTime(at)},
			Spec:       corev1.NodeSpec{Taints: []corev1.Taint{{Key: gate.TaintKey, Effect: gate.TaintEffect}}},
		}
	}
	now := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	r := &Reconciler{Node: "a", Pod: "none", Clock: clocktesting.NewFakePassiveClock(now)}
	for _, node := range []*corev1.Node{made("1", now.Add(-time.Hour)), made("2", now)} {
		r.Client = fake.NewClientBuilder().WithObjects(node).Build()
		_, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(node)})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(r.gated.since).To(BeTemporally("==", node.CreationTimestamp.Time))
	}
}

// An extra read would delay the Pods that wait for the taint's removal.
func TestReconcileReadsTheLiveNodeOnlyAfterAConflict(t *testing.T) {
	for _, stale := range []bool{false, true} {
		t.Run(fmt.Sprint("stale: ", stale), func(t *testing.T) {
			g := NewWithT(t)
			node := &corev1.Node{
				ObjectMeta: metav1.ObjectMeta{Name: "a"},
				Spec:       corev1.NodeSpec{Taints: []corev1.Taint{{Key: "other"}, {Key: gate.TaintKey, Effect: gate.TaintEffect}}},
			}
			pod := servingPod()
			live := fake.NewClientBuilder().WithObjects(node, pod).Build()
			get := func(changed func(client.Object)) client.WithWatch {
				return interceptor.NewClient(live, interceptor.Funcs{
					Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
						err := c.Get(ctx, key, o, opts...)
						changed(o)
						return err
					},
				})
			}
			reads := 0
			r := &Reconciler{
				Node: "a", Pod: pod.Name, Clock: clocktesting.NewFakePassiveClock(time.Now()), Recorder: record.NewFakeRecorder(1),
				Client: get(func(o client.Object) {
					if stale {
						o.SetResourceVersion("1")
					}
				}),
				APIReader: get(func(client.Object) { reads++ }),
			}
			_, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(node)})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(reads).To(Equal(map[bool]int{true: 1}[stale]))
			g.Expect(live.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Succeed())
			g.Expect(node.Spec.Taints).To(Equal([]corev1.Taint{{Key: "other"}}))
		})
	}
}

func TestReconcileReportsNoRemovalIfTheWriteTimesOut(t *testing.T) {
	g := NewWithT(t)
	node := &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: "a"},
		Spec:       corev1.NodeSpec{Taints: []corev1.Taint{{Key: gate.TaintKey, Effect: gate.TaintEffect}}},
	}
	pod := servingPod()
	c := fake.NewClientBuilder().WithObjects(node, pod).WithInterceptorFuncs(interceptor.Funcs{
		Patch: func(context.Context, client.WithWatch, client.Object, client.Patch, ...client.PatchOption) error {
			return context.DeadlineExceeded
		},
	}).Build()
	events := record.NewFakeRecorder(1)
	r := &Reconciler{Node: "a", Pod: pod.Name, Clock: clocktesting.NewFakePassiveClock(time.Now()), Recorder: events, Client: c, APIReader: c}
	_, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(node)})
	g.Expect(err).To(MatchError(context.DeadlineExceeded))
	g.Expect(events.Events).To(BeEmpty())
}

// No watch event announces that the socket or the CNI configuration has become ready.
func TestReconcileRequeuesUntilAllConditionsAreMet(t *testing.T) {
	g := NewWithT(t)
	node := &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: "a"},
		Spec:       corev1.NodeSpec{Taints: []corev1.Taint{{Key: gate.TaintKey, Effect: gate.TaintEffect}}},
	}
	pod := servingPod()
	c := fake.NewClientBuilder().WithObjects(node, pod).Build()
	unmet := errors.New("not chained")
	r := &Reconciler{
		Node: "a", Pod: pod.Name, Clock: clocktesting.NewFakePassiveClock(time.Now()), Recorder: record.NewFakeRecorder(1), Client: c,
		Gate: []Condition{{Name: "chained", Met: func(context.Context) error { return unmet }}},
	}
	request := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(node)}
	g.Expect(r.Reconcile(t.Context(), request)).To(Equal(reconcile.Result{RequeueAfter: recheckInterval}))

	unmet = nil
	g.Expect(r.Reconcile(t.Context(), request)).To(BeZero())
	g.Expect(c.Get(t.Context(), request.NamespacedName, node)).To(Succeed())
	g.Expect(node.Spec.Taints).To(BeEmpty())
}

// servingPod returns a Ready agent Pod.
func servingPod() *corev1.Pod {
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: agent.Namespace, Name: "pod", OwnerReferences: []metav1.OwnerReference{{Kind: "DaemonSet", Name: agent.Name, Controller: new(true)}},
		},
		Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}},
	}
}

// Nodes are updated constantly, and only an update of a Node with the startup taint needs a reconcile.
func TestStartupTaintPredicateIgnoresOtherChanges(t *testing.T) {
	g := NewWithT(t)
	free, tainted := &corev1.Node{}, &corev1.Node{Spec: corev1.NodeSpec{Taints: []corev1.Taint{{Key: gate.TaintKey, Effect: gate.TaintEffect}}}}
	other := &corev1.Node{Spec: corev1.NodeSpec{Taints: []corev1.Taint{{Key: "other", Effect: gate.TaintEffect}}}}
	wakes := startupTaintPredicate()
	g.Expect(wakes.Update(event.UpdateEvent{ObjectOld: free, ObjectNew: other})).To(BeFalse())
	g.Expect(wakes.Update(event.UpdateEvent{ObjectOld: free, ObjectNew: tainted})).To(BeTrue())
	g.Expect(wakes.Update(event.UpdateEvent{ObjectOld: tainted, ObjectNew: tainted})).To(BeTrue())
}

// If they disagreed, the guard and the agent would add and remove the taint in a loop.
func TestIsReadyAgentAgreesWithTheGuard(t *testing.T) {
	for name, row := range map[string]struct {
		change func(*corev1.Pod)
		want   bool
	}{
		"Ready":                      {func(*corev1.Pod) {}, true},
		"not Ready":                  {func(p *corev1.Pod) { p.Status.Conditions[0].Status = corev1.ConditionFalse }, false},
		"being deleted":              {func(p *corev1.Pod) { p.DeletionTimestamp = &metav1.Time{Time: time.Now()} }, false},
		"not owned by a DaemonSet":   {func(p *corev1.Pod) { p.OwnerReferences = nil }, false},
		"owned by another DaemonSet": {func(p *corev1.Pod) { p.OwnerReferences[0].Name = "other" }, false},
	} {
		pod := servingPod()
		row.change(pod)
		NewWithT(t).Expect(isReadyAgent(pod)).To(Equal(row.want), name)
	}
}
