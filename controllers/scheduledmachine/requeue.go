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

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// atNextEdge queues what failed for the instant at which something is due next, unless
// that had passed when the reconcile began: then the retry is for it. Of the two the queue
// keeps the earlier. controller-runtime drops RequeueAfter of a reconcile that returns an
// error, and the retries of one that goes on failing come too seldom to meet an edge.
func (r *Reconciler) requeueAfterError(req reconcile.Request, s *statusBuilder) {
	if s.nextRequeueTime().After(s.now) {
		r.queue.(priorityqueue.PriorityQueue[reconcile.Request]).AddWithOpts(priorityqueue.AddOpts{After: s.requeueAfter(r.Clock.Now()), Priority: requeuePriority(s.sm)}, req)
	}
}

// lookAgain brings the reconcile that tells in status of a Machine that was made, behind
// everything that is due by then, where no event of the Machine does before.
var requeueSoon = ctrl.Result{RequeueAfter: 500 * time.Millisecond, Priority: ptr.To(handler.LowPriority)}

// tellsLater tells whether status can wait: where many windows open at once, their Machines
// come before talk of those that exist. To the API server a status is as much work as a
// Machine. A Machine is talked of when it is ten seconds old, whatever else is being made.
func (r *Reconciler) shouldDeferStatus(original *v1alpha1.ScheduledMachine, s *statusBuilder) bool {
	const maxDeferral, imminent = 10 * time.Second, time.Minute
	if s.want != schedule.On || s.machine == nil || s.next.waiting || s.problem != nil {
		return false
	}
	if !equality.Semantic.DeepEqual(original.Annotations, s.sm.Annotations) {
		return false
	}
	if next := s.requeueAfter(r.Clock.Now()); next != 0 && next < imminent {
		return false // What is due then must not wait behind everything else.
	}
	// The Machine's age is by the API server's clock, not by that of schedules.
	return s.justCreated || r.creationsInFlight.Load() > 0 && time.Since(s.machine.CreationTimestamp.Time) < maxDeferral
}

func requeuePriority(sm *v1alpha1.ScheduledMachine) *int { return ptr.To(priorityOf(sm)) }

// sleep is the time from now until the next instant at which something is due, or zero.
func (s *statusBuilder) requeueAfter(now time.Time) time.Duration {
	next := s.nextRequeueTime()
	if next.IsZero() {
		return 0
	}
	// At least a millisecond: zero would mean never.
	return max(next.Sub(now), time.Millisecond)
}

// soonest is the instant at which something is due next; it has passed where a step that
// was due could not be done; zero: never.
func (s *statusBuilder) nextRequeueTime() time.Time {
	return earliest(s.nextActivation, s.nextCleanup, s.windowOpens, s.next.requeueAt, s.preflightRetryAt, s.refreshAt)
}

// earliest leaves out what never comes, which is zero.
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
