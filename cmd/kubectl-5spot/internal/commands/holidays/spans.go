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

package holidays

import (
	"slices"
	"sort"
	"strings"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

// span is a range of local times, [from, end), that becomes one exception.
type span struct {
	from, end time.Time
	name      string
	active    bool
}

func (s span) isWholeDays() bool { return isMidnight(s.from) && isMidnight(s.end) }

// lastDay returns the start of the last day that the span touches.
func (s span) lastDay() time.Time { return s.end.Add(-time.Second).Truncate(day) }

func earlier(a, b time.Time) time.Time { return slices.MinFunc([]time.Time{a, b}, time.Time.Compare) }

// mergeSpans merges spans of the same kind that overlap or are adjacent. If keepNames is true, they must also have
// the same name. The result is sorted by date, but the active spans are last, so that they take precedence.
func mergeSpans(all []span, keepNames bool) []span {
	type kind struct {
		name              string
		active, wholeDays bool
	}

	sorted := slices.SortedStableFunc(slices.Values(all), func(a, b span) int {
		switch {
		case a.active == b.active:
			return a.from.Compare(b.from)
		case a.active:
			return 1
		}
		return -1
	})
	var merged []span
	lastOfKind := map[kind]int{}
	for _, next := range sorted {
		k := kind{active: next.active, wholeDays: next.isWholeDays()}
		if keepNames {
			k.name = next.name
		}
		i, found := lastOfKind[k]
		if !found || next.from.After(merged[i].end) {
			lastOfKind[k] = len(merged)
			merged = append(merged, next)
			continue
		}
		last := &merged[i]
		last.end = instants.Latest(last.end, next.end)
		if !strings.Contains(", "+last.name+", ", ", "+next.name+", ") {
			last.name = shorten(last.name+", "+next.name, maxNameLength)
		}
	}
	return merged
}

// subtract returns the parts of a span that are outside the holes, which must be sorted and must not overlap.
func (s span) subtract(holes []span) (parts []span) {
	i := sort.Search(len(holes), func(i int) bool { return holes[i].end.After(s.from) })
	for ; i < len(holes) && holes[i].from.Before(s.end); i++ {
		if part := s; holes[i].from.After(s.from) {
			part.end = holes[i].from
			parts = append(parts, part)
		}
		s.from = holes[i].end
	}

	if s.from.Before(s.end) {
		parts = append(parts, s)
	}
	return parts
}
