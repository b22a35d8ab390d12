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

package scheduledmachine

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/workqueue"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// WithoutManager prepares a Reconciler for a test that calls Reconcile itself.
func WithoutManager(r *Reconciler) *Reconciler {
	r.connectParts()
	r.observer.Objects.Watcher.Start = func(client.Object) error { return nil }
	return r
}

// WatchDrain passes a Machine update to the event handler that detects a host being deleted while it still has Pods or
// attached volumes.
func WatchDrain(r *Reconciler, before, after client.Object) {
	q := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedItemBasedRateLimiter[reconcile.Request]())
	defer q.ShutDown()
	r.watchHostDeletions().Update(context.Background(), event.UpdateEvent{ObjectOld: before, ObjectNew: after}, q)
}

// IsNews passes a change of a cached object to the predicates of a Reconciler, and reports whether it causes a reconcile.
// One of the objects may be nil.
func IsNews(r *Reconciler, before, after client.Object) bool {
	expectations := r.observer.Expectations.ClearOnMachineEvents()
	switch after.(type) {
	case *v1alpha1.ScheduledMachine:
		return before == nil || r.isNews(event.UpdateEvent{ObjectOld: before, ObjectNew: after})
	case *clusterv1.Machine:
		return expectations.Create(event.CreateEvent{Object: after})
	case *corev1.Node:
		return before != nil && shutdown.CordonChanged.Update(event.UpdateEvent{ObjectOld: before, ObjectNew: after})
	}
	if _, wasNode := before.(*corev1.Node); wasNode {
		return false
	}
	_, wasMachine := before.(*clusterv1.Machine)
	return !wasMachine || expectations.Delete(event.DeleteEvent{Object: before})
}
