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
	"slices"
	"strings"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// dateRules records which of the oracle's windows and exceptions select a date, and whether it is a day off.
type dateRules struct {
	date                string
	windows, exceptions map[int]bool
	off                 bool
}

func (o *oracle) rulesOn(date time.Time) *dateRules {
	if cached := o.dates[date]; cached != nil {
		return cached
	}
	d := &dateRules{date: date.Format(time.DateOnly), windows: map[int]bool{}, exceptions: map[int]bool{}, off: o.isDayOff(date, true)}
	for i, w := range o.windows {
		d.windows[i] = o.repeatsOn(cmp.Or(w.Repeat, &v1alpha1.Recurrence{Days: w.Days}), date)
	}
	for i, e := range o.forced {
		d.exceptions[i] = o.selects(e, date)
	}
	o.dates[date] = d
	return d
}

func (o *oracle) selects(e v1alpha1.Exception, date time.Time) bool {
	text := date.Format(time.DateOnly)
	if e.Repeat == nil {
		return e.From <= text && text <= cmp.Or(e.To, e.From)
	}
	return e.From <= text && text <= cmp.Or(e.To, text) && o.repeatsOn(e.Repeat, date)
}

// isDayOff reports whether the first exception, in order of precedence, that covers the whole date is inactive.
func (o *oracle) isDayOff(date time.Time, withBusinessDayRules bool) bool {
	text := date.Format(time.DateOnly)
	for _, e := range o.forced {
		whole := (text != e.From || e.Start <= "00:00") && (text != cmp.Or(e.To, e.From) || e.End == "")
		if e.Repeat != nil {
			whole = e.Start <= "00:00" && e.End <= "00:00" && (withBusinessDayRules || e.Repeat.BusinessDaysOfMonth == nil)
		}
		if whole && o.selects(e, date) {
			return !*e.Active
		}
	}
	return false
}

// repeatsOn evaluates a recurrence by counting days.
func (o *oracle) repeatsOn(r *v1alpha1.Recurrence, date time.Time) bool {
	days := named(r.Days)
	if r.Days == nil && r.BusinessDaysOfMonth != nil {
		days = named(list("mon-fri"))
	} else if r.Days == nil {
		days = named(list("mon-sun"))
	}
	switch {
	case !days[date.Weekday()], r.Months != nil && !slices.Contains(r.Months, strings.ToLower(date.Format("Jan"))):
		return false
	case r.DaysOfMonth != nil:
		return hasPosition(date, r.DaysOfMonth, func(time.Time) bool { return true })
	case r.NthOfMonth != nil:
		return hasPosition(date, r.NthOfMonth, func(day time.Time) bool { return day.Weekday() == date.Weekday() })
	case r.BusinessDaysOfMonth != nil:
		return hasPosition(date, r.BusinessDaysOfMonth, func(day time.Time) bool { return days[day.Weekday()] && !o.isDayOff(day, false) })
	case r.EveryWeeks != 0:
		first, _ := time.Parse(time.DateOnly, r.StartingOn)
		return !date.Before(first) && int32(date.Sub(first)/(7*24*time.Hour))%r.EveryWeeks == 0
	}
	return true
}

// hasPosition reports whether a date is at one of the positions, such as first or last, among the days of its month for
// which counts returns true.
func hasPosition(date time.Time, positions []int32, counts func(time.Time) bool) bool {
	countDays := func(step int) (n int32) {
		for day := date; day.Month() == date.Month(); day = day.AddDate(0, 0, step) {
			if counts(day) {
				n++
			}
		}
		return n
	}
	return counts(date) && (slices.Contains(positions, countDays(-1)) || slices.Contains(positions, -countDays(1)))
}
