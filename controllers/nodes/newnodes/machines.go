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

package newnodes

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/initial"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// machineOf returns the Machine of a Node, or nil. A Node can register long before it or its Machine has a provider ID, so
// a likely link suffices. A wrong match only delays a Node by [maxReadyHold].
func machineOf(machines []clusterv1.Machine, node *corev1.Node) *clusterv1.Machine {
	for i := range machines {
		if capi.LinkOf(&machines[i], node) >= capi.Likely {
			return &machines[i]
		}
	}
	return nil
}

// awaitsHeldNode reports whether a Machine lacks its Node, which may have registered with the automatic hold.
func awaitsHeldNode(machine *clusterv1.Machine) bool {
	return !machine.Status.NodeRef.IsDefined() && machine.DeletionTimestamp.IsZero() && initial.RecordedOn(machine) != nil
}

// initialTaintsOf returns the record of a ScheduledMachine's Machine, or that of a Machine's pool. It returns nil if there
// is none.
func (r *Reconciler) initialTaintsOf(ctx context.Context, machine *clusterv1.Machine) (*initial.Taints, error) {
	if index.OfScheduledMachine(machine) {
		return initial.RecordedOn(machine), nil
	}

	p, found, err := pool.OfMember(ctx, r.Client, machine, client.UnsafeDisableDeepCopy)
	if !found {
		return nil, availability.Ignore(err)
	}
	return initial.RecordedOn(p), nil
}

// isPaused reports whether a pause keeps the declared taints from a Machine's Node.
func (r *Reconciler) isPaused(ctx context.Context, machine *clusterv1.Machine) (bool, error) {
	sm := &v1alpha1.ScheduledMachine{}
	var err error
	if index.OfScheduledMachine(machine) {
		err = r.Client.Get(ctx, client.ObjectKeyFromObject(machine), sm, client.UnsafeDisableDeepCopy)
	}
	return pause.Forbids(pause.Upkeep, nil, machine, sm), client.IgnoreNotFound(err)
}

// haveDeclaredTaints reports whether the Node of any of the Machines gets declared taints, or can be held for taints that are
// no longer declared. The controller that applies them connects to the Cluster too.
func (r *Reconciler) haveDeclaredTaints(ctx context.Context, machines []clusterv1.Machine) (bool, error) {
	isManaged := func(m *clusterv1.Machine) bool {
		return index.OfScheduledMachine(m) || conditions.Has(m, v1alpha1.NodeTaintedCondition)
	}
	if object.AnyItem(machines, isManaged) {
		return true, nil
	}

	for i := range machines { // A pool's new Machine gets its condition a moment later.
		if machines[i].Status.NodeRef.IsDefined() {
			continue
		}
		record, err := r.initialTaintsOf(ctx, &machines[i])
		if record != nil || err != nil {
			return record != nil, err
		}
	}
	return false, nil
}
