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
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestPlanClosesAGapOfOneMinute(t *testing.T) {
	monday := at(t, "2027-01-04T00:00:00Z")
	for spec, want := range map[string][]string{
		`windows: [{days: [mon-tue], start: "00:00", end: "23:59"}]`:                                                                  {"Mon 00:00 to Wed 00:00"},
		`windows: [{days: [mon-tue], start: "18:00", end: "17:59"}]`:                                                                  {"Mon 18:00 to Wed 18:00"},
		`windows: [{days: [mon], start: "08:00", end: "11:59"}, {days: [mon], start: "12:00", end: "17:59"}]`:                         {"Mon 08:00 to Mon 17:59"},
		`windows: [{days: [mon], start: "08:00", end: "08:00"}, {days: [tue], start: "08:01", end: "09:00"}]`:                         {"Mon 08:00 to Tue 08:00", "Tue 08:01 to Tue 09:00"},
		`windows: [{days: [mon-tue], start: "00:00", end: "23:58"}]`:                                                                  {"Mon 00:00 to Mon 23:58", "Tue 00:00 to Tue 23:58"},
		`windows: [{days: [mon], start: "20:00", end: "23:59"}], exceptions: [{from: "2027-01-05", active: true}]`:                    {"Mon 20:00 to Wed 00:00"},
		`exceptions: [{from: "2027-01-04", end: "23:59", active: true}, {from: "2027-01-05", active: true}]`:                          {"Mon 00:00 to Wed 00:00"},
		`windows: [{days: [mon-wed], start: "00:00", end: "23:59"}], exceptions: [{from: "2027-01-05", end: "23:59", active: false}]`: {"Mon 00:00 to Tue 00:00", "Wed 00:00 to Thu 00:00"},
	} {
		var got []string
		for _, span := range compiled(t, parseSchedule(t, "{"+spec+"}")).Spans(monday, monday.Add(5*24*time.Hour)) {
			got = append(got, span.From.Format("Mon 15:04")+" to "+span.To.Format("Mon 15:04"))
		}
		NewWithT(t).Expect(got).To(Equal(want), spec)
	}
}
