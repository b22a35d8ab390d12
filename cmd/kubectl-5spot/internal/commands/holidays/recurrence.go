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
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/teambition/rrule-go"
)

// The work for one file is limited to a few seconds. It is measured in days that a rule examines.
const (
	maxWork           = 200_000_000
	workPerOccurrence = 200
)

var errTooManyOccurrences = errors.New("the calendar has too many occurrences: reduce --years, or export only the holidays")

// expander expands recurrence rules.
type expander struct {
	// horizon is the local time after which no occurrences are needed.
	horizon time.Time
	work    int64
}

// occurrenceMap finds a value by the start of an occurrence. An entry for a date applies to any time on that date.
type occurrenceMap[V any] map[occurrenceKey]V

type occurrenceKey struct {
	local    int64
	wholeDay bool
}

func (m occurrenceMap[V]) get(start time.Time) V {
	if value, found := m[occurrenceKey{local: start.Unix()}]; found {
		return value
	}
	return m[occurrenceKey{local: start.Truncate(day).Unix(), wholeDay: true}]
}

// parseOccurrenceKey parses an EXDATE or a RECURRENCE-ID that refers to an occurrence of the event.
func (e *event) parseOccurrenceKey(p property) (occurrenceKey, error) {
	local, err := e.parseTime(p)
	return occurrenceKey{local: local.Unix(), wholeDay: isDate(p.value)}, err
}

// eachOccurrence calls visit for the recurrence set of RFC 5545, section 3.8.5: DTSTART, each RRULE and each RDATE,
// without the EXDATEs and EXRULEs. An occurrence can be visited more than once.
func (x *expander) eachOccurrence(e *event, visit func(start, end time.Time)) error {
	first, usual, err := e.firstOccurrence()
	if err != nil {
		return err
	}

	excluded, err := x.exclusions(e, first)
	if err != nil {
		return err
	}

	include := func(start time.Time, l length) {
		if !excluded.get(start) {
			visit(start, e.endOf(start, l))
		}
	}

	rules := e.all("RRULE")
	if len(rules) == 0 {
		include(first, usual)
	}

	for _, rule := range rules {
		if err := x.expandRule(e, rule, first, func(start time.Time) { include(start, usual) }); err != nil {
			return err
		}
	}
	return e.eachValue("RDATE", func(p property) error {
		start, l, err := e.parseRDate(p, first, usual)
		if err == nil {
			include(start, l)
		}
		return err
	})
}

func (x *expander) exclusions(e *event, first time.Time) (occurrenceMap[bool], error) {
	excluded := occurrenceMap[bool]{}
	for _, rule := range e.all("EXRULE") {
		if err := x.expandRule(e, rule, first, func(start time.Time) { excluded[occurrenceKey{local: start.Unix()}] = true }); err != nil {
			return nil, err
		}
	}
	return excluded, e.eachValue("EXDATE", func(p property) error {
		key, err := e.parseOccurrenceKey(p)
		excluded[key] = true
		return err
	})
}

// parseRDate parses an additional occurrence. It is a date, a time, or a period with its own end or duration.
func (e *event) parseRDate(p property, first time.Time, usual length) (start time.Time, l length, err error) {
	end := p
	p.value, end.value, _ = strings.Cut(p.value, "/")
	start, err = e.parseTime(p)
	switch {
	case err != nil:
	case strings.Contains(end.value, "P"):
		l, err = e.parseLength(start, property{}, end.value)
	case end.value != "":
		l, err = e.parseLength(start, end, "")
	case isDate(p.value) || isDate(e.start.value):
		start, l = start.Truncate(day).Add(first.Sub(first.Truncate(day))), usual
	default:
		l = usual
	}
	return start, l, err
}

// expandRule calls visit with the start of each occurrence of an RRULE or EXRULE, up to the horizon.
func (x *expander) expandRule(e *event, rule property, first time.Time, visit func(time.Time)) (err error) {
	text := strings.ToUpper(strings.Trim(rule.value, ";"))
	defer func() {
		// The rrule library panics with an index out of range for impossible dates, such as the 50th Monday of a
		// month.
		if recovered := recover(); recovered != nil {
			err = errors.New("the calendar event repeats on a day that does not exist, such as the 50th Monday of a month: correct its recurrence rule")
		}
		if err != nil {
			err = fmt.Errorf("invalid %s %.100s: %w", rule.name, text, err)
		}
	}()
	option, err := e.parseRule(text, first, x.horizon)
	if err != nil || first.After(option.Until) {
		return err
	}

	remaining, earliest := option.Count, first
	if remaining <= 0 {
		remaining = math.MaxInt
	}
	if rule.name == "RRULE" { // DTSTART always counts as the first occurrence, even if the rule does not match it.
		visit(first)
		remaining, earliest = remaining-1, first.Add(time.Second)
	}

	next, err := x.iterate(*option)
	if err != nil {
		return err
	}

	for remaining > 0 {
		if x.work > maxWork {
			return errTooManyOccurrences
		}
		start, found := next()
		if !found || start.After(option.Until) {
			break
		}
		if !start.Before(earliest) {
			visit(start)
			remaining--
		}
	}
	return nil
}

// iterate returns an iterator over the occurrences of a rule, ignoring COUNT and UNTIL, and records the work done.
//
// If a rule never matches, the library searches until the year 9999, regardless of UNTIL. The calendar repeats every
// 400 years, so iterate moves the rule to the last such cycle, which shortens that search by 95%.
func (x *expander) iterate(option rrule.ROption) (rrule.Next, error) {
	const cycleYears = 400
	shift := (rrule.MAXYEAR - x.horizon.Year()) / cycleYears * cycleYears
	if len(option.Byeaster) > 0 { // Easter does not follow that cycle.
		shift = 0
	}

	option.Dtstart = option.Dtstart.AddDate(shift, 0, 0)
	option.Count = 0
	option.Until = time.Date(rrule.MAXYEAR, time.December, 31, 0, 0, 0, 0, time.UTC)
	rule, err := rrule.NewRRule(option)
	if err != nil {
		return nil, err
	}

	next, previous := rule.Iterator(), option.Dtstart
	return func() (time.Time, bool) {
		start, found := next()
		if !found {
			start = option.Until
		}
		x.work += workPerOccurrence + (start.Unix()-previous.Unix())/secondsPerDay*int64(1+len(option.Bysetpos))
		previous = start
		return start.AddDate(-shift, 0, 0), found
	}, nil
}

var (
	untilPattern = regexp.MustCompile(`\bUNTIL=(\w+)`)
	// neutralPartPattern matches rule parts that the library rejects although they do not change the result.
	neutralPartPattern = regexp.MustCompile(`;(X-[^;]*|RSCALE=GREGORIAN|SKIP=OMIT)`)
)

const (
	maxRuleLength  = 2000
	maxTimesPerDay = 24
)

// parseRule parses a recurrence rule. The Until of the result is a local time, and is not after the horizon.
func (e *event) parseRule(text string, first, horizon time.Time) (*rrule.ROption, error) {
	if len(text) > maxRuleLength {
		return nil, fmt.Errorf("the rule is longer than %d characters", maxRuleLength)
	}

	option, err := rrule.StrToROption(strings.TrimPrefix(neutralPartPattern.ReplaceAllString(";"+text, ""), ";"))
	if err != nil {
		return nil, err
	}

	option.Dtstart = first
	option.Until = horizon
	option.Bysecond = nil
	if isDate(e.start.value) {
		option.Byhour = nil
		option.Byminute = nil
	}
	if option.Freq > rrule.DAILY || max(1, len(option.Byhour))*max(1, len(option.Byminute)) > maxTimesPerDay {
		return nil, errors.New("only daily, weekly, monthly and yearly recurrences are supported")
	}
	if match := untilPattern.FindStringSubmatch(text); match != nil {
		until, err := e.parseTime(property{name: "UNTIL", value: match[1]})
		if err != nil {
			return nil, err
		}
		if isDate(match[1]) {
			until = until.Add(day - time.Second)
		}
		option.Until = earlier(until, horizon)
	}

	avoidLibraryBugs(option)
	return option, nil
}

// avoidLibraryBugs rewrites rules that the rrule library would expand incorrectly.
func avoidLibraryBugs(option *rrule.ROption) {
	option.Interval = min(option.Interval, math.MaxInt32) // A larger INTERVAL would overflow.
	if option.Freq == rrule.WEEKLY && len(option.Byweekday) > 0 {
		// BYSETPOS must count from the start of the first week, but the library counts from DTSTART.
		fromMonday := int(option.Dtstart.Weekday()) + 6
		option.Dtstart = option.Dtstart.AddDate(0, 0, -(fromMonday-option.Wkst.Day())%7)
	}
	if !slices.ContainsFunc(option.Byweekday, func(w rrule.Weekday) bool { return w.N() != 0 }) {
		return
	}

	// With BYDAY=MO,1FR, the library requires a date to match both items. Write MO as 1MO,2MO and so on.
	weeks := 5
	if option.Freq == rrule.YEARLY && len(option.Bymonth) == 0 {
		weeks = 53
	}

	for _, w := range option.Byweekday {
		for n := 1; w.N() == 0 && n <= weeks; n++ {
			option.Byweekday = append(option.Byweekday, w.Nth(n))
		}
	}
	option.Byweekday = slices.DeleteFunc(option.Byweekday, func(w rrule.Weekday) bool { return w.N() == 0 })
}
