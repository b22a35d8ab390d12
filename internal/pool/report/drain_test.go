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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// startDrains stores what the scaler stores in the evening, if the manager drains the Nodes.
func (f *fixture) startDrains() {
	f.update()
	f.now = evening
	f.apply("0", 2)
	f.md.Annotations[sizing.GracePeriodAnnotation] = "2 since " + evening.Format(time.RFC3339)
	f.md.Annotations[sizing.SchedulesAnnotation] = `{"managerDrains":true}`
}

func TestStatusReportsHostsWhoseDrainCannotStart(t *testing.T) {
	f := newFixture(t)
	f.startDrains()
	setCondition(f.md, pool.ReplicasScheduledCondition, metav1.ConditionTrue, sizing.GracePeriodReason, "Machines are kept during the rollout")
	f.g.Expect(f.update()).To(HavePrefix("True/ScalingDown"))

	f.now = f.now.Add(time.Hour)
	f.g.Expect(f.update()).To(MatchRegexp("^False/HostNotDeleted: .*Machines are kept during the rollout"))
}

func TestStatusGivesTheRemedyWithTheFirstRefusalOfADrainWithoutATimeout(t *testing.T) {
	remedy := ContainSubstring("kubectl 5spot stop scheduledpool/office -n team --drain-timeout")
	for name, row := range map[string]struct {
		isRefused bool
		timeout   time.Duration
		want      OmegaMatcher
	}{
		"an eviction is refused":  {true, 0, remedy},
		"a Pod is stopping":       {false, 0, Not(remedy)},
		"the drain has a timeout": {true, time.Hour, Not(remedy)},
	} {
		f := newFixture(t)
		f.startDrains()
		shutdown.PoolRecord{
			Stage:      shutdown.Draining,
			DrainLimit: &shutdown.DrainLimit{Timeout: metav1.Duration{Duration: row.timeout}},
			Attempt:    shutdown.Attempt{IsRefused: row.isRefused, Message: "Pod team/db"},
		}.SetOn(&f.machines[0].ObjectMeta)
		f.g.Expect(f.update()).To(And(HavePrefix("True/ScalingDown"), row.want), name)
	}
}

func TestStatusKeepsTheLossOfADrainBesideANewMachineOfTheSameNight(t *testing.T) {
	f := newFixture(t)
	f.startDrains()
	conditions.Set(f.md, metav1.Condition{
		Type: pool.WindowFailedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.DrainTimedOutReason, LastTransitionTime: metav1.NewTime(evening),
	})
	f.now = evening.Add(time.Minute)
	f.machines[0].CreationTimestamp.Time = f.now
	f.update()
	f.g.Expect(f.sp.Status.PoolStatuses).To(ConsistOf(HaveField("LastFailedWindow", HaveField("Reason", v1alpha1.DrainTimedOutReason))))
}

func TestStatusDoesNotCountANodeThatIsBeingDrainedForAMissingOne(t *testing.T) {
	f := newFixture(t)
	f.sp.Spec.Outside.Replicas = new(int32(1))
	f.startDrains()
	f.md.Annotations[sizing.RecordAnnotation] = "1 since " + evening.Format(time.RFC3339)
	shutdown.PoolRecord{Stage: shutdown.Draining, DrainLimit: &shutdown.DrainLimit{Timeout: metav1.Duration{Duration: 2 * time.Hour}}}.SetOn(&f.machines[0].ObjectMeta)
	f.machines[1].Status.Conditions = nil
	f.update()
	f.now = f.now.Add(time.Hour)
	f.g.Expect(f.update()).To(HavePrefix("False/NodeMissing"))
}

func TestVerdictNamesTheBlockedDrainFromTheFirstRefusal(t *testing.T) {
	f := newFixture(t)
	f.startDrains()
	shutdown.PoolRecord{Stage: shutdown.Draining, Attempt: shutdown.Attempt{Message: "Pod team/web is stopping"}}.SetOn(&f.machines[0].ObjectMeta)
	f.update()
	f.g.Expect(f.sp.Status.PoolStatuses[0].Verdict.Reason).To(Equal(v1alpha1.PoolScalingDownReason))

	shutdown.PoolRecord{Stage: shutdown.Draining, Attempt: shutdown.Attempt{IsRefused: true, Message: "Pod team/db"}}.SetOn(&f.machines[1].ObjectMeta)
	f.g.Expect(f.update()).To(HavePrefix("True/ScalingDown"))
	f.g.Expect(f.sp.Status.PoolStatuses[0].Verdict).To(And(
		HaveField("Severity", v1alpha1.SeverityProgressing),
		HaveField("Reason", v1alpha1.DrainBlockedReason),
		HaveField("Message", MatchRegexp("--drain-timeout.*Machine office-1: Pod team/db")),
	))
	f.g.Expect(f.warnings).To(BeEmpty())
}

func TestStatusGivesTheRemedyAtOnceIfClusterAPIsDrainIsBlockedWithoutATimeout(t *testing.T) {
	f := newFixture(t)
	f.now = evening
	f.apply("0", 0)
	f.blockDrain(f.machines[0])
	f.g.Expect(f.update()).To(MatchRegexp("^True/ScalingDown: .*stop scheduledpool/office -n team --drain-timeout.*Cluster API is draining a deleted Machine, and the next window cannot cancel that.*default/db"))
	f.g.Expect(f.sp.Status.PoolStatuses[0].Verdict.Reason).To(Equal(v1alpha1.DrainBlockedReason))
}

func TestStatusNamesAMachineThatAUserHasRemovedDuringTheManagersDrain(t *testing.T) {
	f := newFixture(t)
	f.startDrains()
	shutdown.PoolRecord{Stage: shutdown.Draining}.SetOn(&f.machines[1].ObjectMeta)
	f.blockDrain(f.machines[0])
	f.update()
	f.g.Expect(f.sp.Status.PoolStatuses[0].Verdict.Message).To(MatchRegexp("Cluster API is draining a deleted Machine.*office-0.*default/db"))
}

func TestStatusGivesTheTimeAtWhichADrainTimesOut(t *testing.T) {
	f := newFixture(t)
	f.startDrains()
	limit := &shutdown.DrainLimit{Timeout: metav1.Duration{Duration: time.Hour}}
	shutdown.PoolRecord{Stage: shutdown.Draining, DrainLimit: limit, Attempt: shutdown.Attempt{IsRefused: true}}.SetOn(&f.machines[0].ObjectMeta)
	shutdown.Drain{Started: evening}.SetOn(&f.machines[0].ObjectMeta)
	f.update()
	f.g.Expect(f.sp.Status.PoolStatuses[0].Verdict.Message).To(ContainSubstring("Machine office-0 (times out %s)", evening.Add(time.Hour).UTC().Format(time.RFC3339)))
}

func TestStatusFollowsTheMessageOfARecordedLoss(t *testing.T) {
	f := newFixture(t)
	f.startDrains()
	for _, message := range []string{"Machine a lost Pods", "Machines a and b lost Pods"} {
		conditions.Set(f.md, metav1.Condition{
			Type: pool.WindowFailedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.DrainTimedOutReason, LastTransitionTime: metav1.NewTime(evening), Message: message,
		})
		f.update()
		f.g.Expect(f.sp.Status.PoolStatuses[0].LastFailedWindow.Message).To(Equal(message))
	}
}

func TestVerdictNamesAKeptHostAndItsNextBlockedDrain(t *testing.T) {
	f := newFixture(t)
	shutdown.MarkKept(&f.machines[0].ObjectMeta, f.machines[0], "Pod team/yesterday")
	f.update()
	f.g.Expect(f.sp.Status.PoolStatuses[0].Verdict).To(And(
		HaveField("Severity", v1alpha1.SeverityWarning), HaveField("Reason", v1alpha1.HostKeptReason), HaveField("Message", ContainSubstring("team/yesterday"))))

	f.startDrains()
	shutdown.PoolRecord{Stage: shutdown.Draining, Attempt: shutdown.Attempt{IsRefused: true, Message: "Pod team/db"}}.SetOn(&f.machines[1].ObjectMeta)
	f.update()
	f.g.Expect(f.sp.Status.PoolStatuses[0].Verdict).To(And(HaveField("Reason", v1alpha1.HostKeptReason), HaveField("Message", ContainSubstring("team/db"))))
}

func TestVerdictNamesTheBlockedDrainOfAMachineThatAUserHasScaledAway(t *testing.T) {
	f := newFixture(t)
	f.blockDrain(f.machines[0])
	f.update()
	f.g.Expect(f.sp.Status.PoolStatuses[0].Verdict.Message).To(MatchRegexp("Cluster API is draining a deleted Machine.*office-0.*default/db"))
}
