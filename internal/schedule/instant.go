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
	"fmt"
	"time"
)

// Instant parses a time that a user typed. It accepts RFC 3339, or a date, a time of day or both in the time zone
// of the schedule. A time of day alone means its next occurrence after now. A time that DST skips resolves to the
// end of the skipped period, and a time that DST repeats resolves to its first occurrence.
func (p *Plan) Instant(text string, now time.Time) (time.Time, error) {
	if t, err := time.Parse(time.RFC3339, text); err == nil {
		return t.In(p.zone), nil
	}
	if clock, err := time.Parse("15:04", text); err == nil {
		year, month, day := now.In(p.zone).Date()
		// Start with yesterday, because a DST change can set the clock back across midnight.
		for day--; ; day++ {
			if t, ok := p.nextWallClockTime(time.Date(year, month, day, clock.Hour(), clock.Minute(), 0, 0, time.UTC), now); ok {
				return t, nil
			}
		}
	}
	for _, layout := range []string{"2006-01-02T15:04", "2006-01-02 15:04", time.DateOnly} {
		if wall, err := time.Parse(layout, text); err == nil {
			t, _ := p.nextWallClockTime(wall, wall.AddDate(0, 0, -2))
			return t, nil
		}
	}
	return time.Time{}, fmt.Errorf("%q is not a valid time: use a format such as 22:00, 2026-12-24, 2026-12-24T18:00 or 2026-12-24T18:00:00+01:00", text)
}

// nextWallClockTime returns the first instant after t at which the local time in the schedule's time zone reaches
// or jumps past the date and time in wall.
func (p *Plan) nextWallClockTime(wall, t time.Time) (time.Time, bool) {
	probe := Plan{zone: p.zone, timeline: timeline{exceptions: []exceptionSpan{{from: wall.Unix(), to: forever, active: true}}}}
	at, _ := probe.Edges(t)
	return at.In(p.zone), !at.IsZero()
}
