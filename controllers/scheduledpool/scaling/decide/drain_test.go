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
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// poolDrainedByManager returns a pool of the Machines a, b and c, whose window has just closed.
func poolDrainedByManager(outside int32) *Fixture {
	f := NewFixture(3, Closed(nil, sizing.Exactly(outside))).WithMachines("a", "b", "c")
	f.DrainsSucceed = false
	return f
}

// reportAttempt stores the result of a drain on Machine i, as the controller in ../nodes does.
func reportAttempt(f *Fixture, i int, attempt shutdown.Attempt) {
	state := shutdown.PoolRecordOf(&f.Machines[i])
	state.Attempt = attempt
	state.Attempt.Request = shutdown.DrainOf(&f.Machines[i]).Started
	state.SetOn(&f.Machines[i].ObjectMeta)
}

var (
	drained = shutdown.Attempt{IsOver: true}
	refused = shutdown.Attempt{IsRefused: true, Message: "Pod team/db: cannot evict pod"}
)

func TestPoolShrinksByEachMachineThatTheManagerHasDrained(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(1)
	f.Protected = []string{"a"}
	g.Expect(f.Settle()).To(Equal("3 b:Draining c:Draining"))

	reportAttempt(f, 1, shutdown.Attempt{Message: "Pod team/db: cannot evict pod"})
	reportAttempt(f, 2, drained)
	f.Step()
	g.Expect(f.String()).To(Equal("3 b:Draining c:Removing"), "the mark precedes the scale-down")
	g.Expect(f.Settle()).To(Equal("2 b:Draining c:Removing"))
	g.Expect(f.Step().Condition.Message).To(HaveSuffix("Machine b: Pod team/db: cannot evict pod"))
	g.Expect(sizing.Decide(pool.Of(f.MD).Input(f.Sources, f.Now)).PendingEdge()).To(BeEmpty(), "other readers see no missed transition")

	f.Machines = f.Machines[:2]
	reportAttempt(f, 1, drained)
	g.Expect(f.Settle()).To(Equal("1 b:Removing"))
}

func TestManagerDrainsOnlyAfterTheGracePeriodOrIfTheNodeIsIdle(t *testing.T) {
	g, f := NewWithT(t), ClosingPool(0)
	f.DrainsSucceed = false
	g.Expect(f.Settle()).To(Equal("3 a:Closing b:Closing c:Closing"))
	countPods(f, 0, 1, 1)
	g.Expect(f.Settle()).To(Equal("3 a:Draining b:Closing c:Closing"))
	reportAttempt(f, 0, drained)
	g.Expect(f.Settle()).To(Equal("2 a:Removing b:Closing c:Closing"))
	f.Now = Noon.Add(time.Hour)
	g.Expect(f.Settle()).To(Equal("2 a:Removing b:Draining c:Draining"))
}

func TestManagersDrainIsCancelled(t *testing.T) {
	for name, cancel := range map[string]func(*Fixture){
		"by the next window":     func(f *Fixture) { f.Transition(schedule.On) },
		"by a scale-up":          func(f *Fixture) { *f.MD.Spec.Replicas = 4 },
		"by a pause":             func(f *Fixture) { pause.Set(f.MD, pause.Record{By: "anna"}) },
		"by an invalid schedule": func(f *Fixture) { f.Sources[0].Problem = "unknown time zone" },
	} {
		f := poolDrainedByManager(1)
		f.Settle()
		reportAttempt(f, 0, drained)
		cancel(f)
		replicas := *f.MD.Spec.Replicas
		NewWithT(t).Expect(f.Settle()).To(Equal(fmt.Sprint(replicas, " a:Reopening b:Reopening")), name)
	}
}

func TestManagersDrainFromBeforeARestoreRemovesNoMachine(t *testing.T) {
	f := poolDrainedByManager(2)
	f.Settle()
	reportAttempt(f, 0, drained)
	f.Machines[0].CreationTimestamp = metav1.NewTime(f.Now.Add(time.Second))
	NewWithT(t).Expect(f.Settle()).To(Equal("3 a:Draining"))
}

func TestDrainedMachinesStayDuringARolloutUnlessAllAreDrained(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(0)
	Outdate(&f.Machines[0])
	f.Settle()
	reportAttempt(f, 0, drained)
	reportAttempt(f, 1, drained)
	g.Expect(f.Settle()).To(Equal("3 a:Draining b:Draining c:Draining"))
	reportAttempt(f, 2, drained)
	g.Expect(f.Settle()).To(HavePrefix("0"))
}

func TestEditedTimeoutReachesTheManagersDrainAndItsLossFailsTheWindow(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(2)
	f.Settle()
	f.Sources[0].DrainTimeout = new(time.Minute)
	f.Settle()
	g.Expect(shutdown.PoolRecordOf(&f.Machines[0]).DrainLimit).To(HaveField("Timeout.Duration", time.Minute))

	reportAttempt(f, 0, shutdown.Attempt{IsOver: true, LossReason: v1alpha1.DrainTimedOutReason, Message: "Still running (1): team/db"})
	f.Step()
	o := f.Observe()
	g.Expect(o.Failure(decide.Next(o, f.Now), f.Now)).To(And(HaveField("Reason", v1alpha1.DrainTimedOutReason), HaveField("Message", ContainSubstring("team/db"))))
}

func TestScaleDownExplainsOnlyTheDrainsThatTheManagerHasFailedToPerform(t *testing.T) {
	f := poolDrainedByManager(0)
	f.Settle()
	reportAttempt(f, 0, drained)
	reportAttempt(f, 1, shutdown.Attempt{IsOver: true, IsLeftToClusterAPI: true})
	reportAttempt(f, 2, shutdown.Attempt{IsOver: true, IsLeftToClusterAPI: true, Message: "no access"})
	f.Step()

	o := f.Observe()
	NewWithT(t).Expect(o.HandoversOfScaleDown(decide.Next(o, f.Now))).To(ConsistOf("no access"))
}

func TestFailureNamesEachMachineThatLosesPods(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(0)
	f.Settle()
	reportAttempt(f, 0, shutdown.Attempt{Message: "Pod team/db: cannot evict pod"})
	lose := func(indexes ...int) string {
		for _, i := range indexes {
			report := "The drain of Machine " + f.Machines[i].Name + " timed out. " + strings.Repeat("team/db, ", 200)
			reportAttempt(f, i, shutdown.Attempt{IsOver: true, LossReason: v1alpha1.DrainTimedOutReason, Message: report})
		}
		f.Step()

		o := f.Observe()
		step := decide.Next(o, f.Now)
		stored := o.Failure(step, f.Now)
		losses := o.Losses(step, stored, f.Now)
		losses.SetOn(f.MD)
		conditions.Set(f.MD, *stored)
		g.Expect(f.Observe().Losses(step, stored, f.Now)).To(Equal(losses), "a retry adds nothing")
		failure := pool.Of(f.MD).WindowFailure()
		g.Expect(len(failure.Message)).To(BeNumerically("<", 950), "a verdict has room for the message")
		f.Settle()
		return failure.Message
	}

	g.Expect(lose(1, 2)).To(MatchRegexp(`^The drain of Machine b timed out. team/db.* Machines with losses .*: b, c$`))
	f.Machines = f.Machines[:1]
	g.Expect(lose(0)).To(MatchRegexp(`^The drain of Machine b timed out. team/db.* Machines with losses .*: b, c, a$`))
}

func TestMachineThatOthersDeleteDuringTheManagersDrainFailsTheWindow(t *testing.T) {
	for name, row := range map[string]struct {
		attempt shutdown.Attempt
		want    OmegaMatcher
		losses  []string
	}{
		"a Pod remains": {shutdown.Attempt{Message: "Pod team/db: cannot evict pod"}, HaveField("Message", MatchRegexp("^Machine a was deleted during its drain.* team/db")), []string{"a"}},
		"it is drained": {drained, BeNil(), nil},
	} {
		f := poolDrainedByManager(2)
		f.Settle()
		reportAttempt(f, 0, row.attempt)
		f.Machines[0].DeletionTimestamp = &metav1.Time{Time: f.Now}
		o := f.Observe()
		o.SkipsInterruptedDrains = len(o.InterruptedDrains()) > 0
		step := decide.Next(o, f.Now)
		failure := o.Failure(step, f.Now)
		NewWithT(t).Expect(failure).To(row.want, name)
		NewWithT(t).Expect(o.Losses(step, failure, f.Now).Machines).To(Equal(row.losses), name)
	}
}

func TestLossOfADrainOutlastsTheNewMachinesOfARolloutUntilThePoolGrows(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(2)
	failure := func() *metav1.Condition {
		f.Settle()
		o := f.Observe()
		return o.Failure(decide.Next(o, f.Now), f.Now)
	}
	f.Settle()
	conditions.Set(f.MD, metav1.Condition{
		Type: pool.WindowFailedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.DrainTimedOutReason, LastTransitionTime: metav1.NewTime(f.Now),
	})

	f.Now = f.Now.Add(time.Second)
	f.Machines = nil
	f.WithMachines("d", "e")
	conditions.Set(&f.Machines[0], metav1.Condition{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionTrue})
	g.Expect(failure()).NotTo(BeNil())
	g.Expect(f.String()).To(Equal("2"))

	f.Transition(schedule.On)
	g.Expect(failure()).To(BeNil())
}

func TestNoDrainStartsWhileARolloutKeepsItsMachine(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(1)
	Outdate(&f.Machines[2])
	g.Expect(f.Settle()).To(Equal("3"))
	g.Expect(f.Step().Condition.Message).To(ContainSubstring("Machines are kept during the rollout"))

	f.Machines[2].Status.Conditions = nil
	g.Expect(f.Settle()).To(Equal("3 a:Draining b:Draining"))
}

func TestManagerDrainsInTheDeletionOrderOfThePool(t *testing.T) {
	for order, want := range map[clusterv1.MachineSetDeletionOrder]string{
		clusterv1.RandomMachineSetDeletionOrder: "3 a:Draining",
		clusterv1.OldestMachineSetDeletionOrder: "3 b:Draining",
		clusterv1.NewestMachineSetDeletionOrder: "3 c:Draining",
	} {
		f := poolDrainedByManager(2)
		f.MD.Spec.Deletion.Order = order
		f.Machines[0].CreationTimestamp.Time = Noon.Add(-time.Minute)
		f.Machines[1].CreationTimestamp.Time = Noon.Add(-time.Hour)
		NewWithT(t).Expect(f.Settle()).To(Equal(want), string(order))
	}
}

func TestManagerDrainsTheMachineThatAUserMarksInsteadOfItsOwnChoice(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(2)
	g.Expect(f.Settle()).To(Equal("3 a:Draining"))
	f.Machines[2].Annotations = map[string]string{clusterv1.DeleteMachineAnnotation: "yes"}
	g.Expect(f.Settle()).To(Equal("3 a:Reopening c:Draining"))

	f.Transition(schedule.On)
	f.Settle()
	g.Expect(f.Machines[2].Annotations).To(HaveKeyWithValue(clusterv1.DeleteMachineAnnotation, "yes"))
}

func TestClusterAPISkipsItsDrainOnlyAfterThatOfTheManager(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(0)
	skipsOf := func(i int) []string {
		all := f.Machines[i].Annotations
		return []string{all[clusterv1.ExcludeNodeDrainingAnnotation], all[clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation]}
	}
	f.Machines[1].Annotations = map[string]string{clusterv1.ExcludeNodeDrainingAnnotation: "anna"}
	f.Settle()
	g.Expect(skipsOf(0)).To(HaveExactElements("", ""))

	reportAttempt(f, 0, drained)
	reportAttempt(f, 1, drained)
	reportAttempt(f, 2, shutdown.Attempt{IsOver: true, IsLeftToClusterAPI: true})
	f.Step()
	g.Expect(f.String()).To(Equal("3 a:Removing b:Removing c:Removing"))
	g.Expect(skipsOf(0)).To(HaveExactElements(shutdown.AfterOwnDrain, shutdown.AfterOwnDrain))
	g.Expect(skipsOf(1)).To(HaveExactElements("anna", shutdown.AfterOwnDrain))
	g.Expect(skipsOf(2)).To(HaveExactElements("", ""))

	f.Transition(schedule.On)
	g.Expect(f.Settle()).To(Equal("3 a:Reopening b:Reopening c:Reopening"))
	g.Expect(skipsOf(0)).To(HaveExactElements("", ""))
	g.Expect(skipsOf(1)).To(HaveExactElements("anna", ""))
}

func TestPoolShrinksOnceForAllNodesThatAreEmptyAtTheirFirstAttempt(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(0)
	f.Settle()
	reportAttempt(f, 0, drained)
	g.Expect(f.Settle()).To(Equal("3 a:Removing b:Draining c:Draining"))
	reportAttempt(f, 1, drained)
	g.Expect(f.Settle()).To(Equal("3 a:Removing b:Removing c:Draining"))
	reportAttempt(f, 2, shutdown.Attempt{Message: "Pod team/db: cannot evict pod"})
	g.Expect(f.Step().Replicas).To(BeEquivalentTo(1))
}
