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

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

const (
	pendingTaint = v1alpha1.PendingTaint + ":NoSchedule"
	// foreignTaint is on every Node of these tests, and must stay.
	foreignTaint = "other:NoSchedule"
	ciTaint      = "ci:NoSchedule"
)

var ciTaints = []v1alpha1.NodeTaint{{Key: "ci", Effect: "NoSchedule"}}

// heldMember is a new Machine without conditions, whose pool has the pending taint in its taints and declares nothing.
type heldMember struct {
	*member
	md      *clusterv1.MachineDeployment
	cluster *clusterv1.Cluster
}

func newHeldMember(t *testing.T) *heldMember {
	g := NewWithT(t)
	m := &heldMember{
		member:  newMember(t, metav1.Condition{}),
		md:      &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "workers"}},
		cluster: &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "workload"}},
	}

	m.md.Spec.ClusterName = m.cluster.Name
	g.Expect(m.Client.Create(t.Context(), m.md)).To(Succeed())

	m.edit(m.machine, func() { m.machine.Spec.Taints = []clusterv1.MachineTaint{{Key: v1alpha1.PendingTaint}} })
	m.machine.Status.Conditions = nil
	g.Expect(m.Client.Status().Update(t.Context(), m.machine)).To(Succeed())

	m.setNode(v1alpha1.PendingTaint, corev1.ConditionTrue)
	return m
}

// edit reads an object of the management cluster, calls change, and writes the object.
func (m *heldMember) edit(o client.Object, change func()) {
	g := NewWithT(m.t)
	g.Expect(m.Client.Get(m.t.Context(), client.ObjectKeyFromObject(o), o)).To(Succeed())
	change()
	g.Expect(m.Client.Update(m.t.Context(), o)).To(Succeed())
}

// setNode gives the Node the foreign taint and one more, and sets its readiness.
func (m *heldMember) setNode(taintKey string, ready corev1.ConditionStatus) {
	g := NewWithT(m.t)
	node := &corev1.Node{}
	g.Expect(m.workload.Get(m.t.Context(), client.ObjectKey{Name: m.machine.Name}, node)).To(Succeed())

	node.Annotations = map[string]string{clusterv1.LabelsFromMachineAnnotation: ""}
	node.Spec.Taints = []corev1.Taint{{Key: "other", Effect: corev1.TaintEffectNoSchedule}, {Key: taintKey, Effect: corev1.TaintEffectNoSchedule}}
	g.Expect(m.workload.Update(m.t.Context(), node)).To(Succeed())

	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: ready}}
	g.Expect(m.workload.Status().Update(m.t.Context(), node)).To(Succeed())
}

// addScheduledPool creates a ScheduledPool with ciTaints, without storing them on the pool.
func (m *heldMember) addScheduledPool(changes ...func(*v1alpha1.ScheduledPool)) *v1alpha1.ScheduledPool {
	sp := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "ci"}}
	sp.Spec = v1alpha1.ScheduledPoolSpec{ClusterName: m.cluster.Name, MachineDeployment: m.md.Name, NodeTaints: ciTaints}
	for _, change := range changes {
		change(sp)
	}
	NewWithT(m.t).Expect(m.Client.Create(m.t.Context(), sp)).To(Succeed())
	return sp
}

// store writes the taints of the ScheduledPools to the pool, as their controller does. nil removes them.
func (m *heldMember) store(stored *pool.Taints) {
	m.edit(m.md, func() {
		m.md.Annotations = map[string]string{}
		stored.SetOn(m.md.Annotations)
	})
}

func (m *heldMember) setVariable(name, value string) {
	m.edit(m.cluster, func() {
		m.cluster.Spec.Topology.Variables = []clusterv1.ClusterVariable{{Name: name, Value: apiextensionsv1.JSON{Raw: []byte(value)}}}
	})
}

func (m *heldMember) removePendingTaintFromSpec() {
	m.edit(m.machine, func() { m.machine.Spec.Taints = nil })
}

func (m *heldMember) heldMessage() string {
	return conditions.GetMessage(m.machine, v1alpha1.NodeHeldCondition)
}

func TestReconcileReleasesANewNodeAfterTheScheduledPoolOfItsPoolWasDeleted(t *testing.T) {
	g := NewWithT(t)
	m := newHeldMember(t)
	m.edit(m.cluster, func() { m.cluster.Spec.Topology = clusterv1.Topology{} })
	sp := m.addScheduledPool()
	m.store(&pool.Taints{List: ciTaints})

	g.Expect(m.Client.Delete(t.Context(), sp)).To(Succeed())
	m.store(nil)

	g.Expect(m.reconcileTaints()).To(ConsistOf(foreignTaint))
	g.Expect(conditions.IsTrue(m.machine, v1alpha1.NodeTaintedCondition)).To(BeTrue())
	g.Expect(m.heldMessage()).To(BeEmpty())
}

func TestReconcileKeepsANodeHeldWhileTaintsMayBeOnTheirWay(t *testing.T) {
	const unstored = "MachineDeployment workers lacks the taint " + ciTaint + " of ScheduledPool ci"
	for name, row := range map[string]struct {
		setup func(*heldMember)
		cause string
	}{
		"the taints of a ScheduledPool are not stored": {func(m *heldMember) { m.addScheduledPool() }, unstored},
		"that ScheduledPool is paused": {func(m *heldMember) {
			m.addScheduledPool(func(sp *v1alpha1.ScheduledPool) { sp.Annotations = map[string]string{clusterv1.PausedAnnotation: ""} })
		}, unstored},
		"that ScheduledPool is invalid": {func(m *heldMember) {
			m.addScheduledPool(func(sp *v1alpha1.ScheduledPool) {
				sp.Spec.NodeTaints = append([]v1alpha1.NodeTaint{ciTaints[0]}, v1alpha1.NodeTaint{Key: "two words"})
			})
		}, unstored},
		"the variable has taints that the manager ignores": {func(m *heldMember) {
			m.IgnoreVariable = true
			m.setVariable(variables.NodeTaints, `[{"key":"ci","effect":"NoSchedule"}]`)
		}, "the feature gate TopologyTaints is off"},
		"the pool has left the topology": {func(m *heldMember) {
			m.edit(m.cluster, func() { m.cluster.Spec.Topology.Workers.MachineDeployments = nil })
		}, "missing from the Cluster's topology"},
		"the pool is not restored yet": {func(m *heldMember) {
			NewWithT(m.t).Expect(m.Client.Delete(m.t.Context(), m.md)).To(Succeed())
		}, "pool is missing or unreadable"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			m := newHeldMember(t)
			row.setup(m)

			for range 2 {
				g.Expect(m.reconcileTaints()).To(ConsistOf(foreignTaint, pendingTaint))
				g.Expect(m.heldMessage()).To(ContainSubstring(row.cause))
			}
		})
	}
}

func TestReconcileLeavesAHeldNodeAloneUnlessAWatchedWorkerPoolAsksForTheHold(t *testing.T) {
	for name, setup := range map[string]func(*heldMember){
		"the Cluster is paused":                func(m *heldMember) { m.edit(m.cluster, func() { m.cluster.Spec.Paused = new(true) }) },
		"the pool belongs to another manager":  func(m *heldMember) { m.WatchFilterValue = "other" },
		"the bootstrap template has the taint": (*heldMember).removePendingTaintFromSpec,
		"the pool is a control plane of Rancher": func(m *heldMember) {
			m.edit(m.machine, func() { m.machine.Labels["rke.cattle.io/etcd-role"] = "true" })
		},
		"the Machine belongs to a control plane": func(m *heldMember) {
			m.edit(m.machine, func() {
				m.machine.Labels = map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.MachineControlPlaneLabel: ""}
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			m := newHeldMember(t)
			setup(m)
			m.Nodes.Requests = nil // Any connection to the workload cluster would now panic.

			g.Expect(m.reconcileTaints()).To(ConsistOf(foreignTaint, pendingTaint))
			g.Expect(m.machine.Status.Conditions).To(BeEmpty())
		})
	}
}

func TestReconcileEndsTheWaitForUnstoredTaintsIf(t *testing.T) {
	for name, row := range map[string]struct {
		change func(*heldMember)
		want   []string
	}{
		"a ScheduledPool stores its taints":   {func(m *heldMember) { m.store(&pool.Taints{List: ciTaints}) }, []string{foreignTaint, ciTaint}},
		"a ScheduledPool has only a notice":   {func(m *heldMember) { m.store(&pool.Taints{}) }, []string{foreignTaint}},
		"the variable nodeTaints is empty":    {func(m *heldMember) { m.setVariable(variables.NodeTaints, "[]") }, []string{foreignTaint}},
		"the pool no longer asks for a hold":  {(*heldMember).removePendingTaintFromSpec, []string{foreignTaint}},
		"the variable holdUntilTainted is on": {func(m *heldMember) { m.setVariable(variables.HoldUntilTainted, "true") }, []string{foreignTaint}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			m := newHeldMember(t)
			m.addScheduledPool()
			g.Expect(m.reconcileTaints()).To(ConsistOf(foreignTaint, pendingTaint))

			row.change(m)
			g.Expect(m.reconcileTaints()).To(ConsistOf(row.want))
		})
	}
}

// Cluster API can initialize the Node from a cached Machine that still has the pending taint.
func TestReconcileReleasesANodeThatGetsThePendingTaintJustAfterThePoolHasLostIt(t *testing.T) {
	g := NewWithT(t)
	m := newHeldMember(t)
	m.setNode(clusterv1.NodeUninitializedTaint.Key, corev1.ConditionTrue)
	uninitialized := m.reconcileTaints()

	m.removePendingTaintFromSpec()
	g.Expect(m.reconcileTaints()).To(Equal(uninitialized))

	m.setNode(v1alpha1.PendingTaint, corev1.ConditionTrue)
	g.Expect(m.reconcileTaints()).To(ConsistOf(foreignTaint))
	g.Expect(m.machine.Status.Conditions).To(BeEmpty())
}

// laggingCache has not received any Node yet.
type laggingCache struct{ workload.Connections }

func (laggingCache) GetNode(client.ObjectKey, string) (*corev1.Node, error) { return nil, nil }

func (laggingCache) LookupNodes(client.ObjectKey, []string) ([]corev1.Node, error) { return nil, nil }

func TestReconcileReleasesANodeThatReachesTheCacheAfterThePoolHasLostThePendingTaint(t *testing.T) {
	g := NewWithT(t)
	m := newHeldMember(t)
	current := m.Nodes.Clusters.Connections
	m.Nodes.Clusters.Connections = laggingCache{current}
	g.Expect(m.reconcileTaints()).To(ConsistOf(foreignTaint, pendingTaint))

	m.removePendingTaintFromSpec()
	g.Expect(m.reconcileTaints()).To(ConsistOf(foreignTaint, pendingTaint))

	m.Nodes.Clusters.Connections = current
	g.Expect(m.reconcileTaints()).To(ConsistOf(foreignTaint))
	g.Expect(m.machine.Status.Conditions).To(BeEmpty())
}

func TestReconcileRemovesTheConditionsOfAnUnmanagedMachineWhoseNodeWasDeleted(t *testing.T) {
	g := NewWithT(t)
	m := newHeldMember(t)
	g.Expect(m.reconcileTaints()).To(ConsistOf(foreignTaint))

	m.removePendingTaintFromSpec()
	g.Expect(m.workload.DeleteAllOf(t.Context(), &corev1.Node{})).To(Succeed())
	key := client.ObjectKeyFromObject(m.machine)
	g.Expect(m.Reconcile(t.Context(), reconcile.Request{NamespacedName: key})).Error().NotTo(HaveOccurred())
	g.Expect(m.Client.Get(t.Context(), key, m.machine)).To(Succeed())
	g.Expect(m.machine.Status.Conditions).To(BeEmpty())
}

func TestHoldRequestChangedAcceptsOnlyAChangeOfThePendingTaint(t *testing.T) {
	g := NewWithT(t)
	withTaint := func(key string) *clusterv1.Machine {
		return &clusterv1.Machine{Spec: clusterv1.MachineSpec{Taints: []clusterv1.MachineTaint{{Key: key}}}}
	}

	g.Expect(holdRequestChanged.Update(event.UpdateEvent{ObjectOld: withTaint("a"), ObjectNew: withTaint(v1alpha1.PendingTaint)})).To(BeTrue())
	g.Expect(holdRequestChanged.Update(event.UpdateEvent{ObjectOld: withTaint(v1alpha1.PendingTaint), ObjectNew: withTaint("a")})).To(BeTrue())
	g.Expect(holdRequestChanged.Update(event.UpdateEvent{ObjectOld: withTaint("a"), ObjectNew: withTaint("b")})).To(BeFalse())
}
