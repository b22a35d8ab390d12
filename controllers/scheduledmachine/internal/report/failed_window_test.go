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
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestFailedWindowIsAWarningUntilANodeIsUsable(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.neverJoins = true
	g.Expect(w.runUntil(g, 2*time.Hour)).To(BeEmpty())
	g.Expect(w.runUntil(g, 4*time.Hour)).To(ConsistOf(MatchRegexp("at 2026-12-01T12:00:00Z: The host has not joined")))
	g.Expect(w.verdict()).To(Equal("Warning LastWindowFailed"))
	g.Expect(w.runUntil(g, 8*time.Hour)).To(ConsistOf(MatchRegexp("at 2026-12-01T16:00:00Z: The host has not joined")))

	w.neverJoins = false
	w.runUntil(g, 8*time.Hour+time.Minute)
	g.Expect(w.verdict()).To(Equal("Warning LastWindowFailed"), "the next Machine is only starting")
	g.Expect(w.runUntil(g, 12*time.Hour)).To(BeEmpty())
	g.Expect(w.verdict()).To(Equal("OK OutOfWindow"))
}

func TestFailedWindowOutlastsTheShutdownOfAGatedNode(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.gated = true
	g.Expect(w.runUntil(g, 2*time.Hour)).To(BeEmpty())

	w.gated = false // Gates and cordons are not reported during a shutdown.
	g.Expect(w.runUntil(g, 3*time.Hour)).To(HaveLen(1))
	g.Expect(w.verdict()).To(Equal("Warning LastWindowFailed"))
}

func TestFailedWindowKeepsTheErrorOfAMachineThatWasReplacedJustBeforeTheEnd(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.neverJoins = true
	w.runUntil(g, 105*time.Minute)
	w.machine.Status.Deprecated = &clusterv1.MachineDeprecatedStatus{V1Beta1: &clusterv1.MachineV1Beta1DeprecatedStatus{FailureMessage: new("no route to host")}}
	w.setMachineCondition(clusterv1.MachineHealthCheckSucceededCondition, metav1.ConditionFalse)
	w.setMachineCondition(clusterv1.MachineOwnerRemediatedCondition, metav1.ConditionFalse)
	w.runUntil(g, 2*time.Hour)
	g.Expect(w.sm.Status.Outcome.Replacements).To(BeEquivalentTo(1))
	g.Expect(w.runUntil(g, 3*time.Hour)).To(ConsistOf(HaveSuffix("no route to host")))
}

func TestFailedWindowHasTheErrorOfARejectedCreation(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.rejectsWrites = true
	g.Expect(w.runUntil(g, 3*time.Hour)).To(ConsistOf(HaveSuffix("the webhook denied the request")))
	g.Expect(w.sm.Status.LastFailedWindow.Reason).To(Equal(v1alpha1.CreateFailedReason))
}

func TestFailedWindowIsAbsentAfterAUserStopsANormalStart(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.neverJoins = true
	w.runUntil(g, 10*time.Minute)
	w.override = OverrideUntil(Noon.Add(3 * time.Hour))
	w.override.Spec.State = v1alpha1.OverrideStopped
	g.Expect(w.runUntil(g, 3*time.Hour)).To(BeEmpty())
	g.Expect(w.verdict()).To(Equal("OK OverriddenOff"))
}

func TestFailedWindowIsAbsentAfterAnEditReplacesAHealthyStart(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.neverJoins = true
	w.runUntil(g, 5*time.Minute)
	w.sm.Spec.Version = "v1.36.4"
	Checked()(&state.Snapshot{ScheduledMachine: w.sm})
	w.machine.Status.Initialization.InfrastructureProvisioned = nil
	w.runUntil(g, 15*time.Minute)
	g.Expect(w.machine.CreationTimestamp.Time).To(BeTemporally(">", Noon), "the Machine was replaced")
	g.Expect(w.sm.Status.Outcome.Replacements).To(BeZero())

	w.override = OverrideUntil(Noon.Add(3 * time.Hour))
	w.override.Spec.State = v1alpha1.OverrideStopped
	g.Expect(w.runUntil(g, 3*time.Hour)).To(BeEmpty())
	g.Expect(w.verdict()).To(Equal("OK OverriddenOff"))
}

func TestFailedWindowAfterAnOutageOfTheManagerDependsOnTheMachine(t *testing.T) {
	for neverJoins, want := range map[bool]string{true: "Warning LastWindowFailed", false: "OK OutOfWindow"} {
		g, w := NewWithT(t), newSimulation()
		w.neverJoins = neverJoins
		w.runUntil(g, time.Minute)
		w.now = Noon.Add(3 * time.Hour)
		w.runUntil(g, 4*time.Hour)
		g.Expect(w.verdict()).To(Equal(want))
	}
}

func TestFailedWindowIsNotJudgedAgainFromAStaleCache(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.neverJoins = true
	w.runUntil(g, time.Minute)
	stale := w.sm
	w.now = Noon.Add(2 * time.Hour)
	stored := w.reconcile().ScheduledMachine
	w.sm = stale
	w.machine = nil
	written := writeAfterConflict(t, stale, stored.Status, w.reconcile().ScheduledMachine.Status)
	g.Expect(written.LastFailedWindow.Reason).To(Equal(v1alpha1.NoNodeYetReason))
}

func TestFailedWindowHasTheDateOfAReclaimFromTheEndOfTheWindowUntilTheResume(t *testing.T) {
	g, w := NewWithT(t), newSimulation()
	w.runUntil(g, time.Hour)
	w.override = OverrideUntil(time.Time{})
	w.override.Spec.State = v1alpha1.OverrideReclaimed
	w.override.CreationTimestamp = metav1.NewTime(Noon.Add(-24 * time.Hour)) // The reclaim reuses the override of a manual start.
	w.reconcile()
	for i := range w.sm.Status.Conditions { // conditions.Set uses the real clock, not the simulated one.
		w.sm.Status.Conditions[i].LastTransitionTime = metav1.NewTime(w.now)
	}
	g.Expect(w.runUntil(g, 115*time.Minute)).To(BeEmpty())
	g.Expect(w.reconcile().RequeueAt).To(BeTemporally("==", Noon.Add(2*time.Hour)))
	g.Expect(w.verdict()).To(Equal("OK Reclaimed"))

	g.Expect(w.runUntil(g, 7*time.Hour)).To(ConsistOf(MatchRegexp("at 2026-12-01T13:00:00Z: The host was reclaimed.*kubectl 5spot resume")))
	g.Expect(w.verdict()).To(Equal("Warning LastWindowFailed"))
	w.override = nil
	w.reconcile()
	g.Expect(w.verdict()).To(Equal("OK OutOfWindow"))
}

func TestBlockedDrainHasTheLastReportOfADrainThatTimedOut(t *testing.T) {
	const draining, waiting = clusterv1.MachineDeletingDrainingNodeReason, clusterv1.MachineDeletingWaitingForVolumeDetachReason
	const earlier = "Machine worker: * Pod earlier"
	for name, row := range map[string]struct {
		step       string
		drainEnded time.Time
		want       string
	}{
		"the drain is overdue":                     {draining, time.Time{}, "Machine worker: * Pod x"},
		"the end of the drain is not recorded yet": {waiting, time.Time{}, earlier},
		"a volume keeps the host":                  {waiting, Noon.Add(5 * time.Minute), earlier},
		"the drain has ended in time":              {waiting, Noon.Add(time.Minute), ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := NewSnapshot(schedule.Off, AtDeletionStage(row.step), After(6*time.Minute))
			s.Machine.Spec.Deletion.NodeDrainTimeoutSeconds = new(int32(300))
			s.Machine.Status.Deletion.WaitForNodeVolumeDetachStartTime = metav1.NewTime(row.drainEnded)
			s.ScheduledMachine.Status.Conditions = []metav1.Condition{
				{Type: v1alpha1.DrainBlockedCondition, LastTransitionTime: metav1.NewTime(Noon), Message: earlier},
			}

			NewWithT(t).Expect(ptr.Deref(blockedDrain(s), metav1.Condition{}).Message).To(Equal(row.want))
		})
	}
}
