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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// The office is open on Monday, 5 January 2026, from 14:00 to 23:00 UTC.
func TestPlanStartsEarlyBeforeWindows(t *testing.T) {
	office, lunch := daysAndHours("mon-fri", "9-17"), daysAndHours("mon-fri", "9-11,13-17")
	disabled, holiday, weekend := office, office, office
	disabled.Enabled = new(false)
	holiday.Exceptions = []v1alpha1.Exception{exception("2026-01-05", "2026-01-05", false)}
	weekend.Exceptions = []v1alpha1.Exception{exception("2026-01-10", "2026-01-10", true)}
	for _, row := range []struct {
		name                string
		spec                v1alpha1.Schedule
		early               time.Duration
		stopped             string // the end of a stop override
		instant             string
		reason, message     string
		activation, cleanup string
	}{
		{"just before the early start", office, 10 * time.Minute, "", "2026-01-05T13:49:59Z", v1alpha1.OutOfWindowReason,
			"Inactive until Mon 2026-01-05 08:50 EST (America/New_York), 10m before the window opens: outside daysOfWeek mon-fri with hoursOfDay 9-17.",
			"2026-01-05T13:50:00Z", "2026-01-05T23:00:00Z"},
		{"early", office, 10 * time.Minute, "", "2026-01-05T13:50:00Z", v1alpha1.StartingEarlyReason,
			"Active until Mon 2026-01-05 18:00 EST (America/New_York): started 10m early for the window that opens Mon 2026-01-05 09:00 EST.",
			"2026-01-06T13:50:00Z", "2026-01-05T23:00:00Z"},
		{"the window has opened", office, 10 * time.Minute, "", "2026-01-05T14:00:00Z", v1alpha1.InWindowReason,
			"Active until Mon 2026-01-05 18:00 EST (America/New_York): in daysOfWeek mon-fri with hoursOfDay 9-17.",
			"2026-01-06T13:50:00Z", "2026-01-05T23:00:00Z"},
		{"stays active over a gap no longer than startEarly", lunch, time.Hour, "", "2026-01-05T17:00:00Z", v1alpha1.StartingEarlyReason,
			"Active until Mon 2026-01-05 18:00 EST (America/New_York): started 60m early for the window that opens Mon 2026-01-05 13:00 EST.",
			"2026-01-06T13:00:00Z", "2026-01-05T23:00:00Z"},
		{"stops in a gap longer than startEarly", lunch, 59 * time.Minute, "", "2026-01-05T17:00:00Z", v1alpha1.OutOfWindowReason,
			"Inactive until Mon 2026-01-05 12:01 EST (America/New_York), 59m before the window opens: outside daysOfWeek mon-fri with hoursOfDay 9-11,13-17.",
			"2026-01-05T17:01:00Z", "2026-01-05T23:00:00Z"},
		{"never stops if every gap is shorter than startEarly", windowOn("mon-sun", "00:00", "23:58"), 10 * time.Minute, "", "2026-01-06T04:59:00Z", v1alpha1.StartingEarlyReason,
			"Active indefinitely (America/New_York): started 2m early for the window that opens Tue 2026-01-06 00:00 EST.", never, never},
		{"no early start on a holiday", holiday, 10 * time.Minute, "", "2026-01-05T13:50:00Z", v1alpha1.ForcedOffReason,
			"Inactive until Tue 2026-01-06 08:50 EST (America/New_York), 10m before the window opens: exceptions[0] forces 2026-01-05 off.",
			"2026-01-06T13:50:00Z", "2026-01-06T23:00:00Z"},
		{"starts early for an active exception", weekend, 10 * time.Minute, "", "2026-01-10T04:50:00Z", v1alpha1.StartingEarlyReason,
			"Active until Sun 2026-01-11 00:00 EST (America/New_York): started 10m early for the window that opens Sat 2026-01-10 00:00 EST.",
			"2026-01-12T13:50:00Z", "2026-01-11T05:00:00Z"},
		{"DST skips the start of the window", windowOn("sun", "02:30", "06:00"), 30 * time.Minute, "", "2026-03-08T06:30:00Z", v1alpha1.StartingEarlyReason,
			"Active until Sun 2026-03-08 06:00 EDT (America/New_York): started 30m early for the window that opens Sun 2026-03-08 03:00 EDT.",
			"2026-03-15T06:00:00Z", "2026-03-08T10:00:00Z"},
		{"no early start during a stop override", office, 10 * time.Minute, "2026-01-05T15:00:00Z", "2026-01-05T13:50:00Z", v1alpha1.OverriddenOffReason,
			"Inactive until Mon 2026-01-05 10:00 EST (America/New_York): stopped.", "2026-01-05T15:00:00Z", "2026-01-05T23:00:00Z"},
		{"a stop override ends during the early start", office, 10 * time.Minute, "2026-01-05T13:55:00Z", "2026-01-05T13:50:00Z", v1alpha1.OverriddenOffReason,
			"Inactive until Mon 2026-01-05 08:55 EST (America/New_York), 5m before the window opens: stopped.", "2026-01-05T13:55:00Z", "2026-01-05T23:00:00Z"},
		{"a stop override has expired", office, 10 * time.Minute, "2026-01-05T13:55:00Z", "2026-01-05T13:55:00Z", v1alpha1.StartingEarlyReason,
			"Active until Mon 2026-01-05 18:00 EST (America/New_York): started 5m early for the window that opens Mon 2026-01-05 09:00 EST.",
			"2026-01-06T13:50:00Z", "2026-01-05T23:00:00Z"},
		{"no early start while disabled", disabled, 10 * time.Minute, "", "2026-01-05T13:50:00Z", v1alpha1.DisabledReason,
			"spec.schedule.enabled is false: its users neither start nor stop Machines, except that a pool wakes. To shut down the Machines of all its users instead, set whenDisabled: Stop in the SharedSchedule", never, never},
	} {
		t.Run(row.name, func(t *testing.T) {
			in := Inputs{Own: row.spec, Early: row.early}
			if row.stopped != "" {
				in.Override = &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: metav1.NewTime(at(t, row.stopped))}}
			}
			plan := planned(t, in)
			expectReasonAndMessage(t, plan, row.instant, row.reason, row.message)
			expectEdges(t, plan, row.instant, row.activation, row.cleanup)
		})
	}
}
