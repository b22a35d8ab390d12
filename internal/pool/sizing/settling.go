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
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// kubectl, Flux, Helm and Velero write one object at a time, so the manager sees sets of schedules that nobody
// intended. After a change, a pool therefore only grows until its schedules have been unchanged for the settling
// time. The stored state keeps describing the earlier schedules, so the result does not depend on the order of
// the writes.
//
// While an edit settles, a transition, an override or a cancelled Booking may also have to wait before it shrinks the
// pool. A new notice and the removal of a taint wait too.

// DefaultSettlingTime is the default of the manager's flag --pool-settling-time.
const DefaultSettlingTime = time.Minute

// news is what has happened since the manager last wrote the pool.
type news struct {
	// unsettled is true if a schedule was added, edited or removed less than the settling time ago.
	unsettled bool
	// due is true if the wanted size has yet to be applied.
	due bool
	// transition is true if a schedule with an outside size has opened or closed, or a user has stopped the pool.
	transition bool
	// started is true if a user has started a schedule, or a regular window may have opened or closed during a Booking.
	started bool
	// expected is true if the settled schedules would have asked for this size, or a smaller one, from this minute on.
	expected bool
	// requested is true if a user has stopped or resumed a schedule, and no other schedule has an unsettled edit.
	requested bool
	// mayHaveMissedWindow is true if the settled schedules may have asked for a larger size since the manager last acted.
	mayHaveMissedWindow bool
}

// readNews finds the edits, transitions and overrides since the manager last wrote the pool. It also returns the state
// with the current schedules recorded. stored.seen.Next is the transition that the last settled schedules predicted.
func readNews(stored State, goal Goal, in Input) (State, news) {
	target := goal.Target
	hasStoredSchedules := stored.seen.exists()
	happened := news{
		transition: hasNewTransition(stored, target),
		// The settled schedules would also have asked for this size, or a smaller one, now.
		expected:            stored.seen.Next.hasJustPassed(in.Now) && stored.seen.Next.isCoveredBy(target),
		mayHaveMissedWindow: stored.seen.Next.hasPassed(in.Now) && !stored.seen.Next.isLatest(target),
	}

	// A pool that already has its size from a release without settling has nothing to settle.
	var edits []edit
	if hasStoredSchedules || goal.isDue(stored, happened.transition) {
		edits = findEdits(stored.seen.Schedules, target)
	}

	current := stored
	current.seen.Pool = cmp.Or(in.PoolName, current.seen.Pool)
	current.seen.LostSize = goal.trackLostSize(in)
	current.seen.Settling = nextSettling(stored, edits, target, in)
	happened.unsettled = in.Now.Before(current.seen.Settling.Until.Time)
	current.seen = current.seen.withSchedules(target, happened.unsettled)

	overrides := findOverrideChanges(stored.seen.Overrides, target, in.Now, happened.unsettled)
	current.seen.Overrides = overrides.current
	// A user's stop or resume need not wait for earlier edits of the same schedule to settle.
	happened.requested = len(edits) == 0 && overrides.acceptsEdits(current.seen.Settling.Changed, target)

	if hasStoredSchedules {
		// During a Booking, a transition of the regular schedule acts like a user's start: a pool that someone has
		// scaled below the wanted minimum returns to that minimum.
		settles := current.seen.Settling.inProgress() && !happened.unsettled
		passedUnstoredTransition := happened.unsettled && target.hasJustPassedBookedTransition(in.Now)
		passedTransition := stored.seen.Next.hasPassed(in.Now) || passedUnstoredTransition
		regularMayHaveChanged := passedTransition || overrides.resumed || settles
		changedDuringBooking := regularMayHaveChanged && target.hasRunningOrRecentBooking(in.Now)

		happened.started = overrides.started || changedDuringBooking
		happened.transition = happened.transition || overrides.stopsPool(current, target)
	}

	happened.due = goal.isDue(current, happened.transition)
	return current, happened
}

// hasNewTransition reports whether the clock has passed a transition. An edit can also move the previous transition, so
// that counts only if it is at or after the stored next transition. State from an earlier release has none to compare.
func hasNewTransition(s State, t Target) bool {
	var since time.Time
	for _, source := range t.Sources {
		if !source.OnlyRaises && !source.isBridged() { // Peaks, and transitions that a Booking covers, do not count.
			since = instants.Latest(since, source.lastTransition())
		}
	}

	if !since.After(s.Applied.Since) {
		return false
	}
	return !s.seen.exists() || s.seen.Next.hasPassed(since)
}

// isDue reports whether the wanted size has yet to be applied.
func (g Goal) isDue(s State, transition bool) bool {
	record := g.record()
	wasPostponed := s.seen.Settling.Transition || s.seen.Settling.Due
	switch {
	case transition || wasPostponed:
		return true
	case s.Applied.Mode != record.Mode:
		return true
	case s.Applied.Size != record.Size && !g.Target.keepsFullOutsideSize(s): // A hibernating pool keeps an earlier release's larger size.
		return true
	case g.IsAwake: // The pool was already given its own size.
		return false
	}

	// The same size means something else if it begins or ceases to include the pool's own replicas, or if the first
	// ScheduledPool joins the variable, which has left the bounds alone.
	writesFirstBounds := g.writesBounds(s) && s.Saved.Bounds == nil
	takesOverBounds := s.seen.Settling.inProgress() && writesFirstBounds
	return g.Target.Own != s.seen.Own || takesOverBounds
}

// edit is a change to the schedule of a name. Its description names the object that a user has changed.
type edit struct{ name, description string }

// findEdits returns the schedules that were added, changed or removed, compared with the stored ones.
func findEdits(stored []seenSchedule, t Target) (edits []edit) {
	for _, sources := range [][]Source{t.Sources, t.Superseded} {
		for _, s := range sources {
			before, found := findSchedule(stored, s.Name)
			if !found {
				edits = append(edits, edit{s.Name, s.String() + " now applies"})
			} else if before.Revision != s.Revision {
				edits = append(edits, edit{s.Name, s.editedSince(before.Revision) + " changed"})
			}
		}
	}

	removed := missingFrom(t.schedules(), stored) // This includes the schedules that are now disabled or invalid.
	for _, one := range removed {
		edits = append(edits, edit{one.Name, Source{Name: one.Name}.String() + " no longer applies"})
	}
	return edits
}

// NewEdit describes a change to the schedules that is not yet stored on the pool, such as "SharedSchedule office
// changed". It returns "" if there is none.
func (d Decision) NewEdit() string {
	stored := d.in.State.seen
	if d.Obstacle != nil || !stored.exists() {
		return ""
	}

	edits := findEdits(stored.Schedules, d.Target)
	if len(edits) == 0 {
		return ""
	}
	return edits[len(edits)-1].description
}

// LastEdit is like [Decision.NewEdit], but also describes a stored change, unless that had settled before this decision.
func (d Decision) LastEdit() string {
	if d.Obstacle != nil {
		return ""
	}
	return cmp.Or(d.NewEdit(), d.in.State.seen.Settling.Cause)
}

// nextSettling returns the settling state to store on the pool. Each edit restarts the settling time, which delays a
// scale-down that the edit causes.
func nextSettling(s State, edits []edit, t Target, in Input) settling {
	next := s.seen.Settling
	end := metav1.NewTime(settlingEnd(s, t, in))
	for _, e := range edits {
		next.Until = end
		next.Cause = e.description
		if !slices.Contains(next.Changed, e.name) {
			next.Changed = append(slices.Clip(next.Changed), e.name)
		}
	}

	if !s.seen.exists() && len(t.Sources) == 0 { // Without stored schedules, the loss of the last one appears as no edit.
		next.Until = end
		next.Cause = "the pool has no enabled schedule"
	}
	if in.SettlingTime > 0 && next.Until.After(end.Time) { // The clock was set back.
		next.Until = end
	}
	return next
}

// settlingEnd returns the end of a settling time that starts now.
//
// With startEarly set to auto, a ScheduledPool that was renamed, moved or restored has lost its lead time. If it had
// already started the pool, the wait lasts until it starts again.
func settlingEnd(s State, t Target, in Input) time.Time {
	if in.SettlingTime == 0 {
		return in.Now
	}

	end := in.Now.Add(in.SettlingTime + time.Second - 1).Truncate(time.Second) // Round up, because only seconds are stored.
	for _, source := range t.Sources {
		state := source.State
		// LearnsLeadTime is true only while no measured start is known.
		lostLeadTime := source.LearnsLeadTime && state.Reason == v1alpha1.OutOfWindowReason
		// A transition that was applied after the last window, and shortly before the next one, was an early start.
		hadStarted := state.Since.Before(s.Applied.Since) && state.Until.Sub(s.Applied.Since) <= inputs.MaxAutoEarlyStart
		lostEarlyStart := lostLeadTime && hadStarted
		if lostEarlyStart || source.lostLeadTimeOfBooking(s, in.Now) {
			end = instants.Latest(end, state.Until)
		}
	}
	return end
}

// overrideChanges describes the overrides that users have created or removed. An expiry is a transition of the clock.
type overrideChanges struct {
	current          []seenOverride
	started, resumed bool
	// stopped names the schedules with a new stop.
	stopped []string
}

// findOverrideChanges compares the overrides of the schedules with the stored ones.
// A new start or stop counts only if it has taken effect. Removing a start before its expiry counts as a resume.
func findOverrideChanges(stored []seenOverride, t Target, now time.Time, unsettled bool) (changes overrideChanges) {
	for _, s := range t.Sources {
		for _, o := range s.overrides {
			if !slices.Contains(changes.current, o) {
				changes.current = append(changes.current, o)
			}
			if slices.Contains(stored, o) {
				continue
			}

			switch {
			case o.Started:
				changes.started = changes.started || s.IsActive()
			case !s.IsActive():
				changes.stopped = append(changes.stopped, s.Name)
			}
		}
	}

	for _, o := range stored {
		removedByUser := !slices.Contains(changes.current, o) && o.Until > now.Unix()
		if !removedByUser {
			continue
		}

		switch {
		case o.Started:
			changes.resumed = true
		case unsettled: // The stop of a schedule that is being renamed must not count as new afterwards.
			changes.current = append(changes.current, o)
		}
	}
	return changes
}

// acceptsEdits reports whether a user has stopped or resumed a schedule, and thereby accepted all unsettled edits. An override
// accepts only the edits of its own schedule.
func (o overrideChanges) acceptsEdits(edited []string, t Target) bool {
	for _, name := range edited {
		isOnlySchedule := len(t.Sources) == 1 && t.Sources[0].Name == name
		if !isOnlySchedule && !slices.Contains(o.stopped, name) {
			return false
		}
	}
	return len(o.stopped) > 0 || o.resumed
}

// stopsPool reports whether a new stop leaves no schedule active, in a pool that is not shrinking yet.
func (o overrideChanges) stopsPool(s State, t Target) bool {
	stopsLastSchedule := len(o.stopped) > 0 && !t.Active
	return stopsLastSchedule && s.GracePeriod == nil
}

// settle records the current schedules as the settled ones, and forgets what only earlier ones needed.
func (c situation) settle(s State) State {
	s.Applied.Since = instants.Latest(s.Applied.Since, c.Target.Since) // After a rollback, an earlier release would see a transition.
	s.seen.Settling = settling{}
	s.seen.Next = c.Target.nextTransition()
	s.seen.Precedence = c.Target.precedence

	if s.GracePeriod == nil { // A running scale-down still needs the timeouts and sizes of the earlier schedules.
		s.seen.Schedules = c.Target.schedules()
		s.seen.Gone = nil
		s.seen.RaisedTo = c.Target.Raise.Max
	}
	if s.GracePeriod == nil && !c.Target.IsBooked() {
		s.seen.Manual = manualSize{}
	}

	s.Saved.Replicas = c.settledSavedReplicas(s)
	return c.withOwnBoundsIfVariableOnly(s)
}

// suspended returns the state of a pool with an invalid input. When that is repaired, the grace period starts again,
// because the Nodes accept Pods meanwhile. An unfinished settling time starts again too.
func suspended(s State, in Input) State {
	s.seen.Next = in.State.seen.Next // All later transitions of the valid schedules count as new.

	if !s.hasSizeOf(in.State) { // The valid schedules have raised the pool. The name lets a copy of the pool ignore this state.
		s.seen.Pool = in.PoolName
	}

	if s.seen.Settling.inProgress() {
		s.seen.Schedules = slices.Clone(s.seen.Schedules)
		for i := range s.seen.Schedules {
			s.seen.Schedules[i].Revision = "" // The schedule then counts as edited again.
		}
	}
	return s.withGracePeriodReset()
}
