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

// Package queue wraps controller-runtime's priority queue. The wrapper avoids a deadlock at shutdown,
// and can measure delays with an injected clock.
//
// In controller-runtime v0.24, the queue holds its locks while it passes an item to a worker. If that
// worker has exited because of a shutdown, the locks are never released and the other workers block.
// The manager then keeps its lease until its grace period ends, and exits with an error. The bug is
// kubernetes-sigs/controller-runtime#3538, which is fixed in v0.25.
//
// client-go's delaying queue accepts a clock, but has no priorities. The delays of this package therefore replace those of
// the priority queue, but only with an injected clock.
package queue

import (
	"context"

	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

type request = reconcile.Request

// New returns a queue that uses the real clock. Assign it to controller.Options.NewQueue.
func New(controllerName string, rateLimiter workqueue.TypedRateLimiter[request]) workqueue.TypedRateLimitingInterface[request] {
	return withSafeShutdown(newPriorityQueue(controllerName, rateLimiter))
}

// WithClock returns a constructor like [New] whose queues measure RequeueAfter, AddAfter and retry delays
// with the given clock. It returns New itself for the real clock, and for a clock without timers.
func WithClock(c clock.PassiveClock) func(string, workqueue.TypedRateLimiter[request]) workqueue.TypedRateLimitingInterface[request] {
	injected, hasTimers := c.(timerClock)
	if _, isReal := c.(clock.RealClock); isReal || !hasTimers {
		return New
	}
	return func(controllerName string, rateLimiter workqueue.TypedRateLimiter[request]) workqueue.TypedRateLimitingInterface[request] {
		return withSafeShutdown(newDelayingQueue(newPriorityQueue(controllerName, rateLimiter), rateLimiter, injected))
	}
}

// Small is like [WithClock] for one of thousands of queues. It has no priorities and no metrics, and with the real
// clock it runs one goroutine instead of five.
func Small(c clock.PassiveClock, rateLimiter workqueue.TypedRateLimiter[request]) workqueue.TypedRateLimitingInterface[request] {
	if _, isReal := c.(clock.RealClock); isReal {
		return workqueue.NewTypedRateLimitingQueue(rateLimiter)
	}
	return WithClock(c)("", rateLimiter)
}

func newPriorityQueue(controllerName string, rateLimiter workqueue.TypedRateLimiter[request]) priorityqueue.PriorityQueue[request] {
	return priorityqueue.New(controllerName, func(o *priorityqueue.Opts[request]) { o.RateLimiter = rateLimiter })
}

// queue lets a single goroutine read from the wrapped queue on behalf of all workers. The same
// goroutine shuts the wrapped queue down, so no reader is waiting on it at that moment.
type queue struct {
	priorityqueue.PriorityQueue[request]

	workerReady chan struct{}
	items       chan item
	running     context.Context // Canceled by ShutDown.
	stop        context.CancelFunc
}

type item struct {
	request  request
	priority int
}

func withSafeShutdown(wrapped priorityqueue.PriorityQueue[request]) *queue {
	q := &queue{PriorityQueue: wrapped, workerReady: make(chan struct{}), items: make(chan item)}
	q.running, q.stop = context.WithCancel(context.Background())
	go q.dispatch()
	return q
}

// dispatch passes items to workers until shutdown. It takes an item only when a worker is ready, so
// that an item with a higher priority can still overtake the waiting ones.
func (q *queue) dispatch() {
	defer q.PriorityQueue.ShutDown()
	for {
		select {
		case <-q.workerReady:
		case <-q.running.Done():
			return
		}
		var next item
		next.request, next.priority, _ = q.PriorityQueue.GetWithPriority()
		select {
		case q.items <- next:
		case <-q.running.Done():
			return
		}
	}
}

// GetWithPriority blocks until an item is ready or the queue is shut down.
func (q *queue) GetWithPriority() (_ request, priority int, shutdown bool) {
	// Check for shutdown first, because select picks at random if both cases are ready.
	if q.ShuttingDown() {
		return request{}, 0, true
	}

	select {
	case q.workerReady <- struct{}{}:
	case <-q.running.Done():
		return request{}, 0, true
	}
	select {
	case next := <-q.items:
		return next.request, next.priority, q.ShuttingDown()
	case <-q.running.Done():
		return request{}, 0, true
	}
}

// Get is like GetWithPriority, but does not return the priority.
func (q *queue) Get() (_ request, shutdown bool) {
	got, _, shutdown := q.GetWithPriority()
	return got, shutdown
}

// ShutDown stops the queue and unblocks all waiting workers.
func (q *queue) ShutDown() {
	q.stop()
	// The dispatch goroutine may be blocked on the wrapped queue. An empty request wakes it up.
	q.Add(request{})
}

// ShutDownWithDrain is the same as ShutDown, as in controller-runtime's priority queue.
func (q *queue) ShutDownWithDrain() { q.ShutDown() }

// ShuttingDown reports whether ShutDown was called.
func (q *queue) ShuttingDown() bool { return q.running.Err() != nil }
