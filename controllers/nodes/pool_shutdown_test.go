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
	"syscall"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// undeclared is a pool that declares no taints.
func undeclared(o *owned) {
	o.createPool()
	o.declare = func(...string) {}
}

func TestCancelledShutdownLeavesNothingOnTheMachineOfAPool(t *testing.T) {
	o := newOwned(t, undeclared)
	for _, stage := range []shutdown.Stage{shutdown.Notified, shutdown.WaitingForIdle, shutdown.Draining, shutdown.Reopening} {
		o.enter(stage)
	}

	o.g.Expect(o.settle()).To(And(HaveField("Spec.Unschedulable", false), HaveField("Spec.Taints", HaveLen(1)), HaveField("Annotations", BeEmpty())))
	o.g.Expect(o.machine).To(And(HaveField("Annotations", BeEmpty()), HaveField("Status.Conditions", BeEmpty())))
}

func TestShutdownOfAnOrphanedMachineIsCancelled(t *testing.T) {
	for _, stage := range []shutdown.Stage{shutdown.Notified, shutdown.WaitingForIdle, shutdown.Draining} {
		o := newOwned(t, owners["ScheduledMachine"])
		o.enter(stage)
		o.edit(o.sm, func() { o.sm.Finalizers = []string{"example.com/keep"} })
		o.g.Expect(o.Client.Delete(t.Context(), o.sm)).To(Succeed())
		o.edit(o.machine, func() {
			o.machine.OwnerReferences = nil
			o.machine.Labels = map[string]string{v1alpha1.ScheduledMachineLabel: o.sm.Name}
		})
		o.g.Expect(o.settle().Spec.Unschedulable).To(BeFalse(), "another finalizer keeps the ScheduledMachine")

		o.edit(o.sm, func() { o.sm.Finalizers = nil })
		o.g.Expect(fixtures.TaintKeys(o.settle())).To(ConsistOf("team", adminTaint), string(stage))
		o.g.Expect(shutdown.DrainOf(o.machine)).To(BeZero())
	}
}

func TestNodeThatWasLeftBehindIsReopenedForAMachineWithoutAnOwner(t *testing.T) {
	o := newOwned(t, func(o *owned) { o.declare = func(...string) {} })
	o.editNode(taints.CloseLeftBehind)
	o.g.Expect(fixtures.TaintKeys(o.settle())).To(ConsistOf(adminTaint))
}

func TestPodsAreCountedOnANodeThatClusterAPIHasNotLinked(t *testing.T) {
	for name, row := range map[string]struct {
		node, providerID string
		want             int32
	}{
		"the Node has no provider ID":           {"worker", "", 1},
		"the Node has just got its provider ID": {"ip-192-0-2-1", "host://2", 1},
		"the host has not joined":               {"other", "", 0},
	} {
		t.Run(name, func(t *testing.T) {
			node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: row.node}, Spec: corev1.NodeSpec{ProviderID: row.providerID}}
			o := newOwned(t, undeclared, node, podOn(row.node, "build"))
			o.edit(o.machine, func() { o.machine.Spec.ProviderID = row.providerID })
			o.machine.Status.NodeRef.Name = ""
			o.g.Expect(o.Client.Status().Update(t.Context(), o.machine)).To(Succeed())
			o.enter(shutdown.WaitingForIdle)

			o.clock.SetTime(atHour(19))
			pods, _, problem := o.work()
			o.g.Expect(pods).To(HaveValue(Equal(row.want)), problem)
		})
	}
}

func TestCountForAChoiceReportsWhatADrainWouldDo(t *testing.T) {
	o := newOwned(t, undeclared, podOn("a", "build"))
	o.enter(shutdown.Counting)
	o.g.Expect(shutdown.PoolRecordOf(o.machine)).To(And(
		HaveField("Pods", HaveValue(BeEquivalentTo(1))), HaveField("Effect", eviction.LosesWork), HaveField("Effects", eviction.Tally{LosesWork: 1})))
}

func TestLostCordonIsRestoredOnlyAfterTheAnswerOfTheDrainIsWithdrawn(t *testing.T) {
	o := newOwned(t, undeclared)
	o.enter(shutdown.Draining)
	answer := func(attempt shutdown.Attempt) {
		o.edit(o.machine, func() { shutdown.PoolRecord{Stage: shutdown.Draining, Attempt: attempt}.SetOn(&o.machine.ObjectMeta) })
	}

	answer(shutdown.Attempt{IsOver: true, CordonedNode: "a"})
	o.editNode(func(n *corev1.Node) { n.Spec.Unschedulable = false })
	o.g.Expect(o.settle().Spec.Unschedulable).To(BeFalse())
	answer(shutdown.Attempt{})
	o.g.Expect(o.settle().Spec.Unschedulable).To(BeTrue())
}

func TestHasShutdownStepOnlyWhileAVolumeKeepsPodsThatOutlastedTheDrain(t *testing.T) {
	const waiting = clusterv1.MachineDeletingWaitingForVolumeDetachReason
	for name, row := range map[string]struct {
		state shutdown.PoolRecord
		step  string
		want  bool
	}{
		"Pods may remain":           {shutdown.PoolRecord{TimedOut: "Pod jobs/build"}, waiting, true},
		"the Pods have stopped":     {shutdown.PoolRecord{TimedOut: "Pod jobs/build", Pods: new(int32(0))}, waiting, false},
		"the drain ended in time":   {shutdown.PoolRecord{}, waiting, false},
		"the host is being deleted": {shutdown.PoolRecord{TimedOut: "Pod jobs/build"}, clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason, false},
	} {
		machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{DeletionTimestamp: new(metav1.Unix(1, 0))}}
		machine.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineDeletingCondition, Reason: row.step}}
		row.state.Stage = shutdown.Removing
		row.state.SetOn(&machine.ObjectMeta)
		NewWithT(t).Expect(new(Reconciler).hasShutdownStep(machine)).To(Equal(row.want), name)
	}
}

func TestFailedCountReportsWhetherTheWholeClusterIsUnreachable(t *testing.T) {
	for answer, isUnreachable := range map[error]bool{syscall.ECONNREFUSED: true, apierrors.NewBadRequest("rejected"): false} {
		o := newOwned(t, undeclared, podOn("a", "build"))
		workloadtest.Connect(&o.Nodes.Nodes, client.ObjectKeyFromObject(o.cluster), interceptor.NewClient(o.remote.(client.WithWatch), interceptor.Funcs{
			List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
				if _, isPods := list.(*corev1.PodList); isPods {
					return answer
				}
				return c.List(ctx, list, options...)
			},
		}))
		o.edit(o.machine, func() { shutdown.PoolRecord{Stage: shutdown.Counting}.SetOn(&o.machine.ObjectMeta) })

		_, err := o.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(o.machine)})
		o.g.Expect(err).To(MatchError(answer))
		o.g.Expect(o.Client.Get(t.Context(), client.ObjectKeyFromObject(o.machine), o.machine)).To(Succeed())
		o.g.Expect(shutdown.PoolRecordOf(o.machine)).To(And(HaveField("Problem", Not(BeEmpty())), HaveField("IsUnreachable", isUnreachable)))
	}
}
