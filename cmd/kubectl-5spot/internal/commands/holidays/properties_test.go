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
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	ics "github.com/arran4/golang-ical"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"pgregory.net/rapid"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	propertytest "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

// exceptions parses a manifest and checks that the controller accepts it.
func exceptions(t interface{ Fatalf(string, ...any) }, manifest string) []v1alpha1.Exception {
	shared := v1alpha1.SharedSchedule{}
	if err := yaml.UnmarshalStrict([]byte(manifest), &shared); err != nil {
		t.Fatalf("%v in\n%s", err, manifest)
	}
	if _, errs := schedule.NewPlan(schedule.Inputs{Own: shared.Spec}, nil); len(errs) > 0 {
		t.Fatalf("%v in\n%s", errs, manifest)
	}
	return shared.Spec.Exceptions
}

func next(date string) string {
	day, err := time.Parse(time.DateOnly, date)
	if err != nil {
		panic(err)
	}
	return day.AddDate(0, 0, 1).Format(time.DateOnly)
}

func TestPropertyExceptionsCoverExactlyTheDaysOfEvents(t *testing.T) {
	propertytest.Check(t, func(t *rapid.T) {
		text, off := "BEGIN:VCALENDAR\n", map[string]bool{}
		for range rapid.IntRange(1, 30).Draw(t, "events") {
			begins := now.AddDate(0, 0, rapid.IntRange(-20, 80).Draw(t, "from now"))
			days := rapid.IntRange(1, 15).Draw(t, "days")
			name := rapid.String().Draw(t, "name")
			text += fmt.Sprintf("BEGIN:VEVENT\nDTSTART:%s\nDURATION:P%dD\nSUMMARY:%s\nEND:VEVENT\n", begins.Format("20060102"), days, strings.ReplaceAll(ics.ToText(name), "\r", ""))
			for i := range days {
				if day := begins.AddDate(0, 0, i); !day.Before(now) {
					off[day.Format(time.DateOnly)] = true
				}
			}
		}
		found, err := importYears([]byte(text+"END:VCALENDAR"), now, 1, nil)
		if err != nil || len(found.Notes) > 0 {
			t.Fatalf("%v, %q", err, found.Notes)
		}
		if len(off) == 0 {
			return
		}
		manifest, err := found.Manifest("a", "b")
		if err != nil {
			t.Fatalf("%v", err)
		}
		missing := maps.Clone(off)
		for _, e := range exceptions(t, manifest) {
			for day := e.From; day <= e.To; day = next(day) {
				if !off[day] {
					t.Fatalf("%s is off, and no event has it:\n%s", day, manifest)
				}
				delete(missing, day)
			}
		}
		if len(missing) > 0 {
			t.Fatalf("%v are not off:\n%s", missing, manifest)
		}
	})
}

func TestPropertyEquivalentCalendarsGiveSameExceptions(t *testing.T) {
	const name = "Fête du Travail – 1er mai"
	plain := calendar("SUMMARY:"+name, "DTSTART;VALUE=DATE:20270501")
	propertytest.Check(t, func(t *rapid.T) {
		width := rapid.IntRange(1, 80).Draw(t, "bytes in a line")
		end := rapid.SampledFrom([]string{"\n", "\r\n", "\r", "\r\r\n"}).Draw(t, "end of a line")
		code := rapid.SampledFrom([]encoding.Encoding{
			encoding.Nop, unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
		}).Draw(t, "code")
		text := &strings.Builder{}
		for range rapid.IntRange(1, 3).Draw(t, "calendars") {
			for line := range strings.Lines(string(plain)) {
				line = strings.TrimSuffix(line, "\n")
				for first := true; line != ""; first = false {
					cut := min(width, len(line))
					if code != encoding.Nop { // Do not fold inside a character, because the halves could not be encoded.
						for cut < len(line) && line[cut]&0xC0 == 0x80 {
							cut++
						}
					}
					if !first {
						text.WriteString(" ")
					}
					text.WriteString(line[:cut] + end)
					line = line[cut:]
				}
			}
		}
		data, err := code.NewEncoder().Bytes([]byte(text.String()))
		if err != nil {
			t.Fatalf("%v", err)
		}
		found, err := importYears(data, now, 1, nil)
		if err != nil {
			t.Fatalf("%v:\n%q", err, data)
		}
		if got := fmt.Sprint(texts(found), found.Notes); got != "[270501-270501 "+name+"] []" {
			t.Fatalf("%s:\n%q", got, data)
		}
	})
}

// FuzzRead checks that no file causes a panic, or produces a SharedSchedule that the controller would reject.
func FuzzRead(f *testing.F) {
	f.Add(sample(f, "public"))
	f.Add(calendar("DTSTART;TZID=Europe/Berlin:20251225T000000", "RRULE:FREQ=YEARLY;UNTIL=20261224T230000Z;BYDAY=-5MO;BYSETPOS=-1", "EXDATE:20261224T230000Z"))
	f.Add(calendar("DTSTART:00010101", "DURATION:P1W2DT3H4M5S", "RRULE:FREQ=WEEKLY;INTERVAL=9223372036854775807;BYWEEKNO=53;WKST=SU;COUNT=7", "EXRULE:FREQ=MONTHLY;BYMONTHDAY=-1"))
	for _, name := range []string{"custom-zone", "make-up-workday", "moved-occurrence", "timed-shutdown"} {
		f.Add(sample(f, name))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		found, err := importYears(data, now, 3, nil)
		if err != nil {
			return
		}
		if manifest, err := found.Manifest("a", ""); err == nil {
			exceptions(t, manifest)
		}
	})
}
