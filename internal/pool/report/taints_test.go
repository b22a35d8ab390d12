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

package report

import (
	"errors"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

func TestTaintConditionsReportAMachinePoolWithoutMachines(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(errors.Join(clusterv1.AddToScheme(scheme), v1alpha1.AddToScheme(scheme))).To(Succeed())
	sp, mp := &v1alpha1.ScheduledPool{ObjectMeta: named("ci")}, &clusterv1.MachinePool{ObjectMeta: named("group")}
	sp.Spec.MachinePool, sp.Spec.NodeTaints = mp.Name, []v1alpha1.NodeTaint{{Key: "ci", Effect: "NoSchedule"}}
	mp.Status.NodeRefs = []corev1.ObjectReference{{Name: "node"}}
	seen := Observation{PoolObjects: inputs.PoolObjects{ScheduledPool: sp}, pools: []observedPool{{Pool: pool.Of(mp)}}}
	g.Expect(seen.pools[0].observeTaints(t.Context(), fake.NewClientBuilder().WithScheme(scheme).WithObjects(sp).Build(), time.Now())).To(Succeed())

	setTaintConditions(seen.ScheduledPool, taintedCondition(seen))
	g.Expect(withTaints(newReady(metav1.ConditionTrue, v1alpha1.PoolAtSizeReason, ""), taintedCondition(seen)).Status).To(Equal(metav1.ConditionFalse))
	g.Expect(conditions.GetMessage(sp, v1alpha1.NodeTaintedCondition)).To(HavePrefix("MachinePool group: its Nodes are not tainted"))
}

// withTaint gives the ScheduledPool a taint that has reached the pool and all Nodes.
func (f *fixture) withTaint() *fixture {
	f.sp.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: "team", Value: "ci", Effect: "NoSchedule"}}
	f.storeTaints(f.sp)
	for _, m := range f.machines {
		m.Status.NodeRef.Name = m.Name
		setCondition(m, v1alpha1.NodeTaintedCondition, metav1.ConditionTrue, v1alpha1.TaintsAppliedReason, "")
		f.nodes = append(f.nodes, corev1.Node{
			ObjectMeta: metav1.ObjectMeta{Name: m.Name, Annotations: map[string]string{v1alpha1.AppliedTaintsAnnotation: taints.EncodeRecord(f.sp.Spec.NodeTaints)}},
			Spec:       corev1.NodeSpec{Taints: []corev1.Taint{{Key: "team", Value: "ci", Effect: "NoSchedule"}}},
		})
	}
	return f
}

// storeTaints stores the taints of the given schedules on the MachineDeployment, as the pooltaints controller does.
func (f *fixture) storeTaints(schedules ...*v1alpha1.ScheduledPool) *pool.Taints {
	d := pool.Of(f.md).DecideTaints(schedules, f.now, time.Minute)
	d.SetOn(f.md.Annotations)
	return d.Taints
}

// tainted computes the status, and returns NodeTainted as "Status/Reason: Message", or "" if it is absent.
func (f *fixture) tainted() string {
	f.update()
	if c := conditions.Get(f.sp, v1alpha1.NodeTaintedCondition); c != nil {
		return fmt.Sprintf("%s/%s: %s", c.Status, c.Reason, c.Message)
	}
	return ""
}

func TestTaintConditionsWaitForEveryReadyNode(t *testing.T) {
	for reason, is := range map[string]metav1.ConditionStatus{v1alpha1.NoNodeYetReason: metav1.ConditionUnknown, v1alpha1.NodeNotReadyReason: metav1.ConditionFalse} {
		f := newFixture(t).withTaint()
		setCondition(f.machines[0], v1alpha1.NodeTaintedCondition, is, reason, "")
		f.g.Expect(f.tainted()).To(HavePrefix("True/Applied"), reason)
		setCondition(f.machines[0], clusterv1.MachineNodeReadyCondition, metav1.ConditionTrue, clusterv1.MachineNodeReadyReason, "")
		f.g.Expect(f.tainted()).To(MatchRegexp("^Unknown/TaintsNotObserved: .* Machine office-0"), reason)
	}
}

func TestTaintConditionsReportAValueThatAnotherScheduledPoolBlocks(t *testing.T) {
	for reason, block := range map[string]func(*v1alpha1.ScheduledPool){
		v1alpha1.PoolSchedulePausedReason: func(sp *v1alpha1.ScheduledPool) { sp.Annotations = map[string]string{clusterv1.PausedAnnotation: ""} },
		v1alpha1.InvalidTaintsReason:      func(sp *v1alpha1.ScheduledPool) { sp.Spec.NodeTaints[0].Key = "not a key" },
	} {
		f := newFixture(t).withTaint()
		other := &v1alpha1.ScheduledPool{ObjectMeta: named("other"), Spec: *f.sp.Spec.DeepCopy()}
		block(other)
		f.others = append(f.others, other)
		f.g.Expect(f.tainted()).To(HavePrefix("True/Applied"), reason)

		f.sp.Spec.NodeTaints[0].Value = "batch"
		f.g.Expect(f.storeTaints(f.sp, other).List).To(ConsistOf(HaveField("Value", "ci")))
		f.g.Expect(f.tainted()).To(MatchRegexp("^False/%s: .* team:NoSchedule keeps its previous value because ScheduledPool other", reason))
	}
}

func TestTaintConditionsAnnounceTheRemovalOfTheLastTaint(t *testing.T) {
	f := newFixture(t).withTaint()
	f.sp.Spec.NodeTaints = nil
	f.storeTaints(f.sp)
	f.g.Expect(f.tainted()).To(MatchRegexp("^True/Settling: .* removed at 2026-12-21T08:01:00Z"))
	var events []string
	EmitEvents(f.sp, f.sp, func(_, reason, _ string) { events = append(events, reason) })
	f.g.Expect(events).To(ConsistOf(v1alpha1.PoolSettlingReason))

	f.now = f.now.Add(time.Minute)
	f.storeTaints(f.sp)
	f.g.Expect(f.tainted()).To(BeEmpty())
}

func TestTaintConditionsWaitUntilAnEditHasReachedEveryNode(t *testing.T) {
	f := newFixture(t).withTaint()
	f.sp.Spec.NodeTaints[0].Value = "batch"
	f.storeTaints(f.sp)
	for _, node := range f.nodes {
		f.g.Expect(f.tainted()).To(HavePrefix("Unknown/TaintsNotObserved"))
		f.g.Expect(f.requeueAfter).To(Equal(taintsRetry))
		node.Spec.Taints[0].Value = "batch"
	}
	f.g.Expect(f.tainted()).To(HavePrefix("True/Applied"))

	f.nodes[0].Annotations[v1alpha1.AppliedTaintsAnnotation] = taints.EncodeRecord([]v1alpha1.NodeTaint{{Key: "removed", Effect: "NoSchedule"}})
	f.g.Expect(f.tainted()).To(HavePrefix("Unknown/TaintsNotObserved"))
}

func TestTaintConditionsKeepTheirResultForUnreadableNodesUntilAnEdit(t *testing.T) {
	f := newFixture(t).withTaint()
	f.update()
	f.disconnected = true
	f.g.Expect(f.tainted()).To(HavePrefix("True/Applied"))
	f.sp.Generation++
	f.g.Expect(f.tainted()).To(HavePrefix("Unknown/TaintsNotObserved"))
}
