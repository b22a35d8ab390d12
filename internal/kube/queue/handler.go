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

package queue

import (
	"context"
	"maps"
	"time"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
)

// EnqueueAfter is like handler.EnqueueRequestsFromMapFunc, but delays each request. A burst of events then causes
// one reconcile for each delay. requestsFor may depend only on the identity, the labels and the spec of an object.
func EnqueueAfter(delay time.Duration, requestsFor handler.MapFunc) handler.Funcs {
	type workQueue = workqueue.TypedRateLimitingInterface[request]
	enqueue := func(ctx context.Context, q workQueue, o client.Object) {
		for _, req := range requestsFor(ctx, o) {
			q.AddAfter(req, delay)
		}
	}
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q workQueue) { enqueue(ctx, q, e.Object) },
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q workQueue) {
			if mayMapDifferently(e.ObjectOld, e.ObjectNew) {
				enqueue(ctx, q, e.ObjectOld)
			}
			enqueue(ctx, q, e.ObjectNew)
		},
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q workQueue) { enqueue(ctx, q, e.Object) },
	}
}

// mayMapDifferently is false for an update of the status, which most updates are.
func mayMapDifferently(before, after client.Object) bool {
	hasSameSpec := before.GetUID() == after.GetUID() && before.GetGeneration() == after.GetGeneration()
	return !hasSameSpec || !maps.Equal(before.GetLabels(), after.GetLabels())
}
