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

package scaling

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// observed holds all inputs of a decision. The Machines are shared with the cache.
type observed struct {
	cluster  *clusterv1.Cluster
	pool     pool.Pool
	machines []clusterv1.Machine
	sources  []pool.Source
	now      time.Time

	// The remaining fields are derived from the ones above. scheduled is the decision without regard to other
	// owners of the size and to idle Machines, and target is its Target.
	current   pool.State
	scheduled pool.Decision
	target    pool.Target
	topology  *topologyEntry
	owners    owners
}

func newObserved(cluster *clusterv1.Cluster, p pool.Pool, machines []clusterv1.Machine, in pool.Input) *observed {
	o := &observed{cluster: cluster, pool: p, machines: machines, sources: in.Sources, now: in.Now, current: in.State, topology: topologyOf(cluster, p)}
	if len(in.Sources) > 0 || p.WasScheduled() { // Most pools have no schedule, and parsing managedFields is slow.
		o.owners = ownersOf(p)
	}
	in.Reset, in.ChoosesMachines = o.wasResetToDefault(), !p.IsMachinePool()
	o.scheduled = pool.Decide(in)
	o.target = o.scheduled.Target
	return o
}

// decision is the desired state of a pool and its Machines.
type decision struct {
	pool.Decision
	// claim forces a write even if no value changes, to become a field manager of the size.
	claim bool
	// cause explains a change of size in the Event.
	cause string
	// shutdowns has an entry for each Machine that takes part in shutdownNotice or shutdownWhenIdle, by name.
	shutdowns map[string]pool.Shutdown
	// noticeExpiry is the time at which a notice that outlasts an obstacle ends, or zero.
	noticeExpiry time.Time
	// condition is the desired ReplicasScheduled condition, or nil to remove it.
	condition *metav1.Condition
}

// decide completes the result of [pool.Decide]: it yields to other owners of the size, and chooses the Machines
// to remove. It has no side effects. realNow is compared with the timestamps of Machines.
func decide(o *observed, realNow time.Time) decision {
	d := decision{Decision: o.scheduled, shutdowns: o.pendingRemovals()}
	if d.Waiting && d.GracePeriod != nil { // The grace period may continue when the schedules have settled.
		for _, m := range o.members() {
			d.shutdowns[m.machine.Name] = m.Shutdown
		}
	}
	var boundsPin *pin
	if o.target.HasScheduledPool() { // The variable never sets bounds.
		boundsPin = o.boundsPin()
	}
	switch replicasPin := o.replicasPin(); {
	case d.Obstacle != nil:
		d.condition, d.cause = notScaling(d.Obstacle.Reason, d.Obstacle.Message), d.Obstacle.Message
		o.keepPendingNotices(&d)
	case len(o.target.Sources) == 0:
		o.release(&d, replicasPin)
		o.planNotices(&d)
	case replicasPin != nil || boundsPin != nil:
		o.leaveToOwner(&d, replicasPin, boundsPin)
	default:
		o.followSchedule(&d)
		o.planNotices(&d)
		d.ScaleDown = o.current.TrackScaleDown(d.Replicas, o.machines, realNow)
	}
	return d
}

func (d *decision) isPaused() bool {
	return d.Obstacle != nil && d.Obstacle.Reason == pool.SchedulePausedReason
}

func notScaling(reason, message string) *metav1.Condition {
	return replicasScheduled(metav1.ConditionFalse, reason, "Not scaling on schedule: "+message)
}

func replicasScheduled(status metav1.ConditionStatus, reason, message string) *metav1.Condition {
	return &metav1.Condition{Type: pool.ReplicasScheduledCondition, Status: status, Reason: reason, Message: message}
}

// release completes the decision for a pool without an enabled schedule.
func (o *observed) release(d *decision, replicasPin *pin) {
	d.cause = "the pool no longer has an enabled schedule"
	if announcement := d.Announcement(); announcement != "" {
		d.condition = replicasScheduled(metav1.ConditionTrue, pool.SettlingReason, announcement)
	} else if len(o.sources) > 0 {
		d.condition = notScaling(v1alpha1.DisabledReason, "enabled is false in "+o.sources[0].String())
	}
	if replicasPin != nil {
		d.Replicas = o.current.Replicas
	}
	if o.boundsPin() != nil {
		d.Bounds = o.current.Bounds
	}
}

// leaveToOwner keeps the size that another controller sets, and co-owns it. Without a second owner, removing
// replicas from a manifest would delete the field, and Cluster API's webhook would default it to 1.
func (o *observed) leaveToOwner(d *decision, replicasPin, boundsPin *pin) {
	first := cmp.Or(replicasPin, boundsPin)
	d.State, d.shutdowns, d.cause = o.current, o.pendingRemovals(), "another controller sets the size"
	d.condition = replicasScheduled(metav1.ConditionFalse, pool.ReplicasPinnedReason, "Not scaling on schedule "+first.message)
	if first.temporary {
		d.condition.Status = metav1.ConditionUnknown
	}
	if first.noWrite {
		return
	}
	d.claim = replicasPin != nil && o.owners.ofReplicas().areOthers() ||
		boundsPin != nil && (o.owners.ofAnnotations(minSizeKey).areOthers() || o.owners.ofAnnotations(maxSizeKey).areOthers())
	if d.claim || d.Applied.Mode != pool.Pinned {
		d.State = o.current.Pin()
	}
	if boundsPin != nil {
		d.AdoptBounds()
	}
}

// followSchedule completes the decision for a pool whose size the schedule controls.
func (o *observed) followSchedule(d *decision) {
	d.cause, d.claim = o.target.Deciding.State.Message, o.hasUnownedReplicas()
	d.condition = replicasScheduled(metav1.ConditionTrue, o.target.Deciding.State.Reason, o.describeTarget()+". "+d.cause)
	switch announcement, hold := d.Announcement(), d.DescribeOpeningHold(); {
	case announcement != "":
		d.condition.Reason, d.condition.Message = pool.SettlingReason, announcement
	case hold != "":
		d.condition.Message = o.describeTarget() + ". " + hold
	case d.Waiting, d.Due:
	case d.GracePeriod != nil:
		o.continueGracePeriod(d)
	default:
		if message := o.describeRevert(); message != "" {
			d.condition = replicasScheduled(metav1.ConditionFalse, pool.ReplicasPinnedReason, message)
		} else if notice := d.DescribeNotice(); notice != "" {
			d.condition.Message = o.describeTarget() + ". " + notice
		}
	}
}

// hasUnownedReplicas reports whether spec.replicas has no field manager on a pool whose default size is 1.
// Scaling to 0 through the scale subresource has this effect, and later scaling then records no owner either.
// The controller claims the field, so that it can tell such scaling from a reset to the default.
//
// A pool without any managedFields does not count: the API server drops them from objects near the size limit.
func (o *observed) hasUnownedReplicas() bool {
	return len(o.owners) > 0 && len(o.owners.ofReplicas()) == 0 && !o.current.Bounds.Exist()
}

// wasResetToDefault reports whether the last owner of replicas stopped applying the field, so that Cluster
// API's webhook defaulted it to 1.
func (o *observed) wasResetToDefault() bool {
	return o.current.Replicas == 1 && o.hasUnownedReplicas() && o.owners.othersAppliedLast()
}

func (o *observed) describeTarget() string {
	text := "Scheduled replicas: " + o.scheduled.Wanted.String()
	switch {
	case o.scheduled.IsAwake && o.target.Hibernates:
		text = "Not hibernating"
	case o.scheduled.IsAwake:
		text = "The pool keeps its own size"
	}
	if o.target.HasScheduledPool() {
		text += " (" + o.target.Deciding.String() + ")"
	}
	return text
}
