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

package decide_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// countPods stores counts[i] on Machine i as the number of Pods on its Node, as the controller in ../nodes does.
func countPods(f *Fixture, counts ...int32) {
	for i, count := range counts {
		state := shutdown.PoolRecordOf(&f.Machines[i])
		state.Pods, state.Example = &count, "team/job"
		state.SetOn(&f.Machines[i].ObjectMeta)
	}
}

func TestGracePeriodHoldsTheSizeUntilItsEnd(t *testing.T) {
	g, f := NewWithT(t), ClosingPool(0).WithBounds("1", "5")
	f.Sources[0].WhenIdle, f.ClusterAPIDrains = false, true
	f.Now = Noon.Add(5 * time.Hour)
	g.Expect(f.Settle()).To(Equal("3 in 3-3"), "the period starts when the transition is seen")
	f.Now = Noon
	f.Settle()
	g.Expect(f.Step().GraceEnd()).To(BeTemporally("==", Noon.Add(time.Hour)), "after the clock was set back")
	f.Now = Noon.Add(time.Hour - time.Second)
	g.Expect(f.Settle()).To(Equal("3 in 3-3"))
	f.Now = Noon.Add(time.Hour)
	g.Expect(f.Settle()).To(Equal("0 in 0-0"))
	f.Transition(schedule.On)
	g.Expect(f.Settle()).To(Equal("3 in 1-5"))
}

func TestPauseOfThePoolItselfReopensItsNodesAndKeepsItsSize(t *testing.T) {
	g, f := NewWithT(t), ClosingPool(0).WithBounds("1", "5")
	f.Settle()
	g.Expect(shutdown.PoolRecordOf(&f.Machines[0]).Stage).To(Equal(shutdown.WaitingForIdle))
	pause.Set(f.MD, pause.Record{By: "anna"})
	f.Now = Noon.Add(2 * time.Hour)
	g.Expect(f.Settle()).To(Equal("3 in 3-5 a:Reopening b:Reopening c:Reopening"))
	pause.Clear(f.MD)
	g.Expect(f.Step().GraceEnd()).To(BeTemporally("==", Noon.Add(3*time.Hour)))
}

func TestGracePeriodIsSkippedIfTheReplicasFitTheBounds(t *testing.T) {
	f := ClosingPool(0)
	f.Sources[0].Outside = Bounds(0, 4)
	NewWithT(t).Expect(f.Settle()).To(Equal("3 in 0-4"))
}

func TestIdleShutdownRemovesTheLeastBusyMachines(t *testing.T) {
	g, f := NewWithT(t), ClosingPool(1).WithBounds("1", "5")
	g.Expect(f.Settle()).To(Equal("3 in 3-3 a:Counting b:Counting c:Counting"))
	countPods(f, 9, 0, 2)
	g.Expect(f.Settle()).To(Equal("3 in 3-3 a:Reopening b:Closing c:Closing"), "a count from before the taint does not prove that b is idle")

	countPods(f, 9, 0, 2)
	f.Step()
	g.Expect(f.String()).To(Equal("3 in 3-3 a:Reopening b:Draining c:Closing"), "the drain precedes the mark")
	f.Step()
	g.Expect(f.String()).To(Equal("3 in 3-3 a:Reopening b:Removing c:Closing"), "the mark precedes the scale-down")
	g.Expect(f.Settle()).To(Equal("2 in 2-2 a:Reopening b:Removing c:Closing"))
	g.Expect(f.Step().Condition.Message).To(HaveSuffix("Machine c is waiting for Pod team/job and 1 more"))

	f.Machines[1].DeletionTimestamp = ptr.To(metav1.NewTime(f.Now))
	f.Now = Noon.Add(time.Hour)
	g.Expect(f.Settle()).To(Equal("1 in 1-1 a:Reopening c:Removing"))
	g.Expect(f.Machines[2].Annotations).To(HaveKey(clusterv1.DeleteMachineAnnotation))
}

func TestIdleShutdownEndsOnTimeWithoutPodCounts(t *testing.T) {
	f := ClosingPool(2)
	f.Settle()
	f.Now = Noon.Add(time.Hour)
	NewWithT(t).Expect(f.Settle()).To(Equal("2 a:Removing b:Reopening c:Reopening"))
}

func TestIdleShutdownRemovesAMachineWithoutANodeFirstOnceACountFindsNoPod(t *testing.T) {
	g, f := NewWithT(t), ClosingPool(2)
	f.Machines[2].Status.NodeRef.Name = ""
	g.Expect(f.Settle()).To(Equal("3 c:Closing"), "its host can have joined without a provider ID")
	countPods(f, 0, 0, 1)
	g.Expect(f.Settle()).To(And(HavePrefix("3"), ContainSubstring("c:Closing")))
	countPods(f, 0, 0, 0)
	g.Expect(f.Settle()).To(And(HavePrefix("2"), ContainSubstring("c:Removing")))
}

func TestIdleShutdownGivesANodeThatOnlyTheManagerKnowsItsGracePeriod(t *testing.T) {
	for name, tainted := range map[string]metav1.Condition{
		"without a provider ID":     {Status: metav1.ConditionFalse, Reason: v1alpha1.NoNodeYetReason},
		"with a recent provider ID": {Status: metav1.ConditionTrue, Reason: v1alpha1.TaintsAppliedReason},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := ClosingPool(2)
			f.Machines[2].Status.NodeRef.Name = ""
			tainted.Type = v1alpha1.NodeTaintedCondition
			conditions.Set(&f.Machines[2], tainted)
			g.Expect(f.Settle()).To(And(HavePrefix("3"), ContainSubstring("c:Closing")))

			f.Now = Noon.Add(time.Hour)
			g.Expect(f.Settle()).To(And(HavePrefix("2"), ContainSubstring("c:Removing")))
		})
	}
}

func TestIdleShutdownChoosesAnUnreadyNodeBeforeIdleOnes(t *testing.T) {
	for status, reason := range map[metav1.ConditionStatus]string{
		metav1.ConditionFalse: clusterv1.MachineNodeNotReadyReason, metav1.ConditionUnknown: clusterv1.MachineNodeReadyUnknownReason,
	} {
		f := ClosingPool(2)
		f.Settle()
		countPods(f, 0, 0, 9)
		conditions.Set(&f.Machines[2], metav1.Condition{Type: clusterv1.MachineNodeReadyCondition, Status: status, Reason: reason})
		NewWithT(t).Expect(f.Settle()).To(Equal("3 a:Reopening b:Reopening c:Closing"), reason)
	}
}

func TestIdleShutdownKeepsIdleMachines(t *testing.T) {
	for name, change := range map[string]func(*Fixture){
		"during a rollout":                    func(f *Fixture) { Outdate(&f.Machines[0]) },
		"after a manual scale-up":             func(f *Fixture) { *f.MD.Spec.Replicas = 4 },
		"if the count is from the last night": func(f *Fixture) { f.Transition(schedule.Off) },
	} {
		f := ClosingPool(0)
		f.Settle()
		countPods(f, 0, 0, 0)
		change(f)
		NewWithT(t).Expect(f.Settle()).To(MatchRegexp("^[34] a:Closing b:Closing c:Closing$"), name)
	}
}

func TestIdleShutdownRemovesIdleMachinesWhoseKubeletHasASuffix(t *testing.T) {
	f := ClosingPool(0)
	conditions.Set(f.MD, metav1.Condition{Type: clusterv1.RollingOutCondition, Status: metav1.ConditionTrue})
	for i := range f.Machines {
		conditions.Set(&f.Machines[i], metav1.Condition{
			Type: clusterv1.MachineUpToDateCondition, Status: metav1.ConditionFalse, Reason: clusterv1.MachineUpToDateUpdatingReason,
			Message: "* Node.status.nodeInfo.kubeletVersion v1.36.3+k0s, v1.36.3 required",
		})
	}
	f.Settle()
	countPods(f, 0, 0, 0)
	NewWithT(t).Expect(f.Settle()).To(HavePrefix("0"))
}

func TestIdleShutdownIsCancelledWithoutRemovingTheMarksOfUsers(t *testing.T) {
	for name, cancel := range map[string]func(*Fixture){
		"the window opens":        func(f *Fixture) { f.Transition(schedule.On) },
		"the schedule is deleted": func(f *Fixture) { f.Sources = nil },
		"the schedule is invalid": func(f *Fixture) { f.Sources[0].Problem = "invalid" },
	} {
		g, f := NewWithT(t), ClosingPool(0)
		f.Machines[0].Annotations = map[string]string{clusterv1.DeleteMachineAnnotation: ""}
		f.Settle()
		countPods(f, 0, 0, 1)
		f.Step()
		f.Step()
		cancel(f)
		g.Expect(f.Settle()).To(Equal("3 a:Reopening b:Reopening c:Reopening"), name)
		g.Expect(f.Machines[0].Annotations).To(HaveKey(clusterv1.DeleteMachineAnnotation), name)
		g.Expect(f.Machines[1].Annotations).NotTo(HaveKey(clusterv1.DeleteMachineAnnotation), name)
	}
}

func TestIdleShutdownTreatsAMachineThatCannotBeCountedAsBusy(t *testing.T) {
	for problem, cause := range map[string]func(*metav1.ObjectMeta){
		"the Machine is paused": func(m *metav1.ObjectMeta) { m.Annotations[clusterv1.PausedAnnotation] = "" },
		"forbidden":             shutdown.PoolRecord{Stage: shutdown.Counting, Since: Noon.Format(time.RFC3339), Problem: "forbidden"}.SetOn,
	} {
		g, f := NewWithT(t), ClosingPool(1)
		f.Settle()
		cause(&f.Machines[2].ObjectMeta)
		countPods(f, 0, 0)
		f.Now = Noon.Add(shutdown.TimeToCount)
		g.Expect(f.Step().Condition.Message).To(HaveSuffix("The Node of Machine c cannot be checked: " + problem))
		countPods(f, 0, 0)
		g.Expect(f.Settle()).To(Equal("1 a:Removing b:Removing c:Reopening"))
	}
}

func TestProtectedNodeIsChosenLast(t *testing.T) {
	for outside, want := range []string{"3 a:Closing b:Closing c:Closing", "3 a:Reopening b:Closing c:Closing"} {
		f := ClosingPool(int32(outside))
		f.Settle()
		countPods(f, 1, 5, 5)
		state := shutdown.PoolRecordOf(&f.Machines[0])
		state.Protected = true
		state.SetOn(&f.Machines[0].ObjectMeta)
		NewWithT(t).Expect(f.Settle()).To(Equal(want))
	}
}

func TestScaleDownRemovesAGatedNodeFirst(t *testing.T) {
	f := NewFixture(3, Closed(nil, sizing.Exactly(2))).WithMachines("a", "b", "c")
	for i, gated := range []metav1.ConditionStatus{"False", "Unknown", "True"} {
		conditions.Set(&f.Machines[i], metav1.Condition{Type: v1alpha1.NodeGatedCondition, Status: gated})
	}
	NewWithT(t).Expect(f.Settle()).To(Equal("2 c:Removing"))
}
