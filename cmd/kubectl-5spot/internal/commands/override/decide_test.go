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

package override

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/scheduled"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

// monday returns a time on Monday, 21 December 2026, in UTC. Hours above 23 fall on later days.
func monday(hour, minute int) time.Time { return time.Date(2026, 12, 21, hour, minute, 0, 0, time.UTC) }

type editObjects = func(*inputs.Objects)

// officeTarget returns a ScheduledMachine that runs from 09:00 to 18:00 UTC on weekdays.
func officeTarget(edits ...editObjects) overrideTarget {
	objects := inputs.Objects{Cluster: &clusterv1.Cluster{}, ScheduledMachine: &v1alpha1.ScheduledMachine{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "office"},
		Spec: v1alpha1.ScheduledMachineSpec{
			ClusterName: "c", GracefulShutdownTimeout: "1h", Schedule: officeHours().Spec,
			BootstrapRef:      &v1alpha1.TemplateReference{APIGroup: "bootstrap.cluster.x-k8s.io", Kind: "KubeadmConfigTemplate", Name: "a"},
			InfrastructureRef: &v1alpha1.TemplateReference{APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "DevMachineTemplate", Name: "a"},
		},
	}}
	for _, edit := range edits {
		edit(&objects)
	}
	return overrideTarget{Target: scheduled.MachineTarget(objects)}
}

func officeHours() *v1alpha1.SharedSchedule {
	return &v1alpha1.SharedSchedule{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "hours"},
		Spec:       v1alpha1.Schedule{DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"9-17"}},
	}
}

func withMachine(o *inputs.Objects) {
	o.ScheduledMachine.Status.MachineRef = &v1alpha1.ObjectReference{}
}

func withKillSwitch(o *inputs.Objects) { o.ScheduledMachine.Spec.KillSwitch = true }

// disabledHours returns office hours in Berlin that are disabled with whenDisabled: Stop.
func disabledHours() v1alpha1.Schedule {
	s := officeHours().Spec
	s.Timezone = "Europe/Berlin"
	s.Enabled = new(false)
	s.WhenDisabled = v1alpha1.WhenDisabledStop
	return s
}

func withSharedSchedule(o *inputs.Objects) {
	o.ScheduledMachine.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "hours"}}
	o.Shared = schedule.Shared{client.ObjectKeyFromObject(officeHours()): officeHours()}
}

func withSchedule(s v1alpha1.Schedule) editObjects {
	return func(o *inputs.Objects) { o.ScheduledMachine.Spec.Schedule = s }
}

func withOverride(state v1alpha1.OverrideState, until time.Time) editObjects {
	return func(o *inputs.Objects) { o.Override = (&overrideOptions{state: state}).overrideUntil(until) }
}

// decided returns the change that a command makes to the override, followed by its messages, one per line.
func decided(decide decideFunc, target overrideTarget, now time.Time) string {
	change, err := decide(target, now)
	write := "remove"
	switch {
	case err != nil:
		return "error: " + err.Error()
	case change.override == target.Override:
		write = "keep"
	case change.override != nil:
		write = fmt.Sprintf("%s until %s", change.override.Spec.State, change.override.Spec.Until.UTC().Format("Jan 2 15:04"))
	}
	effects := target.effectsOf(change, now)
	lines := slices.Concat([]string{write, change.summary}, effects.details, change.details)
	for _, warning := range slices.Concat(effects.warnings, change.warnings) {
		lines = append(lines, "Warning: "+warning)
	}
	return strings.Join(lines, "\n")
}

func TestDecideOverride(t *testing.T) {
	const started, stopped = v1alpha1.OverrideStarted, v1alpha1.OverrideStopped
	start := func(until string) decideFunc { return (&overrideOptions{state: started, until: until}).decide }
	stop := func(until string) decideFunc { return (&overrideOptions{state: stopped, until: until}).decide }
	stopForAnHour := (&overrideOptions{state: stopped, duration: time.Hour}).decide
	stopExcess := (&overrideOptions{state: stopped, onlyExcess: true}).decide
	noon, evening, inTwoWeeks := monday(12, 0), monday(18, 10), monday(14*24, 0)
	always := v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"0-23"}}
	exceptEaster, missingList := always, officeHours().Spec
	exceptEaster.Exceptions = []v1alpha1.Exception{{From: "2027-03-26", To: "2027-03-26", Active: new(false)}}
	missingList.Timezone, missingList.ExceptionsFrom = "Europe/Berlin", []v1alpha1.ScheduleReference{{Name: "holidays"}}
	onDemand := withSchedule(v1alpha1.Schedule{OnDemand: true})
	invalid := func(o *inputs.Objects) { o.ScheduledMachine.Spec.Version = "latest" }
	inGracePeriod := func(o *inputs.Objects) {
		o.ScheduledMachine.Status.Conditions = []metav1.Condition{{
			Type: v1alpha1.MachineReadyCondition, Reason: v1alpha1.WaitingForShutdownGraceReason, Message: "Machine office will be drained at 2026-12-21T19:00:00Z",
		}}
	}
	noTemplate := func(o *inputs.Objects) {
		o.ScheduledMachine.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ObjectsValidCondition, Status: metav1.ConditionFalse, Message: "no template"}}
	}
	upgrading := func(policy v1alpha1.VersionSkewPolicy) editObjects {
		return func(o *inputs.Objects) {
			o.ScheduledMachine.Spec.VersionSkewPolicy = policy
			o.ScheduledMachine.Status.Conditions = []metav1.Condition{{
				Type: v1alpha1.ObjectsValidCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.ControlPlaneNotStableReason, Message: "being upgraded",
			}}
		}
	}
	inherited := func(o *inputs.Objects) { o.Override, o.SharedOverride = nil, o.Override }
	reclaimed := officeTarget(withOverride(v1alpha1.OverrideReclaimed, time.Time{}))
	reclaimedBySelector := reclaimed
	reclaimedBySelector.bySelector = true
	shared := func(members ...overrideTarget) overrideTarget {
		target := overrideTarget{Target: scheduled.SharedTarget(inputs.SharedObjects{SharedSchedule: officeHours()})}
		target.members = members
		return target
	}
	imported := shared()
	imported.importers = []selection.Ref{{Kind: kinds.ScheduledMachine, Namespace: "other", Name: "a"}}
	unlisted := shared()
	unlisted.membersErr = errors.New("listing is forbidden")
	pool := func(reason string) overrideTarget {
		return overrideTarget{Target: scheduled.PoolTarget(inputs.PoolObjects{ScheduledPool: &v1alpha1.ScheduledPool{
			Spec: v1alpha1.ScheduledPoolSpec{
				ClusterName: "c", MachineDeployment: "a", Schedule: officeHours().Spec, GracefulShutdownTimeout: "1h",
				Inside: &v1alpha1.PoolSize{Min: new(int32(2)), Max: new(int32(5))}, Outside: v1alpha1.PoolSize{Replicas: new(int32(1))},
			},
			Status: v1alpha1.ScheduledPoolStatus{Conditions: []metav1.Condition{{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionTrue, Reason: reason}}},
		}})}
	}
	bookedPool := func(from time.Time) overrideTarget {
		target := pool(v1alpha1.PoolAboveSizeReason)
		target.booked = []*v1alpha1.Booking{environment.Booking("c", "late", from, monday(25, 0))}
		return target
	}

	for _, row := range []struct {
		name   string
		decide decideFunc
		target overrideTarget
		now    time.Time
		want   string // A regular expression for the whole result.
	}{
		{"start in the evening", start("22:00"), officeTarget(), evening,
			`Started until Dec 21 22:00\non until Mon 2026-12-21 22:00 UTC, 3h50m from now\nA Machine is created now.`},
		{"start does not shorten a window", start("13:00"), officeTarget(withMachine), noon,
			`.*\non until Mon 2026-12-21 18:00 UTC.*\nThe Machine keeps running.\nThe override lasts 1h, until Mon 2026-12-21 13:00 UTC. The schedule stays on after that.`},
		{"start if always on", start("13:00"), officeTarget(withSchedule(always)), noon,
			`.*\non indefinitely, according to the schedule\n.*\nThe override lasts 1h, .* stays on after that.`},
		{"start on demand", start("13:00"), officeTarget(onDemand), noon, `Started until Dec 21 13:00\n.*\nA Machine is created now.`},
		{"start until yesterday", start("2026-12-20T22:00"), officeTarget(), noon, `error: Sun 2026-12-20 22:00 UTC is in the past: .*`},
		{"start until an invalid time", start("ten"), officeTarget(), noon, `error: "ten" is not a valid time: .*`},
		{"start until a mistyped year", start("2062-12-28"), officeTarget(), noon, `Started.*\n.*\n.*\nWarning: the override lasts 36y, .*`},
		{"start while disabled", start("22:00"), officeTarget(withSchedule(v1alpha1.Schedule{Enabled: new(false)})), noon, `error: .* with onDemand: true`},
		{"start with killSwitch", start("22:00"), officeTarget(withKillSwitch), noon, `error: the override would have no effect: spec.killSwitch is true.*`},
		{"start while paused", start("22:00"), officeTarget(func(o *inputs.Objects) { o.Cluster.Spec.Paused = new(true) }), noon, `error: .* is paused, .*`},
		{"start without a template", start("22:00"), officeTarget(noTemplate), evening, `Started.*\n.*\nWarning: the Machine may not start until this is fixed: no template`},
		{"start with an invalid spec", start("22:00"), officeTarget(invalid), evening, `error: the override would have no effect: The spec is invalid.*`},

		{"stop in a window", stop(""), officeTarget(withMachine), noon, `Stopped until Dec 21 18:00\noff until Tue 2026-12-22 09:00 UTC, 21h from now\n` +
			`The drain starts when the grace period ends, Mon 2026-12-21 13:00 UTC. The Machine is deleted after the drain.\nThis skips the rest of the current window, .*`},
		{"stop for an hour outside the window", stopForAnHour, officeTarget(), evening, `Stopped until Dec 21 19:10\noff until Tue 2026-12-22 09:00 UTC, 14h50m from now\n` +
			`The override lasts 1h, until Mon 2026-12-21 19:10 UTC. The schedule stays off after that.`},
		{"stop for an hour in a window", stopForAnHour, officeTarget(), noon, `Stopped until Dec 21 13:00\noff until Mon 2026-12-21 13:00 UTC, 1h from now`},
		{"stop until the window closes", stop("18:00"), officeTarget(), noon, `.*\noff until Tue 2026-12-22 09:00 UTC.*\nThe override lasts 6h, .* stays off after that.`},
		{"stop until the window opens", stop("tomorrow 09:00"), officeTarget(), evening, `.*\noff until Tue 2026-12-22 09:00 UTC, 14h50m from now`},
		{"stop for an hour on demand", stopForAnHour, officeTarget(onDemand), noon, `.*\noff indefinitely, .*\nThe override lasts 1h, .* stays off after that.`},
		{"stop with an invalid spec", stop(""), officeTarget(invalid, withMachine), noon, `(?s)Stopped until Dec 21 18:00\n.*`},
		{"stop without a Machine", stop(""), officeTarget(), evening,
			`Stopped until Dec 22 18:00\n.*\nThis skips the next window, from Tue 2026-12-22 09:00 UTC to Tue 2026-12-22 18:00 UTC.`},
		{"stop in the grace period", stop(""), officeTarget(withMachine, inGracePeriod), evening,
			`keep\nunchanged, already off until Tue 2026-12-22 09:00 UTC.*\nMachine office will be drained at Mon 2026-12-21 19:00 UTC.\n.* add --until 2026-12-22T18:00`},
		{"stop after start", stop(""), officeTarget(withMachine, withOverride(started, monday(22, 0))), evening, `remove\nfollowing the schedule.*\n.* 19:10 UTC. The Machine is deleted after the drain.`},
		{"stop twice after start", stop(""), officeTarget(withMachine), evening, `(?s)keep\n.*`},
		{"stop after start in a window", stop(""), officeTarget(withOverride(started, monday(22, 0))), noon, `Stopped until Dec 21 18:00\n.* Previously active .*\n.*`},
		{"stop after a longer stop", stop(""), officeTarget(withOverride(stopped, inTwoWeeks)), evening, `keep\nunchanged, already off until Mon 2027-01-04 09:00 UTC.*`},
		{"stop after a longer shared stop", stop(""), officeTarget(withSharedSchedule, withOverride(stopped, inTwoWeeks), inherited), evening, `keep\n.*`},
		{"stop with an end after a longer stop", stop("13:00"), officeTarget(withOverride(stopped, inTwoWeeks)), noon,
			`Stopped until Dec 21 13:00\n.*\nWarning: this replaces a longer override, .*`},
		{"stop until a distant holiday", stop(""), officeTarget(withSchedule(exceptEaster)), noon, `Stopped until Mar 26 00:00\n.*\n.*\nWarning: the override lasts 94d, .*`},
		{"stop if always on", stop(""), officeTarget(withSchedule(always)), noon, `error: the override has no default end time, .*`},
		{"stop at night removes a pool's excess without skipping the next window", stop(""), pool(v1alpha1.PoolAboveSizeReason), monday(23, 0),
			`Stopped until Dec 22 00:00\noff until Tue 2026-12-22 09:00 UTC.*\n.*\nThis removes the Machines above the scheduled size, .*\nNew Bookings have no effect until the drain has ended.*`},
		{"stop the excess at night", stopExcess, pool(v1alpha1.PoolAboveSizeReason), monday(23, 0), `(?s)Stopped until Dec 22 00:00\n.*until the drain has ended.*`},
		{"stop an excess that is gone", stopExcess, pool(v1alpha1.PoolAtSizeReason), monday(23, 0), `(?s)Stopped until Dec 22 00:00\n.*does not cancel the next window.*`},
		{"stop the excess shortly before a window", stopExcess, pool(v1alpha1.PoolAboveSizeReason), monday(8, 30), `(?s)Stopped until Dec 21 09:00\n.*`},
		{"stop the excess shortly before a Booking", stopExcess, bookedPool(monday(23, 20)), monday(23, 0), `(?s)Stopped until Dec 21 23:20\n.*`},
		{"stop the excess during a Booking", stopExcess, bookedPool(evening), monday(23, 0), `error: the ScheduledPool is active or booked.*`},
		{"stop the excess in a window", stopExcess, pool(v1alpha1.PoolAboveSizeReason), noon, `error: the ScheduledPool is active or booked.*`},
		{"stop the excess of a host", stopExcess, officeTarget(), evening, `error: --excess applies only to a ScheduledPool.*`},
		{"stop on demand", stop(""), officeTarget(onDemand), noon, `keep\nunchanged, already off indefinitely.*`},

		{"resume during an upgrade with versionSkewPolicy Wait", decideResume, officeTarget(upgrading(v1alpha1.VersionSkewPolicyWait), withOverride(stopped, evening)), noon,
			`remove\n.*\nWarning: the Machine waits for the control plane: being upgraded`},
		{"resume during an upgrade without a versionSkewPolicy", decideResume, officeTarget(upgrading(""), withOverride(stopped, evening)), noon,
			`remove\n.*\nWarning: the Machine waits for the control plane: being upgraded`},
		{"resume after pause", decideResume, officeTarget(func(o *inputs.Objects) { plugintest.PauseAs("ben", o.ScheduledMachine) }), noon,
			`.*\nstill paused, .*\nWarning: .* To end the pause, run .kubectl 5spot unpause.`},
		{"resume in a paused Cluster", decideResume, officeTarget(func(o *inputs.Objects) { o.Cluster.Spec.Paused = new(true) }), noon,
			`.*\nstill paused, .*\nWarning: .* or its Cluster is paused`},
		{"start during an upgrade with versionSkewPolicy Warn", start("22:00"), officeTarget(upgrading(v1alpha1.VersionSkewPolicyWarn)), evening, `Started.*\n.*\nA Machine is created now.`},

		{"start while the referenced schedule is missing", start("2026-12-21T22:00+01:00"), officeTarget(withSharedSchedule, func(o *inputs.Objects) { o.Shared = nil }), evening,
			`Started.*\non until it is stopped, .*\nA Machine is created now.\n` +
				`Warning: the Machine keeps running after the override expires, .*kubectl 5spot stop sm/office -n team --for 2h.\nWarning: .* There is no SharedSchedule hours .*`},
		{"start while a list is missing", start("22:00"), officeTarget(withSchedule(missingList)), evening,
			`Started until Dec 21 21:00\non until Mon 2026-12-21 22:00 CET.*\n.*\nWarning: .* There is no SharedSchedule holidays .*`},
		{"stop with an end while a list is missing", stop("22:00"), officeTarget(withSchedule(missingList)), noon, `Stopped until Dec 21 21:00\n.*\nWarning: .*`},
		{"stop while a list is missing", stop(""), officeTarget(withSchedule(missingList)), noon, `error: .* specify an end time, .*`},

		{"start while reclaimed", start("22:00"), reclaimed, noon, `error: the host was reclaimed: .*kubectl 5spot resume office -n team.`},
		{"stop while reclaimed", stop("22:00"), reclaimed, noon, `keep\nunchanged, because the host was reclaimed: .*`},
		{"resume while reclaimed", decideResume, reclaimed, noon, `remove\n.*\nA Machine is created now.\nThe host is no longer marked as reclaimed.`},
		{"resume by selector while reclaimed", decideResume, reclaimedBySelector, noon, `keep\n.*`},

		{"start a list of exceptions", start("22:00"), imported, evening,
			`Started.*\n.*\nScheduledMachine other/a is not affected, because it only imports the exceptions.\nWarning: found no ScheduledMachine .*`},
		{"stop a SharedSchedule", stop("13:00"), shared(officeTarget(withSharedSchedule), officeTarget(withSharedSchedule, withOverride(started, inTwoWeeks))), noon,
			`Stopped.*\n.*\nScheduledMachine office is off until Mon 2026-12-21 13:00 UTC.*\nScheduledMachine office is not affected while it has its own override. Active .*`},
		{"stop a SharedSchedule whose users cannot be listed", stop("13:00"), unlisted, noon, `Stopped.*\n.*\nOther objects may be affected: listing is forbidden.`},
		{"stop a SharedSchedule in the grace period", stop(""), shared(officeTarget(withSharedSchedule, withMachine)), evening, `(?s)keep\n.*`},

		{"start a pool", start("22:00"), pool(v1alpha1.PoolAtSizeReason), evening, `Started.*\n.*\nThe scheduled size of each pool is 2 to 5 Machines.`},
		{"stop a pool", stop(""), pool(v1alpha1.PoolAtSizeReason), noon, `Stopped until Dec 21 18:00\n.*\n.* is 1 Machine. .* grace period of 1h.\n.*`},
		{"stop a pool in the grace period", stop(""), pool(v1alpha1.PoolScalingDownReason), evening, `(?s)keep\n.*`},
	} {
		t.Run(row.name, func(t *testing.T) {
			NewWithT(t).Expect(decided(row.decide, row.target, row.now)).To(MatchRegexp("^" + row.want + "$"))
		})
	}
}

func TestStopWithAnEndIsAcceptedWhileTheSpecKeepsTheMachinesOff(t *testing.T) {
	const tomorrow = "tomorrow 08:00"
	paused := func(o *inputs.Objects) { o.Cluster.Spec.Paused = new(true) }

	hours := officeHours()
	hours.Spec = disabledHours()
	shared := overrideTarget{Target: scheduled.SharedTarget(inputs.SharedObjects{SharedSchedule: hours})}
	shared.members = []overrideTarget{officeTarget(withSharedSchedule, func(o *inputs.Objects) { o.Shared[client.ObjectKeyFromObject(hours)] = hours })}

	for _, row := range []struct {
		name, until string
		target      overrideTarget
		want        string // A regular expression for the whole result.
	}{
		{"killSwitch skips the grace period", tomorrow, officeTarget(withKillSwitch, withMachine),
			`Stopped until Dec 22 08:00\noff while spec.killSwitch is true, and at least until Tue 2026-12-22 08:00 UTC\nThe Node is drained without a grace period, and the Machine is then deleted.`},
		{"a disabled schedule keeps its time zone", tomorrow, officeTarget(withSchedule(disabledHours())),
			`Stopped until Dec 22 07:00\noff while the schedule is disabled, and at least until Tue 2026-12-22 08:00 CET.*`},
		{"a disabled SharedSchedule stops its users", tomorrow, shared, `Stopped until Dec 22 07:00\n.*\nScheduledMachine office is off while the schedule is disabled.`},
		{"the end has no default", "", officeTarget(withKillSwitch), `error: .* while spec.killSwitch is true: specify an end time, .*`},
		{"a paused target is rejected", tomorrow, officeTarget(withKillSwitch, paused), `error: .* is paused, .*`},
		{"a disabled schedule that keeps its Machine is rejected", tomorrow, officeTarget(withSchedule(v1alpha1.Schedule{Enabled: new(false)})),
			`error: the override would have no effect: .*a running Machine keeps running.*set whenDisabled: Stop in the schedule`},
	} {
		t.Run(row.name, func(t *testing.T) {
			row.target.isBeingStopped = true
			stop := &overrideOptions{state: v1alpha1.OverrideStopped, until: row.until}
			NewWithT(t).Expect(decided(stop.decide, row.target, monday(12, 0))).To(MatchRegexp("^" + row.want + "$"))
		})
	}
}

func TestStopIsRepeatableAndNeverShortensAStop(t *testing.T) {
	g, stop := NewWithT(t), (&overrideOptions{state: v1alpha1.OverrideStopped}).decide
	for hour := range 7 * 24 {
		for _, remaining := range []int{-1, 0, 1, 8, 30, 100} {
			now, until := monday(hour, 0), monday(hour+remaining, 0)
			target := officeTarget(withOverride(v1alpha1.OverrideStopped, until))
			change, err := stop(target, now)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(change.override.Spec.Until.Time).To(BeTemporally(">=", until))
			target.Override = change.override
			g.Expect(decided(stop, target, now.Add(time.Minute))).To(HavePrefix("keep\n"), "at %s", now)
		}
	}
}

// Resuming a ScheduledMachine does not remove the override of its SharedSchedule.
func TestResumeMessage(t *testing.T) {
	g := NewWithT(t)
	g.Expect(resumeMessage(schedule.State{Reason: v1alpha1.InWindowReason, Message: "Active."})).To(Equal("following the schedule. Active."))
	g.Expect(resumeMessage(schedule.State{Reason: v1alpha1.OverriddenOffReason, Message: "Inactive."})).To(Equal("the referenced SharedSchedule still has an override. Inactive."))
	g.Expect(resumeMessage(schedule.State{Reason: v1alpha1.KillSwitchReason, Message: "spec.killSwitch is true"})).To(Equal("no override remains. spec.killSwitch is true"))
}

func TestStopNamesEachPausedPool(t *testing.T) {
	target := overrideTarget{Target: scheduled.PoolTarget(inputs.PoolObjects{ScheduledPool: &v1alpha1.ScheduledPool{Spec: v1alpha1.ScheduledPoolSpec{
		ClusterName: "c", Selector: &metav1.LabelSelector{}, Schedule: officeHours().Spec, Outside: v1alpha1.PoolSize{Replicas: new(int32)},
	}}})}
	for _, name := range []string{"paused", "running"} {
		cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: clusterv1.ClusterSpec{Paused: new(name == "paused")}}
		md := &clusterv1.MachineDeployment{ObjectMeta: cluster.ObjectMeta}
		target.pools = append(target.pools, forecast.NewPoolChange(pool.Of(md), cluster, sizing.Decision{}))
	}
	NewWithT(t).Expect(decided((&overrideOptions{state: v1alpha1.OverrideStopped, duration: time.Hour}).decide, target, monday(12, 0))).To(
		MatchRegexp(`\nMachineDeployment running .*\nWarning: MachineDeployment paused .*: Cluster paused is paused$`))
}
