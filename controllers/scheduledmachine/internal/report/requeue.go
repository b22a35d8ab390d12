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
	"time"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

const (
	defaultPriority = 50
	// killSwitchBoost is added to the priority while killSwitch is set, so that it exceeds every spec.priority.
	killSwitchBoost = 256
)

// Priority returns the priority of a ScheduledMachine in the work queue.
func Priority(sm *v1alpha1.ScheduledMachine) int {
	priority := int(ptr.Deref(sm.Spec.Priority, defaultPriority))
	if sm.Spec.KillSwitch {
		priority += killSwitchBoost
	}
	return priority
}

// Result returns when to reconcile again. The reconcile began at the first time, and ends at the second.
func (r Report) Result(began, now time.Time) reconcile.Result {
	result := reconcile.Result{RequeueAfter: requeue.AfterReconcile(began, now, r.RequeueAt)}
	result = util.LowestNonZeroResult(result, status.RequeueForVerdict(r.ScheduledMachine))
	result.Priority = ptr.To(Priority(r.ScheduledMachine))
	return result
}

// Later returns the result of a reconcile that has only its status left to write. That gets a low
// priority, so that creations go first when many windows open at once. A deletion or a transition must not wait
// behind those creations.
func Later(s state.Snapshot, delay time.Duration) reconcile.Result {
	const imminent = time.Minute
	priority := Priority(s.ScheduledMachine)
	transition := instants.Earliest(s.NextActivation, s.NextCleanup)
	isTransitionImminent := !transition.IsZero() && transition.Sub(s.Now) <= imminent
	if s.Want == schedule.On && !isTransitionImminent {
		priority = handler.LowPriority
	}
	return reconcile.Result{Priority: &priority, RequeueAfter: delay}
}

func (b *builder) nextRequeueTime() time.Time {
	return instants.Earliest(b.NextActivation, b.NextCleanup, b.WindowOpens, b.Result.Step.RequeueAt, b.Findings.RecheckAt, b.refreshAt)
}

// scheduleRefresh requests a reconcile at t, for a status change that no watch event would trigger. It
// ignores times that are not in the future.
func (b *builder) scheduleRefresh(t time.Time) {
	b.refreshAt = instants.Next(b.Now, b.refreshAt, t)
}
