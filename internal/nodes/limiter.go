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

package nodes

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

// turns let only so many reconciles talk to one workload cluster at once. A cluster
// that leaves requests unanswered holds a worker for each until it times out; it
// must not hold them all, or every other cluster would wait with it.
type clusterLimiter struct {
	// limit is the number of reconciles for each cluster.
	limit int

	mu      sync.Mutex
	queue   queue
	active  map[client.ObjectKey]int
	waiting map[client.ObjectKey]sets.Set[reconcile.Request]
	// hung is when a cluster last left a request unanswered.
	lastTimeout map[client.ObjectKey]time.Time
}

// share is the part of the workers that one cluster may hold: four clusters that
// hang in the same instant leave workers for the others.
const workerShareDivisor = 5

func newClusterLimiter(workers int) *clusterLimiter {
	return &clusterLimiter{
		limit:  max(1, workers/workerShareDivisor),
		active: map[client.ObjectKey]int{}, waiting: map[client.ObjectKey]sets.Set[reconcile.Request]{}, lastTimeout: map[client.ObjectKey]time.Time{},
	}
}

// source hands the controller's queue over, into which those that wait are put back.
func (l *clusterLimiter) source() source.Source {
	return source.Func(func(_ context.Context, q queue) error {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.queue = q
		return nil
	})
}

// enter tells whether a reconcile may talk to a cluster now; it must leave then.
// Where it may not, it is queued again once another has left.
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

// leave lets the next one in.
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

// gaveUp notes that a cluster, talked to at this moment, left a request unanswered.
// All that wait for their turn are queued: they have a condition to set.
func (l *clusterLimiter) recordTimeout(cluster client.ObjectKey, now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.lastTimeout[cluster] = now
	for req := range l.waiting[cluster] {
		l.queue.Add(req)
	}
	delete(l.waiting, cluster)
}

// hangs tells whether a cluster left a request unanswered and has answered none of
// Cluster API's health probes since.
func (l *clusterLimiter) timedOutSince(cluster client.ObjectKey, lastProbeSuccess time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.lastTimeout[cluster].After(lastProbeSuccess) {
		return true
	}
	delete(l.lastTimeout, cluster)
	return false
}
