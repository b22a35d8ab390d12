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
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

func TestBypassedMessageSumsLatestEventPerNode(t *testing.T) {
	now := time.Now()
	event := func(node, pods string, ago time.Duration) corev1.Event {
		return corev1.Event{
			ObjectMeta:     metav1.ObjectMeta{Annotations: map[string]string{agent.PodsAnnotation: pods}},
			InvolvedObject: corev1.ObjectReference{Kind: "Node", Name: node}, LastTimestamp: metav1.NewTime(now.Add(-ago)),
		}
	}
	g := NewWithT(t)
	g.Expect(bypassedMessage([]corev1.Event{
		event("a", "7", 20*time.Minute), event("a", "5", time.Minute), event("b", "1", 30*time.Minute), event("c", "9", 50*time.Minute),
	}, now)).To(And(HavePrefix("6 Pod(s) on 2 Node(s)"), ContainSubstring("normal for Pods that tolerate the startup taint")))
	g.Expect(bypassedMessage([]corev1.Event{event("a", "many", 0)}, now)).To(BeEmpty())
}

// fixedClient is a ClusterCache that returns the same client for every Cluster.
type fixedClient struct {
	clustercache.ClusterCache
	live client.Client
}

func (c fixedClient) GetUncachedClient(context.Context, client.ObjectKey) (client.Client, error) {
	return c.live, nil
}

func TestCheckBypassedPodsFindsPodsThatAgentsReportLate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		live := fake.NewClientBuilder().WithIndex(&corev1.Event{}, "reason", func(o client.Object) []string { return []string{o.(*corev1.Event).Reason} }).Build()
		r := &Reconciler{Clusters: workload.Clusters{ClusterCache: fixedClient{live: live}}}
		s := &scope{original: &v1alpha1.AetherInstallation{}, state: newClusterState()}
		conditions.Set(s.original, metav1.Condition{Type: v1alpha1.AgentsReadyCondition, Status: metav1.ConditionTrue})
		checkAtRequeue := func() string {
			time.Sleep(s.result.RequeueAfter) // Advances the fake clock.
			s.result = ctrl.Result{}
			return r.checkBypassedPods(t.Context(), s)
		}
		g.Expect(checkAtRequeue()).To(BeEmpty())
		g.Expect(live.Create(t.Context(), &corev1.Event{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "a", Annotations: map[string]string{agent.PodsAnnotation: "1"}},
			Reason:     agent.PodsBypassedEvent, LastTimestamp: metav1.Now(),
		})).To(Succeed())
		g.Expect(checkAtRequeue()).To(HavePrefix("1 Pod(s)"))
		g.Expect(checkAtRequeue()).To(BeEmpty(), "the agent did not repeat the Event")
		g.Expect(s.result).To(BeZero(), "a healthy cluster is not polled")
	})
}
