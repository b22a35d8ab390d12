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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// kubectl, Flux, Helm and Velero write one object at a time, so the manager sees sets of schedules that nobody
// intended. After a change, a pool therefore only grows until its schedules have been unchanged for the settling
// time. The stored state keeps describing the earlier schedules, so the result does not depend on the order of
// the writes.

// DefaultSettlingTime is the default of the manager's flag --pool-settling-time.
const DefaultSettlingTime = time.Minute

// news is what has happened since the manager last wrote the pool.
type news struct {
	// transition is true if the scheduled size must override manual scaling.
	transition bool
	// started is true if a user has started a schedule.
	started bool
	// urgent is true if the clock or an override asks for the current size, so that it does not wait.
	urgent bool
}

// readNews compares the schedules with the stored ones, and stores the current ones.
func (d *Decision) readNews() (n news) {
	known, next, t := d.seen.exists(), d.seen.Next, d.Target
	// An edit can move the previous transition, which is no new one. Earlier releases do not store the next one.
	n.transition = t.Since.After(d.Applied.Since) && (!known || !next.At.IsZero() && !t.Since.Before(next.At.Time))
	edited := false
	if known || d.isDue(n) || len(t.Sources) == 0 {
		edited = d.readEdits()
	}
	started, stopped, resumed := d.readOverrides()
	n.started = known && started
	n.transition = n.transition || known && len(stopped) > 0 && !t.Active && d.GracePeriod == nil

	// Windows last at least a minute, so the settled schedules specify the stored size for that long.
	late := d.in.Now.Sub(next.At.Time)
	expected := late >= 0 && late < time.Minute && t.Own == next.Own && t.Size.Covers(Size{Min: next.Min, Max: next.Max})
	// An override must not apply the unsettled change of another schedule.
	complete := !edited && !slices.ContainsFunc(d.seen.Settling.Changed, func(name string) bool {
		return !slices.Contains(stopped, name) && (len(t.Sources) != 1 || t.Sources[0].Name != name)
	})
	n.urgent = len(t.Sources) > 0 && (expected || (len(stopped) > 0 || resumed) && complete)
	return n
}

// readEdits starts the settling time again if a schedule was added, edited or removed.
func (d *Decision) readEdits() (edited bool) {
	current, s := d.Target.schedules(), &d.seen
	var cause string
	var removed storedPolicy
	note := func(name, change string) {
		if cause = (Source{Name: name}).String() + change; !slices.Contains(s.Settling.Changed, name) {
			s.Settling.Changed = append(slices.Clip(s.Settling.Changed), name)
		}
	}
	for i, one := range current {
		stored, found := findSchedule(s.Schedules, one.Name)
		current[i].storedPolicy = one.orLonger(stored.storedPolicy) // A shorter timeout must settle too.
		if !found {
			note(one.Name, " now applies")
		} else if stored.Revision != one.Revision {
			note(one.Name, " changed")
		}
	}
	for _, stored := range s.Schedules {
		if _, found := findSchedule(current, stored.Name); !found {
			note(stored.Name, " no longer applies")
			removed = removed.orLonger(stored.storedPolicy)
		}
	}
	if !s.exists() && len(current) == 0 {
		cause = "the pool has no enabled schedule"
	}
	end := d.settlingEnd()
	if cause == "" {
		if d.in.SettlingTime > 0 && s.Settling.Until.After(end) { // The clock was set back.
			s.Settling.Until.Time = end
		}
		return false
	}
	if !s.Settling.inProgress() {
		d.forgetRemovedPolicy()
	}
	s.Schedules, s.Removed, s.Settling.Until, s.Settling.Cause = current, s.Removed.orLonger(removed), metav1.NewTime(end), cause
	return true
}

// settlingEnd returns the end of a settling time that starts now.
//
// With startEarly set to auto, a ScheduledPool that was renamed, moved or restored has lost its lead time. If it had
// already started the pool, the wait lasts until it starts again.
func (d *Decision) settlingEnd() time.Time {
	if d.in.SettlingTime == 0 {
		return d.in.Now
	}
	end, started := d.in.Now.Add(d.in.SettlingTime+time.Second-1).Truncate(time.Second), d.Applied.Since
	for _, s := range d.Target.Sources {
		if opens := s.State.Until; s.LearnsLeadTime && s.State.Reason == v1alpha1.OutOfWindowReason &&
			s.State.Since.Before(started) && opens.After(end) && opens.Sub(started) <= inputs.MaxAutoEarlyStart {
			end = opens
		}
	}
	return end
}

// readOverrides reports which overrides users have created or removed, and names the schedules with a new stop. An
// expiry is a transition of the clock. The stops of a schedule that is being renamed stay known, so that they do not
// count as new afterwards.
func (d *Decision) readOverrides() (started bool, stopped []string, resumed bool) {
	var current []seenOverride
	for _, s := range d.Target.Sources {
		for _, o := range s.overrides {
			if !slices.Contains(current, o) {
				current = append(current, o)
			}
			switch {
			case slices.Contains(d.seen.Overrides, o):
			case o.Started:
				started = started || s.isActive()
			case !s.isActive():
				stopped = append(stopped, s.Name)
			}
		}
	}
	for _, o := range d.seen.Overrides {
		switch {
		case slices.Contains(current, o), o.Until <= d.in.Now.Unix():
		case o.Started:
			resumed = true
		case d.IsSettling():
			current = append(current, o)
		}
	}
	d.seen.Overrides = current
	return started, stopped, resumed
}

// IsSettling reports whether the schedules were changed less than the settling time ago.
func (d Decision) IsSettling() bool { return d.in.Now.Before(d.seen.Settling.Until.Time) }

// whileSettling follows the schedules as far as that lowers nothing.
func (d *Decision) whileSettling(n news) {
	if n.urgent || len(d.Target.Sources) > 0 && !d.isDue(n) {
		d.follow(n)
		return
	}
	applied := d.Applied.Size
	if d.Applied.Mode != Sized {
		applied = d.Size()
	}
	result := *d
	result.follow(n)
	result.EndGracePeriod()
	lowers := result.Replicas < d.Replicas || !result.Size().Covers(d.Size()) && d.GracePeriod == nil
	switch exceeds := !applied.Covers(d.Wanted) || n.started; {
	case len(d.Target.Sources) == 0:
	case d.Target.precedence < d.seen.Precedence && !n.started: // The schedule that set the size may be replaced yet.
		if !applied.Covers(d.Target.Raise) {
			d.growEarly(d.Target.Raise)
		}
	case !lowers && d.Wanted.Covers(applied) && (d.Applied.Mode != Sized || exceeds && (result.Describe() != d.Describe() || d.GracePeriod != nil)):
		d.follow(n)
		return
	case exceeds:
		d.growEarly(d.Wanted)
	}
	d.Waiting, d.seen.Settling.Transition = true, d.seen.Settling.Transition || n.transition
}

// growEarly applies the part of a size that is larger than the pool, and leaves the rest for later.
func (d *Decision) growEarly(size Size) {
	grown := *d
	if grown.grow(size); grown.Describe() == d.Describe() {
		return
	}
	d.saveOwnSize()
	d.grow(size)
	d.seen.Settling.Transition = d.seen.Settling.Transition || d.Applied.Mode != Sized
	d.Applied.Mode, d.Applied.Size = Sized, Largest(d.Applied.Size, size)
	d.seen.Settling.Due, d.seen.RaisedTo = true, max(d.seen.RaisedTo, d.Target.Raise.Max)
}

// settle follows the schedules without waiting, and forgets the earlier ones.
func (d *Decision) settle(n news) {
	ends, before := d.seen.Settling.inProgress(), d.Replicas
	if !ends && d.isDue(n) {
		d.forgetRemovedPolicy()
	}
	d.seen.Schedules, d.Waiting = d.Target.schedules(), false
	if d.follow(n); d.Released {
		return
	}
	if ends && d.Replicas >= before {
		d.forgetRemovedPolicy()
	}
	if d.Target.Since.After(d.Applied.Since) { // After a rollback, an earlier release would see a transition.
		d.Applied.Since = d.Target.Since
	}
	d.seen.Settling, d.seen.Next, d.seen.Precedence = settling{}, nextTransition{}, d.Target.precedence
	if until := d.Target.Until; !until.IsZero() {
		next := d.Target.afterTransition()
		d.seen.Next = nextTransition{At: metav1.NewTime(until), Min: next.Size.Min, Max: next.Size.Max, Own: next.Own}
	}
	if d.GracePeriod == nil {
		d.seen.RaisedTo = d.Target.Raise.Max
	}
	d.forgetUnusedSize()
}

func (d *Decision) forgetRemovedPolicy() {
	if d.GracePeriod == nil {
		d.seen.Removed = storedPolicy{}
	}
}

// Announcement describes the change that waits for the schedules to settle, or returns "" if there is none.
func (d Decision) Announcement() string {
	if d.Obstacle != nil || !d.IsSettling() || d.GracePeriod != nil && !d.Waiting {
		return ""
	}
	current, result := d.withoutHold(), d.Result()
	if current.Describe() == result.Describe() {
		return ""
	}
	when := "at " + d.seen.Settling.Until.UTC().Format(time.RFC3339)
	if period := result.Policy().GracePeriod; period > 0 && result.Replicas < d.Replicas {
		when = fmt.Sprintf("after a grace period of %s that starts %s", period, when)
	}
	return fmt.Sprintf("The size changes from %s to %s %s, because %s. To prevent this, revert the change before then",
		current.Describe(), result.Describe(), when, d.seen.Settling.Cause)
}
