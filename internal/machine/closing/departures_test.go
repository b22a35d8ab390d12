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

package closing

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// watchedFixture drains a Node with the Pods web and db, in a cluster whose Pods can be watched.
type watchedFixture struct {
	*fixture
	*Drainer
	changes *watch.FakeWatcher
	// listVersion is the resource version of each list.
	listVersion string
	// watchErr is the result of each watch, and versions holds the resource version that each has asked for.
	watchErr error
	versions []string
	queue    workqueue.TypedRateLimitingInterface[ctrl.Request]
}

func identifiedPod(name string) *corev1.Pod {
	p := pod(name)
	p.UID = types.UID(name)
	return p
}

func runWatched(t *testing.T, test func(context.Context, Gomega, *watchedFixture)) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		f := &watchedFixture{fixture: newFixture(), changes: watch.NewFake(), listVersion: "42"}
		f.queue = workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[ctrl.Request]())
		defer f.changes.Stop()
		defer f.queue.ShutDown()

		f.Drainer = f.drainer(identifiedPod("web"), identifiedPod("db"))
		workloadtest.Connect(f.Nodes, client.ObjectKeyFromObject(f.cluster), interceptor.NewClient(f.Client.(client.WithWatch), interceptor.Funcs{
			List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
				defer list.SetResourceVersion(f.listVersion)
				return c.List(ctx, list, options...)
			},
			Watch: func(_ context.Context, _ client.WithWatch, _ client.ObjectList, options ...client.ListOption) (watch.Interface, error) {
				f.versions = append(f.versions, (&client.ListOptions{}).ApplyOptions(options).Raw.ResourceVersion)
				return f.changes, f.watchErr
			},
		}))
		g.Expect(f.Nodes.Source(1).Start(t.Context(), f.queue)).To(Succeed())
		test(t.Context(), g, f)
	})
}

// attemptsAfterStop returns the number of requested attempts after a Pod has stopped.
func (f *watchedFixture) attemptsAfterStop(name string) int {
	f.changes.Delete(identifiedPod(name))
	synctest.Wait()
	return f.queue.Len()
}

func TestDrainContinuesAsSoonAsItsLastEvictedPodHasStopped(t *testing.T) {
	runWatched(t, func(ctx context.Context, g Gomega, f *watchedFixture) {
		g.Expect(f.Drain(ctx, f.request()).RetryAfter).To(Equal(PollInterval))
		g.Expect(f.attemptsAfterStop("other")).To(BeZero())
		g.Expect(f.attemptsAfterStop("web")).To(BeZero())

		g.Expect(f.Drain(ctx, f.request()).RetryAfter).To(Equal(PollInterval)) // Its list is older than the end of web.
		g.Expect(f.versions).To(Equal([]string{"42"}), "both attempts share one watch")

		g.Expect(f.attemptsAfterStop("db")).To(Equal(1))
		next, _ := f.queue.Get()
		g.Expect(next.NamespacedName).To(Equal(client.ObjectKeyFromObject(f.machine)))
	})
}

func TestDrainContinuesAfterTheUnmountOfAPodWithAFinalizer(t *testing.T) {
	runWatched(t, func(ctx context.Context, g Gomega, f *watchedFixture) {
		f.Drain(ctx, f.request())
		f.changes.Delete(identifiedPod("web"))
		attemptsAfter := func(db *corev1.Pod) int {
			db.UID = "db"
			f.changes.Modify(db)
			synctest.Wait()
			return f.queue.Len()
		}

		g.Expect(attemptsAfter(stopped(30))).To(BeZero())
		g.Expect(attemptsAfter(stopped(0))).To(Equal(1))
	})
}

func TestDrainPollsIfItMayNotWatchPods(t *testing.T) {
	runWatched(t, func(ctx context.Context, g Gomega, f *watchedFixture) {
		f.watchErr = errForbidden
		f.Drain(ctx, f.request())
		synctest.Wait()
		g.Expect(f.Drain(ctx, f.request()).RetryAfter).To(Equal(time.Second))
	})
}

func TestDrainContinuesAtOnceIfItsWatchEnds(t *testing.T) {
	runWatched(t, func(ctx context.Context, g Gomega, f *watchedFixture) {
		f.Drain(ctx, f.request())
		f.changes.Stop()
		synctest.Wait()
		g.Expect(f.queue.Len()).To(Equal(1))
	})
}

func TestDrainPollsIfItsListIsOlderThanTheSharedWatch(t *testing.T) {
	runWatched(t, func(ctx context.Context, g Gomega, f *watchedFixture) {
		f.Drain(ctx, f.request())
		f.listVersion = "9"
		g.Expect(f.Drain(ctx, f.request()).RetryAfter).To(Equal(time.Second))
	})
}

func TestWatchedDrainContinuesAtItsTimeout(t *testing.T) {
	runWatched(t, func(ctx context.Context, g Gomega, f *watchedFixture) {
		r := f.request()
		r.Timeouts.Pods = time.Minute + 3*time.Second
		g.Expect(f.Drain(ctx, r).RetryAfter).To(Equal(3 * time.Second))
	})
}

func TestDrainPollsWhileABudgetRefusesAnEviction(t *testing.T) {
	runWatched(t, func(ctx context.Context, g Gomega, f *watchedFixture) {
		f.uncomputedPod = "db"
		g.Expect(f.Drain(ctx, f.request()).RetryAfter).To(Equal(time.Second))
		g.Expect(f.versions).To(BeEmpty())
	})
}
