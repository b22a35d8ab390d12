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
	"cmp"
	"slices"
	"sort"
	"time"
)

// series holds the events that share a UID.
type series struct {
	// masters are the events without a RECURRENCE-ID that have the highest SEQUENCE. There should be only one, but
	// some published calendars use the same UID for unrelated events.
	masters []*event
	// superseded are the events without a RECURRENCE-ID that have a lower SEQUENCE.
	superseded []*event
	// overrides are the events that revise an occurrence, oldest revision first.
	overrides []*event
}

// groupSeries groups events by UID, in the order of the file.
func groupSeries(events []*event) []*series {
	var all []*series
	byUID := map[string]*series{}
	for _, e := range events {
		uid := e.first("UID").value
		s := byUID[uid]
		if s == nil || uid == "" {
			s = &series{}
			all, byUID[uid] = append(all, s), s
		}
		switch {
		case e.first("RECURRENCE-ID").value != "":
			s.overrides = append(s.overrides, e)
		case len(s.masters) == 0 || e.sequence > s.masters[0].sequence:
			s.superseded = append(s.superseded, s.masters...)
			s.masters = []*event{e}
		case e.sequence == s.masters[0].sequence:
			s.masters = append(s.masters, e)
		default:
			s.superseded = append(s.superseded, e)
		}
	}

	for _, s := range all {
		slices.SortStableFunc(s.overrides, func(a, b *event) int {
			return cmp.Or(cmp.Compare(a.sequence, b.sequence), cmp.Compare(a.stamp, b.stamp))
		})
	}
	return all
}

// nameRevisions gives each unnamed revision of an occurrence the name of its series.
func nameRevisions(events []*event) {
	for _, s := range groupSeries(events) {
		for _, e := range s.overrides {
			if e.name == unnamedEvent && len(s.masters) > 0 {
				e.name = s.masters[0].name
			}
		}
	}
}

// revision is an event that moves, renames or cancels one occurrence, and optionally all later ones.
type revision struct {
	*event
	replaces      occurrenceKey
	thisAndFuture bool
	movedTo       time.Time
	length        length
}

// parseRevision parses an override. It ignores the recurrence rules that some applications copy from the master.
func (s *series) parseRevision(e *event) (r *revision, err error) {
	master, id := e, e.first("RECURRENCE-ID")
	if len(s.masters) > 0 {
		master = s.masters[0]
	}

	e.cancelled = e.cancelled || master.cancelled
	r = &revision{event: e, thisAndFuture: id.thisAndFuture}
	if r.replaces, err = master.parseOccurrenceKey(id); err == nil && !e.cancelled {
		r.movedTo, r.length, err = e.firstOccurrence()
	}
	return r, err
}

// eachOccurrence calls visit for each occurrence of the series, with the event that describes it. It calls fail for
// each invalid event, whose occurrences the caller must then discard.
func (s *series) eachOccurrence(x *expander, visit func(e *event, start, end time.Time), fail func(*event, error)) {
	var revisions []*revision
	latest := occurrenceMap[*revision]{}
	for _, e := range s.overrides {
		if r, err := s.parseRevision(e); err != nil {
			fail(e, err)
		} else {
			revisions, latest[r.replaces] = append(revisions, r), r
		}
	}

	visitRevised := func(r *revision, start time.Time) {
		if !r.cancelled {
			visit(r.event, start, r.endOf(start, r.length))
		}
	}

	revisions = slices.DeleteFunc(revisions, func(r *revision) bool { return latest[r.replaces] != r })
	for _, r := range revisions {
		visitRevised(r, r.movedTo)
	}

	ranges := slices.DeleteFunc(revisions, func(r *revision) bool { return !r.thisAndFuture })
	slices.SortFunc(ranges, func(a, b *revision) int { return cmp.Compare(a.replaces.local, b.replaces.local) })
	for _, master := range s.masters {
		if master.cancelled {
			continue
		}
		err := x.eachOccurrence(master, func(start, end time.Time) {
			passed := sort.Search(len(ranges), func(i int) bool { return ranges[i].replaces.local > start.Unix() })
			switch {
			case latest.get(start) != nil:
			case passed > 0:
				r := ranges[passed-1]
				if r.replaces.wholeDay {
					start = start.Truncate(day)
				}
				visitRevised(r, addSeconds(r.movedTo, start.Unix()-r.replaces.local))
			default:
				visit(master, start, end)
			}
		})
		if err != nil {
			fail(master, err)
		}
	}
}
