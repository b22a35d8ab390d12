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
)

// The basic checks compare only two successive moments, and do not reconstruct the manager's state, such as the pool's
// own size or a grace period. Checks that do so can raise false alarms with new seeds, so `make test-sequences` skips
// them. Do not add exemptions to the basic checks.

// change is the effect of one action or timer.
type change struct{ before, now Moment }

// checkBasics returns the first violation of a basic check, with the steps that led to it.
func (trace Trace) checkBasics() error {
	for i := 1; i < len(trace); i++ {
		for _, find := range []func(change) string{onlySchedulesShrinkThePool, usableNodesStay} {
			if violation := find(change{trace[i-1], trace[i]}); violation != "" {
				return fmt.Errorf("%s, after these steps:\n%s", violation, trace[:i+1])
			}
		}
	}
	return nil
}

func onlySchedulesShrinkThePool(c change) string {
	switch w := c.now.wish(); {
	case !c.shrank():
	case w.frozen:
		return "the pool shrank while a schedule was paused or could not be evaluated"
	case !w.scheduled:
		return "the pool shrank without a schedule"
	case c.now.Replicas < w.raisedTo, w.explicit && c.now.Replicas < w.size.Max:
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

// onlyScheduleRemoved reports whether the pool shrank while no user or rollout deleted Machines.
func (c change) onlyScheduleRemoved() bool {
	rollsOut := c.now.event == rollOut || slices.ContainsFunc(c.before.machines, func(m machine) bool { return m.outdated })
	return c.shrank() && !c.now.scale.Set && !rollsOut
}

func usableNodesStay(c change) string {
	chosen := slices.DeleteFunc(c.removed(), func(m machine) bool { return m.markedByOthers })
	removedUsable := slices.ContainsFunc(chosen, func(m machine) bool { return m.ready })
	keptFailed := slices.ContainsFunc(c.now.machines, func(m machine) bool { return m.failed && !m.terminating && !m.closed })
	if c.onlyScheduleRemoved() && removedUsable && keptFailed {
		return "a usable Node was removed, and a failed one stays"
	}
	removedSchedulable := slices.ContainsFunc(chosen, func(m machine) bool { return m.ready && !m.cordoned })
	keptCordoned := slices.ContainsFunc(c.now.machines, func(m machine) bool { return m.cordoned && !m.terminating && !m.closed })
	hadChosen := slices.ContainsFunc(c.before.machines, func(m machine) bool { return m.closed || m.notified })
	passedOverCordon := removedSchedulable && keptCordoned && !hadChosen
	if c.onlyScheduleRemoved() && passedOverCordon {
		return "a usable Node was removed, and a cordoned one stays"
	}
	return ""
}
