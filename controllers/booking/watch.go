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

package booking

import (
	"context"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/queue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/stuck"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	r.awaitsNodes = r.Nodes.Clusters.AwaitsNodes
	r.knownOutage = r.Nodes.Clusters.KnownOutage
	r.whyUnschedulable = r.Nodes.WhyUnschedulable
	r.readNode = r.Nodes.Cached
	r.lookupNodes = r.Nodes.Lookup
	r.explainer = stuck.NewExplainer(r.Client, mgr.GetAPIReader())
	r.Nodes.NodeChanged = workload.SchedulabilityChanged()
	r.Nodes.Requests = func(cluster client.ObjectKey) handler.MapFunc {
		return func(context.Context, client.Object) []reconcile.Request { return r.ifBooked(cluster) }
	}

	ownCluster := queue.EnqueueAfter(bookings.BatchDelay, r.bookedClusterOf)
	// Schedules change rarely, and can be shared between namespaces.
	allClusters := queue.EnqueueAfter(bookings.BatchDelay, r.allBookedClusters)
	edited := builder.WithPredicates(predicate.Or[client.Object](predicate.GenerationChangedPredicate{}, predicate.AnnotationChangedPredicate{}))
	watches := ctrl.NewControllerManagedBy(mgr).
		Named(ControllerName).
		WithOptions(options).
		Watches(&v1alpha1.Booking{}, bookings.EnqueueForCluster(workload.SameName)).
		Watches(&clusterv1.Cluster{}, ownCluster).
		Watches(&clusterv1.MachineDeployment{}, ownCluster).
		Watches(&clusterv1.MachinePool{}, ownCluster).
		Watches(&clusterv1.MachineSet{}, ownCluster).
		Watches(&clusterv1.Machine{}, ownCluster).
		Watches(&v1alpha1.ScheduledMachine{}, ownCluster).
		Watches(&v1alpha1.ScheduledPool{}, allClusters, edited).
		Watches(&v1alpha1.SharedSchedule{}, allClusters, edited).
		Watches(&v1alpha1.ScheduleOverride{}, allClusters, edited)
	return r.Nodes.Build(watches, r, r.bookedClusterOf, options.MaxConcurrentReconciles)
}

// ifBooked returns a request for a Cluster that has Bookings. Other Clusters cost no reconcile.
func (r *Reconciler) ifBooked(cluster client.ObjectKey) []reconcile.Request {
	_, isBooked := r.booked.Load(cluster)
	if !isBooked {
		return nil
	}
	return []reconcile.Request{{NamespacedName: cluster}}
}

// bookedClusterOf maps a Cluster, or an object that belongs to one, to that Cluster if it has Bookings.
func (r *Reconciler) bookedClusterOf(_ context.Context, o client.Object) []reconcile.Request {
	name := o.GetLabels()[clusterv1.ClusterNameLabel]
	switch o := o.(type) {
	case *clusterv1.Cluster:
		name = o.Name
	case *v1alpha1.ScheduledMachine:
		name = o.Spec.ClusterName
	}
	return r.ifBooked(client.ObjectKey{Namespace: o.GetNamespace(), Name: name})
}

func (r *Reconciler) allBookedClusters(context.Context, client.Object) []reconcile.Request {
	var requests []reconcile.Request
	for cluster := range r.booked.Range {
		requests = append(requests, reconcile.Request{NamespacedName: cluster.(client.ObjectKey)})
	}
	return requests
}
