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
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

// The autoscaler maximum is held down while the cluster-autoscaler would add Nodes that no pending Pod needs or
// can use:
//
//   - While the first Nodes of a pool start. It counts starting Nodes only if it requested them itself, so it would
//     add the same number again: https://github.com/kubernetes/autoscaler/issues/9360.
//   - During a shutdown notice. It does not know that a new Node would get the same taints. The minimum is held up
//     too, because it would remove such a Node as unneeded, and then add another one for the same Pods. A pool
//     that wakes during its notice has no Node to protect, and keeps its bounds for the Pods that tolerate the taints.

// hold is the value of [OpeningAnnotation] or [NoticeAnnotation].
type hold struct {
	// HeldAt is the maximum during the hold, and Max the one afterwards.
	HeldAt int32       `json:"heldAt"`
	Max    int32       `json:"max"`
	Until  metav1.Time `json:"until"`
	// Lifted is true if the hold must not start, because a user has ended it or the pool woke during the notice.
	Lifted bool `json:"lifted,omitempty"`
	// Minimum is nil if only the maximum is held.
	Minimum *heldMinimum `json:"minimum,omitempty"`

	annotation string
}

type heldMinimum struct {
	// Min and Record are the minimum and the value of [RecordAnnotation] after the hold.
	Min    int32  `json:"min"`
	Record string `json:"record"`
}

// isHeld reports whether the maximum is held. A user ends the hold by changing it.
func (s State) isHeld() bool {
	return !s.hold.Until.IsZero() && !s.hold.Lifted && s.Bounds.Max == fmt.Sprint(s.hold.HeldAt)
}

func (s State) isOpening() bool { return s.isHeld() && s.hold.annotation == OpeningAnnotation }

func (s State) hasNoticeHold(now time.Time) bool {
	return s.hold.annotation == NoticeAnnotation && now.Before(s.hold.Until.Time)
}

// withoutHold returns the state as it is after the hold. An awake pool has its own bounds again, unless a grace period
// has replaced them.
func (s State) withoutHold() State {
	wasHeld := s.isHeld()
	if wasHeld {
		s.Bounds.Max = fmt.Sprint(s.hold.Max)
	}
	if s.hold.Minimum != nil {
		s.Applied = parseApplied(s.hold.Minimum.Record)
		if s.Bounds.Min == fmt.Sprint(s.hold.HeldAt) {
			s.Bounds.Min = fmt.Sprint(s.hold.Minimum.Min)
		}
	}

	hasOwnBounds := s.Applied.Mode == Awake && s.GracePeriod == nil
	if !s.hold.Until.IsZero() && hasOwnBounds {
		if s.TakenOver && wasHeld { // The admission policy saves the bounds that a tool writes during the hold.
			s.Bounds = savedBoundsOrCurrent(s)
		}
		s.Saved.Bounds = nil
	}

	s.hold = hold{}
	return s
}

// withAutoscalerHoldEnded ends a hold, so that the autoscaler can work during a pause. A lifted hold stays, or it would start again.
func (s State) withAutoscalerHoldEnded() State {
	if s.hold.Lifted {
		return s
	}
	return s.withoutHold()
}

func savedBoundsOrCurrent(s State) Bounds {
	if !s.Saved.hasBounds() {
		return s.Bounds
	}
	return *s.Saved.Bounds
}

// heldAt narrows the bounds. The pool's own bounds stay saved meanwhile, so that an earlier release does not take the
// held ones for the user's. Such a release knows no held minimum. That is therefore recorded as an applied size, which it
// replaces with the scheduled one.
func (s State) heldAt(lower, upper int32, until time.Time, annotation string) State {
	size := s.Size()
	held := Size{Min: max(lower, size.Min), Max: upper, Bounds: true}
	narrows := held != size && size.Clamp(upper) == upper
	if !size.Bounds || !narrows {
		return s
	}

	s.hold = hold{HeldAt: upper, Max: size.Max, Until: metav1.NewTime(until), annotation: annotation}
	if held.Min > size.Min {
		s.hold.Minimum = &heldMinimum{Min: size.Min, Record: s.Applied.String()}
		s.Applied.Mode = Sized
		s.Applied.Size = Largest(size, held)
	}
	return s.withBounds(held)
}

// withHolds adds the hold that applies, if any.
func withHolds(d Decision) Decision {
	d.State = heldWhileOpening(d)
	if !d.isOpening() {
		d.State = heldDuringNotice(d)
	}
	return d
}

// heldWhileOpening holds the maximum at the replicas after a start from zero.
func heldWhileOpening(d Decision) State {
	before := d.in.State
	until := d.in.Now.Add(outcome.ProgressDeadline).Truncate(time.Second)
	continues := before.isOpening() && d.Replicas == before.hold.HeldAt && d.in.Now.Before(before.hold.Until.Time)
	switch {
	case d.in.ReadyNodes >= d.Replicas || !d.Target.HasScheduledPool():
		return d.State
	case continues:
		return d.heldAt(0, d.Replicas, instants.Earliest(until, before.hold.Until.Time), OpeningAnnotation)
	case before.Replicas == 0:
		return d.heldAt(0, d.Replicas, until, OpeningAnnotation)
	default:
		return d.State
	}
}

// heldDuringNotice keeps the autoscaler from adding or removing surplus Nodes. It may still add the first Node, because
// short jobs would otherwise wait for the next window.
func heldDuringNotice(d Decision) State {
	s := d.State
	before := d.in.State
	continues := before.hasNoticeHold(d.in.Now)
	removals := slices.Concat(d.Removals, d.removalsAtMaximum)
	if continues && d.KeepsNotices() {
		removals = []ScaleDownNotice{before.hold.removal()}
	}
	if len(removals) == 0 || !s.Size().Bounds {
		return s
	}
	if continues && !before.isHeld() {
		s.hold = before.hold
		s.hold.Lifted = true
		s.hold.Minimum = nil
		return s
	}

	last := slices.MinFunc(removals, func(a, b ScaleDownNotice) int { return cmp.Compare(a.Remaining, b.Remaining) })
	upper := max(s.Replicas, s.Size().Min, last.Remaining, 1)
	if wakesFrom(d, last.Remaining) {
		s.hold = hold{HeldAt: upper, Max: s.Size().Max, Until: metav1.NewTime(last.Drain), Lifted: true, annotation: NoticeAnnotation}
		return s
	}

	// A user may have scaled the pool above its scheduled size. A rollback must not apply that size again.
	withinAppliedSize := s.Replicas <= s.appliedSize().Max && s.GracePeriod == nil
	if s.Replicas > last.Remaining && (withinAppliedSize || s.onlyAwaitsDrains()) {
		return s.heldAt(s.Replicas, upper, last.Drain, NoticeAnnotation)
	}
	return s.heldAt(0, upper, last.Drain, NoticeAnnotation)
}

// wakesFrom reports whether the first Nodes of the pool have just started, or its maximum rises while it has at most the
// given replicas.
func wakesFrom(d Decision, replicas int32) bool {
	before := d.in.State
	maximumRises := d.Size().Max > before.withoutHold().Size().Max
	return before.isOpening() || (maximumRises && before.Replicas <= replicas)
}

// removal returns a removal that continues the hold.
func (h hold) removal() ScaleDownNotice {
	if h.Minimum != nil {
		return ScaleDownNotice{Drain: h.Until.Time}
	}
	return ScaleDownNotice{Drain: h.Until.Time, Remaining: h.HeldAt}
}

// DescribeOpeningHold returns a sentence about the hold for starting Nodes, or "" if there is none.
func (s State) DescribeOpeningHold() string {
	if !s.isOpening() {
		return ""
	}
	return fmt.Sprintf("The autoscaler maximum is limited to %d until these Nodes are Ready, at the latest %s, and then rises to %d",
		s.hold.HeldAt, s.hold.Until.UTC().Format(time.RFC3339), s.hold.Max)
}
