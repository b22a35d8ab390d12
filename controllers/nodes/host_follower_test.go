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
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// follower is a ScheduledMachine whose held Node gets the taints of the pool batch. The Cluster's variable, the pool's
// override and a ScheduledPool each declare one taint.
type follower struct {
	*site
	cluster *clusterv1.Cluster
	pool    *clusterv1.MachineDeployment
	machine *clusterv1.Machine
	node    *corev1.Node
}

func taintsVariable(list string) []clusterv1.ClusterVariable {
	return []clusterv1.ClusterVariable{{Name: "nodeTaints", Value: apiextensionsv1.JSON{Raw: []byte(list)}}}
}

func newFollower(t *testing.T) *follower {
	g := NewWithT(t)
	sm := onSundays()
	sm.Spec.Schedule.DaysOfWeek = []string{"tue"}
	f := &follower{cluster: &clusterv1.Cluster{}, pool: &clusterv1.MachineDeployment{}, machine: machineOf(sm, "node")}
	templates.LabelsAndTaints{Pool: "batch"}.RecordOn(&f.machine.ObjectMeta)
	f.pool.ObjectMeta = metav1.ObjectMeta{
		Namespace:   sm.Namespace,
		Name:        "batch-x7k2p",
		Labels:      map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "batch"},
		Annotations: map[string]string{"5spot.finos.org/pool-taints": `{"taints":[{"key":"team","value":"ci","effect":"NoSchedule"}]}`},
	}
	f.pool.Spec.ClusterName = sm.Spec.ClusterName
	f.site = newSite(t, sm, f.machine, f.pool)

	g.Expect(f.management.Get(t.Context(), client.ObjectKey{Namespace: sm.Namespace, Name: sm.Spec.ClusterName}, f.cluster)).To(Succeed())
	f.cluster.Spec.Topology.Variables = taintsVariable(`[{"key":"general","effect":"NoExecute"}]`)
	f.override(`[{"key":"workload","value":"batch","effect":"NoSchedule"}]`)

	f.node = f.register("node", corev1.ConditionTrue)
	f.node.Spec.Taints = []corev1.Taint{{Key: v1alpha1.PendingTaint, Effect: corev1.TaintEffectNoSchedule}}
	g.Expect(f.remote.Update(t.Context(), f.node)).To(Succeed())
	return f
}

func (f *follower) update(o client.Object) {
	NewWithT(f.t).Expect(f.management.Update(f.t.Context(), o)).To(Succeed())
}

func (f *follower) override(list string) {
	f.cluster.Spec.Topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{
		Name: "batch", Variables: clusterv1.MachineDeploymentVariables{Overrides: taintsVariable(list)},
	}}
	f.update(f.cluster)
}

// schedulePool creates a ScheduledPool that declares the taint KEY=ci:NoSchedule for each key.
func (f *follower) schedulePool(keys ...string) {
	sp := &v1alpha1.ScheduledPool{
		ObjectMeta: metav1.ObjectMeta{Namespace: f.pool.Namespace, Name: "office"},
		Spec:       v1alpha1.ScheduledPoolSpec{ClusterName: f.cluster.Name, MachineDeployment: "batch"},
	}
	for _, key := range keys {
		sp.Spec.NodeTaints = append(sp.Spec.NodeTaints, v1alpha1.NodeTaint{Key: key, Value: "ci", Effect: "NoSchedule"})
	}
	NewWithT(f.t).Expect(f.management.Create(f.t.Context(), sp)).To(Succeed())
}

// reconcileTaints returns the taints that the Node has after a reconcile.
func (f *follower) reconcileTaints() (all []string) {
	f.reconcile()
	NewWithT(f.t).Expect(f.remote.Get(f.t.Context(), client.ObjectKeyFromObject(f.node), f.node)).To(Succeed())
	for _, taint := range f.node.Spec.Taints {
		all = append(all, taint.ToString())
	}
	return all
}

const ofScheduledPool, ofOverride = "team=ci:NoSchedule", "workload=batch:NoSchedule"

func TestReconcileReleasesAFollowerWithTheTaintsOfItsPool(t *testing.T) {
	for name, row := range map[string]struct {
		change func(*follower)
		want   []string
	}{
		"both sources apply": {func(*follower) {}, []string{ofScheduledPool, ofOverride}},
		"the values of the spec win": {func(f *follower) {
			f.sm.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: "team", Value: "own", Effect: "NoSchedule"}, {Key: "workload", Value: "own", Effect: "NoSchedule"}}
			f.update(f.sm)
		}, []string{"team=own:NoSchedule", "workload=own:NoSchedule"}},
		"the value of a ScheduledPool wins over the variable": {func(f *follower) {
			f.override(`[{"key":"team","value":"variable","effect":"NoSchedule"}]`)
		}, []string{ofScheduledPool}},
		"TopologyTaints is off": {func(f *follower) { f.reconciler.IgnoreVariable = true }, []string{ofScheduledPool}},
		"TopologyTaints is turned off later": {func(f *follower) {
			f.reconcile()
			f.reconciler.IgnoreVariable = true
		}, []string{ofScheduledPool, ofOverride}},
		"the pool is outside the topology": {func(f *follower) {
			outside := f.pool.DeepCopy()
			outside.ObjectMeta = metav1.ObjectMeta{Namespace: f.pool.Namespace, Name: "batch", Annotations: f.pool.Annotations}
			NewWithT(f.t).Expect(f.management.Create(f.t.Context(), outside)).To(Succeed())
		}, []string{ofScheduledPool}},
		"the Machine records no pool": {func(f *follower) {
			f.machine.Annotations = nil
			f.update(f.machine)
		}, []string{"general:NoExecute"}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFollower(t)
			row.change(f)

			g.Expect(f.reconcileTaints()).To(ConsistOf(row.want))
			g.Expect(conditions.IsTrue(f.sm, v1alpha1.NodeTaintedCondition)).To(BeTrue())
		})
	}
}

func TestReconcileRemovesNoTaintFromAFollowerWhileThoseOfItsPoolAreUnknown(t *testing.T) {
	for name, row := range map[string]struct {
		fault func(*follower)
		cause string
	}{
		"the pool is missing": {func(f *follower) {
			NewWithT(f.t).Expect(f.management.Delete(f.t.Context(), f.pool)).To(Succeed())
		}, "Restore MachineDeployment batch"},
		"the pool is unreadable": {func(f *follower) {
			f.reconciler.Client = interceptor.NewClient(f.management.(client.WithWatch), interceptor.Funcs{
				List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
					if _, isPools := list.(*clusterv1.MachineDeploymentList); isPools {
						return errors.New("timed out")
					}
					return c.List(ctx, list, options...)
				},
			})
		}, "missing or unreadable"},
		"the pool has left the topology": {func(f *follower) {
			f.cluster.Spec.Topology.Workers.MachineDeployments = nil
			f.update(f.cluster)
		}, "missing from the Cluster's topology"},
		"the variable has a reserved key": {func(f *follower) { f.override(`[{"key":"aether.io/a","effect":"NoSchedule"}]`) }, "variable nodeTaints of MachineDeployment batch"},
		"the annotation is invalid": {func(f *follower) {
			f.pool.Annotations["5spot.finos.org/pool-taints"] = "{"
			f.update(f.pool)
		}, "annotation 5spot.finos.org/pool-taints"},
		"the pool has lost its annotation": {func(f *follower) {
			f.pool.Annotations = nil
			f.update(f.pool)
			f.schedulePool("team")
		}, "lacks the taint team=ci:NoSchedule of ScheduledPool office"},
		"the pool has not stored a new taint yet": {func(f *follower) { f.schedulePool("team", "new") }, "lacks the taint new=ci:NoSchedule of ScheduledPool office"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			held := newFollower(t)
			row.fault(held)
			g.Expect(held.reconcileTaints()).To(ContainElement(HavePrefix(v1alpha1.PendingTaint)))
			g.Expect(conditions.GetMessage(held.sm, v1alpha1.NodeHeldCondition)).To(ContainSubstring(row.cause))

			inUse := newFollower(t)
			inUse.reconcile()
			row.fault(inUse)
			g.Expect(inUse.reconcileTaints()).To(ConsistOf(ofScheduledPool, ofOverride))
		})
	}
}

func TestReconcileKeepsMoreTaintsThanTheStatusCanListWhileThePoolIsMissing(t *testing.T) {
	g := NewWithT(t)
	f := newFollower(t)
	for i := range taints.MaxTaints {
		f.sm.Spec.NodeTaints = append(f.sm.Spec.NodeTaints, v1alpha1.NodeTaint{Key: fmt.Sprint("own-", i), Effect: "NoSchedule"})
	}
	f.update(f.sm)
	f.reconcile()

	g.Expect(f.management.Delete(t.Context(), f.pool)).To(Succeed())
	g.Expect(f.reconcileTaints()).To(ContainElements(ofScheduledPool, ofOverride))
	g.Expect(f.sm.Status.AppliedNodeTaints).To(HaveLen(taints.MaxTaints))
}

func TestReconcileWaitsWithoutAConflictUntilClusterAPIHasOverriddenACopiedTaint(t *testing.T) {
	g := NewWithT(t)
	f := newFollower(t)
	f.machine.Spec.Taints = []clusterv1.MachineTaint{{Key: "tenant", Value: "pool", Effect: "NoSchedule"}}
	f.update(f.machine)
	f.node.Annotations = map[string]string{taints.MachineTaintsAnnotation: "tenant:NoSchedule"}
	f.node.Spec.Taints = []corev1.Taint{{Key: "tenant", Value: "pool", Effect: "NoSchedule"}}
	g.Expect(f.remote.Update(t.Context(), f.node)).To(Succeed())
	f.sm.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: "tenant", Value: "own", Effect: "NoSchedule"}}
	f.update(f.sm)

	f.reconcile()
	g.Expect(conditions.IsTrue(f.sm, v1alpha1.TaintOwnershipConflictCondition)).To(BeTrue(), "a user has added the taint to the Machine")

	templates.LabelsAndTaints{Taints: f.machine.Spec.Taints}.RecordOn(&f.machine.ObjectMeta)
	f.update(f.machine)
	g.Expect(f.reconcileTaints()).To(ContainElement("tenant=pool:NoSchedule"))
	g.Expect(conditions.IsFalse(f.sm, v1alpha1.TaintOwnershipConflictCondition)).To(BeTrue())
	g.Expect(conditions.GetReason(f.sm, v1alpha1.NodeTaintedCondition)).To(Equal(v1alpha1.TaintsNotObservedReason))
}

func TestReconcileHoldsAFollowerUntilClusterAPIHasWrittenItsNode(t *testing.T) {
	for name, propagated := range map[string][]corev1.Taint{
		"Cluster API propagates taints": {{Key: "gpu", Effect: "NoSchedule"}},
		"its feature gate is off":       nil,
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFollower(t)
			f.machine.Spec.Taints = []clusterv1.MachineTaint{{Key: "gpu", Effect: "NoSchedule"}}
			templates.LabelsAndTaints{Pool: "batch", Taints: f.machine.Spec.Taints}.RecordOn(&f.machine.ObjectMeta)
			f.update(f.machine)

			g.Expect(f.reconcileTaints()).To(ContainElement(HavePrefix(v1alpha1.PendingTaint)))
			g.Expect(conditions.GetMessage(f.sm, v1alpha1.NodeHeldCondition)).To(ContainSubstring("until Cluster API has applied the Machine's spec.taints"))

			metav1.SetMetaDataAnnotation(&f.node.ObjectMeta, clusterv1.LabelsFromMachineAnnotation, "")
			f.node.Spec.Taints = append(f.node.Spec.Taints, propagated...)
			g.Expect(f.remote.Update(t.Context(), f.node)).To(Succeed())

			g.Expect(f.reconcileTaints()).NotTo(ContainElement(HavePrefix(v1alpha1.PendingTaint)))
			g.Expect(f.node.Spec.Taints).To(HaveLen(2 + len(propagated)))
			g.Expect(conditions.Has(f.sm, v1alpha1.NodeHeldCondition)).To(BeFalse())
		})
	}
}
