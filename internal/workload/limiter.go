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

package workload

import (
	"context"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// clusterLimiter limits the number of reconciles that access one workload cluster at the same time.
type clusterLimiter struct {
	// limit is the maximum number of concurrent reconciles per cluster.
	limit int

	mu      sync.Mutex
	queue   queue
	active  map[client.ObjectKey]int
	waiting map[client.ObjectKey]sets.Set[reconcile.Request]
	// lastTimeout is the time at which a request to each cluster last timed out.
	lastTimeout map[client.ObjectKey]time.Time
}

// workerShareDivisor limits each cluster to 20% of the workers, so that four unresponsive clusters still leave
// workers for the others.
const workerShareDivisor = 5

func newClusterLimiter(workers int) *clusterLimiter {
	return &clusterLimiter{
		limit:  max(1, workers/workerShareDivisor),
		active: map[client.ObjectKey]int{}, waiting: map[client.ObjectKey]sets.Set[reconcile.Request]{}, lastTimeout: map[client.ObjectKey]time.Time{},
	}
}

// source returns a source that captures the controller's queue, so that the limiter can requeue waiting requests.
func (l *clusterLimiter) source() source.Source {
	return source.Func(func(_ context.Context, q queue) error {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.queue = q
		return nil
	})
}

func (l *clusterLimiter) enqueue(req reconcile.Request) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.queue.Add(req)
}

// tryAcquire takes one of a workload cluster's concurrency slots and reports whether it succeeded. On
// success, the caller must call release. On failure, req is requeued when a slot becomes free.
func (l *clusterLimiter) tryAcquire(cluster client.ObjectKey, req reconcile.Request) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.active[cluster] >= l.limit {
		if l.waiting[cluster] == nil {
			l.waiting[cluster] = sets.Set[reconcile.Request]{}
		}
		l.waiting[cluster].Insert(req)
		return false
	}

	l.waiting[cluster].Delete(req)
	l.active[cluster]++
	return true
}

// release frees one of a workload cluster's concurrency slots and requeues one waiting request.
func (l *clusterLimiter) release(cluster client.ObjectKey) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.active[cluster]--; l.active[cluster] == 0 {
		delete(l.active, cluster)
	}
	if next, found := l.waiting[cluster].PopAny(); found {
		l.queue.Add(next)
	} else {
		delete(l.waiting, cluster)
	}
}

// recordTimeout records that a request to the cluster timed out. It requeues all waiting requests, so that they
// can report the cluster as unreachable.
func (l *clusterLimiter) recordTimeout(cluster client.ObjectKey, now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.lastTimeout[cluster] = now
	for req := range l.waiting[cluster] {
		l.queue.Add(req)
	}
	delete(l.waiting, cluster)
}

// timeoutPause is the longest time for which one timeout stops the requests to a cluster.
const timeoutPause = 10 * time.Second

// timedOutSince reports whether a request to the cluster timed out after its last response to the Node watch, and less than
// timeoutPause ago.
func (l *clusterLimiter) timedOutSince(cluster client.ObjectKey, lastResponse, now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	timedOut := l.lastTimeout[cluster]
	if timedOut.After(lastResponse) && now.Sub(timedOut) < timeoutPause {
		return true
	}
	delete(l.lastTimeout, cluster)
	return false
}
