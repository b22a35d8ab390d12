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

import "slices"

// A tool keeps writing the size of a pool that is taken over. While a schedule holds the pool, the admission policy in
// config/take-over stores such a size as the saved one. For the decision, that is hibernation with an edited saved size.

// Values of [TakeOverAnnotation].
const (
	// HoldsSize means that the policy keeps the replicas and the autoscaler bounds.
	HoldsSize = "size"
	// HoldsBounds means that the pool has its own replicas, but the manager has narrowed its bounds for a while.
	HoldsBounds = "bounds"
	// HoldsNothing means that the pool has its own size.
	HoldsNothing = "nothing"
)

// held returns the value of [TakeOverAnnotation] for a pool that is taken over.
func (s State) held() string {
	lasting := s.withoutHold()
	switch {
	case lasting.Applied.Mode == Sized || lasting.GracePeriod != nil || lasting.Saved.Replicas != nil:
		return HoldsSize
	case s.Saved.Bounds != nil:
		return HoldsBounds
	default:
		return HoldsNothing
	}
}

// toolWantsFewerReplicas reports whether a tool has asked for fewer replicas than the schedule has left the pool with. Those
// replicas then do not count as the pool's own, unlike ones that a user has added.
func (s State) toolWantsFewerReplicas() bool {
	if !s.TakenOver || !s.Saved.hasReplicas() {
		return false
	}
	saved := *s.Saved.Replicas
	hasHeldReplicas := s.Applied.Mode == Sized && (s.Applied.Size == Exactly(s.Replicas) || s.isShrinkingTo(saved))
	return hasHeldReplicas && saved < s.Replicas && !s.Bounds.Exist()
}

// isShrinkingTo reports whether a running grace period ends at the saved replicas, or began before a tool lowered them.
func (s State) isShrinkingTo(saved int32) bool {
	if s.GracePeriod == nil || s.GracePeriod.Replicas != s.Replicas {
		return false
	}
	endsAtSaved := slices.ContainsFunc(s.runningPeriods(), func(period surplus) bool { return period.Remaining <= saved })
	return endsAtSaved || saved < s.Applied.Size.Max
}

// HasScheduledSize reports whether a schedule has replaced the pool's own replicas or bounds.
func (s State) HasScheduledSize() bool { return s.Applied.Mode != Pinned && s.held() != HoldsNothing }

// TakesOver reports whether an enabled schedule of the pool sets takeOver.
func (d Decision) TakesOver() bool {
	return slices.ContainsFunc(d.in.Sources, func(s Source) bool { return s.TakeOver && !s.IsDisabled() })
}

// needsSavedSize reports whether the pool keeps its own size for this schedule, even beside one with both sizes.
func (s Source) needsSavedSize() bool { return s.Inside == nil || s.TakeOver }

// HandedBack returns the state in which a pool that is no longer taken over is left to its tool. The pool gets its own
// size, because a tool such as Helm may not write it again for months. It never shrinks.
func (d Decision) HandedBack() State {
	s := d.in.State.withoutHold()
	if s.Applied.Mode == Sized && s.Saved.Replicas == nil { // Schedules with both sizes have replaced the own size.
		s.Replicas = max(s.Replicas, d.Baseline().Hosts)
	}
	s.Replicas = max(s.Replicas, d.Own.Replicas)
	s.Bounds = d.Own.Bounds
	s.Saved = Saved{}
	s.TakenOver = false
	return s.Pin()
}
