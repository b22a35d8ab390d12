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

package pool

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
)

// Input holds everything that the size of a pool depends on.
type Input struct {
	State   State
	Sources []Source
	Now     time.Time
	// ReadyNodes ends the hold on the autoscaler maximum after a start from zero.
	ReadyNodes int32

	// Only the controller that scales pools sets the remaining fields.

	// SettlingTime is the length of a wait that starts now. The end of a running wait is part of State.
	SettlingTime time.Duration
	// Reset is true if the replicas fell back to their default, so that the scheduled size must be written again.
	Reset bool
	// ChoosesMachines is true if the caller ends a grace period with shutdownWhenIdle itself.
	ChoosesMachines bool
}

// Input returns the input for the pool as it is now.
func (p Pool) Input(sources []Source, now time.Time) Input {
	return Input{State: p.State(), Sources: sources, Now: now, ReadyNodes: p.ReadyReplicas()}
}

// Obstacle explains why a pool cannot follow its schedules.
type Obstacle struct {
	// Reason is a reason of the ReplicasScheduled condition.
	Reason, Message string
}

// Decision is what a pool should be now.
type Decision struct {
	// State is the state to store.
	State
	Target Target
	// Own holds the replicas and bounds that the pool would have without its schedules.
	Own State
	// Wanted is the size that the schedules ask for. IsAwake is true if that is the pool's own size.
	Wanted  Size
	IsAwake bool

	// Obstacle is nil if the pool can follow its schedules.
	Obstacle *Obstacle
	// Due is true if Wanted has not been applied yet, and does not wait for the schedules to settle.
	Due bool
	// Waiting is true if Wanted, or the release of the pool, waits for the schedules to settle.
	Waiting bool
	// Released is true if the pool has no enabled schedule, and State has no stored state left.
	Released bool
	// Removals holds the coming scale-downs whose shutdown notice has begun, earliest first. It is empty while the
	// schedules settle.
	Removals []Removal

	in         Input
	nextNotice time.Time
}

// Decide computes what a pool should be from all its schedules. It has no side effects. The controller that
// scales pools stores the result. Status, metrics and the kubectl plugin compare the pool with it.
func Decide(in Input) Decision {
	d := decideSize(in)
	if d.Obstacle == nil {
		d.Removals = d.findRemovals(d.Replicas)
		d.holdWhileOpening()
		d.holdDuringNotice()
	}
	return d
}

// decideSize is the part of [Decide] that does not look ahead or hold the autoscaler maximum.
func decideSize(in Input) Decision {
	d := Decision{State: in.State.withoutHold(), Target: combine(in.Sources), in: in}
	d.Own, d.Wanted = d.ownSize(), d.Target.Size
	if d.Target.Own || len(d.Target.Sources) == 0 {
		if d.Wanted, d.IsAwake = d.Own.Size(), d.Own.Size().Covers(d.Wanted); !d.IsAwake {
			d.Wanted = Largest(d.Wanted, d.Target.Size)
		}
	}
	n := d.readNews()
	switch d.Obstacle = d.findObstacle(); {
	case d.Obstacle != nil:
		d.Due = len(d.Target.Sources) > 0 && d.isDue(n)
		d.State = in.State.suspend(d.Obstacle.Reason, in.Now)
		return d
	case len(d.Target.Sources) == 0 && (d.Applied.Mode == Pinned || d.Applied.Mode == 0 && d.Saved == Saved{} && !in.State.seen.exists()):
		d.release() // No schedule controls the size, so there is nothing to wait for.
	case d.IsSettling():
		d.whileSettling(n)
	default:
		d.settle(n)
	}
	return d
}

func (d *Decision) findObstacle() *Obstacle {
	if i := slices.IndexFunc(d.in.Sources, func(s Source) bool { return s.Paused }); i >= 0 {
		return &Obstacle{SchedulePausedReason, fmt.Sprintf("%s has the annotation %s", d.in.Sources[i], clusterv1.PausedAnnotation)}
	}
	for _, s := range d.in.Sources {
		if s.Problem != "" {
			return &Obstacle{InvalidScheduleReason, s.Problem}
		}
	}
	if problem := d.InvalidSavedSize(); problem != "" && (d.Target.Own || len(d.Target.Sources) == 0) {
		return &Obstacle{ScaleFailedReason, problem}
	}
	return nil
}

// suspend returns the state of a pool that cannot follow its schedules. A pause changes nothing. After any other
// obstacle, the grace period starts again, because the Nodes accept Pods meanwhile. So does the settling time.
func (s State) suspend(reason string, now time.Time) State {
	if reason == SchedulePausedReason {
		return s
	}
	if s.GracePeriod != nil {
		s.GracePeriod = &GracePeriod{Replicas: s.GracePeriod.Replicas}
	}
	if s.seen.Settling.inProgress() {
		s.seen.Schedules = slices.Clone(s.seen.Schedules)
		for i := range s.seen.Schedules {
			s.seen.Schedules[i].Revision = ""
		}
	}
	if s.hasNoticeHold(now) { // The drain keeps its time if the obstacle ends before then.
		return s
	}
	return s.withoutHold()
}

// record returns the value of Applied for the wanted size.
func (d *Decision) record() Applied {
	if d.IsAwake {
		return Applied{Mode: Awake, Since: d.Target.Since}
	}
	return Applied{Mode: Sized, Size: d.Wanted, Since: d.Target.Since}
}

func (d *Decision) isDue(n news) bool {
	wanted := d.record()
	if !d.IsAwake && d.Target.Own != d.seen.Own { // The replicas can differ although the bounds are the same.
		return true
	}
	return n.transition || d.seen.Settling.Due || d.seen.Settling.Transition || d.Applied.Mode != wanted.Mode || d.Applied.Size != wanted.Size
}

// follow changes the size at a transition and during the grace period. At other times, others may scale the pool.
func (d *Decision) follow(n news) {
	switch {
	case len(d.Target.Sources) == 0:
		d.release()
	case d.isDue(n):
		d.apply(n)
	case d.GracePeriod != nil, d.in.Reset:
		d.resize()
	case n.started && d.Replicas < d.Wanted.Min:
		d.Replicas, d.Due = d.Wanted.Min, true
	}
}

// release returns the pool to its own size, without shrinking it.
func (d *Decision) release() {
	d.State, d.Released = State{Replicas: max(d.Replicas, d.Own.Replicas), Bounds: d.Own.Bounds}, true
}

// apply starts to give the pool its wanted size.
func (d *Decision) apply(n news) {
	// A schedule without an outside size does not override manual scaling when it becomes active.
	onlyRaises := d.Target.Raise.Max >= max(d.Wanted.Max, 1) && !d.Target.Own && !d.seen.Own && !n.transition && !d.seen.Settling.Transition && d.GracePeriod == nil &&
		d.Applied.Mode == Sized && d.Wanted.Covers(d.Applied.Size) && d.Replicas > d.Wanted.Max
	d.saveOwnSize()
	d.Applied, d.GracePeriod, d.Due, d.seen.Own = d.record(), nil, true, d.Target.Own
	d.seen.Settling.Due, d.seen.Settling.Transition, d.seen.RaisedTo = false, false, max(d.seen.RaisedTo, d.Target.Raise.Max)
	if !d.in.Now.Before(d.seen.Next.At.Time) {
		d.seen.Next = nextTransition{}
	}
	if onlyRaises {
		d.grow(d.Wanted)
		d.seen.Settling.Due = d.IsSettling() // That schedule may be removed yet.
	} else {
		d.resize()
	}
}

// grow raises the replicas and the existing bounds to a size.
func (d *Decision) grow(size Size) {
	if d.Replicas = max(d.Replicas, size.Min); d.writesBounds() && !d.Size().Covers(size) {
		d.setBounds(Largest(d.Size(), size))
	}
}

// writesBounds reports whether the pool has bounds that follow the schedule. The variable alone leaves them alone.
func (d *Decision) writesBounds() bool {
	return d.Bounds.Exist() && (d.Target.HasScheduledPool() || d.Saved.Bounds != nil)
}

// Limit returns the largest number of replicas that the schedules allow.
func (d Decision) Limit() int32 {
	if d.Target.Own || d.IsAwake {
		return max(d.Wanted.Max, d.Own.Replicas)
	}
	return d.Wanted.Max
}

// resize sets the wanted size, after the grace period if the pool is too large. The period starts when the manager
// sees the transition, which an edit can move so far into the past that no time would remain.
func (d *Decision) resize() {
	policy, grace := d.Policy(), ptr.Deref(d.GracePeriod, GracePeriod{})
	switch {
	case policy.GracePeriod == 0 || d.Replicas <= d.Limit():
		d.setWantedSize()
	case grace.Start.IsZero() || grace.Start.After(d.in.Now): // Setting the clock back must not extend the period.
		d.GracePeriod = &GracePeriod{Start: d.in.Now.Truncate(time.Second)}
		d.ShrinkInGracePeriod(d.Replicas)
	case d.GraceEnd().IsZero() && (!policy.WhenIdle || !d.in.ChoosesMachines):
		d.setWantedSize()
	}
}

func (d *Decision) setWantedSize() {
	if d.Target.Own {
		d.Replicas = max(d.Replicas, d.Own.Replicas)
	}
	d.Replicas, d.GracePeriod, d.seen.RaisedTo = min(d.Replicas, d.Limit()), nil, d.Target.Raise.Max
	if d.IsAwake {
		d.Bounds, d.Saved = d.Own.Bounds, Saved{}
		return
	}
	if d.Replicas = max(d.Replicas, d.Wanted.Min); d.Wanted.Bounds || d.writesBounds() {
		d.setBounds(d.Wanted)
	}
}

// ShrinkInGracePeriod sets the replicas during the grace period, and ends the period if no surplus is left. It sets
// both bounds to the replicas, because the autoscaler would otherwise replace the Nodes that accept no new Pods.
func (d *Decision) ShrinkInGracePeriod(replicas int32) {
	if replicas <= d.Limit() {
		d.setWantedSize()
		return
	}
	if d.Replicas, d.GracePeriod = replicas, (&GracePeriod{Replicas: replicas, Start: d.GracePeriod.Start}); d.Bounds.Exist() {
		d.setBounds(Exactly(replicas))
	}
}

// EndGracePeriod gives the pool its wanted size, if it is in its grace period.
func (d *Decision) EndGracePeriod() {
	if d.GracePeriod != nil {
		d.setWantedSize()
	}
}

// GraceEnd returns the end of the grace period, or zero if there is none or it has expired.
func (d Decision) GraceEnd() time.Time {
	_, end := d.Policy().At(shutdown.Progress{Since: ptr.Deref(d.GracePeriod, GracePeriod{}).Start}, d.in.Now)
	return end
}

// Until returns the next time at which the decision changes on its own, or zero if there is none.
func (d Decision) Until() time.Time {
	times := []time.Time{d.GraceEnd(), d.seen.Settling.Until.Time, d.hold.Until.Time, d.nextNotice}
	for _, s := range d.in.Sources {
		times = append(times, s.State.Until)
	}
	return requeue.Next(d.in.Now, times...)
}

// Result returns the state after the settling time and the grace period, if nothing else happens meanwhile.
func (d Decision) Result() State {
	if d.Obstacle != nil || d.Released {
		return d.State
	}
	d.State = d.withoutHold()
	d.settle(news{})
	d.EndGracePeriod()
	d.forgetUnusedSize()
	return d.State
}

// Excess returns the number of replicas above the scheduled size that the manager is not going to remove before
// the next transition.
func (d Decision) Excess() int32 {
	if d.Obstacle != nil || d.Waiting || d.GracePeriod != nil || d.IsAwake {
		return 0
	}
	return max(d.Replicas-d.Limit(), 0)
}
