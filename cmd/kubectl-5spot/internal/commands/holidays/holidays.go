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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

const (
	maxYears = 100
	// maxExceptions is the maximum number of exceptions that the SharedSchedule CRD allows.
	maxExceptions   = 200
	timeOfDayLayout = "15:04"
)

// Options selects the events to import and their meaning. The fields correspond to the flags of the holidays
// command, and have the same syntax.
type Options struct {
	// Years is the number of years to include after the current year, from 0 to 100.
	Years int
	// Only and Without include and exclude events by their name, description, category or label.
	Only, Without []string
	// Active selects events that make the schedule active, as TEXT or TEXT=HH:MM-HH:MM.
	Active []string
	// EarlyClose selects events that make the schedule inactive for the rest of the day, as TEXT=HH:MM.
	EarlyClose []string
	// ShortEvents also imports events that last less than a day.
	ShortEvents bool
	// Timezone is the time zone of the result. It defaults to the time zone of the calendar, or else of its events.
	Timezone string
	// Command is the command line that has these options. An error can suggest it with a further flag.
	Command string
}

// Holidays holds the current and future holidays of a calendar.
type Holidays struct {
	// Notes lists the events that were skipped, with the reason for each, and warnings.
	Notes []string
	// Skipped is the number of events that are too short to import. It excludes events that were filtered out.
	Skipped int
	// spans are in the order of the manifest.
	spans []span
	// timezone is the IANA name of the spans' time zone. It is empty if that is unknown.
	timezone string
	// The import covers the dates [today, horizon).
	today, horizon time.Time
}

// Import parses an iCalendar file, and returns the holidays in the rest of the current year and in the following
// years.
func Import(data []byte, now time.Time, options Options) (*Holidays, error) {
	im, err := newImporter(now, options)
	if err != nil {
		return nil, err
	}

	events, err := im.readEvents(data)
	if err != nil {
		return nil, err
	}

	im.importEvents(events)
	im.finishSpans()
	if im.exceedsLimits() {
		return nil, errTooManyOccurrences
	}
	if err := cmp.Or(im.finishNotes(), im.checkLabels(), im.checkReadable(), im.checkTimezone()); err != nil {
		return nil, err
	}
	if z := cmp.Or(im.target, im.eventZone); z != nil {
		im.timezone = z.name
	}
	return new(im.Holidays), nil
}

func newImporter(now time.Time, options Options) (im *importer, err error) {
	if options.Years < 0 || options.Years > maxYears {
		return nil, fmt.Errorf("--years must be from 0 to %d", maxYears)
	}

	im = &importer{options: options}
	// A schedule in any time zone may use these holidays. Therefore treat a day as past only after it has
	// ended everywhere, which is at midnight in UTC-12.
	im.today = now.UTC().Add(-12 * time.Hour).Truncate(day)
	im.horizon = time.Date(im.today.Year()+options.Years+1, time.January, 1, 0, 0, 0, 0, time.UTC)
	im.expander.horizon = im.horizon.AddDate(1, 0, 0) // A revision can move later occurrences into the range.
	if options.Timezone != "" {
		if im.target, err = loadZone(options.Timezone); err != nil {
			return nil, fmt.Errorf("--timezone: %w", err)
		}
		if im.target.name == utc.name { // A list in UTC counts as one without a zone, because that is the default.
			im.target.name = "Etc/UTC"
		}
	}

	im.filters, err = parseFilters(options)
	return im, err
}

// Manifest returns the YAML of a SharedSchedule with a named exception for each holiday, one per line.
func (h *Holidays) Manifest(name, namespace string) (string, error) {
	switch n := len(h.spans); {
	case n == 0:
		return "", errors.New("the calendar has no upcoming holidays: use a current calendar, or increase --years")
	case n > maxExceptions:
		return "", fmt.Errorf("there are %d holidays, but a SharedSchedule allows at most %d exceptions: reduce --years, or skip some with --without", n, maxExceptions)
	}

	header, err := yaml.Marshal(metav1.PartialObjectMetadata{
		TypeMeta:   metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: "SharedSchedule"},
		ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: namespace},
	})
	if err != nil {
		return "", err
	}

	manifest := &strings.Builder{}
	fmt.Fprintf(manifest, "%sspec:\n", header)
	if h.timezone != "" {
		fmt.Fprintf(manifest, "  timezone: %q\n", h.timezone)
	}

	fmt.Fprintln(manifest, "  exceptions:")
	for _, s := range h.spans {
		fmt.Fprintf(manifest, "  - {from: %q, to: %q", s.from.Format(time.DateOnly), s.lastDay().Format(time.DateOnly))
		if !isMidnight(s.from) {
			fmt.Fprintf(manifest, ", start: %q", s.from.Format(timeOfDayLayout))
		}
		if !isMidnight(s.end) {
			fmt.Fprintf(manifest, ", end: %q", s.end.Format(timeOfDayLayout))
		}
		fmt.Fprintf(manifest, ", active: %t, name: %q}\n", s.active, s.name)
	}
	return manifest.String(), nil
}

// Summary returns lines that help to review the result: the weekdays off in each year, the last date, and the time
// zone.
func (h *Holidays) Summary() []string {
	if len(h.spans) == 0 {
		return nil
	}

	last, weekdaysOff := h.today, map[time.Time]bool{}
	for _, s := range mergeSpans(h.spans, false) {
		last = instants.Latest(last, s.lastDay())
		for date := s.from.Truncate(day); !date.Add(day).After(s.end); date = date.Add(day) {
			if !date.Before(s.from) && date.Weekday() != time.Saturday && date.Weekday() != time.Sunday {
				weekdaysOff[date] = !s.active
			}
		}
	}

	perYear := map[int]int{}
	for date, off := range weekdaysOff {
		if off {
			perYear[date.Year()]++
		}
	}

	counts := fmt.Sprintf("%d in the rest of %d", perYear[h.today.Year()], h.today.Year())
	for year := h.today.Year() + 1; year <= last.Year(); year++ {
		counts += fmt.Sprintf(", %d in %d", perYear[year], year)
	}

	lines := []string{fmt.Sprintf("Weekdays off: %s. The last date is %s.", counts, last.Format(time.DateOnly))}
	if requested := h.horizon.Year() - 1; last.Year() < requested {
		lines = append(lines, fmt.Sprintf("Warning: the calendar ends in %d, but --years asks for dates through %d: import a newer calendar before the last date", last.Year(), requested))
	}

	switch {
	case !slices.ContainsFunc(h.spans, func(s span) bool { return !s.isWholeDays() }):
	case h.timezone == "":
		lines = append(lines, "Times are in the time zone of each schedule that imports them. If they belong to one zone, name it with --timezone.")
	default:
		lines = append(lines, fmt.Sprintf("Times are in %s.", h.timezone))
	}
	return lines
}
