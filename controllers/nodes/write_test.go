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
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatetest"
)

func TestReconcileReadsAethersAgentBeforeItEndsAHold(t *testing.T) {
	for podsNode, want := range map[string][]string{"a": {"workload"}, "other": {"workload", gate.TaintKey}} {
		t.Run("the Ready Pod is on Node "+podsNode, func(t *testing.T) {
			g := NewWithT(t)
			node := fixtures.HeldNode()
			ds := gatetest.NewDaemonSet(func(s *corev1.PodSpec) { s.Tolerations[0].Key = "" })
			ds.Namespace = gate.AetherDaemonSet.Namespace
			pod := gatetest.AgentPod(gatetest.ReadyForAnHour(), gatetest.CreatedAt(node.CreationTimestamp.Time))
			pod.Namespace = ds.Namespace
			pod.Spec.NodeName = podsNode
			remote := fake.NewClientBuilder().WithObjects(node, ds, &pod).
				WithIndex(&corev1.Pod{}, "spec.nodeName", func(o client.Object) []string { return []string{o.(*corev1.Pod).Spec.NodeName} }).Build()

			g.Expect(reconcileAndStore(t, newKeeper(remote), fixtures.Input())).Error().NotTo(HaveOccurred())
			g.Expect(fixtures.TaintKeys(storedNode(t, remote))).To(Equal(want))
		})
	}
}

func TestReconcileHoldsANodeIfAethersPodsMayNotBeListed(t *testing.T) {
	g := NewWithT(t)
	in := fixtures.Input()
	ds := gatetest.NewDaemonSet()
	ds.Namespace = gate.AetherDaemonSet.Namespace
	remote := fake.NewClientBuilder().WithObjects(fixtures.HeldNode(), ds).WithInterceptorFuncs(interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			_, listsPods := list.(*corev1.PodList)
			if listsPods {
				return apierrors.NewForbidden(corev1.Resource("pods"), "", nil)
			}
			return c.List(ctx, list, options...)
		},
	}).Build()

	_, err := reconcileAndStore(t, newKeeper(remote), in)
	g.Expect(err).To(Satisfy(apierrors.IsForbidden))
	g.Expect(storedNode(t, remote)).To(Satisfy(taints.IsHeld))
	g.Expect(conditions.GetMessage(in.Object, v1alpha1.NodeHeldCondition)).To(ContainSubstring("pods is forbidden"))
}

func TestReconcileRepeatsAWriteAfterAConflictOnlyIfTheSnapshotStillApplies(t *testing.T) {
	linkTo := func(machine string) func(*corev1.Node) {
		return func(node *corev1.Node) {
			metav1.SetMetaDataAnnotation(&node.ObjectMeta, clusterv1.MachineAnnotation, machine)
		}
	}
	for name, row := range map[string]struct {
		change func(*corev1.Node)
		writes int
	}{
		"Cluster API has linked the Node to the Machine": {linkTo("worker"), 2},
		"it has linked the Node to another Machine":      {linkTo("other"), 1},
		"the Node has become held":                       {func(node *corev1.Node) { fixtures.AddTaint(node, v1alpha1.PendingTaint, "") }, 1},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := fixtures.Input()
			writes := 0
			remote := fake.NewClientBuilder().WithObjects(fixtures.ReadyNode()).WithInterceptorFuncs(interceptor.Funcs{
				Apply: func(ctx context.Context, c client.WithWatch, o runtime.ApplyConfiguration, options ...client.ApplyOption) error {
					writes++
					if writes == 1 {
						node := storedNode(t, c)
						row.change(node)
						g.Expect(c.Update(ctx, node)).To(Succeed())
					}
					return c.Apply(ctx, o, options...)
				},
			}).Build()

			g.Expect(reconcileAndStore(t, newKeeper(remote), in)).To(HaveField("RequeueAfter", BeZero()))
			g.Expect(writes).To(Equal(row.writes))
			g.Expect(conditions.IsTrue(in.Object, v1alpha1.NodeTaintedCondition)).To(Equal(row.writes == 2))
		})
	}
}

func TestReconcileReportsNoCordonForANodeThatIsDeletedBeforeTheWrite(t *testing.T) {
	g := NewWithT(t)
	in := fixtures.Input()
	node := fixtures.ReadyNode()
	node.Spec.Unschedulable = true
	in.Machine.Status.NodeRef.Name = node.Name
	k := newKeeper(failingWrites(node, apierrors.NewNotFound(corev1.Resource("nodes"), node.Name)))

	g.Expect(reconcileAndStore(t, k, in)).To(HaveField("Cordoned", false))
	g.Expect(conditions.GetMessage(in.Object, v1alpha1.NodeTaintedCondition)).To(Equal("Node a was deleted"))
}

func TestReconcileRemembersAContestedTaintUntilItsRemovalsEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		in := fixtures.Input()
		remote := withPodsByNode(fake.NewClientBuilder()).WithObjects(fixtures.ReadyNode()).Build()
		k := newKeeper(remote)
		run := func() time.Duration {
			r, err := reconcileAndStore(t, k, in)
			g.Expect(err).NotTo(HaveOccurred())
			return r.RequeueAfter
		}
		removeTaint := func() {
			node := storedNode(t, remote)
			fixtures.RemoveTaint(node, "workload")
			g.Expect(remote.Update(t.Context(), node)).To(Succeed())
		}
		conflict := func() string {
			hasConflict := conditions.IsTrue(in.Object, v1alpha1.TaintOwnershipConflictCondition)
			g.Expect(conditions.IsTrue(in.Object, v1alpha1.NodeTaintedCondition)).NotTo(Equal(hasConflict))
			return conditions.GetMessage(in.Object, v1alpha1.TaintOwnershipConflictCondition)
		}

		run()
		for range gate.ConflictThreshold {
			g.Expect(conflict()).To(BeEmpty())
			removeTaint()
			run()
		}
		message := conflict()
		g.Expect(message).To(ContainSubstring("keeps removing"))

		for _, seconds := range []time.Duration{4, 8, 16, 32, 64, 128, 256, 300, 300} {
			removeTaint()
			backoff := seconds * time.Second
			if backoff > earlyPodsDelay { // The Pods are checked first, because the taint has just been restored.
				g.Expect(run()).To(Equal(earlyPodsDelay))
				<-time.After(earlyPodsDelay)
				backoff -= earlyPodsDelay
			}
			g.Expect(run()).To(Equal(backoff))
			g.Expect(conflict()).To(Equal(message))

			<-time.After(backoff)
			run()
			g.Expect(fixtures.TaintKeys(storedNode(t, remote))).To(ConsistOf("workload"))
			g.Expect(conflict()).To(Equal(message))
		}

		<-time.After(earlyPodsDelay)
		run()
		<-time.After(gate.ConflictMemory - earlyPodsDelay - time.Second)
		g.Expect(run()).To(Equal(time.Second))
		g.Expect(conflict()).To(Equal(message))

		<-time.After(time.Second)
		g.Expect(run()).To(BeZero())
		g.Expect(conflict()).To(BeEmpty())
	})
}

func TestReconcileReportsAConflictWithoutAWatchEventIfAWebhookStripsATaint(t *testing.T) {
	for name, fields := range map[string][]string{
		"only the taint":                {"spec.taints"},
		"also the ownership annotation": {"spec.taints", "metadata.annotations"},
	} {
		webhook := interceptor.Funcs{Apply: func(ctx context.Context, c client.WithWatch, o runtime.ApplyConfiguration, options ...client.ApplyOption) error {
			for _, path := range fields {
				unstructured.RemoveNestedField(o.(runtime.Unstructured).UnstructuredContent(), strings.Split(path, ".")...)
			}
			return c.Apply(ctx, o, options...)
		}}

		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				in := fixtures.Input()
				k := newKeeper(fake.NewClientBuilder().WithObjects(fixtures.ReadyNode()).WithInterceptorFuncs(webhook).Build())

				for range gate.ConflictThreshold {
					g.Expect(reconcileAndStore(t, k, in)).To(HaveField("RequeueAfter", time.Second))
					<-time.After(time.Second)
				}
				g.Expect(conditions.GetMessage(in.Object, v1alpha1.TaintOwnershipConflictCondition)).To(ContainSubstring("keeps removing the taint workload:NoSchedule"))
				g.Expect(conditions.IsTrue(in.Object, v1alpha1.NodeTaintedCondition)).To(BeFalse())
				g.Expect(reconcileAndStore(t, k, in)).To(HaveField("RequeueAfter", 3*time.Second), "the rest of the backoff")
			})
		})
	}
}
