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

package aetherinstallation

import (
	"context"
	"errors"
	"strconv"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// fixedClient returns the same client for every Cluster.
type fixedClient struct {
	workload.Connections
	live client.Client
}

func (c fixedClient) GetUncachedClient(context.Context, client.ObjectKey) (client.Client, error) {
	return c.live, nil
}

// podLister lists the Pods shop/web, shop/db and shop/tolerating for each Node.
type podLister struct {
	client.Client
	lists int
	err   error
}

func (*podLister) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	return nil
}

func (l *podLister) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	l.lists++
	list.(*corev1.PodList).Items = []corev1.Pod{
		{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "web"}},
		{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "db"}},
		{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "tolerating"}, Spec: corev1.PodSpec{Tolerations: []corev1.Toleration{{Key: gate.TaintKey, Operator: "Exists"}}}},
	}
	return l.err
}

func clusterWithNodeA() (*Reconciler, *scope, *podLister) {
	live := &podLister{}
	s := &scope{installation: &v1alpha1.AetherInstallation{}, state: newClusterState()}
	s.state.nodes.boots = map[string]string{"a": "first"}
	return &Reconciler{Clusters: workload.Clusters{Connections: fixedClient{live: live}}}, s, live
}

func reportOf(node, names string) client.Object {
	return &corev1.Event{
		ObjectMeta:     metav1.ObjectMeta{Annotations: map[string]string{agent.PodNamesAnnotation: names}},
		InvolvedObject: corev1.ObjectReference{Name: node}, LastTimestamp: metav1.Now(),
	}
}

func TestCheckReportsWarnsOnlyAboutPodsThatDoNotTolerateTheTaint(t *testing.T) {
	countOnly := &corev1.Event{
		ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{agent.PodsAnnotation: "2"}}, InvolvedObject: corev1.ObjectReference{Name: "a"},
	}
	for name, row := range map[string]struct {
		events  []client.Object
		health  health.Health
		message string
	}{
		"two Pods":           {[]client.Object{reportOf("a", "shop/db,shop/tolerating,shop/web")}, health.Warning, `^2 Pod.*: shop/db, shop/web\. Recreate`},
		"a tolerating Pod":   {[]client.Object{reportOf("a", "shop/tolerating")}, health.OK, "^$"},
		"a deleted Pod":      {[]client.Object{reportOf("a", "shop/deleted")}, health.OK, "^$"},
		"a deleted Node":     {[]client.Object{reportOf("b", "shop/web")}, health.OK, "^$"},
		"a withdrawn report": {[]client.Object{reportOf("a", "")}, health.OK, "^$"},
		"an earlier agent":   {[]client.Object{countOnly}, health.OK, "Nodes: a$"},
		"an updated agent":   {[]client.Object{reportOf("a", "shop/db"), countOnly}, health.Warning, `^1 Pod.*: shop/db\.`},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			r, s, _ := clusterWithNodeA()
			g.Expect(r.checkReports(t.Context(), s, []client.Object{reportOf("a", "shop/web")}, time.Now())).To(BeTrue())
			g.Expect(r.checkReports(t.Context(), s, row.events, time.Now())).To(BeTrue())
			g.Expect(health.JudgeObject(s.installation, time.Now()).Health).To(Equal(row.health))
			g.Expect(conditions.GetMessage(s.installation, aether.PodsBypassedCondition)).To(MatchRegexp(row.message))
		})
	}
}

func TestCheckReportsListsPodsOncePerReportAndKeepsTheWarningAfterAnError(t *testing.T) {
	g := NewWithT(t)
	r, s, live := clusterWithNodeA()
	var events []client.Object
	for i := range maxPodLists + 1 {
		s.state.nodes.boots[strconv.Itoa(i)] = "first"
		events = append(events, reportOf(strconv.Itoa(i), "shop/web"))
	}
	g.Expect(r.checkReports(t.Context(), s, events, time.Now())).To(BeFalse())
	g.Expect(s.result.RequeueAfter).To(Equal(time.Second))
	g.Expect(r.checkReports(t.Context(), s, events, time.Now())).To(BeTrue())
	g.Expect(live.lists).To(Equal(len(events)))

	live.err = errors.New("the request was rejected")
	g.Expect(r.checkReports(t.Context(), s, []client.Object{reportOf("a", "shop/db")}, time.Now())).Error().To(MatchError(live.err))
	g.Expect(conditions.GetMessage(s.installation, aether.PodsBypassedCondition)).To(HavePrefix("21 Pod(s)"))
}

func TestReportBypassedPodsWatchesAHealthyClusterOnlyAfterItsAgentsChangeOrALongRest(t *testing.T) {
	g, r, _, state, connect := start(t)
	connect()
	s := &scope{key: key, installation: &v1alpha1.AetherInstallation{}, state: state}
	now := time.Now()
	for _, version := range []string{"1", "2"} {
		state.nodes.resourceVersion = version
		g.Expect(r.reportBypassedPods(t.Context(), s, now)).To(Succeed())
		g.Eventually(state.bypassed.events.HasSynced).Should(BeTrue())
		g.Expect(r.reportBypassedPods(t.Context(), s, now)).To(Succeed())
		g.Expect(s.result.RequeueAfter).To(Equal(bypassedReportDelay))
		now = now.Add(bypassedReportDelay)
		for range 2 {
			g.Expect(r.reportBypassedPods(t.Context(), s, now)).To(Succeed())
			g.Expect(state.bypassed.events).To(BeNil())
		}
	}

	s.result.RequeueAfter = 0
	g.Expect(r.reportBypassedPods(t.Context(), s, now)).To(Succeed())
	g.Expect(s.result.RequeueAfter).To(Equal(bypassedRecheckInterval))
	g.Expect(r.reportBypassedPods(t.Context(), s, now.Add(bypassedRecheckInterval))).To(Succeed())
	g.Expect(state.bypassed.events).NotTo(BeNil())
}
