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

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// isIdle needs a count even for a Machine without a nodeRef, because its host can have joined without a providerID.
func (m Member) isIdle() bool { return m.Stage == shutdown.WaitingForIdle && ptr.Deref(m.Pods, 1) == 0 }

// surplusPlan is the next step of shutdownWhenIdle and of the manager's drain.
type surplusPlan struct {
	shutdowns map[string]shutdown.PoolRecord
	// unmarked is the number of Machines that are not marked for deletion.
	unmarked int32
	// marking is true if a change of a mark is not visible yet. Lowering the replicas could then delete the wrong Machine. It is also
	// true until each drain has had its first attempt, so that one write removes all empty Nodes.
	marking   bool
	countWait countWait
	// draining names the Machines in that stage, and newDrains those of them that need a request.
	draining, newDrains []string
	// waitingFor describes one Machine that is not idle, and obstacle explains why drained ones stay.
	waitingFor, obstacle string
}

// planSurplus closes the surplus Machines, least busy first. It drains those whose grace period has ended, and the
// idle ones, whose volumes may not have detached yet. It marks the drained ones for deletion if removeIdle is true.
//
// The controller stores the planned stages on the Machines. controllers/drains answers the stage Draining with its attempts, and
// [Observed.continueGracePeriod] lowers the replicas once the marks are visible.
func (o *Observed) planSurplus(d Step, members []Member, removeIdle bool) surplusPlan {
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

	plan := surplusPlan{shutdowns: map[string]shutdown.PoolRecord{}, unmarked: int32(len(members))}
	switch {
	case !d.IsDraining():
		plan.countWait = o.waitBeforeTaints(members, surplus)
	case mayStartDrain:
		plan.countWait = o.waitBeforeDrain(members, surplus)
	}

	undrainedMark := firstUndrainedMark(members)
	for i, m := range members {
		isDue := i < overdue && (mayStartDrain || m.Stage == shutdown.Draining)
		stage := closing.Next(closing.Facts{
			IsSurplus: i < surplus, GracePeriodIsOver: isDue,
			WaitsForIdle: d.Policy().WhenIdle, IsIdle: removeIdle && m.isIdle() || m.isDrainedEarly(),
		})

		mayGo := stage == shutdown.Draining && removeIdle && m.isDrained()
		if mayGo && undrainedMark != "" && undrainedMark < m.Machine.Name {
			mayGo = false
			plan.obstacle = "Drained Machines are kept, because Cluster API would first delete Machine " + undrainedMark + ", which has the annotation " + clusterv1.DeleteMachineAnnotation
		}

		next := shutdown.PoolRecord{Stage: shutdown.WaitingForIdle, Since: m.Since}
		switch {
		case plan.countWait.isRunning && m.ranksByPods():
			next = m.countRequest(o.Now)
		case stage == shutdown.Running:
			if m.Problem != "" {
				plan.waitingFor = cmp.Or(plan.waitingFor, m.describeWait())
			}
			continue
		case m.Stage == shutdown.Removing || mayGo: // The Node keeps its taints until the drain.
			next = shutdown.PoolRecord{Stage: shutdown.Removing, Since: m.Since, Drain: m.Drain, Notices: m.Notices, IsEarly: m.IsEarly, Attempt: m.Attempt}
			plan.unmarked--
		case stage == shutdown.Draining && o.ManagerDrains:
			next = drainStage(d, m, !isDue)
			if m.Stage != shutdown.Draining || m.needsRequest {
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
		return m.isStoredAsRemoving != (plan.shutdowns[m.Machine.Name].Stage == shutdown.Removing)
	})
	return plan
}

func (m Member) describeWait() string {
	switch pods := ptr.Deref(m.Pods, 0); {
	case m.Problem != "":
		return fmt.Sprintf("The Node of Machine %s cannot be checked: %s", m.Machine.Name, m.Problem)
	case m.Stage == shutdown.Draining && m.Attempt.Message != "":
		return fmt.Sprintf("Machine %s: %s", m.Machine.Name, m.Attempt.Message)
	case m.Stage != shutdown.WaitingForIdle || pods == 0:
		return ""
	case pods == 1:
		return fmt.Sprintf("Machine %s is waiting for Pod %s", m.Machine.Name, m.Example)
	default:
		return fmt.Sprintf("Machine %s is waiting for Pod %s and %d more", m.Machine.Name, m.Example, pods-1)
	}
}
