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

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// The nodeTaints variable was removed, and two Machines are reconciled at the same time.
func TestReconcileRemovesUndeclaredTaintsAfterWaitingForLimiter(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme))).To(Succeed())
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "workload"}}
	cluster.Spec.Topology.ClassRef.Name = "class"
	cluster.Spec.Topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: "workers"}}
	objects, joined, foreign := []client.Object{cluster}, []client.Object{}, corev1.Taint{Key: "other", Effect: corev1.TaintEffectNoSchedule}
	for _, name := range []string{"first", "second"} {
		machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: name, Labels: map[string]string{
			clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "workers",
		}}}
		machine.Spec.ClusterName, machine.Status.NodeRef.Name = cluster.Name, name
		conditions.Set(machine, metav1.Condition{Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.TaintsAppliedReason})
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, UID: "1", Annotations: map[string]string{
			v1alpha1.AppliedTaintsAnnotation: `[{"key":"team","value":"ml","effect":"NoSchedule"}]`,
		}}}
		node.Spec.Taints = []corev1.Taint{{Key: "team", Value: "ml", Effect: corev1.TaintEffectNoSchedule}, foreign}
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
		objects, joined = append(objects, machine), append(joined, node)
	}
	management := fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(&clusterv1.Machine{}).WithObjects(objects...).Build()

	var r *Reconciler
	reconcileMachine := func(name string) {
		g.Expect(r.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKey{Namespace: "team", Name: name}})).Error().NotTo(HaveOccurred())
	}
	workload := fake.NewClientBuilder().WithObjects(joined...).WithInterceptorFuncs(interceptor.Funcs{
		Apply: func(ctx context.Context, c client.WithWatch, o runtime.ApplyConfiguration, options ...client.ApplyOption) error {
			if o.(interface{ GetName() string }).GetName() == "first" {
				reconcileMachine("second")
			}
			return c.Apply(ctx, o, options...)
		},
	}).Build()
	r = &Reconciler{Client: management, Clock: clock.RealClock{}, Nodes: &Keeper{
		PendingGates: workloadtest.NoPendingGates, APIReader: management, Recorder: record.NewFakeRecorder(10),
	}}
	workloadtest.Connect(&r.Nodes.Nodes, client.ObjectKeyFromObject(cluster), workload)
	queue := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())
	defer queue.ShutDown()
	g.Expect(r.Nodes.Source(1).Start(t.Context(), queue)).To(Succeed())

	r.WatchFilterValue = "other"
	reconcileMachine("first")
	g.Expect(workload.Get(t.Context(), client.ObjectKeyFromObject(joined[0]), joined[0])).To(Succeed())
	g.Expect(joined[0]).To(HaveField("Spec.Taints", HaveLen(2)), "the Machine does not match the watch filter")

	r.WatchFilterValue = ""
	reconcileMachine("first")
	waited, _ := queue.Get()
	reconcileMachine(waited.Name)
	list := &corev1.NodeList{}
	g.Expect(workload.List(t.Context(), list)).To(Succeed())
	g.Expect(list.Items).To(HaveEach(HaveField("Spec.Taints", HaveExactElements(foreign))))
}

// member is a fixture with a Machine and its Ready Node. The Machine belongs to a topology's MachineDeployment, which the
// fixture does not create.
type member struct {
	*Reconciler
	t        *testing.T
	machine  *clusterv1.Machine
	workload client.Client
}

func newMember(t *testing.T, tainted metav1.Condition, variables ...clusterv1.ClusterVariable) *member {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "workload"}}
	cluster.Spec.Topology.ClassRef.Name, cluster.Spec.Topology.Variables = "class", variables
	cluster.Spec.Topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: "workers"}}
	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "a", Labels: map[string]string{
		clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "workers", clusterv1.MachineDeploymentNameLabel: "workers",
	}}}
	machine.Spec.ClusterName, machine.Status.NodeRef.Name, tainted.Type = cluster.Name, machine.Name, v1alpha1.NodeTaintedCondition
	conditions.Set(machine, tainted)
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: machine.Name, UID: "1", Annotations: map[string]string{
		v1alpha1.AppliedTaintsAnnotation: `[{"key":"team","value":"ml","effect":"NoSchedule"}]`,
	}}}
	node.Spec.Taints = []corev1.Taint{{Key: "team", Value: "ml", Effect: corev1.TaintEffectNoSchedule}}
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}

	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	management := fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(machine).WithObjects(cluster, machine).
		WithIndex(&v1alpha1.ScheduledPool{}, pool.IndexName, schedules.IndexKeys).Build()
	m := &member{t: t, machine: machine, workload: fake.NewClientBuilder().WithObjects(node).Build(), Reconciler: &Reconciler{
		Client: management, Clock: clock.RealClock{}, Nodes: &Keeper{PendingGates: workloadtest.NoPendingGates, APIReader: management, Recorder: &record.FakeRecorder{}},
	}}
	workloadtest.Connect(&m.Nodes.Nodes, client.ObjectKeyFromObject(cluster), m.workload)
	return m
}

func (m *member) createPool() {
	NewWithT(m.t).Expect(m.Client.Create(m.t.Context(), &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "workers"}})).To(Succeed())
}

// reconcileTaints reconciles the Machine, reads it again, and returns the taints of its Node.
func (m *member) reconcileTaints() (all []string) {
	g, ctx, key, node := NewWithT(m.t), m.t.Context(), client.ObjectKeyFromObject(m.machine), &corev1.Node{}
	g.Expect(m.Reconcile(ctx, reconcile.Request{NamespacedName: key})).Error().NotTo(HaveOccurred())
	g.Expect(m.Client.Get(ctx, key, m.machine)).To(Succeed())
	g.Expect(m.workload.Get(ctx, client.ObjectKey{Name: key.Name}, node)).To(Succeed())
	for _, taint := range node.Spec.Taints {
		all = append(all, taint.ToString())
	}
	return all
}

func TestReconcileRemovesANoticeAfterTheScheduledPoolWasDeleted(t *testing.T) {
	const notice = v1alpha1.NoticeTaintPrefix + "2h"
	g, m := NewWithT(t), newMember(t, metav1.Condition{Status: metav1.ConditionTrue, Reason: v1alpha1.TaintsAppliedReason})
	m.createPool()
	shutdown.PoolRecord{Stage: shutdown.Notified, Notices: []string{notice}}.SetOn(&m.machine.ObjectMeta)
	g.Expect(m.Client.Update(t.Context(), m.machine)).To(Succeed())
	g.Expect(m.reconcileTaints()).To(ConsistOf(notice + ":NoSchedule"))

	shutdown.PoolRecord{}.SetOn(&m.machine.ObjectMeta)
	g.Expect(m.Client.Update(t.Context(), m.machine)).To(Succeed())
	g.Expect(m.reconcileTaints()).To(BeEmpty())
	g.Expect(m.machine.Status.Conditions).To(BeEmpty())
}

func TestReconcileOnlyAddsTaintsWhileThePoolIsMissing(t *testing.T) {
	variable := clusterv1.ClusterVariable{Name: "nodeTaints", Value: apiextensionsv1.JSON{Raw: []byte(`[{"key":"tier","effect":"NoSchedule"}]`)}}
	for _, tainted := range []metav1.Condition{
		{Status: metav1.ConditionTrue, Reason: v1alpha1.TaintsAppliedReason, Message: (&pool.Taints{}).Applied()},
		{Status: metav1.ConditionFalse, Reason: v1alpha1.NodeNotReadyReason},
		{Status: metav1.ConditionUnknown, Reason: v1alpha1.ClusterUnreachableReason},
	} {
		t.Run(tainted.Reason, func(t *testing.T) {
			g, m := NewWithT(t), newMember(t, tainted, variable)
			for range 2 {
				g.Expect(m.reconcileTaints()).To(ConsistOf("team=ml:NoSchedule", "tier:NoSchedule"))
			}
			g.Expect(conditions.GetMessage(m.machine, v1alpha1.NodeTaintedCondition)).To(ContainSubstring("pool is missing"))
			m.createPool()
			g.Expect(m.reconcileTaints()).To(ConsistOf("tier:NoSchedule"))
		})
	}
}

func TestIsCleanedUpWaitsUntilThePendingTaintIsRemoved(t *testing.T) {
	noNode := metav1.Condition{Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionUnknown, Reason: v1alpha1.NoNodeYetReason}
	applied := metav1.Condition{Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionTrue}
	held := metav1.Condition{Type: v1alpha1.NodeHeldCondition, Status: metav1.ConditionTrue}
	for name, row := range map[string]struct {
		node       string
		conditions []metav1.Condition
		want       bool
	}{
		"the host is booting":  {"", []metav1.Condition{noNode}, false},
		"the Node is held":     {"a", []metav1.Condition{applied, held}, false},
		"the Node is released": {"a", []metav1.Condition{applied}, true},
		"the Node was deleted": {"a", []metav1.Condition{noNode}, true},
	} {
		machine := &clusterv1.Machine{}
		machine.Status.NodeRef.Name, machine.Status.Conditions = row.node, row.conditions
		NewWithT(t).Expect(isCleanedUp(decide.Input{Machine: machine}, report.Report{})).To(Equal(row.want), name)
	}
}

func TestReconcileKeepsDeclaredTaintsThatThePoolHasLost(t *testing.T) {
	g := NewWithT(t)
	m := newMember(t, metav1.Condition{Status: metav1.ConditionTrue, Reason: v1alpha1.TaintsAppliedReason})
	m.createPool()
	node := &corev1.Node{}
	g.Expect(m.workload.Get(t.Context(), client.ObjectKey{Name: m.machine.Name}, node)).To(Succeed())
	node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{Key: "admin", Effect: corev1.TaintEffectNoSchedule})
	g.Expect(m.workload.Update(t.Context(), node)).To(Succeed())
	sp := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "office"}, Spec: v1alpha1.ScheduledPoolSpec{
		MachineDeployment: "workers", NodeTaints: []v1alpha1.NodeTaint{{Key: "team", Value: "ml", Effect: "NoSchedule"}},
	}}
	g.Expect(m.Client.Create(t.Context(), sp)).To(Succeed())
	g.Expect(m.reconcileTaints()).To(ConsistOf("team=ml:NoSchedule", "admin:NoSchedule"))

	g.Expect(m.Client.Delete(t.Context(), sp)).To(Succeed())
	g.Expect(m.reconcileTaints()).To(ConsistOf("admin:NoSchedule"))
}

func TestReconcileMeasuresNoDelayIfAPoolGetsItsFirstTaintLater(t *testing.T) {
	variable := clusterv1.ClusterVariable{Name: "nodeTaints", Value: apiextensionsv1.JSON{Raw: []byte(`[{"key":"tier","effect":"NoSchedule"}]`)}}
	for wasWaiting, samples := range map[bool]uint64{true: 1, false: 0} {
		g, m := NewWithT(t), newMember(t, metav1.Condition{Status: metav1.ConditionUnknown, Reason: v1alpha1.NoNodeYetReason}, variable)
		m.createPool()
		node := &corev1.Node{}
		g.Expect(m.workload.Get(t.Context(), client.ObjectKey{Name: m.machine.Name}, node)).To(Succeed())
		node.Annotations, node.Spec.Taints = nil, nil
		g.Expect(m.workload.Update(t.Context(), node)).To(Succeed())
		if !wasWaiting {
			m.machine.Status.Conditions = nil
			g.Expect(m.Client.Status().Update(t.Context(), m.machine)).To(Succeed())
		}

		before := countTaintDelays(g)
		g.Expect(m.reconcileTaints()).To(ConsistOf("tier:NoSchedule"))
		g.Expect(countTaintDelays(g)).To(Equal(before+samples), "the taint was waiting: %t", wasWaiting)
	}
}

func TestReconcileTreatsARunningNodeAlikeIfItsFirstAttemptHasToWait(t *testing.T) {
	variable := func(name, value string) clusterv1.ClusterVariable {
		return clusterv1.ClusterVariable{Name: name, Value: apiextensionsv1.JSON{Raw: []byte(value)}}
	}
	for name, waits := range map[string]bool{"at once": false, "after a wait": true} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			m := newMember(t, metav1.Condition{}, variable("nodeTaints", `[{"key":"tier","effect":"NoSchedule"}]`), variable("holdUntilTainted", "true"))
			m.createPool()
			node, cluster := &corev1.Node{}, &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "workload"}}
			g.Expect(m.workload.Get(t.Context(), client.ObjectKey{Name: m.machine.Name}, node)).To(Succeed())
			node.Annotations, node.Spec.Taints, m.machine.Status.Conditions = nil, nil, nil
			g.Expect(m.workload.Update(t.Context(), node)).To(Succeed())
			g.Expect(m.Client.Status().Update(t.Context(), m.machine)).To(Succeed())

			before := countTaintDelays(g)
			if waits { // The reconcile of another Machine has the Cluster's only slot.
				queue := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())
				defer queue.ShutDown()
				g.Expect(m.Nodes.Source(1).Start(t.Context(), queue)).To(Succeed())
				m.Nodes.Do(t.Context(), reconcile.Request{}, cluster, func(context.Context) error {
					g.Expect(m.reconcileTaints()).To(BeEmpty())
					return nil
				})
			}
			g.Expect(m.reconcileTaints()).To(ConsistOf("tier:NoSchedule"))
			g.Expect(conditions.GetReason(m.machine, v1alpha1.NodeHeldCondition)).To(BeEmpty())
			g.Expect(countTaintDelays(g)).To(Equal(before))
		})
	}
}

func countTaintDelays(g Gomega) (count uint64) {
	families, err := metrics.Registry.Gather()
	g.Expect(err).NotTo(HaveOccurred())
	for _, family := range families {
		if family.GetName() == "caap5spot_node_taint_delay_seconds" {
			count = family.GetMetric()[0].GetHistogram().GetSampleCount()
		}
	}
	return count
}

func TestReconcileKeepsNoExecuteTaintsOffAControlPlaneNode(t *testing.T) {
	const declared = `[{"key":"team","value":"ml","effect":"NoSchedule"},{"key":"tier","effect":"NoExecute"}]`
	variable := clusterv1.ClusterVariable{Name: "nodeTaints", Value: apiextensionsv1.JSON{Raw: []byte(declared)}}
	for name, labels := range map[string]map[string]string{
		"of Cluster API": {clusterv1.MachineControlPlaneLabel: ""},
		"of Rancher": {
			"rke.cattle.io/etcd-role": "true", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "workers", clusterv1.MachineDeploymentNameLabel: "workers",
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			m := newMember(t, metav1.Condition{Status: metav1.ConditionTrue, Reason: v1alpha1.TaintsAppliedReason}, variable)
			m.createPool()
			g.Expect(m.reconcileTaints()).To(ConsistOf("team=ml:NoSchedule", "tier:NoExecute"), "a worker gets both taints")

			m.machine.Labels = labels
			m.machine.Labels[clusterv1.ClusterTopologyOwnedLabel] = ""
			g.Expect(m.Client.Update(t.Context(), m.machine)).To(Succeed())
			g.Expect(m.reconcileTaints()).To(ConsistOf("team=ml:NoSchedule"))
			g.Expect(conditions.IsTrue(m.machine, v1alpha1.NodeTaintedCondition)).To(BeTrue(), "a readiness gate must not block the control plane")
			g.Expect(conditions.GetMessage(m.machine, v1alpha1.NodeTaintedCondition)).To(HaveSuffix("Skipped: tier:NoExecute"))
		})
	}
}

// The Cluster's NoExecute taint would evict the Pods before the drain, despite their disruption budgets.
func TestReconcileKeepsTheTaintsOfAPoolThatHasLeftTheTopology(t *testing.T) {
	g := NewWithT(t)
	variable := clusterv1.ClusterVariable{Name: "nodeTaints", Value: apiextensionsv1.JSON{Raw: []byte(`[{"key":"general","effect":"NoExecute"}]`)}}
	m := newMember(t, metav1.Condition{Status: metav1.ConditionTrue, Reason: v1alpha1.TaintsAppliedReason}, variable)
	m.createPool()

	cluster := &clusterv1.Cluster{}
	g.Expect(m.Client.Get(t.Context(), client.ObjectKey{Namespace: "team", Name: "workload"}, cluster)).To(Succeed())
	cluster.Spec.Topology.Workers.MachineDeployments = nil
	g.Expect(m.Client.Update(t.Context(), cluster)).To(Succeed())

	g.Expect(m.reconcileTaints()).To(ConsistOf("team=ml:NoSchedule"))
}
