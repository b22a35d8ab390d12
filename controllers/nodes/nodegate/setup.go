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

// Package nodegate reconciles NodeGates. It has three loops:
//
//   - reconcileGate maintains a NodeGate's finalizer, its list of Clusters and its status.
//   - reconcileCluster starts and stops the gates of one Cluster, and removes the taints of those that left.
//   - gatedCluster.reconcileNode evaluates all gates for one Node and updates its taints in a single request.
//     Each Cluster has its own queue and workers, so a slow Cluster cannot delay the others.
//
// A gate runs in a Cluster only while the Cluster is listed in an annotation of the NodeGate. The entry is
// removed only after the taint has been removed from all Nodes. A manager that starts after a crash or after
// `clusterctl move` therefore knows every Cluster that may have the taint.
//
// The package runs its own informers on the shared connection, so that it can stop a watch, and restrict it to the Pods
// of one DaemonSet. Only the Node watch is shared with other controllers.
package nodegate

import (
	"context"
	"fmt"
	"maps"
	"sync"

	"k8s.io/client-go/tools/record"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// ControllerName is the name of the controller that reconciles NodeGates.
const ControllerName = "nodegate"

// Read NodeGates, manage their finalizer and their list of Clusters, and update their status.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=nodegates,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=5spot.finos.org,resources=nodegates/status,verbs=patch
// Check whether an AetherInstallation manages the taint key of a NodeGate.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=aetherinstallations,verbs=get;list;watch

// Reconciler runs all NodeGates.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Recorder emits Events in the management cluster.
	Recorder record.EventRecorder
	// Clusters connects to workload clusters.
	Clusters workload.Clusters
	// Clock measures grace periods and requeue delays.
	Clock clock.PassiveClock
	// WatchFilterValue restricts the controller to objects whose cluster.x-k8s.io/watch-filter label has this
	// value. If it is empty, all objects are reconciled.
	WatchFilterValue string

	// lifetime is done when the manager stops. Watches and workers use it, because they outlive a reconcile.
	lifetime context.Context
	// clusterEvents triggers the NodeGates in a Cluster's namespace after the Cluster was reconciled.
	clusterEvents chan event.GenericEvent

	// selections holds the last selection of each NodeGate.
	selections sync.Map
	// reporters holds the reporter of each NodeGate.
	reporters sync.Map

	mu            sync.Mutex
	listener      NodeListener
	gatedClusters map[client.ObjectKey]*gatedCluster
}

// SetupWithManager registers the controllers for NodeGates and for their Clusters.
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	r.gatedClusters = map[client.ObjectKey]*gatedCluster{}
	r.clusterEvents = make(chan event.GenericEvent)
	metadataChanged := predicate.Or[client.Object](predicate.LabelChangedPredicate{}, predicate.AnnotationChangedPredicate{})
	if err := ctrl.NewControllerManagedBy(mgr).
		Named(ControllerName).
		WithOptions(options).
		For(&v1alpha1.NodeGate{}).
		WatchesRawSource(source.Channel(r.clusterEvents, r.enqueueNamespace(&v1alpha1.NodeGateList{}))).
		Complete(reconcile.Func(r.reconcileGate)); err != nil {
		return err
	}
	return ctrl.NewControllerManagedBy(mgr).
		Named(ControllerName+"-cluster").
		WithOptions(options).
		For(&clusterv1.Cluster{}, builder.WithPredicates(predicate.Or(index.ClusterLifecycle(), metadataChanged))).
		Watches(&v1alpha1.NodeGate{}, changedEntries{r.enqueueNamespace(&clusterv1.ClusterList{})},
			builder.WithPredicates(predicate.Or[client.Object](predicate.GenerationChangedPredicate{}, metadataChanged))).
		// An AetherInstallation has the same name as its Cluster. Only its existence matters.
		Watches(&v1alpha1.AetherInstallation{}, &handler.EnqueueRequestForObject{},
			builder.WithPredicates(predicate.Funcs{UpdateFunc: func(event.UpdateEvent) bool { return false }})).
		WatchesRawSource(r.Clusters.Source(workload.SameName)).
		WatchesRawSource(source.Func(func(ctx context.Context, _ workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
			r.lifetime = ctx
			return nil
		})).
		Complete(reconcile.Func(r.reconcileCluster))
}

// enqueueNamespace returns a handler that enqueues all objects of a kind in the namespace of the event's object.
func (r *Reconciler) enqueueNamespace(kind client.ObjectList) handler.EventHandler {
	return handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, o client.Object) []reconcile.Request {
		list := kind.DeepCopyObject().(client.ObjectList)
		if err := r.list(ctx, o.GetNamespace(), list); availability.Ignore(err) != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Failed to list the objects to reconcile", "namespace", o.GetNamespace())
		}
		return object.Requests(object.ItemsOf(list))
	})
}

// changedEntries handles the update of a NodeGate's list of Clusters, and passes on all other events. The list changes
// many times while a fleet connects, and each change concerns only a few Clusters.
type changedEntries struct{ handler.EventHandler }

func (h changedEntries) Update(ctx context.Context, e event.UpdateEvent, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) {
	before := e.ObjectOld.(*v1alpha1.NodeGate)
	after := e.ObjectNew.(*v1alpha1.NodeGate)
	sameSpec := before.UID == after.UID && before.Generation == after.Generation
	sameMetadata := maps.Equal(before.Labels, after.Labels) && maps.Equal(otherAnnotations(before), otherAnnotations(after))
	if !sameSpec || !sameMetadata {
		h.EventHandler.Update(ctx, e, queue)
		return
	}

	enqueueMissing := func(from, in clusterList) {
		for name, since := range from {
			if !in.has(name) || !in[name].Equal(since) {
				queue.Add(reconcile.Request{NamespacedName: client.ObjectKey{Namespace: after.Namespace, Name: name}})
			}
		}
	}

	oldList := listedClusters(before)
	newList := listedClusters(after)
	enqueueMissing(oldList, newList)
	enqueueMissing(newList, oldList)
}

func otherAnnotations(g *v1alpha1.NodeGate) map[string]string {
	others := maps.Clone(g.Annotations)
	delete(others, v1alpha1.NodeGateClustersAnnotation)
	return others
}

// list lists the objects in a namespace that match the watch filter. The items are shared with the cache and
// must not be modified.
func (r *Reconciler) list(ctx context.Context, namespace string, list client.ObjectList) error {
	options := []client.ListOption{client.InNamespace(namespace), client.UnsafeDisableDeepCopy}
	if r.WatchFilterValue != "" {
		options = append(options, client.MatchingLabels{clusterv1.WatchLabel: r.WatchFilterValue})
	}
	if err := r.Client.List(ctx, list, options...); err != nil {
		return fmt.Errorf("reading a %T from the cache: %w", list, err)
	}
	return nil
}
