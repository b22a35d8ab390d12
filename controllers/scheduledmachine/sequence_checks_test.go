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
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

// The checks in this file restate the documentation. They call no code of the manager.

// wish is the state of the Machine that the user's schedule, overrides and Bookings ask for.
type wish string

const (
	shouldRun     wish = "run"
	shouldStop    wish = "stop after its grace period"
	shouldStopNow wish = "stop at once"
	shouldStay    wish = "stay as it is"
)

func (w *world) overrideAt(t time.Time) string {
	if o := get[v1alpha1.ScheduleOverride](w.management); o != nil && (o.Spec.Until.IsZero() || t.Before(o.Spec.Until.Time)) {
		return string(o.Spec.State)
	}
	return ""
}

func (w *world) isBookedAt(t time.Time) bool {
	return slices.ContainsFunc(bookingsIn(w.management.objects), func(b v1alpha1.Booking) bool {
		return b.Spec.ScheduledMachine == worker.Name && !b.Spec.From.After(t) && b.Spec.Until.After(t)
	})
}

// hours returns the hours of the schedule, or nil if its SharedSchedule is missing.
func (w *world) hours() []string {
	if shared := get[v1alpha1.SharedSchedule](w.management); shared != nil && w.sm().Spec.Schedule.Ref != nil {
		return shared.Spec.HoursOfDay
	}
	if w.windowHours != nil {
		return w.windowHours
	}
	return w.sm().Spec.Schedule.HoursOfDay
}

func (w *world) isInvalid() bool { return w.sm().Spec.NodeVolumeDetachTimeout == invalidTimeout }

// wishAt returns what the user has asked the Machine to do.
func (w *world) wishAt(t time.Time) wish {
	scheduled := w.scheduledAt(t)
	if scheduled != shouldStopNow && w.sm() != nil && w.isInvalid() {
		return shouldStay
	}
	return scheduled
}

// scheduledAt is like wishAt, but ignores an invalid spec, under which status still judges the windows.
func (w *world) scheduledAt(t time.Time) wish {
	switch sm, override := w.sm(), w.overrideAt(t); {
	case sm == nil:
		return shouldStay
	case sm.Spec.KillSwitch, override == "Reclaimed":
		return shouldStopNow
	case !ptr.Deref(sm.Spec.Schedule.Enabled, true) && sm.Spec.Schedule.WhenDisabled == v1alpha1.WhenDisabledStop:
		return shouldStop
	case w.restoring, !ptr.Deref(sm.Spec.Schedule.Enabled, true), override == "" && w.hours() == nil:
		return shouldStay
	case override == "Started", override == "" && slices.Contains(w.hours(), strconv.Itoa(t.UTC().Hour())), override == "" && w.isBookedAt(t):
		return shouldRun
	default:
		return shouldStop
	}
}

func (w *world) wish() wish { return w.wishAt(time.Now()) }

func (w *world) isPaused() bool {
	cluster := get[clusterv1.Cluster](w.management)
	return cluster != nil && ptr.Deref(cluster.Spec.Paused, false) || w.sm() != nil && metav1.HasAnnotation(w.sm().ObjectMeta, clusterv1.PausedAnnotation)
}

func (w *world) isMachinePaused() bool {
	return w.machine() != nil && metav1.HasAnnotation(w.machine().ObjectMeta, clusterv1.PausedAnnotation)
}

func (w *world) canAct() bool { return !w.managerDown && !w.restoring && !w.isPaused() }

// isNodeManaged reports whether the manager can act on the Node. It cannot if the Machine is paused, terminating or
// missing, or if Cluster API has not found the Node yet.
func (w *world) isNodeManaged() bool {
	return !w.isMachinePaused() && !w.isNodeUnknown() && !w.isTerminating() && !w.hasHostWithoutMachine()
}

func (w *world) isIdle() bool {
	return w.sm().Spec.ShutdownWhenIdle && get[corev1.Pod](w.workload) == nil
}

func (w *world) trackTimes() {
	track := func(since *time.Time, holds bool) {
		if !holds || !w.canAct() {
			*since = time.Time{}
		} else if since.IsZero() {
			*since = time.Now()
		}
	}
	wanted := w.wish()
	switch {
	case w.isHeld():
		w.stopSeen = time.Time{}
	case !w.canAct():
	case wanted == shouldRun && !w.requestsReclaim():
		w.stopSeen = time.Time{}
	case wanted == shouldStop && w.stopSeen.IsZero():
		w.stopSeen = time.Now()
	}
	w.trackDrain(wanted)
	track(&w.offSince, wanted == shouldStop)
	track(&w.idleSince, wanted == shouldStop && w.isIdle() && !w.refusesPodList && w.isNodeManaged())
	track(&w.refusedSince, wanted == shouldStop && w.sm().Spec.ShutdownWhenIdle && w.refusesPodList && w.node() != nil && w.isNodeManaged())
	track(&w.missingSince, wanted == shouldRun && w.node() == nil)
}

// exceeds reports whether a state has lasted longer than a limit, plus time for a retry.
func exceeds(since time.Time, limit time.Duration) bool {
	return !since.IsZero() && time.Since(since) > limit+2*time.Second
}

func duration(text string) time.Duration {
	d, err := time.ParseDuration(text)
	utilruntime.Must(err)
	return d
}

// violation is the panic value that ends a sequence when a guarantee is broken.
type violation struct {
	guarantee string
	history   []string
}

func (v violation) String() string {
	return fmt.Sprintf("The guarantee %q is broken:\n%s", v.guarantee, strings.Join(v.history, "\n"))
}

func (w *world) require(holds bool, guarantee, format string, args ...any) {
	if !holds {
		w.log(format, args...)
		panic(violation{guarantee, w.history})
	}
}

// checkWrite runs before each write of the manager takes effect.
func (w *world) checkWrite(verb, kind string) {
	isOfPool := w.followsPool && slices.Contains(poolKinds, kind)
	w.require(!isOfPool, "The pool does not notice", "the manager writes the %s", kind)
	if verb == "delete" {
		w.checkNoAccidentalRemoval(kind)
	}
	if *property.BasicChecks {
		return
	}
	if verb == "delete" && kind == "Machine" {
		w.checkWorkIsProtected()
		w.checkNodeWasDrained()
	}
	if verb == "evict" && !w.isCacheBehind() {
		w.checkEvictionIsDue()
	}
	if verb == "delete" && kind == "Pod" {
		w.checkEvictionIsDue()
	}
	if verb == "create" && kind == "Machine" && !w.isCacheBehind() {
		w.require(w.wish() == shouldRun, "It converges", "the manager starts a host that should %s", w.wish())
		w.require(!w.isPaused(), "It converges", "the manager starts a host during a pause")
	}
}

// checkQuietState runs after each step, when the manager has had time to react.
func (w *world) checkQuietState() {
	w.checkNoSilentLoss()
	w.checkNoFalseAlarm()
	w.checkClosingCostsNoWindow()
	if *property.BasicChecks {
		return
	}
	w.checkTaintsHaveOneOwner()
	w.checkMachineFollowsPool()
	if w.canAct() && !w.isMachinePaused() {
		w.checkItConverges()
		w.checkStatusIsTrue()
		w.checkPreviewIsTrue()
	}
	w.checkNotice()
	w.checkCordonEnds()
	w.checkHeldNodeWorks()
}

func (w *world) checkNoAccidentalRemoval(kind string) {
	const guarantee = "No accidental removal"
	switch wanted := w.wish(); kind {
	case "Machine":
		w.require(wanted == shouldStop || wanted == shouldStopNow || w.isOutdatedWithoutHost(), guarantee, "the Machine should %s", wanted)
		w.require(!w.isPaused(), guarantee, "the ScheduledMachine is paused")
	case "Pod":
		w.require(wanted == shouldStop || wanted == shouldStopNow, guarantee, "a Pod is deleted, but the Machine should %s", wanted)
		w.require(w.hasDrainTimedOut(), guarantee, "a Pod is deleted before the drain has timed out")
	case "ScheduleOverride":
		w.require(w.overrideAt(time.Now()) == "", guarantee, "the manager deleted an override that has not expired")
	case "HostMachine":
		w.require(!w.hasHostObject() || w.overrideAt(time.Now()) == "Reclaimed", guarantee, "the manager deleted a host without a drain")
	case "ScheduledMachine", "Node":
		w.require(false, guarantee, "the manager deleted the %s", kind)
	}
}

func (w *world) checkWorkIsProtected() {
	const guarantee = "Work is protected"
	spec, m := w.sm().Spec, w.machine()
	if w.wish() != shouldStop {
		return // killSwitch and a reclaim are the documented exceptions.
	}
	waited := time.Since(w.stopSeen)
	w.require(waited >= duration(spec.GracefulShutdownTimeout) || w.isIdle(), guarantee, "the grace period lasted only %s", waited)
	awaitsLookup := w.hasHookToRun() && w.isNodeUnknown() && time.Since(w.restored)+time.Second < w.drainTimeout()
	w.require(!awaitsLookup, guarantee, "Cluster API has not found the Node, so it skips the hook and the drain")
	for _, skip := range []string{clusterv1.ExcludeNodeDrainingAnnotation, clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation} {
		by, isSkipped := m.Annotations[skip]
		w.require(!isSkipped || by == afterOwnDrain && !w.isLeftToClusterAPI(), guarantee, "the Machine has the annotation %s", skip)
	}
	w.require(spec.MachineTemplate == nil || metav1.HasAnnotation(m.ObjectMeta, hook), guarantee, "the Machine lacks its pre-drain hook")
	w.require(drainTimeoutOf(m) == w.drainTimeout(), guarantee, "the Machine has a drain timeout of %s", drainTimeoutOf(m))
}

func (w *world) checkTaintsHaveOneOwner() {
	const guarantee = "Taints have one owner"
	node, before := w.node(), w.pausedNode
	if w.pausedNode = nil; node == nil {
		return
	}
	w.require(slices.Contains(node.Spec.Taints, adminTaint), guarantee, "the administrator's taint is gone")
	edited := w.editedNode == node.UID
	w.require(!edited || slices.Contains(node.Spec.Taints, editedTaint), guarantee, "the taint that the administrator changed is gone")
	if w.isHeld() && !w.isMachinePaused() {
		return // See checkHeldNodeWorks.
	}
	if !w.canAct() || w.isMachinePaused() {
		w.require(before == nil || before.UID != node.UID || reflect.DeepEqual(before.Spec.Taints, node.Spec.Taints), guarantee, "the taints changed during a pause")
		w.pausedNode = node
		return
	}
	if !w.isNodeManaged() || !w.isNodeReady() {
		return
	}
	switch spec, closed := w.sm().Spec, w.hasTaint(v1alpha1.ClosingTaint); w.wish() {
	case shouldRun:
		w.require(!closed && w.hasTaint(declaredTaint) == (spec.NodeTaints != nil || edited), guarantee, "the running Node has the taints %v", node.Spec.Taints)
	case shouldStop:
		w.require(closed == spec.ShutdownWhenIdle, guarantee, "the stopping Node has the taints %v", node.Spec.Taints)
	case shouldStay:
		w.require(!closed, guarantee, "the Node stays closed although no deletion is planned")
	}
}

const notice = "45m"

// checkNotice checks that a running Node has the shutdown notice taint if and only if its drain is due within the notice
// period. It allows for a minute of delay.
func (w *world) checkNotice() {
	promised := w.noticeUntil
	w.noticeUntil = time.Time{}
	reachesNode := w.canAct() && w.isNodeManaged() && w.isNodeReady()
	if !reachesNode || w.wish() == shouldStopNow {
		return
	}
	spec, notified := w.sm().Spec, w.hasTaint(v1alpha1.NoticeTaintPrefix+notice)
	isDrainedWithin := func(limit time.Duration) bool {
		lastWanted := time.Now()
		for t := lastWanted.Truncate(time.Minute).Add(time.Minute); time.Until(t) <= limit; t = t.Add(time.Minute) {
			if w.wishAt(t) != shouldStop {
				lastWanted = t
			} else if t.Sub(lastWanted.Truncate(time.Minute)) > duration(spec.GracefulShutdownTimeout) {
				return true
			}
		}
		return false
	}
	isLost := spec.Schedule.Enabled == nil && (w.isInvalid() || w.hours() == nil)
	switch {
	case spec.ShutdownNotice != nil && isLost && w.wish() != shouldStop:
		if w.wish() == shouldStay && time.Now().Before(promised) {
			w.require(notified, "Work is protected", "the notice was lost with the schedule")
			w.noticeUntil = promised
		}
	case spec.ShutdownNotice == nil, w.wish() != shouldStop && !isDrainedWithin(duration(notice)):
		w.require(!notified, "Taints have one owner", "the Node has a notice, but no drain is due")
	case isDrainedWithin(duration(notice) - time.Minute):
		w.require(notified, "Work is protected", "the Node has no notice")
		if w.wish() == shouldRun {
			w.noticeUntil = w.sm().Status.NextCleanup.Time
		}
	}
}

func (w *world) checkItConverges() {
	const guarantee = "It converges"
	limit := duration(w.sm().Spec.GracefulShutdownTimeout)
	overdue := w.wish() == shouldStopNow || exceeds(w.offSince, limit) || exceeds(w.idleSince, 3*time.Minute)
	if !w.isLeftToClusterAPI() {
		overdue = w.isDrainOverdue()
	}
	deleted := w.machine() == nil || w.isTerminating()
	w.require(deleted || !overdue || w.rejectsDeletions, guarantee, "the Machine still exists")
	w.require(w.machine() != nil || w.wish() != shouldRun || !w.hasTemplates() || w.awaitsRestoredMachine(), guarantee, "there is no Machine")
}

func (w *world) checkStatusIsTrue() {
	const guarantee = "Status is true"
	sm := w.sm()
	ready, message := conditions.Get(sm, v1alpha1.ReadyCondition), conditions.GetMessage(sm, v1alpha1.MachineReadyCondition)
	w.require(ready != nil && sm.Status.ObservedGeneration == sm.Generation, guarantee, "the status does not describe the current spec")
	isLeftBehind := conditions.GetReason(sm, v1alpha1.NodeLeftBehindCondition) == v1alpha1.NodeWithoutMachineReason
	w.require(!isLeftBehind || w.hasHostWithoutMachine(), guarantee, "no host is left behind")
	switch wanted := w.wish(); {
	case w.lacksPool():
		isExcused := wanted == shouldStay || wanted == shouldStopNow
		w.require(ready.Status == metav1.ConditionFalse || isExcused, guarantee, "the missing pool is not reported: %v", ready)
	case wanted == shouldRun && w.machine() == nil && w.awaitsRestoredMachine():
		w.require(ready.Status == metav1.ConditionFalse, guarantee, "the wait for the restore is not reported: %v", ready)
	case !w.hasTemplates(): // Templates are polled, so their deletion can go unreported for up to an hour.
	case w.hasHostWithoutMachine():
		isKept := wanted != shouldStay && w.overrideAt(time.Now()) != "Reclaimed" && w.hours() != nil
		w.require(!isKept || isLeftBehind && ready.Status == metav1.ConditionFalse, guarantee, "the host without a Machine is not reported: %v", ready)
	case exceeds(w.missingSince, 20*time.Minute), wanted == shouldStopNow && w.machine() != nil, w.isInvalid():
		w.require(ready.Status == metav1.ConditionFalse, guarantee, "a problem is not reported: %v", ready)
	case w.hours() == nil:
		w.require(ready.Status == metav1.ConditionFalse || wanted == shouldStopNow || sm.Spec.Schedule.Enabled != nil, guarantee, "the missing SharedSchedule is not reported")
	case wanted == shouldRun && w.node() != nil && w.editedNode == w.node().UID: // Ready may be False because of the taint conflict.
	case wanted == shouldRun && w.isNodeReady() && w.isNodeManaged() && w.node().Spec.Unschedulable:
		w.require(ready.Status == metav1.ConditionFalse, guarantee, "the cordon is not reported: %v", ready)
		isMaintenance := w.node().UID == w.possibleFailures.usableNode
		w.require(!isMaintenance || !conditions.Has(sm, v1alpha1.StalledCondition), guarantee, "maintenance stalls: %v", ready)
	case wanted == shouldRun && w.isNodeReady() && w.isNodeManaged(), wanted == shouldStop && w.machine() == nil:
		w.require(ready.Status == metav1.ConditionTrue && !conditions.Has(sm, v1alpha1.StalledCondition), guarantee, "nothing is wrong, but Ready is %v", ready)
	case exceeds(w.refusedSince, 3*time.Minute):
		w.require(strings.Contains(message, refusal), guarantee, "the failed idle check is not reported: %s", message)
	}
}

// checkPreviewIsTrue checks the time that `kubectl get` announces for the next transition.
func (w *world) checkPreviewIsTrue() {
	if next, wanted := w.sm().Status.NextChange, w.wish(); w.hours() != nil && (wanted == shouldRun || wanted == shouldStop) {
		w.require(next != nil && w.wishAt(next.Add(-time.Second)) == wanted && w.wishAt(next.Time) != wanted, "The preview is true", "nothing changes at %v", next)
	}
}
