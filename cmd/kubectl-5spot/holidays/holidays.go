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

// Package holidays converts an iCalendar file into a SharedSchedule manifest. It tolerates common deviations from
// the iCalendar standard and performs no I/O.
package holidays

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Holidays holds the current and future holidays of a calendar.
type Holidays struct {
	// Notes lists the events and lines that were skipped, with the reason for each.
	Notes []string
	// spans are sorted by date. They neither overlap nor touch each other.
	spans []span
}

// span is a range of whole days, [from, end), with the names of the holidays in it.
type span struct {
	from, end time.Time
	names     []string
}

// Read parses an iCalendar file and returns the holidays in the rest of the current year and the given
// number of following years. It skips events whose name contains any string in the "without" list.
func Read(data []byte, now time.Time, years int, without []string) (*Holidays, error) {
	events, notes, err := parseEvents(data)
	if err != nil {
		return nil, err
	}
	replaced := map[string][]time.Time{}
	for _, e := range events {
		days, _ := e.parseTimes("RECURRENCE-ID") // Parse errors are reported by e.spans below.
		replaced[e.values["UID"]] = append(replaced[e.values["UID"]], days...)
	}
	// A schedule in any time zone may use these holidays. Therefore treat a day as past only after it has
	// ended everywhere, which is at midnight in UTC-12.
	today := now.UTC().Add(-12 * time.Hour).Truncate(24 * time.Hour)
	horizon := time.Date(today.Year()+years+1, time.January, 1, 0, 0, 0, 0, time.UTC)
	excludedNames := map[string][]string{}
	var all []span
	for _, e := range events {
		excluded := false
		for _, text := range without {
			if strings.Contains(strings.ToLower(e.name()), strings.ToLower(text)) {
				excludedNames[text] = append(excludedNames[text], e.name())
				excluded = true
			}
		}
		if excluded || strings.EqualFold(e.values["STATUS"], "CANCELLED") {
			continue
		}
		var overridden []time.Time
		if e.values["RECURRENCE-ID"] == "" {
			overridden = replaced[e.values["UID"]]
		}
		spans, err := e.spans(today, horizon, overridden)
		if err != nil {
			notes = append(notes, fmt.Sprintf("line %d (%s) is skipped: %v", e.line, e.name(), err))
		}
		all = append(all, spans...)
	}
	for _, text := range without {
		if len(excludedNames[text]) == 0 {
			return nil, fmt.Errorf("no event name contains %q: omit --without to see all names", text)
		}
		slices.Sort(excludedNames[text])
		notes = append(notes, fmt.Sprintf("--without %q skips %s", text, strings.Join(slices.Compact(excludedNames[text]), ", ")))
	}
	return &Holidays{Notes: notes, spans: mergeSpans(all)}, nil
}

// mergeSpans sorts the spans and merges those that overlap or are adjacent.
func mergeSpans(all []span) []span {
	slices.SortStableFunc(all, func(a, b span) int { return a.from.Compare(b.from) })
	var merged []span
	for _, next := range all {
		if len(merged) == 0 || next.from.After(merged[len(merged)-1].end) {
			merged = append(merged, next)
			continue
		}
		last := &merged[len(merged)-1]
		if next.end.After(last.end) {
			last.end = next.end
		}
		if !slices.Contains(last.names, next.names[0]) {
			last.names = append(last.names, next.names[0])
		}
	}
	return merged
}

// maxExceptions is the maximum number of exceptions that the SharedSchedule CRD allows.
const maxExceptions = 200

// Manifest returns the YAML of a SharedSchedule with an inactive exception for each holiday. A comment on each
// exception names the holiday.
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
	fmt.Fprintf(manifest, "%sspec:\n  exceptions:\n", header)
	for _, s := range h.spans {
		fmt.Fprintf(manifest, "  - {from: %q, to: %q, active: false} # %s\n",
			s.from.Format(time.DateOnly), s.end.AddDate(0, 0, -1).Format(time.DateOnly), strings.Join(s.names, ", "))
	}
	return manifest.String(), nil
}
