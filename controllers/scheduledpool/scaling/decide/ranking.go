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
	"math"
	"slices"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// Member is a Machine that is not terminating, with its progress toward a shutdown.
type Member struct {
	Machine *clusterv1.Machine
	shutdown.PoolRecord
	// These fields are set by [Observed.membersInGracePeriod], which can change the stage.
	isStoredAsRemoving, needsRequest bool
	// These fields are set by [Observed.sortByRank], if the Node is known.
	isCordoned, isProtected, needsNoCount, hasUnusableNode bool
}

// Members returns the Machines that are not terminating.
// The Pod count of a paused Machine is unknown, because the controller that counts Pods skips such a Machine.
func (o *Observed) Members() (members []Member) {
	for i := range o.Machines {
		m := &o.Machines[i]
		if !m.DeletionTimestamp.IsZero() {
			continue
		}

		state := shutdown.PoolRecordOf(m)
		if annotations.HasPaused(m) {
			state.Pods = nil
			state.Problem = "the Machine is paused"
		}
		members = append(members, Member{Machine: m, PoolRecord: state})
	}
	return members
}

// isUnusable reports whether a Machine is known to have no Node that accepts Pods. Its conditions count too, because the
// Node may be unreadable.
func (m Member) isUnusable() bool { return m.hasUnusableNode || reportsUnusableNode(m.Machine) }

func reportsUnusableNode(m *clusterv1.Machine) bool {
	kubeletIsUnreachable := conditions.GetReason(m, clusterv1.MachineNodeReadyCondition) == clusterv1.MachineNodeReadyUnknownReason
	isUnhealthy := conditions.IsFalse(m, clusterv1.MachineNodeReadyCondition) || conditions.IsFalse(m, clusterv1.MachineHealthCheckSucceededCondition)
	isGated := conditions.IsTrue(m, v1alpha1.NodeGatedCondition)
	return capi.HasNoNode(m) || kubeletIsUnreachable || isUnhealthy || isGated
}

// rank orders Machines by how soon they should be removed.
type rank int

const (
	marked rank = iota
	markedByOthers
	draining
	drainingEarly
	unusableAtRemoval
	waitingForIdle
	notified
	unusable
	counted
	uncounted
	holdsData
	protected
)

// purpose is the reason for which Machines are ranked. An earlier choice outranks an unusable Node until the removal,
// so that a short outage moves no taint.
type purpose int

const (
	forTaints purpose = iota
	forRemoval
)

// rank returns the place of the Machine in the order of removal. The lowest rank goes first.
// The cases are in that order, except for the last four. Counted Machines precede uncounted ones. These precede a Node
// that is known to have a Pod's data, because no loss is worse. Protected Machines go last.
// An unusable Machine has no Node, or one that is unhealthy or has a startup taint. A counted Machine has a known number of Pods.
func (m Member) rank(why purpose) rank {
	switch {
	case m.Stage == shutdown.Removing:
		return marked
	case m.isMarked():
		return markedByOthers
	case m.Stage == shutdown.Draining && !m.IsEarly:
		return draining
	case m.Stage == shutdown.Draining:
		return drainingEarly
	case why == forRemoval && m.isUnusable(): // For taints, the earlier choice wins, so that a short outage moves none.
		return unusableAtRemoval
	case m.Stage == shutdown.WaitingForIdle:
		return waitingForIdle
	case len(m.Notices) > 0:
		return notified
	case m.isUnusable():
		return unusable
	case m.Protected || m.isProtected: // The Node has the cluster-autoscaler's scale-down-disabled annotation.
		return protected
	case m.Pods == nil && !m.needsNoCount:
		return uncounted
	case m.effect() == eviction.LosesData:
		return holdsData
	default:
		return counted
	}
}

// sortByRank puts the Machine to remove first at the front. Within a rank, it prefers the earliest grace period, the most
// notices, the earliest announced drain, a cordon, the mildest effect of a drain, the fewest Pods with that effect, the
// fewest Pods, and then the pool's deletion.order. A cordon has no rank of its own, because the Node would then be chosen
// before it is known whether it is protected from a scale-down.
func (o *Observed) sortByRank(members []Member, why purpose) {
	o.readNodes(members)

	slices.SortStableFunc(members, func(a, b Member) int {
		return cmp.Or(
			cmp.Compare(a.rank(why), b.rank(why)),
			compareMarked(a, b),
			cmp.Compare(a.rank(forTaints), b.rank(forTaints)), // Among unusable Nodes, the tainted ones come first.
			cmp.Compare(a.Since, b.Since),
			cmp.Compare(len(b.Notices), len(a.Notices)), // More notices come first.
			a.Drain.Compare(b.Drain),
			cmp.Compare(a.effect(), b.effect()),
			a.effects().Compare(b.effects()),
			cmp.Compare(a.worth(), b.worth()),
			o.compareByDeletionOrder(a.Machine, b.Machine),
		)
	})
}

// compareByDeletionOrder puts first the Machine that Cluster API would delete first. With the order Random, it uses the name.
func (o *Observed) compareByDeletionOrder(a, b *clusterv1.Machine) int {
	switch o.deletionOrder() {
	case clusterv1.OldestMachineSetDeletionOrder:
		return a.CreationTimestamp.Compare(b.CreationTimestamp.Time)
	case clusterv1.NewestMachineSetDeletionOrder:
		return b.CreationTimestamp.Compare(a.CreationTimestamp.Time)
	default:
		return 0
	}
}

// deletionOrder returns Random unless the pool has another order.
func (o *Observed) deletionOrder() clusterv1.MachineSetDeletionOrder {
	deployment, isDeployment := o.Pool.Object.(*clusterv1.MachineDeployment)
	if !isDeployment || deployment.Spec.Deletion.Order == "" {
		return clusterv1.RandomMachineSetDeletionOrder
	}
	return deployment.Spec.Deletion.Order
}

// readNodes judges the Node of each member as the pool's status does. It reads the protection of a cordoned Node from that
// Node, because a scale-down without a notice or an idle wait records none.
func (o *Observed) readNodes(members []Member) {
	for i := range members {
		m := &members[i]
		node, known := o.CachedNode(m.Machine.Status.NodeRef.Name)
		if known && m.Machine.Status.NodeRef.IsDefined() {
			m.isCordoned = node.Spec.Unschedulable && !shutdown.IsProtected(node)
			m.isProtected = o.Scheduled.IsDraining() && shutdown.IsProtected(node) // A drain can start without a count.
			m.needsNoCount = o.Scheduled.IsDraining() && m.isCordoned
			m.hasUnusableNode = !workload.IsUsableExceptForCordon(node)
		}
	}
}

// effect orders the Nodes of one rank by what their drain does to their Pods. A cordoned Node goes first whatever it runs,
// unless its drain has been refused.
func (m Member) effect() eviction.Effect {
	switch {
	case m.Attempt.IsRefused:
		return eviction.Blocked
	case m.isCordoned || m.Pods == nil:
		return eviction.Harmless
	default:
		return m.Effect
	}
}

// effects orders the Nodes that have the same [Member.effect].
func (m Member) effects() eviction.Tally {
	if m.isCordoned || m.Pods == nil {
		return eviction.Tally{}
	}
	return m.Effects
}

// worth orders the Nodes of one rank by their Pods. A cordoned Node is worth less than an empty one.
func (m Member) worth() int32 {
	if m.isCordoned {
		return -1
	}
	return ptr.Deref(m.Pods, math.MaxInt32)
}

// planMarks returns the stages that make Cluster API delete the right Machines in a scale-down to the given replicas. It
// returns nil if the Machines have these stages. A surplus Machine is marked only if its shutdown has begun or its Node
// accepts no Pods. Cluster API chooses the rest.
//
// The marks are set only just before the scale-down. An earlier mark could make Cluster API delete a busy Machine in
// place of the one that the cluster-autoscaler has drained.
func (o *Observed) planMarks(replicas int32) map[string]shutdown.PoolRecord {
	if replicas == 0 || o.Pool.IsMachinePool() { // All Machines go, or the provider chooses them.
		return nil
	}

	members := o.Members()
	o.sortByRank(members, forRemoval)

	shutdowns := map[string]shutdown.PoolRecord{}
	surplus := len(members) - int(replicas)
	needsWrite := false
	for i, m := range members {
		isSurplus := i < surplus
		// A shutdown begins with a notice, a taint or the counting of Pods. Reopening means that it was cancelled.
		hasBegunShutdown := m.Stage != shutdown.Running && m.Stage != shutdown.Reopening
		acceptsPods := !m.isCordoned && !m.isUnusable() // sortByRank ignores the cordon of a Node with scale-down-disabled.
		goesFirst := hasBegunShutdown || !acceptsPods

		if m.Attempt.IsOver { // Cluster API must drain the Node again if this answer no longer counts.
			o.reviewDrain(&m)
			needsWrite = needsWrite || !m.Attempt.IsOver
		}

		next := m.PoolRecord
		switch {
		case isSurplus && goesFirst:
			next.Stage = shutdown.Removing
		case m.Stage == shutdown.Removing: // The Machine is no longer surplus.
			next = shutdown.PoolRecord{}
		}

		shutdowns[m.Machine.Name] = next
		if next.Stage != m.Stage {
			needsWrite = true
		}
	}

	if !needsWrite {
		return nil
	}
	return shutdowns
}

// pendingRemovals returns the stages of the Machines that Cluster API is about to delete, because the replicas are
// already lowered. They must keep their marks and taints until then.
func (o *Observed) pendingRemovals() map[string]shutdown.PoolRecord {
	members := o.Members()
	surplus := len(members) - int(o.Current.Replicas)
	slices.SortFunc(members, compareByName)

	shutdowns := map[string]shutdown.PoolRecord{}
	for _, m := range members {
		isLeaving := m.Stage == shutdown.Removing || o.Current.Replicas == 0 // A scale-down to zero needs no marks.
		if isLeaving && len(shutdowns) < surplus {
			shutdowns[m.Machine.Name] = m.PoolRecord
		}
	}
	return shutdowns
}
