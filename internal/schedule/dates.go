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
	"regexp"
	"strings"
	"time"
)

const secondsInDay = 24 * 60 * 60

// datePattern matches YYYY-MM-DD. It does not check that the day exists in that month.
var datePattern = regexp.MustCompile(`^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$`)

// parseDate parses YYYY-MM-DD and returns the number of seconds from 1970-01-01 to the start of that date,
// counting every day as 24 hours. The result does not depend on any time zone.
func parseDate(s string) (int64, error) {
	midnight, err := time.Parse(time.DateOnly, s)
	switch {
	case err == nil:
		return midnight.Unix(), nil
	case datePattern.MatchString(s):
		return 0, errors.New("the month has no such day: use a valid date")
	}

	for _, layout := range []string{"2006-1-2", time.RFC3339, time.DateTime, "2006/1/2"} {
		if intended, err := time.Parse(layout, dashesToHyphens.Replace(s)); err == nil {
			return 0, errors.New("the date must have the format YYYY-MM-DD: " + suggestCorrection(s, intended.Format(time.DateOnly)))
		}
	}
	return 0, errors.New("invalid date: use the format YYYY-MM-DD, such as 2026-12-24")
}

// parseExceptionStart is like parseDate, but its error suggests repeat for a date without a year.
func parseExceptionStart(s string) (int64, error) {
	if day, err := time.Parse("1-2", s); err == nil {
		return 0, fmt.Errorf("the date has no year: use the format YYYY-MM-DD, such as 2026-12-24, or for every year replace the field with repeat: {months: [%s], daysOfMonth: [%d]}",
			strings.ToLower(day.Format("Jan")), day.Day())
	}
	return parseDate(s)
}

func formatDate(midnight int64) string {
	return time.Unix(midnight, 0).UTC().Format(time.DateOnly)
}

const minutesInDay = 24 * 60

// errEndOfDay is the error for the time 24:00. The remedy depends on the field.
var errEndOfDay = errors.New("the latest valid time is 23:59")

// parseTimeOfDay parses HH:MM and returns the minutes since midnight. For common mistakes, the error suggests the
// correct value.
func parseTimeOfDay(s string) (int, error) {
	if minute, ok := parseHHMM(s); ok {
		return minute, nil
	}
	if s == "24:00" {
		return 0, fmt.Errorf("%w: use 00:00 for midnight", errEndOfDay)
	}

	for _, suggestion := range []string{"0" + s, s + ":00", "0" + s + ":00"} {
		if _, ok := parseHHMM(suggestion); ok {
			return 0, errors.New("the time must have the format HH:MM: use " + suggestion)
		}
	}
	return 0, errors.New("invalid time of day: use the format HH:MM, from 00:00 to 23:59, such as 09:00 or 17:30")
}

func parseHHMM(s string) (int, bool) {
	t, err := time.Parse("15:04", s)
	return t.Hour()*60 + t.Minute(), err == nil && len(s) == len("15:04") // time.Parse alone would also accept 9:04.
}

func formatTimeOfDay(minute int) string {
	return fmt.Sprintf("%02d:%02d", minute/60, minute%60)
}
