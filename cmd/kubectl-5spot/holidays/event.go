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
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	ics "github.com/arran4/golang-ical"
	"github.com/teambition/rrule-go"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/timezone"
)

// event is a VEVENT component of an iCalendar file.
type event struct {
	// line is the line number at which the event begins in the file.
	line int
	// values maps property names to values. The values of a repeated property are joined with commas.
	values map[string]string
	// timezone is the TZID parameter of DTSTART. It is empty for a plain date, which needs no time zone.
	timezone string
	// calendarZone is the default time zone of the enclosing calendar, to which UTC times are converted. If it is
	// nil, they stay in UTC.
	calendarZone *time.Location
}

func (e *event) addProperty(property, value string, parameters map[string][]string) {
	e.values[property] = strings.TrimPrefix(e.values[property]+","+value, ",")
	if zone := parameters["TZID"]; property == "DTSTART" && len(zone) > 0 {
		e.timezone = zone[0]
	}
	if property == "DTSTART" && strings.HasSuffix(value, "T000000Z") {
		e.calendarZone = nil // Some applications write a plain date as midnight UTC, whatever the time zone.
	}
}

// loadTimezone returns the time zone for an IANA name, or for a Windows name as used by Outlook.
func loadTimezone(name string) (*time.Location, error) {
	if zone := ics.WindowsTimezoneToIANA(name); zone != nil {
		return zone, nil
	}
	return timezone.Load(name)
}

// name returns the SUMMARY of the event as a single printable line, which is safe to use in a YAML comment.
func (e *event) name() string {
	return cmp.Or(strings.Join(strings.FieldsFunc(e.values["SUMMARY"], func(r rune) bool {
		// Keep zero-width joiners and non-joiners, which are part of the spelling in some languages.
		return r == ' ' || !unicode.IsPrint(r) && !unicode.Is(unicode.Join_Control, r)
	}), " "), "unnamed event")
}

// parseTimes parses the dates and times of a property. Each result holds the event's local date and time, but has
// the location UTC so that every day is 24 hours long.
func (e *event) parseTimes(property string) ([]time.Time, error) {
	if e.values[property] == "" {
		return nil, nil
	}
	var result []time.Time
	for value := range strings.SplitSeq(e.values[property], ",") {
		t, err := e.parseTime(value)
		if err != nil {
			return nil, fmt.Errorf("invalid %s: %w", property, err)
		}
		result = append(result, t)
	}
	return result, nil
}

func (e *event) parseTime(value string) (time.Time, error) {
	for _, layout := range []string{"20060102", "20060102T150405"} {
		if t, err := time.Parse(layout, value); err == nil {
			return t, nil
		}
	}
	instant, err := time.Parse("20060102T150405Z", value)
	if err != nil {
		return instant, fmt.Errorf("%q is not a valid date: use a format such as 20261225", value)
	}
	zone := e.calendarZone
	if zone == nil || e.timezone != "" {
		if zone, err = loadTimezone(e.timezone); err != nil {
			return instant, fmt.Errorf("%w: set TZID to a time zone such as Europe/Berlin", err)
		}
	}
	_, offset := instant.In(zone).Zone()
	return instant.Add(time.Duration(offset) * time.Second), nil
}

const secondsPerDay = 24 * 60 * 60

// spans returns the occurrences of the calendar event from today until the date horizon, as ranges of
// whole days. It omits the start times listed in replaced, because other events redefine those occurrences
// with the iCalendar property RECURRENCE-ID.
func (e *event) spans(today, horizon time.Time, replaced []time.Time) ([]span, error) {
	var err error
	times := map[string][]time.Time{}
	for _, property := range []string{"DTSTART", "DTEND", "RDATE", "EXDATE", "RECURRENCE-ID"} {
		if times[property], err = e.parseTimes(property); err != nil {
			return nil, err
		}
	}
	if len(times["DTSTART"]) != 1 {
		return nil, errors.New("the event must have exactly one DTSTART")
	}
	first := times["DTSTART"][0]
	days, lengthErr := e.lengthInDays(first, times["DTEND"])
	for _, property := range []string{"RRULE", "EXRULE"} {
		if times[property], err = e.recurrences(property, first, horizon); err != nil {
			return nil, err
		}
	}
	if e.values["RRULE"] == "" {
		times["RRULE"] = times["DTSTART"]
	}
	excluded := slices.Concat(times["EXRULE"], times["EXDATE"], replaced)
	var result []span
	for _, begin := range slices.Concat(times["RRULE"], times["RDATE"]) {
		if slices.ContainsFunc(excluded, begin.Equal) {
			continue
		}
		begin = begin.Truncate(secondsPerDay * time.Second)
		end := begin.AddDate(0, 0, days)
		if !end.After(today) || !begin.Before(horizon) {
			continue
		}
		if lengthErr != nil { // Report an invalid length only if the event has an upcoming occurrence.
			return nil, lengthErr
		}
		if begin.Before(today) {
			begin = today
		}
		if end.After(horizon) {
			end = horizon
		}
		result = append(result, span{begin, end, []string{e.name()}})
	}
	return result, nil
}

// lengthInDays returns the number of whole days that the event lasts. An event of zero length counts as one day,
// and an end time of 23:59 counts as the end of that day. On error, it returns 1.
func (e *event) lengthInDays(first time.Time, ends []time.Time) (int, error) {
	length, err := parseDuration(e.values["DURATION"])
	if err != nil {
		return 1, err
	}
	end := first.Add(length)
	if len(ends) > 0 {
		end = ends[0]
	}
	seconds := end.Unix() - first.Unix()
	if end.Hour() == 23 && end.Minute() == 59 {
		seconds += 60 - int64(end.Second())
	}
	switch {
	case seconds < 0:
		return 1, errors.New("the event ends before it begins")
	case first.Unix()%secondsPerDay != 0 || seconds%secondsPerDay != 0:
		return 1, fmt.Errorf("the event lasts from %s to %s, not whole days: to include it, add an exception with start and end", first.Format("15:04"), end.Format("15:04"))
	}
	return max(1, int(seconds/secondsPerDay)), nil
}

var (
	durationPattern     = regexp.MustCompile(`^P(\d{1,4}[WD]){0,2}(T(\d{1,6}[HMS]){1,3})?$`)
	durationPartPattern = regexp.MustCompile(`(\d+)([WDHMS])`)
	durationUnits       = map[string]time.Duration{"W": 7 * 24 * time.Hour, "D": 24 * time.Hour, "H": time.Hour, "M": time.Minute, "S": time.Second}
)

// parseDuration parses an iCalendar duration such as P1D, P2W or PT24H. It returns 0 for an empty value.
func parseDuration(value string) (sum time.Duration, err error) {
	if value != "" && !durationPattern.MatchString(value) {
		return 0, fmt.Errorf("invalid DURATION %q: use a format such as P1D", value)
	}
	for _, part := range durationPartPattern.FindAllStringSubmatch(value, -1) {
		number, _ := strconv.Atoi(part[1]) // Cannot fail: the pattern allows at most six digits.
		sum += time.Duration(number) * durationUnits[part[2]]
	}
	return sum, nil
}

var untilPattern = regexp.MustCompile(`\bUNTIL=(\w+)`)

// recurrences expands the recurrence rule in property (RRULE or EXRULE) and returns the start of each occurrence
// up to horizon.
func (e *event) recurrences(property string, first, horizon time.Time) (days []time.Time, err error) {
	text := strings.ToUpper(strings.Trim(e.values[property], ";"))
	if text == "" {
		return nil, nil
	}
	defer func() {
		// The rrule library panics with an index out of range for impossible dates, such as the 50th Monday of a
		// month.
		if recovered := recover(); recovered != nil {
			err = errors.New("the calendar event repeats on a day that does not exist, such as the 50th Monday of a month: correct its recurrence rule")
		}
		if err != nil {
			err = fmt.Errorf("invalid %s %s: %w", property, text, err)
		}
	}()
	option, err := rrule.StrToROption(text)
	if err != nil {
		return nil, err
	}
	if option.Freq > rrule.DAILY {
		return nil, errors.New("only daily, weekly, monthly and yearly recurrences are supported")
	}
	option.Dtstart, option.Byhour, option.Byminute, option.Bysecond = first, nil, nil, nil
	option.Interval = min(option.Interval, math.MaxInt32) // A larger INTERVAL would overflow in the rrule library.
	option.Until = horizon                                // By default, rrule stops 292 years after the first occurrence.
	if match := untilPattern.FindStringSubmatch(text); match != nil {
		t, err := e.parseTime(match[1])
		if err != nil {
			return nil, err
		}
		if t.Before(horizon) {
			option.Until = t
		}
	}
	rule, err := rrule.NewRRule(*option)
	if err != nil {
		return nil, err
	}
	return rule.All(), nil
}
