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

package connections_test

import (
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/watchloop"
)

// subscribe returns a function that lists the later changes of Nodes, such as "a -> cordoned a".
func (f *fixture) subscribe() func() []string {
	describe := func(node *corev1.Node) string {
		switch {
		case node == nil:
			return "none"
		case node.Spec.Unschedulable:
			return "cordoned " + node.Name
		default:
			return node.Name
		}
	}
	var changes []string
	watches := workload.Watches{Lifetime: f.ctx, Lock: &sync.Mutex{}, OnSync: func() {}}
	f.clusters.StartNodeInformer(watches, prod, (*corev1.Node).DeepCopy, func(before, after *corev1.Node) {
		changes = append(changes, describe(before)+" -> "+describe(after))
	})
	synctest.Wait()
	existing := len(changes)
	return func() []string { return changes[existing:] }
}

func TestCachePassesOnEachChangeOfANodeOnce(t *testing.T) {
	test(t, func(f *fixture) {
		f.connect()
		changes := f.subscribe()
		f.server.add("b")
		f.server.cordon("b")
		f.server.delete("a")
		f.Expect(f.nodes()).To(ConsistOf("b"))
		f.Expect(f.GetNode(prod, "b")).To(HaveField("Spec.Unschedulable", true))

		pass(2 * watchloop.ShortTimeout) // The next watch must start after these changes.
		f.Expect(changes()).To(HaveExactElements("none -> b", "b -> cordoned b", "a -> none"))
	})
}

func TestCacheStoresNoBookmark(t *testing.T) {
	test(t, func(f *fixture) {
		f.connect()
		changes := f.subscribe()
		f.server.change(func() { f.server.record(watch.Bookmark, "") })
		f.server.add("b")
		f.Expect(f.nodes()).To(ConsistOf("a", "b"))
		f.Expect(changes()).To(HaveExactElements("none -> b"))
	})
}

func TestCacheServesNoNodesBetweenAnExpiredWatchAndTheNextList(t *testing.T) {
	test(t, func(f *fixture) {
		f.server.add("b")
		f.connect()
		changes := f.subscribe()
		f.server.change(func() {
			f.server.record(watch.Deleted, "a")
			f.server.record(watch.Modified, "b")
			f.server.record(watch.Added, "c")
			f.server.oldest = len(f.server.history)
		})
		f.Expect(f.nodes()).Error().To(MatchError(connections.ErrStale))

		pass(time.Second)
		f.Expect(f.events.Load()).To(BeEquivalentTo(1))
		f.Expect(f.nodes()).To(ConsistOf("b", "c"))
		f.Expect(changes()).To(ConsistOf("a -> none", "b -> cordoned b", "none -> c"))
	})
}

func TestCacheServesNodesOnlyAfterTheLastPageOfASlowList(t *testing.T) {
	test(t, func(f *fixture) {
		const added = 1200
		const pageDelay = connections.RequestTimeout - time.Second
		f.server.change(func() {
			f.server.pageDelay = pageDelay
			for i := range added {
				f.server.record(watch.Added, fmt.Sprint("worker-", i))
			}
		})
		for range 3 {
			f.Expect(f.nodes()).Error().To(HaveOccurred())
			pass(pageDelay)
		}
		f.Expect(f.nodes()).To(HaveLen(1 + added))
		f.Expect(f.server.lists.Load()).To(BeEquivalentTo(3))
	})
}
