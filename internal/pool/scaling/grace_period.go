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
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// waitForGracePeriod starts or continues the grace period of a pool that is too large. It returns false if the
// scheduled size should be written now.
//
// The period starts when the controller sees the transition. An edit of the schedule can move the transition
// itself so far into the past that no time would remain.
func (o *observed) waitForGracePeriod(d *decision) bool {
	period, whenIdle := o.target.GracePeriod()
	if period == 0 || d.replicas <= o.target.Size.Max {
		return false
	}
	grace := pool.ParseRecord(d.annotations[pool.GracePeriodAnnotation])
	lastWritten, valid := pool.ParseReplicas(grace.Size)
	if !valid || grace.Since.IsZero() || grace.Since.After(o.now) { // Setting the clock back must not extend the period.
		d.hold(d.replicas, o.now)
		return true
	}
	end := grace.Since.Add(period)
	expired := !o.now.Before(end)
	if !expired {
		d.graceEnd = end
	}
	d.condition.Reason = pool.GracePeriodReason
	d.condition.Message = fmt.Sprintf("%s. The grace period ends at %s", describeTarget(o.target), end.UTC().Format(time.RFC3339))
	if !whenIdle || o.pool.IsMachinePool() {
		return !expired
	}

	var obstacle string
	switch {
	case conditions.IsTrue(o.pool, clusterv1.RollingOutCondition):
		obstacle = "Idle Machines are kept during the rollout, because Cluster API might delete a busy one instead"
	case d.replicas > lastWritten:
		obstacle = "Idle Machines are kept, because a user or another controller scaled the pool up"
	}
	idle := o.planIdleShutdown(grace.Since.UTC().Format(time.RFC3339), expired, obstacle == "")
	d.shutdowns = idle.shutdowns
	if detail := cmp.Or(obstacle, idle.waitingFor); detail != "" {
		d.condition.Message += ". " + detail
	}
	if expired {
		return idle.marking
	}
	if obstacle == "" && !idle.marking && idle.unmarked < d.replicas {
		d.cause = "the surplus Machines are idle"
		d.hold(max(idle.unmarked, o.target.Size.Max), grace.Since)
	}
	return d.replicas > o.target.Size.Max
}

// hold sets the replicas during the grace period. It sets both bounds to the same number, because the
// autoscaler would otherwise replace the Nodes that accept no new Pods.
func (s *state) hold(replicas int32, since time.Time) {
	s.replicas = replicas
	s.annotations[pool.GracePeriodAnnotation] = pool.Record{Size: fmt.Sprint(replicas), Since: since}.String()
	if s.hasBounds() {
		s.setBounds(pool.Exactly(replicas))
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
			members = append(members, member{m, pool.ShutdownOf(m)})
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
		m.Stage == pool.Removing, m.Stage == pool.Closing, markedByUser, capi.HasNoNode(m.machine),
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
		if m := &members[i]; m.Since != since {
			m.Shutdown = pool.Shutdown{Stage: m.Stage}
		}
	}
	slices.SortStableFunc(members, func(a, b member) int { return cmp.Compare(a.rank(), b.rank()) })
	surplus := len(members) - int(o.target.Size.Max)
	// The Pods must be counted if they decide which Machines stay.
	counting := !expired && surplus > 0 && surplus < len(members) && members[surplus-1].rank() >= 0 && members[len(members)-1].rank() == uncounted

	plan := idleShutdown{shutdowns: map[string]pool.Shutdown{}, unmarked: int32(len(members))}
	for i, m := range members {
		stage := pool.Closing
		switch {
		case counting && m.rank() >= 0:
			stage = pool.Counting
		case i >= surplus:
			continue
		case m.Stage == pool.Removing, expired, removeIdle && m.isIdle():
			stage = pool.Removing
			plan.unmarked--
			plan.marking = plan.marking || m.Stage != pool.Removing
		}
		plan.shutdowns[m.machine.Name] = pool.Shutdown{Stage: stage, Since: since}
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
		if m.Stage == pool.Removing && len(shutdowns) < len(members)-int(o.current.replicas) {
			shutdowns[m.machine.Name] = m.Shutdown
		}
	}
	return shutdowns
}
