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

package requeue

import (
	"context"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// Build builds a controller whose backoff never delays a deadline. If r returns both an error and a RequeueAfter,
// it is retried after the backoff or after that delay, whichever is shorter.
func Build(b *builder.Builder, r reconcile.Reconciler) (controller.Controller, error) {
	wrapped := &deadlineKeeper{next: r}
	return b.WatchesRawSource(source.Func(func(_ context.Context, q queue) error {
		wrapped.queue = q // Sources start before the first reconcile.
		return nil
	})).Build(wrapped)
}

type deadlineKeeper struct {
	next  reconcile.Reconciler
	queue queue
}

func (k *deadlineKeeper) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	result, err := k.next.Reconcile(ctx, req)
	switch prioritized, hasPriorities := k.queue.(priorityqueue.PriorityQueue[reconcile.Request]); {
	case err == nil:
		return result, nil
	case result.RequeueAfter <= immediately: // A deadline that has passed must not disable the backoff.
	case hasPriorities:
		prioritized.AddWithOpts(priorityqueue.AddOpts{After: result.RequeueAfter, Priority: result.Priority}, req)
	default:
		k.queue.AddAfter(req, result.RequeueAfter)
	}
	return reconcile.Result{Priority: result.Priority}, err
}
