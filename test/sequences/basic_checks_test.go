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

package sequences

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestBasicChecksRejectAWrongScaleDown(t *testing.T) {
	usable := machine{uid: "usable", ready: true}
	failed := machine{uid: "failed", failed: true}
	for name, row := range map[string]struct {
		change func(*Moment)
		want   string
	}{
		"a pause":             {func(m *Moment) { m.paused[0] = true }, "was paused"},
		"an invalid schedule": {func(m *Moment) { m.schedules[0].shared = true }, "could not be evaluated"},
		"no schedule":         {func(m *Moment) { m.schedules[0] = gone }, "without a schedule"},
		"a larger size":       {func(m *Moment) { m.schedules[0].inside = exactly(2) }, "below a size"},
		"a larger peak":       {func(m *Moment) { m.schedules[0] = peak(byDay, 2) }, "below a size"},
		"the wrong Machine":   {func(m *Moment) { m.machines = []machine{failed} }, "a usable Node was removed"},
	} {
		t.Run(name, func(t *testing.T) {
			action := Action{Text: "reconcile", Setup: Setup{Now: Start, schedules: [slots]spec{sized(byDay, exactly(1))}}}
			trace := Trace{
				{Action: action, Snapshot: Snapshot{Summary: Summary{Replicas: 2}, machines: []machine{usable, failed}}},
				{Action: action, Snapshot: Snapshot{Summary: Summary{Replicas: 1}, machines: []machine{usable}}},
			}
			g := NewWithT(t)
			g.Expect(trace.checkBasics()).To(Succeed())
			row.change(&trace[1])
			g.Expect(trace.checkBasics()).To(MatchError(ContainSubstring(row.want)))
		})
	}
}

func TestBasicChecksLeaveTheChoiceOfAMarkedMachineToItsUser(t *testing.T) {
	usable := machine{uid: "usable", ready: true}
	marked := machine{uid: "marked", ready: true, markedByOthers: true}
	failed := machine{uid: "failed", failed: true}
	shrinkTo := func(kept ...machine) error {
		action := Action{Text: "reconcile", Setup: Setup{Now: Start, schedules: [slots]spec{sized(byDay, exactly(1))}}}
		return Trace{
			{Action: action, Snapshot: Snapshot{Summary: Summary{Replicas: 3}, machines: []machine{usable, marked, failed}}},
			{Action: action, Snapshot: Snapshot{Summary: Summary{Replicas: int32(len(kept))}, machines: kept}},
		}.checkBasics()
	}

	g := NewWithT(t)
	g.Expect(shrinkTo(usable, failed)).To(Succeed())
	g.Expect(shrinkTo(failed)).To(MatchError(ContainSubstring("a usable Node was removed")))
}

func TestBasicChecksRejectARemovalThatHoldsANodeOfTheOpenWindow(t *testing.T) {
	rejected := MatchError(ContainSubstring("keeps a Node from the open window"))
	for name, row := range map[string]struct {
		machine machine
		want    OmegaMatcher
	}{
		"the Node is open":                 {machine{uid: "a"}, Succeed()},
		"the drain continues":              {machine{uid: "a", draining: true}, rejected},
		"the cordon stays":                 {machine{uid: "a", cordonedByDrain: true}, rejected},
		"the schedule deleted the Machine": {machine{uid: "a", terminating: true}, rejected},
		"a rollout deleted the Machine":    {machine{uid: "a", terminating: true, leftToClusterAPI: true}, Succeed()},
	} {
		open := Moment{
			Action:   Action{Text: "reconcile", Setup: Setup{Now: Start, schedules: [slots]spec{sized(byDay, exactly(1))}}},
			Snapshot: Snapshot{Summary: Summary{Replicas: 1, Hosts: 1}, machines: []machine{row.machine}},
		}
		NewWithT(t).Expect(Trace{open, open}.checkBasics()).To(row.want, name)
	}
}
