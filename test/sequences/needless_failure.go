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

	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// nodeDeadline is the documented time after which a missing Node is overdue.
const nodeDeadline = 20 * time.Minute

// noNeedlessFailure checks that each failure in the status has a cause since the pool's last successful start (see
// isGoodStart). DrainTimedOut needs a killed Pod or a skipped drain, and VolumeDetachTimedOut an attached volume.
// LastWindowFailed needs a window that may have ended without enough Nodes. It is the converse of [noSilentLoss].
func noNeedlessFailure(trace Trace) error {
	// causes holds the reasons for which the model has had a loss since the last good start.
	causes := map[string]bool{}
	var shortSince time.Time
	// established holds the Machines whose start has ended. The cordon of their Nodes is maintenance.
	var established []types.UID
	for i := 1; i < len(trace); i++ {
		c := change{trace[i-1], trace[i]}
		if c.isGoodStart(established) {
			clear(causes)
		}
		if c.now.killedPod || c.now.leftPodWithVolume || c.skippedDrain() {
			causes[v1alpha1.DrainTimedOutReason] = true
		}
		if c.now.leftVolume {
			causes[v1alpha1.VolumeDetachTimedOutReason] = true
		}
		isOverdue := !shortSince.IsZero() && c.now.Now.Sub(shortSince) >= nodeDeadline
		if isOverdue && c.mayEndWindow() || c.missedWindow() {
			causes[v1alpha1.LastWindowFailedReason] = true
		}
		switch {
		case c.now.lacksNodes(), !c.now.isMaintenance(established):
			shortSince = cmp.Or(shortSince, c.now.Now)
		case c.now.isSeen():
			shortSince = time.Time{}
			established = c.now.running()
		}
		for slot, reason := range c.now.failures {
			isCurrent := !c.now.ManagerDown && !c.now.statusLags
			if isCurrent && reason != "" && !causes[reason] {
				return fmt.Errorf("no needless failure: %s has stored %s without such a loss since the last good start, after these steps:\n%s",
					slotNames[slot], reason, trace[:i+1])
			}
		}
	}
	return nil
}

// isGoodStart reports whether a new Machine brought the pool to all the Ready Nodes that it needs, while the manager
// was updating the status.
func (c change) isGoodStart(established []types.UID) bool {
	needed := c.now.neededNodes()
	completes := c.before.ReadyNodes < needed && c.now.ReadyNodes >= max(needed, c.now.Replicas) && c.now.isMaintenance(established)
	hasNewMachine := slices.ContainsFunc(c.now.running(), func(uid types.UID) bool { return !slices.Contains(c.before.running(), uid) })
	return c.before.isSeen() && c.now.isSeen() && completes && hasNewMachine
}

// isMaintenance reports whether each cordoned Node belongs to one of the established Machines.
func (m Moment) isMaintenance(established []types.UID) bool {
	return !slices.ContainsFunc(m.machines, func(one machine) bool {
		return one.cordoned && !one.terminating && !slices.Contains(established, one.uid)
	})
}

// isSeen reports whether the status reflects the pool at this moment.
func (m Moment) isSeen() bool { return !m.wish().frozen && !m.statusLags }

// skippedDrain reports whether the pool shrank while a Machine had a host but no nodeRef. Cluster API cannot drain the
// Node of such a Machine.
func (c change) skippedDrain() bool {
	return c.shrank() && slices.ContainsFunc(c.before.machines, func(m machine) bool { return m.unknownNode })
}

// mayEndWindow reports whether the schedules or a user may have asked for fewer Nodes. The checks do not know the pool's
// own size, so any change from or to that size counts. An opening window and a pause do not.
func (c change) mayEndWindow() bool {
	before, now := c.before.wish(), c.now.wish()
	isLowered := now.size.Min < before.size.Min || now.size.Max < before.size.Max
	changesKind := now.own != before.own || now.ceiling != before.ceiling || now.scheduled != before.scheduled
	hasShrunk := c.now.Replicas < c.before.Replicas || c.now.Bounds.Min < c.before.Bounds.Min
	return isLowered || changesKind || hasShrunk
}

// missedWindow reports whether a window may have ended while the manager was down and the pool lacked Nodes. Such a
// window counts as failed even if it was shorter than nodeDeadline.
func (c change) missedWindow() bool {
	return c.before.ManagerDown && c.before.lacksNodes() && c.mayEndWindow()
}

// lacksNodes reports whether the pool has fewer usable Nodes than its replicas, bounds or schedules ask for. It is also
// true if the manager cannot wake the pool, because the checks do not know the pool's own size.
func (m Moment) lacksNodes() bool {
	w := m.wish()
	return m.ReadyNodes < max(m.keptReplicas(), m.Bounds.Min-m.drainingNodes(), w.size.Min, w.ceiling.Min) || w.own && w.frozen
}
