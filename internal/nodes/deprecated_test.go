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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

func newDeclaration() *Declaration {
	in := fixtures.Input()
	return &Declaration{Object: in.Object, Cluster: in.Cluster, Machine: in.Machine, Taints: in.Taints, Outdated: isCurrent}
}

func TestDeclarationPassesOnAllItsInputs(t *testing.T) {
	d := newDeclaration()
	d.NodeRef = fixtures.Reference("1")
	d.Applied = []v1alpha1.NodeTaint{{Key: "applied"}}
	d.Invalid = fixtures.Invalid
	d.Retained = []v1alpha1.NodeTaint{{Key: "retained"}}
	d.OnlyAdd = true
	d.RecheckAfter = time.Minute
	d.Clashes = []taints.Conflict{{Key: "clash"}}
	d.Copied = []v1alpha1.NodeTaint{{Key: "copied"}}
	d.AppliedMessage = "message"
	d.HoldUntilTainted = true
	d.HoldBecause = "cause"
	d.BootstrapFromPool = true
	d.InGracePeriod = true
	d.Closing = true
	d.Notices = []string{"notice"}

	NewWithT(t).Expect(d.input()).To(Equal(decide.Input{
		Object: d.Object, Cluster: d.Cluster, Machine: d.Machine, LastNodeRef: d.NodeRef, LastApplied: d.Applied,
		Taints: d.Taints, Invalid: d.Invalid, Retained: d.Retained, OnlyAdd: true, RecheckAfter: time.Minute,
		Clashes: d.Clashes, Copied: d.Copied, AppliedMessage: "message",
		HoldUntilTainted: true, HoldBecause: "cause", BootstrapFromPool: true,
		InGracePeriod: true, Closing: true, Notices: d.Notices,
	}))
}

func TestDeclarationKeepsTheChangesOfItsMethods(t *testing.T) {
	g := NewWithT(t)
	ofPool := declared.Taints{
		List:       []v1alpha1.NodeTaint{{Key: "pool", Effect: "NoSchedule"}, {Key: "evict", Effect: "NoExecute"}},
		Unstored:   []v1alpha1.NodeTaint{{Key: "unstored", Effect: "NoSchedule"}},
		Invalid:    fixtures.Invalid,
		Incomplete: "a pool is missing",
	}
	controlPlane := map[string]string{clusterv1.MachineControlPlaneLabel: ""}
	d := newDeclaration()
	want := d.input()

	d.AddPoolTaints(ofPool)
	want.AddPoolTaints(ofPool)
	g.Expect(d.input()).To(Equal(want))

	d.ProtectControlPlane(controlPlane)
	want.ProtectControlPlane(controlPlane)
	g.Expect(d.input()).To(Equal(want))
	g.Expect(d.LikelyNodeNames()).To(ConsistOf("worker"))
}

func TestKeepTaintsANodeAndStoresTheResults(t *testing.T) {
	g := NewWithT(t)
	const startupTaint = "example.com/cni-not-ready"
	d := newDeclaration()
	d.RecheckAfter = time.Minute
	node := fixtures.ReadyNode()
	node.Spec.Unschedulable = true
	fixtures.AddTaint(node, startupTaint, "")
	taints.Close(v1alpha1.ClosingTaint, fixtures.MachineCreated)(node)
	taints.Notify([]string{v1alpha1.NoticeTaintPrefix + "3h"})(node)
	remote := fake.NewClientBuilder().WithObjects(node).Build()

	g.Expect(newKeeper(remote).Keep(t.Context(), reconcile.Request{}, d)).To(Equal(reconcile.Result{RequeueAfter: time.Minute}))
	g.Expect(fixtures.TaintKeys(storedNode(t, remote))).To(ConsistOf(startupTaint, "workload"))
	g.Expect(conditions.IsTrue(d.Object, v1alpha1.NodeTaintedCondition)).To(BeTrue())
	g.Expect(d.NodeRef).To(Equal(fixtures.Reference("1")))
	g.Expect(d.Applied).To(Equal(d.Taints))
	g.Expect(d.StartupTaint).To(Equal(startupTaint))
	g.Expect([]bool{d.Seen, d.Cordoned, d.Closed, d.Notified, d.NeverHeld}).To(HaveEach(true))

	d.NoNode("Cluster workload does not exist")
	g.Expect(conditions.GetMessage(d.Object, v1alpha1.NodeTaintedCondition)).To(Equal("Cluster workload does not exist"))
	g.Expect(d.NodeRef).To(BeNil())
}

func TestReleasedMethodsDeleteTheNodeOfADeletedMachine(t *testing.T) {
	for name, deleteNode := range map[string]func(Gomega, *Keeper, *Declaration){
		"DeleteLeftNode": func(g Gomega, k *Keeper, d *Declaration) {
			g.Expect(k.DeleteLeftNode(t.Context(), reconcile.Request{}, d)).To(BeZero())
			g.Expect(d.NodeRef).To(BeNil())
		},
		"DeletePredecessorNodes": func(g Gomega, k *Keeper, d *Declaration) {
			sm := d.Object.(*v1alpha1.ScheduledMachine)
			sm.Spec.ClusterName = d.Cluster.Name
			g.Expect(k.DeletePredecessorNodes(t.Context(), sm)).To(Succeed())
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			d := newDeclaration()
			d.Machine = nil
			d.NodeRef = fixtures.Reference("1")
			node := fixtures.ReadyNode()
			node.Spec.Unschedulable = true
			node.Annotations = map[string]string{
				clusterv1.MachineAnnotation: "worker", clusterv1.ClusterNamespaceAnnotation: "team", clusterv1.OwnerKindAnnotation: "ScheduledMachine",
			}
			remote := fake.NewClientBuilder().WithObjects(node).Build()
			scheme := runtime.NewScheme()
			g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
			k := newKeeper(remote)
			k.APIReader = fake.NewClientBuilder().WithScheme(scheme).WithObjects(d.Cluster).Build()

			deleteNode(g, k, d)
			g.Expect(remote.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Satisfy(apierrors.IsNotFound))
		})
	}
}

func TestFindNodeWithoutProviderIDReturnsOnlyANodeThatIsOlderThanTheMachine(t *testing.T) {
	for age, want := range map[time.Duration]string{time.Hour: "worker", -time.Hour: ""} {
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "worker", CreationTimestamp: metav1.NewTime(fixtures.MachineCreated.Add(-age))}}
		name, known := newKeeper(fake.NewClientBuilder().WithObjects(node).Build()).FindNodeWithoutProviderID(t.Context(), newDeclaration())

		g := NewWithT(t)
		g.Expect(known).To(BeTrue())
		g.Expect(name).To(Equal(want))
	}
}

func TestReleasedMethodsCloseANodeAndCountItsPods(t *testing.T) {
	g := NewWithT(t)
	d := newDeclaration()
	d.Machine.Status.NodeRef.Name = "a"
	remote := fake.NewClientBuilder().WithObjects(fixtures.ReadyNode()).WithInterceptorFuncs(interceptor.Funcs{
		List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
			list.(*metav1.PartialObjectMetadataList).Items = []metav1.PartialObjectMetadata{{ObjectMeta: metav1.ObjectMeta{Namespace: "jobs", Name: "build"}}}
			return nil
		},
	}).Build()
	k := newKeeper(remote)
	k.APIReader = fake.NewClientBuilder().Build()
	g.Expect(k.BlockingPods(t.Context(), d.Cluster, d.Machine)).To(ConsistOf("jobs/build"))

	since := fixtures.MachineCreated.Add(time.Hour)
	for _, now := range []time.Time{since, since.Add(time.Minute)} {
		g.Expect(k.Close(t.Context(), reconcile.Request{}, d, since, now)).Error().NotTo(HaveOccurred())
	}
	g.Expect(d.Work).To(HaveField("Example", "jobs/build"))

	var visited *corev1.Node
	_, unreachable, err := k.Visit(t.Context(), reconcile.Request{}, *d, func(_ context.Context, _ client.Client, node *corev1.Node) error {
		visited = node
		return nil
	})
	g.Expect(unreachable, err).To(BeEmpty())
	g.Expect(visited.Spec.Taints).To(ConsistOf(HaveField("Key", v1alpha1.ClosingTaint)))
}

func TestTellConflictEmitsOnlyANewConflict(t *testing.T) {
	g := NewWithT(t)
	recorder := record.NewFakeRecorder(2)
	k := &Keeper{Recorder: recorder, APIReader: fake.NewClientBuilder().Build()}
	sm := &v1alpha1.ScheduledMachine{}
	conditions.Set(sm, metav1.Condition{Type: v1alpha1.TaintOwnershipConflictCondition, Status: metav1.ConditionTrue, Message: "a has another value"})

	k.TellConflict(t.Context(), sm, sm)
	g.Expect(recorder.Events).To(BeEmpty())

	k.TellConflict(t.Context(), &v1alpha1.ScheduledMachine{}, sm)
	g.Expect(recorder.Events).To(Receive(Equal("Warning TaintOwnershipConflict a has another value")))
}
