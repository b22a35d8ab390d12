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

package pool

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// Progress describes how far Cluster API has brought a pool toward its spec.replicas.
type Progress struct {
	// Hosts includes starting and terminating hosts.
	Hosts int32
	// ReadyNodes excludes the Nodes of terminating Machines, those that the manager is draining, and those whose closing taint cannot be removed.
	ReadyNodes int32
	// Shortfall explains why Nodes are missing. Blocked is true if Cluster API cannot create their Machines.
	Shortfall string
	Blocked   bool
	// QuotesProvider is true if [Progress.Explain] has added the provider's words about a start to Shortfall.
	QuotesProvider bool
	// ProviderReports is also true for its words about a deletion.
	ProviderReports bool
	// ProviderFails is true if [Progress.Explain] has found that the provider reports an error about a start.
	ProviderFails bool
	// NewestReady is the result of [CreationOfNewestReady].
	NewestReady time.Time
	// RollingOut is the result of [Pool.IsRollingOut].
	RollingOut bool
	// RolloutWait describes a new Machine for which a rollout waits, or is empty.
	RolloutWait string
	// LastCreation is the creation time of the newest Machine that is not Ready. LastArrival is the latest time at which a
	// Machine that is not outdated first became Ready.
	LastCreation, LastArrival time.Time
	// Unschedulable describes the first Node that [Progress.ExcludeUnschedulable] excluded.
	Unschedulable string
	// Cordoned is the number of excluded Nodes that are Ready, but cordoned. [Progress.FindCordons] sets it.
	Cordoned int32
	// CordonedJoins holds the time at which each of these Nodes joined its cluster.
	CordonedJoins []time.Time
	// UnreadNodes is true if [Progress.ExcludeUnschedulable] could not read all Nodes.
	UnreadNodes bool
	// WithoutMachines is true for a MachinePool that has no Machines. Only its Nodes show whether they are still Ready.
	WithoutMachines bool
	// Surplus is the number of hosts that the schedule has removed or is draining, or that exceed the replicas. Removal
	// describes their state.
	Surplus int32
	Removal string
	// IsClosing is true while the manager counts the Pods of a Machine, drains it, or has marked it for a scale-down.
	IsClosing bool
	// DeletingSince is the time at which the deletion of the first surplus Machine began, if there is one.
	DeletingSince time.Time
	// DeletionTimeout is how long the drain of such a Machine and the wait for its volumes may take.
	DeletionTimeout time.Duration
	// DrainIsUnlimited is true if Removal describes a drain that no timeout will end.
	DrainIsUnlimited bool
	// RefusedDrain describes the first drain in which an eviction has been refused, or is empty.
	RefusedDrain string
	// KeptHost is the warning about the first Machine that has missed its last closing, or empty.
	KeptHost string
	// RefusalIsUnlimited is true if no timeout will end one of these drains.
	RefusalIsUnlimited bool
	// RecheckAfter is the time after which [Progress.Explain] can give another result without an event, or zero.
	RecheckAfter time.Duration

	suspects suspects
	// nodeNames holds the names of the Ready Nodes. For a MachinePool without Machines, it holds all Node names.
	nodeNames []string
	// excluded holds the names of the Nodes that [Progress.ExcludeUnschedulable] excluded.
	excluded []string
}

// ExcludeUnschedulable stops counting the Nodes for which why returns a reason, such as a cordon.
func (progress *Progress) ExcludeUnschedulable(why func(node string) (reason string, known bool)) {
	for _, name := range progress.nodeNames {
		reason, known := why(name)
		if !known {
			progress.UnreadNodes = true
			continue
		}
		if reason != "" {
			progress.excluded = append(progress.excluded, name)
			progress.Unschedulable = cmp.Or(progress.Unschedulable, reason)
		}
	}

	schedulable := int32(len(progress.nodeNames) - len(progress.excluded))
	progress.ReadyNodes = min(progress.ReadyNodes, schedulable)
}

// FindCordons reads the Nodes that [Progress.ExcludeUnschedulable] has excluded, and notes those that are Ready, but cordoned.
func (progress *Progress) FindCordons(read func(name string) (node *corev1.Node, known bool)) {
	for _, name := range progress.excluded {
		node, known := read(name)
		if known && node.Spec.Unschedulable && util.IsNodeReady(node) {
			progress.Cordoned++
			progress.CordonedJoins = append(progress.CordonedJoins, node.CreationTimestamp.Time)
		}
	}
}

// ProgressOf compares the Machines of the pool with its spec.replicas.
func (p Pool) ProgressOf(ctx context.Context, c client.Reader, machines []clusterv1.Machine) (Progress, error) {
	removed, deletionTimeout := p.removedMachines(machines)
	progress := Progress{Hosts: int32(len(machines)), Surplus: p.surplus(machines, int32(len(removed))), DeletionTimeout: deletionTimeout}
	progress.NewestReady = CreationOfNewestReady(machines)
	progress.RollingOut = p.IsRollingOut(machines)
	if progress.RollingOut {
		progress.RolloutWait = describeRolloutWait(machines)
	}

	var deleting, stillClosed string
	for i := range removed {
		m := &removed[i]
		if progress.DeletingSince.IsZero() || m.DeletionTimestamp.Time.Before(progress.DeletingSince) {
			progress.DeletingSince = m.DeletionTimestamp.Time
			deleting = describeDeletion(m)
			progress.suspects.removed = m
		}
	}

	kept := p.Replicas()
	for i := range machines {
		m := &machines[i]
		record := shutdown.PoolRecordOf(m)
		switch {
		case !m.DeletionTimestamp.IsZero():
		case record.Stage == shutdown.Draining:
			kept--
		case record.Stage == shutdown.Reopening && record.Problem != "":
			stillClosed = cmp.Or(stillClosed, fmt.Sprintf("the shutdown taints cannot be removed from the Node of Machine %s: %s", m.Name, record.Problem))
		case conditions.IsTrue(m, clusterv1.MachineReadyCondition):
			progress.ReadyNodes++
			progress.nodeNames = append(progress.nodeNames, m.Status.NodeRef.Name)
			if !IsOutdated(m) {
				progress.LastArrival = instants.Latest(progress.LastArrival, arrivalOf(m))
			}
		default:
			progress.LastCreation = instants.Latest(progress.LastCreation, m.CreationTimestamp.Time)
		}
	}

	if mp, ok := p.Object.(*clusterv1.MachinePool); ok && len(machines) == 0 {
		progress.ReadyNodes = p.ReadyReplicas()
		progress.WithoutMachines = true
		progress.Hosts = ptr.Deref(mp.Status.Replicas, 0)
		for _, node := range mp.Status.NodeRefs {
			progress.nodeNames = append(progress.nodeNames, node.Name)
		}
	}

	progress.RefusedDrain = describeClusterAPIsDrain(removed, machines, progress.RollingOut)
	progress.KeptHost = describeKeptHosts(machines)
	if progress.Surplus > 0 {
		progress.Removal = cmp.Or(progress.RefusedDrain, deleting, BlockedDrain(machines), fmt.Sprintf("scaling down from %d to %d", p.Replicas()+progress.Surplus, p.Replicas()))
	}
	progress.DrainIsUnlimited = deletionTimeout == 0 && BlockedDrain(removed) != ""
	progress.RefusalIsUnlimited = progress.DrainIsUnlimited
	progress.IsClosing = slices.ContainsFunc(machines, isClosing)
	progress.addManagersDrains(machines)
	if progress.ReadyNodes < kept {
		if err := progress.findShortfall(ctx, c, p, machines); err != nil {
			return Progress{}, err
		}
		progress.Shortfall = cmp.Or(progress.Shortfall, stillClosed, fmt.Sprintf("%d of %d Nodes are Ready", progress.ReadyNodes, kept))
	}
	return progress, nil
}

// removedMachines returns the terminating Machines that the schedule does not want, and the longest time that one may
// take. A Machine that a rollout or remediation replaces may wait for a disruption budget as long as it takes.
func (p Pool) removedMachines(machines []clusterv1.Machine) (removed []clusterv1.Machine, timeout time.Duration) {
	if scaledown.CountRemaining(machines) == int32(len(machines)) {
		return nil, 0
	}

	state := p.State()
	scaledAway := state.ScaledAway(machines)
	wantsNone := state.Replicas == 0 && state.Applied.Mode == sizing.Sized && state.Applied.Size.Max == 0
	for i := range machines {
		m := &machines[i]
		isUnwanted := wantsNone || slices.Contains(scaledAway, m)
		if !m.DeletionTimestamp.IsZero() && isUnwanted {
			removed = append(removed, *m)
			timeout = max(timeout, shutdown.DeletionTimeout(state.DrainLimitOf(m), m))
		}
	}
	return removed, timeout
}

// surplus adds the hosts that exceed spec.replicas to the removed ones. It does not count the additional Machines
// that a rollout creates.
func (p Pool) surplus(machines []clusterv1.Machine, removed int32) int32 {
	if p.Replicas() > 0 && p.IsRollingOut(machines) {
		return removed
	}
	if mp, ok := p.Object.(*clusterv1.MachinePool); ok && len(machines) == 0 {
		return max(ptr.Deref(mp.Status.Replicas, 0)-p.Replicas(), 0)
	}
	return removed + max(scaledown.CountRemaining(machines)-p.Replicas(), 0)
}

func describeDeletion(m *clusterv1.Machine) string {
	if conditions.IsTrue(m, clusterv1.MachineDeletingCondition) {
		return describeMachine(m, clusterv1.MachineDeletingCondition)
	}
	return "Machine " + m.Name + " is being deleted"
}

// arrivalOf returns the time at which a Ready Machine first became Ready. A change long after its Node joined is the end of a
// reboot, which does not change the phase.
func arrivalOf(m *clusterv1.Machine) time.Time {
	ready := conditions.GetLastTransitionTime(m, clusterv1.MachineReadyCondition).Time
	joined := cmp.Or(m.Status.LastUpdated.Time, ready) // This is the start of the phase Running.
	if ready.Sub(joined) > outcome.ProgressDeadline {
		return joined
	}
	return ready
}
