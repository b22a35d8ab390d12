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
	"strconv"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// The basic checks compare only two successive moments, and do not reconstruct the manager's state, such as the pool's
// own size or a grace period. Checks that do so can raise false alarms with new seeds, so `make test-sequences` skips
// them. Do not add exemptions to the basic checks.

// change is the effect of one action or timer.
type change struct{ before, now Moment }

// checkBasics returns the first violation of a basic check, with the steps that led to it.
func (trace Trace) checkBasics() error {
	var settledAt time.Time
	var hadTimeout, hasLostSchedule bool
	for i := 1; i < len(trace); i++ {
		c := change{trace[i-1], trace[i]}
		isDelayed := c.before.wish().frozen && c.before.Now.Before(settledAt)
		if c.now.enabled() != c.before.enabled() || c.now.event == restore || c.now.event == replacePool || isDelayed {
			settledAt = c.now.Now.Add(SettlingTime)
		}

		checks := []func(change) string{onlySchedulesShrinkThePool, usableNodesStay}
		if !c.now.Now.Before(settledAt) { // An edit takes effect when it has settled.
			checks = append(checks, closingNeverCostsTheNextWindow, noEvictionWithoutASurplus)
		}
		hadTimeout = hadTimeout || c.now.longest().drain > 0
		if !hadTimeout {
			checks = append(checks, protectedPodsKeepTheirMachines)
		}
		hasLostSchedule = hasLostSchedule || c.lostSchedule()
		if !hasLostSchedule {
			checks = append(checks, noDeletionBeforeTheTimeout)
		}
		for _, find := range checks {
			if violation := find(c); violation != "" {
				return fmt.Errorf("%s, after these steps:\n%s", violation, trace[:i+1])
			}
		}
	}
	return nil
}

func onlySchedulesShrinkThePool(c change) string {
	switch w := c.now.wish(); {
	case w.frozen && c.now.askedForEviction:
		return "the manager evicted a Pod while a schedule was paused or could not be evaluated"
	case !c.beganRemoval():
	case w.frozen:
		return "the pool shrank while a schedule was paused or could not be evaluated"
	case !w.scheduled:
		return "the pool shrank without a schedule"
	case c.remaining() < w.raisedTo, w.explicit && c.remaining() < w.size.Max:
		return "the pool shrank below a size that a schedule specifies"
	}
	return ""
}

// startingReplicas returns the replicas after the action, but before the manager reacted to it.
func (c change) startingReplicas() int32 {
	if c.now.scale.Set {
		return c.now.scale.Min
	}
	return c.before.Replicas
}

// removed returns the Machines whose deletion began with the action.
func (c change) removed() (removed []machine) {
	running := c.now.running()
	for _, m := range c.before.machines {
		if !m.terminating && !slices.Contains(running, m.uid) {
			removed = append(removed, m)
		}
	}
	return removed
}

func (c change) shrank() bool { return c.now.Replicas < c.startingReplicas() }

// startedDrain reports whether the manager began a drain that has not ended at once.
func (c change) startedDrain() bool {
	return slices.ContainsFunc(c.now.machines, func(m machine) bool { return m.draining && !c.before.machine(m.uid).draining })
}

// beganRemoval reports whether the manager lowered the replicas, or began a drain.
func (c change) beganRemoval() bool { return c.shrank() || c.startedDrain() }

// remaining returns the replicas to which the manager has begun to lower the pool.
func (c change) remaining() int32 {
	if c.startedDrain() {
		return c.now.keptReplicas()
	}
	return c.now.Replicas
}

// chosen returns the Machines whose removal began with the action, by a drain or by their deletion.
func (c change) chosen() []machine {
	return slices.DeleteFunc(slices.Clone(c.before.machines), func(m machine) bool {
		return !m.isKept() || c.now.machine(m.uid).isKept()
	})
}

// isKept reports whether the Machine exists, and its removal has not begun.
func (m machine) isKept() bool { return m.uid != "" && !m.terminating && !m.draining }

// onlyScheduleRemoved reports whether a removal began while no user or rollout deleted Machines.
func (c change) onlyScheduleRemoved() bool {
	rollsOut := c.now.event == rollOut || slices.ContainsFunc(c.before.machines, func(m machine) bool { return m.outdated })
	return c.beganRemoval() && !c.now.scale.Set && !rollsOut
}

func usableNodesStay(c change) string {
	// A mark during a drain can remove its Machine at once, so that no snapshot shows that mark.
	chosen := slices.DeleteFunc(c.chosen(), func(m machine) bool { return m.markedByOthers || c.now.event == markNode })
	removedUsable := slices.ContainsFunc(chosen, func(m machine) bool { return m.ready })
	keptFailed := slices.ContainsFunc(c.now.machines, func(m machine) bool { return m.failed && m.isKept() && !m.closed })
	if c.onlyScheduleRemoved() && removedUsable && keptFailed {
		return "a usable Node was removed, and a failed one stays"
	}
	removedSchedulable := slices.ContainsFunc(chosen, func(m machine) bool { return m.ready && !m.cordoned })
	keptCordoned := slices.ContainsFunc(c.now.machines, func(m machine) bool { return m.cordoned && m.isKept() && !m.closed })
	hadChosen := slices.ContainsFunc(c.before.machines, func(m machine) bool { return m.closed || m.notified })
	passedOverCordon := removedSchedulable && keptCordoned && !hadChosen
	if c.onlyScheduleRemoved() && passedOverCordon {
		return "a usable Node was removed, and a cordoned one stays"
	}
	return ""
}

// closingNeverCostsTheNextWindow checks that no earlier removal holds a replica that the schedules want, by a cordon or
// as a terminating Machine. Only Cluster API's drains after a rollout or another's deletion may do so.
func closingNeverCostsTheNextWindow(c change) string {
	w := c.now.wish()
	if w.frozen || !w.scheduled {
		return ""
	}

	wanted := w.size.Min
	saved, err := strconv.ParseInt(c.before.Annotations[sizing.SavedReplicasAnnotation], 10, 32)
	if wakes := w.own && c.before.wish().ceiling.Set; wakes && err == nil {
		wanted = max(wanted, int32(saved))
	}

	available := max(c.now.Hosts, c.now.Replicas)
	for _, m := range c.now.machines {
		isHeld := m.terminating || m.draining || m.cordonedByDrain
		if isHeld && !m.leftToClusterAPI {
			available--
		}
	}
	if available < min(wanted, c.now.Replicas) {
		return "an earlier removal keeps a Node from the open window"
	}
	return ""
}
