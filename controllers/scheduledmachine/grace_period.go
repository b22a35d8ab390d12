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
	"cmp"
	"context"
	"errors"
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
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// The start of the grace period is stored in an annotation on the Machine. There it survives a manager restart and
// `clusterctl move`, and a GitOps tool that applies the ScheduledMachine cannot overwrite it.

// recordedShutdown returns the stored start of the grace period, or the zero time if there is none.
func (o observed) recordedShutdown() time.Time {
	return inputs.Objects{ScheduledMachine: o.sm, Machine: o.machine}.ShutdownSince()
}

// hasLegacyShutdown reports whether only the ScheduledMachine stores the start of the grace period.
func (o observed) hasLegacyShutdown() bool {
	return inputs.Objects{ScheduledMachine: o.sm, Machine: o.machine}.HasLegacyShutdown()
}

// gracePeriodEnd returns the time at which gracefulShutdownTimeout expires.
func (o observed) gracePeriodEnd() time.Time {
	since, _ := o.shutdownSince()
	return since.Add(parseTimeout(o.sm.Spec.GracefulShutdownTimeout))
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
	case !o.lastTransition.IsZero() && o.sm.Generation == 1 && !conditions.Has(o.sm, v1alpha1.ScheduleActiveCondition):
		// An unedited ScheduledMachine that has a Machine but no status was just moved by clusterctl. No edit can
		// have caused the shutdown, so the grace period started when the schedule window ended.
		return o.lastTransition, false
	case conditions.IsFalse(o.sm, v1alpha1.ScheduleActiveCondition) && conditions.GetReason(o.sm, v1alpha1.MachineReadyCondition) == v1alpha1.DeleteFailedReason:
		// The annotation could not be written, for example because a webhook is down. Start at the time at which the
		// status first reported the shutdown. Otherwise each retry would restart the grace period.
		reported := min(o.conditionAge(v1alpha1.ScheduleActiveCondition), o.conditionAge(v1alpha1.MachineReadyCondition))
		return slices.MaxFunc([]time.Time{o.now.Add(-reported), notBefore}, time.Time.Compare), false
	default:
		// A spec edit or an override closed the window, so the grace period starts now. The last schedule
		// transition may be so long ago that no grace period would remain.
		return o.now, false
	}
}

// conditionAge returns how long an existing condition of the ScheduledMachine has had its status.
func (o observed) conditionAge(conditionType string) time.Duration {
	return max(o.realNow.Sub(conditions.Get(o.sm, conditionType).LastTransitionTime.Time), 0)
}

// withShutdownAnnotation returns the Machine with the annotation that stores the start of the grace period set or
// removed. The annotation stays after the grace period, because status.nextCleanup already refers to the next window
// by then. The result is nil if there is no Machine.
func (o observed) withShutdownAnnotation() *clusterv1.Machine {
	machine := o.machine.DeepCopy()
	switch {
	case machine == nil, isDeleting(machine):
	case o.want == schedule.Off:
		since, _ := o.shutdownSince()
		metav1.SetMetaDataAnnotation(&machine.ObjectMeta, v1alpha1.ShutdownSinceAnnotation, since.UTC().Format(time.RFC3339Nano))
	case o.isScheduledToRun(), o.reason == v1alpha1.DisabledReason:
		delete(machine.Annotations, v1alpha1.ShutdownSinceAnnotation) // The next shutdown starts a new grace period.
	}
	return machine
}

// recordShutdown stores the start or the cancellation of the grace period on the Machine. It must run before the
// status is written, because the start is derived from the previous status. If retry is true, a cached object was
// stale or the write was postponed, and the status must not be written yet.
func (r *Reconciler) recordShutdown(ctx context.Context, o observed, next step) (_ observed, retry bool, err error) {
	legacy := o.hasLegacyShutdown()
	if desired := o.withShutdownAnnotation(); desired != nil && !maps.Equal(desired.Annotations, o.machine.Annotations) {
		machine, written := o.machine.DeepCopy(), false
		postponed, err := r.writes.Run(client.ObjectKeyFromObject(o.sm), writeClass{action: actionUpdateMachine}, func() (err error) {
			written, err = status.Metadata(ctx, client.WithFieldOwner(r.Client, v1alpha1.FieldManager), machine,
				func(m *clusterv1.Machine) { m.Annotations = desired.Annotations })
			return err
		})
		if postponed != nil && !postponed.IsBrief() {
			err = cmp.Or(postponed.LastErr, errors.New("updates of other Machines are hanging; check the admission webhooks for Machines"))
		}
		if err != nil {
			return o, false, fmt.Errorf("updating the annotation %s of Machine %s: %w", v1alpha1.ShutdownSinceAnnotation, machine.Name, err)
		}
		if !written {
			return o, true, nil
		}
		o.machine = machine
		r.emitShutdownEvent(ctx, o, next)
	}
	// Remove the annotation of an earlier release once. One that a GitOps tool restores is ignored and left in place.
	if legacy {
		o.sm = o.sm.DeepCopy()
		removed, err := status.Metadata(ctx, r.Client, o.sm, func(sm *v1alpha1.ScheduledMachine) { delete(sm.Annotations, v1alpha1.ShutdownSinceAnnotation) })
		return o, !removed && err == nil, err
	}
	return o, false, nil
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
