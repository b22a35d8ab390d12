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

package sequences

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// restTime returns the time after which the pool must have reached its size, and status must report any problem.
func restTime(grace time.Duration) time.Duration { return SettlingTime + grace + 21*time.Minute }

// history is what the checks know about the pool at one moment. It is derived only from what a user could observe.
type history struct {
	change
	wish wish

	// edited is the time of the last change to the schedules. disturbed is the time of the last action or transition.
	edited, disturbed time.Time
	// runningSince is the time since which the manager could act on the current schedules.
	runningSince time.Time
	// intended holds earlier setups that stayed unchanged for the settling time. The pool may follow them until the
	// latest edit has settled.
	intended []Setup
	// overridden marks the schedules whose override changed since the schedules last settled.
	overridden [slots]bool
	// hasCause is true if the pool has a reason to shrink. It lasts from a transition, override or edit until the pool is
	// at rest. An edit that only raises the size does not count.
	hasCause bool
	// predicted is the size that the last preview predicted. The next action or transition clears it.
	predicted string
	// warned is true if a Warning Event has reported missing Nodes since the pool last had all of them.
	warned bool
	// scaledByHand is true from manual scaling until a transition changes the scheduled size.
	// wasScaledByHand is its value before the action.
	scaledByHand, wasScaledByHand bool

	// The pool's own size is between ownMin and ownMax. raised is true if a peak may have added Machines to the pool.
	ownMin, ownMax int32
	ownBounds      Size
	raised         bool
	// mostWithoutPeaks is the most replicas that the pool has had for another reason than a peak. largestPeak is the
	// largest maximum of the peaks that have begun.
	mostWithoutPeaks, largestPeak int32

	removals

	// acted is the last time at which an action happened or the pool grew. openUntil holds, for each Machine, the last
	// time at which it had no notice.
	acted     time.Time
	openUntil map[types.UID]time.Time
	// replicasBeforePeak is the number of replicas at the last moment at which no schedule set or raised the size.
	replicasBeforePeak int32
	// wokeDuringNotice is true if the pool's replicas or maximum grew within the notice period before a scale-down, and
	// the pool had no surplus Node to notify until then.
	wokeDuringNotice bool
	// wakingNoticeEnd is the latest time at which the notice of a pool that grew in this way can end. The notice continues
	// if its schedule is removed and applied again.
	wakingNoticeEnd time.Time
}

// Check returns the first violation of a guarantee, with the steps that led to it.
func (trace Trace) Check() error {
	if err := trace.checkBasics(); err != nil {
		return err
	}
	first := trace[0]
	h := &history{change: change{now: first}, wish: first.wish(), openUntil: map[types.UID]time.Time{}}
	h.mostWithoutPeaks = first.Replicas
	h.removals = removals{drains: map[types.UID]drain{}, runningUntil: map[types.UID]time.Time{}}
	for i := 1; i < len(trace); i++ {
		next := trace[i]
		violation := removalsEnd(h, next.Now)
		if violation != "" {
			return fmt.Errorf("removals end: %s until %s, after these steps:\n%s", violation, next.Now.Format("Mon 15:04:05"), trace[:i])
		}
		atRest := !h.wish.frozen && next.Now.Sub(h.disturbed) >= restTime(h.longestGrace) && !h.now.disconnected
		if atRest {
			if err := h.check(atRestChecks); err != nil {
				return fmt.Errorf("%w until %s, after these steps:\n%s", err, next.Now.Format("Mon 15:04:05"), trace[:i])
			}
			h.rest()
		}
		h.advance(next, atRest)
		if err := h.check(stepChecks); err != nil {
			return fmt.Errorf("%w, after these steps:\n%s", err, trace[:i+1])
		}
		h.noteResult()
	}
	return nil
}

func (h *history) check(checks []check) error {
	for _, c := range checks {
		if violation := c.find(h); violation != "" {
			return fmt.Errorf("%s: %s", c.guarantee, violation)
		}
	}
	return nil
}

// rest is called when the pool is at rest. It forgets the changes that have taken effect. If no schedule sets or raises
// the size, it records the current size as the pool's own size.
func (h *history) rest() {
	if h.now.drainingNodes() > 0 { // The scale-down has not taken effect yet.
		return
	}
	h.hasCause = false
	h.longestGrace = h.now.longest().grace
	if h.wish.own && !h.wish.raised {
		if h.ownMin, h.ownMax, h.raised = h.now.Replicas, h.now.Replicas, false; !h.mayHoldMaximum() {
			h.ownBounds = h.now.Bounds
		}
	}
}

// advance records an action, but not yet its result.
func (h *history) advance(next Moment, wasAtRest bool) {
	previous := h.wish
	h.wasScaledByHand = h.scaledByHand
	h.before, h.now, h.wish = h.now, next, next.wish()
	if !previous.frozen && next.Now.Sub(h.runningSince) >= SettlingTime {
		h.intended, h.overridden = nil, [slots]bool{}
	}
	settled := h.isSettled()
	if settled && previous.runs && !previous.hibernates && !h.before.hasTakeOver() {
		h.replaceOwnSize(previous, wasAtRest)
	}
	edited := next.enabled() != h.before.enabled()
	if edited {
		if h.edited = next.Now; settled {
			h.intended = append(h.intended, h.before.Setup)
		}
	}
	if next.event == replacePool { // The replaced pool has no stored state, and its manifest sets its own size.
		edited = true
		h.ownMin = 0
		h.ownBounds = Size{}
		h.hadGrace = [slots]time.Duration{}
	}
	if edited || previous.frozen || next.event == restore {
		h.runningSince = next.Now
	}
	overridden := !edited && next.overrides != h.before.overrides
	transition := h.wish.active != previous.active || next.Text == "" && h.wish.frozen != previous.frozen
	for slot := range slots {
		h.overridden[slot] = h.overridden[slot] || overridden && next.overrides[slot] != h.before.overrides[slot]
	}
	onlyRaises := edited && next.event != replacePool && h.wish.allowsAsMuchAs(previous)
	h.hasCause = h.hasCause || !onlyRaises && (edited || overridden || transition)
	regularTransition := next.withoutBookings().wish().active != h.before.withoutBookings().wish().active
	if next.Text != "" || transition || regularTransition {
		h.disturbed, h.predicted = next.Now, next.predicted
	}
	h.raised = h.raised || h.wish.raised
	involvesBooking := h.now.isRaisedByBooking() || h.before.isRaisedByBooking()
	isStart := overridden && h.wish.allowsAsMuchAs(previous)
	switch {
	case next.scale.Set:
		if h.scaledByHand, h.ownMax = true, max(h.ownMax, next.scale.Min); h.wish.own || !wasAtRest {
			h.ownMin = min(h.ownMin, next.scale.Min)
		}
	case next.maximum.Set:
		h.scaledByHand = true
	case involvesBooking: // The pool returns to its manually set size after the Booking.
	case isStart: // A user's start is no transition, and removes no Machine.
	case wasAtRest && !edited && !h.wish.frozen && !h.wish.raised && !h.wish.own && (previous.own && !previous.raised || !previous.own && h.wish.size != previous.size):
		h.scaledByHand = false
	}
	h.noteManifest()
	h.trackRemovals(previous)
	h.trackNotices()
}

// replaceOwnSize notes that the pool has run in a window of a schedule with both sizes. It must return to that size.
func (h *history) replaceOwnSize(w wish, wasAtRest bool) {
	ran := min(w.withoutPeaks.Min, h.before.Replicas)
	if h.ownBounds.Set {
		ran = min(ran, h.ownBounds.Max)
	}

	h.ownMin = min(h.ownMin, ran)
	if wasAtRest {
		h.ownMin = ran
	}
}

func (h *history) isSettled() bool { return h.now.Now.Sub(h.edited) >= SettlingTime }

func (h *history) noteResult() {
	hasAllNodes := !h.now.lacksNodes() && h.now.cordonedNodes() == 0
	if hasAllNodes && h.now.isSeen() {
		h.warned = false
	}
	h.warned = h.warned || slices.Contains(h.now.Warnings, v1alpha1.NodeMissingReason)
	h.ownMax = max(h.ownMax, h.now.Replicas, h.now.Bounds.Min)
	h.largestPeak = max(h.largestPeak, h.wish.raisedTo)
	h.mostWithoutPeaks = max(h.mostWithoutPeaks, h.wish.withoutPeaks.Min, h.now.scale.Min, h.now.manifest.Min)
	if !h.raised || h.now.Replicas > h.largestPeak {
		h.mostWithoutPeaks = max(h.mostWithoutPeaks, h.now.Replicas)
	}
	h.trackDrains()
	if h.beganRemoval() && h.now.Replicas <= h.surelyWanted(h.wish) {
		h.tooLargeSince = time.Time{}
	}
}

// mayHideTransition reports whether the schedules, as they were before an unsettled edit, would have had a transition
// by now.
func (h *history) mayHideTransition() bool {
	return slices.ContainsFunc(h.intended, func(s Setup) bool { return !s.nextTransition().After(h.now.Now) })
}
