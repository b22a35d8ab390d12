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

// Package decide chooses the scaler's next step for one pool: the state to store, the stages of its Machines, and the
// conditions that explain them. It has no client.
package decide

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// Step is the desired state of a pool and its Machines.
type Step struct {
	sizing.Decision
	// Claim forces a write even if no value changes, to become a field manager of the size, or to cease to be one.
	Claim bool
	// Cause explains a change of size. The controller completes it for the Event and the log.
	Cause string
	// FollowsSchedule is true if that cause is the state of the deciding schedule.
	FollowsSchedule bool
	// Shutdowns has an entry for each Machine that takes part in shutdownNotice, shutdownWhenIdle or the manager's drain, by name.
	Shutdowns map[string]shutdown.PoolRecord
	// NewDrains names the Machines in the stage Draining that need a new request.
	NewDrains []string
	// NoticeExpiry is the time at which a notice that outlasts an obstacle ends, or zero.
	NoticeExpiry time.Time
	// CountDeadline is the time at which the surplus Machines are chosen without the missing counts of their Pods, or zero.
	CountDeadline time.Time
	// Condition is the desired ReplicasScheduled condition, or nil to remove it.
	Condition *metav1.Condition
}

// Next completes the result of [sizing.Decide]: it yields to other owners of the size, and chooses the Machines
// to remove. It has no side effects. realNow is compared with the timestamps of Machines.
func Next(o *Observed, realNow time.Time) Step {
	d := Step{Decision: o.Scheduled, Shutdowns: o.pendingRemovals()}
	if d.Waiting && d.GracePeriod != nil { // The grace period may continue when the schedules have settled.
		for _, m := range o.Members() {
			d.Shutdowns[m.Machine.Name] = m.PoolRecord
		}
	}

	var boundsPin *ownership.Pin
	if o.Target.HasScheduledPool() { // The variable never sets bounds.
		boundsPin = o.Claims().BoundsPin()
	}

	replicasPin := o.Claims().ReplicasPin()
	pinned := replicasPin != nil || boundsPin != nil
	switch {
	case d.Obstacle != nil:
		d.Condition = notScaling(d.Obstacle.Reason, d.Obstacle.Message)
		d.Cause = cmp.Or(o.Target.Deciding.State.Message, d.Obstacle.Message)
		d.FollowsSchedule = true
		if pinned {
			d.State = o.Current
		}
		if pinned || d.IsPaused() {
			return o.withNotices(d)
		}
	case len(o.Target.Sources) == 0:
		return o.withNotices(o.unschedule(d, replicasPin))
	case pinned:
		return o.leaveToOwner(d, replicasPin, boundsPin)
	default:
		d = o.followSchedule(d)
	}

	d.TakenOver = o.isTakenOver()
	d.ScaleDown = o.Current.TrackScaleDown(d.Replicas, o.Machines, realNow)
	if d.Replicas < o.Current.Replicas {
		return o.markFirst(d)
	}
	return o.withNotices(d)
}

// markFirst delays a scale-down until its Machines are marked for deletion.
func (o *Observed) markFirst(d Step) Step {
	marks := o.planMarks(d.Replicas)
	if marks != nil {
		d.State = o.Current
		d.Claim = false
		d.Shutdowns, d.NewDrains = marks, nil
	}
	return d
}

func notScaling(reason, message string) *metav1.Condition {
	return ReplicasScheduled(metav1.ConditionFalse, reason, "Not scaling on schedule: "+message)
}

// ReplicasScheduled returns the condition of that type.
func ReplicasScheduled(status metav1.ConditionStatus, reason, message string) *metav1.Condition {
	return &metav1.Condition{Type: pool.ReplicasScheduledCondition, Status: status, Reason: reason, Message: message}
}

// unschedule completes the decision for a pool without an enabled schedule.
func (o *Observed) unschedule(d Step, replicasPin *ownership.Pin) Step {
	d.Cause = "the pool no longer has an enabled schedule"
	announcement := d.Announcement()
	switch {
	case announcement != "":
		d.Condition = ReplicasScheduled(metav1.ConditionTrue, sizing.SettlingReason, announcement)
	case len(o.Sources) > 0 && o.Pool.IsControlPlane():
		d.Condition = ReplicasScheduled(metav1.ConditionFalse, sizing.ControlPlanePoolReason, pool.DescribeControlPlanes(o.Pool))
	case len(o.Sources) > 0:
		d.Condition = notScaling(v1alpha1.DisabledReason, o.Sources[0].String()+": "+o.Sources[0].State.Message)
	}

	if replicasPin != nil {
		d.Replicas = o.Current.Replicas
	}
	if o.Claims().BoundsPin() != nil {
		d.Bounds = o.Current.Bounds
	}
	return d
}

// leaveToOwner keeps the size that another controller sets, and co-owns it. Without a second owner, removing
// replicas from a manifest would delete the field, and Cluster API's webhook would default it to 1.
func (o *Observed) leaveToOwner(d Step, replicasPin, boundsPin *ownership.Pin) Step {
	first := cmp.Or(replicasPin, boundsPin)
	d.State = o.Current
	d.Shutdowns = o.pendingRemovals()
	d.Cause = "another controller sets the size"
	d.Condition = ReplicasScheduled(metav1.ConditionFalse, sizing.ReplicasPinnedReason, o.Claims().Explain(first, ""))
	if first.Temporary {
		d.Condition.Status = metav1.ConditionUnknown
	}
	if o.Current.TakenOver {
		d.State = d.HandedBack()
		d.Cause = "the pool is no longer taken over, so it returns to its own size"
		return d
	}
	if first.NoWrite {
		return d
	}

	isOwnedByOthers := func(key string) bool { return o.Owners.OfAnnotations(key).AreOthers() }
	claimsReplicas := replicasPin != nil && o.Owners.OfReplicas().AreOthers()
	claimsBounds := boundsPin != nil && slices.ContainsFunc(sizing.BoundKeys, isOwnedByOthers)
	d.Claim = claimsReplicas || claimsBounds
	if d.Claim || d.Applied.Mode != sizing.Pinned {
		d.State = o.Current.Pin()
	}
	if boundsPin != nil {
		d.AdoptBounds()
	}
	return d
}

// followSchedule completes the decision for a pool whose size the schedule controls.
func (o *Observed) followSchedule(d Step) Step {
	d.Cause = o.Target.Deciding.State.Message
	d.FollowsSchedule = true
	d.Claim = o.hasUnownedReplicas()
	if o.isTakenOver() {
		d.Claim = o.ownsFields()
	}

	d.Condition = ReplicasScheduled(metav1.ConditionTrue, o.Target.Deciding.State.Reason, o.DescribeTarget()+". "+d.Cause)
	announcement := d.Announcement()
	hold := d.DescribeOpeningHold()
	revert := o.Claims().DescribeRevert(o.Scheduled, o.Current)
	notice := d.DescribeNotice()
	switch {
	case announcement != "":
		d.Condition = ReplicasScheduled(metav1.ConditionTrue, sizing.SettlingReason, announcement)
	case hold != "":
		d.Condition.Message = o.DescribeTarget() + ". " + hold
	case d.Waiting || d.Due || d.Replicas < o.Current.Replicas:
	case d.GracePeriod != nil:
		return o.continueGracePeriod(d)
	case revert != "":
		d.Condition = ReplicasScheduled(metav1.ConditionFalse, sizing.ReplicasPinnedReason, revert)
	case notice != "":
		d.Condition.Message = o.DescribeTarget() + ". " + notice
	}
	return d
}
