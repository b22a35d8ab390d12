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

// Package pools scales the MachineDeployments of ClusterClass-based Clusters according to the topology
// variable "schedule".
//
// The controller writes replicas only when its decision changes: on the first reconcile, at a schedule
// transition, and when an edit of the variable changes the current result. In between, users and the
// cluster-autoscaler can scale the pool freely. An annotation on the MachineDeployment records the last
// decision.
package pools

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/predicates"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/5spot/cluster-api-addon-provider-5spot/exp/variables"
)

const controllerName = "pools"

// Read a Cluster's schedule variable and topology replicas, and check whether it is paused or being deleted.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=get;list;watch
// Scale MachineDeployments on schedule, and record the last scaling decision in an annotation.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinedeployments,verbs=get;list;watch;patch
// Set the ReplicasScheduled condition, which reports what controls a MachineDeployment's replicas.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinedeployments/status,verbs=patch
// Emit Events when a MachineDeployment is scaled or its schedule cannot be applied.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Reconciler scales MachineDeployments according to their schedule variable.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Recorder emits Events on MachineDeployments.
	Recorder record.EventRecorder
	// Clock provides the time at which schedules are evaluated.
	Clock clock.PassiveClock
	// WatchFilterValue limits the controller to objects whose cluster.x-k8s.io/watch-filter label has this
	// value. If it is empty, all objects are reconciled.
	WatchFilterValue string
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	log := ctrl.LoggerFrom(ctx).WithValues("controller", controllerName)
	filter := predicates.ResourceHasFilterLabel(mgr.GetScheme(), log, r.WatchFilterValue)
	poolsOf, err := util.ClusterToTypedObjectsMapper(r.Client, &clusterv1.MachineDeploymentList{}, mgr.GetScheme())
	if err != nil {
		return fmt.Errorf("mapping Clusters to MachineDeployments: %w", err)
	}
	return ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		For(&clusterv1.MachineDeployment{}, builder.WithPredicates(filter, predicates.ResourceIsTopologyOwned(mgr.GetScheme(), log))).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(poolsOf), builder.WithPredicates(filter, topologyChanged())).
		Complete(r)
}

// topologyChanged returns a predicate that accepts a Cluster update if the spec changed, or if Cluster API's
// topology controller caught up with the spec.
func topologyChanged() predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		before, after := e.ObjectOld.(*clusterv1.Cluster), e.ObjectNew.(*clusterv1.Cluster)
		return before.Generation != after.Generation || topologyObserved(before) != topologyObserved(after)
	}}
}

// Reconcile scales one MachineDeployment or reports why it cannot, and requeues at the next schedule
// transition.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	md := &clusterv1.MachineDeployment{}
	if err := r.Client.Get(ctx, req.NamespacedName, md); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	cluster, err := util.GetClusterByName(ctx, r.Client, md.Namespace, md.Spec.ClusterName)
	if err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	pool := topologyOf(cluster, md)
	if pool == nil || annotations.IsPaused(cluster, md) || !cluster.DeletionTimestamp.IsZero() || !md.DeletionTimestamp.IsZero() {
		return ctrl.Result{}, nil
	}

	now := r.Clock.Now()
	d := decide(cluster, pool, md, now)
	if err := r.applyDecision(ctx, md, d); err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: d.requeueAfter(now)}, nil
}

// topologyOf returns the MachineDeployment's entry in the Cluster's topology. It returns nil if the
// MachineDeployment was not created from the topology or has been removed from it.
func topologyOf(cluster *clusterv1.Cluster, md *clusterv1.MachineDeployment) *clusterv1.MachineDeploymentTopology {
	ref, found := variables.PoolOf(md)
	all := cluster.Spec.Topology.Workers.MachineDeployments
	if i := slices.IndexFunc(all, func(pool clusterv1.MachineDeploymentTopology) bool { return pool.Name == ref.Name }); found && i >= 0 {
		return &all[i]
	}
	return nil
}
