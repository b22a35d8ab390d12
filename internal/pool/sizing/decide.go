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

package sizing

import (
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

// This file decides the size of a pool. Read it from top to bottom:
//
//  1. wanted computes the size that the valid schedules ask for.
//  2. readNews, in settling.go, finds the edits, transitions and overrides since the manager's last write.
//  3. mayRemove reports whether these inputs can be trusted to remove capacity.
//  4. If so, follow gives the pool that size, after the grace period of grace_period.go. If not, onlyAdd raises it.
//  5. Decide adds the shutdown notices of notice.go, and the holds on the autoscaler of hold.go.
//
// No function modifies the values of its caller. decision.go has the input and the result.

// Decide computes what a pool should be from all its schedules. The controller that scales pools stores the result.
// Status, metrics and the kubectl plugin compare the pool with it.
func Decide(in Input) Decision {
	d := decideSize(in)
	if d.Unscheduled || d.IsPaused() {
		return d
	}
	return withHolds(withNotices(d))
}

// situation holds the facts of one decision. Its methods compute the next state from them.
type situation struct {
	Goal
	news
	in Input
}

// decideSize chooses the next state: a paused pool keeps its replicas, one whose schedules cannot be trusted yet only
// grows, and any other follows them. [Decide] adds the notices and the holds on the autoscaler.
func decideSize(in Input) Decision {
	stored := in.State.withoutHold() // A hold narrows the autoscaler bounds for a while.
	goal := wanted(stored, in.Sources)
	current, happened := readNews(stored, goal, in)
	c := situation{Goal: goal, news: happened, in: in}

	// The end of a Booking does not undo earlier manual scaling.
	stored.seen.Manual = c.trackManualSize(stored)
	current.seen.Manual = stored.seen.Manual
	c.replicasWithoutBookings = stored.seen.Manual.replicasUnder(goal.Target)
	if goal.Target.IsBooked() { // A Booking must not remove replicas that the outside bounds would allow.
		c.replicasWithoutBookings = max(c.replicasWithoutBookings, wanted(stored, goal.Target.withoutBookings().Sources).Limit())
	}

	d := Decision{Goal: c.Goal, Obstacle: c.findObstacle(), in: in}
	switch {
	case d.IsFrozen(): // A ScheduledPool is paused without the plugin, as for a move or a restore, so nothing may change.
		d.State = in.State
	case d.IsPaused(): // With `kubectl 5spot pause`, the Nodes accept Pods again, so they need a new grace period afterwards.
		d.State = in.withMaximumRestored().withGracePeriodReset().withAutoscalerHoldEnded()
	case d.Obstacle != nil: // Edits are not recorded, so they settle when the obstacle has ended.
		d.State = suspended(c.onlyAdd(stored), in)
	case !c.mayRemove(): // An edit must settle first.
		d.State = c.onlyAdd(current)
		d.Waiting = !c.isPureGrowth(current)
	case !goal.isScheduled(): // The last schedule was deleted or disabled.
		d.State = goal.unscheduled(current)
		d.Unscheduled = true
	case c.unsettled: // An edit is settling, but the size need not wait for it.
		d.State = c.follow(current)
	default: // The ordinary case: the schedules are valid, and no edit is unsettled.
		d.State = c.settle(c.follow(current))
	}

	needsNewSize := c.due || c.isStartedBelowMinimum(stored)
	mayApply := goal.isScheduled() && !d.Waiting
	d.Due = needsNewSize && mayApply
	return d
}

// wanted returns the size that the valid and enabled schedules ask for now. The pool's own size, which it would have
// without schedules, is the lower limit in the window of a hibernation schedule, or if it has only peaks or no schedule.
func wanted(s State, sources []Source) Goal {
	goal := Goal{Target: combine(sources), Own: s.ownSize()}
	if goal.Target.isHibernatingNow() && s.toolWantsFewerReplicas() { // With takeOver, a GitOps tool's write changes the saved size.
		goal.Own.Replicas = *s.Saved.Replicas
	}

	switch {
	case !goal.needsOwnSize():
		goal.Wanted = goal.Target.sizeFor(s) // Hibernation does not raise a pool that is below its outside size.
	case goal.Own.Size().Covers(goal.Target.Size):
		goal.Wanted = goal.Own.Size()
		goal.IsAwake = true
	default: // A peak exceeds the own size.
		goal.Wanted = Largest(goal.Own.Size(), goal.Target.Size)
	}
	return goal
}

// findObstacle returns the first reason why the pool cannot follow its schedules, or nil.
func (c situation) findObstacle() *Obstacle {
	if c.in.Paused {
		return &Obstacle{SchedulePausedReason, "the pool has the annotation " + clusterv1.PausedAnnotation}
	}

	for _, s := range c.in.Sources {
		if s.Paused {
			return &Obstacle{SchedulePausedReason, s.pauseCause}
		}
	}

	for _, s := range c.in.Sources {
		if s.Problem != "" {
			return &Obstacle{InvalidScheduleReason, s.Problem}
		}
	}

	if c.cannotReadOwnSize() {
		return &Obstacle{ScaleFailedReason, c.in.State.InvalidSavedSize()}
	}
	return nil
}

// cannotReadOwnSize reports whether the pool should return to a saved size that cannot be read.
func (c situation) cannotReadOwnSize() bool {
	return c.needsOwnSize() && c.in.State.InvalidSavedSize() != ""
}

// mayRemove reports whether valid schedules may lower the replicas or the bounds. While an edit is unsettled, they may
// do so only if the edit is not the cause.
func (c situation) mayRemove() bool {
	switch {
	case !c.unsettled:
		return true
	case !c.isScheduled(): // The last schedule may be about to return under another name.
		return !c.in.State.isControlled() // A pool that is pinned or was never scheduled has nothing to wait for.
	case !c.due: // No new size is due, so a grace period continues, unless the earlier schedules may have cancelled it.
		return !c.mayHaveMissedWindow
	default:
		return c.expected || c.requested // The earlier schedules would shrink the pool now too, or a user has stopped or resumed it.
	}
}

// onlyAdd applies the part of the wanted size that lowers nothing, while an edit is unsettled or a schedule is invalid.
// The rest stays due.
func (c situation) onlyAdd(s State) State {
	if c.cannotReadOwnSize() {
		return s
	}
	if c.isPureGrowth(s) {
		return c.follow(s)
	}

	if c.transition { // Remember it, so that it still overrides manual scaling when the size is applied.
		s.seen.Settling.Transition = true
		s.Applied.Since = instants.Latest(s.Applied.Since, c.Target.Since)
	}

	if c.lostLeadingSchedule(s) { // The schedule that set the size may return, so only peaks raise the pool meanwhile.
		return c.growEarly(s, c.Target.Raise, c.Target.Raise.Min)
	}
	return c.growEarly(s, c.Wanted, c.fewestReplicas())
}

// isPureGrowth reports whether the wanted size is a step up that lowers neither the replicas nor a bound. A new size that
// would add nothing waits, so that reverting the edit leaves manual scaling alone.
func (c situation) isPureGrowth(s State) bool {
	wouldLower := s.Replicas > c.Limit() || !c.Wanted.Covers(s.appliedSize())
	if c.lostLeadingSchedule(s) || wouldLower {
		return false
	}

	isFirstSize := s.Applied.Mode != Sized // The pool is newly scheduled, has its own size, or was sized by another controller.
	if s.GracePeriod != nil {              // Its bounds do not count, because they only hold the autoscaler.
		return isFirstSize || c.asksForMore(s, c.Wanted)
	}

	result := c.withWantedBoundsAndMinReplicas(s)
	grows := c.asksForMore(s, c.Wanted) && !result.hasSizeOf(s)
	lowersNothing := result.Size().Covers(s.Size())
	return lowersNothing && (isFirstSize || grows)
}

// asksForMore reports whether a size exceeds the applied one, or a user has asked for it again.
func (c situation) asksForMore(s State, size Size) bool {
	return c.started || !s.appliedSize().Covers(size)
}

// lostLeadingSchedule reports whether the schedule that set the size is gone or invalid, and no other one has its form.
// It may return, so the pool does not go back to its own size yet, unless a user starts it.
func (c situation) lostLeadingSchedule(s State) bool {
	if !c.isScheduled() {
		return true
	}
	return c.Target.precedence < s.seen.Precedence && !c.started
}

// growEarly applies the part of a new size that is larger than the pool.
// The whole size stays due. A size that is not new changes nothing, so that manual scaling stays.
func (c situation) growEarly(s State, size Size, replicas int32) State {
	isNew := c.transition || c.asksForMore(s, size)
	grown := c.raise(c.saveOwnSize(s), size, replicas)
	if !isNew || grown.hasSizeOf(s) {
		return s
	}

	grown.Applied.Mode = Sized
	grown.Applied.Size = Largest(s.Applied.Size, size)
	// RaisedTo marks replicas for removal at the end of a peak, so it ignores a peak that the pool's replicas already reach.
	if c.Target.Raise.Max > s.Replicas {
		grown.seen.RaisedTo = max(s.seen.RaisedTo, c.Target.Raise.Max)
	}

	grown.seen.Settling.Due = true
	if s.Applied.Mode != Sized { // The first scheduled size overrides earlier scaling.
		grown.seen.Settling.Transition = true
	}
	return grown
}

// follow changes the size when a new one is due, and during a grace period. At other times, others may scale the pool.
func (c situation) follow(s State) State {
	switch {
	case c.due:
		s = c.apply(s)
	case c.in.Reset: // The replicas have fallen back to their default.
		s = c.resize(s)
	case s.GracePeriod != nil:
		s = c.continueScaleDown(s)
	}

	if c.isStartedBelowMinimum(s) { // `kubectl 5spot start` undoes a manual scale-down, even if no new size is due.
		s.Replicas = c.startedReplicas()
	}
	return s
}

func (c situation) isStartedBelowMinimum(s State) bool {
	return c.started && s.Replicas < c.startedReplicas()
}

// startedReplicas returns the minimum that a start restores. It includes the pool's own replicas if a schedule only raises them.
func (c situation) startedReplicas() int32 { return max(c.Wanted.Min, c.fewestReplicas()) }

// apply starts to give the pool a new size. That removes replicas that others have added, unless the pool wakes, or the
// size changes between two transitions without a lower maximum.
func (c situation) apply(s State) State {
	next := c.recordAsApplied(c.saveOwnSize(s))

	hasNewSurplus := s.Replicas > c.Limit() && s.GracePeriod == nil
	if !hasNewSurplus {
		return c.resize(next)
	}

	// The surplus comes from the previous scheduled size or from manual scaling. Only resize removes it, after any grace period.
	wakes := c.Target.Own && !c.peakEnds(s)
	if wakes {
		return c.withWantedBoundsAndMinReplicas(next)
	}
	if !c.keepsMaximum(s) { // This is the usual scale-down, for example at the end of a window.
		return c.resize(next)
	}

	isBookingOrPeak := c.Target.IsBooked() || c.Target.Raise.Max >= max(c.Wanted.Max, 1)
	onlyRaises := isBookingOrPeak && c.Wanted.Covers(s.Applied.Size)
	if onlyRaises { // These lower no bound that a user has raised.
		return c.raise(next, c.Wanted, c.Wanted.Min)
	}
	return c.withWantedBoundsAndMinReplicas(next)
}

// keepsMaximum reports whether one scheduled size replaces another between two transitions, and allows at least as many
// replicas. The cause can be an edit, a Booking, a peak, or a tool that changes the own size of a hibernating pool.
// Such a change does not remove the replicas that a user or another controller has added.
func (c situation) keepsMaximum(s State) bool {
	isTransition := c.transition || s.seen.Settling.Transition
	if isTransition || s.toolWantsFewerReplicas() { // With takeOver, a GitOps tool can shrink a hibernating pool.
		return false
	}

	hadScheduledSize := s.Applied.Mode == Sized && !s.seen.Own
	if !hadScheduledSize || c.Target.Own { // The old or the new size is not set by the schedules alone.
		return false
	}

	if c.peakEnds(s) {
		return c.Wanted.Covers(s.Applied.Size)
	}
	return c.Target.Size.Max >= s.Applied.Size.Max
}

// peakEnds reports whether the schedules without an outside size ask for less than before.
func (c situation) peakEnds(s State) bool { return c.Target.Raise.Max < s.seen.RaisedTo }

// recordAsApplied notes that the wanted size is no longer due.
func (c situation) recordAsApplied(s State) State {
	s.seen.Surplus = s.runningPeriods() // The period of an earlier release depends on s.Applied, which changes below.

	// A window that passed unseen, for example while the manager was down, would have cancelled the grace period.
	if c.mayHaveMissedWindow {
		s = s.withGracePeriodReset()
	}

	s.Applied = c.record()
	s.seen.Own = c.Target.Own
	s.seen.RaisedTo = max(s.seen.RaisedTo, c.Target.Raise.Max) // settle lowers it after the grace period.
	s.seen.Settling.Due = false
	s.seen.Settling.Transition = false
	if s.seen.Next.hasPassed(c.in.Now) { // This transition must not count again. settle stores the next one.
		s.seen.Next = nextTransition{}
	}
	return s
}
