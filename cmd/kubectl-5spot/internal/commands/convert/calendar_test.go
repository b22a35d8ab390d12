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

package convert

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

// inclusiveRange is a range of days or hours that can wrap around.
type inclusiveRange struct{ first, last int }

func (r inclusiveRange) contains(n int) bool {
	if r.first > r.last {
		return n >= r.first || n <= r.last
	}
	return n >= r.first && n <= r.last
}

// The expected hours follow the rules of a CapitalMarketsSchedule: a session must contain the local day and hour,
// a holiday closes the whole day, and only the first early close of a date counts.
func TestConvertCalendarKeepsActiveHours(t *testing.T) {
	g, random := NewWithT(t), rand.New(rand.NewPCG(5, 5))
	zone, err := timezone.Load("America/New_York")
	g.Expect(err).NotTo(HaveOccurred())
	names := []string{"sun", "mon", "tue", "wed", "thu", "fri", "sat"}
	weeksWithDST := []time.Time{time.Date(2026, 3, 5, 0, 0, 0, 0, zone), time.Date(2026, 10, 29, 0, 0, 0, 0, zone)}
	for i := range 300 {
		start := weeksWithDST[i%2]
		date := func() string { return start.AddDate(0, 0, random.IntN(7)).Format(time.DateOnly) }
		holiday, closes := date(), []earlyClose{{date(), new(random.IntN(24))}, {date(), new(random.IntN(24))}}
		sessions := make([]session, random.IntN(4))
		ranges := make([][2]inclusiveRange, len(sessions))
		for j := range sessions {
			days, hours := inclusiveRange{random.IntN(7), random.IntN(7)}, inclusiveRange{random.IntN(24), random.IntN(24)}
			ranges[j] = [2]inclusiveRange{days, hours}
			sessions[j] = session{[]string{names[days.first] + "-" + names[days.last]}, []string{fmt.Sprintf("%d - %d", hours.first, hours.last)}}
		}
		fields, err := (&converter{}).convertCalendar(map[string]any{"timezone": zone.String(), "sessions": sessions, "holidays": []string{holiday}, "earlyCloses": closes})
		g.Expect(err).NotTo(HaveOccurred())
		var converted v1alpha1.Schedule
		g.Expect(decode(fields, &converted)).To(Succeed())
		plan, errs := schedule.NewPlan(schedule.Inputs{Own: converted}, nil)
		g.Expect(errs).To(BeEmpty())
		for at := start; at.Before(start.AddDate(0, 0, 8)); at = at.Add(30 * time.Minute) {
			day := at.Format(time.DateOnly)
			early := slices.IndexFunc(closes, func(c earlyClose) bool { return c.Date == day })
			open := day != holiday && (early < 0 || at.Hour() <= *closes[early].CloseHour) &&
				slices.ContainsFunc(ranges, func(r [2]inclusiveRange) bool { return r[0].contains(int(at.Weekday())) && r[1].contains(at.Hour()) })
			if plan.Active(at) != open {
				t.Fatalf("at %s, expected active to be %t; sessions %v were converted to %v", at, open, sessions, fields)
			}
		}
	}
}
