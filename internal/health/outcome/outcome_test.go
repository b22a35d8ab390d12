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

package outcome

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

var start = time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)

func TestMeasureTracksDeviationsAndWarnsOnce(t *testing.T) {
	const missing, undeleted = v1alpha1.NodeMissingReason, v1alpha1.HostNotDeletedReason
	g := NewWithT(t)
	var o *v1alpha1.Outcome
	for _, step := range []struct {
		what                 string
		minute, nextDeadline int
		seen                 Observation
		starting             bool
		overdue, warning     string
	}{
		{"the window opened while the manager was down", 5, 20, Observation{WantedNodes: 2, MissingSince: start}, true, "", ""},
		{"one Node joins", 6, 20, Observation{WantedNodes: 2, ReadyNodes: 1}, true, "", ""},
		{"a Machine is replaced", 10, 20, Observation{WantedNodes: 2, ReadyNodes: 1, Replacements: 1}, false, "", v1alpha1.MachineReplacedEvent},
		{"the deadline passes", 20, 0, Observation{WantedNodes: 2, ReadyNodes: 1}, false, missing, missing},
		{"nothing changes", 21, 0, Observation{WantedNodes: 2, ReadyNodes: 1}, false, missing, ""},
		{"all Nodes are Ready", 30, 0, Observation{WantedNodes: 2, ReadyNodes: 2}, false, "", ""},
		{"the pool grows", 40, 60, Observation{WantedNodes: 3, ReadyNodes: 2}, true, "", ""},
		{"a Node is lost", 41, 60, Observation{WantedNodes: 3, ReadyNodes: 1}, false, "", ""},
		{"the window closes", 50, 75, Observation{UnwantedHosts: 3, DeletionTimeout: 5 * time.Minute}, false, "", ""},
		{"the next window opens", 70, 75, Observation{WantedNodes: 1, UnwantedHosts: 1, DeletionTimeout: 5 * time.Minute}, true, "", ""},
		{"a host remains", 75, 90, Observation{WantedNodes: 1, UnwantedHosts: 1}, true, undeleted, undeleted},
		{"the remaining host delays the next Node", 90, 0, Observation{WantedNodes: 1, UnwantedHosts: 1}, false, undeleted, missing},
		{"the clock is set back", 1, 21, Observation{WantedNodes: 1}, true, "", ""},
		{"nothing is wanted or left", 100, 0, Observation{}, false, "", ""},
	} {
		before := o
		o = Measure(before, step.seen, start.Add(time.Duration(step.minute)*time.Minute+time.Millisecond))
		var overdue, warnings string
		if f := Overdue(o); f != nil {
			overdue = f.Reason
		}
		for _, f := range Warnings(before, o) {
			warnings += f.Reason
		}
		g.Expect(overdue).To(Equal(step.overdue), step.what)
		g.Expect(warnings).To(Equal(step.warning), step.what)
		g.Expect(IsStarting(o)).To(Equal(step.starting), step.what)
		g.Expect(max(NextDeadline(o).Sub(start), 0)).To(Equal(time.Duration(step.nextDeadline)*time.Minute), step.what)
	}
	g.Expect(o).To(BeNil())
}

func TestMeasureFitsTheDeadlineToTheWindow(t *testing.T) {
	at := func(minute int) time.Time { return start.Add(time.Duration(minute) * time.Minute) }
	for name, row := range map[string]struct {
		window   Window
		deadline int
	}{
		"a long early start":        {Window{Start: start, Opens: at(45), End: at(50)}, 45},
		"a short early start":       {Window{Start: start, Opens: at(5), End: at(60)}, 20},
		"a short window":            {Window{Start: start, End: at(15)}, 14},
		"a window of 20 minutes":    {Window{Start: start, End: at(20)}, 19},
		"the end of a short window": {Window{Start: at(-10), End: at(1)}, 1},
		"the end of a long window":  {Window{Start: at(-60), End: at(5)}, 20},
		"a window without an end":   {Window{Start: start}, 20},
		"a long lead time":          {Window{LeadTime: 30 * time.Minute}, 30},
		"a short lead time":         {Window{LeadTime: 5 * time.Minute}, 20},
	} {
		NewWithT(t).Expect(NextDeadline(Measure(nil, Observation{WantedNodes: 1, Window: row.window}, start))).To(Equal(at(row.deadline)), name)
	}
	overdue := Measure(nil, Observation{WantedNodes: 1, MissingSince: start}, at(30))
	NewWithT(t).Expect(Overdue(Measure(overdue, Observation{WantedNodes: 1, Window: Window{Opens: at(60)}}, at(31)))).NotTo(BeNil())
}

func TestMeasureDoesNotAllowTheLeadTimeForALostNode(t *testing.T) {
	running := Measure(nil, Observation{WantedNodes: 1, ReadyNodes: 1}, start)
	lost := Measure(running, Observation{WantedNodes: 1, Window: Window{LeadTime: time.Hour}}, start)
	NewWithT(t).Expect(NextDeadline(lost)).To(Equal(start.Add(ProgressDeadline)))
}

func TestHasFailedIsTrueOnlyIfTheDeadlinePassedOrAMachineWasReplaced(t *testing.T) {
	after := func(elapsed time.Duration, seen Observation) *v1alpha1.Outcome {
		seen.WantedNodes = 1
		seen.MissingSince = start
		return Measure(nil, seen, start.Add(elapsed))
	}
	var cutShort time.Time
	for name, row := range map[string]struct {
		last         *v1alpha1.Outcome
		scheduledEnd time.Time
		want         bool
	}{
		"no Node was wanted":                    {nil, start, false},
		"the Node was usable":                   {after(time.Hour, Observation{ReadyNodes: 1}), start.Add(time.Hour), false},
		"a user stops a new start":              {after(time.Minute, Observation{}), cutShort, false},
		"the window ends before the deadline":   {after(time.Minute, Observation{}), start.Add(19 * time.Minute), false},
		"a user stops an overdue start":         {after(time.Hour, Observation{}), cutShort, true},
		"a Machine was replaced":                {after(time.Minute, Observation{Replacements: 1}), cutShort, true},
		"the deadline passed without a manager": {after(time.Minute, Observation{}), start.Add(time.Hour), true},
	} {
		NewWithT(t).Expect(HasFailed(row.last, row.scheduledEnd, false)).To(Equal(row.want), name)
	}
}

func TestMissedWindowIsOneThatHasEndedWithoutItsNodes(t *testing.T) {
	end := start.Add(time.Hour)
	twoForAnHour := func(at time.Time) (int32, time.Time) {
		if at.Before(end) {
			return 2, end
		}
		return 0, time.Time{}
	}
	announced := Announcement{Time: start, Min: 2, Max: 2}
	for name, row := range map[string]struct {
		Announcement
		started   int32
		now, want time.Time
	}{
		"the window has ended":     {announced, 1, end, start},
		"the window is still open": {announced, 1, end.Add(-time.Second), time.Time{}},
		"the Nodes kept running":   {announced, 2, end, time.Time{}},
		"nothing was announced":    {Announcement{}, 0, end, time.Time{}},
		"an edit added the window": {Announcement{Time: start, Min: 1, Max: 1}, 1, end, time.Time{}},
		"an edit lowered its size": {Announcement{Time: start, Min: 3, Max: 3}, 0, end, time.Time{}},
		"an edit raised its size":  {Announcement{Time: start, Min: 1, Max: 1}, 0, end, start},
		"the status was restored":  {Announcement{Time: start, Min: 2, Max: 2, Since: end}, 0, end, time.Time{}},
	} {
		NewWithT(t).Expect(row.MissedWindow(row.started, twoForAnHour, row.now)).To(Equal(row.want), name)
	}
}

func TestMeasureCountsOnlyTheCordonOfAUsableNodeAsMaintenance(t *testing.T) {
	usable := Observation{WantedNodes: 2, ReadyNodes: 2}
	cordoned := Observation{WantedNodes: 2, ReadyNodes: 1, CordonedNodes: 1}
	rebooting := Observation{WantedNodes: 2, ReadyNodes: 1}
	inRollout := func(seen Observation) Observation {
		seen.RollingOut = true
		return seen
	}
	for name, row := range map[string]struct {
		steps   []Observation
		missing int32
	}{
		"a usable Node is cordoned":        {[]Observation{usable, cordoned, cordoned}, 0},
		"it returns from a reboot":         {[]Observation{usable, cordoned, rebooting, cordoned}, 0},
		"it does so during a rollout":      {[]Observation{usable, inRollout(rebooting), inRollout(cordoned)}, 0},
		"the other Node is lost meanwhile": {[]Observation{usable, {WantedNodes: 2, CordonedNodes: 1}}, 2},
		"a Node joins with a cordon":       {[]Observation{rebooting, cordoned}, 1},
	} {
		var o *v1alpha1.Outcome
		for _, seen := range row.steps {
			o = Measure(o, seen, start)
		}
		NewWithT(t).Expect(o.WantedNodes-ReadyNodes(o)).To(Equal(row.missing), name)
	}
}
