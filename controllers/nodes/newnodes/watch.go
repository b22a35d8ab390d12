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
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/workqueue"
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

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// Find out which new Nodes will get taints, and hold them until then.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters;machines;machinedeployments;machinepools,verbs=list;watch
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines;aetherinstallations;nodegates,verbs=list;watch

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	r.Nodes.NodeChanged = predicate.NewPredicateFuncs(func(o client.Object) bool { return mayNeedStep(o.(*corev1.Node), r.Clock.Now()) })
	r.Nodes.Requests = func(cluster client.ObjectKey) handler.MapFunc {
		return func(context.Context, client.Object) []reconcile.Request {
			return requestFor(cluster.Namespace, cluster.Name)
		}
	}

	ofMachine := func(_ context.Context, o client.Object) []reconcile.Request {
		return requestFor(o.GetNamespace(), o.(*clusterv1.Machine).Spec.ClusterName)
	}
	ofPool := func(_ context.Context, o client.Object) []reconcile.Request {
		return requestFor(o.GetNamespace(), pool.Of(o).ClusterName())
	}
	specOrLabelsChanged := builder.WithPredicates(predicate.Or[client.Object](predicate.GenerationChangedPredicate{}, predicate.LabelChangedPredicate{}))
	recordChanged := builder.WithPredicates(predicate.Funcs{UpdateFunc: initialTaintsChanged})

	b := ctrl.NewControllerManagedBy(mgr).
		Named(ControllerName).
		WithOptions(options).
		WatchesRawSource(source.Func(func(_ context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
			r.enqueue = queue.Add
			return nil
		})).
		For(&clusterv1.Cluster{}, builder.WithPredicates(predicate.Or(index.ClusterLifecycle(), predicate.LabelChangedPredicate{}))).
		Watches(&clusterv1.Machine{}, handler.EnqueueRequestsFromMapFunc(ofMachine), builder.WithPredicates(r.machineEvents())).
		Watches(&clusterv1.MachineDeployment{}, handler.EnqueueRequestsFromMapFunc(ofPool), recordChanged).
		Watches(&clusterv1.MachinePool{}, handler.EnqueueRequestsFromMapFunc(ofPool), recordChanged).
		// An AetherInstallation has the name of its Cluster.
		Watches(&v1alpha1.AetherInstallation{}, &handler.EnqueueRequestForObject{}, specOrLabelsChanged).
		Watches(&v1alpha1.NodeGate{}, handler.EnqueueRequestsFromMapFunc(r.clustersInNamespace), specOrLabelsChanged)
	return r.Nodes.Build(b, r, workload.SameName, options.MaxConcurrentReconciles)
}

func requestFor(namespace, cluster string) []reconcile.Request {
	return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: namespace, Name: cluster}}}
}

func initialTaintsChanged(e event.UpdateEvent) bool {
	return e.ObjectOld.GetAnnotations()[v1alpha1.InitialTaintsAnnotation] != e.ObjectNew.GetAnnotations()[v1alpha1.InitialTaintsAnnotation]
}

// machineEvents accepts the events of a Machine that cannot wait. In a settled Cluster, a change can only end a hold, and
// held Nodes are polled. A new Node has its own event. The creation of a Machine opens the connection to its Cluster.
func (r *Reconciler) machineEvents() predicate.Funcs {
	isSettled := func(o client.Object) bool {
		_, found := r.settled.Load(client.ObjectKey{Namespace: o.GetNamespace(), Name: o.(*clusterv1.Machine).Spec.ClusterName})
		return found
	}
	return predicate.Funcs{
		UpdateFunc: func(e event.UpdateEvent) bool {
			return initialTaintsChanged(e) || (linkChanged(e) && !isSettled(e.ObjectNew))
		},
		DeleteFunc: func(e event.DeleteEvent) bool { return !isSettled(e.Object) },
	}
}

// linkChanged accepts the updates that can link a Machine to a Node.
func linkChanged(e event.UpdateEvent) bool {
	before := e.ObjectOld.(*clusterv1.Machine)
	after := e.ObjectNew.(*clusterv1.Machine)
	return before.Spec.ProviderID != after.Spec.ProviderID ||
		before.Status.NodeRef != after.Status.NodeRef ||
		!slices.Equal(before.Status.Addresses, after.Status.Addresses)
}

func (r *Reconciler) clustersInNamespace(ctx context.Context, o client.Object) []reconcile.Request {
	clusters := &clusterv1.ClusterList{}
	if err := r.Client.List(ctx, clusters, client.InNamespace(o.GetNamespace()), client.UnsafeDisableDeepCopy); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list the Clusters that a NodeGate can affect", "namespace", o.GetNamespace())
	}
	return object.RequestsForItems(clusters.Items, nil)
}
