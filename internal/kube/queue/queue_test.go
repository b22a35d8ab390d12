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
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
)

func newLimiter() workqueue.TypedRateLimiter[request] {
	return workqueue.NewTypedItemExponentialFailureRateLimiter[request](time.Millisecond, time.Second)
}

func newTestQueue() *queue { return New("test", newLimiter()).(*queue) }

func named(name string) request { return request{NamespacedName: types.NamespacedName{Name: name}} }

// Without this package's wrapper, controller-runtime's priority queue hangs in about 20% of these shutdowns.
func TestShutDownDoesNotHangUnderLoad(t *testing.T) {
	for round := range 100 {
		q := newTestQueue()
		var workers sync.WaitGroup
		for worker := range uint64(20) {
			workers.Go(func() {
				random := rand.New(rand.NewPCG(uint64(round), worker))
				for {
					r := named(fmt.Sprint(random.Int()))
					q.AddWithOpts(priorityqueue.AddOpts{Priority: ptr.To(random.Int())}, r)
					got, _, shutdown := q.GetWithPriority()
					if shutdown {
						return
					}
					q.Forget(got)
					q.Done(got)
				}
			})
		}
		time.Sleep(time.Duration(round) * 30 * time.Microsecond)
		q.ShutDown()
		ended := make(chan struct{})
		go func() {
			workers.Wait()
			close(ended)
		}()
		select {
		case <-ended:
		case <-time.After(30 * time.Second):
			t.Fatalf("in round %d a worker did not exit", round)
		}
	}
}

func TestGetReturnsHighestPriorityAtTimeOfCall(t *testing.T) {
	g := NewWithT(t)
	q := newTestQueue()
	defer q.ShutDown()
	for i, name := range []string{"low", "middle", "high"} {
		q.AddWithOpts(priorityqueue.AddOpts{Priority: ptr.To(i)}, named(name))
	}
	for i, name := range []string{"high", "middle", "low"} {
		got, priority, shutdown := q.GetWithPriority()
		g.Expect(got).To(Equal(named(name)))
		g.Expect(priority).To(Equal(2 - i))
		g.Expect(shutdown).To(BeFalse())
		q.Done(got)
		// A request with a higher priority goes first, even if it is added while no worker is waiting.
		if name == "high" {
			q.AddWithOpts(priorityqueue.AddOpts{Priority: ptr.To(5)}, named("higher"))
			got, _ := q.Get()
			g.Expect(got).To(Equal(named("higher")))
			q.Done(got)
		}
	}
}

func TestShutDownReleasesWorkersAndIgnoresLaterAdds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		q := newTestQueue()
		g.Expect(q.ShuttingDown()).To(BeFalse())
		waiting := make(chan bool)
		go func() {
			_, shutdown := q.Get()
			waiting <- shutdown
		}()
		synctest.Wait()
		q.ShutDownWithDrain()
		g.Expect(<-waiting).To(BeTrue(), "a waiting worker returns on shutdown")
		q.ShutDown()
		g.Expect(q.ShuttingDown()).To(BeTrue())
		q.Add(named("late"))
		q.AddAfter(named("later"), time.Millisecond)
		q.AddRateLimited(named("again"))
		_, _, shutdown := q.GetWithPriority()
		g.Expect(shutdown).To(BeTrue())
		// synctest fails the test if a goroutine remains.
	})
}
