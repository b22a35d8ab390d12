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
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// The start of the grace period is stored in an annotation, so that a manager restart or `clusterctl move`
// does not restart the grace period.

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
	if t := inputs.ShutdownSince(o.sm); !t.IsZero() && !t.Before(notBefore) {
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
	default:
		// A spec edit or an override closed the window, so the grace period starts now. The last schedule
		// transition may be so long ago that no grace period would remain.
		return o.now, false
	}
}

// updateShutdownAnnotation sets or removes the annotation that stores the start of the grace period. The
// annotation stays until the Machine has been deleted, even after the grace period, because
// status.nextCleanup already refers to the next window by then.
func (s *statusBuilder) updateShutdownAnnotation() {
	since, recorded := s.shutdownSince()
	switch {
	case s.want == schedule.Off && s.machine != nil && !isDeleting(s.machine) && !recorded:
		metav1.SetMetaDataAnnotation(&s.sm.ObjectMeta, v1alpha1.ShutdownSinceAnnotation, since.UTC().Format(time.RFC3339Nano))
	case s.isScheduledToRun(), s.reason == v1alpha1.DisabledReason, s.isFullyShutDown():
		delete(s.sm.Annotations, v1alpha1.ShutdownSinceAnnotation) // The next shutdown starts a new grace period.
	}
}

// isScheduledToRun reports whether an existing Machine should be running because its window is open. It can
// be true even if the spec is invalid, so that a reopened window still cancels a shutdown.
func (o observed) isScheduledToRun() bool {
	return o.want == schedule.On || o.active && o.reason == v1alpha1.InvalidSpecReason
}
