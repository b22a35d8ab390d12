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
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

func TestLongerGracePeriodCancelsADrainWhateverItHasReached(t *testing.T) {
	timedOut := shutdown.Attempt{IsOver: true, LossReason: v1alpha1.DrainTimedOutReason}
	for _, whenIdle := range []bool{false, true} {
		for _, attempt := range []shutdown.Attempt{refused, {Message: "Pod team/web is stopping"}, timedOut} {
			g, f := NewWithT(t), ClosingPool(0)
			f.DrainsSucceed, f.Sources[0].WhenIdle = false, whenIdle
			f.Sources[0].State.Until = Noon.Add(12 * time.Hour)
			f.Settle()
			f.Now = Noon.Add(time.Hour)
			g.Expect(f.Settle()).To(Equal("3 a:Draining b:Draining c:Draining"))
			for i := range f.Machines {
				reportAttempt(f, i, attempt)
			}
			f.Step()

			f.Sources[0].GracePeriod = 8 * time.Hour
			g.Expect(f.Settle()).To(MatchRegexp("^3( .:(Closing|Reopening)){3}$"))
		}
	}
}

func TestLongerTimeoutKeepsAMachineWhoseDrainHasTimedOut(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(2)
	f.Sources[0].DrainTimeout = new(time.Minute)
	g.Expect(f.Settle()).To(Equal("3 a:Draining"))
	reportAttempt(f, 0, shutdown.Attempt{IsOver: true, LossReason: v1alpha1.DrainTimedOutReason})

	f.Sources[0].DrainTimeout = new(10 * time.Hour)
	g.Expect(f.Settle()).To(Equal("3 a:Draining"))
}

func TestDrainOfAnIdleNodeIsDueUntilAnEvictionIsRefused(t *testing.T) {
	g, f := NewWithT(t), ClosingPool(0)
	f.DrainsSucceed = false
	f.Settle()
	countPods(f, 0, 1, 1)
	f.Settle()
	reportAttempt(f, 0, shutdown.Attempt{Message: "a volume is attached"})
	g.Expect(f.Step().WantsDrainOf("a")).To(BeTrue())
	reportAttempt(f, 0, refused)
	g.Expect(f.Settle()).To(Equal("3 a:Closing b:Closing c:Closing"))
}

func TestEachClosingRequestsItsOwnDrain(t *testing.T) {
	for name, passWindow := range map[string]func(*Fixture){
		"the Node could not be reopened": func(f *Fixture) { f.Settle() },
		"the manager was down":           func(*Fixture) {},
	} {
		g, f := NewWithT(t), poolDrainedByManager(2)
		f.Settle()
		reportAttempt(f, 0, refused)
		f.Transition(schedule.On)
		passWindow(f)

		f.Now = f.Now.Add(10 * time.Hour)
		f.Transition(schedule.Off)
		g.Expect(f.Settle()).To(Equal("3 a:Draining"), name)
		g.Expect(shutdown.DrainOf(&f.Machines[0]).Started).To(Equal(f.Now), name)
		g.Expect(shutdown.PoolRecordOf(&f.Machines[0]).Attempt).To(BeZero(), name)
	}
}

func TestDrainKeepsItsStartWhenThePoolShrinksFurther(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(2)
	f.Sources[0].State.Until = Noon.Add(12 * time.Hour)
	f.Settle()
	reportAttempt(f, 0, refused)

	f.Now, f.Sources[0].Outside = Noon.Add(time.Hour), sizing.Exactly(0)
	f.Settle()
	reportAttempt(f, 1, drained)
	reportAttempt(f, 2, drained)
	g.Expect(f.Settle()).To(Equal("1 a:Draining b:Removing c:Removing"))
	g.Expect(shutdown.DrainOf(&f.Machines[0]).Started).To(Equal(Noon))
}

func TestDrainIsRequestedAgainAfterAPause(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(2)
	f.Settle()
	reportAttempt(f, 0, drained)
	f.Now = Noon.Add(time.Second)
	conditions.Set(f.MD, metav1.Condition{Type: clusterv1.PausedCondition, Status: metav1.ConditionFalse, LastTransitionTime: metav1.NewTime(f.Now)})
	g.Expect(f.Settle()).To(Equal("3 a:Draining"))
	g.Expect(shutdown.DrainOf(&f.Machines[0]).Started).To(Equal(f.Now))
}

func TestAnswerCountsOnlyForItsRequestAndWhileTheNodeHasItsCordon(t *testing.T) {
	for name, row := range map[string]struct {
		change func(*Fixture)
		want   string
	}{
		"nothing has changed":    {func(*Fixture) {}, "2 a:Removing"},
		"the Node is uncordoned": {func(f *Fixture) { f.Cordoned = nil }, "3 a:Draining"},
		"the request is newer":   {func(f *Fixture) { shutdown.Drain{Started: Noon.Add(time.Second)}.SetOn(&f.Machines[0].ObjectMeta) }, "3 a:Draining"},
	} {
		g, f := NewWithT(t), poolDrainedByManager(2)
		f.Cordoned = []string{"a"}
		f.Settle()
		reportAttempt(f, 0, shutdown.Attempt{IsOver: true, CordonedNode: "a"})
		f.Step()
		g.Expect(f.String()).To(Equal("3 a:Removing"))

		row.change(f)
		g.Expect(f.Settle()).To(Equal(row.want), name)
		g.Expect(shutdown.SkipsAfterOwnDrain(&f.Machines[0])).To(Equal(row.want == "2 a:Removing"), name)
	}
}

func TestClusterAPIRepeatsADrainThatItTakesOverIfTheNodeHasLostItsCordon(t *testing.T) {
	g, f := NewWithT(t), poolDrainedByManager(2)
	f.Cordoned = []string{"a"}
	f.Settle()
	reportAttempt(f, 0, shutdown.Attempt{IsOver: true, CordonedNode: "a"})
	f.Step()

	f.Cordoned, f.ClusterAPIDrains = nil, true
	g.Expect(f.Settle()).To(Equal("2 a:Removing"))
	g.Expect(shutdown.SkipsAfterOwnDrain(&f.Machines[0])).To(BeFalse())
}

func TestLossEventsHaveEachReasonAndTheLongMessage(t *testing.T) {
	f := poolDrainedByManager(2)
	f.Settle()
	reportAttempt(f, 0, shutdown.Attempt{
		IsOver: true, LossReason: v1alpha1.VolumeDetachTimedOutReason, OtherLossReasons: []string{v1alpha1.DrainTimedOutReason}, Message: "short", EventMessage: "long",
	})
	f.Step()
	o := f.Observe()
	NewWithT(t).Expect(o.LossEvents(decide.Next(o, f.Now))).To(HaveExactElements(
		status.Problem{Reason: v1alpha1.VolumeDetachTimedOutReason, Message: "long"}, status.Problem{Reason: v1alpha1.DrainTimedOutReason, Message: "long"}))
}
