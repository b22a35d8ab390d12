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
func TestOverrideTakesPrecedenceUntilItExpires(t *testing.T) {
	no := false
	office := daysAndHours("mon-fri", "9-17")
	disabled := office
	disabled.Enabled = &no
	overrideWithReason := func(state v1alpha1.OverrideState, until, reason string) *v1alpha1.ScheduleOverride {
		return &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: state, Until: metav1.NewTime(at(t, until)), By: "anna", Reason: reason}}
	}
	for _, row := range []struct {
		name                string
		spec                v1alpha1.Schedule
		override            *v1alpha1.ScheduleOverride
		instant             string
		reason, message     string
		activation, cleanup string
	}{
		{"a start extends the window", office, overrideWithReason("Started", "2026-01-06T03:00:00Z", "release night"), "2026-01-05T22:00:00Z", v1alpha1.OverriddenOnReason,
			`Active until Mon 2026-01-05 22:00 EST (America/New_York): started by anna, "release night".`, "2026-01-06T14:00:00Z", "2026-01-06T03:00:00Z"},
		{"a start does not shorten the window", office, overrideWithReason("Started", "2026-01-05T20:00:00Z", ""), "2026-01-05T15:00:00Z", v1alpha1.OverriddenOnReason,
			"Active until Mon 2026-01-05 18:00 EST (America/New_York): started by anna until Mon 2026-01-05 15:00 EST.", "2026-01-06T14:00:00Z", "2026-01-05T23:00:00Z"},
		{"a stop for the rest of the window", office, overrideWithReason("Stopped", "2026-01-05T23:00:00Z", ""), "2026-01-05T15:00:00Z", v1alpha1.OverriddenOffReason,
			"Inactive until Tue 2026-01-06 09:00 EST (America/New_York): stopped by anna until Mon 2026-01-05 18:00 EST.", "2026-01-06T14:00:00Z", "2026-01-06T23:00:00Z"},
		{"a stop for part of the window", office, overrideWithReason("Stopped", "2026-01-05T20:00:00Z", ""), "2026-01-05T15:00:00Z", v1alpha1.OverriddenOffReason,
			"Inactive until Mon 2026-01-05 15:00 EST (America/New_York): stopped by anna.", "2026-01-05T20:00:00Z", "2026-01-05T23:00:00Z"},
		{"an expired override is ignored", office, overrideWithReason("Started", "2026-01-06T03:00:00Z", ""), "2026-01-06T03:00:00Z", v1alpha1.OutOfWindowReason,
			"Inactive until Tue 2026-01-06 09:00 EST (America/New_York): outside daysOfWeek mon-fri with hoursOfDay 9-17.", "2026-01-06T14:00:00Z", "2026-01-06T23:00:00Z"},
		{"an unknown state is ignored", office, overrideWithReason("Hibernated", "2026-01-06T03:00:00Z", ""), "2026-01-05T15:00:00Z", v1alpha1.InWindowReason,
			"Active until Mon 2026-01-05 18:00 EST (America/New_York): in daysOfWeek mon-fri with hoursOfDay 9-17.", "2026-01-06T14:00:00Z", "2026-01-05T23:00:00Z"},
		{"a disabled schedule stays disabled", disabled, overrideWithReason("Started", "2026-01-06T03:00:00Z", ""), "2026-01-05T15:00:00Z", v1alpha1.DisabledReason,
			"spec.schedule.enabled is false: its users neither start nor stop Machines, except that a pool wakes. To shut down the Machines of all its users instead, set whenDisabled: Stop in the SharedSchedule", never, never},
	} {
		t.Run(row.name, func(t *testing.T) {
			plan := planned(t, Inputs{Own: row.spec, Override: row.override})
			expectReasonAndMessage(t, plan, row.instant, row.reason, row.message)
			expectEdges(t, plan, row.instant, row.activation, row.cleanup)
		})
	}
}

func TestActiveOverrideEndsAtATimeThatAStatusCanHold(t *testing.T) {
	for until, want := range map[string]string{
		"9999-12-31T23:59:59-05:00": "9999-12-31T23:59:59Z",
		"2026-01-05T12:00:00-05:00": "2026-01-05T17:00:00Z",
	} {
		end, err := time.Parse(time.RFC3339, until)
		if err != nil {
			t.Fatal(err)
		}
		o := &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: metav1.NewTime(end)}}
		got := ActiveOverride(end.AddDate(-1, 0, 0), o).Until.UTC().Format(time.RFC3339)
		if got != want {
			t.Errorf("%s: got %s, want %s", until, got, want)
		}
	}
}
