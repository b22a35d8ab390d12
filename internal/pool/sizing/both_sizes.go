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

import "slices"

// Schedules with both sizes replace the pool's own size. When they are removed, the pool returns to the replicas that it
// had before they lowered it, as in hibernation. These replicas are saved until the pool has its largest size again.
// The replicas of a peak do not count. With takeOver, the saved size is that of the tool instead.
//
// For example, a pool has 10 replicas in office hours, 3 on weekday nights, and 0 on weekends. From Friday evening
// until Monday morning, 10 is saved.

// replacesOwnSize reports whether the saved replicas of the pool follow the rule of this file.
func (t Target) replacesOwnSize(s State) bool {
	takesOver := s.TakenOver || slices.ContainsFunc(t.Sources, func(source Source) bool { return source.TakeOver })
	return t.precedence == bothSizes && !takesOver
}

// replicasToSave returns the replicas to save before one scheduled size replaces another.
func (s State) replicasToSave() int32 {
	isRaisedByPeak := s.seen.RaisedTo >= s.Replicas
	if isRaisedByPeak {
		return s.savedReplicas()
	}
	return max(s.savedReplicas(), s.withinOwnMaximum(s.Replicas))
}

// savedReplicas returns the saved replicas, or zero. Earlier releases saved none for schedules with both sizes, so the
// stored next transition stands in for them until the manager has written the pool.
func (s State) savedReplicas() int32 {
	switch {
	case s.Saved.hasReplicas():
		return *s.Saved.Replicas
	case s.seen.Precedence == bothSizes && s.growsNext():
		return s.withinOwnMaximum(s.seen.Next.Min)
	default:
		return 0
	}
}

// growsNext reports whether the stored next transition raises a scheduled size. A pool that has its own size has none.
func (s State) growsNext() bool {
	return s.Applied.Mode == Sized && s.seen.Next.Min > s.Applied.Size.Min
}

func (s State) withinOwnMaximum(replicas int32) int32 {
	bounds, hasBounds := s.ownBounds().Size()
	if hasBounds {
		return min(replicas, bounds.Max)
	}
	return replicas
}

// settledSavedReplicas returns the value for [Saved.Replicas] when the schedules have settled.
func (c situation) settledSavedReplicas(s State) *int32 {
	if !c.Target.replacesOwnSize(s) {
		return s.Saved.Replicas
	}

	regular, isLargest := c.Target.regularSize()
	withoutPeaks := s.withinOwnMaximum(min(s.Replicas, regular.Min))
	isOutdated := isLargest && !slices.ContainsFunc(c.in.Sources, Source.needsSavedSize)
	hasPeakNowOrNext := s.seen.RaisedTo > 0 || s.growsNext()
	switch {
	case isOutdated && hasPeakNowOrNext:
		return &withoutPeaks
	case isOutdated: // The current replicas are the pool's own.
		return nil
	case s.Saved.Replicas == invalidReplicas: // The invalid value stays for the user to correct.
		return invalidReplicas
	case s.Saved.Replicas == nil:
		return new(c.Own.Replicas)
	default:
		return new(max(*s.Saved.Replicas, withoutPeaks))
	}
}

// regularSize returns what the schedules with both sizes specify now, apart from Bookings. isLargest is true if one of
// them specifies its larger size, and no other is going to specify more. A schedule without a next transition, such
// as one that runs only on demand, is not going to specify anything.
func (t Target) regularSize() (size Size, isLargest bool) {
	var coming Size
	for _, s := range t.withoutBookings().Sources {
		if s.usesOwnSize() {
			continue
		}

		larger := *s.Inside
		if larger.Max < s.Outside.Max || (larger.Max == s.Outside.Max && larger.Min < s.Outside.Min) {
			larger = s.Outside
		}

		size = Largest(size, s.size())
		isLargest = isLargest || s.size().Covers(larger)
		if !s.State.Until.IsZero() {
			coming = Largest(coming, larger)
		}
	}
	return size, isLargest && size.Covers(coming)
}
