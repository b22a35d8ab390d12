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

package aetheragent_test

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

const (
	// startupTaint is the taint that a kubelet registers with.
	startupTaint = "aether.io/agent-not-ready:NoSchedule"
	// noExecute is the startup taint with the effect that some other CNI agents use.
	noExecute = "aether.io/agent-not-ready=true:NoExecute"
)

// gated reports whether a Node has the startup taint.
func gated(ctx context.Context, node *corev1.Node) func(Gomega) bool {
	return func(g Gomega) bool { return gate.Tainted(expectations.Get(ctx, admin, node)(g)) }
}

// writes returns the agents' writes to a Node.
func writes(node *corev1.Node) []controlplane.AuditEvent {
	GinkgoHelper()
	return expectations.Writes(cluster, expectations.User(expectations.AgentUser), "nodes", client.ObjectKeyFromObject(node))
}

var _ = Describe("The agent", func() {
	It("removes the startup taint from its own Node in one write, and keeps the other taints", func(ctx SpecContext) {
		node, other := expectations.Node(ctx, admin, "first=1:NoSchedule", startupTaint, "aether.io/agent-not-ready:PreferNoSchedule", "last:NoExecute", noExecute), expectations.Node(ctx, admin, startupTaint)
		added := metav1.NewTime(time.Now().Add(-time.Hour).Truncate(time.Second))
		expectations.Edit(ctx, admin, node, func(n *corev1.Node) { n.Spec.Taints[3].TimeAdded = &added })
		before := node.DeepCopy()

		stop := newHost(ctx, node).start()
		Eventually(gated(ctx, node)).Should(BeFalse())
		Expect(node.Spec.Taints).To(Equal(append(before.Spec.Taints[:1:1], before.Spec.Taints[2:4]...)))
		Expect(node.Spec.Taints[2].TimeAdded.Equal(&added)).To(BeTrue())
		Eventually(expectations.Events(ctx, admin, node, "AgentReady")).Should(ConsistOf(
			MatchRegexp(`^Removed the startup taint from the Node after \d+s$`)))
		Expect(writes(node)).To(ConsistOf(And(HaveField("Verb", "patch"), HaveField("FieldManager", "aether-agent"))))

		By("adding the taint again")
		expectations.SetTaints(ctx, admin, node, noExecute)
		Eventually(gated(ctx, node)).Should(BeFalse())
		Expect(writes(node)).To(HaveLen(2))
		Expect(gated(ctx, other)(Default)).To(BeTrue(), "another Node lost its taint")

		By("checking that the agent watched only its own Node")
		stop() // Watches are logged when they end.
		reads, err := cluster.Audit(func(e controlplane.AuditEvent) bool {
			return e.User == expectations.AgentUser && e.Resource == "nodes" && e.Verb == "watch"
		})
		Expect(err).NotTo(HaveOccurred())
		Expect(reads).NotTo(BeEmpty())
		Expect(reads).To(HaveEach(HaveField("RequestURI", ContainSubstring("fieldSelector=metadata.name%3Dnode-"))))
	})

	It("keeps the taint until its Pod is Ready, it serves CNI requests, and the plugin is chained", func(ctx SpecContext) {
		node := expectations.Node(ctx, admin, startupTaint)
		h := newHost(ctx, node)
		expectations.ReportReady(ctx, admin, h.pod, corev1.ConditionFalse, time.Now())
		vacate := h.lockSocketDir()
		h.configure(unchained)
		h.start()
		logLines := []string{}
		for _, condition := range []struct {
			until string
			fix   func()
		}{
			{"the agent's Pod is Ready", func() { expectations.ReportReady(ctx, admin, h.pod, corev1.ConditionTrue, time.Now()) }},
			{"the agent is serving CNI requests", vacate},
			{"aether-cni is in the CNI configuration", func() { h.configure(chained) }},
		} {
			Eventually(func() []string {
				logLines = append(logLines, h.logged("The startup taint stays on the Node")...)
				return logLines
			}).Should(ContainElement(ContainSubstring(condition.until)))
			Expect(gated(ctx, node)(Default)).To(BeTrue())
			condition.fix()
		}
		Eventually(gated(ctx, node)).Should(BeFalse())
		Expect(logLines).To(HaveLen(3), "each reason is logged once")
	})

	It("does not require the plugin to be chained if conflistReassert is false", func(ctx SpecContext) {
		node := expectations.Node(ctx, admin, "aether.io/agent-not-ready=true:NoSchedule")
		h := newHost(ctx, node)
		h.configure(unchained)
		h.Reassert = false
		h.start()
		Eventually(gated(ctx, node)).Should(BeFalse())
		Eventually(expectations.Events(ctx, admin, node, "AgentReady")).Should(ConsistOf("Removed the startup taint from the Node"), "the time the taint was added is unknown")
		Expect(os.ReadFile(filepath.Join(h.Conflists, conflist))).To(BeEquivalentTo(unchained))
	})

	It("serves CNI requests during an API server outage, and removes the taint afterwards", func(ctx SpecContext) {
		node := expectations.Node(ctx, admin, startupTaint)
		h := newHost(ctx, node)
		var refused atomic.Int32
		fix := throughProxy(h).OnRequest(func(*http.Request) fault.Action {
			refused.Add(1)
			return fault.Drop
		})
		h.start()
		Eventually(refused.Load).Should(BeNumerically(">", 1))
		Eventually(h.answers).WithContext(ctx).Should(Succeed())
		Eventually(h.ready).Should(Succeed())
		fix()
		Eventually(gated(ctx, node)).Should(BeFalse())
	})

	It("backs off and keeps serving while its Node patches conflict", func(ctx SpecContext) {
		node := expectations.Node(ctx, admin, startupTaint)
		h := newHost(ctx, node)
		proxy := throughProxy(h)
		var mu sync.Mutex
		var tries []time.Time
		stopConflicts := proxy.OnRequest(func(r *http.Request) fault.Action {
			if asked := fault.Describe(r); asked.Resource != "nodes" || asked.Verb != "patch" {
				return fault.Pass
			}
			mu.Lock()
			defer mu.Unlock()
			tries = append(tries, time.Now())
			return fault.Fail(http.StatusConflict)
		})
		seen := func() []time.Time {
			mu.Lock()
			defer mu.Unlock()
			return slices.Clone(tries)
		}
		h.start()
		// The agent makes five attempts in a row, and then backs off exponentially.
		Eventually(seen).Should(HaveLen(25))
		for n, pause := 5, 100*time.Millisecond; n < 25; n, pause = n+5, 2*pause {
			Expect(seen()[n].Sub(seen()[n-1])).To(BeNumerically(">=", pause), "before try %d", n)
		}
		Expect(h.answers(ctx)).To(Succeed())
		Expect(gated(ctx, node)(Default)).To(BeTrue())

		stopConflicts()
		Eventually(gated(ctx, node)).Should(BeFalse())
	})

	It("is not Ready if Pods bypass the plugin, and reports the cause in a Node Event", func(ctx SpecContext) {
		node := expectations.Node(ctx, admin, startupTaint)
		h := newHost(ctx, node)
		single := filepath.Join(h.Conflists, "00-multus.conf")
		Expect(os.WriteFile(single, []byte(`{"cniVersion":"0.3.1","name":"multus-cni-network","type":"multus"}`), 0o600)).To(Succeed())
		h.NodeConflists = "/etc/cni/net.d"
		h.start()
		inTheWay := ContainSubstring("/etc/cni/net.d/00-multus.conf: a single-plugin CNI configuration does not support chaining")
		Eventually(h.ready).Should(MatchError(inTheWay))
		Eventually(expectations.Events(ctx, admin, node, agent.AgentUnchainedEvent)).Should(ConsistOf(inTheWay))
		Expect(gated(ctx, node)(Default)).To(BeTrue())

		Expect(os.Remove(single)).To(Succeed())
		Eventually(h.ready).Should(Succeed())
		Eventually(gated(ctx, node)).Should(BeFalse())
	})
})

// throughProxy makes an agent reach the API server through a proxy.
func throughProxy(h *host) *fault.Proxy {
	GinkgoHelper()
	proxy := expectations.Proxy(h.Config)
	h.Config = proxy.Config()
	return proxy
}
