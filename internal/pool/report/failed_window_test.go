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
	"context"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

const day = 24 * time.Hour

// observeAt updates the status at a time after the first morning, and returns the verdict.
func (f *fixture) observeAt(elapsed time.Duration, replicas, ready int32) string {
	f.now = morning.Add(elapsed)
	f.apply(fmt.Sprint(replicas), replicas)
	f.setReadyMachines(ready)
	for _, m := range f.machines {
		m.Status.NodeRef.Name = m.Name
	}
	f.update()
	return f.verdict()
}

// missFirstWindow leaves the pool with one of its two Nodes until after the deadline.
func (f *fixture) missFirstWindow() {
	f.observeAt(0, 2, 0)
	f.g.Expect(f.observeAt(time.Hour, 2, 1)).To(Equal("Problem/NodeMissing"))
}

// pauseAnotherSchedule adds a second, paused ScheduledPool. That stops the pool from scaling, while the status of f.sp
// is still updated.
func (f *fixture) pauseAnotherSchedule() {
	other := f.sp.DeepCopy()
	other.Name = "other"
	pause.Set(other, pause.Record{By: "anna"})
	f.others = append(f.others, other)
}

func (f *fixture) stop() {
	f.others = append(f.others, &v1alpha1.ScheduleOverride{
		ObjectMeta: named(inputs.OverrideKey(f.sp).Name),
		Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: metav1.NewTime(evening)},
	})
}

func TestVerdictWarnsFromTheEndOfAFailedWindowUntilTheNextOneHasItsNodes(t *testing.T) {
	f := newFixture(t)
	setCondition(f.md, pool.ScheduleAtRiskCondition, metav1.ConditionTrue, pool.NoDrainTimeoutReason, "a lesser warning")
	f.missFirstWindow()
	for _, elapsed := range []time.Duration{10 * time.Hour, 20 * time.Hour} {
		f.g.Expect(f.observeAt(elapsed, 0, 0)).To(Equal("Warning/LastWindowFailed"))
	}
	f.g.Expect(f.sp.Status.PoolStatuses[0].LastFailedWindow).To(And(
		HaveField("Time.Time", morning), HaveField("Reason", v1alpha1.NodeMissingReason), HaveField("Message", HavePrefix("1 of 2 Nodes are Ready"))))
	f.g.Expect(f.sp.Status.Verdict.Message).To(HavePrefix("MachineDeployment office: The last window failed at 2026-12-21T08:00:00Z: 1 of 2"))
	f.g.Expect(conditions.IsTrue(f.sp, v1alpha1.ReadyCondition)).To(BeTrue())
	f.g.Expect(conditions.Has(f.sp, v1alpha1.StalledCondition)).To(BeFalse())

	f.md.Status.Conditions = nil
	f.g.Expect(f.observeAt(day, 2, 1)).To(Equal("Warning/LastWindowFailed"))
	f.g.Expect(f.sp.Status.Verdict.Message).To(ContainSubstring(". Starting again: 1 of 2 Nodes are Ready"))
	f.disconnected = true
	f.g.Expect(f.observeAt(day+time.Minute, 2, 2)).To(Equal("Warning/LastWindowFailed"))
	f.disconnected = false
	f.g.Expect(f.observeAt(day+time.Minute, 2, 2)).To(Equal("OK/AtDesiredSize"))
	f.g.Expect(f.sp.Status.PoolStatuses[0].LastFailedWindow).To(BeNil())
}

func TestFailedWindowEndsWithANewNodeBesideAnOldCordon(t *testing.T) {
	f := newFixture(t)
	*f.sp.Spec.Outside.Replicas = 1
	f.missFirstWindow()
	f.observeAt(10*time.Hour, 1, 1)
	f.cordon(0, "office-0")
	f.g.Expect(f.observeAt(day, 2, 1)).To(Equal("Warning/LastWindowFailed"))
	f.g.Expect(f.observeAt(day+time.Minute, 2, 2)).To(Equal("Progressing/NodeCordoned"))
}

func TestVerdictKeepsAFailedWindowThroughAPauseAndAnOutage(t *testing.T) {
	f := newFixture(t)
	f.missFirstWindow()
	f.observeAt(10*time.Hour, 0, 0)
	f.pauseAnotherSchedule()
	f.g.Expect(f.observeAt(11*time.Hour, 0, 0)).To(Equal("Warning/LastWindowFailed"))

	f.cluster.Status.Initialization = clusterv1.ClusterInitializationStatus{InfrastructureProvisioned: new(true), ControlPlaneInitialized: new(true)}
	f.outage = "connection refused"
	f.g.Expect(f.observeAt(12*time.Hour, 0, 0)).To(Equal("Unknown/ClusterUnreachable"))
	f.g.Expect(f.sp.Status.Verdict.Message).To(ContainSubstring("connection refused. The last window failed"))
}

func TestVerdictForgetsAFailedWindowWhenAUserStopsThePoolButShowsALaterLoss(t *testing.T) {
	f := newFixture(t)
	f.missFirstWindow()
	f.g.Expect(f.observeAt(11*time.Hour, 0, 0)).To(Equal("Warning/LastWindowFailed"))
	f.sp.Spec.Schedule.Enabled = new(false)
	f.sp.Spec.Schedule.WhenDisabled = v1alpha1.WhenDisabledStop
	f.update()
	f.g.Expect(f.verdict()).To(HavePrefix("OK"))

	decided, err := (&schedules.Evaluator{Reader: f.client(), Now: f.now}).Decide(context.Background(), pool.Of(f.md))
	f.g.Expect(err).NotTo(HaveOccurred())
	f.md.Annotations = decided.Annotations()
	setCondition(f.md, pool.WindowFailedCondition, metav1.ConditionTrue, v1alpha1.VolumeDetachTimedOutReason, "")
	f.update()
	f.g.Expect(f.verdict()).To(Equal("Warning/VolumeDetachTimedOut"))
}

func TestEachFailedWindowEmitsOneWarning(t *testing.T) {
	f := newFixture(t)
	for _, opening := range []time.Duration{0, day} {
		f.observeAt(opening, 2, 0)
		f.observeAt(opening+time.Hour, 2, 1)
		f.warnings = nil
		f.observeAt(opening+10*time.Hour, 0, 0)
		f.observeAt(opening+20*time.Hour, 0, 0)
		f.g.Expect(f.warnings).To(ConsistOf(v1alpha1.LastWindowFailedReason))
	}
}

func TestStatusRemembersAWindowOnlyIfItEndsWithOverdueNodes(t *testing.T) {
	for name, row := range map[string]struct {
		run    func(*fixture)
		failed bool
	}{
		"a user stops a normal start": {func(f *fixture) {
			f.observeAt(0, 2, 0)
			f.stop()
			f.observeAt(5*time.Minute, 2, 0)
		}, false},
		"a user cancels a Booking during a normal start": {func(f *fixture) {
			f.sp.Spec.Schedule = v1alpha1.Schedule{OnDemand: true}
			f.others = append(f.others, &v1alpha1.Booking{ObjectMeta: named("job"), Spec: v1alpha1.BookingSpec{ClusterName: "fleet", Until: metav1.NewTime(evening)}})
			f.g.Expect(f.observeAt(0, 2, 0)).To(Equal("Progressing/ScalingUp"))
			f.others = nil
			f.observeAt(5*time.Minute, 2, 0)
		}, false},
		"a user stops an overdue start": {func(f *fixture) {
			f.missFirstWindow()
			f.stop()
			f.observeAt(2*time.Hour, 0, 0)
		}, true},
		"a user empties the pool after an overdue start": {func(f *fixture) {
			f.missFirstWindow()
			f.apply("2", 0)
			f.update()
		}, true},
		"a pause skips the window": {func(f *fixture) {
			f.pauseAnotherSchedule()
			f.observeAt(0, 0, 0)
			f.observeAt(time.Hour, 0, 0)
		}, false},
		"a pause holds a pool whose start has failed": {func(f *fixture) {
			f.missFirstWindow()
			f.pauseAnotherSchedule()
			f.observeAt(10*time.Hour, 2, 1)
		}, true},
		"the provider recovers during a pause of the schedule": {func(f *fixture) {
			f.startWithProviderError()
			pause.Set(f.sp, pause.Record{By: "anna"})
			f.setReadyMachines(2)
			seen, err := f.observer().Observe(context.Background(), f.client(), f.sp, f.now)
			f.g.Expect(err).NotTo(HaveOccurred())
			ComputePausedStatus(seen, f.now)
			pause.Clear(f.sp)
		}, false},
		"the Nodes arrive late": {func(f *fixture) {
			f.missFirstWindow()
			f.observeAt(2*time.Hour, 2, 2)
		}, false},
		"a Node is lost after the start": {func(f *fixture) {
			f.observeAt(0, 2, 2)
			f.observeAt(time.Hour, 2, 1)
			f.observeAt(2*time.Hour, 2, 1)
		}, true},
		"a user cordons the usable Nodes": {func(f *fixture) {
			f.keptObserver = f.newObserver()
			f.observeAt(0, 2, 2)
			f.cordon(0, "office-0", "office-1")
			f.observeAt(time.Hour, 2, 2)
			f.g.Expect(f.observeAt(2*time.Hour, 2, 2)).To(Equal("Progressing/NodeCordoned"))
			f.g.Expect(conditions.Has(f.sp, v1alpha1.StalledCondition)).To(BeFalse())
		}, false},
		"a Node reboots during a long cordon": {func(f *fixture) {
			f.keptObserver = f.newObserver()
			f.observeAt(0, 2, 2)
			f.cordon(0, "office-0", "office-1")
			f.observeAt(time.Hour, 2, 2)
			f.observeAt(2*time.Hour, 2, 1)
			f.g.Expect(f.sp.Status.Outcome.MissingNodes.Overdue).To(BeFalse())
			f.observeAt(2*time.Hour+20*time.Minute, 2, 1)
			f.g.Expect(f.sp.Status.Outcome.MissingNodes.Overdue).To(BeTrue())
			f.observeAt(3*time.Hour, 2, 2)
		}, false},
		"one Node is cordoned, and the other is lost": {func(f *fixture) {
			f.keptObserver = f.newObserver()
			f.observeAt(0, 2, 2)
			f.cordon(0, "office-0", "office-1")
			f.observeAt(time.Hour, 2, 1)
			f.observeAt(2*time.Hour, 2, 1)
		}, true},
		"the Nodes join with a cordon": {func(f *fixture) {
			f.keptObserver = f.newObserver()
			f.observeAt(0, 2, 0)
			f.cordon(5*time.Minute, "office-0", "office-1")
			f.observeAt(5*time.Minute, 2, 2)
			f.observeAt(time.Hour, 2, 2)
		}, true},
		"a new schedule finds cordoned Nodes": {func(f *fixture) {
			f.cordon(0, "office-0", "office-1")
			f.observeAt(time.Hour, 2, 2)
			f.g.Expect(f.observeAt(2*time.Hour, 2, 2)).To(Equal("Progressing/NodeCordoned"))
		}, false},
		"a slow early start adds a Node to a cordoned one": {func(f *fixture) {
			f.sp.Spec.StartEarly = "45m"
			*f.sp.Spec.Outside.Replicas = 1
			f.cordon(-day, "office-0")
			f.observeAt(-45*time.Minute, 2, 1)
			f.g.Expect(f.observeAt(-time.Minute, 2, 1)).To(Equal("Progressing/ScalingUp"))
			f.g.Expect(f.observeAt(time.Hour, 2, 2)).To(Equal("Progressing/NodeCordoned"))
		}, false},
		"a Node joins with a cordon beside an old cordon": {func(f *fixture) {
			f.cordon(-day, "office-0")
			f.observeAt(0, 2, 1)
			f.cordon(5*time.Minute, "office-1")
			f.observeAt(time.Hour, 2, 2)
			f.g.Expect(f.sp.Status.Outcome.MissingNodes.Count).To(BeEquivalentTo(1))
		}, true},
		"the only Node that arrived is lost": {func(f *fixture) {
			f.missFirstWindow()
			f.observeAt(2*time.Hour, 2, 0)
		}, true},
		"the manager returns after the window, and finds Nodes missing": {func(f *fixture) {
			f.observeAt(0, 2, 0)
			f.observeAt(11*time.Hour, 2, 1)
		}, true},
		"the manager returns after the window, and finds the Nodes": {func(f *fixture) {
			f.observeAt(0, 2, 0)
			f.observeAt(11*time.Hour, 2, 2)
		}, false},
		"one Node suffices for the night": {func(f *fixture) {
			*f.sp.Spec.Outside.Replicas = 1
			f.missFirstWindow()
			f.observeAt(10*time.Hour, 1, 1)
			f.observeAt(11*time.Hour, 1, 1)
		}, true},
		"one Node suffices for a longer window": {func(f *fixture) {
			longer := f.sp.DeepCopy()
			longer.Name = "longer"
			longer.Spec.Schedule.HoursOfDay = []string{"6-21"}
			*longer.Spec.Inside.Replicas = 1
			f.others = append(f.others, longer)
			f.missFirstWindow()
			f.observeAt(10*time.Hour, 1, 1)
			f.observeAt(11*time.Hour, 1, 1)
		}, true},
		"a user lowers the size to the Nodes that have arrived": {func(f *fixture) {
			f.missFirstWindow()
			*f.sp.Spec.Inside.Replicas = 1
			f.observeAt(2*time.Hour, 1, 1)
		}, false},
		"a user lowers the size to that of the night": {func(f *fixture) {
			*f.sp.Spec.Outside.Replicas = 1
			f.missFirstWindow()
			*f.sp.Spec.Inside.Replicas = 1
			f.observeAt(2*time.Hour, 1, 1)
		}, false},
		"a user lowers the size in two steps": {func(f *fixture) {
			*f.sp.Spec.Inside.Replicas = 3
			f.observeAt(0, 3, 1)
			f.observeAt(time.Hour, 3, 1)
			*f.sp.Spec.Inside.Replicas = 2
			f.observeAt(2*time.Hour, 2, 1)
			f.g.Expect(f.sp.Status.PoolStatuses[0].LastFailedWindow).NotTo(BeNil())
			*f.sp.Spec.Inside.Replicas = 1
			f.observeAt(3*time.Hour, 1, 1)
		}, false},
		"a user lowers the size and changes the hours": {func(f *fixture) {
			f.missFirstWindow()
			*f.sp.Spec.Inside.Replicas = 1
			f.sp.Spec.Schedule.HoursOfDay = []string{"8-15"}
			f.observeAt(2*time.Hour, 1, 1)
		}, false},
		"a user lowers a peak": {func(f *fixture) {
			f.sp.Spec.Outside = v1alpha1.PoolSize{}
			f.missFirstWindow()
			*f.sp.Spec.Inside.Replicas = 1
			f.observeAt(2*time.Hour, 1, 1)
		}, false},
		"a user closes an endless window": {func(f *fixture) {
			f.sp.Spec.Schedule = v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"0-23"}}
			f.missFirstWindow()
			f.sp.Spec.Schedule = v1alpha1.Schedule{OnDemand: true}
			f.observeAt(2*time.Hour, 0, 0)
		}, true},
		"a peak ends": {func(f *fixture) {
			f.sp.Spec.Outside = v1alpha1.PoolSize{}
			f.missFirstWindow()
			f.observeAt(10*time.Hour, 1, 1)
		}, true},
		"a user lowers the own size of a hibernating pool": {func(f *fixture) {
			f.sp.Spec.Inside = nil
			f.missFirstWindow()
			f.observeAt(2*time.Hour, 1, 1)
		}, false},
		"a user stops the larger of two schedules": {func(f *fixture) {
			shorter := f.sp.DeepCopy()
			shorter.Name = "shorter"
			shorter.Spec.Schedule.HoursOfDay = []string{"8-12"}
			*shorter.Spec.Inside.Replicas = 1
			f.others = append(f.others, shorter)
			f.missFirstWindow()
			f.stop()
			f.observeAt(2*time.Hour, 1, 1)
		}, true},
		"a user cancels a Booking after an overdue start": {func(f *fixture) {
			f.sp.Spec.Schedule = v1alpha1.Schedule{OnDemand: true}
			f.others = append(f.others, &v1alpha1.Booking{ObjectMeta: named("job"), Spec: v1alpha1.BookingSpec{ClusterName: "fleet", Until: metav1.NewTime(evening)}})
			f.missFirstWindow()
			f.others = nil
			f.observeAt(2*time.Hour, 0, 0)
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			row.run(f)
			f.observeAt(20*time.Hour, 0, 0)
			f.g.Expect(f.sp.Status.PoolStatuses[0].LastFailedWindow != nil).To(Equal(row.failed))
		})
	}
}

// startWithProviderError reports a start in which the provider has given up on a Machine.
func (f *fixture) startWithProviderError() {
	f.keptObserver = f.newObserver()
	f.setReadyMachines(1)
	f.md.Status.ReadyReplicas = new(int32(0))
	broken := f.machines[0]
	broken.Status.Conditions = nil
	broken.Status.Deprecated = &clusterv1.MachineDeprecatedStatus{}
	f.g.Expect(json.Unmarshal([]byte(`{"v1beta1": {"failureMessage": "the image does not exist"}}`), broken.Status.Deprecated)).To(Succeed())
	f.update()
}

func TestWindowFailsBeforeItsDeadlineIfTheProviderReportsAnError(t *testing.T) {
	f := newFixture(t)
	f.now = evening.Add(-5 * time.Minute)
	f.startWithProviderError()
	f.g.Expect(f.observeAt(10*time.Hour, 0, 0)).To(Equal("Warning/LastWindowFailed"))
	f.g.Expect(f.sp.Status.Verdict.Message).To(ContainSubstring("the image does not exist"))
}

func TestFailedWindowKeepsTheProviderErrorOfAMachineThatWasReplaced(t *testing.T) {
	f := newFixture(t)
	f.startWithProviderError()
	f.observeAt(time.Hour, 2, 0)

	unwritten := f.sp.Status.DeepCopy()
	f.observeAt(10*time.Hour, 0, 0)
	f.sp.Status = *unwritten
	f.observeAt(10*time.Hour, 0, 0)
	f.g.Expect(f.sp.Status.PoolStatuses[0].LastFailedWindow.Message).To(Equal("the image does not exist. 0 of 2 Nodes are Ready"))
}

func TestVerdictWarnsAboutAnInterruptedRolloutUntilAWindowHasItsNodes(t *testing.T) {
	f := newFixture(t)
	f.update()
	conditions.Set(f.md, metav1.Condition{
		Type: pool.RolloutInterruptedCondition, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(evening), Reason: pool.RolloutGatedReason, Message: "gated",
	})
	f.g.Expect(f.observeAt(10*time.Hour, 0, 0)).To(Equal("Warning/LastWindowFailed"))
	f.g.Expect(f.sp.Status.PoolStatuses[0].LastFailedWindow).To(Equal(&v1alpha1.FailedWindow{Time: metav1.NewTime(evening), Reason: pool.RolloutGatedReason, Message: "gated"}))
	interrupted := f.md.Status.Conditions
	f.md.Status.Conditions = nil
	f.g.Expect(f.observeAt(day, 2, 1)).To(Equal("Warning/LastWindowFailed"))
	f.md.Status.Conditions = interrupted
	f.g.Expect(f.observeAt(day, 2, 2)).To(Equal("Warning/LastWindowFailed"), "the Machines are Ready, but not available yet")
	f.md.Status.Conditions = nil
	f.g.Expect(f.observeAt(day, 2, 2)).To(Equal("OK/AtDesiredSize"))
}

func TestStatusRemembersTheFailedWindowOfEachPoolInALargeFleet(t *testing.T) {
	f := newFleet(t, 300)
	f.keptObserver = f.newObserver()
	for i := range f.pools {
		f.set(i, 2, int32(i%3))
	}
	f.verdicts()
	f.now = morning.Add(time.Hour)
	f.verdicts()
	f.warnings = nil
	f.closeWindow()
	f.verdicts()

	f.keptObserver = nil
	f.now = morning.Add(23 * time.Hour)
	f.g.Expect(f.verdicts()).To(And(HaveKeyWithValue("Warning/LastWindowFailed", HaveLen(200)), HaveKeyWithValue("OK/AtDesiredSize", HaveLen(100))))
	f.g.Expect(VerdictsOf(f.sp)).To(And(
		HaveKeyWithValue("MachinePool p297", HaveField("Message", ContainSubstring("08:00:00Z: 0 of 2 Nodes are Ready"))),
		HaveKeyWithValue("MachinePool p298", HaveField("Message", ContainSubstring("08:00:00Z: 1 of 2 Nodes are Ready"))),
	))

	f.now = morning.Add(day)
	for i := range f.pools {
		f.set(i, 2, 2)
	}
	f.set(298, 2, 1)
	f.g.Expect(f.verdicts()).To(HaveKeyWithValue("Warning/LastWindowFailed", ConsistOf("p298")))
	f.g.Expect(f.warnings).To(And(HaveLen(200), HaveEach(v1alpha1.LastWindowFailedReason)))
}
