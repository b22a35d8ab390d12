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
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// removals is the part of the history that tracks the grace periods and drains of a pool.
type removals struct {
	// tooLargeSince is the time since which the pool has had more replicas than its schedules want. hadGrace holds the
	// shortest grace period that each schedule has had since then. It is kept if the schedule is removed.
	tooLargeSince time.Time
	hadGrace      [slots]time.Duration
	// longestGrace is the longest grace period of any schedule since the pool was at rest.
	longestGrace time.Duration
	// replicas[n] describes the replica that a scale-down to n removes.
	replicas [12]replica
	// drains has an entry for each Machine that a schedule removed, or that was terminating at a scale-down to zero.
	drains map[types.UID]drain
	// runningUntil holds the last time at which each Machine was kept. For any other, that is when its removal began.
	runningUntil map[types.UID]time.Time
	// disconnectedAt is the last time at which Cluster API could not look up Nodes.
	disconnectedAt time.Time
}

type replica struct {
	// maybeWanted is the last time at which any schedule may have wanted the replica.
	maybeWanted time.Time
	// wanted is the last time at which settled schedules wanted the replica. drainTimeout is the longest drain timeout of
	// those schedules.
	wanted       time.Time
	drainTimeout time.Duration
}

// drain holds the start of a drain, and the shortest and longest timeout that the checks accept for it.
type drain struct {
	start           time.Time
	atLeast, atMost time.Duration
}

const forever = 1000 * time.Hour

func (h *history) trackRemovals(previous wish) {
	h.longestGrace = max(h.longestGrace, h.now.longest().grace)
	for _, m := range h.before.machines {
		if m.isKept() {
			h.runningUntil[m.uid] = h.now.Now
		}
	}
	if h.before.disconnected {
		h.disconnectedAt = h.now.Now
	}
	for i := range h.replicas {
		r := &h.replicas[i]
		wasWanted := h.surelyWanted(previous) > int32(i)
		if previous.size.Max > int32(i) || previous.own || h.wasScaledByHand {
			r.maybeWanted = h.now.Now
		}
		if wasWanted && h.isUndisturbedSince(h.now.Now) {
			r.wanted = h.now.Now
			r.drainTimeout = h.before.drainTimeoutAbove(int32(i), previous)
		}
	}
	h.trackGracePeriod(previous)
}

// isUndisturbedSince reports whether the manager has been acting on the same, settled schedules since the given time.
func (h *history) isUndisturbedSince(t time.Time) bool { return t.Sub(h.runningSince) > SettlingTime }

// drainTimeoutAbove returns the longest drain timeout of the active schedules that ask for more than the given replicas.
func (s Setup) drainTimeoutAbove(replicas int32, w wish) (longest time.Duration) {
	for slot, one := range s.enabled() {
		if w.active[slot] && one.inside.Max > replicas {
			longest = max(longest, cmp.Or(one.drain, forever))
		}
	}
	return longest
}

func (h *history) trackGracePeriod(previous wish) {
	wasAwake := previous.own && h.before.Scheduled != sizing.GracePeriodReason && h.isUndisturbedSince(h.now.Now)
	if wasAwake && !h.wish.own { // Waking ended the earlier scale-down, so deleted schedules no longer add a grace period.
		h.tooLargeSince = time.Time{}
	}
	tooLarge := h.startingReplicas() > h.surelyWanted(h.wish) && (!h.wish.own || h.raised)
	switch {
	case tooLarge && h.tooLargeSince.IsZero():
		h.tooLargeSince = h.now.Now
		for slot, s := range h.before.enabled() {
			h.hadGrace[slot] = s.grace
		}
		if previous.frozen || h.wish.own {
			h.hadGrace = [slots]time.Duration{}
		}
	case !tooLarge && len(h.intended) == 0 && !h.wish.frozen && !h.now.scale.Set:
		h.tooLargeSince = time.Time{}
	}
	for slot, s := range h.now.enabled() {
		if h.isSettled() && (s.exists() || h.scaledByHand) { // A shorter grace period applies once the edit has settled.
			h.hadGrace[slot] = min(h.hadGrace[slot], s.grace)
		}
	}
}

// trackDrains records the drains that have begun, and forgets the cancelled ones.
func (h *history) trackDrains() {
	h.trackEditedTimeouts()
	for _, m := range h.now.machines {
		d, bySchedule := h.drains[m.uid]
		switch {
		case m.isKept():
			delete(h.drains, m.uid)
		case bySchedule && m.terminating && h.before.machine(m.uid).draining: // Cluster API times its own drain.
			d.start = h.now.Now
			h.drains[m.uid] = d
		}
	}
	if !h.beganRemoval() {
		return
	}

	for _, m := range h.chosen() {
		h.drains[m.uid] = h.newDrain()
	}
	for _, m := range h.now.machines {
		if m.terminating && h.before.machine(m.uid).uid == "" { // A rollout created it just before the scale-down.
			h.drains[m.uid] = h.newDrain()
			h.runningUntil[m.uid] = h.now.Now
		}
	}
	if h.shrankToZero() {
		h.limitAllDrains()
	}
}

// trackEditedTimeouts records that a shorter timeout also applies to the running drains.
func (h *history) trackEditedTimeouts() {
	for slot, after := range h.now.enabled() {
		before := h.before.enabled()[slot]
		isEdited := before.exists() && after.drain > 0 && after.drain != before.drain
		if !isEdited {
			continue
		}

		for uid, d := range h.drains {
			d.atLeast = min(d.atLeast, after.drain)
			h.drains[uid] = d
		}
	}
}

// newDrain describes the drain of a Machine that the schedule has just removed.
func (h *history) newDrain() drain {
	d := drain{start: h.now.Now, atLeast: drainTimeout, atMost: forever}
	r := h.replicas[h.now.keptReplicas()]
	if !h.isUndisturbedSince(h.tooLargeSince) || h.now.scale.Set {
		return d
	}
	d.atMost = 0
	for _, one := range h.now.enabled() {
		if one.exists() {
			d.atMost = max(d.atMost, cmp.Or(one.drain, forever))
		}
	}
	if h.now.keptReplicas() > 0 && !r.wanted.Before(h.tooLargeSince) {
		d.atLeast = max(d.atLeast, r.drainTimeout)
	}
	return d
}

// limitAllDrains records that the drain timeout of a scale-down to zero also applies to Machines whose removal had already
// begun.
func (h *history) limitAllDrains() {
	for _, m := range h.before.machines {
		if m.isKept() || m.terminating && h.now.Replicas > 0 {
			continue
		}
		d := h.newDrain()
		_, bySchedule := h.drains[m.uid]
		if bySchedule { // The Machine may keep the timeout of an earlier scale-down.
			d.atMost = max(d.atMost, longDrainTimeout)
		}
		h.drains[m.uid] = d
	}
}

func (h *history) shrankToZero() bool { return h.beganRemoval() && h.now.keptReplicas() == 0 }

// isBlocked reports whether a disruption budget protects a Pod on the Node of a Machine.
func (s Setup) isBlocked(m machine) bool {
	hasHost := m.ready || m.failed || m.unknownNode
	return hasHost && !m.evicted && (s.drainsBlocked || m.protected)
}

func busyNodesHadTheirGracePeriod(h *history) string {
	wereBusy := h.now.Busy && h.now.event != finishPod && h.now.event != rollOut && h.before.ReadyNodes+h.before.drainingNodes() >= h.startingReplicas()
	if !h.beganRemoval() || h.now.scale.Set || !wereBusy {
		return ""
	}
	grace := max(slices.Max(h.hadGrace[:]), h.now.longest().grace)
	busy := slices.DeleteFunc(h.chosen(), func(m machine) bool { return m.idle })
	reopened := slices.DeleteFunc(slices.Clone(h.before.machines), func(m machine) bool { return !m.draining || !h.now.machine(m.uid).isKept() })
	lowest := max(int(h.startingReplicas()-h.before.drainingNodes())+len(reopened)-len(busy), 0)
	had := min(h.now.Now.Sub(h.tooLargeSince), h.now.Now.Sub(h.replicas[lowest].wanted))
	if len(busy) > 0 && had < grace {
		return "a busy Machine was removed before the end of its grace period"
	}
	return ""
}

func drainsAreNotCutShort(h *history) string {
	for _, m := range h.before.machines {
		gone := !slices.ContainsFunc(h.now.machines, func(other machine) bool { return other.uid == m.uid && !other.detaching })
		if !gone || m.detaching || h.now.event == dropStatus {
			continue
		}
		if m.unknownNode && h.now.disconnected && h.shrank() && !m.draining && !h.now.askedForEviction {
			return "a restored Machine was deleted without a drain"
		}
		d, bySchedule := h.drains[m.uid]
		if !h.isUndisturbedSince(d.start) || h.shrankToZero() {
			d.atLeast = drainTimeout
		}
		mayEnd := bySchedule || h.shrankToZero()
		isUnlinked := m.unknownNode && (h.now.scale.Set || m.outdated || h.now.event == rollOut) // Cluster API skips its own drain.
		blocked := h.now.isBlocked(m) && !isUnlinked
		if blocked && (!mayEnd || h.now.Now.Sub(h.runningUntil[m.uid]) < d.atLeast) {
			return "a drain was ended early, or for a Machine that the schedule did not remove"
		}
	}
	return ""
}

// removalsEnd checks that no drain or grace period has outlasted its timeout by the given time. It runs before the next
// action, which could otherwise trigger a reconcile and hide a lost timer.
func removalsEnd(h *history, until time.Time) string {
	if h.wish.frozen || h.now.disconnected {
		return ""
	}
	for _, m := range h.now.machines {
		d, bySchedule := h.drains[m.uid]
		rollsOut := m.outdated && h.now.Replicas > 0
		isDraining := bySchedule && !m.detaching
		if !isDraining || rollsOut || !h.isUndisturbedSince(d.start) {
			continue
		}
		if until.Sub(d.start) > d.atMost {
			return "a drain outlasts its timeout"
		}
		if until.Sub(d.start) > longDrainTimeout+time.Hour && slices.Contains(h.now.Ready[:], "True/"+v1alpha1.PoolAtSizeReason) {
			return "status does not report a drain that never ends"
		}
	}
	if h.wish.own || h.scaledByHand || h.now.keptReplicas() <= h.wish.size.Max {
		return ""
	}
	causes := []time.Time{h.replicas[h.now.keptReplicas()-1].maybeWanted, h.runningSince.Add(SettlingTime), h.disconnectedAt}
	if until.Sub(slices.MaxFunc(causes, time.Time.Compare)) > h.longestGrace {
		return "a surplus Machine outlasts its grace period"
	}
	return ""
}
