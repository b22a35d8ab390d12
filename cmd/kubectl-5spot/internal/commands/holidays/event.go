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
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
)

const (
	dateLayout     = "20060102"
	dateTimeLayout = "20060102T150405"
	secondsPerDay  = 24 * 60 * 60
	unnamedEvent   = "unnamed event"
)

// event is a VEVENT component. Its methods return local times in the time zone of its DTSTART.
type event struct {
	*component
	zones *zoneTable
	// start is the DTSTART property.
	start property
	// name is the SUMMARY as a single printable line.
	name string
	// cancelled is true for STATUS:CANCELLED, and in a calendar with METHOD:CANCEL.
	cancelled bool
	// sequence and stamp (DTSTAMP) order the revisions of an event.
	sequence int
	stamp    string
}

func newEvent(c *component, zones *zoneTable) *event {
	sequence, _ := strconv.Atoi(c.first("SEQUENCE").value) // A missing or invalid value counts as 0.
	return &event{
		component: c, zones: zones, start: c.first("DTSTART"), sequence: sequence, stamp: c.first("DTSTAMP").value,
		name:      cmp.Or(shorten(printable.Line(c.first("SUMMARY").value), maxNameLength), unnamedEvent),
		cancelled: strings.EqualFold(c.first("STATUS").value, "CANCELLED"),
	}
}

func isDate(value string) bool { return len(value) == len(dateLayout) }

// isFloating reports whether the event happens at the same local time in every time zone.
func (e *event) isFloating() bool {
	return e.start.tzid == "" && !strings.HasSuffix(e.start.value, "Z")
}

// zone returns the time zone of the event's local times.
func (e *event) zone() (*zone, error) {
	switch {
	case e.start.tzid != "":
		return e.zones.lookup(e.start.tzid)
	case strings.HasSuffix(e.start.value, "T000000Z"):
		return utc, nil // Some applications write a plain date as midnight UTC, whatever the time zone.
	}
	return e.zones.fallback, nil
}

// parseTime parses the date or time in a property, and converts it to the event's time zone.
func (e *event) parseTime(p property) (local time.Time, err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("invalid %s: %w", p.name, err)
		}
	}()
	if date, err := time.Parse(dateLayout, p.value); err == nil {
		return date, nil
	}

	value, isUTC := strings.CutSuffix(strings.ToUpper(p.value), "Z")
	if local, err = time.Parse(dateTimeLayout, value); err != nil {
		return local, fmt.Errorf("%.40q is not a valid date: use a format such as 20261225", p.value)
	}

	isPlainDate := isUTC && isDate(e.start.value) && isMidnight(local)
	isInEventZone := !isUTC && (p.tzid == "" || p.tzid == e.start.tzid || e.isFloating())
	source := utc
	switch {
	case isPlainDate || isInEventZone:
		return local, nil
	case !isUTC:
		if source, err = e.zones.lookup(p.tzid); err != nil {
			return local, err
		}
	}

	target, err := e.zone()
	if err != nil {
		return local, err
	}
	return target.localTime(source.instant(local)), nil
}

// eachValue calls visit for each item of a property that holds a comma-separated list and can be repeated.
func (e *event) eachValue(name string, visit func(item property) error) error {
	for _, p := range e.all(name) {
		for p.value = range strings.SplitSeq(p.value, ",") {
			if err := visit(p); err != nil {
				return err
			}
		}
	}
	return nil
}

// length is the duration of an occurrence, in seconds. The two parts differ only across a DST change.
type length struct {
	// calendar is added to the local time, and elapsed is then added to the instant.
	calendar, elapsed int64
}

func isMidnight(local time.Time) bool { return local.Unix()%secondsPerDay == 0 }

// addSeconds also works for spans of more than 292 years, which do not fit in a time.Duration.
func addSeconds(t time.Time, seconds int64) time.Time { return time.Unix(t.Unix()+seconds, 0).UTC() }

// firstOccurrence returns the start and the length that DTSTART, DTEND and DURATION specify.
func (e *event) firstOccurrence() (start time.Time, l length, err error) {
	if len(e.all("DTSTART")) != 1 {
		return start, l, errors.New("the event must have exactly one DTSTART")
	}
	if start, err = e.parseTime(e.start); err != nil {
		return start, l, err
	}
	l, err = e.parseLength(start, e.first("DTEND"), e.first("DURATION").value)
	return start, l, err
}

// parseLength returns the length from start to end, or the duration if end is empty. For an event that starts at
// midnight, a length of zero counts as one day, and an end time of 23:59 counts as the end of that day.
func (e *event) parseLength(start time.Time, end property, duration string) (length, error) {
	l, err := parseDuration(duration)
	if err != nil {
		return l, err
	}

	last := addSeconds(start, l.calendar+l.elapsed)
	if end.value != "" {
		if last, err = e.parseTime(end); err != nil {
			return l, err
		}
		z := e.clockZone()
		l = length{elapsed: z.instant(last).Unix() - z.instant(start).Unix()}
	}
	if last.Hour() == 23 && last.Minute() == 59 {
		last = last.Truncate(day).Add(day)
	}
	if isMidnight(start) && isMidnight(last) {
		return length{calendar: cmp.Or(last.Unix()-start.Unix(), secondsPerDay)}, nil
	}
	return l, nil
}

// clockZone returns the zone whose DST changes affect the length of the event. An unknown zone is reported when the
// event's times are converted.
func (e *event) clockZone() *zone {
	if z, err := e.zone(); err == nil && !e.isFloating() {
		return z
	}
	return utc
}

// endOf returns the end of an occurrence.
func (e *event) endOf(start time.Time, l length) time.Time {
	end := addSeconds(start, l.calendar)
	if l.elapsed == 0 {
		return end
	}
	z := e.clockZone()
	return z.localTime(addSeconds(z.instant(end), l.elapsed))
}

var (
	durationPattern     = regexp.MustCompile(`^\+?P(\d{1,4}[WD]){0,2}(T(\d{1,9}[HMS]){1,3})?$`)
	durationPartPattern = regexp.MustCompile(`(\d+)([WDHMS])`)
	durationUnits       = map[string]length{
		"W": {calendar: 7 * secondsPerDay}, "D": {calendar: secondsPerDay}, "H": {elapsed: 60 * 60}, "M": {elapsed: 60}, "S": {elapsed: 1},
	}
)

// parseDuration parses an iCalendar duration such as P1D, P2W or PT24H. An empty value has the length zero.
func parseDuration(value string) (sum length, err error) {
	if value != "" && !durationPattern.MatchString(value) {
		return sum, fmt.Errorf("invalid DURATION %.40q: use a format such as P1D", value)
	}
	for _, part := range durationPartPattern.FindAllStringSubmatch(value, -1) {
		number, _ := strconv.ParseInt(part[1], 10, 64) // Cannot fail: the pattern allows at most nine digits.
		sum.calendar += number * durationUnits[part[2]].calendar
		sum.elapsed += number * durationUnits[part[2]].elapsed
	}
	return sum, nil
}
