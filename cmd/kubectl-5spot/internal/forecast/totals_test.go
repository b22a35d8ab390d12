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

package forecast

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestTextEndsWithTotals(t *testing.T) {
	allDay := v1alpha1.Schedule{Timezone: "Europe/Berlin", Windows: []v1alpha1.Window{{Days: []string{"mon-sun"}, Start: "00:00", End: "23:58"}}}
	for _, row := range []struct {
		schedule v1alpha1.Schedule
		at       string
		weeks    int
		sum      string
	}{
		{officeHours().Spec.Schedule, "2026-12-07", 2, "14 days: on for 90 h, off for 246 h"},
		{officeHours().Spec.Schedule, "2026-10-22", 2, "14 days: on for 90 h, off for 247 h"}, // DST ends in this period.
		{allDay, "2026-12-07", 1, "7 days: on for 167 h 46 min, off for 14 min"},
	} {
		t.Run(row.sum, func(t *testing.T) {
			g, sm := NewWithT(t), officeHours()
			sm.Spec.Schedule, sm.Spec.GracefulShutdownTimeout = row.schedule, "0s"
			p := previewed(g, sm, row.at, row.weeks)
			g.Expect(text(p, false)).To(HaveSuffix("\n" + row.sum + "\n"))
			g.Expect(asHTML(g, p)).To(ContainSubstring("<p>" + row.sum + "</p>"))
		})
	}
}

func TestNewNotesScheduleWarnings(t *testing.T) {
	g, sm := NewWithT(t), officeHours()
	sm.Spec.Schedule = v1alpha1.Schedule{Timezone: "Europe/Berlin", Windows: []v1alpha1.Window{
		{Days: []string{"mon-sun"}, Start: "02:00", End: "02:45"},
	}}
	p := previewed(g, sm, now.Add(100*24*time.Hour).Format(time.RFC3339), 1)
	g.Expect(p.Notes).To(ContainElement(HavePrefix("On Sun 2027-03-28, a clock change (DST) skips")))
}

func TestCalendarAndTotalsIncludeGracePeriod(t *testing.T) {
	g, sm := NewWithT(t), officeHours()
	sm.Spec.GracefulShutdownTimeout = "4h"
	p := previewed(g, sm, "2026-12-07", 2)
	g.Expect(p.Totals).To(Equal(Totals{OnHours: 130, GraceHours: 40, OffHours: 206}))
	g.Expect(p.Notes).To(BeEmpty())
	g.Expect(text(p, false)).To(And(ContainSubstring("·········█████████▄▄▄▄··  09:00-18:00"), ContainSubstring("▄ grace period"),
		HaveSuffix("14 days: on for 130 h (including 40 h of grace periods), off for 206 h\n")))

	sm.Spec.ShutdownWhenIdle = true
	g.Expect(previewed(g, sm, "2026-12-07", 2).Sum()).To(HavePrefix("14 days: on for 90 h to 130 h, off for 206 h to 246 h"))
}

func TestNewWarnsIfGracePeriodCoversGaps(t *testing.T) {
	g, sm := NewWithT(t), officeHours()
	sm.Spec.GracefulShutdownTimeout, sm.Spec.StartEarly = "8h", "10m"
	sm.Spec.Schedule = v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"6-21"}}
	p := previewed(g, sm, "2026-12-07", 2)
	g.Expect(p.Totals.OffHours).To(BeZero())
	g.Expect(p.Notes).To(ConsistOf(ContainSubstring("no Machine is ever deleted")))

	sm.Spec.Schedule.DaysOfWeek = []string{"mon-fri"}
	g.Expect(previewed(g, sm, "2026-12-07", 2).Notes).To(ConsistOf(ContainSubstring("covers some gaps between windows, for example from Mon 2026-12-07 22:00 UTC")))
}
