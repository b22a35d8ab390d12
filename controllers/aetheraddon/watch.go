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

package aetheraddon

import (
	"context"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/predicates"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/queue"
)

// debounceDelay postpones a reconcile, so that simultaneous changes to many Clusters cause one reconcile
// and one status update.
const debounceDelay = 100 * time.Millisecond

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	log := ctrl.LoggerFrom(ctx).WithValues("controller", controllerName)
	filter := predicates.ResourceHasFilterLabel(mgr.GetScheme(), log, r.WatchFilterValue)
	inNamespace := queue.EnqueueAfter(debounceDelay, r.addonsInNamespace)
	owners := queue.EnqueueAfter(debounceDelay, owningAddon)
	owners.DeleteFunc = inNamespace.DeleteFunc // Another AetherAddon may be waiting to install Aether in this Cluster.
	return ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		For(&v1alpha1.AetherAddon{}, builder.WithPredicates(filter)).
		// Deleting an AetherAddon or changing its selector can release Clusters to other AetherAddons.
		Watches(&v1alpha1.AetherAddon{}, inNamespace, builder.WithPredicates(filter, predicate.GenerationChangedPredicate{})).
		Watches(&clusterv1.Cluster{}, inNamespace, builder.WithPredicates(filter, clusterChanged())).
		Watches(&v1alpha1.AetherInstallation{}, owners).
		Complete(r)
}

// owningAddon maps an AetherInstallation to the AetherAddon that manages it.
func owningAddon(_ context.Context, o client.Object) []reconcile.Request {
	return []reconcile.Request{{NamespacedName: client.ObjectKey{
		Namespace: o.GetNamespace(), Name: o.(*v1alpha1.AetherInstallation).Spec.AddonName,
	}}}
}

// addonsInNamespace maps an object to all AetherAddons in its namespace. A namespace has few of them, so
// they are not filtered by selector here.
func (r *Reconciler) addonsInNamespace(ctx context.Context, o client.Object) []reconcile.Request {
	list := &v1alpha1.AetherAddonList{}
	if err := r.Client.List(ctx, list, client.InNamespace(o.GetNamespace())); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list AetherAddons", "namespace", o.GetNamespace())
		return nil
	}
	return object.RequestsForItems(list.Items, nil)
}

// clusterChanged accepts changes to a Cluster's lifecycle, labels or connection status.
func clusterChanged() predicate.Predicate {
	return predicate.Or(index.ClusterLifecycle(), predicate.LabelChangedPredicate{}, predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return isConnected(e.ObjectOld.(*clusterv1.Cluster)) != isConnected(e.ObjectNew.(*clusterv1.Cluster))
	}})
}
