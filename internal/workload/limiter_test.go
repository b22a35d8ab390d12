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
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

func newTestLimiter(t *testing.T, workers int) (*clusterLimiter, workqueue.TypedRateLimitingInterface[reconcile.Request]) {
	t.Helper()
	q := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())
	t.Cleanup(q.ShutDown)
	g := newClusterLimiter(workers)
	NewWithT(t).Expect(g.source().Start(context.Background(), q)).To(Succeed())
	return g, q
}

func key(name string) client.ObjectKey { return client.ObjectKey{Name: name} }

func request(name string) reconcile.Request { return reconcile.Request{NamespacedName: key(name)} }

func entryCount(t *clusterLimiter) int { return len(t.active) + len(t.waiting) + len(t.lastTimeout) }

func TestClusterLimiterLimitsWorkersPerCluster(t *testing.T) {
	for _, row := range []struct{ workers, share int }{{1, 1}, {4, 1}, {5, 1}, {10, 2}, {20, 4}, {100, 20}} {
		t.Run(fmt.Sprint(row.workers, " workers"), func(t *testing.T) {
			g := NewWithT(t)
			limiter, _ := newTestLimiter(t, row.workers)
			for i := range row.share {
				g.Expect(limiter.tryAcquire(key("a"), request(fmt.Sprint(i)))).To(BeTrue())
			}
			g.Expect(limiter.tryAcquire(key("a"), request("late"))).To(BeFalse())
			g.Expect(limiter.tryAcquire(key("b"), request("other"))).To(BeTrue(), "another cluster has a share of its own")
		})
	}
}

func TestClusterLimiterRequeuesOneWaiterPerRelease(t *testing.T) {
	g := NewWithT(t)
	limiter, q := newTestLimiter(t, 5)
	g.Expect(limiter.tryAcquire(key("a"), request("first"))).To(BeTrue())
	for range 2 { // A repeated request is queued only once.
		g.Expect(limiter.tryAcquire(key("a"), request("second"))).To(BeFalse())
	}
	g.Expect(limiter.tryAcquire(key("a"), request("third"))).To(BeFalse())
	g.Expect(q.Len()).To(BeZero())
	for left := range 2 {
		limiter.release(key("a"))
		g.Expect(q.Len()).To(Equal(1), "after %d left", left+1)
		next, _ := q.Get()
		q.Done(next)
		g.Expect(limiter.tryAcquire(key("a"), next)).To(BeTrue())
	}
	limiter.release(key("a"))
	g.Expect(q.Len()).To(BeZero())
	g.Expect(entryCount(limiter)).To(BeZero(), "nothing is remembered of a cluster that nobody talks to")
}

func TestClusterLimiterTracksTimeouts(t *testing.T) {
	g := NewWithT(t)
	limiter, q := newTestLimiter(t, 5)
	now := time.Now()
	g.Expect(limiter.timedOutSince(key("a"), now, now)).To(BeFalse())
	g.Expect(limiter.tryAcquire(key("a"), request("first"))).To(BeTrue())
	g.Expect(limiter.tryAcquire(key("a"), request("second"))).To(BeFalse())
	g.Expect(limiter.tryAcquire(key("a"), request("third"))).To(BeFalse())
	limiter.recordTimeout(key("a"), now)
	g.Expect(q.Len()).To(Equal(2), "all that wait have a condition to set")
	limiter.release(key("a"))

	g.Expect(limiter.timedOutSince(key("a"), now.Add(-time.Second), now)).To(BeTrue(), "the last answer came before")
	g.Expect(limiter.timedOutSince(key("b"), now.Add(-time.Second), now)).To(BeFalse(), "another cluster")
	g.Expect(limiter.timedOutSince(key("a"), now.Add(time.Second), now)).To(BeFalse(), "a health probe was answered since")
	g.Expect(limiter.timedOutSince(key("a"), now.Add(-time.Second), now)).To(BeFalse(), "that is forgotten now")
	limiter.recordTimeout(key("a"), now)
	g.Expect(limiter.timedOutSince(key("a"), now.Add(-time.Second), now.Add(timeoutPause))).To(BeFalse(), "the next probe is too far off")
	g.Expect(entryCount(limiter)).To(BeZero())
}

func TestClusterLimiterUnderConcurrency(t *testing.T) {
	g := NewWithT(t)
	const workers, requests = 10, 1000
	limiter, q := newTestLimiter(t, workers)
	var active, most, done atomic.Int64
	for i := range requests {
		q.Add(request(fmt.Sprint(i)))
	}
	var group sync.WaitGroup
	for range workers {
		group.Go(func() {
			for {
				req, shutdown := q.Get()
				if shutdown {
					return
				}
				if limiter.tryAcquire(key("a"), req) {
					for n := active.Add(1); ; {
						if m := most.Load(); n <= m || most.CompareAndSwap(m, n) {
							break
						}
					}
					active.Add(-1)
					limiter.release(key("a"))
					if done.Add(1) == requests {
						q.ShutDown()
					}
				}
				q.Done(req)
			}
		})
	}
	group.Wait()
	g.Expect(done.Load()).To(BeNumerically("==", requests), "each has its turn")
	g.Expect(most.Load()).To(BeNumerically("<=", workers/workerShareDivisor))
}
