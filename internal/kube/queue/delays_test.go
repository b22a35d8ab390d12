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
	"fmt"
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
)

// moment is long enough for due requests to become ready.
const moment = time.Microsecond

// ready removes and returns all ready requests, in order.
func ready(q priorityqueue.PriorityQueue[request]) []string {
	time.Sleep(moment)
	synctest.Wait()
	got := []string{}
	for q.Len() > 0 {
		next, priority, _ := q.GetWithPriority()
		got = append(got, fmt.Sprint(next.Name, " ", priority))
		q.Done(next)
		synctest.Wait()
	}
	return got
}

func after(d time.Duration, priority int) priorityqueue.AddOpts {
	return priorityqueue.AddOpts{After: d, Priority: ptr.To(priority)}
}

func TestQueueMeasuresDelaysWithInjectedClock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		fake := clocktesting.NewFakeClock(time.Now())
		q := WithClock(fake)("test", newLimiter()).(*queue)
		defer q.ShutDown()

		q.AddWithOpts(after(time.Hour, 1), named("low"))
		q.AddWithOpts(after(time.Hour-time.Second, 2), named("middle"))
		q.AddWithOpts(after(time.Hour, 3), named("high"))
		q.AddWithOpts(after(2*time.Hour, 4), named("later"))
		q.AddRateLimited(named("retry"))
		time.Sleep(3 * time.Hour)
		g.Expect(ready(q)).To(BeEmpty(), "the real clock must not matter")
		fake.Step(time.Minute)
		g.Expect(ready(q)).To(Equal([]string{"retry 0"}))
		fake.Step(59 * time.Minute)
		g.Expect(ready(q)).To(Equal([]string{"high 3", "middle 2", "low 1"}), "all at once, by priority")

		worker := make(chan string)
		go func() {
			next, _ := q.Get()
			worker <- next.Name
		}()
		synctest.Wait()
		fake.Step(time.Hour)
		g.Expect(<-worker).To(Equal("later"), "a waiting worker wakes up")
	})
}

// jumpingClock is a clock that jumps forward between a call of Now and the creation of a timer.
type jumpingClock struct{ *clocktesting.FakeClock }

func (c jumpingClock) NewTimer(d time.Duration) clock.Timer {
	if d < time.Hour {
		c.Step(time.Second)
	}
	return c.FakeClock.NewTimer(d)
}

func TestQueueTimerIsNotLateAfterClockJump(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := WithClock(jumpingClock{clocktesting.NewFakeClock(time.Now())})("test", newLimiter()).(*queue)
		defer q.ShutDown()
		q.AddAfter(named("a"), 10*time.Second)
		NewWithT(t).Expect(ready(q)).To(Equal([]string{"a 0"}))
	})
}

func TestQueueRequeuesAtOnceIfClockJumpsDuringReconcile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		fake := clocktesting.NewFakeClock(time.Now())
		q := WithClock(fake)("test", newLimiter()).(*queue)
		defer q.ShutDown()
		work := func(forward time.Duration) []string {
			next, _ := q.Get()
			fake.Step(forward)
			q.AddAfter(next, time.Hour) // The delay was computed before the clock jumped.
			q.Done(next)
			return ready(q)
		}
		q.Add(named("a"))
		g.Expect(work(time.Hour)).To(Equal([]string{"a 0"}), "the request is due, because the clock jumped past its time")
		q.Add(named("a"))
		g.Expect(work(0)).To(BeEmpty())
		fake.Step(time.Hour)
		g.Expect(ready(q)).To(Equal([]string{"a 0"}))
	})
}

// jumpingQueue advances a clock by an hour whenever a request is added with the delay `never`.
type jumpingQueue struct {
	priorityqueue.PriorityQueue[request]
	clock *clocktesting.FakeClock
}

func (q jumpingQueue) AddWithOpts(o priorityqueue.AddOpts, requests ...request) {
	if o.After == never {
		q.clock.Step(time.Hour)
	}
	q.PriorityQueue.AddWithOpts(o, requests...)
}

func TestQueueIsNotLateIfClockJumpsDuringRequeue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fake := clocktesting.NewFakeClock(time.Now())
		q := newDelayingQueue(jumpingQueue{newPriorityQueue("test", newLimiter()), fake}, newLimiter(), fake)
		defer q.ShutDown()
		q.Add(named("a"))
		next, _, _ := q.GetWithPriority()
		q.AddAfter(next, time.Hour)
		q.Done(next)
		NewWithT(t).Expect(ready(q)).To(Equal([]string{"a 0"}))
	})
}

func TestQueueUsesRealClockIfInjectedClockHasNoTimers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		q := WithClock(clocktesting.NewFakePassiveClock(time.Time{}))("test", newLimiter()).(*queue)
		defer q.ShutDown()
		q.AddAfter(named("a"), time.Hour)
		time.Sleep(time.Hour - 2*moment)
		g.Expect(ready(q)).To(BeEmpty())
		time.Sleep(2 * moment)
		g.Expect(ready(q)).To(Equal([]string{"a 0"}))
	})
}

// A request that is added twice, with another delay or priority, is returned at the same time and position
// as by the wrapped queue.
func TestDelayingQueueOrdersLikeThePriorityQueue(t *testing.T) {
	for seed := range uint64(200) {
		synctest.Test(t, func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			ours := WithClock(struct{ clock.RealClock }{})("test", newLimiter()).(*queue) // The wrapper type counts as an injected clock.
			defer ours.ShutDown()
			theirs := priorityqueue.New("test", func(o *priorityqueue.Opts[request]) { o.RateLimiter = newLimiter() })
			defer theirs.ShutDown()
			for step := range 100 {
				r := named(fmt.Sprint(random.IntN(8)))
				o := after(time.Duration(random.IntN(4))*time.Second, random.IntN(3))
				o.RateLimited = random.IntN(4) == 0
				for _, q := range []priorityqueue.PriorityQueue[request]{ours, theirs} {
					q.AddWithOpts(o, r)
					synctest.Wait()
				}
				time.Sleep(time.Duration(random.IntN(3))*500*time.Millisecond + moment)
				if random.IntN(3) == 0 {
					NewWithT(t).Expect(ready(ours)).To(Equal(ready(theirs)), "seed %d, step %d", seed, step)
				}
			}
		})
	}
}

func TestQueueLeavesDelaysOfRealClockToThePriorityQueue(t *testing.T) {
	q := WithClock(clock.RealClock{})("test", newLimiter()).(*queue)
	defer q.ShutDown()
	NewWithT(t).Expect(q.PriorityQueue).NotTo(BeAssignableToTypeOf(&delayingQueue{}))
}
