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

package decide

import (
	"cmp"
	"slices"
	"time"

	"sigs.k8s.io/cluster-api/util/annotations"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// continueGracePeriod reports the grace period. With shutdownWhenIdle, it closes the surplus Nodes and removes the idle ones.
// If the manager drains the Nodes, each Machine is removed after its drain.
func (o *Observed) continueGracePeriod(d Step) Step {
	detail := d.DescribeGracePeriod()
	switch {
	case d.IsDraining() && o.Pool.IsMachinePool():
		detail = "Cluster API has not found all Nodes yet, and would skip their drain: check that Cluster " + o.Cluster.Name + " is reachable"
	case d.IsDraining():
		detail = "The manager is draining the surplus Nodes"
	}

	d.Condition.Reason = sizing.GracePeriodReason
	d.Condition.Message = o.DescribeTarget() + ". " + detail
	removesSingleMachines := d.Policy().WhenIdle || d.IsDraining()
	if !removesSingleMachines || o.Pool.IsMachinePool() {
		return d
	}

	members := o.membersInGracePeriod(d.GraceStarts())
	obstacle := o.whyIdleMachinesStay(d, members)
	idle := o.planSurplus(d, members, obstacle == "")
	d.Shutdowns, d.NewDrains, d.CountDeadline = idle.shutdowns, idle.newDrains, idle.countWait.deadline
	if d.IsDraining() && idle.countWait.isRunning {
		d.Condition.Message = o.DescribeTarget() + ". " + describeCountWait(d.CountDeadline, len(idle.draining) > 0)
	}
	if d.IsDraining() && len(idle.draining) > 0 {
		d.Condition.Message += " (" + status.JoinTruncated(idle.draining) + ")"
	}
	if idle.obstacle != "" {
		d.Condition.Message += ". " + idle.obstacle
	}
	if wait := cmp.Or(obstacle, idle.waitingFor); wait != "" {
		d.Condition.Message += ". " + wait
	}

	hasMarkedMachines := !idle.marking && idle.unmarked < d.Replicas
	if obstacle == "" && hasMarkedMachines {
		if !d.IsDraining() {
			d.Cause = "the surplus Machines are idle. " + d.Cause
		}
		d.Decision = d.WithoutIdleReplicas(idle.unmarked)
	}
	return d
}

// describeCountWait ends with the drains that have needed no count, if there are any, so that their names can follow.
func describeCountWait(deadline time.Time, hasDrains bool) string {
	text := "The manager waits until " + deadline.UTC().Format(time.RFC3339) + " for the Pods of each Node to be counted, and then chooses the surplus Nodes"
	if hasDrains {
		text += ". It is already draining some"
	}
	return text
}

// whyIdleMachinesStay explains why no idle or drained Machine can be removed now, or returns "".
func (o *Observed) whyIdleMachinesStay(d Step, members []Member) string {
	switch {
	case o.Pool.IsRollingOut(o.Machines) && !hasDrainedAllNodes(d, members):
		return "Machines are kept during the rollout, because Cluster API might delete a busy one instead"
	case d.Replicas > d.GracePeriod.Replicas && !d.IsDraining():
		return "Idle Machines are kept, because a user or another controller scaled the pool up"
	default:
		return ""
	}
}

// hasDrainedAllNodes reports whether the pool is ready to go to zero, so that Cluster API cannot choose a wrong Machine.
func hasDrainedAllNodes(d Step, members []Member) bool {
	mayBeBusy := func(m Member) bool { return m.Stage != shutdown.Removing && !m.isDrained() }
	return d.IsDraining() && d.ReplicasAfterDrain() == 0 && !slices.ContainsFunc(members, mayBeBusy)
}

// membersInGracePeriod assigns the latest grace period to each member that is in none of the running ones, and
// discards its outdated Pod count and drain. The members are sorted by name, so that a stale cache does not change a choice.
// A Machine that is marked for a scale-down counts as draining until the replicas are lowered, so it is judged again.
func (o *Observed) membersInGracePeriod(starts []string) []Member {
	members := o.Members()
	slices.SortFunc(members, compareByName)
	pending := o.pendingRemovals()
	for i := range members {
		m := &members[i]
		m.isStoredAsRemoving = m.Stage == shutdown.Removing
		if _, isLeaving := pending[m.Machine.Name]; m.isStoredAsRemoving && !isLeaving && o.ManagerDrains {
			m.Stage = shutdown.Draining
		}
		if m.Stage == shutdown.Draining && m.Since < starts[0] { // The drain belongs to an earlier closing.
			m.Stage, m.Attempt = shutdown.WaitingForIdle, shutdown.Attempt{} // It keeps its rank.
		}
		if m.Stage == shutdown.Draining {
			o.reviewDrain(m)
		}
		if slices.Contains(starts, m.Since) {
			continue
		}
		m.Since = starts[len(starts)-1]
		m.Pods, m.Asked = nil, time.Time{}
		if !annotations.HasPaused(m.Machine) {
			m.Problem = ""
		}
	}
	return members
}
