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
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// compile parses and validates one schedule. It does not follow references to SharedSchedules.
func compile(spec v1alpha1.Schedule, path *field.Path) (*time.Location, rules, field.ErrorList) {
	errs := validateFieldCombination(spec, path)
	zone := parseField(&errs, path.Child("timezone"), spec.Timezone, loadZone)
	parsed := rules{
		days:       parseListField(&errs, path.Child("daysOfWeek"), spec.DaysOfWeek, parseDays),
		hours:      parseListField(&errs, path.Child("hoursOfDay"), spec.HoursOfDay, parseHours),
		windows:    compileWindows(&errs, path.Child("windows"), spec.Windows),
		exceptions: compileExceptions(&errs, path.Child("exceptions"), spec.Exceptions),
	}

	if spec.CoversUntil != "" {
		parseField(&errs, path.Child("coversUntil"), spec.CoversUntil, parseDate)
	}
	return zone, parsed, errs
}

// parseField parses the value of a field. If parsing fails, it appends an error for that field to errs.
func parseField[T any](errs *field.ErrorList, fieldPath *field.Path, value string, parse func(string) (T, error)) T {
	parsed, err := parse(value)
	if err != nil {
		*errs = append(*errs, invalidValue(fieldPath, value, err))
	}
	return parsed
}

// parseListField parses every item of a list field into one set. It appends an error to errs for each invalid
// item.
func parseListField[Set any](errs *field.ErrorList, path *field.Path, lists []string, parse func(string, *Set) error) (set Set) {
	for i, list := range lists {
		if err := parse(list, &set); err != nil {
			*errs = append(*errs, invalidValue(path.Index(i), list, err))
		}
	}
	return set
}

// validateFieldCombination checks which fields of a schedule require or exclude each other.
func validateFieldCombination(spec v1alpha1.Schedule, path *field.Path) field.ErrorList {
	days, hours := len(spec.DaysOfWeek) > 0, len(spec.HoursOfDay) > 0
	windows, exceptions := len(spec.Windows) > 0, len(spec.Exceptions)+len(spec.ExceptionsFrom) > 0
	switch {
	case spec.OnDemand && (spec.Ref != nil || days || windows):
		return field.ErrorList{field.Forbidden(path.Child("onDemand"), "onDemand cannot be combined with daysOfWeek, windows or ref: remove either onDemand or those fields")}
	case spec.Ref != nil && (days || hours || windows):
		return field.ErrorList{field.Forbidden(path.Child("ref"), "ref cannot be combined with daysOfWeek, hoursOfDay or windows: remove either ref or those fields")}
	case spec.Ref != nil && spec.Timezone != "" && spec.Timezone != utc:
		return field.ErrorList{field.Forbidden(path.Child("timezone"), "the time zone comes from the SharedSchedule in ref: remove the timezone field")}
	case spec.Ref != nil:
		return nil
	case windows && (days || hours):
		return field.ErrorList{field.Forbidden(path.Child("windows"),
			"windows cannot be combined with daysOfWeek and hoursOfDay: keep either windows or the other two fields")}
	case days && !hours:
		return field.ErrorList{field.Required(path.Child("hoursOfDay"),
			"hoursOfDay is required when daysOfWeek is set: list the hours, such as 9-17, or 0-23 for the whole day")}
	case hours && !days:
		return field.ErrorList{field.Required(path.Child("daysOfWeek"),
			"daysOfWeek is required when hoursOfDay is set: list the days, such as mon-fri, or mon-sun for the whole week")}
	case !days && !windows && !exceptions && !spec.OnDemand && ptr.Deref(spec.Enabled, true):
		return field.ErrorList{field.Required(path,
			"this schedule is never active: set daysOfWeek and hoursOfDay, or windows, or exceptions, or ref, or set onDemand to true to run only when started")}
	}
	return nil
}

func compileWindows(errs *field.ErrorList, path *field.Path, specs []v1alpha1.Window) []window {
	var windows []window
	for i, spec := range specs {
		fieldPath := path.Index(i)
		if len(spec.Days) == 0 && spec.Repeat == nil {
			*errs = append(*errs, field.Required(fieldPath.Child("days"),
				"list the days on which the window starts, such as mon-fri, or mon-sun for every day, or set repeat"))
		}
		if len(spec.Days) > 0 && spec.Repeat != nil {
			*errs = append(*errs, field.Forbidden(fieldPath.Child("days"), "days cannot be combined with repeat: move the days to repeat.days"))
		}
		if policies := []v1alpha1.DayOffPolicy{v1alpha1.DayOffTrim, v1alpha1.DayOffSkip}; spec.OnDayOff != "" && !slices.Contains(policies, spec.OnDayOff) {
			*errs = append(*errs, field.NotSupported(fieldPath.Child("onDayOff"), spec.OnDayOff, policies))
		}
		windows = append(windows, window{
			days:     parseListField(errs, fieldPath.Child("days"), spec.Days, parseDays),
			start:    parseField(errs, fieldPath.Child("start"), spec.Start, parseTimeOfDay),
			end:      parseField(errs, fieldPath.Child("end"), spec.End, parseTimeOfDay),
			repeat:   compileRecurrence(errs, fieldPath.Child("repeat"), spec.Repeat, -forever, forever),
			onDayOff: spec.OnDayOff,
		})
	}

	closeGaps(windows)
	return windows
}

// closeGaps extends each window that ends one minute before a window starts, or before midnight, when exceptions start.
// Its author means no gap, and the gap would remove every Machine. The days do not matter, because one more minute does no harm.
func closeGaps(windows []window) {
	for i, w := range windows {
		nextMinute := (w.end + 1) % minutesInDay
		lastsAllDay := w.length() == minutesInDay
		if !lastsAllDay && (nextMinute == 0 || slices.ContainsFunc(windows, func(other window) bool { return other.start == nextMinute })) {
			windows[i].end = nextMinute
		}
	}
}

func compileExceptions(errs *field.ErrorList, path *field.Path, specs []v1alpha1.Exception) []exceptionRule {
	exceptions := make([]exceptionRule, 0, len(specs))
	for i, spec := range specs {
		fieldPath, errCount := path.Index(i), len(*errs)
		first, last := compileDates(errs, fieldPath, spec)
		e := exceptionRule{name: spec.Name, specIndex: i, timed: spec.Start != "" || spec.End != ""}
		e.from, e.to = compileTimes(errs, fieldPath, spec)
		switch {
		case spec.Repeat != nil:
			e.repeat = compileRecurrence(errs, fieldPath.Child("repeat"), spec.Repeat, first, last+secondsInDay)
			if e.to <= e.from {
				e.to += secondsInDay
			}
		case len(*errs) == errCount && last+e.to <= first+e.from:
			*errs = append(*errs, field.Invalid(fieldPath.Child("end"), spec.End, "the exception ends before it begins: omit 'end' to include the rest of the day, or set 'to' to a later date"))
		default:
			e.from += first
			e.to += last
		}
		if spec.Active == nil {
			*errs = append(*errs, field.Required(fieldPath.Child("active"),
				"set 'active' to true to make the schedule active during the exception, or false to make it inactive"))
			continue
		}
		e.active = *spec.Active
		exceptions = append(exceptions, e)
	}
	return exceptions
}

// compileDates returns the start of the first and of the last day of an exception. A recurring exception is
// unbounded by default.
func compileDates(errs *field.ErrorList, fieldPath *field.Path, spec v1alpha1.Exception) (first, last int64) {
	errCount := len(*errs)
	first, last = -forever, forever
	if spec.From != "" || spec.Repeat == nil {
		first = parseField(errs, fieldPath.Child("from"), spec.From, parseExceptionStart)
	}
	if spec.To != "" {
		last = parseField(errs, fieldPath.Child("to"), spec.To, parseDate)
	} else if spec.Repeat == nil {
		last = first
	}
	if len(*errs) == errCount && last < first {
		*errs = append(*errs, field.Invalid(fieldPath.Child("to"), spec.To,
			fmt.Sprintf("the last day of the exception is before its first day: use %s or later, or swap 'from' and 'to'", spec.From)))
	}
	return first, last
}

// compileTimes returns the time at which a schedule exception starts on its first day, and the time at
// which it ends on its last day. Both are in seconds since midnight, and default to 00:00 and 24:00.
func compileTimes(errs *field.ErrorList, fieldPath *field.Path, spec v1alpha1.Exception) (start, end int64) {
	end = secondsInDay
	if spec.Start != "" {
		start = int64(parseField(errs, fieldPath.Child("start"), spec.Start, parseTimeOfDay)) * secondsInMinute
	}
	if spec.End != "" {
		minute, err := parseTimeOfDay(spec.End)
		const omitEnd = "omit 'end' to include the rest of the day"
		switch {
		case errors.Is(err, errEndOfDay): // Do not suggest 00:00, which would end the exception a day too early.
			*errs = append(*errs, invalidValue(fieldPath.Child("end"), spec.End, fmt.Errorf("%w: %s", errEndOfDay, omitEnd)))
		case err != nil:
			*errs = append(*errs, invalidValue(fieldPath.Child("end"), spec.End, fmt.Errorf("%w, or %s", err, omitEnd)))
		}
		if minute == minutesInDay-1 { // As in [closeGaps], 23:59 means midnight.
			minute++
		}
		end = int64(minute) * secondsInMinute
	}
	return start, end
}

// maxErrorValueLength is the number of bytes after which an invalid value is truncated in an error message.
const maxErrorValueLength = 64

func invalidValue(path *field.Path, value string, err error) *field.Error {
	if len(value) > maxErrorValueLength {
		value = value[:maxErrorValueLength] + "..."
	}
	return field.Invalid(path, value, err.Error())
}
