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
	"cmp"
	"slices"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// Target is the combined result of all schedules of a pool.
type Target struct {
	// Sources are the schedules that contribute to the result. If there are none, the other fields are zero.
	Sources []Source
	// Deciding is the schedule that specifies the largest size.
	Deciding Source
	// Size is the scheduled size, unless Awake is true.
	Size Size
	// Outside is the size while all schedules are inactive.
	Outside Size
	// Hibernates is true if no schedule has an inside size. Awake is true if one of them is also active, so that
	// the pool should have its previous size.
	Hibernates, Awake bool
	// Since and Until are the previous and the next transition of any schedule. Each is zero if there is none.
	Since, Until time.Time
}

// Combine computes the target from the valid and enabled schedules. The largest minimum and the largest
// maximum win. Schedules without an inside size count only if no other schedule has one.
func Combine(sources []Source) Target {
	sources = slices.DeleteFunc(slices.Clone(sources), func(s Source) bool { return s.IsDisabled() || s.Problem != "" })
	if len(sources) == 0 {
		return Target{}
	}
	t := Target{Hibernates: !slices.ContainsFunc(sources, func(s Source) bool { return s.Inside != nil })}
	t.Sources = slices.DeleteFunc(sources, func(s Source) bool { return s.Inside == nil && !t.Hibernates })
	for _, s := range t.Sources {
		t.Outside = Largest(t.Outside, s.Outside)
		if t.Hibernates && s.State.Wants == schedule.On {
			t.Awake, t.Deciding = true, s
		} else {
			t.Size = Largest(t.Size, s.size())
		}
		if s.State.Since.After(t.Since) {
			t.Since = s.State.Since
		}
		if until := s.State.Until; !until.IsZero() && (t.Until.IsZero() || until.Before(t.Until)) {
			t.Until = until
		}
	}
	if !t.Awake {
		t.Deciding = slices.MaxFunc(t.Sources, func(a, b Source) int {
			return cmp.Or(cmp.Compare(a.size().Max, b.size().Max), cmp.Compare(a.size().Min, b.size().Min))
		})
	}
	return t
}

// Record returns the value of [RecordAnnotation] for the target.
func (t Target) Record() Record {
	if t.Awake {
		return Record{Size: "awake", Since: t.Since}
	}
	return Record{Size: t.Size.String(), Since: t.Since}
}

// IsApplied reports whether the manager has acted on the target: it has scaled the pool or started the grace
// period. An override or an edit can move the previous transition into the past, which is no new transition.
func (t Target) IsApplied(p Pool) bool {
	applied := ParseRecord(p.GetAnnotations()[RecordAnnotation])
	return applied.Size == t.Record().Size && !t.Since.After(applied.Since)
}

// HasScheduledPool reports whether a ScheduledPool contributes to the target, as opposed to the variable alone.
func (t Target) HasScheduledPool() bool {
	return slices.ContainsFunc(t.Sources, func(s Source) bool { return s.Name != "" })
}

// GracePeriod returns the longest grace period of the schedules, and whether every schedule with that period
// sets shutdownWhenIdle.
func (t Target) GracePeriod() (period time.Duration, shutdownWhenIdle bool) {
	for _, s := range t.Sources {
		period = max(period, s.GracePeriod)
	}
	return period, period > 0 && !slices.ContainsFunc(t.Sources, func(s Source) bool { return s.GracePeriod == period && !s.ShutdownWhenIdle })
}

// DrainTimeout returns the longest drain timeout of the schedules, and whether any of them specifies one. Zero
// means that a drain never times out.
func (t Target) DrainTimeout() (timeout time.Duration, specified bool) {
	for _, s := range t.Sources {
		switch {
		case s.DrainTimeout == nil:
		case *s.DrainTimeout == 0:
			return 0, true
		default:
			timeout = max(timeout, *s.DrainTimeout)
		}
	}
	return timeout, timeout > 0
}
