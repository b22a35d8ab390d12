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
	"cmp"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"unicode/utf8"

	ics "github.com/arran4/golang-ical"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// maxLines limits the memory that parsing needs. A typical file of 10 MiB has about 300,000 lines.
const maxLines = 500_000

// maxTextLength is how many characters of a text property are kept for filters.
const maxTextLength = 10_000

var errNotICalendar = errors.New("not an iCalendar file (it must begin with BEGIN:VCALENDAR): export the calendar as UTF-8, or download the .ics file instead of its web page")

// component is a block from BEGIN to END, such as a VCALENDAR or a VEVENT.
type component struct {
	kind string
	// line is the line number at which the component begins in the file.
	line       int
	properties []property
	children   []*component
	// syntaxErr describes the first line of an event that cannot be parsed. It matters only if the event is imported.
	syntaxErr error
}

// property is a content line, with the parameters that affect dates.
type property struct {
	name, value, tzid string
	// thisAndFuture is true for RANGE=THISANDFUTURE.
	thisAndFuture bool
}

// all returns the properties that have one of the given names.
func (c *component) all(names ...string) []property {
	return lists.Filter(c.properties, func(p property) bool { return slices.Contains(names, p.name) })
}

// first returns the first property with the given name. Its value is empty if there is none.
func (c *component) first(name string) property {
	return lists.First(c.properties, func(p property) bool { return p.name == name })
}

// unfoldLines yields each content line with the number of the line at which it begins, and joins folded (continued)
// lines. It handles CRLF, LF and CR line endings, and folds inside a multi-byte character.
func unfoldLines(data []byte) iter.Seq2[int, []byte] {
	data = bytes.ReplaceAll(bytes.ReplaceAll(data, []byte("\r\n"), []byte("\n")), []byte("\r"), []byte("\n"))
	return func(yield func(int, []byte) bool) {
		var line []byte
		number, begins := 0, 0
		for text := range bytes.SplitSeq(data, []byte("\n")) {
			number++
			switch {
			case len(text) == 0:
			case line != nil && (text[0] == ' ' || text[0] == '\t'):
				line = append(line, text[1:]...)
			case line != nil && !yield(begins, line):
				return
			default:
				line, begins = slices.Clip(text), number
			}
		}
		if line != nil {
			yield(begins, line)
		}
	}
}

// parseProperty parses a content line.
func parseProperty(line []byte) (p property, err error) {
	parsed, err := ics.FallbackParser(ics.LooseParser)(ics.ContentLine(line))
	if err != nil {
		return p, err
	}

	p.name = strings.ToUpper(strings.TrimSpace(parsed.IANAToken))
	p.value = strings.TrimSpace(parsed.Value)
	if p.name == "SUMMARY" || p.name == "DESCRIPTION" || p.name == "CATEGORIES" {
		p.value = shorten(p.value, maxTextLength)
	}

	for name, values := range parsed.ICalParameters {
		switch value := strings.Join(values, ","); strings.ToUpper(name) {
		case "TZID":
			p.tzid = value
		case "RANGE":
			p.thisAndFuture = strings.EqualFold(value, "THISANDFUTURE")
		}
	}
	return p, nil
}

// parseCalendars returns the calendars in a file. It does not use the iCalendar library's file parser, which stops after
// the first calendar and reports wrong line numbers after folded lines.
func parseCalendars(data []byte) ([]*component, error) {
	data, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), data)
	if err != nil {
		return nil, err
	}

	var calendars []*component
	file := &component{}
	open := []*component{file} // The stack of components that have a BEGIN line but no END line yet.
	for number, line := range unfoldLines(data) {
		if len(calendars) == 0 && !bytes.EqualFold(bytes.TrimSpace(line), []byte("BEGIN:VCALENDAR")) {
			break
		}
		current := open[len(open)-1]
		switch p, err := parseProperty(line); {
		case number > maxLines:
			return nil, fmt.Errorf("the file has more than %d lines: export only the holidays", maxLines)
		case !utf8.Valid(line): // The check follows the unfolding, because a fold can split a character.
			return nil, fmt.Errorf("line %d is not valid UTF-8: save the file as UTF-8", number)
		case err != nil:
			err = fmt.Errorf("line %d is not valid iCalendar syntax: %.40q", number, line)
			event := slices.IndexFunc(open, func(c *component) bool { return c.kind == "VEVENT" })
			if event < 0 {
				return nil, fmt.Errorf("%w: correct or delete that line", err)
			}
			open[event].syntaxErr = cmp.Or(open[event].syntaxErr, err)
		case p.name == "BEGIN":
			child := &component{kind: strings.ToUpper(p.value), line: number}
			switch child.kind {
			case "VCALENDAR":
				calendars = append(calendars, child)
			case "VEVENT": // Do not lose an event that is wrongly nested in another component.
				current = calendars[len(calendars)-1]
			}
			current.children = append(current.children, child)
			open = append(open, child)
		case p.name == "END" && (current == file || !strings.EqualFold(p.value, current.kind)):
			return nil, fmt.Errorf("line %d has an unexpected %.40q: the file is incomplete, so export or download it again", number, "END:"+p.value)
		case p.name == "END":
			open = open[:len(open)-1]
		case p.value != "":
			current.properties = append(current.properties, p)
		}
	}

	switch {
	case len(calendars) == 0:
		return nil, errNotICalendar
	case len(open) > 1:
		return nil, fmt.Errorf("the file is truncated inside a %.40q: export or download it again", open[len(open)-1].kind)
	}
	return calendars, nil
}
