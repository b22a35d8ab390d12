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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/requeue"
)

// While the first Nodes of a pool start, its autoscaler maximum is held at its replicas. The cluster-autoscaler
// counts starting Nodes only if it requested them itself, so it would add the same number again for the pending
// Pods: https://github.com/kubernetes/autoscaler/issues/9360.

// opening is the value of [OpeningAnnotation].
type opening struct {
	// HeldAt is the maximum during the hold, and Max the one afterwards.
	HeldAt int32       `json:"heldAt"`
	Max    int32       `json:"max"`
	Until  metav1.Time `json:"until"`
}

// isOpening reports whether the maximum is held. A user ends the hold by changing it.
func (s State) isOpening() bool {
	return !s.opening.Until.IsZero() && s.Bounds.Max == fmt.Sprint(s.opening.HeldAt)
}

// withoutOpeningHold returns the state as it is after the hold.
func (s State) withoutOpeningHold() State {
	if s.isOpening() {
		s.Bounds.Max = fmt.Sprint(s.opening.Max)
	}
	if !s.opening.Until.IsZero() && s.Applied.Mode == Awake {
		s.Saved.Bounds = nil
	}
	s.opening = opening{}
	return s
}

// holdWhileOpening starts or continues the hold. The pool's own bounds stay saved meanwhile, so that an earlier
// release does not take the held maximum for the user's.
func (d *Decision) holdWhileOpening() {
	before, size, until := d.in.State, d.Size(), d.in.Now.Add(outcome.ProgressDeadline).Truncate(time.Second)
	switch {
	case d.in.ReadyNodes >= d.Replicas, size.Max <= d.Replicas, size.Min > d.Replicas, !d.Target.HasScheduledPool():
		return
	case before.isOpening() && d.Replicas == before.opening.HeldAt && d.in.Now.Before(before.opening.Until.Time):
		until = requeue.Earliest(until, before.opening.Until.Time)
	case before.Replicas > 0:
		return
	}
	d.setBounds(Size{Min: size.Min, Max: d.Replicas})
	d.opening = opening{HeldAt: d.Replicas, Max: size.Max, Until: metav1.NewTime(until)}
}

// DescribeOpeningHold returns a sentence about the hold, or "" if there is none.
func (s State) DescribeOpeningHold() string {
	if !s.isOpening() {
		return ""
	}
	return fmt.Sprintf("The autoscaler maximum is held at %d until these Nodes are Ready, at the latest %s, and then rises to %d",
		s.opening.HeldAt, s.opening.Until.UTC().Format(time.RFC3339), s.opening.Max)
}
