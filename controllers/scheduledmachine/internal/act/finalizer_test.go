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

package act

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// A move or restore can create a ScheduledMachine before its Cluster.
func TestDeleteIfClusterGone(t *testing.T) {
	for name, row := range map[string]struct {
		status    *v1alpha1.ClusterReference
		another   bool // another is true if a Cluster of that name exists, and the cache does not show it yet.
		isDeleted bool
	}{
		"the Cluster was deleted":         {&v1alpha1.ClusterReference{Name: "prod", ScheduledMachineUID: "1"}, false, true},
		"the Cluster never existed":       {nil, false, false},
		"its status was restored with it": {&v1alpha1.ClusterReference{Name: "prod", ScheduledMachineUID: "0"}, false, false},
		"clusterName was changed":         {&v1alpha1.ClusterReference{Name: "test", ScheduledMachineUID: "1"}, false, false},
		"the Cluster was recreated":       {&v1alpha1.ClusterReference{Name: "prod", ScheduledMachineUID: "1"}, true, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker", UID: "1"}}
			sm.Spec.ClusterName, sm.Status.ClusterRef = "prod", row.status
			objects := []client.Object{sm}
			if row.another {
				objects = append(objects, &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "prod"}})
			}
			c := fake.NewClientBuilder().WithScheme(NewScheme()).WithObjects(objects...).Build()
			g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(sm), sm)).To(Succeed())
			a := newActor(c, c)
			_, err := a.EnsureMetadata(t.Context(), state.Snapshot{ScheduledMachine: sm})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(apierrors.IsNotFound(c.Get(t.Context(), client.ObjectKeyFromObject(sm), sm))).To(Equal(row.isDeleted))
		})
	}
}

func TestDeleteLastNodeKeepsTheNodeOfAnOrphanedMachine(t *testing.T) {
	for name, orphans := range map[string]bool{"the Machine was deleted": false, "the Machine is orphaned": true} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			o := NewSnapshot(schedule.Gone, Deleted)
			o.ScheduledMachine.Status.NodeRef = &v1alpha1.NodeReference{Name: "node", UID: "3"}
			if orphans {
				o.ScheduledMachine.Finalizers = append(o.ScheduledMachine.Finalizers, metav1.FinalizerOrphanDependents)
			}
			isKept := true
			a := actorWith()
			a.DeletePredecessorNodes = func(context.Context, *v1alpha1.ScheduledMachine) error {
				isKept = false
				return nil
			}
			g.Expect(a.deleteLastNode(t.Context(), o)).To(Succeed())
			g.Expect(isKept).To(Equal(orphans))
		})
	}
}

func TestRemoveFinalizerFirstRemovesTheTaintOfItsLeftNode(t *testing.T) {
	g, o := NewWithT(t), NewSnapshot(schedule.Gone, Deleted)
	own, other := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: o.ScheduledMachine.Name}}, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "other"}}
	own.Spec.Taints = []corev1.Taint{{Key: "admin", Effect: corev1.TaintEffectNoSchedule}}
	taints.CloseLeftBehind(own)
	taints.CloseLeftBehind(other)
	remote := fake.NewClientBuilder().WithObjects(own, other).Build()
	a := actorWith(o.ScheduledMachine)
	a.Nodes = workloadtest.Connect(&workload.Nodes{}, client.ObjectKeyFromObject(o.Cluster), remote)

	g.Expect(a.removeFinalizer(t.Context(), o)).Error().NotTo(HaveOccurred())
	for node, key := range map[*corev1.Node]string{own: "admin", other: v1alpha1.ClosingTaint} {
		g.Expect(remote.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Succeed())
		g.Expect(node.Spec.Taints).To(ConsistOf(HaveField("Key", key)))
	}
}

func TestReleaseLeftNodesWaitsForAnUnreachableClusterForFiveMinutes(t *testing.T) {
	g, o := NewWithT(t), NewSnapshot(schedule.Gone, Deleted, NoDrainTimeout)
	remote := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error {
			return errors.New("no answer")
		},
	}).Build()
	recorder := record.NewFakeRecorder(1)
	a := actorWith()
	a.Recorder = recorder
	a.Nodes = workloadtest.Connect(&workload.Nodes{}, client.ObjectKeyFromObject(o.Cluster), remote)
	g.Expect(a.releaseLeftNodes(t.Context(), o)).To(Succeed(), "no Node was left behind")

	conditions.Set(o.ScheduledMachine, NewCondition(v1alpha1.NodeLeftBehindCondition, metav1.ConditionTrue, v1alpha1.NodeWithoutMachineReason, ""))
	g.Expect(a.releaseLeftNodes(t.Context(), o)).To(MatchError(ContainSubstring("unreachable")))

	o.RealNow = Noon.Add(5 * time.Minute)
	g.Expect(a.releaseLeftNodes(t.Context(), o)).To(Succeed())
	g.Expect(recorder.Events).To(Receive(ContainSubstring("kubectl taint node")))
}
