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

package override

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/pflag"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestGoalLeavesOutPausedPools(t *testing.T) {
	for name, row := range map[string]struct {
		from, to, replicas int32
		outcome            v1alpha1.Outcome
		reached            bool
	}{
		"in the grace period": {from: 3, replicas: 6},
		"during the drain":    {from: 3, replicas: 3, outcome: v1alpha1.Outcome{UnwantedHosts: &v1alpha1.Deviation{Count: 1}}},
		"stopped":             {from: 3, replicas: 3, reached: true},
		"starting":            {to: 3, replicas: 3, outcome: v1alpha1.Outcome{MissingNodes: &v1alpha1.Deviation{Count: 4}}},
		"started":             {to: 3, replicas: 3, outcome: v1alpha1.Outcome{MissingNodes: &v1alpha1.Deviation{Count: 3}}, reached: true},
	} {
		t.Run(name, func(t *testing.T) {
			var f fleetfixture.Fleet
			state, active := schedule.State{Wants: schedule.Off}, metav1.ConditionFalse
			if row.to > 0 {
				state.Wants, active = schedule.On, metav1.ConditionTrue
			}
			paused := &clusterv1.Cluster{Spec: clusterv1.ClusterSpec{Paused: new(true)}}
			target := overrideTarget{pools: []forecast.PoolChange{
				forecast.NewPoolChange(pool.Of(f.Deployment("dev", "paused", row.from)), paused, sizing.Decision{Goal: sizing.Goal{Wanted: sizing.Exactly(row.to)}}),
				{Resulting: v1alpha1.PoolSize{Replicas: &row.to}},
			}}
			sp := &v1alpha1.ScheduledPool{Status: v1alpha1.ScheduledPoolStatus{
				Pools: new(int32(2)), DesiredReplicas: &row.replicas, Outcome: &row.outcome,
				Conditions: append(f.Ready(metav1.ConditionFalse, v1alpha1.PoolSchedulePausedReason, ""), metav1.Condition{Type: v1alpha1.ScheduleActiveCondition, Status: active}),
			}}
			NewWithT(t).Expect(target.goalFor(state).reached(sp)).To(Equal(row.reached))
		})
	}
}

func TestGoalOfAStartNeedsAUsableNodeEvenIfReadyCannotShowIt(t *testing.T) {
	for reason, row := range map[string]struct {
		goal    goal
		missing *v1alpha1.Deviation
	}{
		v1alpha1.PoolSchedulePausedReason: {goal{on: true, hasPausedPools: true, pausedShortfall: 3}, &v1alpha1.Deviation{Count: 3}},
		v1alpha1.ScheduleNotFoundReason:   {goal{on: true}, nil}, // Cordoned Nodes are not missing.
	} {
		sp := &v1alpha1.ScheduledPool{Status: v1alpha1.ScheduledPoolStatus{
			Pools: new(int32(1)), ReadyNodes: new(int32(0)), Outcome: &v1alpha1.Outcome{WantedNodes: 3, MissingNodes: row.missing},
			Conditions: []metav1.Condition{
				{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionFalse, Reason: reason},
				{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionTrue},
			},
		}}
		NewWithT(t).Expect(row.goal.reached(sp)).To(BeFalse(), reason)

		sp.Status.ReadyNodes = new(int32(1))
		NewWithT(t).Expect(row.goal.reached(sp)).To(BeTrue(), reason)
	}
}

func TestGoalIsReachedWhileASharedScheduleIsMissing(t *testing.T) {
	g, started := NewWithT(t), goal{on: true}
	sm := &v1alpha1.ScheduledMachine{Status: v1alpha1.ScheduledMachineStatus{
		Outcome: &v1alpha1.Outcome{WantedNodes: 1, MissingNodes: &v1alpha1.Deviation{Count: 1}},
		Conditions: []metav1.Condition{
			{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.ScheduleNotFoundReason},
			{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionTrue},
			{Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionTrue},
		},
	}}
	g.Expect(started.reached(sm)).To(BeFalse())
	sm.Status.Outcome.MissingNodes = nil
	g.Expect(started.reached(sm)).To(BeTrue())
}

func TestGoalOfAStartIsNotReachedWhileAGateKeepsPodsOffTheNode(t *testing.T) {
	g, started := NewWithT(t), goal{on: true}
	sm := &v1alpha1.ScheduledMachine{Status: v1alpha1.ScheduledMachineStatus{
		Outcome: &v1alpha1.Outcome{WantedNodes: 1, MissingNodes: &v1alpha1.Deviation{Count: 1}},
		Verdict: v1alpha1.Verdict{Message: "The Node is gated"},
		Conditions: []metav1.Condition{
			{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionTrue},
			{Type: v1alpha1.MachineReadyCondition, Status: metav1.ConditionTrue},
			{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionTrue},
		},
	}}
	g.Expect(started.reached(sm)).To(BeFalse())
	g.Expect(describeProgress(sm)).To(Equal("The Node is gated"))

	sm.Status.Outcome.MissingNodes = nil
	g.Expect(started.reached(sm)).To(BeTrue())
}

func TestGoalOfAPoolComparesSizesWhileASharedScheduleIsMissing(t *testing.T) {
	g, stopped := NewWithT(t), goal{overridden: true, replicaLimit: 1}
	sp := &v1alpha1.ScheduledPool{Status: v1alpha1.ScheduledPoolStatus{Pools: new(int32(1)), DesiredReplicas: new(int32(3)), Conditions: []metav1.Condition{
		{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.ScheduleNotFoundReason},
		{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.OverriddenOffReason},
	}}}
	g.Expect(stopped.reached(sp)).To(BeFalse(), "in the grace period")
	sp.Status.DesiredReplicas, sp.Status.Outcome = new(int32(1)), &v1alpha1.Outcome{UnwantedHosts: &v1alpha1.Deviation{Count: 2}}
	g.Expect(stopped.reached(sp)).To(BeFalse(), "during the drain")
	sp.Status.Outcome = nil
	g.Expect(stopped.reached(sp)).To(BeTrue())
}

func TestGoalOfAStopWithKillSwitchIsReachedWithoutAMachine(t *testing.T) {
	g := NewWithT(t)
	target := officeTarget(withKillSwitch, withMachine)
	g.Expect(target.effectsOf(overrideChange{}, monday(12, 0)).goals).To(BeEmpty(), "resume waits for nothing")

	target.isBeingStopped = true
	goals := target.effectsOf(overrideChange{}, monday(12, 0)).goals
	g.Expect(goals).To(HaveLen(1))

	sm := target.Object.(*v1alpha1.ScheduledMachine)
	g.Expect(goals[0].reached(sm)).To(BeFalse())
	sm.Status.MachineRef = nil
	g.Expect(goals[0].reached(sm)).To(BeTrue())
}

func TestGoalOfAStopOfADisabledPoolIsReachedOnlyAtItsSize(t *testing.T) {
	stopped := overrideTarget{}.goalFor(schedule.State{Wants: schedule.Off, Reason: v1alpha1.StoppedWhileDisabledReason})
	for reason, want := range map[string]bool{v1alpha1.PoolAboveSizeReason: false, v1alpha1.PoolScalingDownReason: false, v1alpha1.PoolAtSizeReason: true} {
		sp := &v1alpha1.ScheduledPool{Status: v1alpha1.ScheduledPoolStatus{Conditions: []metav1.Condition{
			{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionTrue, Reason: reason},
			{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.StoppedWhileDisabledReason},
		}}}
		NewWithT(t).Expect(stopped.reached(sp)).To(Equal(want), reason)
	}
}

func TestGoalOfAStopThatEndsWithItsDrainIsReachedWithoutTheOverride(t *testing.T) {
	stopped := overrideTarget{endsWithDrain: true}.goalFor(schedule.State{Wants: schedule.Off, Reason: v1alpha1.OverriddenOffReason})
	for reason, want := range map[string]bool{v1alpha1.PoolAboveSizeReason: false, v1alpha1.PoolScalingDownReason: false, v1alpha1.PoolAtSizeReason: true} {
		sp := &v1alpha1.ScheduledPool{Status: v1alpha1.ScheduledPoolStatus{Conditions: []metav1.Condition{
			{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionTrue, Reason: reason},
			{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionFalse, Reason: v1alpha1.OutOfWindowReason},
		}}}
		NewWithT(t).Expect(stopped.reached(sp)).To(Equal(want), reason)
	}
}

func TestGoalOfAStartOfAPoolIgnoresAHostThatIsStillBeingDeleted(t *testing.T) {
	started := goal{on: true, overridden: true, replicaLimit: 3}
	for name, row := range map[string]struct {
		reason   string
		replicas int32
		missing  *v1alpha1.Deviation
		want     bool
	}{
		"the deletion is in time":    {v1alpha1.PoolScalingDownReason, 3, nil, true},
		"the deletion is overdue":    {v1alpha1.HostNotDeletedReason, 3, nil, true},
		"a Node is missing":          {v1alpha1.HostNotDeletedReason, 3, &v1alpha1.Deviation{Count: 1}, false},
		"the pool has yet to shrink": {v1alpha1.PoolScalingDownReason, 5, nil, false},
	} {
		sp := &v1alpha1.ScheduledPool{Status: v1alpha1.ScheduledPoolStatus{
			Pools: new(int32(1)), DesiredReplicas: &row.replicas, ReadyNodes: &row.replicas,
			Outcome: &v1alpha1.Outcome{WantedNodes: 3, MissingNodes: row.missing, UnwantedHosts: &v1alpha1.Deviation{Count: 1}},
			Conditions: []metav1.Condition{
				{Type: v1alpha1.ReadyCondition, Reason: row.reason},
				{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionTrue},
			},
		}}
		NewWithT(t).Expect(started.reached(sp)).To(Equal(row.want), name)
	}
}

func TestWaitForGoalsReportsEachGoalAfterTimeout(t *testing.T) {
	plugintest.LogIn(t, plugintest.ServeBatchWorker(t))
	ref := selection.Ref{Kind: kinds.ScheduledMachine, Namespace: "default", Name: "batch-worker"}
	var out strings.Builder
	management, _, err := cli.NewFactory(&pflag.FlagSet{}).ManagementReader(false)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	r := &overrideRun{management: management, messages: &out, goals: []goal{{ref: ref, on: true}, {ref: ref}}}
	err = r.waitForGoals(t.Context(), 0)
	NewWithT(t).Expect(err).To(MatchError(HavePrefix("timed out after 0s waiting until ScheduledMachine default/batch-worker is Ready")))
	NewWithT(t).Expect(out.String()).To(Equal("ScheduledMachine default/batch-worker has no Machine\n"))
}

func TestStopPrintsWhatItWaitsForOnStandardError(t *testing.T) {
	f, desk := plugintest.SleepingCluster()
	stopped := desk.DeepCopy()
	desk.Status.MachineRef = &v1alpha1.ObjectReference{Name: desk.Name}
	desk.Status.Conditions = f.Ready(metav1.ConditionFalse, v1alpha1.HostNotDeletedReason, "a budget blocks the drain")
	server := plugintest.LogInToFleet(t, f)
	var polls atomic.Int32
	server.BeforeRead = func(_ http.ResponseWriter, r *http.Request) bool {
		if strings.HasSuffix(r.URL.Path, "/scheduledmachines/desk") && polls.Add(1) == 3 {
			server.Put(stopped)
		}
		return true
	}

	out, progress, err := plugin.ExecuteLine(t, "stop desk --for 1h --wait")
	NewWithT(t).Expect(progress, err).To(Equal("  Waiting for ScheduledMachine default/desk: a budget blocks the drain\n"))
	NewWithT(t).Expect(out).To(And(HaveSuffix("\nScheduledMachine default/desk has no Machine\n"), Not(ContainSubstring("Waiting"))))
}
