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

package scheduledmachine_test

import (
	"cmp"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine"
)

// overdueAfter is the documented 20-minute deadline for a Node, plus two minutes because the simulation delays requeues.
const overdueAfter = 22 * time.Minute

// loss is something that the verdict must report. The zero value means that nothing was lost.
type loss struct{ reason, description string }

// witness records the losses that actually happened, so that checkNoSilentLoss can compare them with the status.
type witness struct {
	// loss is the latest loss since a Node was last usable. unseenLoss is a loss during the manager's current outage.
	loss, unseenLoss loss
	// shortSince is the time since which the Node has been missing, or zero.
	shortSince time.Time
	// outageInputs holds the objects that users edit, as they were when the manager went down. It is nil while the
	// manager runs.
	outageInputs []client.Object
	// isBlind is true if the manager cannot detect a loss after this outage, because a user changed one of outageInputs,
	// or because Cluster API does not report the health of the Node.
	isBlind bool
	// wasOverdue is true if the Node has been overdue since before the outage.
	wasOverdue bool
	// sawBlockedDrain is true if the last drain was blocked while the manager ran, and nothing was paused since.
	sawBlockedDrain bool
	// isScheduledRemoval is true if the last Machine was deleted because its window had closed, or under killSwitch.
	isScheduledRemoval bool
	// isExceptionalRemoval is true if the last Machine was deleted before its drain, because of a hook or a reclaim.
	isExceptionalRemoval bool
	// leftVolume is true if the manager has deleted the last Machine although it could see an attached volume.
	leftVolume bool
	// drainThatDeletedPod is the stored start of the last drain in which the manager has deleted the Pod.
	drainThatDeletedPod string
}

// checkNoSilentLoss checks that the verdict reports a loss with its reason until the next usable Node, unless it reports
// something worse. A loss is a window that ended with an overdue Node, a volume that was still attached, or a Pod that a
// scheduled removal stopped without an eviction. The exceptions are those under "Losses that status does not show" in docs/guarantees.md.
func (w *world) checkNoSilentLoss() {
	const guarantee = "No silent loss"
	lost := w.witness.loss
	if lost == (loss{}) || w.managerDown {
		return
	}
	stored := w.reasonOfFailedWindow()
	hasWorseLoss := stored != v1alpha1.DrainTimedOutReason && w.possibleFailures.reasons.Has(stored)
	w.require(stored == lost.reason || hasWorseLoss, guarantee, "%s, but the failed window has the reason %q", lost.description, stored)
	verdict := w.sm().Status.Verdict
	isWorse := verdict.Severity == v1alpha1.SeverityProblem || verdict.Severity == v1alpha1.SeverityUnknown
	w.require(verdict.Reason == stored || isWorse, guarantee, "%s, but the verdict is %s: %s", lost.description, verdict.Severity, verdict.Reason)
}

// seesSwitchOff reports whether the manager sees for the first time that killSwitch is set, or that the schedule is disabled.
func (w *world) seesSwitchOff() bool {
	if !w.canAct() {
		return false
	}
	before := w.switchedOffBy
	switch spec := w.sm().Spec; {
	case spec.KillSwitch:
		w.switchedOffBy = "killSwitch"
	case w.isReclaimed(), ptr.Deref(spec.Schedule.Enabled, true):
		w.switchedOffBy = ""
	default:
		w.switchedOffBy = "schedule.enabled"
	}
	return w.switchedOffBy != "" && w.switchedOffBy != before
}

// reasonOfFailedWindow returns the verdict reason that the documentation specifies for status.lastFailedWindow, or "" if
// that field is unset.
func (w *world) reasonOfFailedWindow() string {
	failed := w.sm().Status.LastFailedWindow
	switch {
	case failed == nil:
		return ""
	case failed.Reason == v1alpha1.DrainTimedOutReason, failed.Reason == v1alpha1.VolumeDetachTimedOutReason:
		return failed.Reason
	}
	return v1alpha1.LastWindowFailedReason
}

// watchHostUntil records losses from now until end, a period in which no object changes. It checks at each whole
// minute, because windows, Bookings and overrides end only then.
func (w *world) watchHostUntil(end time.Time) {
	w.watchHostAt(time.Now())
	for t := time.Now().Truncate(time.Minute).Add(time.Minute); t.Before(end); t = t.Add(time.Minute) {
		w.watchHostAt(t)
	}
}

func (w *world) watchHostAt(t time.Time) {
	seen := &w.witness
	w.watchOutage(t)
	w.trackPossibleFailuresAt(t)
	wanted := w.wishAt(t)
	isUsable := w.isNodeReady() && !w.isTerminating()
	switch {
	case w.seesSwitchOff(), isUsable, w.overrideAt(t) == "Reclaimed":
		seen.loss = loss{}
		seen.unseenLoss = loss{}
	case w.isPaused(), w.isMachinePaused():
		seen.sawBlockedDrain = false
	case wanted == shouldRun:
		seen.shortSince = cmp.Or(seen.shortSince, t)
		return
	case wanted != shouldStop, !seen.isOverdueAt(t):
	case w.managerDown:
		seen.unseenLoss = loss{v1alpha1.LastWindowFailedReason, "the manager missed the end of a window with an overdue Node at " + t.UTC().Format(time.TimeOnly)}
	default:
		seen.loss = loss{v1alpha1.LastWindowFailedReason, "a window ended with an overdue Node at " + t.UTC().Format(time.TimeOnly)}
	}
	seen.shortSince = time.Time{}
}

func (seen *witness) isOverdueAt(t time.Time) bool {
	return !seen.shortSince.IsZero() && t.Sub(seen.shortSince) >= overdueAfter
}

func (w *world) watchOutage(t time.Time) {
	seen := &w.witness
	if !w.managerDown && seen.outageInputs == nil {
		return
	}
	var inputs []client.Object
	for _, kind := range append([]string{"SharedSchedule", "ScheduleOverride", "ScheduledMachine", "Cluster"}, bookingNames...) {
		inputs = append(inputs, w.management.objects[kind])
	}
	if seen.outageInputs == nil {
		seen.outageInputs = inputs
		seen.wasOverdue = seen.isOverdueAt(t)
	}
	seen.wasOverdue = seen.wasOverdue && !w.isNodeReady()
	isUnchecked := w.node() != nil && (w.kind == withoutControlPlane || w.isMachinePaused())
	seen.isBlind = seen.isBlind || isUnchecked && !seen.wasOverdue || !slices.Equal(inputs, seen.outageInputs)
	if w.managerDown {
		return
	}
	if !seen.isBlind {
		seen.loss = cmp.Or(seen.unseenLoss, seen.loss)
	}
	*seen = witness{
		loss: seen.loss, isScheduledRemoval: seen.isScheduledRemoval, isExceptionalRemoval: seen.isExceptionalRemoval,
		leftVolume: seen.leftVolume, drainThatDeletedPod: seen.drainThatDeletedPod,
	}
}

// reportNodeHealth copies the readiness of the Node to its Machine, which Cluster API does only with a control plane.
func (w *world) reportNodeHealth() {
	ready := w.node().Status.Conditions[0].Status
	if w.kind == withoutControlPlane || w.isNodeReady() == conditions.IsTrue(w.machine(), clusterv1.MachineReadyCondition) {
		return
	}
	reason := clusterv1.MachineNotReadyReason
	if w.isNodeReady() {
		reason = clusterv1.MachineReadyReason
	}
	edit(w.management, func(m *clusterv1.Machine) {
		conditions.Set(m, metav1.Condition{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionStatus(ready), Reason: reason})
	})
}

// reportDrain shows a blocked drain on the Machine, as Cluster API does.
func (w *world) reportDrain() {
	if w.machine().Status.Deletion != nil {
		return
	}
	w.witness.sawBlockedDrain = !w.managerDown
	edit(w.management, func(m *clusterv1.Machine) {
		m.Status.Deletion = &clusterv1.MachineDeletionStatus{NodeDrainStartTime: metav1.Now().Rfc3339Copy()}
		conditions.Set(m, metav1.Condition{
			Type: clusterv1.MachineDeletingCondition, Status: metav1.ConditionTrue,
			Reason: clusterv1.MachineDeletingDrainingNodeReason, Message: "Pod jobs/build: cannot evict pod",
		})
	})
}

// finishDrain runs just before the host of a terminating Machine stops. Only the manager's watch sees this last update
// of the Machine, because the Machine is gone before the next reconcile.
func (w *world) finishDrain() {
	drained := w.machine().DeepCopy()
	conditions.Delete(drained, clusterv1.MachineDeletingCondition)
	if !w.managerDown {
		scheduledmachine.WatchDrain(w.controllers[0].Reconciler.(*scheduledmachine.Reconciler), w.machine(), drained)
	}

	pod := get[corev1.Pod](w.workload)
	wasDeleted := w.witness.drainThatDeletedPod != "" && w.witness.drainThatDeletedPod == drained.Annotations[drainStart]
	isUnevicted := wasDeleted || pod != nil && pod.DeletionTimestamp == nil
	wasBlocked := drained.Status.Deletion != nil
	w.allowDrainFailure(pod != nil && w.budgetBlocks || wasBlocked && (hasDrainTimedOut(drained) || !w.canAct())) // Cluster API evicts no Pod after the timeout.
	skippedBy, isSkipped := drained.Annotations[clusterv1.ExcludeNodeDrainingAnnotation]
	isEvictedNow := w.kind != withoutControlPlane && !isSkipped && !w.budgetBlocks && !w.isNodeUnknown()
	isReclaimed := isSkipped && skippedBy != afterOwnDrain
	lost := loss{v1alpha1.DrainTimedOutReason, "a Pod was stopped without an eviction at " + time.Now().UTC().Format(time.TimeOnly)}
	switch {
	case w.witness.leftVolume && w.canAct() && !isReclaimed:
		w.witness.loss = loss{v1alpha1.VolumeDetachTimedOutReason, "a host was deleted with its volume at " + time.Now().UTC().Format(time.TimeOnly)}
	case !isUnevicted, isEvictedNow, !w.witness.isScheduledRemoval, isReclaimed, w.isPaused():
	case !w.managerDown:
		w.witness.loss = lost
	case w.witness.sawBlockedDrain:
		w.witness.unseenLoss = lost
	}
	w.witness.sawBlockedDrain = false
}

const isOK, hasFailedWindow, hasLostPods = "^OK", "^Warning/LastWindowFailed: .*", "^Warning/DrainTimedOut: .*"

// runLossExample runs steps at 01:30, between two windows of an hour.
func runLossExample(t *testing.T, name string, kind clusterKind, steps func(Gomega, *world)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			defer func() { NewWithT(t).Expect(recover()).To(BeNil()) }()
			w := newWorldIn(kind, v1alpha1.ScheduledMachineSpec{Schedule: everyOtherHour("even"), GracefulShutdownTimeout: "0s", NodeDrainTimeout: "5m"})
			w.run(90 * time.Minute)
			steps(NewWithT(t), w)
		})
	})
}

func (w *world) verdictAfter(d time.Duration) string {
	w.run(d)
	w.checkNoSilentLoss()
	w.checkNoFalseAlarm()
	v := w.sm().Status.Verdict
	return string(v.Severity) + "/" + v.Reason + ": " + v.Message
}

func TestLossOfAPodToTheDrainTimeoutIsAWarningUntilTheNextNode(t *testing.T) {
	for name, kind := range map[string]clusterKind{"Cluster API drains": withHook, "the manager drains": withControlPlane, "there is no control plane": withoutControlPlane} {
		runLossExample(t, name, kind, func(g Gomega, w *world) {
			w.budgetBlocks = true
			g.Expect(w.verdictAfter(2 * time.Hour)).To(MatchRegexp("(?s)" + hasLostPods + "Pod jobs/build"))
			g.Expect(w.sm().Status.LastFailedWindow.Reason).To(Equal(v1alpha1.DrainTimedOutEvent))
			g.Expect(w.verdictAfter(time.Hour)).To(MatchRegexp(isOK))

			w.run(32 * time.Minute)
			w.budgetBlocks = false
			g.Expect(w.verdictAfter(30*time.Minute)).To(MatchRegexp(isOK), "the next drain ends in time")
		})
	}
}

func TestDrainWithoutATimeoutKeepsItsHostAndReportsIt(t *testing.T) {
	for name, kind := range map[string]clusterKind{"Cluster API drains": withHook, "the manager drains": withControlPlane, "there is no control plane": withoutControlPlane} {
		for _, timeout := range []string{"", "0s"} {
			runLossExample(t, name+" with the timeout "+timeout, kind, func(g Gomega, w *world) {
				edit(w.management, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeDrainTimeout = timeout })
				w.budgetBlocks = true
				g.Expect(w.verdictAfter(109 * time.Minute)).To(MatchRegexp("(?s)^Progressing/DrainBlocked: .*Pod jobs/build"))
				g.Expect(w.verdictAfter(30 * time.Minute)).To(MatchRegexp("(?s)^Problem/HostNotDeleted: .*Pod jobs/build.*--drain-timeout"))
				g.Expect(get[corev1.Pod](w.workload)).To(HaveField("DeletionTimestamp", BeNil()))

				w.budgetBlocks = false
				g.Expect(w.verdictAfter(5 * time.Minute)).To(MatchRegexp(isOK))
				g.Expect(w.machine()).To(BeNil())
			})
		}
	}
}

func TestRestoredMachineWithAHookWaitsForItsNodeAndReportsIt(t *testing.T) {
	runLossExample(t, "Cluster API is disconnected", withHook, func(g Gomega, w *world) {
		edit(w.management, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeDrainTimeout = "" })
		w.run(80 * time.Minute)
		w.disconnected = true
		w.restore(managementKinds, time.Minute)
		w.run(25 * time.Minute)
		g.Expect(conditions.GetReason(w.sm(), v1alpha1.ReadyCondition)).To(Equal(v1alpha1.WaitingForShutdownGraceReason))
		w.run(30 * time.Minute)
		g.Expect(w.isTerminating()).To(BeFalse())
		g.Expect(conditions.Get(w.sm(), v1alpha1.ReadyCondition)).To(And(
			HaveField("Reason", v1alpha1.HostNotDeletedReason), HaveField("Message", ContainSubstring("has not found the Node"))))

		w.disconnected = false
		w.run(5 * time.Minute)
		g.Expect(w.machine()).To(BeNil())
	})
}

func TestLongerDrainTimeoutSavesAPodWhileTheScheduleIsDisabled(t *testing.T) {
	runLossExample(t, "the Machine is terminating", withHook, func(g Gomega, w *world) {
		w.budgetBlocks = true
		w.run(92 * time.Minute)
		g.Expect(w.isTerminating()).To(BeTrue())

		edit(w.management, toggleEnabled)
		edit(w.management, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeDrainTimeout = "1h" })
		w.run(20 * time.Minute)
		g.Expect(get[corev1.Pod](w.workload)).NotTo(BeNil())

		w.budgetBlocks = false
		g.Expect(w.verdictAfter(time.Hour)).To(MatchRegexp(isOK))
	})
}

func TestLossAfterAUserSwitchedTheScheduleOffIsAWarningWithBothEvents(t *testing.T) {
	for name, switchOff := range map[string]func(*v1alpha1.ScheduledMachine){"killSwitch": toggleKillSwitch, "whenDisabled is Stop": toggleStop} {
		for reason, obstruct := range map[string]func(*world){
			v1alpha1.VolumeDetachTimedOutReason: (*world).toggleVolume,
			v1alpha1.DrainTimedOutReason:        func(w *world) { w.budgetBlocks = true },
		} {
			runLossExample(t, name+", "+reason, withoutControlPlane, func(g Gomega, w *world) {
				w.run(40 * time.Minute)
				obstruct(w)
				edit(w.management, switchOff)
				w.run(2 * time.Hour)
				g.Expect(w.machine()).To(BeNil())
				g.Expect(w.sm().Status.Verdict).To(And(HaveField("Severity", v1alpha1.SeverityWarning), HaveField("Reason", reason)))
				g.Expect(w.eventReasons).To(ContainElements(reason, v1alpha1.LastWindowFailedReason))
			})
		}
	}
}

func TestLossOfAWindowIsAWarningUntilTheNextNode(t *testing.T) {
	for want, lose := range map[string]func(*world){
		hasFailedWindow + "The manager did not run": func(w *world) {
			w.managerDown = true
			w.run(2 * time.Hour)
		},
		hasFailedWindow + "The manager did not run during": func(w *world) { // A Booking starts and ends during the outage.
			w.run(91 * time.Minute)
			w.book(bookingNames[0], worker.Name, 5*time.Minute, 10*time.Minute)
			w.run(time.Minute)
			w.managerDown = true
			w.run(28 * time.Minute)
		},
		hasFailedWindow + "A Node was overdue": func(w *world) {
			w.run(35 * time.Minute)
			w.managerDown = true
			edit(w.workload, func(n *corev1.Node) { n.Status.Conditions[0].Status = corev1.ConditionFalse })
			w.run(85 * time.Minute)
		},
		hasLostPods + "Pods may have stopped.*Pod jobs/build": func(w *world) {
			w.budgetBlocks = true
			w.run(91 * time.Minute)
			w.managerDown = true
			w.run(29 * time.Minute)
			w.budgetBlocks = false
		},
		hasFailedWindow + "Node node is not Ready": func(w *world) {
			w.run(35 * time.Minute)
			edit(w.workload, func(n *corev1.Node) { n.Status.Conditions[0].Status = corev1.ConditionFalse })
			w.run(85 * time.Minute)
		},
	} {
		runLossExample(t, want, withHook, func(g Gomega, w *world) {
			lose(w)
			w.startManager()
			g.Expect(w.verdictAfter(time.Minute)).To(MatchRegexp(want))
			g.Expect(w.verdictAfter(2 * time.Hour)).To(MatchRegexp(isOK))
		})
	}
}

func TestLossOfAPodIsStoredBeforeTheManagerDeletesTheMachine(t *testing.T) {
	runLossExample(t, "the manager drains", withoutControlPlane, func(g Gomega, w *world) {
		var stored *v1alpha1.FailedWindow
		w.management.admit = func(verb, kind string) error {
			if verb == "delete" && kind == "Machine" {
				stored = w.sm().Status.LastFailedWindow
			}
			return w.admit(verb, kind)
		}
		w.budgetBlocks = true
		w.run(2 * time.Hour)
		g.Expect(stored).To(HaveField("Reason", v1alpha1.DrainTimedOutEvent))
	})
}

func TestOutageThatOnlyDelaysAShutdownIsNoLoss(t *testing.T) {
	for _, outage := range []time.Duration{time.Hour, 3 * time.Hour} {
		runLossExample(t, outage.String(), withControlPlane, func(g Gomega, w *world) {
			w.run(time.Hour)
			w.managerDown = true
			w.run(outage)
			w.startManager()
			g.Expect(w.verdictAfter(drainTime)).To(MatchRegexp(isOK))
		})
	}
}

func TestInterruptedStartIsALossOnlyIfTheProviderReportsAnError(t *testing.T) {
	for reason, want := range map[string]string{"InstanceProvisionFailed": hasFailedWindow + "InstanceProvisionFailed", "InstanceNotReady": isOK} {
		runLossExample(t, reason, withControlPlane, func(g Gomega, w *world) {
			w.hostsFail = true
			w.overrideForAnHour("worker.scheduledmachine", v1alpha1.OverrideStarted)
			w.run(time.Second)
			host := clone(w.management.objects["HostMachine"]).(*unstructured.Unstructured)
			host.Object["status"] = map[string]any{"conditions": []any{map[string]any{"type": "InstanceReady", "status": "False", "reason": reason}}}
			w.management.put(host)
			w.possibleFailures.add(v1alpha1.LastWindowFailedReason) // The simulation does not track provider errors, so allow this failure explicitly.
			w.run(5 * time.Minute)

			w.stale["ScheduledMachine"] = w.sm()
			w.management.remove("ScheduleOverride")
			g.Expect(w.verdictAfter(5 * time.Minute)).To(MatchRegexp(want))
		})
	}
}

func TestWindowThatAUserSkippedIsNoLoss(t *testing.T) {
	around := func(change func(*world)) func(*world) {
		return func(w *world) {
			change(w)
			w.run(2 * time.Hour)
			change(w)
		}
	}
	duringOutage := func(change func(*world)) func(*world) {
		return func(w *world) {
			w.managerDown = true
			w.run(30 * time.Minute)
			change(w)
			w.run(90 * time.Minute)
			w.startManager()
		}
	}
	editSpec := func(change func(*v1alpha1.ScheduledMachineSpec)) func(*world) {
		return func(w *world) { edit(w.management, func(sm *v1alpha1.ScheduledMachine) { change(&sm.Spec) }) }
	}
	for name, skip := range map[string]func(*world){
		"a pause":             around(func(w *world) { edit(w.management, func(c *clusterv1.Cluster) { toggle(&c.Spec.Paused, new(true)) }) }),
		"kubectl 5spot pause": around((*world).toggleCommandPause),
		"a disabled schedule": around(editSpec(func(s *v1alpha1.ScheduledMachineSpec) { toggle(&s.Schedule.Enabled, new(false)) })),
		"killSwitch":          around(editSpec(func(s *v1alpha1.ScheduledMachineSpec) { toggle(&s.KillSwitch, true) })),
		"a stop":              duringOutage(func(w *world) { w.overrideForAnHour("worker.scheduledmachine", v1alpha1.OverrideStopped) }),
		"an edit":             duringOutage(editSpec(func(s *v1alpha1.ScheduledMachineSpec) { s.Schedule.HoursOfDay = []string{"1"} })),
		"a restore or move":   func(w *world) { w.restore(managementKinds, 2*time.Hour) },
	} {
		runLossExample(t, name, withControlPlane, func(g Gomega, w *world) {
			skip(w)
			g.Expect(w.verdictAfter(time.Minute)).To(MatchRegexp(isOK))
		})
	}
}
