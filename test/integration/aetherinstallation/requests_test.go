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

package aetherinstallation_test

import (
	"maps"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

// requestCounter counts the manager's requests to a workload cluster.
type requestCounter struct {
	nodeWatches, others atomic.Int64

	mu sync.Mutex
	// timeouts holds the longest timeoutSeconds of each watch, except the watch of Nodes.
	timeouts map[string]int
}

func (c *requestCounter) count(r *http.Request) fault.Action {
	request := fault.Describe(r)
	query := r.URL.Query()
	switch {
	case !strings.Contains(r.UserAgent(), managerAgent):
	case request.Resource == "nodes" && query.Get("limit") == "1": // Ignore health probes, which the manager sends if a response is slow.
	case request.Verb != "watch":
		c.others.Add(1)
	case query.Get("fieldSelector") == "reason=PodsBypassed": // Ignore this watch, which ends 2 minutes after the agents have started.
	case request.Resource == "nodes":
		c.nodeWatches.Add(1)
	default:
		c.mu.Lock()
		defer c.mu.Unlock()
		key := r.URL.Path + " " + query.Get("labelSelector")
		seconds, _ := strconv.Atoi(query.Get("timeoutSeconds")) // A missing timeout counts as 0.
		c.timeouts[key] = max(c.timeouts[key], seconds)
	}
	return fault.Pass
}

func (c *requestCounter) otherWatches() map[string]int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return maps.Clone(c.timeouts)
}

func setConditions(name string, conditions ...corev1.NodeCondition) {
	GinkgoHelper()
	node := expectations.Get(ctx, one.Client, expectations.NewNode(name))(Default)
	before := client.MergeFrom(node.DeepCopy())
	node.Status.Conditions = conditions
	Expect(one.Client.Status().Patch(ctx, node, before)).To(Succeed())
}

// TestCachesOfAQuietClusterSendFewRequestsInADay counts the requests that these watches need.
var _ = It("A quiet Cluster with a gate and Aether gets one short watch, 17 long ones, and no other request", func() {
	// A Cluster with a starting Node is not quiet: the manager reads what that Node may need.
	setConditions("a", corev1.NodeCondition{Type: corev1.NodeReady, Status: corev1.ConditionTrue})
	DeferCleanup(func() { setConditions("a") })

	quiet := register(one, "quiet")
	requests := &requestCounter{timeouts: map[string]int{}}
	quiet.proxy.OnRequest(requests.count)
	i := install(quiet.object, quick)
	waitForCondition(i, running)
	labels := map[string]string{"gated": "true"}
	expectations.Edit(ctx, env.Client, quiet.object, func(c *clusterv1.Cluster) { c.Labels = labels })
	nodeGate := expectations.Create(ctx, env.Client, environment.NodeGate(agents()), func(g *v1alpha1.NodeGate) {
		g.Spec.ClusterSelector = metav1.LabelSelector{MatchLabels: labels}
	})
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, nodeGate) })
	Eventually(expectations.Get(ctx, env.Client, nodeGate)).Should(HaveField("Status.Nodes", HaveValue(BeNumerically(">", 0))))
	quiet.reconcileTwice(i)

	awaitRenewal := func() {
		before := requests.nodeWatches.Load()
		Eventually(requests.nodeWatches.Load).Should(BeNumerically(">", before))
	}
	awaitRenewal()
	requests.others.Store(0)
	quiet.takeRequests()
	awaitRenewal()
	Expect(requests.others.Load()).To(BeZero(), "%v", quiet.takeRequests())
	Expect(requests.otherWatches()).To(And(HaveLen(17), HaveEach(BeNumerically(">=", 300))))
})
