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

package status

import (
	"context"
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/event"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/nodes/leftnodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

var dev = client.ObjectKeyFromObject(newCluster())

// unadoptedNode returns a Node that has the name of a deleted Machine of the pool workers, and no provider ID.
func unadoptedNode(ready corev1.ConditionStatus) *corev1.Node {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "workers-x7k2p-4bq9d", UID: "1"}}
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: ready}}
	return node
}

func TestReconcilerListsNodesAgainOnlyAfterANodeEvent(t *testing.T) {
	g := NewWithT(t)
	var nodes []corev1.Node
	r := restarted(withRunningPool(g, newCluster()), true)
	r.ListNodes = func(client.ObjectKey) ([]corev1.Node, bool) { return nodes, true }
	g.Expect(r.indexOf(dev).OfMachineDeployment("workers")).To(BeEmpty())

	nodes = append(nodes, *unadoptedNode(corev1.ConditionTrue))
	g.Expect(r.indexOf(dev).OfMachineDeployment("workers")).To(BeEmpty())
	r.requestsForNodesOf(dev)(t.Context(), &nodes[0])
	g.Expect(r.indexOf(dev).OfMachineDeployment("workers")).To(HaveLen(1))
}

func TestMachineOfNodeChangedAcceptsAKubeletThatStopsButNoHeartbeat(t *testing.T) {
	g := NewWithT(t)
	starting := unadoptedNode(corev1.ConditionFalse)
	beating := starting.DeepCopy()
	beating.Status.Conditions[0].LastHeartbeatTime = metav1.NewTime(noon)
	g.Expect(machineOfNodeChanged.Update(event.UpdateEvent{ObjectOld: starting, ObjectNew: beating})).To(BeFalse())
	g.Expect(machineOfNodeChanged.Update(event.UpdateEvent{ObjectOld: starting, ObjectNew: unadoptedNode(corev1.ConditionUnknown)})).To(BeTrue())
}

func officeHours() *v1alpha1.ScheduledPool {
	sp := &v1alpha1.ScheduledPool{ObjectMeta: inDefault("office"), Spec: v1alpha1.ScheduledPoolSpec{
		ClusterName: "dev", MachineDeployment: "workers",
		Schedule: v1alpha1.Schedule{DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"9-17"}},
		Inside:   &v1alpha1.PoolSize{Replicas: new(int32(1))}, Outside: v1alpha1.PoolSize{Replicas: new(int32(0))},
	}}
	conditions.Set(sp, metav1.Condition{Type: v1alpha1.PausedCondition, Status: metav1.ConditionFalse, Reason: clusterv1.NotPausedReason})
	return sp
}

func TestReconcilerWarnsAboutADeadNodeUntilItCanDeleteIt(t *testing.T) {
	g := NewWithT(t)
	sp := officeHours()
	set := &clusterv1.MachineSet{ObjectMeta: inDefault("workers-x7k2p"), Spec: clusterv1.MachineSetSpec{ClusterName: "dev"}}
	set.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: "workers"}
	c := withRunningPool(g, newCluster(), sp, set)
	node := unadoptedNode(corev1.ConditionUnknown)
	remote := fake.NewClientBuilder().WithObjects(node).Build()
	restricted := interceptor.NewClient(remote, interceptor.Funcs{Delete: func(context.Context, client.WithWatch, client.Object, ...client.DeleteOption) error {
		return apierrors.NewForbidden(corev1.Resource("nodes"), node.Name, errors.New("no permission"))
	}})
	reconcileWith := func(remote client.Client) {
		r := restarted(c, true)
		r.Nodes = workloadtest.Connect(&workload.Nodes{}, dev, remote)
		r.ListNodes = r.Nodes.List
		r.Closer = leftnodes.Closer{Nodes: r.Nodes, APIReader: c, Recorder: r.Recorder, Deletions: &leftbehind.MachineDeletions{}}
		r.Closer.Deletions.Record(dev, node.Name, noon)
		g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(sp)})).Error().NotTo(HaveOccurred())
		g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(sp), sp)).To(Succeed())
	}

	reconcileWith(restricted)
	g.Expect(sp.Status.Verdict.Reason).To(Equal(v1alpha1.NodeWithoutProviderIDReason))
	g.Expect(conditions.GetMessage(sp, v1alpha1.NodeLeftBehindCondition)).To(ContainSubstring("no permission"))

	reconcileWith(remote)
	g.Expect(remote.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(MatchError(apierrors.IsNotFound, "IsNotFound"))
	g.Expect(conditions.Has(sp, v1alpha1.NodeLeftBehindCondition)).To(BeFalse())
	g.Expect(sp.Status.Verdict.Reason).NotTo(Equal(v1alpha1.NodeWithoutProviderIDReason))
}

func TestRestartedReconcilerReportsAHostThatReturnsUnderItsOwnName(t *testing.T) {
	g := NewWithT(t)
	sp := officeHours()
	c := withRunningPool(g, newCluster(), sp, fixtures.ControlPlaneMachine(dev.Namespace, dev.Name))
	restartWith := func(nodes ...corev1.Node) {
		r := restarted(c, true)
		r.ListNodes = func(client.ObjectKey) ([]corev1.Node, bool) { return nodes, true }
		remote := fake.NewClientBuilder().WithLists(&corev1.NodeList{Items: nodes}).Build()
		r.Closer = leftnodes.Closer{Nodes: workloadtest.Connect(&workload.Nodes{}, dev, remote), APIReader: c, Recorder: r.Recorder}
		r.indexOf(dev) // The reconcile of another ScheduledPool has already built the Cluster's index.
		g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(sp)})).Error().NotTo(HaveOccurred())
		g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(sp), sp)).To(Succeed())
	}
	returned := unadoptedNode(corev1.ConditionTrue)
	returned.Name = "pc-0077"
	adopted := returned.DeepCopy()
	adopted.Annotations = map[string]string{
		clusterv1.MachineAnnotation: "workers-x7k2p-4bq9d", clusterv1.OwnerKindAnnotation: "MachineSet", clusterv1.OwnerNameAnnotation: "workers-x7k2p",
	}

	restartWith(*adopted)
	restartWith()
	g.Expect(conditions.Has(sp, v1alpha1.NodeLeftBehindCondition)).To(BeFalse())
	restartWith(*returned)
	g.Expect(conditions.GetMessage(sp, v1alpha1.NodeLeftBehindCondition)).To(ContainSubstring("keep running: pc-0077. "))
}
