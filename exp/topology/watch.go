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

package topology

import (
	"context"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/exp/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes"
)

// clusterToMachines maps a Cluster to reconcile requests for the Machines that its topology can declare taints
// for.
func (r *Reconciler) clusterToMachines(ctx context.Context, o client.Object) []reconcile.Request {
	machines := &clusterv1.MachineList{} // The items share memory with the cache and must not be modified.
	if err := r.Client.List(ctx, machines, client.InNamespace(o.GetNamespace()), client.MatchingLabels{clusterv1.ClusterNameLabel: o.GetName()}, client.UnsafeDisableDeepCopy); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list the Machines of a Cluster", "Cluster", client.ObjectKeyFromObject(o))
		return nil
	}
	var requests []reconcile.Request
	for i := range machines.Items {
		if machine := &machines.Items[i]; isEligibleMachine(machine) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(machine)})
		}
	}
	return requests
}

// isEligibleMachine reports whether a Cluster's topology can declare taints for a Machine. That is the case if the
// Machine belongs to a pool of the topology or to a ScheduledMachine.
func isEligibleMachine(o client.Object) bool {
	machine, ok := o.(*clusterv1.Machine)
	if !ok {
		return false
	}
	_, found := variables.PoolOf(machine)
	return found || nodes.OfScheduledMachine(machine)
}
