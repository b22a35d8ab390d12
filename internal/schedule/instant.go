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

package schedule

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

// instantPattern splits a local time in lower case into a day and a time of day. Each of them is optional.
var instantPattern = regexp.MustCompile(`^(\d{4}-\d\d-\d\d|[a-z]+)?(?:(?:^|[t ])(\d\d?:\d\d(?::\d\d)?))?$`)

// OffsetLayout is the short form of a time that needs no time zone.
const OffsetLayout = "2006-01-02T15:04Z07:00"

// ParseWithOffset parses a time in the format of RFC 3339, whose seconds are optional. A space can replace the T.
func ParseWithOffset(text string) (time.Time, bool) {
	text = strings.Replace(strings.ToUpper(text), " ", "T", 1)
	for _, layout := range []string{time.RFC3339, OffsetLayout} {
		if t, err := time.Parse(layout, text); err == nil {
			return t, true
		}
	}
	return time.Time{}, false
}

// ZoneOrigin describes where the time zone of a plan comes from.
type ZoneOrigin int

const (
	// ZoneUnknown means that the zone is invalid, or belongs to a SharedSchedule that is missing. The plan uses UTC.
	ZoneUnknown ZoneOrigin = iota
	// ZoneByDefault means that an on-demand schedule is in UTC, which its author need not have chosen.
	ZoneByDefault
	// ZoneChosen means that the schedule names a zone, or has hours in UTC.
	ZoneChosen
)

// ZoneOrigin returns where the result of [Plan.Zone] comes from.
func (p *Plan) ZoneOrigin() ZoneOrigin { return p.zoneOrigin }

func (s compiledSchedule) zoneOrigin() ZoneOrigin {
	switch {
	case s.zone == nil:
		return ZoneUnknown
	case s.zone == time.UTC && s.rules.onDemand:
		return ZoneByDefault
	default:
		return ZoneChosen
	}
}

// Instant parses a time that a user typed. It accepts a time with an offset, or a day, a time of day or both in the time zone of
// the schedule. A day is a date, today, tomorrow or a weekday, and means 00:00 unless a time follows. A weekday, or a
// time of day alone, means its next occurrence after now. A time that DST skips resolves to the end of the skipped
// period, and a time that DST repeats resolves to its first occurrence.
func (p *Plan) Instant(text string, now time.Time) (time.Time, error) {
	if t, ok := ParseWithOffset(text); ok {
		return t.In(p.zone), nil
	}
	if parts := instantPattern.FindStringSubmatch(strings.ToLower(text)); parts != nil && text != "" {
		if sinceMidnight, ok := parseTypedTime(cmp.Or(parts[2], "00:00")); ok {
			if t, ok := p.instantOn(parts[1], sinceMidnight, now); ok {
				return t, nil
			}
		}
	}
	return time.Time{}, fmt.Errorf("%q is not a valid time: use a format such as 22:00, tomorrow, 'monday 08:00', 2026-12-24, 2026-12-24T18:00 or 2026-12-24T18:00+01:00", text)
}

// parseTypedTime returns the time since midnight for HH:MM or HH:MM:SS. 24:00 is the end of the day.
func parseTypedTime(text string) (time.Duration, bool) {
	if strings.Count(text, ":") == 1 {
		text += ":00"
	}
	if text == "24:00:00" {
		return 24 * time.Hour, true
	}
	t, err := time.Parse(time.TimeOnly, text)
	return t.Sub(time.Date(0, time.January, 1, 0, 0, 0, 0, time.UTC)), err == nil
}

// instantOn returns the instant at a time of day on the given day. An empty day matches every day.
func (p *Plan) instantOn(day string, sinceMidnight time.Duration, now time.Time) (time.Time, bool) {
	local := now.In(p.zone)
	today := time.Date(local.Year(), local.Month(), local.Day(), 0, 0, 0, 0, time.UTC)
	date, err := time.Parse(time.DateOnly, day)
	if offset := slices.Index([]string{"today", "tomorrow"}, day); offset >= 0 {
		date, err = today.AddDate(0, 0, offset), nil
	}
	if err == nil {
		return p.nextWallClockTime(date.Add(sinceMidnight), date.AddDate(0, 0, -2))
	}

	// Start with yesterday, because a DST change can set the clock back across midnight.
	for offset := -1; offset <= 7; offset++ {
		date = today.AddDate(0, 0, offset)
		if weekday := strings.ToLower(date.Weekday().String()); day == "" || day == weekday || day == weekday[:3] {
			if t, ok := p.nextWallClockTime(date.Add(sinceMidnight), now); ok {
				return t, true
			}
		}
	}
	return time.Time{}, false
}

// nextWallClockTime returns the first instant after t at which the local time in the schedule's time zone reaches
// or jumps past the date and time in wall.
func (p *Plan) nextWallClockTime(wall, t time.Time) (time.Time, bool) {
	probe := Plan{zone: p.zone, timeline: timeline{exceptions: []exceptionSpan{{from: wall.Unix(), to: forever, active: true}}}}
	at, _ := probe.Edges(t)
	return at.In(p.zone), !at.IsZero()
}
