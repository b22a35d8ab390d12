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
	"errors"
	"fmt"
	"slices"
	"sort"
	"strings"
	"time"
	_ "time/tzdata" // ics.WindowsTimezoneToIANA reads the system's time zones, and Windows has none.

	ics "github.com/arran4/golang-ical"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

const day = 24 * time.Hour

// zone converts between instants and local times. In this package, a local time has the location UTC, so that every
// day is 24 hours long.
type zone struct {
	// name is the IANA name. It is empty for a zone that only the file defines.
	name     string
	offsetAt func(instant time.Time) time.Duration
}

var utc = &zone{name: "UTC", offsetAt: func(time.Time) time.Duration { return 0 }}

// isRegional reports whether the zone has an IANA name other than UTC.
func (z *zone) isRegional() bool { return z.name != "" && !strings.HasSuffix(z.name, utc.name) }

func (z *zone) localTime(instant time.Time) time.Time { return instant.Add(z.offsetAt(instant)) }

// instant resolves a local time as in RFC 5545, section 3.3.5: a time that DST skips or repeats has the UTC offset
// from before the change.
func (z *zone) instant(local time.Time) time.Time {
	before, after := local.Add(-z.offsetAt(local.Add(-day))), local.Add(-z.offsetAt(local.Add(day)))
	if !z.localTime(before).Equal(local) && z.localTime(after).Equal(local) {
		return after
	}
	return before
}

// loadZone returns the time zone for an IANA name, or for a Windows name as used by Outlook.
func loadZone(name string) (*zone, error) {
	if windows := ics.WindowsTimezoneToIANA(name); windows != nil {
		name = windows.String()
	}

	location, err := timezone.Load(name)
	if err != nil || name == "" || name == "Local" {
		return nil, fmt.Errorf("unknown time zone %.64q: use a time zone such as Europe/Berlin", name)
	}
	return &zone{name: location.String(), offsetAt: func(instant time.Time) time.Duration {
		_, offset := instant.In(location).Zone()
		return time.Duration(offset) * time.Second
	}}, nil
}

// zoneTable resolves the TZID parameters of one calendar.
type zoneTable struct {
	expander    *expander
	definitions map[string]*component
	loaded      memo.Cache[string, *zone]
	// fallback is the zone of the calendar, to which UTC times are converted.
	fallback *zone
	// declared is the zone that the calendar states for itself, or nil. UTC does not count, because many
	// applications write it by default.
	declared *zone
}

// newZoneTable indexes the VTIMEZONE components of a calendar. preferred, if not empty, replaces the calendar's own
// time zone.
func newZoneTable(calendar *component, preferred string, x *expander) *zoneTable {
	t := &zoneTable{expander: x, definitions: map[string]*component{}, fallback: utc}
	candidates := []string{preferred, calendar.first("X-WR-TIMEZONE").value, calendar.first("TZID").value}
	explicit := len(candidates)
	for _, child := range calendar.children {
		if child.kind == "VTIMEZONE" {
			tzid := child.first("TZID").value
			t.definitions[tzid], candidates = child, append(candidates, tzid)
		}
	}

	for i, tzid := range candidates {
		if tzid == "" {
			continue
		}
		if z, err := t.lookup(tzid); err == nil {
			t.fallback = z
			if z.isRegional() && (i < explicit || len(t.definitions) == 1) {
				t.declared = z
			}
			break
		}
	}
	return t
}

// lookup returns the zone for a TZID. It prefers the time zone database to the file's definition, which is often
// incomplete or out of date.
func (t *zoneTable) lookup(tzid string) (*zone, error) {
	return t.loaded.Get(tzid, func() (*zone, error) {
		z, err := loadZone(strings.TrimPrefix(tzid, "/"))
		if definition := t.definitions[tzid]; err != nil && definition != nil {
			if z, err = defineZone(definition, t.expander); err != nil {
				err = fmt.Errorf("the VTIMEZONE in line %d is invalid: %w", definition.line, err)
			}
		}
		return z, err
	})
}

// offsetChange is an instant at which a zone's UTC offset changes.
type offsetChange struct {
	at       time.Time
	from, to time.Duration
}

// defineZone builds a zone from a VTIMEZONE.
func defineZone(definition *component, x *expander) (*zone, error) {
	var changes []offsetChange
	for _, observance := range definition.children {
		more, err := offsetChanges(observance, x)
		if err != nil {
			return nil, err
		}
		changes = append(changes, more...)
	}

	if len(changes) == 0 {
		return nil, errors.New("it has no STANDARD or DAYLIGHT component")
	}

	slices.SortFunc(changes, func(a, b offsetChange) int { return a.at.Compare(b.at) })
	return &zone{offsetAt: func(instant time.Time) time.Duration {
		passed := sort.Search(len(changes), func(i int) bool { return changes[i].at.After(instant) })
		if passed == 0 {
			return changes[0].from
		}
		return changes[passed-1].to
	}}, nil
}

// offsetChanges expands a STANDARD or DAYLIGHT component. It recurs like an event, in the offset before the change.
func offsetChanges(observance *component, x *expander) ([]offsetChange, error) {
	from, fromErr := parseOffset(observance.first("TZOFFSETFROM").value)
	to, toErr := parseOffset(observance.first("TZOFFSETTO").value)
	if err := errors.Join(fromErr, toErr); err != nil {
		return nil, err
	}

	zones := newZoneTable(&component{}, "", x)
	zones.fallback = &zone{offsetAt: func(time.Time) time.Duration { return from }}
	var changes []offsetChange
	err := x.eachOccurrence(newEvent(observance, zones), func(start, _ time.Time) {
		changes = append(changes, offsetChange{at: start.Add(-from), from: from, to: to})
	})
	return changes, err
}

func parseOffset(value string) (time.Duration, error) {
	for _, layout := range []string{"-0700", "-070000"} {
		if t, err := time.Parse(layout, value); err == nil {
			_, offset := t.Zone()
			return time.Duration(offset) * time.Second, nil
		}
	}
	return 0, fmt.Errorf("%.40q is not a UTC offset such as +0100", value)
}
