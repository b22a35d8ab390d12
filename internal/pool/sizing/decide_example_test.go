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

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func today(hour, minute int) time.Time { return time.Date(2026, 12, 16, hour, minute, 0, 0, time.UTC) }

func tomorrow(hour, minute int) time.Time { return today(hour, minute).AddDate(0, 0, 1) }

// examplePool returns the input for the pool of doc.go.
func examplePool(g Gomega, stored State, now time.Time) Input {
	hours := v1alpha1.Schedule{DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"8-17"}}
	plan, errs := schedule.NewPlan(schedule.Inputs{Own: hours}, nil)
	g.Expect(errs).To(BeEmpty())

	office := Source{
		Name:    "office",
		Inside:  new(Exactly(10)),
		Outside: Exactly(2),
		Policy:  shutdown.Policy{GracePeriod: 30 * time.Minute},
		plan:    plan,
	}
	return Input{State: stored, Sources: []Source{office.at(now)}, Now: now, SettlingTime: time.Minute}
}

func TestDecideTakesAPoolThroughAnEveningAndAMorning(t *testing.T) {
	nothing := func(*Input) {}
	scaleTo4 := func(in *Input) { in.State.Replicas = 4 }
	editTo6 := func(in *Input) {
		in.Sources[0].Inside = new(Exactly(6))
		in.Sources[0].Revision = "edited"
	}
	freeze := func(in *Input) {
		in.Sources[0].Paused = true
		in.Sources[0].frozen = true
	}
	pause := func(in *Input) { in.Paused = true }
	invalidate := func(in *Input) { in.Sources[0].Problem = "unknown time zone" }
	remove := func(in *Input) { in.Sources = nil }

	type result struct {
		applied, replicas         int32
		graceEnd                  time.Time
		due, waiting, unscheduled bool
	}

	// Each row starts from the state of the row that it names in after.
	g := NewWithT(t)
	states := map[string]State{"created": decideAndDrain(examplePool(g, State{Replicas: 10}, today(12, 0))).State}
	for _, row := range []struct {
		name, after string
		now         time.Time
		change      func(*Input)
		want        result
	}{
		// The table in doc.go.
		{"afternoon", "created", today(17, 0), nothing, result{applied: 10, replicas: 10}},
		{"closed", "afternoon", today(18, 0), nothing, result{applied: 2, replicas: 10, graceEnd: today(18, 30), due: true}},
		{"shrunk", "closed", today(18, 30), nothing, result{applied: 2, replicas: 2}},
		{"scaled by a user", "shrunk", today(20, 0), scaleTo4, result{applied: 2, replicas: 4}},
		{"opened", "scaled by a user", tomorrow(8, 0), nothing, result{applied: 10, replicas: 10, due: true}},
		{"edited", "opened", tomorrow(9, 0), editTo6, result{applied: 10, replicas: 10, waiting: true}},
		{"settled", "edited", tomorrow(9, 1), editTo6, result{applied: 6, replicas: 10, graceEnd: tomorrow(9, 31), due: true}},
		{"shrunk by the edit", "settled", tomorrow(9, 31), editTo6, result{applied: 6, replicas: 6}},

		// The other branches of decideSize.
		{"a freeze keeps the grace period", "closed", today(18, 10), freeze, result{applied: 2, replicas: 10, graceEnd: today(18, 30)}},
		{"a pause cancels the grace period", "closed", today(18, 10), pause, result{applied: 2, replicas: 10}},
		{"an invalid schedule removes nothing", "closed", today(18, 30), invalidate, result{applied: 2, replicas: 10}},
		{"deleted", "shrunk", today(20, 0), remove, result{applied: 2, replicas: 2, waiting: true}},
		{"a settled deletion wakes the pool", "deleted", today(20, 1), remove, result{replicas: 10, unscheduled: true}},
		{"an unrelated edit delays nothing", "closed", today(18, 30), editTo6, result{applied: 2, replicas: 2}},
	} {
		g.Expect(states).To(HaveKey(row.after))
		in := examplePool(g, states[row.after], row.now)
		row.change(&in)

		d := decideAndDrain(in)

		g.Expect(result{
			applied:     d.Applied.Size.Max,
			replicas:    d.Replicas,
			graceEnd:    d.GraceEnd(),
			due:         d.Due,
			waiting:     d.Waiting,
			unscheduled: d.Unscheduled,
		}).To(Equal(row.want), row.name)
		states[row.name] = d.State
	}
}
