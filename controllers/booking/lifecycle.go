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
	"fmt"
	"time"

	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/parent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// LifecycleControllerName identifies the [LifecycleReconciler] in logs and metrics.
const LifecycleControllerName = "bookinglifecycle"

// retention is how long an ended Booking is kept, so that users can find out why their Nodes are gone.
const retention = 24 * time.Hour

// Record the Cluster of each Booking, and delete Bookings with that Cluster or a day after their end.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=bookings,verbs=get;list;watch;patch;delete

// The admission policy for Bookings requires this permission to change or delete the Booking of another user.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=bookings/status,verbs=update

// LifecycleReconciler deletes a Booking after its end, or with its Cluster. The Cluster is not its owner, so that
// GitOps tools can prune it.
type LifecycleReconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	Clock  clock.PassiveClock
	// WatchFilterValue limits the controller to the Bookings of Clusters whose cluster.x-k8s.io/watch-filter label
	// has this value.
	WatchFilterValue string

	// apiReader reads without the cache.
	apiReader client.Reader
}

// SetupWithManager registers the controller with the manager.
func (r *LifecycleReconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	r.apiReader = mgr.GetAPIReader()
	return ctrl.NewControllerManagedBy(mgr).
		Named(LifecycleControllerName).
		WithOptions(options).
		For(&v1alpha1.Booking{}).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(r.bookingsOf), builder.WithPredicates(index.ClusterLifecycle())).
		Complete(r)
}

// bookingsOf maps a Cluster to its Bookings, including those that have ended.
func (r *LifecycleReconciler) bookingsOf(ctx context.Context, cluster client.Object) []reconcile.Request {
	list := &v1alpha1.BookingList{}
	err := r.Client.List(ctx, list, client.InNamespace(cluster.GetNamespace()), client.UnsafeDisableDeepCopy)
	if availability.Ignore(err) != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list the Bookings of a Cluster", "Cluster", klog.KObj(cluster))
	}
	return object.RequestsForItems(list.Items, func(b *v1alpha1.Booking) bool { return b.Spec.ClusterName == cluster.GetName() })
}

// Reconcile records the Cluster of one Booking, or deletes the Booking.
func (r *LifecycleReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	b := &v1alpha1.Booking{}
	if err := r.Client.Get(ctx, req.NamespacedName, b); err != nil {
		return ctrl.Result{}, availability.Ignore(client.IgnoreNotFound(err))
	}

	cluster, err := inputs.ReadCluster(ctx, r.Client, b.Namespace, b.Spec.ClusterName)
	if err != nil || !isOurs(cluster, r.WatchFilterValue) || !b.DeletionTimestamp.IsZero() {
		return ctrl.Result{}, err
	}
	if cluster != nil && ptr.Deref(cluster.Spec.Paused, false) { // A move fails if one of its objects disappears.
		return ctrl.Result{}, nil
	}

	collector := parent.Collector{Client: r.Client, APIReader: r.apiReader}
	isOrphan, err := collector.DeleteIfOrphan(ctx, b, &clusterv1.Cluster{}, b.Spec.ClusterName)
	if isOrphan || err != nil {
		return ctrl.Result{}, err
	}

	remaining := expiryOf(b).Sub(r.Clock.Now())
	switch {
	case remaining <= 0 && wasMissed(b): // The status that reports this triggers the next reconcile.
		return ctrl.Result{}, nil
	case remaining <= 0:
		return ctrl.Result{}, r.delete(ctx, b)
	case cluster == nil || !parent.ShouldRecord(b, cluster):
		return ctrl.Result{RequeueAfter: remaining}, nil
	default:
		return ctrl.Result{}, r.recordCluster(ctx, b, cluster)
	}
}

// expiryOf returns the time at which a Booking is deleted. One that was created with an end in the past, or that the
// manager has missed, is kept as long as any other, so that its status can report that.
func expiryOf(b *v1alpha1.Booking) time.Time {
	if missed := schedule.MissedBooking(b); missed != nil && missed.LastTransitionTime.After(b.Spec.Until.Time) {
		return missed.LastTransitionTime.Add(retention)
	}
	return instants.Latest(b.Spec.Until.Time, b.CreationTimestamp.Time).Add(retention)
}

// delete deletes a Booking, unless a user has changed it since it was read.
func (r *LifecycleReconciler) delete(ctx context.Context, b *v1alpha1.Booking) error {
	err := r.Client.Delete(ctx, b, client.Preconditions{UID: &b.UID, ResourceVersion: &b.ResourceVersion})
	if err != nil && !status.IsStaleWrite(err) {
		return fmt.Errorf("deleting the ended Booking: %w", err)
	}
	return nil
}

// recordCluster also removes the owner reference that an earlier release added.
func (r *LifecycleReconciler) recordCluster(ctx context.Context, b *v1alpha1.Booking, cluster *clusterv1.Cluster) error {
	_, err := status.Metadata(ctx, r.Client, b, func(b *v1alpha1.Booking) { parent.Record(b, cluster) })
	if err != nil {
		return fmt.Errorf("recording Cluster %s on the Booking: %w", cluster.Name, err)
	}
	return nil
}

// isOurs reports whether this manager handles the Bookings of a Cluster, which may be nil. Users need not know the
// watch filter, so the Cluster's label decides. If the Cluster is missing, all managers write the same status.
func isOurs(cluster *clusterv1.Cluster, filter string) bool {
	return cluster == nil || index.Ours(cluster, filter)
}
