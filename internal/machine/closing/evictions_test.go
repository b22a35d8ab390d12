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
	"fmt"
	"maps"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// refuseSlowly returns a Drainer for five protected Pods. Each refusal takes 3 seconds, so an attempt has time for two.
func (f *fixture) refuseSlowly() *Drainer {
	f.evictionDelay = 3 * time.Second
	f.evictionErr = apierrors.NewTooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", 0)
	var pods []client.Object
	for i := range 5 {
		pods = append(pods, pod(fmt.Sprint("db-", i)))
	}
	return f.drainer(pods...)
}

func TestDrainContinuesSlowEvictionsWhereTheLastAttemptEnded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		f := newFixture()
		d := f.refuseSlowly()

		for _, requested := range [][]string{{"db-0", "db-1"}, {"db-2", "db-3"}, {"db-4"}, {"db-0", "db-1"}} {
			clear(f.evicted)
			started := time.Now()
			d.Drain(t.Context(), f.request())
			g.Expect(slices.Sorted(maps.Keys(f.evicted))).To(Equal(requested))
			g.Expect(time.Since(started)).To(Equal(time.Duration(len(requested))*f.evictionDelay), "the requests are in series")
		}
	})
}

func TestDrainDoesNotLetSlowEvictionsUseUpTheTimeToStop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, f := NewWithT(t), newFixture()
		d := f.refuseSlowly()
		g.Expect(d.Drain(t.Context(), f.overdue()).Progress.Stop.GivenUp).To(HaveLen(2))
		g.Expect(d.Drain(t.Context(), f.overdue()).Progress.Stop.GivenUp).To(HaveLen(5))
	})
}

func TestDrainGivesEachRequestTenSeconds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, f := NewWithT(t), newFixture()
		f.listDelay, f.evictionDelay = 9*time.Second, 9*time.Second

		report := f.drainer(pod("web"), attachedTo("pc-1")).Drain(t.Context(), f.request())
		g.Expect(f.evicted).To(HaveKey("web"))
		g.Expect(report.Obstacle).To(And(ContainSubstring("jobs/web: deletionTimestamp set"), HaveSuffix("Still attached: data")))
	})
}

func TestDrainIgnoresTheRefusalsOfAnEarlierDrain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture()
		d := f.refuseSlowly()
		for range 3 {
			d.Drain(t.Context(), f.request())
		}

		shutdown.Drain{Started: time.Now().Add(-time.Minute)}.SetOn(&f.machine.ObjectMeta)
		NewWithT(t).Expect(d.Drain(t.Context(), f.overdue())).To(And(
			HaveField("IsOver", false), HaveField("Obstacle", MatchRegexp("jobs/db-4: .*waits for its turn"))))
	})
}

func TestDrainLooksAgainSoonOnlyWhilePodsAreLeaving(t *testing.T) {
	g := NewWithT(t)
	f := newFixture()
	d := f.drainer(pod("web"), pod("database"))
	r := f.request()
	delayAfter := func(wait time.Duration) time.Duration {
		r.Now = r.Now.Add(wait)
		return d.Drain(t.Context(), r).RetryAfter
	}

	g.Expect(delayAfter(0)).To(Equal(time.Second))
	g.Expect(delayAfter(6 * time.Second)).To(Equal(3 * time.Second))
	g.Expect(delayAfter(time.Minute)).To(Equal(PollInterval))
	g.Expect(d.Client.Delete(t.Context(), pod("web"))).To(Succeed())
	g.Expect(delayAfter(PollInterval)).To(Equal(time.Second))
}

func TestDrainAsksABudgetOnceForItsReplicasAndNamesTheirUIDs(t *testing.T) {
	g, f := NewWithT(t), newFixture()
	refusal := apierrors.NewTooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", 0)
	refusal.ErrStatus.Details.Causes = []metav1.StatusCause{{Type: policyv1.DisruptionBudgetCause}}
	f.evictionErr = refusal
	replica := func(name string, ready corev1.ConditionStatus) *corev1.Pod {
		p := identifiedPod(name)
		p.Labels["app"] = "web"
		p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: ready}}
		return p
	}

	d := f.drainer(identifiedPod("db"), replica("web-1", corev1.ConditionTrue), replica("web-2", corev1.ConditionTrue), replica("web-3", corev1.ConditionFalse))
	g.Expect(d.Drain(t.Context(), f.overdue()).Progress.Stop.GivenUp).To(HaveLen(4))
	g.Expect(f.evictedUIDs).To(Equal([]types.UID{"db", "web-1", "web-3"}))
}

func TestDrainNamesEachEvictedPodThatLosesWorkOnce(t *testing.T) {
	g, f := NewWithT(t), newFixture()
	f.uncomputedPod = "refused"
	replica := returned(func(p *corev1.Pod) { p.Spec.Tolerations = nil })
	d := f.drainer(pod("bare"), pod("refused"), replica, daemonPod())

	g.Expect(d.Drain(t.Context(), f.request()).LostWork).To(Equal("The drain of Machine desk has evicted Pods that lose work: jobs/bare"))
	g.Expect(d.Drain(t.Context(), f.request()).LostWork).To(BeEmpty())
}
