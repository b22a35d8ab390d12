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

// A goal has five sizes. In the example, a pool has 4 replicas and the bounds 1-5. A hibernation schedule is active, and
// so is a schedule without an outside size that asks for 2-3.
//
//	Size            Meaning                                                   Example
//	Target.Size     What the schedules specify, without the pool's own size   2-3
//	Wanted          Target.Size combined with the pool's own size             2-5
//	Limit           The most replicas that the schedules allow                5
//	Remaining       The replicas that a scale-down leaves                     5
//	fewestReplicas  The replicas to which a smaller pool grows                4
//
// Limit exceeds the maximum of Wanted if the pool's own replicas do. Remaining exceeds Limit only during or after a Booking,
// if the pool would have more replicas without it. ceiling.go has the rule for Wanted while the pool hibernates.

// Goal is the size that the valid and enabled schedules of a pool ask for at one time.
type Goal struct {
	Target Target
	// Own holds the replicas and bounds that the pool would have without its schedules.
	Own State
	// Wanted is the size that the schedules ask for. IsAwake is true if that is the pool's own size.
	Wanted  Size
	IsAwake bool
	// replicasWithoutBookings is the number of replicas that the pool would keep without its Bookings, or zero.
	replicasWithoutBookings int32
}

func (g Goal) isScheduled() bool { return len(g.Target.Sources) > 0 }

func (g Goal) needsOwnSize() bool { return g.Target.Own || !g.isScheduled() }

// Limit returns the largest number of replicas that the schedules allow.
func (g Goal) Limit() int32 {
	switch {
	case g.needsOwnSize():
		return max(g.Wanted.Max, g.Own.Replicas)
	case g.Target.isHibernatingNow():
		return max(g.Wanted.Max, min(g.Own.Replicas, g.Target.Outside.Max))
	default:
		return g.Wanted.Max
	}
}

// Remaining returns the number of replicas that a scale-down leaves.
func (g Goal) Remaining() int32 { return max(g.Limit(), g.replicasWithoutBookings) }

// fewestReplicas returns the number of replicas to which a smaller pool grows.
func (g Goal) fewestReplicas() int32 {
	switch {
	case g.IsAwake:
		return g.Own.Replicas
	case g.Target.Own:
		return max(g.Wanted.Min, g.Own.Replicas)
	default:
		return g.Wanted.Min
	}
}

// record returns the value of Applied for the wanted size.
func (g Goal) record() Applied {
	if g.IsAwake {
		return Applied{Mode: Awake, Since: g.Target.Since}
	}
	return Applied{Mode: Sized, Size: g.Wanted, Since: g.Target.Since}
}

// writesBounds reports whether the pool has bounds that follow the schedule. The variable alone leaves them alone.
func (g Goal) writesBounds(s State) bool {
	return s.Bounds.Exist() && (g.Target.HasScheduledPool() || s.Saved.Bounds != nil)
}

// withWantedBoundsAndMinReplicas ends the grace period, sets the wanted bounds, and adds missing replicas. It removes none.
func (g Goal) withWantedBoundsAndMinReplicas(s State) State {
	s.Replicas = max(s.Replicas, g.fewestReplicas())
	s.GracePeriod = nil
	s.seen.Surplus = nil
	s.seen.RaisedTo = g.Target.Raise.Max
	switch {
	case g.IsAwake:
		s.Bounds = g.Own.Bounds
		s.Saved = Saved{}
	case g.Wanted.Bounds || g.writesBounds(s):
		s = s.withBounds(g.Wanted)
	}
	return s
}

// raise returns the state with at least the given replicas, and with existing bounds raised to the given size.
func (g Goal) raise(s State, size Size, replicas int32) State {
	s.Replicas = max(s.Replicas, replicas)
	if g.writesBounds(s) && !s.Size().Covers(size) {
		return s.withBounds(Largest(s.Size(), size))
	}
	return s
}

// unscheduled returns the pool to its own size, without shrinking it, and drops the stored state.
func (g Goal) unscheduled(s State) State {
	return State{Replicas: max(s.Replicas, g.Own.Replicas), Bounds: g.Own.Bounds}
}
