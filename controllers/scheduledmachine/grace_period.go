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

package scheduledmachine

import (
	"context"
	"fmt"
	"maps"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// recordedShutdown returns the stored start of the grace period, or the zero time if there is none.
func (o observed) recordedShutdown() time.Time {
	return shutdown.StartOf(o.sm, o.machine).Time
}

// hasLegacyShutdown reports whether only the ScheduledMachine stores the start of the grace period.
func (o observed) hasLegacyShutdown() bool {
	return shutdown.StartOf(o.sm, o.machine).Legacy
}

// gracePeriodEnd returns the time at which gracefulShutdownTimeout expires.
func (o observed) gracePeriodEnd() time.Time {
	since, _ := o.shutdownSince()
	return since.Add(shutdown.ForMachine(o.sm.Spec).GracePeriod)
}

// shutdownSince returns the start of the grace period, and whether that time is already stored in the
// shutdown-since annotation. Without a usable annotation, the grace period starts when the manager first sees the
// shutdown, because the Node has accepted Pods until then.
func (o observed) shutdownSince() (since time.Time, recorded bool) {
	stored := o.recordedShutdown()
	if o.isInCurrentShutdown(stored) {
		return stored, true
	}
	reported := o.failingSince()
	if o.isInCurrentShutdown(reported) {
		return reported, false
	}
	return o.now, false
}

// awaitsShutdownRecord reports whether the window has closed, and the start of the grace period is not stored yet.
func (o observed) awaitsShutdownRecord() bool {
	_, recorded := o.shutdownSince()
	return o.want == schedule.Off && !recorded
}

// isInCurrentShutdown reports whether t can be the start of the running grace period.
//
// A time in the future cannot, so that setting the clock back does not extend the grace period indefinitely. Neither
// can a time from an earlier shutdown, for example from a restored backup, which would skip the grace period. A time
// counts as such if the schedule has turned on or off since then, or if status.nextActivation has passed since then.
// The second check detects a window that opened while the manager was down, even if the schedule has been edited or
// overridden since.
func (o observed) isInCurrentShutdown(t time.Time) bool {
	if t.IsZero() || t.After(o.now) {
		return false
	}
	opened := o.sm.Status.NextActivation
	hasReopened := o.hasArrived(opened) && opened.After(t)
	return !hasReopened && !o.lastTransition.After(t)
}

// hasArrived reports whether a time in the status is set and is not in the future.
func (o observed) hasArrived(t *metav1.Time) bool {
	return t != nil && !t.After(o.now)
}

// failingSince returns when the status first reported a shutdown that fails, or the zero time. It stands in for an
// annotation that cannot be written, for example because a webhook is down. Otherwise each retry would restart the
// grace period.
func (o observed) failingSince() time.Time {
	fails := conditions.GetReason(o.sm, v1alpha1.MachineReadyCondition) == v1alpha1.DeleteFailedReason
	if !fails || !conditions.IsFalse(o.sm, v1alpha1.ScheduleActiveCondition) {
		return time.Time{}
	}
	age := min(o.conditionAge(v1alpha1.ScheduleActiveCondition), o.conditionAge(v1alpha1.MachineReadyCondition))
	if conditions.Has(o.sm, v1alpha1.PausedCondition) { // The Node may have accepted Pods during a pause.
		age = min(age, o.conditionAge(v1alpha1.PausedCondition))
	}
	return o.now.Add(-max(age-time.Second, 0)) // A condition's time is rounded down to a second.
}

// conditionAge returns how long an existing condition of the ScheduledMachine has had its status.
func (o observed) conditionAge(conditionType string) time.Duration {
	return max(o.realNow.Sub(conditions.Get(o.sm, conditionType).LastTransitionTime.Time), 0)
}

// shutdownAnnotations returns the Machine's annotations with the start of the grace period set or removed. The
// start stays after the grace period, so that a deletion that has to wait does not start another one.
func (o observed) shutdownAnnotations() map[string]string {
	desired := &metav1.ObjectMeta{Annotations: maps.Clone(o.machine.Annotations)}
	switch {
	case isDeleting(o.machine):
	case o.want == schedule.Off:
		since, _ := o.shutdownSince()
		shutdown.Start{Time: since}.SetOn(desired)
		if o.awaitsShutdownRecord() {
			shutdown.Drain{}.SetOn(desired) // The drain of an earlier shutdown must not count for this one.
		}
	case o.isScheduledToRun(), o.reason == v1alpha1.DisabledReason:
		shutdown.Start{}.SetOn(desired) // The next shutdown starts a new grace period.
	case o.want == schedule.Keep && o.sm.Spec.ShutdownWhenIdle:
		shutdown.Start{}.SetOn(desired) // No deletion is planned, so the Node must accept Pods again.
	}
	return desired.Annotations
}

func (o observed) hasOutdatedShutdownAnnotation() bool {
	return o.machine != nil && !maps.Equal(o.shutdownAnnotations(), o.machine.Annotations)
}

func (o observed) hasUnrecordedShutdown() bool {
	return !isDeleting(o.sm) && (o.hasLegacyShutdown() || o.hasOutdatedShutdownAnnotation())
}

// recordShutdown stores the start or the cancellation of the grace period on the Machine. If a cached object was
// stale, it sets awaitingCache, so that the status still shows which window has ended.
func (r *Reconciler) recordShutdown(ctx context.Context, o observed, next step) (observed, error) {
	legacy := o.hasLegacyShutdown()
	if o.hasOutdatedShutdownAnnotation() {
		machine := *o.machine
		written, err := status.Metadata(ctx, client.WithFieldOwner(r.Client, v1alpha1.FieldManager), &machine,
			func(m *clusterv1.Machine) { m.Annotations = o.shutdownAnnotations() })
		if err != nil {
			return o, fmt.Errorf("updating the annotation %s of Machine %s: %w", v1alpha1.ShutdownSinceAnnotation, machine.Name, err)
		}
		if o.awaitingCache = !written; o.awaitingCache {
			return o, nil
		}
		observeLateness(lateness.Cleanup, o.unhandledWindowEnd(), o.now)
		o.machine = &machine
		r.emitShutdownEvent(ctx, o, next)
	}
	if !legacy {
		return o, nil
	}
	// Remove the annotation of an earlier release once. One that a GitOps tool restores is ignored and left in place.
	sm := *o.sm
	removed, err := status.Metadata(ctx, r.Client, &sm, func(sm *v1alpha1.ScheduledMachine) { shutdown.Start{}.SetOn(&sm.ObjectMeta) })
	o.sm, o.awaitingCache = &sm, !removed
	return o, err
}

func (r *Reconciler) emitShutdownEvent(ctx context.Context, o observed, next step) {
	switch {
	case o.want == schedule.Off:
		r.Recorder.Eventf(o.sm, corev1.EventTypeNormal, v1alpha1.ShutdownStartedEvent, "%s; %s", strings.TrimSuffix(o.message, "."), next.message)
		logCause(ctx, "Shutdown started", o.machine.Name, o.causeFor(o.message), "deadline", o.gracePeriodEnd())
	case o.isScheduledToRun():
		r.Recorder.Eventf(o.sm, corev1.EventTypeNormal, v1alpha1.ShutdownCancelledEvent, "Cancelled the shutdown of Machine %s because the schedule window opened again", o.machine.Name)
		logCause(ctx, "Cancelled the shutdown because the schedule window opened again", o.machine.Name, o.causeFor(o.message))
	}
}

// isScheduledToRun reports whether an existing Machine should be running because its window is open. It can
// be true even if the spec is invalid or a SharedSchedule is missing, so that a reopened window still
// cancels a shutdown.
func (o observed) isScheduledToRun() bool {
	return o.want == schedule.On || o.active && (o.reason == v1alpha1.InvalidSpecReason || o.reason == v1alpha1.ScheduleNotFoundReason)
}
