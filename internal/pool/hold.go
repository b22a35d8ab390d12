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
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/requeue"
)

// The autoscaler maximum is held down while the cluster-autoscaler would add Nodes that no pending Pod needs or
// can use:
//
//   - While the first Nodes of a pool start. It counts starting Nodes only if it requested them itself, so it would
//     add the same number again: https://github.com/kubernetes/autoscaler/issues/9360.
//   - During a shutdown notice. It does not know that a new Node would get the same taints.

// hold is the value of [OpeningAnnotation] or [NoticeAnnotation].
type hold struct {
	// HeldAt is the maximum during the hold, and Max the one afterwards.
	HeldAt int32       `json:"heldAt"`
	Max    int32       `json:"max"`
	Until  metav1.Time `json:"until"`
	// Lifted is true if a user has ended the hold, so that it must not start again.
	Lifted bool `json:"lifted,omitempty"`

	annotation string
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
	if s.isHeld() {
		s.Bounds.Max = fmt.Sprint(s.hold.Max)
	}
	if !s.hold.Until.IsZero() && s.Applied.Mode == Awake && s.GracePeriod == nil {
		s.Saved.Bounds = nil
	}
	s.hold = hold{}
	return s
}

// holdAt lowers the maximum. The pool's own bounds stay saved meanwhile, so that an earlier release does not take the
// held maximum for the user's.
func (s *State) holdAt(limit int32, until time.Time, annotation string) {
	if size := s.Size(); size.Min <= limit && limit < size.Max {
		s.setBounds(Size{Min: size.Min, Max: limit})
		s.hold = hold{HeldAt: limit, Max: size.Max, Until: metav1.NewTime(until), annotation: annotation}
	}
}

// holdWhileOpening holds the maximum at the replicas after a start from zero.
func (d *Decision) holdWhileOpening() {
	switch before, until := d.in.State, d.in.Now.Add(outcome.ProgressDeadline).Truncate(time.Second); {
	case d.in.ReadyNodes >= d.Replicas, !d.Target.HasScheduledPool():
	case before.isOpening() && d.Replicas == before.hold.HeldAt && d.in.Now.Before(before.hold.Until.Time):
		d.holdAt(d.Replicas, requeue.Earliest(until, before.hold.Until.Time), OpeningAnnotation)
	case before.Replicas == 0:
		d.holdAt(d.Replicas, until, OpeningAnnotation)
	}
}

// holdDuringNotice keeps the autoscaler from adding surplus Nodes. It may still add the first Node, because short
// jobs would otherwise wait for the next window.
func (d *Decision) holdDuringNotice() {
	size, before := d.Size(), d.in.State
	if !size.Bounds || d.Released || d.isOpening() {
		return
	}
	continues := before.hasNoticeHold(d.in.Now)
	removals := slices.Concat(d.Removals, d.findRemovals(size.Max))
	if continues && d.IsSettling() {
		removals = []Removal{{Drain: before.hold.Until.Time, Remaining: before.hold.HeldAt}}
	}
	switch {
	case len(removals) == 0:
	case continues && !before.isHeld():
		d.hold = before.hold
		d.hold.Lifted = true
	default:
		last := slices.MinFunc(removals, func(a, b Removal) int { return cmp.Compare(a.Remaining, b.Remaining) })
		d.holdAt(max(d.Replicas, size.Min, last.Remaining, 1), last.Drain, NoticeAnnotation)
	}
}

// DescribeOpeningHold returns a sentence about the hold for starting Nodes, or "" if there is none.
func (s State) DescribeOpeningHold() string {
	if !s.isOpening() {
		return ""
	}
	return fmt.Sprintf("The autoscaler maximum is held at %d until these Nodes are Ready, at the latest %s, and then rises to %d",
		s.hold.HeldAt, s.hold.Until.UTC().Format(time.RFC3339), s.hold.Max)
}
