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
	"bytes"
	"errors"
	"fmt"
	"strings"
	"time"
	"unicode/utf8"

	ics "github.com/arran4/golang-ical"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// contentLine is an unfolded iCalendar line, with the number of the line in the file at which it begins.
type contentLine struct {
	number int
	text   []byte
}

// unfoldLines splits an iCalendar file into content lines and joins folded (continued) lines. It handles byte
// order marks, CRLF, LF and CR line endings, and folds inside a multi-byte character. Lines that are not valid
// UTF-8 are decoded as Windows-1252.
func unfoldLines(data []byte) ([]contentLine, error) {
	data, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), data)
	if err != nil {
		return nil, err
	}
	data = bytes.ReplaceAll(bytes.ReplaceAll(data, []byte("\r\n"), []byte("\n")), []byte("\r"), []byte("\n"))
	var lines []contentLine
	for i, text := range bytes.Split(data, []byte("\n")) {
		switch {
		case len(text) == 0:
		case len(lines) > 0 && (text[0] == ' ' || text[0] == '\t'):
			last := &lines[len(lines)-1]
			last.text = append(last.text, text[1:]...)
		default:
			lines = append(lines, contentLine{i + 1, text})
		}
	}
	for i, line := range lines {
		if !utf8.Valid(line.text) {
			if lines[i].text, err = charmap.Windows1252.NewDecoder().Bytes(line.text); err != nil {
				return nil, err
			}
		}
	}
	return lines, nil
}

// parseEvents returns the events of all calendars in a file, and a note for each malformed line. It does not use
// the iCalendar library's file parser, which stops after the first calendar and reports wrong line numbers after
// folded lines.
func parseEvents(data []byte) (events []event, notes []string, err error) {
	lines, err := unfoldLines(data)
	if err != nil {
		return nil, nil, err
	}
	if len(lines) == 0 || !strings.EqualFold(string(bytes.TrimSpace(lines[0].text)), "BEGIN:VCALENDAR") {
		return nil, nil, errors.New("not an iCalendar file (it must begin with BEGIN:VCALENDAR): export the calendar, or download the .ics file instead of its web page")
	}
	parseLine := ics.FallbackParser(ics.LooseParser)
	var openComponents []string // Stack of components that have a BEGIN line but no END line yet.
	var calendarZone *time.Location
	for _, line := range lines {
		property, err := parseLine(ics.ContentLine(line.text))
		if err != nil {
			notes = append(notes, fmt.Sprintf("line %d is skipped because it is not valid iCalendar syntax: %.40q", line.number, line.text))
			continue
		}
		name, value := strings.ToUpper(strings.TrimSpace(property.IANAToken)), strings.TrimSpace(property.Value)
		last := len(openComponents) - 1
		switch {
		case name == "BEGIN":
			openComponents = append(openComponents, strings.ToUpper(value))
			switch openComponents[last+1] {
			case "VCALENDAR":
				calendarZone = nil
			case "VEVENT":
				events = append(events, event{line: line.number, values: map[string]string{}, calendarZone: calendarZone})
			}
		case name == "END" && (last < 0 || !strings.EqualFold(value, openComponents[last])):
			return nil, nil, fmt.Errorf("line %d has an unexpected END:%s: the file is incomplete, so export or download it again", line.number, value)
		case name == "END":
			openComponents = openComponents[:last]
		case last >= 0 && openComponents[last] == "VEVENT":
			events[len(events)-1].addProperty(name, value, property.ICalParameters)
		case calendarZone == nil && (name == "X-WR-TIMEZONE" || name == "TZID"): // A TZID property names a time zone that the calendar defines.
			calendarZone, _ = loadTimezone(value) // If the zone is unknown, UTC times are not converted.
		}
	}
	if len(openComponents) > 0 {
		return nil, nil, fmt.Errorf("the file is truncated inside a %s: export or download it again", openComponents[len(openComponents)-1])
	}
	return events, notes, nil
}
