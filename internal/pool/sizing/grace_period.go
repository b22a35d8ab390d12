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
	"fmt"
	"strings"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// Each replica gets one grace period, from the time at which the manager first sees that it is surplus. A later
// transition starts a period for further replicas, or cancels it for those that are wanted again. It never moves one.
//
// For example, with a grace period of 4h, a pool of 10 should have 0 replicas from 18:00, and 2 from 20:00 to 21:00.
// It shrinks to 2 at 22:00, and to 0 at 01:00.

// surplus records that the replicas above Remaining have been in their grace period since Start.
type surplus struct {
	Remaining int32     `json:"remaining"`
	Start     time.Time `json:"start"`
	// Ended is true if the period had ended at the manager's last write, so that its replicas only wait for their drain.
	Ended bool `json:"ended,omitempty"`
}

// resize gives the pool its wanted size, except for the surplus replicas that must still wait.
func (c situation) resize(s State) State {
	periods := planSurplus(s.runningPeriods(), s.Replicas, c.Remaining(), c.in.Now)
	replicas := s.Replicas - c.in.idleReplicas // Idle replicas need not wait for the end of their period.
	if !c.in.ManagerDrains {
		replicas = s.afterEndedPeriods(periods, replicas, c.in.Now)
	}

	s.seen.ManagerDrains = c.in.ManagerDrains
	next := s.loweredTo(replicas)
	if next.Replicas <= c.Remaining() {
		return c.withWantedBoundsAndMinReplicas(next)
	}

	// Some surplus replicas must still wait.
	next.seen.Surplus = planSurplus(periods, next.Replicas, c.Remaining(), c.in.Now)
	for i, period := range next.seen.Surplus {
		next.seen.Surplus[i].Ended = !c.in.Now.Before(s.endOf(period))
	}

	start := periods[len(periods)-1].Start
	next.GracePeriod = &GracePeriod{Replicas: next.Replicas, Start: start}
	continues := s.GracePeriod != nil && s.GracePeriod.Start.Equal(start) && s.endedPeriods() == next.endedPeriods()
	isScaledDuringDrain := s.endedPeriods() > 0 && s.Replicas != s.GracePeriod.Replicas
	keepsSize := !c.due && next.Replicas == s.Replicas && !isScaledDuringDrain
	switch {
	case continues && keepsSize: // Bounds that a user has edited during the grace period stay.
		next.GracePeriod = s.GracePeriod
	case next.Bounds.Exist():
		next = next.withBounds(c.boundsOfSurplus(next))
	}
	return next
}

// boundsOfSurplus returns the bounds of a pool that still has surplus replicas. The autoscaler must not replace the Nodes
// that accept no new Pods. It must not remove a Node either, until all grace periods have ended.
func (g Goal) boundsOfSurplus(s State) Size {
	bounds := Exactly(s.Replicas)
	if s.onlyAwaitsDrains() {
		afterwards := g.withOwnBoundsIfVariableOnly(g.withWantedBoundsAndMinReplicas(s))
		bounds.Min = min(afterwards.Size().Min, s.Replicas)
	}
	return bounds
}

// afterEndedPeriods lowers the replicas by those whose grace period has ended.
func (s State) afterEndedPeriods(periods []surplus, replicas int32, now time.Time) int32 {
	for _, period := range periods {
		if !now.Before(s.endOf(period)) {
			replicas = min(replicas, period.Remaining)
		}
	}
	return replicas
}

// planSurplus returns the grace periods that take a pool from its replicas to a limit, earliest first.
// Running periods keep their start, unless their replicas are gone or wanted again. Any further surplus starts one now.
func planSurplus(running []surplus, replicas, limit int32, now time.Time) (periods []surplus) {
	now = now.UTC().Truncate(time.Second)
	for _, period := range running {
		remaining := max(period.Remaining, limit)
		if remaining < replicas {
			// Setting the clock back must not extend the period.
			periods = append(periods, surplus{Remaining: remaining, Start: instants.Earliest(period.Start, now)})
			replicas = remaining
		}
	}

	if limit < replicas {
		periods = append(periods, surplus{Remaining: limit, Start: now})
	}
	return periods
}

// loweredTo lowers the replicas, and records the drain timeout for the Machines that this removes.
func (s State) loweredTo(replicas int32) State {
	if replicas < s.Replicas {
		s.seen.Drain = new(s.drainLimitFor(replicas))
		s.Replicas = replicas
	}
	return s
}

// runningPeriods returns the running grace periods, earliest first. Earlier releases store only one, without its size.
func (s State) runningPeriods() []surplus {
	if s.GracePeriod == nil || s.GracePeriod.Start.IsZero() { // A zero start marks a period that must start again.
		return nil
	}

	stored := s.seen.Surplus
	if len(stored) > 0 && stored[len(stored)-1].Start.Equal(s.GracePeriod.Start) {
		return stored
	}

	// An earlier release started the period, so it leads to the applied size.
	remaining := s.Applied.Size.Max
	if s.seen.Own {
		own := s.ownSize()
		remaining = max(remaining, own.Replicas, own.Size().Max)
	}
	return []surplus{{Remaining: remaining, Start: s.GracePeriod.Start}}
}

// endOf returns the end of a grace period. It is not stored, so that a user can still change the timeout.
func (s State) endOf(period surplus) time.Time { return period.Start.Add(s.Policy().GracePeriod) }

// withGracePeriodReset makes the running grace periods start again at the next resize.
func (s State) withGracePeriodReset() State {
	if s.GracePeriod != nil {
		s.GracePeriod = &GracePeriod{Replicas: s.GracePeriod.Replicas}
	}
	s.seen.Surplus = nil
	return s
}

// withMaximumRestored lets the autoscaler add Nodes when a pause cancels a grace period. The minimum stays at the replicas, so that
// the pause keeps the Machines. Bounds that a user has edited stay too.
func (in Input) withMaximumRestored() State {
	s := in.State
	if s.onlyAwaitsDrains() && s.Bounds.Exist() && s.Size().Max == s.GracePeriod.Replicas {
		s.Bounds.Min = s.Bounds.Max
	}

	isHeld := len(s.runningPeriods()) > 0 && s.Bounds == boundsFor(Exactly(s.GracePeriod.Replicas))
	daytime := in.Daytime()
	hasHigherMaximum := daytime.Bounds.Exist() && daytime.Size().Max > s.Size().Max
	if isHeld && hasHigherMaximum {
		s.Bounds.Max = daytime.Bounds.Max
	}
	return s
}

// GraceStarts returns the starts of the running grace periods in the format of shutdown.PoolRecord.Since, earliest first.
func (s State) GraceStarts() []string {
	return lists.Map(s.runningPeriods(), func(period surplus) string { return period.Start.UTC().Format(time.RFC3339) })
}

// GraceEnd returns the next end of a grace period, or zero if there is none.
func (d Decision) GraceEnd() (end time.Time) {
	for _, period := range d.runningPeriods() {
		end = instants.Next(d.in.Now, end, d.endOf(period))
	}
	return end
}

// DescribeGracePeriod returns a sentence about the ends of the running grace periods. The pool must have at least one.
func (s State) DescribeGracePeriod() string {
	var ends []string
	periods := s.runningPeriods()
	for _, period := range periods {
		end := "at " + s.endOf(period).UTC().Format(time.RFC3339)
		if len(periods) > 1 {
			end += fmt.Sprintf(" for the replicas above %d", period.Remaining)
		}
		ends = append(ends, end)
	}
	return "The grace period ends " + strings.Join(ends, ", and ")
}

// WithoutIdleReplicas returns the decision if only the given number of replicas are busy or wanted.
func (d Decision) WithoutIdleReplicas(remaining int32) Decision {
	in := d.in
	in.idleReplicas = in.State.Replicas - max(remaining, d.Remaining())
	return Decide(in)
}

// EndGracePeriod gives the pool its wanted size, if it is in its grace period. It is meant for forecasts.
func (d *Decision) EndGracePeriod() {
	if d.GracePeriod != nil {
		d.Replicas = min(d.Replicas, d.Remaining())
		d.State = d.withWantedBoundsAndMinReplicas(d.State)
	}
}
