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
	"fmt"
	"slices"
	"time"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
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
	idle := o.planIdleShutdown(d, members, obstacle == "")
	d.Shutdowns, d.NewDrains, d.CountDeadline = idle.shutdowns, idle.newDrains, idle.countDeadline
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
	mayBeBusy := func(m Member) bool { return m.Stage != scaledown.Removing && !m.isDrained() }
	return d.IsDraining() && d.ReplicasAfterDrain() == 0 && !slices.ContainsFunc(members, mayBeBusy)
}

// isIdle needs a count even for a Machine without a nodeRef, because its host can have joined without a providerID.
func (m Member) isIdle() bool { return m.Stage == scaledown.Closing && ptr.Deref(m.Pods, 1) == 0 }

// idleShutdown is the next step of shutdownWhenIdle and of the manager's drain.
type idleShutdown struct {
	shutdowns map[string]scaledown.Shutdown
	// unmarked is the number of Machines that are not marked for deletion.
	unmarked int32
	// marking is true if a change of a mark is not visible yet. Lowering the replicas could then delete the wrong Machine. It is also
	// true until each drain has had its first attempt, so that one write removes all empty Nodes.
	marking bool
	// countDeadline is the time until which the choice for a drain waits for counts, or zero.
	countDeadline time.Time
	// draining names the Machines in that stage, and newDrains those of them that need a request.
	draining, newDrains []string
	// waitingFor describes one Machine that is not idle, and obstacle explains why drained ones stay.
	waitingFor, obstacle string
}

// planIdleShutdown closes the surplus Machines, least busy first. It drains those whose grace period has ended, and the
// idle ones, whose volumes may not have detached yet. It marks the drained ones for deletion if removeIdle is true.
func (o *Observed) planIdleShutdown(d Step, members []Member, removeIdle bool) idleShutdown {
	why := forTaints
	if d.IsDraining() || removeIdle && slices.ContainsFunc(members, Member.isIdle) {
		why = forRemoval
	}

	o.sortByRank(members, why)
	overdue := 0
	if d.IsDraining() {
		overdue = len(members) - int(d.ReplicasAfterDrain())
	}

	surplus := overdue
	if d.Policy().WhenIdle {
		surplus = len(members) - int(o.Scheduled.Remaining())
	}
	mayStartDrain := removeIdle || d.ReplicasAfterDrain() == 0 // A drain would only cost Pods if its Machine has to stay.

	plan := idleShutdown{shutdowns: map[string]scaledown.Shutdown{}, unmarked: int32(len(members))}
	if d.IsDraining() && mayStartDrain {
		plan.countDeadline = o.countDeadline(members, surplus)
	}
	counting := !plan.countDeadline.IsZero() || !d.IsDraining() && needsCounting(members, surplus)

	undrainedMark := firstUndrainedMark(members)
	for i, m := range members {
		isDue := i < overdue && (mayStartDrain || m.Stage == scaledown.Draining)
		leavesEarly := removeIdle && m.isIdle() || m.isDrainedEarly()
		needsDrain := isDue || leavesEarly

		mayGo := needsDrain && removeIdle && m.isDrained()
		if mayGo && undrainedMark != "" && undrainedMark < m.Machine.Name {
			mayGo = false
			plan.obstacle = "Drained Machines are kept, because Cluster API would first delete Machine " + undrainedMark + ", which has the annotation " + clusterv1.DeleteMachineAnnotation
		}

		next := scaledown.Shutdown{Stage: scaledown.Closing, Since: m.Since}
		switch {
		case counting && m.ranksByPods():
			next = m.countRequest(o.Now)
		case i >= surplus:
			if m.Problem != "" {
				plan.waitingFor = cmp.Or(plan.waitingFor, m.describeWait())
			}
			continue
		case m.Stage == scaledown.Removing || mayGo: // The Node keeps its taints until the drain.
			next = scaledown.Shutdown{Stage: scaledown.Removing, Since: m.Since, Drain: m.Drain, Notices: m.Notices, IsEarly: m.IsEarly, Attempt: m.Attempt}
			plan.unmarked--
		case o.ManagerDrains && needsDrain:
			next = drainStage(d, m, !isDue)
			if m.Stage != scaledown.Draining || m.needsRequest {
				plan.newDrains = append(plan.newDrains, m.Machine.Name)
			}
			plan.marking = plan.marking || m.awaitsFirstAttempt()
			plan.draining = append(plan.draining, m.Machine.Name)
		case !d.Policy().WhenIdle: // Its drain must wait.
			continue
		}
		plan.shutdowns[m.Machine.Name] = next
		plan.waitingFor = cmp.Or(plan.waitingFor, m.describeWait())
	}

	plan.marking = plan.marking || slices.ContainsFunc(members, func(m Member) bool {
		return m.isStoredAsRemoving != (plan.shutdowns[m.Machine.Name].Stage == scaledown.Removing)
	})
	return plan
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
		m.isStoredAsRemoving = m.Stage == scaledown.Removing
		if _, isLeaving := pending[m.Machine.Name]; m.isStoredAsRemoving && !isLeaving && o.ManagerDrains {
			m.Stage = scaledown.Draining
		}
		if m.Stage == scaledown.Draining && m.Since < starts[0] { // The drain belongs to an earlier closing.
			m.Stage, m.Attempt = scaledown.Closing, scaledown.Attempt{} // It keeps its rank.
		}
		if m.Stage == scaledown.Draining {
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

func (m Member) describeWait() string {
	switch pods := ptr.Deref(m.Pods, 0); {
	case m.Problem != "":
		return fmt.Sprintf("The Node of Machine %s cannot be checked: %s", m.Machine.Name, m.Problem)
	case m.Stage == scaledown.Draining && m.Attempt.Message != "":
		return fmt.Sprintf("Machine %s: %s", m.Machine.Name, m.Attempt.Message)
	case m.Stage != scaledown.Closing || pods == 0:
		return ""
	case pods == 1:
		return fmt.Sprintf("Machine %s is waiting for Pod %s", m.Machine.Name, m.Example)
	default:
		return fmt.Sprintf("Machine %s is waiting for Pod %s and %d more", m.Machine.Name, m.Example, pods-1)
	}
}
