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

package nodes

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/systempods"
)

// lateNode is the Node a, which has just got a taint that Pods may have overtaken.
type lateNode struct {
	*testing.T
	remote client.Client
	keeper *Keeper
	now    time.Time
	// listErr answers each list of Pods, and lists counts them.
	listErr error
	lists   int
}

func newLateNode(t *testing.T) *lateNode {
	l := &lateNode{T: t, now: time.Date(2027, 1, 5, 7, 0, 0, 0, time.UTC)}
	node, other := fixtures.ReadyNode(), fixtures.ReadyNode()
	other.Name = "b"
	fixtures.AddTaint(node, "workload", "")
	node.Annotations = map[string]string{v1alpha1.LateTaintsAnnotation: taints.EncodeDated([]taints.Dated{{NodeTaint: fixtures.Input().Taints[0]}})}

	l.remote = withPodsByNode(fake.NewClientBuilder()).WithObjects(node, other).
		WithInterceptorFuncs(interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			l.lists++
			return errors.Join(l.listErr, c.List(ctx, list, options...))
		}}).Build()
	l.keeper = newKeeper(l.remote)
	return l
}

// bind adds a Pod whose controller has the given kind and name.
func (l *lateNode) bind(node, kind, owner string, changes ...func(*corev1.PodSpec)) *corev1.Pod {
	pod := &corev1.Pod{Spec: corev1.PodSpec{NodeName: node}, ObjectMeta: metav1.ObjectMeta{
		Namespace: "shop", Name: owner + "-" + node, CreationTimestamp: metav1.NewTime(l.now),
		OwnerReferences: []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: kind, UID: types.UID(owner), Controller: new(true)}},
	}}
	for _, change := range changes {
		change(&pod.Spec)
	}
	NewWithT(l).Expect(l.remote.Create(l.Context(), pod)).To(Succeed())
	l.now = l.now.Add(time.Second)
	return pod
}

func (l *lateNode) checkAfter(d time.Duration, wasWritten bool) report.EarlyPods {
	l.now = l.now.Add(d)
	check := l.keeper.checkEarlyPods(l.Context(), reconcile.Request{}, fixtures.Input(), storedNode(l.T, l.remote), wasWritten, l.now)
	checked := decide.Snapshot{Node: storedNode(l.T, l.remote), HasNoEarlyPods: check.foundNone}
	NewWithT(l).Expect(l.keeper.continueShutdown(l.Context(), reconcile.Request{}, fixtures.Input(), checked).Err).To(Succeed())
	return check.EarlyPods
}

func (l *lateNode) pods() []corev1.Pod {
	list := &corev1.PodList{}
	NewWithT(l).Expect(l.remote.List(l.Context(), list, client.MatchingFields{"spec.nodeName": "a"})).To(Succeed())
	return list.Items
}

func TestCheckEarlyPodsWaitsForLateBindingsAndCostsOneListOnACleanNode(t *testing.T) {
	g, l := NewWithT(t), newLateNode(t)
	g.Expect(l.checkAfter(0, true)).To(Equal(report.EarlyPods{RecheckAfter: earlyPodsDelay}))
	g.Expect(l.checkAfter(earlyPodsDelay, true)).To(Equal(report.EarlyPods{RecheckAfter: earlyPodsDelay}), "the taint was restored")

	for _, delay := range []time.Duration{earlyPodsDelay, time.Hour} {
		g.Expect(l.checkAfter(delay, false)).To(Equal(report.EarlyPods{IsKnown: true}))
	}
	g.Expect(l.lists).To(Equal(1))
	g.Expect(storedNode(t, l.remote).Annotations).To(BeEmpty())
}

func TestCheckEarlyPodsNamesAPodThatStaysUntilItIsGone(t *testing.T) {
	g, l := NewWithT(t), newLateNode(t)
	l.bind("a", "ReplicaSet", "coredns", systempods.CoreDNS)
	db := l.bind("a", "StatefulSet", "db", func(pod *corev1.PodSpec) {
		pod.Volumes = []corev1.Volume{{VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{}}}}
	})

	l.checkAfter(0, true)
	for _, delay := range []time.Duration{earlyPodsDelay, time.Second, recheckInterval} {
		g.Expect(l.checkAfter(delay, false).Warning).To(Equal("Pods reached Node a before the taint workload:NoSchedule, which they do not tolerate. " +
			"These Pods stay, because an eviction could lose their work: shop/db-a. Add the toleration to them, or delete them. " +
			"If a Pod's volume is on this Node, add the toleration to its template instead, or its replacement stays Pending"))
	}
	g.Expect(l.pods()).To(ConsistOf(HaveField("Name", db.Name)))

	g.Expect(l.remote.Delete(t.Context(), db)).To(Succeed())
	g.Expect(l.checkAfter(recheckInterval, false)).To(Equal(report.EarlyPods{IsKnown: true}))
	g.Expect(storedNode(t, l.remote).Annotations).To(BeEmpty())
}

func TestCheckEarlyPodsEvictsASpareReplicaButNotAFirstOne(t *testing.T) {
	g, l := NewWithT(t), newLateNode(t)
	l.bind("b", "ReplicaSet", "operator", systempods.CiliumOperator)
	l.bind("a", "ReplicaSet", "operator", systempods.CiliumOperator)
	first := l.bind("a", "ReplicaSet", "typha", systempods.Typha)
	l.bind("b", "ReplicaSet", "typha", systempods.Typha)

	l.checkAfter(0, true)
	g.Expect(l.checkAfter(earlyPodsDelay, false).Warning).To(BeEmpty())
	g.Expect(l.pods()).To(ConsistOf(HaveField("Name", first.Name)))
}

func TestCheckEarlyPodsWarnsWhileThePodsCannotBeListed(t *testing.T) {
	g, l := NewWithT(t), newLateNode(t)
	l.listErr = apierrors.NewForbidden(corev1.Resource("pods"), "", errors.New("no role"))
	l.checkAfter(0, true)
	g.Expect(l.checkAfter(earlyPodsDelay, false).Warning).To(And(ContainSubstring("cannot be checked"), ContainSubstring("no role")))

	l.listErr = nil
	g.Expect(l.checkAfter(recheckInterval, false)).To(Equal(report.EarlyPods{IsKnown: true}))
}
