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

package topologytaints

import (
	"context"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/initial"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// isEligibleMachine reports whether taints can be declared for a Machine.
func isEligibleMachine(o client.Object) bool {
	machine, ok := o.(*clusterv1.Machine)
	return ok && (isInPool(machine) || index.OfScheduledMachine(machine))
}

// mayInheritTaints reports whether a Machine or a ScheduledMachine can get taints from a pool or a topology.
func (r *Reconciler) mayInheritTaints(ctx context.Context, o client.Object) bool {
	machine, isMachine := o.(*clusterv1.Machine)
	switch {
	case !isMachine:
		return index.MayHaveTopology(ctx, r.Client, o.GetNamespace(), o.(*v1alpha1.ScheduledMachine).Spec.ClusterName)
	case index.OfScheduledMachine(machine):
		return index.MayHaveTopology(ctx, r.Client, machine.Namespace, machine.Spec.ClusterName)
	}
	return isInPool(machine)
}

// createdInTaintedPool accepts the creation of a Machine whose Node will be held. The Machine must get the condition
// NodeTainted before that, because nothing else shows the hold once the pool's taints are no longer declared.
func (r *Reconciler) createdInTaintedPool(ctx context.Context) predicate.Predicate {
	created := predicate.NewPredicateFuncs(func(client.Object) bool { return false })
	created.CreateFunc = func(e event.CreateEvent) bool {
		p, found, _ := pool.OfMember(ctx, r.Client, e.Object, client.UnsafeDisableDeepCopy) // The pool's own event covers a failed read.
		return found && initial.RecordedOn(p) != nil
	}
	return created
}

func isInPool(machine *clusterv1.Machine) bool {
	_, inTopology := variables.PoolOf(machine)
	return inTopology || isPoolMember(machine)
}

// isPoolMember reports whether a Machine belongs to a MachineDeployment or MachinePool.
func isPoolMember(machine *clusterv1.Machine) bool {
	return machine.Labels[clusterv1.MachineDeploymentNameLabel] != "" || machine.Labels[clusterv1.MachinePoolNameLabel] != ""
}

func (r *Reconciler) machinesOf(ctx context.Context, o client.Object) []reconcile.Request {
	machines, err := pool.Of(o).Machines(ctx, pool.Indexed(r.Client))
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list the Machines of a pool")
	}
	return object.RequestsForItems(machines, nil)
}
