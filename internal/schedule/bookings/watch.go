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

package bookings

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/queue"
)

// BatchDelay is how long changes are collected before a reconcile. Each reconcile reads all Bookings of a Cluster,
// so one for each change would make the cost of many Bookings quadratic.
const BatchDelay = 250 * time.Millisecond

// Changed accepts the events of Bookings that can change a schedule. That includes a report that a Booking has ended
// or matches nothing, which can bring another one within the limit.
func Changed() predicate.Predicate {
	return predicate.Funcs{
		CreateFunc: func(e event.CreateEvent) bool { return isOpen(e.Object.(*v1alpha1.Booking)) },
		DeleteFunc: func(e event.DeleteEvent) bool { return isOpen(e.Object.(*v1alpha1.Booking)) },
		UpdateFunc: func(e event.UpdateEvent) bool {
			before, after := e.ObjectOld.(*v1alpha1.Booking), e.ObjectNew.(*v1alpha1.Booking)
			isEdited := before.UID != after.UID || before.Generation != after.Generation
			return isEdited || countsTowardLimit(before) != countsTowardLimit(after) || isOpen(before) != isOpen(after)
		},
	}
}

func countsTowardLimit(b *v1alpha1.Booking) bool { return claimOf(b) != unmatched }

// EnqueueForCluster enqueues the requests that ofCluster returns for the Cluster of a Booking. That Cluster has only
// its name and namespace set.
func EnqueueForCluster(ofCluster handler.MapFunc) handler.EventHandler {
	return queue.EnqueueAfter(BatchDelay, func(ctx context.Context, o client.Object) []reconcile.Request {
		b := o.(*v1alpha1.Booking)
		return ofCluster(ctx, &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: b.Namespace, Name: b.Spec.ClusterName}})
	})
}

// EnqueueMachine enqueues the ScheduledMachine that a Booking names. Use it without [Changed], because only the
// status shows that a Booking has come within the limit.
func EnqueueMachine() handler.EventHandler {
	return queue.EnqueueAfter(BatchDelay, func(_ context.Context, o client.Object) []reconcile.Request {
		b := o.(*v1alpha1.Booking)
		if b.Spec.ScheduledMachine == "" {
			return nil
		}
		return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: b.Namespace, Name: b.Spec.ScheduledMachine}}}
	})
}
