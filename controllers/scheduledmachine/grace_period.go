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
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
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
// shutdown-since annotation. Without a usable annotation, the grace period starts at status.nextCleanup.
//
// The result is never in the future, so that setting the clock back cannot extend the grace period
// indefinitely. Times from an earlier shutdown, for example from a restored backup, are ignored because they
// would skip the grace period. A time counts as such if the schedule has turned on or off since then, or if
// status.nextActivation has passed since then. The second check detects a window that opened while the
// manager was down, even if the schedule has been edited or overridden since.
func (o observed) shutdownSince() (since time.Time, recorded bool) {
	notBefore := o.lastTransition
	if opened := o.sm.Status.NextActivation; opened != nil && opened.After(notBefore) && !opened.After(o.now) {
		notBefore = opened.Time
	}
	if t := o.recordedShutdown(); !t.IsZero() && !t.Before(notBefore) {
		if t.After(o.now) {
			// The clock was set back, so restart the grace period now. Starting at the last schedule transition could
			// skip the grace period if the schedule has been edited.
			return o.now, false
		}
		return t, true
	}
	switch announced := o.sm.Status.NextCleanup; {
	case announced != nil && !announced.After(o.now) && (notBefore.Equal(o.lastTransition) || announced.After(notBefore)):
		// status.nextCleanup is outdated if another schedule window ended while the manager was down. Start the
		// grace period at the end of the most recent window.
		return slices.MaxFunc([]time.Time{announced.Time, o.lastTransition}, time.Time.Compare), false
	case conditions.IsFalse(o.sm, v1alpha1.ScheduleActiveCondition) && conditions.GetReason(o.sm, v1alpha1.MachineReadyCondition) == v1alpha1.DeleteFailedReason:
		// The annotation could not be written, for example because a webhook is down. Start at the time at which the
		// status first reported the shutdown. Otherwise each retry would restart the grace period.
		reported := min(o.conditionAge(v1alpha1.ScheduleActiveCondition), o.conditionAge(v1alpha1.MachineReadyCondition))
		return slices.MaxFunc([]time.Time{o.now.Add(-reported), notBefore}, time.Time.Compare), false
	default:
		// A spec edit or an override closed the window, or a move or restore lost the status. The grace period starts
		// now, because the last schedule transition may be so long ago that none would remain.
		return o.now, false
	}
}

// conditionAge returns how long an existing condition of the ScheduledMachine has had its status.
func (o observed) conditionAge(conditionType string) time.Duration {
	return max(o.realNow.Sub(conditions.Get(o.sm, conditionType).LastTransitionTime.Time), 0)
}

// shutdownAnnotations returns the Machine's annotations with the start of the grace period set or removed. The
// start stays after the grace period, because status.nextCleanup already refers to the next window by then.
func (o observed) shutdownAnnotations() map[string]string {
	desired := &metav1.ObjectMeta{Annotations: maps.Clone(o.machine.Annotations)}
	switch {
	case isDeleting(o.machine):
	case o.want == schedule.Off:
		since, _ := o.shutdownSince()
		shutdown.Start{Time: since}.SetOn(desired)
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
// stale, it sets awaitingCache, so that the status from which the start is derived stays unchanged.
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
		ctrl.LoggerFrom(ctx).Info("Shutdown started", "Machine", o.machine.Name, "deadline", next.requeueAt)
	case o.isScheduledToRun():
		r.Recorder.Eventf(o.sm, corev1.EventTypeNormal, v1alpha1.ShutdownCancelledEvent, "Cancelled the shutdown of Machine %s because the schedule window opened again", o.machine.Name)
		ctrl.LoggerFrom(ctx).Info("Cancelled the shutdown because the schedule window opened again", "Machine", o.machine.Name)
	}
}

// isScheduledToRun reports whether an existing Machine should be running because its window is open. It can
// be true even if the spec is invalid or a SharedSchedule is missing, so that a reopened window still
// cancels a shutdown.
func (o observed) isScheduledToRun() bool {
	return o.want == schedule.On || o.active && (o.reason == v1alpha1.InvalidSpecReason || o.reason == v1alpha1.ScheduleNotFoundReason)
}
