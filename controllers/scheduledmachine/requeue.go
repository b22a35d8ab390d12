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
	"time"

	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// requeueAfterError schedules a reconcile for the next schedule transition or deadline after a failed
// reconcile. This is needed because controller-runtime ignores RequeueAfter on error, and its exponential
// backoff could miss the transition. The queue keeps the earlier of this time and the retry. Nothing is
// queued for a time that has already passed, because the retry with backoff covers it.
func (r *Reconciler) requeueAfterError(req reconcile.Request, s *statusBuilder) {
	if s.nextRequeueTime().After(s.now) {
		r.queue.(priorityqueue.PriorityQueue[reconcile.Request]).AddWithOpts(priorityqueue.AddOpts{After: s.requeueAfter(r.Clock.Now()), Priority: requeuePriority(s.sm)}, req)
	}
}

// requeueSoon requeues with low priority to write the status for a new Machine, in case no Machine event
// triggers a reconcile first.
var requeueSoon = ctrl.Result{RequeueAfter: 500 * time.Millisecond, Priority: ptr.To(handler.LowPriority)}

// shouldDeferStatus reports whether the status write for a new Machine should be postponed. A status write
// costs the API server as much as creating a Machine, so creations go first when many windows open at
// once. The write is no longer deferred once the Machine is ten seconds old.
func (r *Reconciler) shouldDeferStatus(s *statusBuilder) bool {
	const maxDeferral, imminent = 10 * time.Second, time.Minute
	if s.want != schedule.On || s.machine == nil || s.next.waiting || s.problem != nil {
		return false
	}
	if next := s.requeueAfter(r.Clock.Now()); next != 0 && next < imminent {
		return false // A low-priority requeue could delay the upcoming schedule transition.
	}
	// CreationTimestamp is in real time, so it cannot be compared with the injected clock.
	return s.justCreated || r.creationsInFlight.Load() > 0 && time.Since(s.machine.CreationTimestamp.Time) < maxDeferral
}

func requeuePriority(sm *v1alpha1.ScheduledMachine) *int { return ptr.To(priorityOf(sm)) }

// requeueAfter returns the delay until the next timed reconcile, or zero if none is needed.
func (s *statusBuilder) requeueAfter(now time.Time) time.Duration {
	next := s.nextRequeueTime()
	if next.IsZero() {
		return 0
	}
	// Return at least one millisecond, because a RequeueAfter of zero disables the requeue.
	return max(next.Sub(now), time.Millisecond)
}

// nextRequeueTime returns the time of the next timed reconcile, or the zero time if none is needed. The
// time is in the past if a step that was due has failed.
func (s *statusBuilder) nextRequeueTime() time.Time {
	return earliest(s.nextActivation, s.nextCleanup, s.windowOpens, s.next.requeueAt, s.preflightRetryAt, s.refreshAt)
}

// earliest returns the earliest non-zero time, or the zero time if there is none.
func earliest(times ...time.Time) (first time.Time) {
	for _, t := range times {
		if !t.IsZero() && (first.IsZero() || t.Before(first)) {
			first = t
		}
	}
	return first
}

// hasPassed reports whether t is at or before the time of this reconcile. The zero time never passes.
func (s *statusBuilder) hasPassed(t time.Time) bool {
	return !t.IsZero() && !t.After(s.now)
}

// scheduleRefresh requests a reconcile at t, for a status change that no watch event would trigger. It
// ignores times that are not in the future.
func (s *statusBuilder) scheduleRefresh(t time.Time) {
	if t.After(s.now) {
		s.refreshAt = earliest(s.refreshAt, t)
	}
}
