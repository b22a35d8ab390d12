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

package scaling

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// continueGracePeriod reports the grace period. With shutdownWhenIdle, it removes the idle Machines, and ends an
// expired period once the surplus Machines are marked for deletion.
func (o *observed) continueGracePeriod(d *decision) {
	policy, grace, expired := d.Policy(), *d.GracePeriod, d.GraceEnd().IsZero()
	d.condition.Reason = pool.GracePeriodReason
	d.condition.Message = fmt.Sprintf("%s. The grace period ends at %s", o.describeTarget(), grace.Start.Add(policy.GracePeriod).UTC().Format(time.RFC3339))
	if !policy.WhenIdle || o.pool.IsMachinePool() {
		return
	}

	var obstacle string
	switch {
	case conditions.IsTrue(o.pool, clusterv1.RollingOutCondition):
		obstacle = "Idle Machines are kept during the rollout, because Cluster API might delete a busy one instead"
	case d.Replicas > grace.Replicas:
		obstacle = "Idle Machines are kept, because a user or another controller scaled the pool up"
	}
	idle := o.planIdleShutdown(grace.Start.UTC().Format(time.RFC3339), expired, obstacle == "")
	d.shutdowns = idle.shutdowns
	if detail := cmp.Or(obstacle, idle.waitingFor); detail != "" {
		d.condition.Message += ". " + detail
	}
	switch {
	case idle.marking:
	case expired:
		d.EndGracePeriod()
	case obstacle == "" && idle.unmarked < d.Replicas:
		d.cause = "the surplus Machines are idle"
		d.ShrinkInGracePeriod(idle.unmarked)
	}
}

// member is a Machine that is not terminating, with its progress in shutdownWhenIdle.
type member struct {
	machine *clusterv1.Machine
	pool.Shutdown
}

func (o *observed) members() (members []member) {
	for i := range o.machines {
		if m := &o.machines[i]; m.DeletionTimestamp.IsZero() {
			state := pool.ShutdownOf(m)
			if annotations.HasPaused(m) {
				state.Pods, state.Problem = nil, "the Machine is paused"
			}
			members = append(members, member{m, state})
		}
	}
	return members
}

func (m member) isIdle() bool {
	return capi.HasNoNode(m.machine) || m.Stage == pool.Closing && ptr.Deref(m.Pods, 1) == 0
}

// rank orders Machines by how soon they should be removed. An earlier choice comes first, so that it is stable.
func (m member) rank() int32 {
	_, markedByUser := m.machine.Annotations[clusterv1.DeleteMachineAnnotation]
	preferences := []bool{
		m.Stage == pool.Removing, m.Stage == pool.Closing, markedByUser, len(m.Notices) > 0, capi.HasNoNode(m.machine),
		conditions.IsFalse(m.machine, clusterv1.MachineNodeReadyCondition),
		conditions.GetReason(m.machine, clusterv1.MachineNodeReadyCondition) == clusterv1.MachineNodeReadyUnknownReason, // The kubelet does not respond.
	}
	if i := slices.Index(preferences, true); i >= 0 {
		return int32(i - len(preferences))
	}
	return ptr.Deref(m.Pods, uncounted)
}

// uncounted is the rank of a Machine whose Pods have not been counted.
const uncounted = math.MaxInt32

func sortByRank(members []member) {
	slices.SortStableFunc(members, func(a, b member) int { return cmp.Or(cmp.Compare(a.rank(), b.rank()), a.Drain.Compare(b.Drain)) })
}

// needsCounting reports whether Pods that have not been counted decide which of the sorted Machines stay. A Machine
// that cannot be counted is taken for the busiest, so it delays the choice only if no other one has been counted.
func needsCounting(members []member, surplus int) bool {
	return surplus > 0 && surplus < len(members) && members[surplus-1].rank() >= 0 &&
		(members[0].rank() == uncounted || slices.ContainsFunc(members, func(m member) bool { return m.rank() == uncounted && m.Problem == "" }))
}

// idleShutdown is the next step of shutdownWhenIdle.
type idleShutdown struct {
	shutdowns map[string]pool.Shutdown
	// unmarked is the number of Machines that are not marked for deletion.
	unmarked int32
	// marking is true if a mark is not visible yet. Lowering the replicas could then delete the wrong Machine.
	marking bool
	// waitingFor describes one Machine that is not idle.
	waitingFor string
}

// planIdleShutdown chooses the surplus Machines, least busy first. It marks the idle ones for deletion if
// removeIdle is true, and all of them if the grace period has expired.
func (o *observed) planIdleShutdown(since string, expired, removeIdle bool) idleShutdown {
	members := o.members()
	for i := range members {
		if m := &members[i]; m.Since != since && !annotations.HasPaused(m.machine) {
			m.Pods, m.Problem = nil, ""
		}
	}
	sortByRank(members)
	surplus := len(members) - int(o.scheduled.Limit())
	counting := !expired && needsCounting(members, surplus)

	plan := idleShutdown{shutdowns: map[string]pool.Shutdown{}, unmarked: int32(len(members))}
	for i, m := range members {
		stage := pool.Closing
		switch {
		case counting && m.rank() >= 0:
			stage = pool.Counting
		case i >= surplus:
			if m.Problem != "" {
				plan.waitingFor = cmp.Or(plan.waitingFor, m.describeWait())
			}
			continue
		case m.Stage == pool.Removing, expired, removeIdle && m.isIdle():
			stage = pool.Removing
			plan.unmarked--
			plan.marking = plan.marking || m.Stage != pool.Removing
		}
		next := pool.Shutdown{Stage: stage, Since: since}
		if stage == pool.Removing { // The Node keeps its taints until the drain.
			next.Drain, next.Notices = m.Drain, m.Notices
		}
		plan.shutdowns[m.machine.Name] = next
		plan.waitingFor = cmp.Or(plan.waitingFor, m.describeWait())
	}
	return plan
}

func (m member) describeWait() string {
	switch pods := ptr.Deref(m.Pods, 0); {
	case m.Problem != "":
		return fmt.Sprintf("The Node of Machine %s cannot be checked: %s", m.machine.Name, m.Problem)
	case m.Stage != pool.Closing || pods == 0:
		return ""
	case pods == 1:
		return fmt.Sprintf("Machine %s is waiting for Pod %s", m.machine.Name, m.Example)
	default:
		return fmt.Sprintf("Machine %s is waiting for Pod %s and %d more", m.machine.Name, m.Example, pods-1)
	}
}

// pendingRemovals returns the marked Machines that Cluster API is about to delete, because the replicas are
// already lowered. They must keep their marks after the grace period.
func (o *observed) pendingRemovals() map[string]pool.Shutdown {
	members, shutdowns := o.members(), map[string]pool.Shutdown{}
	for _, m := range members {
		if m.Stage == pool.Removing && len(shutdowns) < len(members)-int(o.current.Replicas) {
			shutdowns[m.machine.Name] = m.Shutdown
		}
	}
	return shutdowns
}
