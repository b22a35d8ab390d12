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
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// observed holds all inputs of a decision. The Machines are shared with the cache.
type observed struct {
	cluster *clusterv1.Cluster
	pool    pool.Pool
	// machines is empty for a MachinePool.
	machines []clusterv1.Machine
	sources  []pool.Source
	now      time.Time

	// The remaining fields are derived from the ones above.
	target   pool.Target
	current  state
	topology *topologyEntry
	owners   owners
}

func newObserved(cluster *clusterv1.Cluster, p pool.Pool, machines []clusterv1.Machine, sources []pool.Source, now time.Time) *observed {
	o := &observed{
		cluster: cluster, pool: p, machines: machines, sources: sources, now: now,
		target: pool.Combine(sources), current: stateOf(p), topology: topologyOf(cluster, p),
	}
	if len(sources) > 0 || o.wasScheduled() { // Most pools have no schedule, and parsing managedFields is slow.
		o.owners = ownersOf(p)
	}
	return o
}

func (o *observed) wasScheduled() bool { return slices.ContainsFunc(ownKeys, o.current.has) }

// decision is the desired state of a pool and its Machines.
type decision struct {
	state
	// claim forces a write even if no value changes, to become a field manager of the size.
	claim bool
	// release gives up the ownership of all fields.
	release bool
	// cause explains a change of size in the Event.
	cause string
	// shutdowns has an entry for each Machine that takes part in shutdownWhenIdle, by name.
	shutdowns map[string]pool.Shutdown
	// condition is the desired ReplicasScheduled condition, or nil to remove it.
	condition *metav1.Condition
	// graceEnd is the end of the current grace period, or zero if there is none.
	graceEnd time.Time
}

// decide computes the desired state of a pool. It has no side effects.
func decide(o *observed) decision {
	for _, source := range o.sources {
		switch {
		case source.Paused:
			return o.notScaling(pool.SchedulePausedReason, fmt.Sprintf("%s has the annotation %s", source, clusterv1.PausedAnnotation))
		case source.Problem != "":
			return o.notScaling(pool.InvalidScheduleReason, source.Problem)
		}
	}
	if len(o.target.Sources) == 0 {
		return o.release()
	}
	var boundsPin *pin
	if o.target.HasScheduledPool() { // The variable never sets bounds.
		boundsPin = o.boundsPin()
	}
	if replicasPin := o.replicasPin(); replicasPin != nil || boundsPin != nil {
		return o.leaveToOwner(replicasPin, boundsPin)
	}
	return o.followSchedule()
}

// unchanged returns a decision that does not write the pool.
func (o *observed) unchanged() decision {
	return decision{state: stateOf(o.pool), shutdowns: o.pendingRemovals()}
}

// notScaling returns a decision that keeps the size and sets ReplicasScheduled to False.
func (o *observed) notScaling(reason, message string) decision {
	d := o.unchanged()
	d.condition = replicasScheduled(metav1.ConditionFalse, reason, "Not scaling on schedule: "+message)
	return d
}

func replicasScheduled(status metav1.ConditionStatus, reason, message string) *metav1.Condition {
	return &metav1.Condition{Type: pool.ReplicasScheduledCondition, Status: status, Reason: reason, Message: message}
}

// release returns the decision for a pool without an enabled schedule. It restores the saved size and forgets
// the last transition, so that the pool is scaled as soon as it has a schedule again.
func (o *observed) release() decision {
	d := o.unchanged()
	if len(o.sources) > 0 {
		d = o.notScaling(v1alpha1.DisabledReason, "enabled is false in "+o.sources[0].String())
	}
	if !o.wasScheduled() {
		return d
	}
	if o.boundsPin() != nil {
		d.remove(pool.SavedBoundsAnnotation)
	}
	if err := d.restore(); err != nil {
		return o.notScaling(pool.ScaleFailedReason, err.Error())
	}
	if o.replicasPin() != nil {
		d.replicas = o.current.replicas
	}
	d.remove(ownKeys...)
	d.release, d.cause = true, "the pool no longer has an enabled schedule"
	return d
}

const pinnedSuffix = " pinned"

// leaveToOwner returns a decision that keeps the size that another controller sets, and co-owns it. Without a
// second owner, removing replicas from a manifest would delete the field, and Cluster API's webhook would
// default it to 1.
func (o *observed) leaveToOwner(replicasPin, boundsPin *pin) decision {
	d, first := o.unchanged(), cmp.Or(replicasPin, boundsPin)
	d.condition = replicasScheduled(metav1.ConditionFalse, pool.ReplicasPinnedReason, "Not scaling on schedule "+first.message)
	if first.temporary {
		d.condition.Status = metav1.ConditionUnknown
	}
	if first.noWrite {
		return d
	}
	d.claim = replicasPin != nil && o.owners.ofReplicas().areOthers() ||
		boundsPin != nil && (o.owners.ofAnnotations(minSizeKey).areOthers() || o.owners.ofAnnotations(maxSizeKey).areOthers())
	if d.claim || !strings.HasSuffix(d.annotations[pool.RecordAnnotation], pinnedSuffix) {
		d.annotations[pool.RecordAnnotation] = fmt.Sprint(d.replicas, pinnedSuffix)
		d.remove(pool.GracePeriodAnnotation)
	}
	return d
}

// followSchedule returns the decision for a pool whose size the schedule controls. It changes the size at a
// transition and during the grace period. At other times, others may scale the pool.
func (o *observed) followSchedule() decision {
	d, target := o.unchanged(), o.target
	d.cause = target.Deciding.State.Message
	d.condition = replicasScheduled(metav1.ConditionTrue, target.Deciding.State.Reason, describeTarget(target)+". "+d.cause)
	// A pool can lose its last ScheduledPool without a transition, if the variable has the same size.
	mustRestoreBounds := !target.HasScheduledPool() && d.has(pool.SavedBoundsAnnotation)
	switch {
	case !target.IsApplied(o.pool):
		d.annotations[pool.RecordAnnotation] = target.Record().String()
		d.remove(pool.GracePeriodAnnotation)
	case d.has(pool.GracePeriodAnnotation), mustRestoreBounds:
	case o.wasResetToDefault():
		d.claim = true
	default:
		if message := o.describeRevert(); message != "" {
			d.condition = replicasScheduled(metav1.ConditionFalse, pool.ReplicasPinnedReason, message)
		}
		d.claim = o.hasUnownedReplicas()
		return d
	}

	var err error
	switch {
	case target.Awake:
		err = d.restore()
	case target.Hibernates:
		d.saveReplicas()
	case mustRestoreBounds:
		err = d.restoreBounds()
	}
	if err != nil {
		return o.notScaling(pool.ScaleFailedReason, err.Error())
	}
	if !slices.ContainsFunc(o.sources, func(s pool.Source) bool { return s.Inside == nil }) {
		d.remove(pool.SavedReplicasAnnotation) // No schedule hibernates the pool any more, so the size would become outdated.
	}
	if !target.Awake && !o.waitForGracePeriod(&d) {
		d.remove(pool.GracePeriodAnnotation)
		d.replicas = target.Size.Clamp(d.replicas)
		if target.Size.Bounds || target.HasScheduledPool() && d.hasBounds() {
			d.setBounds(target.Size)
		}
	}
	o.trackScaleDown(&d.state)
	return d
}

// hasUnownedReplicas reports whether spec.replicas has no field manager on a pool whose default size is 1.
// Scaling to 0 through the scale subresource has this effect, and later scaling then records no owner either.
// The controller claims the field, so that it can tell such scaling from a reset to the default.
//
// A pool without any managedFields does not count: the API server drops them from objects near the size limit.
func (o *observed) hasUnownedReplicas() bool {
	return len(o.owners) > 0 && len(o.owners.ofReplicas()) == 0 && !o.current.hasBounds()
}

// wasResetToDefault reports whether the last owner of replicas stopped applying the field, so that Cluster
// API's webhook defaulted it to 1.
func (o *observed) wasResetToDefault() bool {
	return o.current.replicas == 1 && o.hasUnownedReplicas() && o.owners.othersAppliedLast()
}

func describeTarget(target pool.Target) string {
	text := "Scheduled replicas: " + target.Size.String()
	if target.Awake {
		text = "Not hibernating"
	}
	if target.HasScheduledPool() {
		text += " (" + target.Deciding.String() + ")"
	}
	return text
}

// requeueAfter returns the delay until the earliest time that is not zero, or zero if there is no such time.
func requeueAfter(now time.Time, times ...time.Time) time.Duration {
	times = slices.DeleteFunc(times, time.Time.IsZero)
	if len(times) == 0 {
		return 0
	}
	// Return at least one millisecond, because zero disables the requeue.
	return max(slices.MinFunc(times, time.Time.Compare).Sub(now), time.Millisecond)
}
