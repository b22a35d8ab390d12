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
	"time"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// overdueAfter is the documented deadline of a Node, plus the time for which the model lets the status lag.
const overdueAfter = 25 * time.Minute

// noSilentLoss checks that status reports a loss with its reason until the next usable Node. A loss is a window that ended
// with overdue Nodes, a volume that was still attached, or a Pod that a scheduled removal stopped without an eviction.
// The exceptions are those under "Losses that status does not show" in docs/guarantees.md.
func noSilentLoss(trace Trace) error {
	var witnesses [variableSlot]witness
	var changed time.Time
	var isUndated bool
	for i := 1; i < len(trace); i++ {
		before, now := trace[i-1], trace[i]
		if before.isChange() {
			changed = before.Now
		}
		if !before.ManagerDown {
			isUndated = now.Now.Sub(changed) <= SettlingTime || before.hasUndatedShortfall()
		}
		for slot := range witnesses {
			w := &witnesses[slot]
			w.watch(before, now, slot, isUndated)
			if now.ManagerDown || now.statusLags || w.loss == (loss{}) {
				continue
			}
			if w.loss.reason == v1alpha1.DrainTimedOutReason && now.awaitsVolume() { // The pool's drains are judged when that wait ends.
				continue
			}
			w.wasReported = w.wasReported || !now.isSuspended()
			violation := w.compare(now.verdicts[slot], now.failures[slot])
			if violation != "" {
				return fmt.Errorf("no silent loss: %s, but %s %s, after these steps:\n%s", w.loss.text, slotNames[slot], violation, trace[:i+1])
			}
		}
	}
	return nil
}

// compare describes how the verdict or the stored failure fails to report the loss, or returns "". DrainTimedOut ranks
// lowest, and another failure can replace it; [noNeedlessFailure] checks that this one has really happened. A current
// problem may replace any failure in the verdict.
func (w *witness) compare(verdict v1alpha1.Verdict, stored string) string {
	switch {
	case verdict.Severity == v1alpha1.SeverityOK:
		return "is OK"
	case !w.wasReported: // A pause froze the status before the loss was stored.
		return ""
	case w.loss.mayContinue && verdict.Severity == v1alpha1.SeverityProblem:
		return ""
	case stored == "", stored == v1alpha1.DrainTimedOutReason && stored != w.loss.reason:
		return fmt.Sprintf("has stored the failure %q", stored)
	case verdict.Reason != stored && verdict.Severity != v1alpha1.SeverityProblem && verdict.Severity != v1alpha1.SeverityUnknown:
		return "has the reason " + verdict.Reason
	}
	return ""
}

type loss struct {
	// reason is the reason that status must report.
	reason, text string
	// mayContinue is true if the pool may still need the missing Nodes, or may need them again before its next status
	// update.
	mayContinue bool
}

// witness records the losses that actually happened to the pool during the life of one ScheduledPool.
type witness struct {
	// loss is the latest loss since a Node last became usable. unseenLoss is a loss during the manager's current outage.
	loss, unseenLoss loss
	// wasReported is true if the manager has had the chance to store the loss.
	wasReported bool
	// shortSince is the time since which Nodes have been missing, or zero.
	shortSince time.Time
	// isBlind is true if the manager cannot detect a loss after its current outage. That is the case if the outage began
	// while the pool was changing, or if something changed during the outage.
	isBlind bool
}

// watch records the losses between two moments. isUndated is true if the pool and its Machines have no timestamp from
// which the manager could tell, after its outage, when the Nodes went missing.
func (w *witness) watch(before, now Moment, slot int, isUndated bool) {
	isRestored := now.event == restore || now.event == dropStatus
	if isRestored || !now.enabled()[slot].exists() {
		*w = witness{isBlind: now.ManagerDown}
		return
	}
	isOverdue := !w.shortSince.IsZero() && now.Now.Sub(w.shortSince) >= overdueAfter
	w.watchOutage(before, now, isOverdue, isUndated)
	at := now.Now.Format("Mon 15:04:05")
	mayContinue := now.mayStillNeed(before.awaitedNodes()) || now.statusLags && !now.ManagerDown
	switch {
	case now.hasGainedNodeSince(before):
		*w = witness{isBlind: w.isBlind}
	case now.endedVolumeWait:
		w.loss = loss{reason: v1alpha1.VolumeDetachTimedOutReason, text: "a host was deleted with its volume at " + at}
	case now.killedPod:
		w.loss = cmp.Or(w.loss, loss{reason: v1alpha1.DrainTimedOutReason, text: "a Pod was stopped without an eviction at " + at})
	case now.isLoweredToItsNodesSince(before):
		if w.loss.reason == v1alpha1.LastWindowFailedReason && now.hasNodesForEveryWindow() {
			w.loss = loss{}
		}
	case !isOverdue, now.neededNodes() >= before.awaitedNodes(), now.isSuspended():
	case now.ManagerDown:
		w.unseenLoss = loss{v1alpha1.LastWindowFailedReason, "the manager missed the end of a window with overdue Nodes at " + at, mayContinue}
	default:
		w.loss = loss{v1alpha1.LastWindowFailedReason, "a window ended with overdue Nodes at " + at, mayContinue}
		w.wasReported = false
	}
	switch {
	case now.ReadyNodes >= now.awaitedNodes(), now.isSuspended():
		w.shortSince = time.Time{}
	case w.shortSince.IsZero():
		w.shortSince = now.Now
	}
}

func (w *witness) watchOutage(before, now Moment, isOverdue, isUndated bool) {
	switch {
	case now.ManagerDown && !before.ManagerDown:
		isStarting := before.ReadyNodes < max(before.Replicas, before.neededNodes()) && !isOverdue
		w.isBlind = isStarting && isUndated || before.statusLags
	case now.ManagerDown:
		w.isBlind = w.isBlind || now.isChange() || now.event == failNode && isUndated
	case before.ManagerDown:
		if !w.isBlind && w.unseenLoss != (loss{}) {
			w.loss = w.unseenLoss
			w.wasReported = false
		}
		*w = witness{loss: w.loss, wasReported: w.wasReported}
	}
}

// isLoweredToItsNodesSince reports whether a user has repaired a shortage by editing the schedules. While a window needs
// more Nodes than the pool has, an edit that opens or closes a window is no repair.
func (m Moment) isLoweredToItsNodesSince(before Moment) bool {
	if m.enabled() == before.enabled() {
		return false
	}
	if m.hasNodesForEveryWindow() {
		return true
	}

	before.Now = m.Now
	keepsWindows := m.wish().active == before.wish().active
	return keepsWindows && before.lacksNodes() && m.ReadyNodes >= m.neededNodes()
}

// hasNodesForEveryWindow reports whether the pool has a Node, and no enabled schedule ever specifies a higher minimum.
func (m Moment) hasNodesForEveryWindow() bool {
	largest := int32(1)
	for _, one := range m.enabled() {
		if one.inside.Set { // The outside size of a hibernation schedule is only a ceiling.
			largest = max(largest, one.inside.Min, one.outside.Min)
		}
	}
	return m.ReadyNodes >= largest
}

func (m Moment) awaitsVolume() bool {
	return slices.ContainsFunc(m.machines, func(one machine) bool { return one.detaching })
}

func (m Moment) isChange() bool { return m.Text != "" && m.event != failNode }

// hasUndatedShortfall reports whether Nodes are missing because of a gate or manual scaling, which leave no timestamp.
func (m Moment) hasUndatedShortfall() bool {
	return m.Replicas < m.neededNodes() || slices.ContainsFunc(m.machines, func(one machine) bool { return one.gated })
}

// neededNodes returns the minimum that the schedules specify. A pool that runs with its own size needs at least one
// Node, unless it is empty or about to be scaled down.
func (m Moment) neededNodes() int32 {
	w := m.wish()
	if w.own && w.scheduled && m.Scheduled != sizing.GracePeriodReason {
		return max(w.size.Min, min(m.Replicas, 1))
	}
	return w.size.Min
}

// awaitedNodes is like neededNodes without the Nodes that a user has removed. Only a user keeps the replicas below the
// needed Nodes while the manager can scale the pool.
func (m Moment) awaitedNodes() int32 {
	if m.wish().frozen {
		return m.neededNodes()
	}
	return min(m.neededNodes(), m.Replicas)
}

// mayStillNeed reports whether the pool may need the given number of Nodes although its schedules specify a lower
// minimum. That is the case if it has its own size, or if it still runs and the number is at most one.
func (m Moment) mayStillNeed(nodes int32) bool {
	w := m.wish()
	return w.own || nodes <= min(m.Replicas, w.size.Max, 1)
}

// isSuspended reports whether scaling is paused or a schedule cannot be evaluated. It ignores whether the manager is
// down.
func (m Moment) isSuspended() bool {
	m.ManagerDown = false
	return m.wish().frozen
}

func (m Moment) hasGainedNodeSince(before Moment) bool {
	return m.ReadyNodes > before.ReadyNodes || slices.ContainsFunc(m.machines, func(one machine) bool {
		return one.ready && !one.terminating && !slices.Contains(before.running(), one.uid)
	})
}
