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

// Package topology keeps the taints of the variable nodeTaints on the Nodes of Clusters
// that are made from a ClusterClass: of each MachineDeployment, MachinePool and control
// plane, in place, so that no Machine is replaced when a taint changes.
//
// What became of them stands in conditions of the Machine, NodeTainted and
// TaintOwnershipConflict. Cluster API leaves conditions of others on its Machines alone and
// lets them be readiness gates, so that a Machine can be Ready only once it is tainted.
package topology

import (
	"context"
	"errors"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/predicates"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/exp/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// ControllerName names the controller.
const ControllerName = "topologytaints"

// The Cluster's topology declares taints; its Machines name the Nodes.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters;machines,verbs=get;list;watch
// Conditions of the Machine tell what became of its Node's taints.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines/status,verbs=patch

// Reconciler keeps the taints that a topology declares on the Node of a Machine.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Nodes keeps the taints there.
	Nodes *nodes.Keeper
	// WatchFilterValue limits the controller to objects with that value of the
	// label cluster.x-k8s.io/watch-filter; empty means all.
	WatchFilterValue string
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	filter := predicates.ResourceHasFilterLabel(mgr.GetScheme(), ctrl.LoggerFrom(ctx).WithValues("controller", ControllerName), r.WatchFilterValue)
	r.Nodes.Requests = nodes.MachinesOf(r.Client, func(machine *clusterv1.Machine) bool {
		_, found := variables.PoolOf(machine)
		return found
	})
	return r.Nodes.Build(ctrl.NewControllerManagedBy(mgr).
		Named(ControllerName).
		WithOptions(options).
		For(&clusterv1.Machine{}, builder.WithPredicates(filter, predicate.NewPredicateFuncs(isEligibleMachine), nodes.MachineChanged())).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(r.clusterToMachines), builder.WithPredicates(filter, predicate.GenerationChangedPredicate{})).
		// Its Machine bears its name.
		Watches(&v1alpha1.ScheduledMachine{}, &handler.EnqueueRequestForObject{}, builder.WithPredicates(filter)),
		r, r.clusterToMachines, options.MaxConcurrentReconciles)
}

// Reconcile brings the taints of one Machine's Node to what its pool declares, and says on the Machine what
// came of it.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	machine, cluster := &clusterv1.Machine{}, &clusterv1.Cluster{}
	if err := r.Client.Get(ctx, req.NamespacedName, machine); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if err := r.Client.Get(ctx, client.ObjectKey{Namespace: machine.Namespace, Name: machine.Spec.ClusterName}, cluster); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	pool, _ := variables.PoolOf(machine) // None: it has what is declared for the whole Cluster.
	list, declared, invalid := declaredTaints(cluster, pool)
	hasCondition := conditions.Has(machine, v1alpha1.NodeTaintedCondition)
	if !cluster.Spec.Topology.IsDefined() || !isEligibleMachine(machine) || isPausedOrDeleting(cluster, machine) || !declared && !hasCondition {
		return ctrl.Result{}, nil
	}
	ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx).WithValues("cluster", cluster.Name))

	before := machine.DeepCopy()
	if nodes.OfScheduledMachine(machine) {
		return ctrl.Result{}, errors.Join(r.mirrorConditions(ctx, machine, declared), r.writeStatus(ctx, before, machine))
	}
	if !hasCondition {
		// It comes before the first taint: where it is missing nothing of ours is on the Node.
		conditions.Set(machine, metav1.Condition{
			Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionUnknown, Reason: v1alpha1.NoNodeYetReason, Message: "The Node has not been looked at yet",
		})
		if err := r.writeStatus(ctx, before, machine); err != nil {
			return ctrl.Result{}, err
		}
		before = machine.DeepCopy()
	}
	d := &nodes.Declaration{
		Object: machine, Cluster: cluster, Machine: machine, Taints: list, Invalid: invalid,
		Outdated: func(ctx context.Context) (bool, error) { return r.isCacheOutdated(ctx, cluster, machine) },
	}
	result, err := r.Nodes.Keep(ctx, req, d)
	if !declared && err == nil && d.Seen && isCleanedUp(d) {
		removeConditions(machine)
	}
	return result, errors.Join(err, r.writeStatus(ctx, before, machine))
}

// part is what this controller says in the status of a Machine. Of a conflict a ScheduledMachine tells itself.
var ownedStatus = status.OwnedFields[*clusterv1.Machine]{
	Conditions: nodes.Conditions,
	Events: func(before, now *clusterv1.Machine, emit status.EmitFunc) {
		if !nodes.OfScheduledMachine(now) {
			nodes.EmitWarnings(before, now, emit)
		}
	},
}

func (r *Reconciler) writeStatus(ctx context.Context, before, machine *clusterv1.Machine) error {
	return status.Write(ctx, status.Writer{Client: r.Client, Live: r.Nodes.APIReader, Cache: r.Nodes.StatusCache, Recorder: r.Nodes.Recorder}, ownedStatus, before, machine)
}

// untouchable tells whether a Machine is leaving, with the taints that it has, or paused.
func isPausedOrDeleting(cluster *clusterv1.Cluster, machine *clusterv1.Machine) bool {
	return !machine.DeletionTimestamp.IsZero() || !cluster.DeletionTimestamp.IsZero() || annotations.IsPaused(cluster, machine)
}

// isCleanedUp reports whether the controller can stop managing the Machine's Node: the Node has neither applied
// taints nor the pending taint, or it was deleted. A Node that has not joined yet may still register with the
// pending taint.
func isCleanedUp(d *nodes.Declaration) bool {
	tainted := conditions.Get(d.Object, v1alpha1.NodeTaintedCondition)
	nodeDeleted := tainted.Reason == v1alpha1.NoNodeYetReason && d.Machine.Status.NodeRef.IsDefined()
	return len(d.Applied) == 0 && !conditions.IsTrue(d.Object, v1alpha1.NodeHeldCondition) && (tainted.Status == metav1.ConditionTrue || nodeDeleted)
}

// forget removes our conditions from a Machine that nothing is declared for.
func removeConditions(machine *clusterv1.Machine) {
	for _, t := range nodes.Conditions {
		conditions.Delete(machine, t)
	}
}

// repeat tells on the Machine of a ScheduledMachine what that says of its Node: one
// controller writes there, for both lists of taints.
func (r *Reconciler) mirrorConditions(ctx context.Context, machine *clusterv1.Machine, declared bool) error {
	if !declared {
		removeConditions(machine)
		return nil
	}
	sm := &v1alpha1.ScheduledMachine{}
	if err := r.Client.Get(ctx, client.ObjectKeyFromObject(machine), sm); err != nil {
		return client.IgnoreNotFound(err)
	}
	for _, t := range nodes.Conditions {
		if c := conditions.Get(sm, t); c != nil {
			conditions.Set(machine, *c)
		} else if t == v1alpha1.NodeHeldCondition {
			conditions.Delete(machine, t)
		}
	}
	return nil
}

// outdated tells whether the topology was edited, or the Machine deleted or paused, since
// they were cached.
func (r *Reconciler) isCacheOutdated(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine) (bool, error) {
	liveCluster, liveMachine := &clusterv1.Cluster{}, &clusterv1.Machine{}
	reads, ctx := errgroup.WithContext(ctx)
	reads.Go(func() error { return r.Nodes.APIReader.Get(ctx, client.ObjectKeyFromObject(cluster), liveCluster) })
	reads.Go(func() error { return r.Nodes.APIReader.Get(ctx, client.ObjectKeyFromObject(machine), liveMachine) })
	if err := reads.Wait(); err != nil {
		return true, client.IgnoreNotFound(err)
	}
	return liveCluster.UID != cluster.UID || liveCluster.Generation != cluster.Generation ||
		liveMachine.UID != machine.UID || isPausedOrDeleting(liveCluster, liveMachine), nil
}
