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
)

// Reuse returns an earlier decision as of a later time, for a reader that has found the pool unchanged. sources are the
// pool's schedules at that time. It returns false if the pool must be decided again.
//
// The pool must have stored the decision, because one that is still to be applied begins its waits at the time at which
// it is made.
func (d Decision) Reuse(sources []Source, now time.Time) (Decision, bool) {
	until := d.Until()
	hasExpired := !until.IsZero() && !now.Before(until)
	isCurrent := !hasExpired && !now.Before(d.in.Now)
	if !isCurrent || !slices.EqualFunc(d.in.Sources, sources, Source.isKnownToEqual) {
		return Decision{}, false
	}
	d.in.Now = now
	return d, true
}

// isKnownToEqual compares two evaluations of a schedule. Bookings are not part of the revision, so a schedule that has
// one equals no other.
func (s Source) isKnownToEqual(other Source) bool {
	isComparable := func(s Source) bool { return s.plan != nil && s.regular == nil }
	if !isComparable(s) || !isComparable(other) {
		return false
	}
	sameSpec := s.Name == other.Name && s.Revision == other.Revision
	samePause := s.Paused == other.Paused && s.frozen == other.frozen && s.pauseCause == other.pauseCause
	sameState := s.State == other.State && s.Problem == other.Problem && slices.Equal(s.overrides, other.overrides)
	sameLeadTime := s.plan.LeadTime() == other.plan.LeadTime() && s.LearnsLeadTime == other.LearnsLeadTime
	return sameSpec && samePause && sameState && sameLeadTime
}
