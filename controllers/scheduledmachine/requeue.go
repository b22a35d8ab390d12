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
	"sigs.k8s.io/cluster-api/util"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

func requeuePriority(sm *v1alpha1.ScheduledMachine) *int { return ptr.To(priorityOf(sm)) }

// cacheRetry is the requeue delay while the cache lacks a recent write, in case no watch event follows.
const cacheRetry = 500 * time.Millisecond

// result returns when to reconcile again.
func (s *statusBuilder) result(now time.Time) ctrl.Result {
	result := ctrl.Result{RequeueAfter: requeue.AfterReconcile(s.now, now, s.nextRequeueTime())}
	result = util.LowestNonZeroResult(result, status.RequeueForVerdict(s.sm))
	result.Priority = requeuePriority(s.sm)
	return result
}

// resultForStatus returns the result of a reconcile that has only its status left to write. That gets a low
// priority, so that creations go first when many windows open at once. A deletion or a transition must not wait
// behind those creations.
func (o observed) resultForStatus(delay time.Duration) ctrl.Result {
	const imminent = time.Minute
	result, transition := ctrl.Result{Priority: requeuePriority(o.sm), RequeueAfter: delay}, requeue.Earliest(o.nextActivation, o.nextCleanup)
	if o.want == schedule.On && (transition.IsZero() || transition.Sub(o.now) > imminent) {
		result.Priority = ptr.To(handler.LowPriority)
	}
	return result
}

// nextRequeueTime returns the time of the next timed reconcile, or the zero time if none is needed. The
// time is in the past if a step that was due has failed.
func (s *statusBuilder) nextRequeueTime() time.Time {
	return requeue.Earliest(s.nextActivation, s.nextCleanup, s.windowOpens, s.next.requeueAt, s.preflightRetryAt, s.refreshAt)
}

// hasPassed reports whether t is at or before the time of this reconcile. The zero time never passes.
func (s *statusBuilder) hasPassed(t time.Time) bool {
	return !t.IsZero() && !t.After(s.now)
}

// scheduleRefresh requests a reconcile at t, for a status change that no watch event would trigger. It
// ignores times that are not in the future.
func (s *statusBuilder) scheduleRefresh(t time.Time) {
	if t.After(s.now) {
		s.refreshAt = requeue.Earliest(s.refreshAt, t)
	}
}
