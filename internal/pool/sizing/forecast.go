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
	"slices"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// Time returns the time for which the decision was computed.
func (d Decision) Time() time.Time { return d.in.Now }

// Next returns the decision at [Decision.Until] for a pool that has the state of d. It returns false if there is no
// such time. The result omits shutdown notices and holds on the autoscaler maximum.
func (d Decision) Next() (Decision, bool) {
	in := nextInput(d)
	if in.Now.IsZero() {
		return d, false
	}
	return decideLater(in), true
}

func nextInput(d Decision) Input {
	return Input{State: d.State, Sources: d.in.Sources, Now: d.Until()}
}

// decideLater is [decideSize] for sources that were evaluated earlier, and have not changed before in.Now.
func decideLater(in Input) Decision {
	in.Sources = slices.Clone(in.Sources)
	for i, s := range in.Sources {
		if s.nextTransition().Equal(in.Now) {
			in.Sources[i] = s.at(in.Now)
		}
	}
	return decideSize(in)
}

// Load is an assumption about the work on a pool.
type Load int

const (
	// Idle is like AtMinimum, but shutdownWhenIdle also ends each grace period at once.
	Idle Load = iota
	// AtMinimum means that the autoscaler keeps the pool at its minimum.
	AtMinimum
	// AtMaximum means that the autoscaler keeps the pool at its maximum.
	AtMaximum
)

// MachineHours returns the running time of the pool's Machines between two times, if only its schedules and the
// autoscaler scale it.
func (d Decision) MachineHours(from, to time.Time, load Load) float64 {
	return hoursWithAtLeast(d, 0, from, to, load)
}

// BaselineHours is like [Decision.MachineHours] for a pool that never falls below its [Baseline]. A peak above the
// baseline counts in both, so it neither adds to the savings nor reduces them.
func (d Decision) BaselineHours(from, to time.Time, load Load) float64 {
	if load == AtMaximum {
		return hoursWithAtLeast(d, d.Baseline().Size.Max, from, to, load)
	}
	return hoursWithAtLeast(d, d.Baseline().Size.Min, from, to, load)
}

func hoursWithAtLeast(d Decision, hosts int32, from, to time.Time, load Load) (hours float64) {
	// A grace period can reach into the range. The one that this artificial start causes must not.
	in := Input{State: d.Own, Sources: slices.Concat(d.Target.Sources, d.Target.Superseded), Now: from.Add(-inputs.MaxTimeout)}
	for i, s := range in.Sources {
		s.plan = s.plan.WithOverridesSince(d.in.Now)
		s.Paused = false
		in.Sources[i] = s.at(in.Now)
	}

	for then, more := decideSize(in), true; more && from.Before(to); then, more = then.Next() {
		if load == Idle && then.Policy().WhenIdle {
			then.EndGracePeriod()
		}
		size := then.Size()
		if then.Replicas = size.Min; load == AtMaximum {
			then.Replicas = size.Max
		}
		if end := instants.Earliest(then.Until(), to); end.After(from) {
			hours, from = hours+float64(max(then.Replicas, hosts))*end.Sub(from).Hours(), end
		}
	}
	return hours
}

// Edges returns the next time at which a schedule becomes active, and the next time at which one becomes inactive.
// Each is zero if there is none.
func (d Decision) Edges() (activation, cleanup time.Time) {
	for _, s := range d.Target.Sources {
		on, off := s.Plan().Edges(d.Time())
		activation, cleanup = instants.Earliest(activation, on), instants.Earliest(cleanup, off)
	}
	return activation, cleanup
}
