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
	"strings"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
)

// ScaleDownNotice is a coming scale-down whose shutdown notice has begun.
type ScaleDownNotice struct {
	// Drain is the end of its grace period, and Remaining the number of replicas afterwards.
	Drain     time.Time
	Remaining int32
	// Notices holds the keys of the taints that its Nodes should have now.
	Notices []string
}

// Notices returns the shutdown notices of all schedules.
func (t Target) Notices() (all closing.Notices) {
	for _, s := range slices.Concat(t.Sources, t.Superseded) {
		all = all.Union(s.Notices)
	}
	return all
}

// KeepsNotices reports whether the time of the next scale-down is in doubt. Notices then neither begin nor end early.
func (d Decision) KeepsNotices() bool {
	if d.IsPaused() {
		return d.IsFrozen()
	}
	return d.Obstacle != nil || d.IsSettling()
}

// withNotices adds the removals whose notice has begun, and the time at which the next taint is due.
func withNotices(d Decision) Decision {
	if d.KeepsNotices() || len(d.Target.Notices()) == 0 {
		return d
	}
	d.Removals, d.nextNotice = findRemovals(d, d.Replicas-d.UndrainedReplicas())
	if d.Size().Bounds {
		removals, next := findRemovals(d, d.Size().Max-d.UndrainedReplicas())
		d.removalsAtMaximum = removals
		d.nextNotice = instants.Earliest(d.nextNotice, next)
	}
	return d
}

// findRemovals returns the removals for a pool with the given replicas, earliest first, and when the next taint
// is due. It repeats the decision for future times, so that the notice and the scale-down cannot disagree.
func findRemovals(d Decision, replicas int32) (removals []ScaleDownNotice, nextNotice time.Time) {
	notices := d.Target.Notices()
	nextDecision := cmp.Or(d.Until(), d.in.Now)
	in := Input{State: d.State, Sources: d.in.Sources, Now: d.in.Now}
	in.State.Replicas = replicas
	for range closing.MaxTransitions {
		canShrinkLater := replicas > 0 && !in.Now.IsZero()
		if !canShrinkLater || notices[0].Start(in.Now).After(nextDecision) {
			break
		}
		then := decideLater(in)
		if then.Replicas < replicas {
			replicas = then.Replicas
			keys, next := notices.At(in.Now, d.in.Now)
			nextNotice = instants.Earliest(nextNotice, next)
			if len(keys) > 0 {
				removals = append(removals, ScaleDownNotice{Drain: in.Now, Remaining: replicas, Notices: keys})
			}
		}
		in = nextInput(then)
	}
	return removals, nextNotice
}

// DescribeNotice describes the shutdown notice that has begun, or returns "".
func (d Decision) DescribeNotice() string {
	var parts []string
	replicas := d.Replicas - d.UndrainedReplicas()
	for _, r := range d.Removals {
		parts = append(parts, fmt.Sprintf("the pool shrinks from %d to %d at %s", replicas, r.Remaining, r.Drain.UTC().Format(time.RFC3339)))
		replicas = r.Remaining
	}

	if d.isHeld() && !d.isOpening() {
		parts = append(parts, fmt.Sprintf("the autoscaler bounds are %s instead of %s", d.Size(), d.withoutHold().Size()))
	}
	if len(parts) == 0 {
		return ""
	}
	return "The shutdown notice has begun: " + strings.Join(parts, ", and ")
}

// WholeWindowWarning returns a warning if the notice of a schedule covers one of its own windows, or "".
func (d Decision) WholeWindowWarning() string {
	for _, s := range d.Target.Sources {
		if warning := s.Notices.WholeWindowWarning(d.Policy(), s.Plan(), d.Time()); warning != "" {
			return s.String() + ": " + warning
		}
	}
	return ""
}
