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

package booking

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/targets"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
)

// observer computes the Ready conditions of the Bookings of one Cluster. It reads the targets once for all Bookings
// that select the same schedules.
type observer struct {
	evaluator *schedules.Evaluator
	pools     report.Reader

	found   memo.Cache[targets.Selection, targets.Result]
	running memo.Cache[request, metav1.Condition]
	// measured holds the Nodes of each pool, by its kind and name.
	measured memo.Cache[string, poolNodes]
	// nextChange is the next time at which a condition can change without an event.
	nextChange time.Time
}

// request is what a running Booking asks for. Bookings with the same request have the same Ready condition.
type request struct {
	targets.Selection
	// waitsSince is the start of a Booking whose Nodes have not arrived, and otherwise the current time. A job thus keeps
	// waiting for the Nodes that it woke, even if their regular window opens meanwhile.
	waitsSince time.Time
}

func requestOf(b *v1alpha1.Booking, now time.Time) request {
	r := request{Selection: targets.SelectionOf(b), waitsSince: now}
	switch conditions.GetReason(b, v1alpha1.ReadyCondition) {
	case v1alpha1.BookingStartingReason, v1alpha1.PoolScalingBlockedReason, v1alpha1.ClusterUnreachableReason:
		r.waitsSince = bookings.StartAfter(b, b.CreationTimestamp.Time)
	}
	return r
}

func newObserver(pools report.Reader) *observer {
	return &observer{evaluator: pools.Evaluator, pools: pools}
}

func (o *observer) changesAt(t time.Time) {
	o.nextChange = instants.Next(o.evaluator.Now, o.nextChange, t)
}

func notReady(reason, message string) metav1.Condition {
	return metav1.Condition{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionFalse, Reason: reason, Message: message}
}

func nodesReady(message string) metav1.Condition {
	return metav1.Condition{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.BookingNodesReadyReason, Message: message}
}

func formatTime(t metav1.Time) string { return t.UTC().Format(time.RFC3339) }

// readyCondition returns the Ready condition of a Booking. isAccepted is false if it is invalid or beyond the limit.
func (o *observer) readyCondition(ctx context.Context, b *v1alpha1.Booking, isAccepted bool) (metav1.Condition, error) {
	o.changesAt(b.Spec.From.Time)
	o.changesAt(b.Spec.Until.Time)
	errs := bookings.Validate(b)
	switch {
	case len(errs) > 0:
		return notReady(v1alpha1.InvalidSpecReason, errs.ToAggregate().Error()), nil
	case !b.Spec.Until.After(o.evaluator.Now):
		return notReady(v1alpha1.BookingEndedReason, "spec.until, "+formatTime(b.Spec.Until)+", is in the past. To book the Cluster again, set a later time"), nil
	}

	found, err := o.found.Get(targets.SelectionOf(b), func() (targets.Result, error) { return o.findTargets(ctx, b) })
	switch {
	case err != nil:
		return metav1.Condition{}, err
	case found.IsUnscheduled(b):
		return unscheduled(b, found, o.evaluator.Now), nil
	case found.Mismatch != nil:
		return notReady(found.Mismatch.Reason, found.Mismatch.Message), nil
	case !isAccepted:
		return notReady(v1alpha1.BookingLimitExceededReason, bookings.DescribeLimit(b.Spec.ClusterName)), nil
	case b.Spec.From.After(o.evaluator.Now):
		return upcoming(b, found), nil
	}

	asked := requestOf(b, o.evaluator.Now)
	return o.running.Get(asked, func() (metav1.Condition, error) { return o.summarize(ctx, found, asked) })
}

func (o *observer) findTargets(ctx context.Context, b *v1alpha1.Booking) (targets.Result, error) {
	found, err := targets.Find(ctx, o.evaluator, b)
	unreadable, err := availability.Split(err)
	if unreadable != "" {
		found.Mismatch = &sizing.Obstacle{Reason: v1alpha1.ScheduleNotFoundReason, Message: unreadable}
	}
	return found, err
}

// unscheduled returns the condition of a Booking whose Cluster never sleeps, so that a job has nothing to wait for.
func unscheduled(b *v1alpha1.Booking, found targets.Result, now time.Time) metav1.Condition {
	if b.Spec.From.After(now) {
		return notReady(v1alpha1.BookingUpcomingReason, "The Booking starts at "+formatTime(b.Spec.From)+", but "+found.Mismatch.Message)
	}
	ready := nodesReady("There are no Nodes to wait for: " + found.Mismatch.Message)
	ready.Reason = found.Mismatch.Reason
	return ready
}

func upcoming(b *v1alpha1.Booking, found targets.Result) metav1.Condition {
	starts := "The Booking starts at " + formatTime(b.Spec.From)
	for _, t := range found.Targets {
		obstacle := t.ObstacleAt(b.Spec.From.Time)
		if obstacle != nil {
			return notReady(v1alpha1.BookingUpcomingReason, fmt.Sprintf("%s, but would not start %s: %s", starts, t, obstacle.Message))
		}
	}
	return notReady(v1alpha1.BookingUpcomingReason, starts+" for "+found.Names())
}

// summarize returns the condition of a Booking that has begun: that of the target that most needs attention.
func (o *observer) summarize(ctx context.Context, found targets.Result, asked request) (metav1.Condition, error) {
	var worst metav1.Condition
	var awaited targets.Result
	worstRank := 0
	for _, t := range found.Targets {
		o.changesAt(t.Decision.Until())
		size, isAwaited, err := o.awaitedSize(ctx, found.Cluster, t, asked)
		if err != nil {
			return metav1.Condition{}, err
		}

		ready := remarkOn(t)
		if isAwaited {
			awaited.Targets = append(awaited.Targets, t)
			if ready, err = o.judge(ctx, found.Cluster, t, size); err != nil {
				return metav1.Condition{}, err
			}
		}
		rank := rankOf(ready)
		if rank > worstRank {
			worstRank = rank
			worst = ready
			worst.Message = t.String() + ": " + ready.Message
		}
	}
	switch {
	case worstRank > 0:
		return worst, nil
	case len(awaited.Targets) > 0:
		return nodesReady("The booked Nodes of " + awaited.Names() + " are usable"), nil
	default:
		return nodesReady("The Booking adds no Nodes to " + found.Names() + " now. Each pool that wants Nodes has a usable one"), nil
	}
}

// rankOf orders the conditions of targets, from usable Nodes without a remark to a problem.
func rankOf(ready metav1.Condition) int {
	switch {
	case ready.Status == metav1.ConditionTrue && ready.Message == "":
		return 0
	case ready.Status == metav1.ConditionTrue:
		return 1
	case ready.Reason == v1alpha1.BookingStartingReason:
		return 2
	default:
		return 3
	}
}
