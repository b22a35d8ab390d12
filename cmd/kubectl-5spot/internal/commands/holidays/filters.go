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
	"slices"
	"strings"
	"time"
)

// eventTexts holds the normalized text of an event that filters search.
type eventTexts struct {
	name, description string
	categories        []string
	// label is the result of [labelOf].
	label string
}

func (e *event) texts() eventTexts {
	l := eventTexts{name: normalize(cmp.Or(e.first("SUMMARY").value, e.name)), description: normalize(e.first("DESCRIPTION").value)}
	for _, p := range e.all("CATEGORIES", "X-APPLE-SPECIAL-DAY") {
		for category := range strings.SplitSeq(p.value, ",") {
			if category = normalize(category); category != "" {
				l.categories = append(l.categories, category)
			}
		}
	}

	l.label = labelOf(l.name, l.categories, e.first("DESCRIPTION").value)
	return l
}

// match reports whether the texts contain a normalized pattern. A prefix such as "name:" limits the search to one
// field. After "category:" or "label:", the whole category or label must match.
func (l eventTexts) match(pattern string) bool {
	field, text, hasPrefix := strings.Cut(pattern, ":")
	switch text = strings.TrimSpace(text); {
	case hasPrefix && field == "name":
		return strings.Contains(l.name, text)
	case hasPrefix && field == "description":
		return strings.Contains(l.description, text)
	case hasPrefix && field == "category":
		return slices.Contains(l.categories, text)
	case hasPrefix && field == "label":
		return l.label == text
	}

	contains := func(label string) bool { return strings.Contains(label, pattern) }
	return contains(l.name) || contains(l.description) || slices.ContainsFunc(l.categories, contains)
}

// filter is the value of a flag that selects events.
type filter struct {
	flag, text, pattern string
	// start and end are the hours that replace each whole day of an event, relative to midnight. end is zero if the
	// filter has no hours.
	start, end time.Duration
	// matched holds the names of the matching events.
	matched []string
}

// The flags that select events.
const (
	onlyFlag       = "--only"
	withoutFlag    = "--without"
	activeFlag     = "--active"
	earlyCloseFlag = "--early-close"
)

type filters []*filter

// parseFilters parses the filters in the options.
func parseFilters(o Options) (all filters, err error) {
	for _, flag := range []struct {
		name   string
		values []string
	}{{onlyFlag, o.Only}, {withoutFlag, o.Without}, {activeFlag, o.Active}, {earlyCloseFlag, o.EarlyClose}} {
		for _, value := range flag.values {
			f := &filter{flag: flag.name, text: value}
			if err := f.parseHours(); err != nil {
				return nil, fmt.Errorf("%s %q: %w", flag.name, value, err)
			}
			f.pattern = normalize(f.text)
			all = append(all, f)
		}
	}
	return all, nil
}

// matchesAll reports whether the filter has no text, as in --active "".
func (f *filter) matchesAll() bool { return f.pattern == "" }

// isActive reports whether the filter, which may be nil, makes its events active.
func (f *filter) isActive() bool { return f != nil && f.flag == activeFlag }

// hasHours reports whether the filter, which may be nil, replaces the times of its events.
func (f *filter) hasHours() bool { return f != nil && f.end != 0 }

// parseHours moves the hours of --active and --early-close from the text to start and end.
func (f *filter) parseHours() error {
	text, hours, hasHours := strings.Cut(f.text, "=")
	from, to, isRange := strings.Cut(hours, "-")
	start, validStart := parseTimeOfDay(from)
	end, validEnd := parseTimeOfDay(to)
	switch {
	case f.flag != earlyCloseFlag && (f.flag != activeFlag || !hasHours):
		return nil
	case f.flag == earlyCloseFlag && (!validStart || isRange):
		return errors.New(`use TEXT=HH:MM, such as "Early Close=13:00"`)
	case f.flag == activeFlag && (!validStart || !validEnd):
		return errors.New(`use TEXT or TEXT=HH:MM-HH:MM, such as "Working day=09:00-18:00"; midnight is 00:00`)
	case end <= start:
		end += day
	}

	f.text = text
	f.start = start
	f.end = end
	return nil
}

func parseTimeOfDay(text string) (time.Duration, bool) {
	t, err := time.Parse(timeOfDayLayout, text)
	return t.Sub(t.Truncate(day)), err == nil
}

// preferNames limits each --without to names if it matches any. The description of one holiday often mentions
// another, so --without "Christmas Eve" could otherwise remove Christmas Day.
func (all filters) preferNames(events []*event) {
	for _, f := range all {
		if f.flag == withoutFlag && slices.ContainsFunc(events, func(e *event) bool { return e.texts().match("name:" + f.pattern) }) {
			f.pattern = "name:" + f.pattern
		}
	}
}

// apply reports whether an event is imported, and returns the first --active or --early-close that matches it. An
// event with such a mapping does not have to match --only, unless the mapping applies to all events.
func (all filters) apply(name string, l eventTexts) (imported bool, mapping *filter) {
	hasOnly, included, excluded := false, false, false
	for _, f := range all {
		hasOnly = hasOnly || f.flag == onlyFlag
		if !l.match(f.pattern) {
			continue
		}
		f.matched = append(f.matched, name)
		switch f.flag {
		case onlyFlag:
			included = true
		case withoutFlag:
			excluded = true
		default:
			included = included || !f.matchesAll()
			mapping = cmp.Or(mapping, f)
		}
	}
	return !excluded && (included || !hasOnly), mapping
}

// report returns a note for each --without, and one for the events that --only skips. It returns an error for a
// filter that matched nothing, which is probably a typo.
func (all filters) report(events []upcomingEvent) (notes []string, err error) {
	for _, f := range all {
		if len(f.matched) == 0 && !f.matchesAll() {
			return nil, fmt.Errorf("no event name, description, category or label matches %q: omit %s to see the events", f.text, f.flag)
		}
		if f.flag == withoutFlag {
			notes = append(notes, fmt.Sprintf("%s %q skips %s", f.flag, f.text, listNames(f.matched)))
		}
	}

	var skipped []string
	for _, e := range events {
		if !e.imported && !slices.ContainsFunc(all, func(f *filter) bool { return f.flag == withoutFlag && e.texts.match(f.pattern) }) {
			skipped = append(skipped, e.name)
		}
	}

	if len(skipped) > 0 {
		notes = append(notes, onlyFlag+" skips "+listNames(skipped))
	}
	return notes, nil
}
