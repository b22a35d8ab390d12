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
	"cmp"
	"fmt"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// State holds the fields of a pool that the manager writes together in one request. Copies share their
// pointers and slices, so replace those instead of modifying them.
type State struct {
	Replicas int32
	Bounds   Bounds
	Applied  Applied
	Saved    Saved
	// GracePeriod and ScaleDown are nil if their annotations are absent.
	GracePeriod *GracePeriod
	ScaleDown   *ScaleDown
	// TakenOver is true if the pool has [TakeOverAnnotation]. The controller that scales pools sets it.
	TakenOver bool

	seen seen
	hold hold
	// verbatim holds the annotations whose text differs from the encoding of their value, such as invalid ones.
	verbatim map[string]verbatim
}

// verbatim is a text that stays as long as its field has the given encoding.
type verbatim struct{ text, encoding string }

// Bounds holds the autoscaler's annotations. It keeps the user's text, even if that is invalid.
type Bounds struct {
	Min string `json:"min,omitempty"`
	Max string `json:"max,omitempty"`
}

// BoundsOf reads the bounds from a pool's annotations.
func BoundsOf(all map[string]string) Bounds {
	return Bounds{Min: all[clusterv1.AutoscalerMinSizeAnnotation], Max: all[clusterv1.AutoscalerMaxSizeAnnotation]}
}

func boundsFor(size Size) Bounds { return Bounds{Min: fmt.Sprint(size.Min), Max: fmt.Sprint(size.Max)} }

// Exist reports whether both bounds are set.
func (b Bounds) Exist() bool { return b.Min != "" && b.Max != "" }

// Size parses the bounds. It returns false if they are missing or invalid.
func (b Bounds) Size() (Size, bool) {
	if !b.Exist() {
		return Size{}, false
	}
	lower, validMin := parseReplicas(b.Min)
	upper, validMax := parseReplicas(b.Max)
	return Size{Min: lower, Max: upper, Bounds: true}, validMin && validMax && lower <= upper
}

// Mode is the way in which the manager last treated a pool. The zero value means that it has applied nothing.
type Mode int

const (
	// Sized means that the pool got a scheduled size.
	Sized Mode = iota + 1
	// Awake means that the pool got its own size.
	Awake
	// Pinned means that another controller sets the size.
	Pinned
)

// Applied is the value of [RecordAnnotation].
type Applied struct {
	Mode Mode
	// Size is zero for the mode Awake.
	Size Size
	// Since is the time of the transition, or zero if there was none.
	Since time.Time
}

// GracePeriod is the value of [GracePeriodAnnotation].
type GracePeriod struct {
	// Replicas is the number that the manager last wrote.
	Replicas int32
	// Start is that of the latest period, so that an earlier release ends none too soon. It is zero if the period must
	// start again.
	Start time.Time
}

// ScaleDown is the value of [ScaleDownAnnotation]. Of the Machines that were created until CreatedUntil, all
// but Remaining are removed by the schedule.
type ScaleDown struct {
	Remaining    int32
	CreatedUntil time.Time
	// Excluded names the Machines that another user or controller had already deleted. They do not count.
	Excluded []string
}

// Saved is the size that a pool had before a schedule changed it. A field is nil if nothing is saved.
type Saved struct {
	Replicas *int32
	Bounds   *Bounds
}

func (s Saved) hasReplicas() bool { return s.Replicas != nil && s.Replicas != invalidReplicas }

func (s Saved) hasBounds() bool { return s.Bounds != nil && s.Bounds != invalidBounds }

// Unreadable annotations are represented by these values, which are never overwritten or restored.
var invalidReplicas, invalidBounds = new(int32(-1)), &Bounds{Min: "-1"}

// ParseState reads the annotations of a pool. It ignores state that was copied from a pool with another name.
func ParseState(name string, replicas int32, all map[string]string) State {
	s := State{Replicas: replicas, Bounds: BoundsOf(all)}
	for _, key := range OwnKeys {
		if text, found := all[key]; found {
			s.parse(key, text)
		}
	}

	if s.seen.Pool != "" && s.seen.Pool != name {
		return State{Replicas: s.Replicas, Bounds: s.Bounds}
	}

	for _, key := range Keys {
		text, found := all[key]
		onlyManagerWrites := key == TakeOverAnnotation || (key == SchedulesAnnotation && s.seen.exists())
		if !found || onlyManagerWrites {
			continue
		}
		if encoding := s.encode(key); text != encoding || text == "" {
			if s.verbatim == nil {
				s.verbatim = map[string]verbatim{}
			}
			s.verbatim[key] = verbatim{text, encoding}
		}
	}
	return s
}

// Annotations encodes the state. The annotation of an unchanged field keeps its text.
func (s State) Annotations() map[string]string {
	all := map[string]string{}
	for _, key := range Keys {
		encoding := s.encode(key)
		if stored, found := s.verbatim[key]; found && stored.encoding == encoding {
			all[key] = stored.text
		} else if encoding != "" {
			all[key] = encoding
		}
	}
	return all
}

// Size returns the autoscaler bounds, or the replicas if there are no valid bounds.
func (s State) Size() Size {
	if bounds, valid := s.Bounds.Size(); valid {
		return bounds
	}
	return Exactly(s.Replicas)
}

// Describe formats the replicas and bounds for messages, such as "3" or "3 (autoscaler bounds 1-4)".
func (s State) Describe() string {
	if size := s.Size(); size.Bounds {
		return fmt.Sprintf("%d (autoscaler bounds %s)", s.Replicas, size)
	}
	return fmt.Sprint(s.Replicas)
}

// Pin returns the state for a pool whose size another controller sets. When the pin ends, the schedules settle
// as if they were new.
func (s State) Pin() State {
	s = s.withoutHold()
	s.Applied = Applied{Mode: Pinned, Size: Exactly(s.Replicas)}
	s.GracePeriod = nil
	s.seen = seen{Pool: s.seen.Pool}
	return s
}

// withBounds sets the autoscaler bounds. It first saves the user's bounds, unless that has been done.
func (s State) withBounds(size Size) State {
	s.Saved.Bounds = cmp.Or(s.Saved.Bounds, new(s.Bounds))
	s.Bounds = boundsFor(size)
	return s
}

func (s State) hasSizeOf(other State) bool {
	return s.Replicas == other.Replicas && s.Size() == other.Size()
}

// appliedSize returns the size that a schedule last set, or the current size if the pool has its own.
func (s State) appliedSize() Size {
	if s.Applied.Mode == Sized {
		return s.Applied.Size
	}
	return s.Size()
}

// isControlled reports whether a schedule has taken control of the size.
func (s State) isControlled() bool {
	hasState := s.Applied.Mode != 0 || s.Saved != Saved{} || s.seen.exists()
	return hasState && s.Applied.Mode != Pinned
}
