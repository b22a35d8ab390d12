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

package main

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestStartAndStopMessages(t *testing.T) {
	now := time.Date(2026, 12, 21, 16, 50, 0, 0, time.UTC) // A Monday, ten to six in Berlin.
	office := v1alpha1.Schedule{Timezone: "Europe/Berlin", DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"9-17"}}
	always := v1alpha1.Schedule{Timezone: "Europe/Berlin", DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"0-23"}}
	const start, stop = v1alpha1.OverrideStarted, v1alpha1.OverrideStopped
	for _, row := range []struct {
		name     string
		schedule v1alpha1.Schedule
		now      time.Time
		wish     overrideOptions
		answer   string // or the error
	}{
		{"until ten", office, now, overrideOptions{state: start, until: "22:00"}, "on until Mon 2026-12-21 22:00 CET (Europe/Berlin), 4h10m from now"},
		{"for a while", office, now, overrideOptions{state: start, duration: 5 * time.Hour}, "on until Mon 2026-12-21 22:50 CET (Europe/Berlin), 5h from now"},
		{"start within the window shortens none", office, now, overrideOptions{state: start, duration: time.Minute}, "on until Mon 2026-12-21 18:00 CET (Europe/Berlin), 10m from now"},
		{"always on", always, now, overrideOptions{state: start, duration: time.Minute}, "on indefinitely, according to the schedule"},
		{"stop for the rest of the window", office, now, overrideOptions{state: stop}, "off until Tue 2026-12-22 09:00 CET (Europe/Berlin), 15h from now"},
		{"stop for the next window", office, now.Add(4 * time.Hour), overrideOptions{state: stop}, "off until Wed 2026-12-23 09:00 CET (Europe/Berlin), 35h from now"},
		{"stop for a part of it", office, now, overrideOptions{state: stop, until: "17:55"}, "off until Mon 2026-12-21 17:55 CET (Europe/Berlin), 5m from now"},
		{"start for ever", office, now, overrideOptions{state: start}, "specify an end time, such as --until 22:00 or --for 2h"},
		{"stop what never closes", always, now, overrideOptions{state: stop}, "the override has no default end time, because no current or future window of the schedule ends: specify an end time, such as --until 22:00 or --for 2h"},
		{"both", office, now, overrideOptions{state: start, until: "22:00", duration: time.Hour}, "specify either --until or --for, not both"},
		{"yesterday", office, now, overrideOptions{state: start, until: "2026-12-20T22:00"}, "Sun 2026-12-20 22:00 CET (Europe/Berlin) is in the past: specify a future time"},
		{"back in time", office, now, overrideOptions{state: stop, duration: -time.Hour}, "Mon 2026-12-21 16:50 CET (Europe/Berlin) is in the past: specify a future time"},
		{"no time", office, now, overrideOptions{state: start, until: "ten"}, `"ten" is not a valid time: use a format such as 22:00, 2026-12-24, 2026-12-24T18:00 or 2026-12-24T18:00:00+01:00`},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			in := schedule.Inputs{Own: row.schedule}
			plan, errs := schedule.NewPlan(in, nil)
			g.Expect(errs).To(BeEmpty())
			end, err := row.wish.endTime(plan, row.now)
			if err != nil {
				g.Expect(err).To(MatchError(row.answer))
				return
			}
			in.Override = &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: row.wish.state, Until: metav1.NewTime(end)}}
			plan, _ = schedule.NewPlan(in, nil)
			g.Expect(describeState(plan, row.now)).To(Equal(row.answer))
		})
	}
}

func TestStopCancelsStartOverride(t *testing.T) {
	on, off := schedule.State{Wants: schedule.On}, schedule.State{Wants: schedule.Off}
	for _, row := range []struct {
		name         string
		wish         overrideOptions
		was, without schedule.State
		undoes       bool
	}{
		{"it works late", overrideOptions{state: v1alpha1.OverrideStopped}, on, off, true},
		{"the window is open", overrideOptions{state: v1alpha1.OverrideStopped}, on, on, false},
		{"it does not run: the next window is meant", overrideOptions{state: v1alpha1.OverrideStopped}, off, off, false},
		{"until a given time", overrideOptions{state: v1alpha1.OverrideStopped, until: "22:00"}, on, off, false},
		{"longer", overrideOptions{state: v1alpha1.OverrideStarted}, on, off, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			NewWithT(t).Expect(row.wish.cancelsStart(row.was, row.without)).To(Equal(row.undoes))
		})
	}
}

func TestStartRejectsInvalidSpecOutsideWindow(t *testing.T) {
	never := v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{{From: "2020-01-01", To: "2020-01-01", Active: new(false)}}}
	target := overrideTarget{planWith: func(override *v1alpha1.ScheduleOverride) *schedule.Plan {
		plan, _ := schedule.NewPlan(schedule.Inputs{Own: never, Override: override, InvalidMachine: true}, nil)
		return plan
	}}
	options := overrideOptions{state: v1alpha1.OverrideStarted, duration: time.Hour}
	_, err := options.apply(t.Context(), live.Reader{}, target)
	NewWithT(t).Expect(err).To(MatchError(HavePrefix("the override would have no effect: The spec is invalid")))
}

// Resuming a ScheduledMachine does not remove the override of its SharedSchedule.
func TestResumeMessage(t *testing.T) {
	g := NewWithT(t)
	g.Expect(resumeMessage(schedule.State{Reason: v1alpha1.InWindowReason, Message: "Active."})).To(Equal("following the schedule. Active."))
	g.Expect(resumeMessage(schedule.State{Reason: v1alpha1.OverriddenOffReason, Message: "Inactive."})).To(Equal("the referenced SharedSchedule still has an override. Inactive."))
	g.Expect(resumeMessage(schedule.State{Reason: v1alpha1.KillSwitchReason, Message: "spec.killSwitch is true"})).To(Equal("no override remains. spec.killSwitch is true"))
}

func TestCommandsWithoutScheduleOverrideCRD(t *testing.T) {
	logIn(t, management(t))
	for _, command := range []string{"start batch-worker --for 2h", "resume batch-worker"} {
		_, err := execute(t, strings.Fields(command)...)
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring("the installed provider version does not support overrides: upgrade it")))
	}
	out, err := execute(t, "preview", "batch-worker")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(out).NotTo(ContainSubstring("ScheduleOverrides could not be read"))
}
