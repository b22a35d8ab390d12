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

package nodes

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/predicates"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/reclaim"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/initial"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/declared"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	filter := predicates.ResourceHasFilterLabel(mgr.GetScheme(), ctrl.LoggerFrom(ctx).WithValues("controller", ControllerName), r.WatchFilterValue)
	mayNeedWrite := func(o client.Object) bool { return r.mayNeedWrite(o.(*clusterv1.Machine)) }
	hasStep := predicate.NewPredicateFuncs(func(o client.Object) bool { return r.hasShutdownStep(o.(*clusterv1.Machine)) })
	machineChanged := predicate.Or(index.MachineChanged(), holdRequestChanged, r.createdInTaintedPool(ctx), hasStep)
	ofCluster := func(ctx context.Context, o client.Object) []reconcile.Request {
		return append(index.ScheduledMachinesOf(r.Client)(ctx, o), index.MachinesOfCluster(r.Client, mayNeedWrite)(ctx, o)...)
	}

	b := ctrl.NewControllerManagedBy(mgr).
		Named(ControllerName).
		WithOptions(options).
		// Deletions.Watch filters nothing. It records when Machines end, for the cleanup of their Nodes.
		For(&clusterv1.Machine{}, builder.WithPredicates(r.Nodes.Deletions.Watch(), machineChanged, predicate.NewPredicateFuncs(mayNeedWrite))).
		Watches(&v1alpha1.ScheduledMachine{}, &handler.EnqueueRequestForObject{}, builder.WithPredicates(filter, predicate.Funcs{UpdateFunc: index.ScheduledMachineChanged})).
		Watches(&v1alpha1.Booking{}, bookings.EnqueueMachine()).
		Watches(&clusterv1.MachineDeployment{}, handler.EnqueueRequestsFromMapFunc(r.requestsForPool), builder.WithPredicates(declared.PoolChanged)).
		Watches(&clusterv1.MachinePool{}, handler.EnqueueRequestsFromMapFunc(r.machinesOf), builder.WithPredicates(declared.PoolChanged)).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(ofCluster), builder.WithPredicates(filter, predicate.GenerationChangedPredicate{}))

	// Build adds the watches for kubeconfig Secrets and connections. The Nodes of a Cluster are watched from its first use.
	r.Nodes.Requests = r.requestsForNodesOf
	r.Nodes.NodeChanged = predicate.Or(workload.TaintsChanged(), reclaim.AgentMetadataChanged())
	return r.Nodes.Build(b, r, ofCluster, options.MaxConcurrentReconciles)
}

// mayNeedWrite reports whether a Machine has an owner that can declare something, or a shutdown has left something to undo.
func (r *Reconciler) mayNeedWrite(machine *clusterv1.Machine) bool {
	return index.OfScheduledMachine(machine) || hasHostLabel(machine) || isInPool(machine) || r.hasShutdownStep(machine)
}

// requestsForNodesOf maps a Node to its Machine, and to the ScheduledMachines whose last Machine it may belong to.
func (r *Reconciler) requestsForNodesOf(cluster client.ObjectKey) handler.MapFunc {
	current := index.MachinesOf(r.Client, r.mayNeedWrite)(cluster)
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		return append(current(ctx, o), index.FormerOwnersOf(ctx, r.Client, cluster, o.(*corev1.Node))...)
	}
}

// requestsForPool maps a MachineDeployment to its Machines, and to all ScheduledMachines of its Cluster. A running Machine
// keeps its pool after spec.templatesFrom is removed.
func (r *Reconciler) requestsForPool(ctx context.Context, o client.Object) []reconcile.Request {
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: o.GetNamespace(), Name: pool.Of(o).ClusterName()}}
	return append(r.machinesOf(ctx, o), index.ScheduledMachinesOf(r.Client)(ctx, cluster)...)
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
