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
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// check looks for a violation of one guarantee in docs/guarantees.md. find describes the violation, or returns "".
type check struct {
	guarantee string
	find      func(*history) string
}

// stepChecks run after every action and timer. atRestChecks run when nothing has happened for restTime.
//
// Besides the exceptions in docs/guarantees.md, the checks of all sequence tests accept this behavior:
//
//   - No accidental removal: After a permission is revoked, the manager uses its cached objects until their watch has
//     ended, and for a few seconds more.
//   - Order does not matter: A pool can be too large until the change has settled, for example if a hibernation
//     schedule wakes it just before a schedule with both sizes arrives.
//   - Bookings only add: After scaling during booked time or while restored Bookings settle, or adding the first or
//     removing the last schedule with both sizes during a Booking, the two runs share only the scheduled minimum. The
//     same applies if an idle wait or the autoscaler depends on a Node that only one run has.
//   - Usable Nodes stay: A rollout, the provider of a MachinePool, and the delete-machine annotations of a user or
//     the autoscaler take precedence.
//   - Removals end: The grace period starts again after an invalid schedule, or if the manager missed a whole window.
//   - Sizes are not lost: A window of a schedule with both inside and outside replaces the own size of the pool,
//     unless the pool has takeOver or a hibernation schedule.
//   - Gates need evidence: Aether's taint has no deadline. A Node stays gated while the manager cannot read its Ready
//     Pods again.
//   - It converges: Users and the autoscaler can scale a pool between transitions. A drained Machine waits for a
//     blocked one that Cluster API could delete in its place.
//   - Status is true: If a pool has only the ClusterClass variable, only a metric and an alert report its missing
//     Nodes.
//   - A closing never costs the next window: An edit that opens a window can cancel a drain only after it has
//     settled.
//   - The preview is true: Without a cluster, machine-hours include only the schedules in the given files.
var (
	stepChecks = []check{
		{"no accidental removal", noAccidentalRemoval},
		{"Bookings only add", bookingsOnlyAdd},
		{"Bookings only add", bookingsRestoreTheMinimum},
		{"work is protected", workIsProtected},
		{"work is protected", removedNodesHadNotice},
		{"evictions need a due closing", noEvictionForACancelledDrain},
		{"no accidental removal", controlPlanesAreLeftAlone},
		{"sizes are not lost", noOutdatedSize},
		{"taints have one owner", pausedNodesKeepWorking},
		{"it converges", toolsDoNotResize},
		{"it converges", transitionsDoNotWait},
		{"it converges", validSchedulesStillAdd},
	}
	atRestChecks = []check{
		{"sizes are not lost", sizesAreNotLost},
		{"sizes are not lost", hibernationOnlyLowers},
		{"it converges", itConverges},
		{"taints have one owner", noticesHaveACause},
		{"status is true", statusIsTrue},
		{"the preview is true", previewIsTrue},
	}
)

// surelyWanted returns the replicas below which the manager must not shrink the pool. A hibernating pool may go below
// its ceiling after a peak ends, or after a tool lowers its own size.
func (h *history) surelyWanted(w wish) int32 {
	if w.ceiling.Set && (h.raised || h.now.takeOver) {
		return max(w.raisedTo, min(h.ownMin, w.ceiling.Max))
	}
	return w.size.Max
}

// allows reports whether a wish lets the manager shrink the pool to the given replicas.
func (h *history) allows(w wish, replicas int32) bool {
	return w.scheduled && replicas >= h.surelyWanted(w) && (!w.own || h.raised && replicas >= h.ownMin)
}

func noAccidentalRemoval(h *history) string {
	from, to := h.startingReplicas(), h.remaining()
	lost := len(slices.DeleteFunc(h.removed(), func(m machine) bool { return m.outdated || h.now.event == rollOut }))
	wasIntended := slices.ContainsFunc(h.intended, func(s Setup) bool {
		s.bookings = h.now.bookings
		if s.Now = h.now.Now; h.allows(s.wish(), to) {
			return true
		}
		s.overrides = h.now.overrides
		for slot, overridden := range h.overridden { // An override makes the edits of its own schedule apply without settling.
			if overridden {
				s.schedules[slot] = h.now.enabled()[slot]
				s.schedules[slot].shared = false
			}
		}
		return h.allows(s.wish(), to)
	})
	switch {
	case lost > max(len(h.before.running())-int(min(from, to)), 0):
		return "a Machine was replaced"
	case to >= from:
		return ""
	case h.wish.own && !h.allows(h.wish, to):
		return "the pool shrank when it returned to its own size"
	case !h.allows(h.wish, to):
		return "the pool shrank below its scheduled size"
	case !h.hasCause:
		return "the pool shrank without a transition, an override or an edit that lowers its size"
	case h.before.Scheduled == sizing.GracePeriodReason && h.now.Text == "" && !h.mayHideTransition(): // A timer ended a grace period that the unsettled edits did not affect.
		return ""
	case len(h.chosen()) == 0 && h.before.drainingNodes() > 0 && !h.mayHideTransition(): // The same applies to the end of a drain.
		return ""
	case !h.isSettled() && !wasIntended:
		return "the pool shrank before its schedules had settled"
	}
	return ""
}

// controlPlanesAreLeftAlone checks that the Nodes of a control plane get no shutdown taint. noAccidentalRemoval checks
// its replicas, as for any pool without a schedule.
func controlPlanesAreLeftAlone(h *history) string {
	tainted := h.now.NotifiedNodes > h.before.NotifiedNodes || h.now.ClosedNodes > h.before.ClosedNodes+h.before.NotifiedNodes
	if h.now.controlPlane && tainted {
		return "a Node of a control plane got a shutdown taint"
	}
	return ""
}

func workIsProtected(h *history) string {
	if h.now.freezesNodes() && (h.before.ClosedNodes != h.now.ClosedNodes || h.before.NotifiedNodes != h.now.NotifiedNodes) {
		return "a pause changed which Nodes accept Pods"
	}
	return cmp.Or(drainsAreNotCutShort(h), busyNodesHadTheirGracePeriod(h))
}

func pausedNodesKeepWorking(h *history) string {
	onlyHolds := h.now.isPaused() && !h.now.freezesNodes() && !h.now.controlPlane
	if onlyHolds && h.now.ClosedNodes+h.now.NotifiedNodes > 0 {
		return "a Node keeps the taint of a shutdown that the command pause has cancelled"
	}
	return ""
}

func noOutdatedSize(h *history) string {
	allowed := max(h.ownMax, h.wish.size.Min, h.ownBounds.Min)
	if !h.wish.scheduled { // The pool keeps the replicas of a running peak, but does not return to them.
		withoutPeaks := max(h.mostWithoutPeaks, h.startingReplicas(), h.now.scale.Min, h.now.manifest.Min, h.ownBounds.Min)
		allowed = min(allowed, withoutPeaks)
	}
	if h.now.controlPlane { // A control plane that was scaled down returns to its inside size.
		for _, one := range h.now.schedules {
			allowed = max(allowed, one.inside.Min)
		}
	}
	if h.now.Replicas > allowed {
		return "the pool grew to a size that is neither scheduled nor its own"
	}
	return ""
}

func transitionsDoNotWait(h *history) string {
	hasGrace := h.now.longest().grace > 0 || h.now.Scheduled == sizing.GracePeriodReason
	switch {
	case h.wish.frozen || h.scaledByHand || h.now.event == failScaleDowns:
	case !h.wish.explicit && slices.ContainsFunc(h.intended, func(s Setup) bool { return s.wish().explicit }):
	case h.now.Replicas < h.wish.size.Min:
		return "growth waits"
	case !h.wish.own && !h.raised && !hasGrace && h.now.Replicas > h.wish.size.Max && h.now.Now.Sub(h.runningSince) >= SettlingTime:
		return "a scale-down waits although the schedules have settled"
	}
	return ""
}

func validSchedulesStillAdd(h *history) string {
	valid := h.now.Setup
	for slot, one := range valid.enabled() {
		if one.hours == (hours{}) {
			valid.schedules[slot] = spec{}
		}
	}
	w := valid.wish()
	if w.explicit && !w.frozen && !h.scaledByHand && h.now.Replicas < w.size.Min {
		return "an invalid schedule keeps the pool from growing"
	}
	return ""
}

func sizesAreNotLost(h *history) string {
	switch {
	case !h.wish.own:
	case h.now.takeOver && h.wish.raised && h.scaledByHand: // A size that a tool applies takes effect only when the peak ends.
	case h.now.Replicas < h.ownMin:
		return fmt.Sprintf("the pool has not returned to its own size of %d", h.ownMin)
	case h.ownBounds.Set && !h.mayHoldMaximum() && h.now.drainingNodes() == 0 && h.now.Bounds.Max < h.ownBounds.Max:
		return "the pool has not returned to its own bounds of " + h.ownBounds.String()
	}
	return ""
}

func itConverges(h *history) string {
	size := h.wish.size
	switch {
	case h.now.ClosedNodes > h.blockedDrains():
		return "a Node stays closed"
	case h.wish.own || h.scaledByHand:
	case h.now.drainingNodes() > 0 && h.now.Bounds.Max > h.now.Replicas:
		return "the autoscaler can replace the Nodes that are being drained"
	case h.now.Replicas < size.Min, h.now.keptReplicas() > size.Max && !h.wish.raised:
		return "the pool does not have its scheduled size of " + size.String()
	case h.wish.ceiling.Set, h.now.drainingNodes() > 0: // The bounds hold the autoscaler during a drain.
	case size.Bounds && h.now.Bounds != size && !h.mayHoldMaximum() && !h.wish.raised:
		return "the pool does not have its scheduled bounds of " + size.String()
	}
	return ""
}

// blockedDrains returns how many of the manager's drains wait for a Pod or a volume, or for a waiting Machine that Cluster
// API could delete in their place. That is a marked one with an earlier name, or any during a rollout.
func (h *history) blockedDrains() (count int32) {
	waits := func(m machine) bool { return m.draining && (h.now.isBlocked(m) || m.detaching) }
	rollsOut := slices.ContainsFunc(h.now.machines, func(m machine) bool { return m.outdated })
	isHeld := rollsOut && slices.ContainsFunc(h.now.machines, waits)
	for _, m := range h.now.machines { // The order is that of the names.
		if waits(m) || m.draining && isHeld {
			count++
		}
		isHeld = isHeld || waits(m) && m.markedByOthers
	}
	return count
}

// fewestWhileHibernating returns the fewest Nodes that a hibernating pool may have, or zero for any other pool.
func (h *history) fewestWhileHibernating() int32 {
	fewest := min(h.ownMin, h.wish.ceiling.Min)
	if h.ownBounds.Set {
		return min(fewest, h.ownBounds.Min)
	}
	return fewest
}

// hibernationOnlyLowers checks that hibernation takes a pool no lower than its own size or its ceiling, and never
// raises its bounds. noOutdatedSize checks that the replicas do not grow.
func hibernationOnlyLowers(h *history) string {
	ceiling := h.wish.ceiling
	switch {
	case !ceiling.Set, h.scaledByHand, h.wish.raised:
	case h.now.keptReplicas() < h.fewestWhileHibernating():
		return "the pool is below both its own size and its outside size"
	case h.now.drainingNodes() > 0: // itConverges checks that the bounds hold the autoscaler.
	case h.now.Bounds.Max > ceiling.Max:
		return "the autoscaler can exceed the outside size of " + ceiling.String()
	case h.ownBounds.Set && h.now.Bounds.Min > h.ownBounds.Min && !h.mayHoldMaximum():
		return "hibernation raised the minimum of the bounds " + h.ownBounds.String()
	}
	return ""
}

func statusIsTrue(h *history) string {
	enabled := h.now.enabled()
	stuck := slices.ContainsFunc(h.now.machines, func(m machine) bool {
		_, bySchedule := h.drains[m.uid]
		return m.draining || m.terminating && (bySchedule || h.now.Replicas == 0)
	})
	for slot, ready := range h.now.Ready {
		hibernationIsActive := h.wish.own && h.wish.active[slot] && !enabled[slot].inside.Set
		hasNoNode := h.now.keptReplicas() > 0 && h.now.ReadyNodes == 0
		tooFew := h.now.ReadyNodes < max(h.wish.size.Min, h.fewestWhileHibernating()) || hibernationIsActive && hasNoNode && !h.now.Bounds.Set
		isScaledDown := h.scaledByHand && h.now.ReadyNodes >= h.now.keptReplicas() && ready == "False/"+v1alpha1.PoolScaledByOthersReason
		usable := h.now.ReadyNodes - h.now.cordonedNodes()
		healthy := usable == h.now.keptReplicas() && h.now.Replicas >= h.now.Bounds.Min
		switch {
		case enabled[slot].hours == hours{}, stuck && ready == "False/"+v1alpha1.HostNotDeletedReason:
		case tooFew && isScaledDown:
		case tooFew:
			if ready != "False/"+v1alpha1.NodeMissingReason || !h.warned {
				return "Nodes are missing without a Warning, and Ready is " + ready
			}
		case usable < h.wish.size.Min && strings.HasPrefix(ready, "True/"):
			return "wanted Nodes are cordoned, but Ready is " + ready
		case !h.wish.own && h.now.Replicas > h.wish.size.Max && ready == "True/"+v1alpha1.PoolAtSizeReason:
			return "the pool is larger than scheduled, but Ready is " + ready
		case h.scaledByHand && h.now.Replicas < h.wish.ceiling.Min: // A user may have scaled the pool below its hibernation size.
		case healthy && !h.wish.raised && !strings.HasPrefix(ready, "True/"):
			return "the pool has its Nodes, but Ready is " + ready
		}
	}
	return ""
}

func previewIsTrue(h *history) string {
	if h.predicted != "" && h.predicted != h.now.size() && !h.mayHoldMaximum() && h.now.drainingNodes() == 0 {
		return "the pool does not have the predicted size of " + h.predicted
	}
	return ""
}
