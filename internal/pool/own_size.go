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

package pool

import (
	"fmt"
	"slices"
)

// A pool's own size is the size that it would have without its schedules. It is saved while a schedule sets
// another size. Returning to it never undoes a scale-up by a user or the autoscaler.

// ownSize returns the replicas and bounds to which the pool returns. It ignores invalid saved values.
func (s State) ownSize() State {
	own := State{Replicas: s.Replicas, Bounds: s.ownBounds()}
	if saved := s.Saved.Replicas; saved != nil && saved != invalidReplicas && (s.Replicas < *saved || s.Replicas <= s.seen.RaisedTo) {
		own.Replicas = *saved
	}
	if s.Saved.Bounds != nil { // The autoscaler does not scale a pool up to its minimum.
		own.Replicas = max(own.Replicas, own.Size().Min)
	}
	return own
}

// ownBounds returns the saved bounds, or those that a user has raised above them since the manager's last write.
func (s State) ownBounds() Bounds {
	if s.Saved.Bounds == nil || s.Saved.Bounds == invalidBounds {
		return s.Bounds
	}
	written, known := s.Applied.Size, s.Applied.Mode == Sized
	if s.GracePeriod != nil {
		written, known = Largest(written, Exactly(s.GracePeriod.Replicas)), true
	}
	current, valid := s.Bounds.Size()
	if !known || !valid || written.Covers(current) {
		return *s.Saved.Bounds
	}
	saved, valid := s.Saved.Bounds.Size()
	if !valid {
		return s.Bounds
	}
	if current.Min <= written.Min {
		current.Min = 0
	}
	return boundsFor(Largest(saved, current))
}

// AdoptBounds raises the saved bounds to the current ones, which another owner has set.
func (s *State) AdoptBounds() {
	if s.Saved.Bounds != nil && s.Saved.Bounds != invalidBounds {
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
// because one may be applied a moment later. See [Decision.forgetUnusedSize].
func (d *Decision) saveOwnSize() {
	switch saved := d.Saved.Replicas; {
	case saved == invalidReplicas:
	case d.Target.Own, d.Applied.Mode == Pinned:
		d.Saved.Replicas = new(d.Own.Replicas)
	case saved == nil && (d.Applied.Mode != Sized || d.Target.Hibernates || d.Replicas > 0):
		d.Saved.Replicas = new(d.Replicas)
	}
	if d.Saved.Bounds != nil && d.Saved.Bounds != invalidBounds && d.Target.Own {
		d.Saved.Bounds = new(d.Own.Bounds)
	}
}

// forgetUnusedSize drops the saved size once the settled schedules have no use for it, because it would become
// outdated. The variable sets no bounds, so a pool gets its own bounds back when it loses its last ScheduledPool.
func (d *Decision) forgetUnusedSize() {
	if (d.Due || d.Target.Active) && !slices.ContainsFunc(d.in.Sources, Source.usesOwnSize) {
		d.Saved.Replicas = nil
	}
	if !d.Target.HasScheduledPool() && d.GracePeriod == nil && d.Saved.Bounds != invalidBounds {
		d.Bounds, d.Saved.Bounds = d.ownBounds(), nil
	}
}
