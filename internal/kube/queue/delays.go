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
	"cmp"
	"math"
	"sync"
	"time"

	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	"k8s.io/utils/third_party/forked/golang/btree"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
)

// jumpThreshold is how far the injected clock must advance relative to the real clock to count as having
// been set forward. Smaller differences occur on a busy machine, because the two clocks are not read at the
// same instant.
const jumpThreshold = 100 * time.Millisecond

// never is an effectively infinite delay. A delayed request is parked in the wrapped queue with this delay
// until the injected clock reaches its due time. Parking it there lets the wrapped queue merge duplicate
// requests and their priorities as usual.
const never = math.MaxInt64

// timerClock is a clock that can create timers.
type timerClock interface {
	clock.PassiveClock
	NewTimer(time.Duration) clock.Timer
}

// delay is a request with the time at which it is due.
type delay struct {
	request request
	due     time.Time
}

// delays holds at most one delay for each request, ordered by due time.
type delays struct {
	order     *btree.BTree[delay]
	byRequest map[request]delay
	// firstChanged signals that the earliest due time has changed.
	firstChanged chan struct{}
}

func newDelays() delays {
	return delays{order: btree.New(32, dueEarlier), byRequest: map[request]delay{}, firstChanged: make(chan struct{}, 1)}
}

func dueEarlier(a, b delay) bool {
	return cmp.Or(a.due.Compare(b.due), cmp.Compare(a.request.Namespace, b.request.Namespace), cmp.Compare(a.request.Name, b.request.Name)) < 0
}

// add delays a request, unless the request is already due at an earlier time.
func (d *delays) add(r request, due time.Time) {
	added := delay{request: r, due: due}
	if known, ok := d.byRequest[r]; ok && !added.due.Before(known.due) {
		return
	}

	d.remove(r)
	d.byRequest[r] = added
	d.order.ReplaceOrInsert(added)
	if first, _ := d.order.Min(); first == added {
		select {
		case d.firstChanged <- struct{}{}:
		default:
		}
	}
}

// remove deletes the delay of a request.
func (d *delays) remove(r request) {
	if known, ok := d.byRequest[r]; ok {
		delete(d.byRequest, r)
		d.order.Delete(known)
	}
}

// popDue removes and returns the requests that are due. It also returns the time until the next one is
// due.
func (d *delays) popDue(now time.Time) (requests []request, next time.Duration) {
	for {
		first, found := d.order.Min()
		if !found {
			return requests, never
		}
		if first.due.After(now) {
			return requests, first.due.Sub(now)
		}
		d.remove(first.request)
		requests = append(requests, first.request)
	}
}

// delayingQueue measures the delays of the wrapped queue with an injected clock, so that tests can skip
// ahead to a schedule transition.
type delayingQueue struct {
	priorityqueue.PriorityQueue[request]
	rateLimiter workqueue.TypedRateLimiter[request]
	clock       timerClock
	stopped     chan struct{}

	// mu keeps the delays consistent with the contents of the wrapped queue.
	mu     sync.Mutex
	delays delays
	// offsetAtStart holds, for each request in progress, how far the injected clock was ahead of the real clock
	// when a worker took the request.
	offsetAtStart map[request]time.Duration
}

func newDelayingQueue(wrapped priorityqueue.PriorityQueue[request], rateLimiter workqueue.TypedRateLimiter[request], c timerClock) *delayingQueue {
	q := &delayingQueue{
		PriorityQueue: wrapped,
		rateLimiter:   rateLimiter,
		clock:         c,
		stopped:       make(chan struct{}),
		delays:        newDelays(),
		offsetAtStart: map[request]time.Duration{},
	}
	go q.runTimer()
	return q
}

// GetWithPriority blocks until a request is ready, and marks it as in progress.
func (q *delayingQueue) GetWithPriority() (r request, priority int, shutdown bool) {
	r, priority, shutdown = q.PriorityQueue.GetWithPriority()
	q.mu.Lock()
	defer q.mu.Unlock()
	q.delays.remove(r) // The request is being processed now, so cancel any delayed requeue of it.
	q.offsetAtStart[r] = time.Until(q.clock.Now())
	return r, priority, shutdown
}

// Done marks a request as no longer in progress.
func (q *delayingQueue) Done(r request) {
	q.mu.Lock()
	delete(q.offsetAtStart, r)
	q.mu.Unlock()
	q.PriorityQueue.Done(r)
}

// ShutDown stops the wrapped queue and the timer goroutine. It must be called only once.
func (q *delayingQueue) ShutDown() {
	q.PriorityQueue.ShutDown()
	close(q.stopped)
}

// runTimer marks requests as ready when they are due. It returns when the queue is shut down.
func (q *delayingQueue) runTimer() {
	for !q.ShuttingDown() {
		now := q.clock.Now()
		timer := q.clock.NewTimer(q.releaseDue(now))
		// If the clock has jumped since it was read, the timer would fire late. Start over instead.
		if q.clock.Since(now) < time.Millisecond {
			select {
			case <-timer.C():
			case <-q.delays.firstChanged:
			case <-q.stopped:
			}
		}
		timer.Stop()
	}
}

// releaseDue marks all due requests as ready in one step, so that their priorities decide the order. It
// returns the time until the next request is due.
func (q *delayingQueue) releaseDue(now time.Time) (next time.Duration) {
	q.mu.Lock()
	defer q.mu.Unlock()
	due, next := q.delays.popDue(now)
	// Add the due requests with a 1ns delay, so that they queue behind requests of the same priority that are
	// already ready. The queue keeps the higher priority of a duplicate, so passing the lowest one preserves
	// each request's priority. As a side effect, workqueue_retries_total counts these requests twice.
	q.PriorityQueue.AddWithOpts(priorityqueue.AddOpts{After: time.Nanosecond, Priority: ptr.To(math.MinInt)}, due...)
	return next
}

// AddWithOpts queues requests, now or when they are due.
func (q *delayingQueue) AddWithOpts(o priorityqueue.AddOpts, requests ...request) {
	if q.ShuttingDown() {
		return
	}

	q.mu.Lock()
	defer q.mu.Unlock()
	// Read the clock once. A second reading could follow a jump that the check has missed, and add the jump to the delay.
	now := q.clock.Now()
	for _, r := range requests {
		after := o.After
		// If the clock jumped during the reconcile, the delay may be based on the old time. Requeue at once.
		offset, inProgress := q.offsetAtStart[r]
		if inProgress && time.Until(now)-offset > jumpThreshold {
			after = 0
		}
		if o.RateLimited {
			if retry := q.rateLimiter.When(r); after == 0 || retry < after {
				after = retry
			}
		}
		if after <= 0 {
			q.delays.remove(r)
			q.PriorityQueue.AddWithOpts(priorityqueue.AddOpts{Priority: o.Priority}, r)
			continue
		}
		q.PriorityQueue.AddWithOpts(priorityqueue.AddOpts{After: never, Priority: o.Priority}, r)
		q.delays.add(r, now.Add(after))
	}
}

// Add queues a request.
func (q *delayingQueue) Add(r request) { q.AddWithOpts(priorityqueue.AddOpts{}, r) }

// AddAfter queues a request after the given delay.
func (q *delayingQueue) AddAfter(r request, after time.Duration) {
	q.AddWithOpts(priorityqueue.AddOpts{After: after}, r)
}

// AddRateLimited queues a request when its next retry is due.
func (q *delayingQueue) AddRateLimited(r request) {
	q.AddWithOpts(priorityqueue.AddOpts{RateLimited: true}, r)
}
