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
	"strings"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/shell"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
)

const (
	// maxSpans limits the memory for upcoming occurrences.
	maxSpans = 200_000
	// maxSkippedNotes limits how many skipped events are listed.
	maxSkippedNotes = 100
	// maxListed limits how many events or labels an error lists.
	maxListed = 20
)

// shortEventError describes an event that is valid, but too short for a day off.
type shortEventError struct{ error }

// importer holds the state of one call to Import.
type importer struct {
	Holidays
	options  Options
	filters  filters
	expander expander
	// target is the time zone of the result. Unless the user or the calendar states it, it is nil until an event needs one.
	target *zone
	// eventZone is the first zone that an imported event names. It applies if target stays nil.
	eventZone *zone
	// spanCount counts all spans created so far.
	spanCount int
	// workdays are the make-up working days, which are never turned off.
	workdays []span
	// ignoredWorkdays names the make-up working days for which the user gave no hours.
	ignoredWorkdays []string
	// renamed holds the names of events that were replaced by a revision with another name. The calendar may have
	// reused a UID by mistake.
	renamed  []string
	upcoming []upcomingEvent
	// unreadable describes each selected event that cannot be read.
	unreadable []string
}

// reject records why a selected event is not imported.
func (im *importer) reject(e *event, err error) {
	describe := func(outcome string) string {
		return shorten(printable.Line(fmt.Sprintf("line %d (%s)%s: %v", e.line, e.name, outcome, err)), maxNoteLength)
	}

	if !errors.As(err, &shortEventError{}) {
		im.unreadable = append(im.unreadable, describe(""))
		return
	}

	im.Skipped++
	if im.Skipped <= maxSkippedNotes {
		im.Notes = append(im.Notes, describe(" is skipped"))
	}
}

// checkReadable returns an error if a selected event cannot be read, because it may be a day off.
func (im *importer) checkReadable() error {
	if len(im.unreadable) == 0 {
		return nil
	}
	return fmt.Errorf("some events cannot be read: correct them, or leave them out with %s NAME:%s", withoutFlag, indentedList(im.unreadable))
}

// checkLabels returns an error if the user has to choose among the events. --without does not suffice, because the rest
// can still mix national and regional holidays.
func (im *importer) checkLabels() error {
	if len(im.options.Only) > 0 {
		return nil
	}
	return checkOneLabel(im.upcoming, im.options.Command)
}

// checkTimezone returns an error if times were converted to a zone that the manifest cannot name. A day off that is written
// as two times in UTC would otherwise move by the offset of each schedule.
func (im *importer) checkTimezone() error {
	if im.options.Timezone != "" || im.target == nil || im.target.isRegional() {
		return nil
	}
	return errors.New("the calendar has times, but names no regional time zone for them: add --timezone with the zone of the holidays, such as Europe/Berlin")
}

// appendSpans appends to a list until the import exceeds maxSpans.
func (im *importer) appendSpans(list []span, spans ...span) []span {
	if im.spanCount += len(spans); im.exceedsLimits() {
		return list
	}
	return append(list, spans...)
}

func (im *importer) exceedsLimits() bool {
	return im.spanCount > maxSpans || im.expander.work > maxWork
}

// readEvents returns the events of all calendars in a file.
func (im *importer) readEvents(data []byte) ([]*event, error) {
	calendars, err := parseCalendars(data)
	if err != nil {
		return nil, err
	}

	var events []*event
	for _, calendar := range calendars {
		zones := newZoneTable(calendar, im.options.Timezone, &im.expander)
		im.target = cmp.Or(im.target, zones.declared)
		cancels := strings.EqualFold(calendar.first("METHOD").value, "CANCEL")
		for _, child := range calendar.children {
			if child.kind == "VEVENT" {
				e := newEvent(child, zones)
				e.cancelled = e.cancelled || cancels
				events = append(events, e)
			}
		}
	}
	return events, nil
}

// selection is what the filters do with one event.
type selection struct {
	texts    eventTexts
	imported bool
	// mapping is the --active or --early-close that matches the event, or nil.
	mapping *filter
}

// expand returns the upcoming occurrences of each event, and the errors of invalid events.
func (im *importer) expand(events []*event, selected map[*event]selection) (upcoming map[*event][]span, failures map[*event]error) {
	upcoming, failures = map[*event][]span{}, map[*event]error{}
	for _, s := range groupSeries(events) {
		for _, old := range s.superseded {
			if current := s.masters[0]; old.name != current.name && !current.cancelled {
				im.renamed = append(im.renamed, old.name)
			}
		}
		s.eachOccurrence(&im.expander, func(e *event, start, end time.Time) {
			isUpcoming := instants.Latest(start, end).After(im.today) && start.Before(im.horizon)
			if isUpcoming && im.needsMore(selected[e], upcoming[e]) {
				upcoming[e] = im.appendSpans(upcoming[e], span{from: start, end: end, name: e.name})
			}
		}, func(e *event, err error) { failures[e] = err })
	}
	return upcoming, failures
}

// needsMore reports whether further occurrences of an event matter. One suffices to report that the event is skipped, so
// the meetings in an export do not count toward maxSpans.
func (im *importer) needsMore(s selection, found []span) bool {
	if len(found) == 0 || s.texts.match(makeUpWorkday) {
		return true
	}
	return s.imported && im.checkLength(found[len(found)-1], s.mapping) == nil
}

// importEvents adds the upcoming occurrences of the events that the filters select.
func (im *importer) importEvents(events []*event) {
	nameRevisions(events)
	im.filters.preferNames(events)
	selected := map[*event]selection{}
	for _, e := range events {
		s := selection{texts: e.texts()}
		s.imported, s.mapping = im.filters.apply(e.name, s.texts)
		selected[e] = s
	}

	upcoming, failures := im.expand(events, selected)
	for _, e := range events {
		l, imported, mapping := selected[e].texts, selected[e].imported, selected[e].mapping
		err := cmp.Or(e.syntaxErr, failures[e])
		isWorkday := err == nil && l.match(makeUpWorkday)
		if isWorkday {
			for _, s := range upcoming[e] {
				im.workdays = append(im.workdays, span{from: s.from.Truncate(day), end: instants.Latest(s.from.Truncate(day), s.lastDay()).Add(day)})
			}
		}
		switch {
		case err != nil || len(upcoming[e]) == 0:
		case isWorkday && mapping == nil: // Even if --only skips it, because --only chooses the days off.
			im.ignoredWorkdays = append(im.ignoredWorkdays, e.name)
		case imported:
			err = im.addOccurrences(e, upcoming[e], mapping)
		}
		if len(upcoming[e]) > 0 {
			holiday := imported && err == nil && !isWorkday && (mapping == nil || mapping.matchesAll())
			im.upcoming = append(im.upcoming, upcomingEvent{name: e.name, texts: l, imported: imported, holiday: holiday})
		}
		if imported && err != nil {
			im.reject(e, err)
		}
	}
}

// addOccurrences adds the occurrences of an event, or none of them if it returns an error. mapping may be nil.
func (im *importer) addOccurrences(e *event, occurrences []span, mapping *filter) (err error) {
	var spans []span
	for _, s := range occurrences {
		if err := im.checkLength(s, mapping); err != nil {
			return err
		}
		s.active = mapping.isActive()
		switch {
		case mapping.hasHours():
			spans = im.appendHours(spans, s, mapping)
			continue
		case s.isWholeDays():
		default:
			if s, err = im.convertTimes(e, s); err != nil {
				return err
			}
		}
		s.from = instants.Latest(s.from, im.today)
		s.end = earlier(s.end, im.horizon)
		if s.from.Before(s.end) {
			spans = append(spans, s)
		}
	}

	im.spans = append(im.spans, spans...)
	if z, err := e.zone(); err == nil && e.start.tzid != "" && z.isRegional() {
		im.eventZone = cmp.Or(im.eventZone, z)
	}
	return nil
}

// checkLength returns an error if an occurrence is too short to import. mapping may be nil.
func (im *importer) checkLength(s span, mapping *filter) error {
	switch {
	case s.end.Before(s.from):
		return errors.New("the event ends before it begins")
	case mapping.hasHours() || s.isWholeDays():
		return nil
	case s.end.Equal(s.from):
		return shortEventError{fmt.Errorf("the event at %s has no duration: give it an end, or make it an all-day event", s.from.Format(timeOfDayLayout))}
	case s.end.Sub(s.from) < day && !mapping.isActive() && !im.options.ShortEvents:
		return shortEventError{fmt.Errorf("the event lasts from %s to %s, less than a day: to include it, add --short-events",
			s.from.Format(timeOfDayLayout), s.end.Format(timeOfDayLayout))}
	default:
		return nil
	}
}

// appendHours appends one span with the hours of a filter for each upcoming day of an occurrence.
func (im *importer) appendHours(spans []span, s span, hours *filter) []span {
	end := earlier(s.end, im.horizon)
	for date := instants.Latest(s.from.Truncate(day), im.today); date.Before(end) && !im.exceedsLimits(); date = date.Add(day) {
		s.from = date.Add(hours.start)
		s.end = date.Add(hours.end)
		spans = im.appendSpans(spans, s)
	}
	return spans
}

// convertTimes converts an occurrence to the time zone of the result, and extends it to whole minutes.
func (im *importer) convertTimes(e *event, s span) (span, error) {
	if !e.isFloating() {
		source, err := e.zone()
		if err != nil {
			return s, err
		}
		im.target = cmp.Or(im.target, source)
		s.from = im.target.localTime(source.instant(s.from))
		s.end = im.target.localTime(source.instant(s.end))
	}
	s.from = s.from.Truncate(time.Minute)
	s.end = s.end.Add(time.Minute - time.Second).Truncate(time.Minute)
	return s, nil
}

// finishSpans removes the make-up working days from the days off, and merges the spans. Differently named events
// are only merged if there would otherwise be too many exceptions.
func (im *importer) finishSpans() {
	var spans []span
	workdays := mergeSpans(im.workdays, false)
	for _, s := range mergeSpans(im.spans, true) {
		switch {
		case s.active || len(workdays) == 0:
			spans = append(spans, s)
		case !im.exceedsLimits():
			spans = im.appendSpans(spans, s.subtract(workdays)...)
		}
	}
	im.spans = mergeSpans(spans, len(spans) <= maxExceptions)
}

// finishNotes adds the notes that concern the whole file.
func (im *importer) finishNotes() error {
	if im.Skipped > maxSkippedNotes {
		im.Notes = append(im.Notes, fmt.Sprintf("%d more events are skipped", im.Skipped-maxSkippedNotes))
	}

	filtered, err := im.filters.report(im.upcoming)
	if err != nil {
		return err
	}

	im.Notes = append(im.Notes, filtered...)
	if len(im.renamed) > 0 {
		im.Notes = append(im.Notes, "Warning: events are replaced by a differently named revision; if they are separate events, give each its own UID: "+listNames(im.renamed))
	}
	if len(im.ignoredWorkdays) > 0 {
		im.Notes = append(im.Notes, fmt.Sprintf("Warning: make-up working days follow the usual schedule; to run on them, add %s %s: %s",
			activeFlag, shell.Quote(makeUpWorkday+"=09:00-18:00"), listNames(im.ignoredWorkdays)))
	}
	return nil
}
