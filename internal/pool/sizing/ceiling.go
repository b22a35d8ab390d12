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
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Hibernation only lowers a pool. Its outside size is a ceiling for the replicas and for each bound. Waking never lowers
// the replicas, so a Machine that the night added would stay for good.
//
// For example, with an outside size of 1, a pool of 3 shrinks to 1, a pool of 0 stays at 0, and the bounds 0-5 become 0-1.

// isHibernatingNow reports whether the pool hibernates now.
func (t Target) isHibernatingNow() bool { return t.Hibernates && !t.Own }

// sizeFor returns Size without the part by which hibernation would raise a pool. It compares with the saved size, so that
// scaling during the night makes no new size due.
func (t Target) sizeFor(s State) Size {
	if !t.isHibernatingNow() {
		return t.Size
	}

	before := beforeHibernation(s)
	own := before.Size()
	lowered := t.Outside
	lowered.Min = min(lowered.Min, own.Min, before.Replicas)
	switch {
	case own.Bounds:
		lowered.Max = min(lowered.Max, own.Max)
		lowered.Bounds = lowered.Bounds || lowered.Min < lowered.Max
	case lowered.Bounds: // The pool has no maximum of its own.
	default:
		lowered.Max = lowered.Min
	}
	return Largest(lowered, t.Raise)
}

// beforeHibernation returns the saved replicas and bounds, or the current ones if none are saved or they are invalid.
func beforeHibernation(s State) State {
	before := State{Replicas: s.Replicas, Bounds: savedBoundsOrCurrent(s)}
	if s.Saved.hasReplicas() {
		before.Replicas = *s.Saved.Replicas
	}
	return before
}

// keepsFullOutsideSize reports whether the pool was given the whole outside size of unchanged schedules. Earlier releases
// do that even for a smaller pool. It keeps that size for the night, because an upgrade must remove no Machine.
//
// If the pool is taken over, a tool has lowered its own size instead. Waking would not apply that size.
func (t Target) keepsFullOutsideSize(s State) bool {
	unchanged := !s.seen.Settling.inProgress() && s.seen.RaisedTo == t.Raise.Max
	return t.isHibernatingNow() && unchanged && !s.TakenOver && s.Applied.Size == t.Size
}

// CeilingSuffix returns the words that follow a description of the outside size if a smaller pool keeps its size, or "".
func CeilingSuffix(inside *v1alpha1.PoolSize, outside v1alpha1.PoolSize) string {
	if inside != nil || SizeOf(outside).Max == 0 {
		return ""
	}
	return ", or its own size if that is smaller"
}
