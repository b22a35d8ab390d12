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
	"time"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// OfMember reads the pool of a Machine or MachineSet. It returns false if there is none.
func OfMember(ctx context.Context, c client.Reader, member client.Object) (Pool, bool, error) {
	p, name := Of(&clusterv1.MachineDeployment{}), member.GetLabels()[clusterv1.MachineDeploymentNameLabel]
	if name == "" {
		p, name = Of(&clusterv1.MachinePool{}), member.GetLabels()[clusterv1.MachinePoolNameLabel]
	}
	if name == "" {
		return Pool{}, false, nil
	}
	err := c.Get(ctx, client.ObjectKey{Namespace: member.GetNamespace(), Name: name}, p.Object)
	return p, err == nil, client.IgnoreNotFound(err)
}

// Progress describes how far Cluster API has brought a pool toward its spec.replicas.
type Progress struct {
	// ReadyNodes excludes the Nodes of terminating Machines, and those whose closing taint cannot be removed.
	ReadyNodes int32
	// Shortfall explains why Nodes are missing. Blocked is true if Cluster API cannot create their Machines.
	Shortfall string
	Blocked   bool
	// Unschedulable describes the first Node that [Progress.ExcludeUnschedulable] excluded.
	Unschedulable string
	// Surplus is the number of hosts that are being deleted or should be, and Removal describes their state.
	Surplus int32
	Removal string
	// DeletingSince is the time at which the deletion of the first terminating Machine began, if there is one.
	DeletingSince time.Time

	// nodeNames holds the names of the Ready Nodes. For a MachinePool without Machines, it holds all Node names.
	nodeNames []string
}

// ExcludeUnschedulable stops counting the Nodes for which why returns a reason, such as a cordon.
func (progress *Progress) ExcludeUnschedulable(why func(node string) string) {
	schedulable := int32(len(progress.nodeNames))
	for _, name := range progress.nodeNames {
		if reason := why(name); reason != "" {
			schedulable--
			progress.Unschedulable = cmp.Or(progress.Unschedulable, reason)
		}
	}
	progress.ReadyNodes = min(progress.ReadyNodes, schedulable)
}

// ReadProgress reads the Machines of the pool and compares them with its spec.replicas.
func (p Pool) ReadProgress(ctx context.Context, c client.Reader) (Progress, error) {
	machines, err := p.Machines(ctx, c)
	if err != nil {
		return Progress{}, err
	}
	progress := Progress{Surplus: p.surplus(machines)}
	var deleting, stillClosed string
	for i := range machines {
		switch m, shutdown := &machines[i], ShutdownOf(&machines[i]); {
		case !m.DeletionTimestamp.IsZero():
			if progress.DeletingSince.IsZero() || m.DeletionTimestamp.Time.Before(progress.DeletingSince) {
				progress.DeletingSince, deleting = m.DeletionTimestamp.Time, describeDeletion(m)
			}
		case shutdown.Stage == Reopening && shutdown.Problem != "":
			stillClosed = cmp.Or(stillClosed, fmt.Sprintf("the closing taint cannot be removed from the Node of Machine %s: %s", m.Name, shutdown.Problem))
		case conditions.IsTrue(m, clusterv1.MachineReadyCondition):
			progress.ReadyNodes++
			progress.nodeNames = append(progress.nodeNames, m.Status.NodeRef.Name)
		}
	}
	if mp, ok := p.Object.(*clusterv1.MachinePool); ok && len(machines) == 0 {
		progress.ReadyNodes = p.ReadyReplicas()
		for _, node := range mp.Status.NodeRefs {
			progress.nodeNames = append(progress.nodeNames, node.Name)
		}
	}
	if progress.Surplus > 0 {
		progress.Removal = cmp.Or(BlockedDrain(machines), deleting, fmt.Sprintf("scaling down from %d to %d", p.Replicas()+progress.Surplus, p.Replicas()))
	}
	if progress.ReadyNodes < p.Replicas() {
		progress.Shortfall, progress.Blocked, err = Shortfall(ctx, c, p, machines)
		progress.Shortfall = cmp.Or(progress.Shortfall, stillClosed, fmt.Sprintf("%d of %d Nodes are Ready", progress.ReadyNodes, p.Replicas()))
	}
	return progress, err
}

// surplus returns the number of hosts that are being deleted or exceed spec.replicas. It does not count the
// additional Machines that a rollout creates.
func (p Pool) surplus(machines []clusterv1.Machine) int32 {
	hosts := int32(len(machines))
	terminating := hosts - CountRemaining(machines)
	if p.Replicas() > 0 && conditions.IsTrue(p, clusterv1.RollingOutCondition) {
		return terminating
	}
	if mp, ok := p.Object.(*clusterv1.MachinePool); ok {
		hosts = max(hosts, ptr.Deref(mp.Status.Replicas, 0))
	}
	return max(terminating, hosts-p.Replicas())
}

func describeDeletion(m *clusterv1.Machine) string {
	if conditions.IsTrue(m, clusterv1.MachineDeletingCondition) {
		return describeMachine(m, clusterv1.MachineDeletingCondition)
	}
	return "Machine " + m.Name + " is being deleted"
}
