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

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

// Target is the combination of a pool's valid and enabled schedules.
type Target struct {
	// Sources are the schedules that contribute to the result. If there are none, the other fields are zero.
	Sources []Source
	// Superseded holds the hibernation schedules that have no effect, because another schedule has both sizes.
	Superseded []Source
	// Deciding is the schedule that specifies the largest size.
	Deciding Source
	// Size is the largest minimum and the largest maximum that the schedules specify now.
	Size Size
	// Outside is the size while all schedules are inactive.
	Outside Size
	// Own is true if the pool should have its own size, or Size if that is larger.
	Own bool
	// Hibernates is true if a schedule without an inside size contributes.
	Hibernates bool
	// Active is true if any of the Sources is active.
	Active bool
	// Raise combines the active schedules without an outside size.
	Raise Size
	// Since is the previous transition that overrides manual scaling. Until is the next transition of any
	// schedule. Each is zero if there is none.
	Since, Until time.Time

	precedence precedence
}

// precedence ranks the forms of schedules. The highest one among a pool's schedules sets its size. The values are
// stored on the pool.
type precedence int

const (
	onlyRaising precedence = iota
	hibernating
	bothSizes
)

// combine computes the target. Its result does not depend on the order of the schedules.
func combine(sources []Source) (t Target) {
	anyHasBothSizes := slices.ContainsFunc(sources, func(s Source) bool { return s.isValidAndEnabled() && !s.usesOwnSize() })
	for _, s := range sources {
		switch {
		case !s.isValidAndEnabled(): // It specifies no size.
		case s.Inside == nil && anyHasBothSizes:
			t.Superseded = append(t.Superseded, s)
		default:
			t = t.with(s)
		}
	}

	switch {
	case len(t.Sources) == 0:
		return t
	case anyHasBothSizes:
		t.precedence = bothSizes
	case t.Hibernates:
		t.precedence = hibernating
	default: // All schedules only raise the pool's own size.
		t.Own = true
	}

	if t.Own {
		t.Size = t.Raise
	}

	t.Deciding = t.largestSource()
	return t
}

// with adds a schedule that contributes to the target.
func (t Target) with(s Source) Target {
	t.Sources = append(t.Sources, s)
	t.Active = t.Active || s.IsActive()
	t.Until = instants.Earliest(t.Until, s.State.Until)
	t.Size = Largest(t.Size, s.size())
	t.Outside = Largest(t.Outside, s.Outside)
	if s.Inside == nil {
		t.Hibernates = true
		t.Own = t.Own || s.IsActive()
	}
	if s.OnlyRaises {
		t.Raise = Largest(t.Raise, s.size())
	} else {
		t.Since = instants.Latest(t.Since, s.lastTransition())
	}
	return t
}

// largestSource returns the schedule with the largest maximum, and then the largest minimum. An inactive schedule
// whose outside size does not apply ranks last.
func (t Target) largestSource() Source {
	weight := func(s Source) Size {
		hasNoOutsideSize := t.Own || s.OnlyRaises
		if !s.IsActive() && hasNoOutsideSize {
			return Exactly(-1)
		}
		return s.size()
	}
	return slices.MaxFunc(t.Sources, func(a, b Source) int {
		return cmp.Or(cmp.Compare(weight(a).Max, weight(b).Max), cmp.Compare(weight(a).Min, weight(b).Min))
	})
}

// afterTransition returns the sizes that apply after the next transition, which is at the given time.
func (t Target) afterTransition(at time.Time) Target {
	sources := slices.Clone(t.Sources)
	for i, s := range sources {
		if s.State.Until.Equal(at) {
			sources[i] = s.withActive(!s.IsActive())
		}
	}
	return combine(sources)
}

// HasScheduledPool reports whether a ScheduledPool contributes to the target, as opposed to the variable alone.
func (t Target) HasScheduledPool() bool {
	return slices.ContainsFunc(t.Sources, func(s Source) bool { return s.Name != "" })
}
