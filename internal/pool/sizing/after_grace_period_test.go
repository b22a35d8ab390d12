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

package sizing

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestDecideLeavesTheSizeToOthersAfterTheGracePeriod(t *testing.T) {
	type step struct {
		at     time.Time
		change func(*Input)
		want   string
	}
	wait := func(*Input) {}
	scale := func(replicas int32) func(*Input) { return func(in *Input) { in.State.Replicas = replicas } }
	drain := func(replicas int32) func(*Input) { return func(in *Input) { in.idleReplicas = replicas } }
	raiseMaximum := func(in *Input) { in.State.Bounds.Max = "12" }
	draining := step{today(18, 30), wait, "8 (autoscaler bounds 1-8), draining"}

	for name, steps := range map[string][]step{
		"a scale-up stays until the next transition": {
			draining,
			{today(19, 0), drain(3), "5 (autoscaler bounds 1-5), draining"},
			{today(20, 0), scale(6), "6 (autoscaler bounds 1-4)"},
			{today(23, 0), wait, "6 (autoscaler bounds 1-4)"},
			{tomorrow(8, 0), wait, "8 (autoscaler bounds 8-10)"},
		},
		"a scale-up during the grace period is removed": {
			{today(18, 10), scale(9), "9 (autoscaler bounds 8-8)"},
			{today(18, 30), wait, "9 (autoscaler bounds 1-9), draining"},
			{today(18, 31), wait, "9 (autoscaler bounds 1-9), draining"},
		},
		"the maximum follows a scale-down": {
			draining,
			{today(19, 0), scale(6), "6 (autoscaler bounds 1-6), draining"},
			{today(20, 0), scale(7), "7 (autoscaler bounds 1-4)"},
		},
		"a scale-down to the scheduled size ends the drain": {draining, {today(19, 0), scale(4), "4 (autoscaler bounds 1-4)"}},
		"a raised maximum stays": {
			draining,
			{today(19, 0), raiseMaximum, "8 (autoscaler bounds 1-12), draining"},
			{today(19, 1), drain(3), "5 (autoscaler bounds 1-12), draining"},
			{today(19, 2), scale(7), "7 (autoscaler bounds 1-12)"},
		},
		"a longer grace period holds the size again": {
			draining,
			{today(19, 0), func(in *Input) { in.Sources[0].GracePeriod = 8 * time.Hour }, "8 (autoscaler bounds 8-8)"},
		},
		"a pause keeps the Machines": {draining, {today(19, 0), func(in *Input) { in.Paused = true }, "8 (autoscaler bounds 8-10)"}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			state := State{Replicas: 8, Bounds: Bounds{Min: "8", Max: "10"}}
			closing := []step{{today(12, 0), wait, "8 (autoscaler bounds 8-10)"}, {today(12, 1), wait, "8 (autoscaler bounds 8-10)"}, {today(18, 0), wait, "8 (autoscaler bounds 8-8)"}}
			for _, s := range append(closing, steps...) {
				in := examplePool(g, state, s.at)
				in.ManagerDrains = true
				in.Sources[0].Inside, in.Sources[0].Outside = &Size{Min: 8, Max: 10, Bounds: true}, Size{Min: 1, Max: 4, Bounds: true}
				s.change(&in)

				d := Decide(in)
				got := d.Describe()
				if d.IsDraining() {
					got += ", draining"
				}
				g.Expect(got).To(Equal(s.want), s.at.Format(time.Kitchen))
				state = ParseState("", d.Replicas, d.Annotations())
			}
		})
	}
}
