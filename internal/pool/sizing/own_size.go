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

	"k8s.io/utils/ptr"
)

// A pool's own size is the size that it would have without its schedules. It is saved while a schedule sets
// another size. Waking never undoes a scale-up by a user or the autoscaler. The end of a raised size does.

// ownSize returns the replicas and bounds to which the pool returns. It ignores invalid saved values.
func (s State) ownSize() State {
	saved := s.savedReplicas()
	own := State{Replicas: max(s.Replicas, saved), Bounds: s.ownBounds()}
	if s.Saved.hasReplicas() && s.seen.RaisedTo > saved { // A schedule has raised the current replicas.
		own.Replicas = saved
	}

	if s.Saved.Bounds != nil { // The autoscaler does not scale a pool up to its minimum.
		own.Replicas = max(own.Replicas, own.Size().Min)
	}
	return own
}

// ownBounds returns the saved bounds, or those that a user has raised above them since the manager's last write.
func (s State) ownBounds() Bounds {
	if !s.Saved.hasBounds() {
		return s.Bounds
	}

	written := s.Applied.Size
	isWriteKnown := s.Applied.Mode == Sized || s.GracePeriod != nil
	if s.GracePeriod != nil {
		written = Largest(written, Exactly(s.GracePeriod.Replicas))
	}

	current, valid := s.Bounds.Size()
	wasRaised := valid && !written.Covers(current)
	if !isWriteKnown || !wasRaised {
		return *s.Saved.Bounds
	}

	saved, valid := s.Saved.Bounds.Size()
	if !valid {
		return s.Bounds
	}
	if current.Min <= written.Min { // The user has raised only the maximum.
		current.Min = 0
	}
	return boundsFor(Largest(saved, current))
}

// AdoptBounds raises the saved bounds to the current ones, which another owner has set.
func (s *State) AdoptBounds() {
	if s.Saved.hasBounds() {
		s.Saved.Bounds = new(State{Bounds: s.Bounds, Saved: s.Saved, Applied: Applied{Mode: Sized}}.ownBounds())
	}
}

// InvalidSavedSize explains why the saved size cannot be restored, or returns "".
func (s State) InvalidSavedSize() string {
	const invalid = "annotation %s has the invalid value %q: set it to %s, or remove it"
	switch {
	case s.Saved.Replicas == invalidReplicas:
		return fmt.Sprintf(invalid, SavedReplicasAnnotation, s.Annotations()[SavedReplicasAnnotation], "the number of replicas to restore")
	case s.Saved.Bounds == invalidBounds:
		return fmt.Sprintf(invalid, SavedBoundsAnnotation, s.Annotations()[SavedBoundsAnnotation], `the bounds to restore, such as {"min":"1","max":"4"}`)
	}
	return ""
}

// saveOwnSize saves the replicas before a schedule changes them. It also does so if no schedule needs them,
// because one may be applied a moment later. [situation.settledSavedReplicas] drops them again.
func (g Goal) saveOwnSize(s State) State {
	emptiedBySchedule := s.Applied.Mode == Sized && s.Replicas == 0 && !g.Target.Hibernates
	switch {
	case s.Saved.Replicas == invalidReplicas: // The invalid value stays for the user to correct.
	case g.Target.Own || s.Applied.Mode == Pinned:
		s.Saved.Replicas = new(g.Own.Replicas)
	case s.Applied.Mode == Sized && g.Target.replacesOwnSize(s):
		s.Saved.Replicas = new(s.replicasToSave())
	case s.Saved.Replicas == nil && !emptiedBySchedule:
		s.Saved.Replicas = new(s.Replicas)
	}

	if s.Saved.hasBounds() && g.Target.Own {
		s.Saved.Bounds = new(g.Own.Bounds)
	}
	return s
}

// withOwnBoundsIfVariableOnly gives a pool its own bounds back when it has lost its last ScheduledPool, because the variable
// sets no bounds.
func (g Goal) withOwnBoundsIfVariableOnly(s State) State {
	setsBounds := g.Target.HasScheduledPool() || s.GracePeriod != nil
	if !setsBounds && s.Saved.Bounds != invalidBounds {
		s.Bounds = s.ownBounds()
		s.Saved.Bounds = nil
	}
	return s
}

// trackLostSize returns the value for [seen.LostSize]. Replacing a pool removes its stored state, and Cluster API sets
// omitted replicas to a default. That default stands in for the pool's own size until someone scales the pool. A
// sleeping pool without a saved size has lost it too, whereas a saved size of 0 is a size like any other.
func (g Goal) trackLostSize(in Input) *int32 {
	bounds, _ := in.State.Bounds.Size()
	sleepsUnsaved := g.Target.Hibernates && in.State.Applied.Mode == Sized && in.State.Saved.Replicas == nil
	switch {
	case g.Target.precedence == bothSizes:
		return nil
	case in.StateLost && in.State.Replicas <= max(bounds.Min, 1):
		return new(in.State.Replicas)
	case sleepsUnsaved && max(g.Own.Replicas, g.Own.Size().Max) == 0:
		return new(int32(0))
	case ptr.Equal(in.State.seen.LostSize, &g.Own.Replicas):
		return in.State.seen.LostSize
	default:
		return nil
	}
}

// LostSizeWarning returns a warning if the pool's own size was lost with its stored state, or "".
func (s State) LostSizeWarning() string {
	if s.seen.LostSize == nil {
		return ""
	}
	if *s.seen.LostSize == 0 {
		return "The pool has no size to return to, because its saved size is missing: scale it up, set spec.inside, or exclude it from the schedule"
	}
	return fmt.Sprintf("The pool's own size is lost and is now %d, because an update removed the manager's annotations: "+
		"scale the pool to the size that it needs, and do not update it with `kubectl replace` or Argo CD's Replace=true", *s.seen.LostSize)
}
