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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fakeindex"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// site is a ScheduledMachine that has had a Machine, with both of its clusters, on a Tuesday.
type site struct {
	t          *testing.T
	sm         *v1alpha1.ScheduledMachine
	management client.Client
	remote     client.Client
	reconciler *Reconciler
}

func newSite(t *testing.T, sm *v1alpha1.ScheduledMachine, machines ...client.Object) *site {
	g := NewWithT(t)
	tuesday := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	scheme := runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	sm.Status.LastScheduledTime = new(metav1.Unix(1, 0))
	conditions.Set(sm, metav1.Condition{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionTrue, Reason: "Ready"})
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Spec.ClusterName}}
	s := &site{t: t, sm: sm, remote: fake.NewClientBuilder().Build()}
	s.management = fakeindex.NewClientBuilder(scheme).WithStatusSubresource(sm).WithObjects(sm, cluster).WithObjects(machines...).Build()
	keeper := &Keeper{PendingGates: workloadtest.NoPendingGates, APIReader: s.management, Recorder: &record.FakeRecorder{}}
	s.reconciler = &Reconciler{Client: s.management, Clock: clocktesting.NewFakePassiveClock(tuesday), Nodes: keeper}
	workloadtest.Connect(&keeper.Nodes, client.ObjectKeyFromObject(cluster), s.remote)
	return s
}

func machineOf(sm *v1alpha1.ScheduledMachine, node string) *clusterv1.Machine {
	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}}
	machine.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(sm, v1alpha1.GroupVersion.WithKind("ScheduledMachine"))}
	machine.Spec.ClusterName = sm.Spec.ClusterName
	machine.Status.NodeRef.Name = node
	return machine
}

// register creates a Node without a provider ID.
func (s *site) register(name string, ready corev1.ConditionStatus) *corev1.Node {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, UID: "2", CreationTimestamp: metav1.Unix(2, 0)}}
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: ready}}
	NewWithT(s.t).Expect(s.remote.Create(s.t.Context(), node)).To(Succeed())
	return node
}

// reconcile returns the reason of NodeLeftBehind, or "".
func (s *site) reconcile() string {
	g := NewWithT(s.t)
	key := client.ObjectKeyFromObject(s.sm)
	g.Expect(s.reconciler.Reconcile(s.t.Context(), reconcile.Request{NamespacedName: key})).Error().NotTo(HaveOccurred())
	g.Expect(s.management.Get(s.t.Context(), key, s.sm)).To(Succeed())
	return conditions.GetReason(s.sm, v1alpha1.NodeLeftBehindCondition)
}

func TestReconcileFollowsALeftNodeInEveryStageOfTheNextMachine(t *testing.T) {
	for stage, setup := range map[string]func(*v1alpha1.ScheduledMachine){
		"running":      func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule.DaysOfWeek = []string{"tue"} },
		"grace period": func(*v1alpha1.ScheduledMachine) {},
		"terminating":  func(sm *v1alpha1.ScheduledMachine) { sm.Spec.KillSwitch = true },
	} {
		t.Run(stage, func(t *testing.T) {
			g, sm := NewWithT(t), onSundays()
			setup(sm)
			s := newSite(t, sm, machineOf(sm, "next-host"))
			left := s.register(sm.Name, corev1.ConditionTrue)

			g.Expect(s.reconcile()).To(Equal(v1alpha1.NodeWithoutMachineReason))
			g.Expect(s.remote.Delete(t.Context(), left)).To(Succeed())
			g.Expect(s.reconcile()).To(BeEmpty())
		})
	}
}

func TestReconcileClosesAHostThatRegistersAgainUnderItsOwnName(t *testing.T) {
	for source, setup := range map[string]func(*v1alpha1.ScheduledMachine, *clusterv1.Machine){
		"the status": func(sm *v1alpha1.ScheduledMachine, _ *clusterv1.Machine) {
			sm.Status.NodeRef = &v1alpha1.NodeReference{APIVersion: "v1", Kind: "Node", Name: "pc-0077", UID: "1"}
		},
		"the Machine's Node": func(_ *v1alpha1.ScheduledMachine, m *clusterv1.Machine) { m.Status.NodeRef.Name = "pc-0077" },
		"the Machine's host": func(_ *v1alpha1.ScheduledMachine, m *clusterv1.Machine) {
			m.Status.Addresses = []clusterv1.MachineAddress{{Type: clusterv1.MachineHostName, Address: "pc-0077"}}
		},
	} {
		t.Run(source, func(t *testing.T) {
			g, sm := NewWithT(t), onSundays()
			sm.Spec.KillSwitch = true
			machine := machineOf(sm, "")
			setup(sm, machine)
			s := newSite(t, sm, machine)
			g.Expect(s.reconcile()).To(BeEmpty())
			g.Expect(s.management.Delete(t.Context(), machine)).To(Succeed())
			g.Expect(s.reconcile()).To(BeEmpty())

			node := s.register("pc-0077", corev1.ConditionTrue)
			g.Expect(s.reconcile()).To(Equal(v1alpha1.NodeWithoutMachineReason))
			g.Expect(s.remote.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Succeed())
			g.Expect(taints.IsLeftBehind(node)).To(BeTrue())
		})
	}
}

func TestReconcileDeletesAReportedDeadNodeUnlessItIsPaused(t *testing.T) {
	g, sm := NewWithT(t), onSundays()
	sm.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
	conditions.Set(sm, metav1.Condition{
		Type: v1alpha1.NodeLeftBehindCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.NodeWithoutProviderIDReason,
		Message: "Node worker has no providerID and appears to belong to an earlier Machine",
	})
	s := newSite(t, sm)
	node := s.register(sm.Name, corev1.ConditionUnknown)
	s.reconciler.Nodes.Deletions.Record(client.ObjectKey{Namespace: sm.Namespace, Name: sm.Spec.ClusterName}, sm.Name, node.CreationTimestamp.Add(time.Hour))
	g.Expect(s.reconcile()).To(Equal(v1alpha1.NodeWithoutProviderIDReason))
	g.Expect(s.remote.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(Succeed())

	sm.Annotations = nil
	g.Expect(s.management.Update(t.Context(), sm)).To(Succeed())
	g.Expect(s.reconcile()).To(BeEmpty())
	g.Expect(s.remote.Get(t.Context(), client.ObjectKeyFromObject(node), node)).To(MatchError(apierrors.IsNotFound, "IsNotFound"))
}

func TestReconcileEmitsAnEventWhenItDeletesTheNodeOfThePreviousMachine(t *testing.T) {
	g, sm := NewWithT(t), onSundays()
	sm.Status.NodeRef = &v1alpha1.NodeReference{Name: "pc", UID: "2"}
	s, recorder := newSite(t, sm), record.NewFakeRecorder(10)
	s.reconciler.Nodes.Recorder = recorder
	node := s.register("pc", corev1.ConditionUnknown)
	node.Annotations = map[string]string{clusterv1.MachineAnnotation: sm.Name}
	g.Expect(s.remote.Update(t.Context(), node)).To(Succeed())

	g.Expect(s.reconcile()).To(BeEmpty())
	g.Expect(recorder.Events).To(Receive(HavePrefix("Normal NodeDeleted Deleted Node pc,")))
}

func TestStatusWriteFromAStaleCacheKeepsTheNameOfTheLastNode(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	stale := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Name: "worker"}}
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(stale).WithStatusSubresource(stale).Build()
	stored := stale.DeepCopy()
	stored.Status.LastNodeName = "host-1"
	g.Expect(c.Status().Update(t.Context(), stored)).To(Succeed())

	updated := stale.DeepCopy()
	updated.Status.NodeWork = &v1alpha1.NodeWork{}
	r := &Reconciler{Client: c, Nodes: &Keeper{PendingGates: workloadtest.NoPendingGates, APIReader: c, Recorder: &record.FakeRecorder{}}}
	g.Expect(r.writeStatus(t.Context(), stale, updated)).To(Succeed())

	g.Expect(updated.Status.NodeWork).NotTo(BeNil())
	g.Expect(updated.Status.LastNodeName).To(Equal("host-1"))
}
