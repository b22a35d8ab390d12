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
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

const (
	maxNthOfMonth = 5
	maxEveryWeeks = 104
	// calendarCycleYears is the longest time until a date, including 29 February, falls on the same weekday again.
	calendarCycleYears = 40
)

var (
	monthNames  = [monthsInYear]string{"jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"}
	everyDay    = daySet{true, true, true, true, true, true, true}
	workingWeek = daySet{true, true, true, true, true}
)

// monthSet is a set of months, indexed from January (0) to December (11).
type monthSet [monthsInYear]bool

func parseMonth(name string, set *monthSet) error {
	i := slices.Index(monthNames[:], name)
	if i < 0 {
		return errors.New("invalid month: use one of " + strings.Join(monthNames[:], ", "))
	}
	set[i] = true
	return nil
}

// recurrence is the parsed repeat field of a window or an exception.
type recurrence struct {
	days daySet
	// months is empty if every month matches.
	months                                monthSet
	daysOfMonth, nthOfMonth, businessDays []int32
	everyWeeks, startingOn                int64
	// Only dates within the wall-clock seconds [from, to) match.
	from, to int64
}

// compileRecurrence parses and validates a repeat field, and limits it to the dates within [from, to). It returns
// nil if spec is nil.
func compileRecurrence(errs *field.ErrorList, path *field.Path, spec *v1alpha1.Recurrence, from, to int64) *recurrence {
	if spec == nil {
		return nil
	}

	errCount := len(*errs)
	*errs = append(*errs, validateRecurrenceFields(spec, path)...)
	r := &recurrence{
		days:         parseListField(errs, path.Child("days"), spec.Days, parseDays),
		months:       parseListField(errs, path.Child("months"), spec.Months, parseMonth),
		daysOfMonth:  compilePositions(errs, path.Child("daysOfMonth"), spec.DaysOfMonth, maxDaysInMonth),
		nthOfMonth:   compilePositions(errs, path.Child("nthOfMonth"), spec.NthOfMonth, maxNthOfMonth),
		businessDays: compilePositions(errs, path.Child("businessDaysOfMonth"), spec.BusinessDaysOfMonth, maxDaysInMonth),
		everyWeeks:   int64(spec.EveryWeeks), from: from, to: to,
	}

	if len(spec.Days) == 0 {
		r.days = r.defaultDays()
	}
	if spec.StartingOn != "" {
		r.startingOn = parseField(errs, path.Child("startingOn"), spec.StartingOn, parseDate)
		r.from = max(from, r.startingOn)
	}
	if len(*errs) == errCount && from < to && !r.canMatch() {
		*errs = append(*errs, field.Invalid(path, r.String(),
			"no date matches this rule: use days that exist in the selected months and dates, or -1 for the last one"))
	}
	return r
}

// validateRecurrenceFields checks which fields of a recurrence require or exclude each other.
func validateRecurrenceFields(spec *v1alpha1.Recurrence, path *field.Path) field.ErrorList {
	selectors := 0
	for _, isSet := range []bool{len(spec.DaysOfMonth) > 0, len(spec.NthOfMonth) > 0, len(spec.BusinessDaysOfMonth) > 0, spec.EveryWeeks != 0} {
		if isSet {
			selectors++
		}
	}

	switch {
	case selectors+len(spec.Days)+len(spec.Months) == 0:
		return field.ErrorList{field.Required(path, "set at least one of days, months, daysOfMonth and businessDaysOfMonth")}
	case selectors > 1:
		return field.ErrorList{field.Forbidden(path, "set at most one of daysOfMonth, nthOfMonth, businessDaysOfMonth and everyWeeks")}
	case len(spec.Days) == 0 && (len(spec.NthOfMonth) > 0 || spec.EveryWeeks != 0):
		return field.ErrorList{field.Required(path.Child("days"), "days is required with nthOfMonth or everyWeeks: list the weekdays, such as tue")}
	case (spec.EveryWeeks == 0) != (spec.StartingOn == ""):
		return field.ErrorList{field.Invalid(path.Child("startingOn"), spec.StartingOn, "set everyWeeks and startingOn together")}
	case spec.EveryWeeks < 0 || spec.EveryWeeks > maxEveryWeeks:
		return field.ErrorList{field.Invalid(path.Child("everyWeeks"), spec.EveryWeeks, fmt.Sprintf("must be 1 to %d", maxEveryWeeks))}
	}
	return nil
}

func compilePositions(errs *field.ErrorList, path *field.Path, positions []int32, limit int32) []int32 {
	for i, position := range positions {
		if position == 0 || position < -limit || position > limit {
			*errs = append(*errs, field.Invalid(path.Index(i), position,
				fmt.Sprintf("must be 1 to %d, or -1 to -%d to count from the end of the month", limit, limit)))
		}
	}
	return slices.Clone(positions)
}

func (r *recurrence) countsBusinessDays() bool { return r != nil && len(r.businessDays) > 0 }

func (r *recurrence) defaultDays() daySet {
	if r.countsBusinessDays() {
		return workingWeek
	}
	return everyDay
}

// dates returns the days of a month that match. Holidays do not count as business days.
func (r *recurrence) dates(m month, holidays dateSet) (dates dateSet) {
	if r.months != (monthSet{}) && !r.months[m.name-1] {
		return 0
	}

	weekdays := m.weekdays(r.days)
	switch {
	case len(r.daysOfMonth) > 0:
		dates = m.allDays().nth(r.daysOfMonth)
	case len(r.nthOfMonth) > 0:
		for day := range daysInWeek {
			dates |= m.weekday(day).nth(r.nthOfMonth)
		}
	case r.countsBusinessDays():
		dates = (weekdays &^ holidays).nth(r.businessDays)
	case r.everyWeeks > 0:
		period := r.everyWeeks * secondsInWeek
		for start := r.startingOn + (m.start-r.startingOn)/period*period; start < m.end; start += period {
			dates |= m.daysWithin(start, start+secondsInWeek)
		}
	default:
		dates = weekdays
	}
	return dates & weekdays & m.daysWithin(r.from, r.to)
}

// canMatch reports whether any date can match.
func (r *recurrence) canMatch() bool {
	probe := *r
	if r.countsBusinessDays() { // Holidays can move a business day into the range of dates.
		probe.from = -forever
		probe.to = forever
	}

	m := monthAt(max(probe.from, firstUnix))
	for range calendarCycleYears * monthsInYear {
		if probe.dates(m, 0) != 0 {
			return true
		}
		m = monthAt(m.end)
	}
	return false
}

// String describes the rule for messages, such as "the 2nd tue of each month".
func (r *recurrence) String() string {
	months, inMonths, onDays := "each month", "", ""
	if r.months != (monthSet{}) {
		months = formatRanges(r.months[:], func(i int) string { return monthNames[i] })
		inMonths = " in " + months
	}
	if r.days != r.defaultDays() {
		onDays = fmt.Sprintf(" (%s)", r.days)
	}

	switch {
	case len(r.daysOfMonth) > 0:
		return fmt.Sprintf("the %s day%s of %s", formatPositions(r.daysOfMonth), onDays, months)
	case len(r.nthOfMonth) > 0:
		return fmt.Sprintf("the %s %s of %s", formatPositions(r.nthOfMonth), r.days, months)
	case r.countsBusinessDays():
		return fmt.Sprintf("the %s business day%s of %s", formatPositions(r.businessDays), onDays, months)
	case r.everyWeeks > 1:
		return fmt.Sprintf("%s%s every %d weeks from %s", r.days, inMonths, r.everyWeeks, formatDate(r.startingOn))
	case r.everyWeeks == 1:
		return fmt.Sprintf("%s%s from %s", r.days, inMonths, formatDate(r.startingOn))
	}
	return r.days.String() + inMonths
}

// formatPositions returns text such as "1st, 15th, last".
func formatPositions(positions []int32) string {
	words := make([]string, len(positions))
	for i, position := range positions {
		switch {
		case position == -1:
			words[i] = "last"
		case position < 0:
			words[i] = formatOrdinal(-position) + " to last"
		default:
			words[i] = formatOrdinal(position)
		}
	}
	return strings.Join(words, ", ")
}

func formatOrdinal(n int32) string {
	if n%10 > 3 || n/10 == 1 {
		return fmt.Sprintf("%dth", n)
	}
	return fmt.Sprintf("%d%s", n, [...]string{"th", "st", "nd", "rd"}[n%10])
}
