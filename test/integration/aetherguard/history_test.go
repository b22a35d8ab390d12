//go:build integration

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

package aetherguard_test

import (
	"net/http"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

var _ = Describe("A restarted guard, with Nodes that are older than the DaemonSet,", func() {
	var hadAgent, neverHadAgent *corev1.Node
	var pod *corev1.Pod

	BeforeEach(func(ctx SpecContext) {
		hadAgent, neverHadAgent = expectations.Node(ctx, admin), expectations.Node(ctx, admin)
		ds := expectations.Get(ctx, admin, &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name}})(Default)
		// Creation timestamps have a resolution of one second.
		Eventually(func() time.Time {
			expectations.Delete(ctx, admin, ds)
			ds = &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: ds.Namespace, Name: ds.Name, Labels: ds.Labels}, Spec: ds.Spec}
			Expect(admin.Create(ctx, ds)).To(Succeed())
			return ds.CreationTimestamp.Time
		}).Should(BeTemporally(">", neverHadAgent.CreationTimestamp.Time))

		first := lead(ctx)
		pod = expectations.AgentPod(ctx, admin, hadAgent.Name)
		expectations.ReportReady(ctx, admin, pod, corev1.ConditionTrue, first.clock.Now())
		Eventually(func(g Gomega) map[string]string {
			first.clock.Step(time.Second)
			return expectations.Get(ctx, admin, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.GuardName}})(g).Data
		}).Should(Equal(map[string]string{"nodesWithPastReadyAgent": string(hadAgent.UID)}))
		first.stop()
	})

	// failAgent makes the agent unready an hour from now, when the Nodes no longer count as new. It
	// returns a clock that is set to that time.
	failAgent := func(ctx SpecContext) *stopped {
		clock := newClock()
		clock.Step(time.Hour)
		expectations.ReportReady(ctx, admin, pod, corev1.ConditionFalse, clock.Now())
		return clock
	}

	It("taints only the Node that once had a Ready agent, after the grace period", func(ctx SpecContext) {
		r := startReplica(credentials(ctx), failAgent(ctx))
		Eventually(r.elected).Should(BeClosed())
		r.clock.Step(grace - time.Nanosecond)
		r.reconcile(ctx, hadAgent.Name)
		Expect(writes(hadAgent)).To(BeEmpty())

		r.clock.Step(time.Nanosecond)
		r.reconcile(ctx, hadAgent.Name)
		r.reconcile(ctx, neverHadAgent.Name)
		Expect(taints(ctx, hadAgent)(Default)).To(Equal([]string{k}))
		Expect(writes(neverHadAgent)).To(BeEmpty())
		Eventually(expectations.Events(ctx, admin, neverHadAgent, "HeldOpen")).Should(ContainElement(ContainSubstring("has never had a Ready agent")))
	})

	It("starts although it cannot read its ConfigMap, and taints the Node once it can", func(ctx SpecContext) {
		var readable atomic.Bool
		proxy := expectations.Proxy(credentials(ctx))
		proxy.OnRequest(func(r *http.Request) fault.Action {
			if fault.Describe(r).Resource == "configmaps" && !readable.Load() {
				return fault.Fail(http.StatusForbidden)
			}
			return fault.Pass
		})
		r := startReplica(proxy.Config(), failAgent(ctx))
		Eventually(r.elected).Should(BeClosed())
		r.clock.Step(grace)
		r.reconcile(ctx, hadAgent.Name)
		Expect(writes(hadAgent)).To(BeEmpty())

		readable.Store(true)
		Eventually(func(g Gomega) []string {
			r.clock.Step(time.Second)
			return taints(ctx, hadAgent)(g)
		}).Should(Equal([]string{k}))
	})
})
