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
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// laggingFixture drains a Node in a cluster whose API server's cache has the given Pods, and lags from then on.
type laggingFixture struct {
	*fixture
	*Drainer
	Gomega
	server *workloadtest.LaggingCache
}

func newLaggingFixture(t *testing.T, objects ...client.Object) laggingFixture {
	f := laggingFixture{fixture: newFixture(), Gomega: NewWithT(t)}
	f.Drainer = f.drainer(objects...)
	f.server = &workloadtest.LaggingCache{WithWatch: f.Client.(client.WithWatch)}
	workloadtest.Connect(f.Nodes, client.ObjectKeyFromObject(f.cluster), struct{ client.Client }{f.server}) // It cannot watch.
	f.Expect(f.server.CatchUp(t.Context())).To(Succeed())
	return f
}

func TestDrainEvictsAPodThatWasBoundJustBeforeTheCordonWhileTheCacheLags(t *testing.T) {
	f := newLaggingFixture(t)
	f.Expect(f.server.Create(t.Context(), identifiedPod("late"))).To(Succeed())

	f.Expect(f.Drain(t.Context(), f.request()).IsOver).To(BeFalse())
	f.Expect(f.evicted).To(HaveKey("late"))
}

func TestDrainDoesNotEndOnAStaleListWhosePodsAreGone(t *testing.T) {
	f := newLaggingFixture(t, identifiedPod("web"))
	f.Expect(errors.Join(f.server.Delete(t.Context(), pod("web")), f.server.Create(t.Context(), identifiedPod("late")))).To(Succeed())
	f.evictionErr = apierrors.NewNotFound(corev1.Resource("pods"), "web")

	f.Expect(f.Drain(t.Context(), f.request()).IsOver).To(BeFalse())
}

func TestDrainKeepsItsOrderWhileTheCacheLags(t *testing.T) {
	f := newLaggingFixture(t, identifiedPod("osd"), ruleThatDrainsLast("osd"))
	f.Expect(f.server.Create(t.Context(), identifiedPod("late"))).To(Succeed())

	f.Drain(t.Context(), f.request())
	f.Expect(f.evicted).To(And(HaveKey("late"), HaveLen(1)))
}

func TestDrainNeedsNoCurrentListIfItsEvictedPodIsGone(t *testing.T) {
	f := newLaggingFixture(t, identifiedPod("web"))
	f.Expect(f.Drain(t.Context(), f.request()).IsOver).To(BeFalse())
	f.Expect(errors.Join(f.server.Delete(t.Context(), pod("web")), f.server.CatchUp(t.Context()))).To(Succeed())

	f.Expect(f.Drain(t.Context(), f.request()).IsOver).To(BeTrue())
	f.Expect(f.server.CurrentLists).To(BeZero())
}

func TestWitnessProvesOnlyALaterListWithoutItsPod(t *testing.T) {
	g, cordoned := NewWithT(t), time.Now()
	w := witness{uid: "web", evictedAt: cordoned.Add(time.Second), listedIn: "10"}
	list := func(version string, pods ...corev1.Pod) *corev1.PodList {
		return &corev1.PodList{ListMeta: metav1.ListMeta{ResourceVersion: version}, Items: pods}
	}

	g.Expect(w.showsNewer(list("11"), cordoned)).To(BeTrue())
	g.Expect(w.showsNewer(list("11", *identifiedPod("web")), cordoned)).To(BeFalse(), "the Pod is still listed")
	g.Expect(w.showsNewer(list("9"), cordoned)).To(BeFalse(), "another API server has not seen the Pod's creation")
	g.Expect(w.showsNewer(list("11"), cordoned.Add(time.Minute))).To(BeFalse(), "the Node was cordoned again")
}

func TestDrainNamesOnlyThePodsOfACurrentListAfterItsTimeout(t *testing.T) {
	f := newLaggingFixture(t, job(corev1.PodRunning))
	f.Expect(f.server.Delete(t.Context(), pod("job"))).To(Succeed())

	f.Expect(f.Drain(t.Context(), f.overdue())).To(And(HaveField("IsOver", true), HaveField("Loss", BeZero())))
}
