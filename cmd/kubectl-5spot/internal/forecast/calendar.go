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

package forecast

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// Span is a period during which the schedule is active.
type Span struct {
	From time.Time `json:"from"`
	To   time.Time `json:"to"`
}

// ClockChange is a change of the time zone's UTC offset, usually for daylight saving time (DST).
type ClockChange struct {
	At   time.Time `json:"at"`
	Text string    `json:"text"`
}

// Hour is the state of the schedule during one local hour, which is one cell of the calendar.
type Hour string

const (
	// Off means that the schedule is inactive for the whole hour.
	Off Hour = "off"
	// Part means that the schedule is active for only part of the hour.
	Part Hour = "part"
	// On means that the schedule is active for the whole hour.
	On Hour = "on"
	// Skipped means that the hour does not exist on that day, because clocks move forward for daylight
	// saving time.
	Skipped Hour = "skipped"
	// Early means that the Machine runs before its window opens, because of startEarly.
	Early Hour = "early"
	// Grace means that the schedule is inactive, but the grace period covers at least half of the hour.
	Grace Hour = "grace"
)

// Day is one calendar day in the time zone of the schedule.
type Day struct {
	Start, End time.Time
	// On lists the active periods, clipped to the start and end of the day.
	On          []Span
	Hours       [24]Hour
	ClockChange *ClockChange
	// Exceptions lists the names of the exceptions that apply on the day, separated by commas. In a calendar of several
	// Clusters, the booked Clusters follow.
	Exceptions string
}

// buildDays returns n calendar days, beginning with the day that contains at.
func buildDays(plan *schedule.Plan, at time.Time, n int) []Day {
	result := make([]Day, 0, n)
	start := startOfDay(at.In(plan.Zone()))
	for range n {
		end := startOfDay(start.Add(36 * time.Hour)) // Aim for noon of the next day: with DST, adding 24 hours might not reach that day.
		day := Day{Start: start, End: end, On: activeSpans(plan, start, end), Exceptions: strings.Join(plan.ExceptionNames(start, end), ", ")}
		day.Hours = classifyHours(start, end, day.On)
		if shift, ok := plan.NextShift(start.Add(-time.Second)); ok && shift.Before(end) {
			at := shift.In(plan.Zone())
			day.ClockChange = &ClockChange{At: at, Text: fmt.Sprintf("clock change (DST): %s becomes %s", withPreviousOffset(at).Format("15:04 MST"), at.Format("15:04 MST"))}
		}
		result = append(result, day)
		start = end
	}
	return result
}

// startOfDay returns the first minute of the day that contains t. That is 00:00, unless a DST change skips
// midnight.
func startOfDay(t time.Time) time.Time {
	t = t.Truncate(time.Minute)
	for before := t; before.YearDay() == t.YearDay(); before = before.Add(-time.Minute) {
		t = before
	}
	return t
}

// activeSpans returns the periods in the range [from, to) during which the schedule is active.
func activeSpans(plan *schedule.Plan, from, to time.Time) []Span {
	result := []Span{}
	for _, span := range plan.Spans(from, to) {
		result = append(result, Span(span))
	}
	return result
}

// classifyHours returns the state of each local hour of a day. It counts individual minutes, because a DST change
// can repeat, shorten or skip an hour.
func classifyHours(start, end time.Time, on []Span) (hours [24]Hour) {
	var total, active [24]int
	for t := start; t.Before(end); t = t.Add(time.Minute) {
		total[t.Hour()]++
		if slices.ContainsFunc(on, func(s Span) bool { return !t.Before(s.From) && t.Before(s.To) }) {
			active[t.Hour()]++
		}
	}

	for i := range hours {
		switch {
		case total[i] == 0:
			hours[i] = Skipped
		case active[i] == 0:
			hours[i] = Off
		case active[i] == total[i]:
			hours[i] = On
		default:
			hours[i] = Part
		}
	}
	return hours
}

// withPreviousOffset returns the same instant, expressed with the UTC offset that applied one second earlier.
func withPreviousOffset(at time.Time) time.Time {
	name, offset := at.Add(-time.Second).Zone()
	return at.In(time.FixedZone(name, offset))
}

// Name returns the weekday and date, such as "Mon 2026-10-26".
func (d Day) Name() string { return d.Start.Format("Mon 2006-01-02") }

// Local formats the active periods of the day in the time zone of the schedule.
func (d Day) Local() string { return d.formatSpans(d.Start.Location()) }

// UTC formats the active periods of the day in UTC.
func (d Day) UTC() string { return d.formatSpans(time.UTC) }

func (d Day) formatSpans(zone *time.Location) string {
	var result []string
	for _, span := range d.On {
		to := d.formatTime(withPreviousOffset(span.To.In(zone)))
		if zone == d.Start.Location() && span.To.Equal(d.End) {
			to = "24:00" // Print the end of the day as 24:00 even if a DST change skips midnight.
		}
		result = append(result, d.formatTime(span.From.In(zone))+"-"+to)
	}
	return strings.Join(result, ", ")
}

// formatTime formats t as HH:MM. It adds the weekday if t is on another day, and the time zone abbreviation if a
// DST change makes the time ambiguous.
func (d Day) formatTime(t time.Time) string {
	layout := "15:04"
	if t.Weekday() != d.Start.Weekday() {
		layout = "Mon " + layout
	}
	if d.isRepeatedTime(t) {
		layout += " MST"
	}
	return t.Format(layout)
}

// isRepeatedTime reports whether the local time of t occurs twice on this day because the clock is set back.
func (d Day) isRepeatedTime(t time.Time) bool {
	if zone, _ := t.Zone(); d.ClockChange == nil || zone == "UTC" {
		return false
	}
	at := d.ClockChange.At
	_, previousOffset := withPreviousOffset(at).Zone()
	_, offset := at.Zone()
	setBack := time.Duration(previousOffset-offset) * time.Second // Negative if the clock is set forward.
	return !t.Before(at.Add(-setBack)) && t.Before(at.Add(setBack))
}

// markEarlyHours marks the calendar hours in which the Machine runs only because of spec.startEarly. It
// finds them by evaluating the same schedule without startEarly.
func (p *Preview) markEarlyHours() {
	withoutEarlyStart := p.planInputs
	withoutEarlyStart.Early = 0
	plan, _ := schedule.NewPlan(withoutEarlyStart, nil) // The schedule has already been validated.
	for i := range p.Days {
		day := &p.Days[i]
		for _, span := range day.On {
			for t := span.From; t.Before(span.To); t = t.Add(time.Minute) {
				if !plan.Active(t) {
					day.Hours[t.Hour()] = Early
				}
			}
		}
	}
}

// OnFor formats the total time for which the schedule is active on this day.
func (d Day) OnFor() string { return formatHours(totalDuration(d.On)) }

func totalDuration(on []Span) (sum time.Duration) {
	for _, span := range on {
		sum += span.To.Sub(span.From)
	}
	return sum
}

// formatHours formats a duration in hours and minutes, even if it is longer than a day.
func formatHours(d time.Duration) string {
	hours, minutes := int(d.Hours()), int(d.Minutes())%60
	switch {
	case minutes == 0:
		return fmt.Sprintf("%d h", hours)
	case hours == 0:
		return fmt.Sprintf("%d min", minutes)
	}
	return fmt.Sprintf("%d h %d min", hours, minutes)
}
