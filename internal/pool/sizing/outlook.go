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
	"slices"
	"time"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// This file derives what users are shown from a decision. Nothing here affects the size of a pool.

// maxOutlookSteps limits the search for the next size of a pool whose transitions change nothing.
const maxOutlookSteps = 16

// Range returns the size from a minimum to a maximum. It is printed as one number if they are equal.
func Range(lower, upper int32) Size { return Size{Min: lower, Max: upper, Bounds: lower != upper} }

// ExpectedSize returns the size that the pool has once the decision is applied and its grace period has ended.
func (d Decision) ExpectedSize() Size {
	size := d.Wanted
	switch {
	case d.Waiting || d.Obstacle != nil:
		size = d.Size()
	case d.Excess() > 0:
		size = Exactly(d.Replicas)
	}
	return Range(size.Min, size.Max)
}

// NextSize returns the next [Decision.ExpectedSize] that differs from the current one. The time is zero if there is none in sight.
func (d Decision) NextSize() (Size, time.Time) {
	current := d.ExpectedSize()
	for range maxOutlookSteps {
		next, found := d.Next()
		if !found {
			break
		}
		size := next.ExpectedSize()
		if size != current {
			return size, next.Time()
		}
		d = next
	}
	return Size{}, time.Time{}
}

// BookedSize returns the size of the pool during a Booking of the named ScheduledPool. It returns false if such a
// Booking has no effect.
func (g Goal) BookedSize(name string) (Size, bool) {
	i := slices.IndexFunc(g.Target.Sources, func(s Source) bool { return s.IsBookedBy(v1alpha1.BookingSpec{ScheduledPool: name}) })
	if i < 0 {
		return Size{}, false
	}
	sources := slices.Clone(g.Target.Sources)
	sources[i] = sources[i].withActive(true)
	goal := wanted(g.Own, sources)
	return Range(goal.fewestReplicas(), max(goal.fewestReplicas(), goal.Wanted.Max)), true
}

// IsBehind reports whether a start or a stop of the pool has not begun or finished.
func (d Decision) IsBehind(readyNodes int32, hasSurplus bool) bool {
	if !d.isScheduled() {
		return false
	}
	tooLarge := d.in.State.Replicas > d.Limit()+d.Excess() && !d.AllowsSurplus()
	lacksNodes := readyNodes < d.DueNodes()
	return d.PendingEdge() != "" || lacksNodes || hasSurplus || tooLarge
}

// PauseEffect returns the change that a pause delays for hosts that are behind. pendingEdge may be empty.
func PauseEffect(pendingEdge string, lacksNodes bool) pause.Effect {
	awaitsNodes := pendingEdge == "" && lacksNodes
	if pendingEdge == lateness.Activation || awaitsNodes {
		return pause.DelaysStart
	}
	return pause.DelaysStop
}

// LastChange returns the latest time at which the decision changed on its own, such as at a transition or at the end of
// a grace period. It is zero if there is none.
func (d Decision) LastChange() (last time.Time) {
	times := []time.Time{d.DueSince(), d.in.State.seen.Settling.Until.Time}
	for _, s := range d.in.Sources {
		times = append(times, s.State.Since, s.lastTransition())
	}
	for _, t := range times {
		if !t.After(d.in.Now) {
			last = instants.Latest(last, t)
		}
	}
	return last
}
