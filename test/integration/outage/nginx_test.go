//go:build periodic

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

package outage_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/watchloop"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nginx"
)

var _ = Describe("Behind nginx, the manager", func() {
	It("reports no outage while the Nodes are quiet, and keeps taints and gates working", func() {
		quiet, err := env.AddWorkload(ctx, "quiet", controlplane.Options{})
		Expect(err).NotTo(HaveOccurred())
		proxy, err := nginx.Start(ctx, GinkgoWriter, quiet.Config())
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(proxy.Stop)
		cluster, err := env.Register(ctx, "behind-nginx", proxy.Config)
		Expect(err).NotTo(HaveOccurred())

		By("checking that nginx holds back the headers of a quiet watch")
		short, cancel := context.WithTimeout(ctx, 3*time.Second)
		defer cancel()
		_, err = typedcorev1.NewForConfigOrDie(proxy.Config).Nodes().Watch(short, metav1.ListOptions{})
		Expect(err).To(MatchError(context.DeadlineExceeded))

		sm := create(cluster.Name, "behind-nginx", 1)[0]
		DeferCleanup(func() { expectations.Delete(ctx, env.Client, sm) })
		Eventually(tainted(sm)).Should(ConsistOf(applies))
		agent := expectations.Create(ctx, quiet.Client, environment.DaemonSet("agent"))
		labels := map[string]string{"proxy": "nginx"}
		expectations.Edit(ctx, env.Client, cluster, func(c *clusterv1.Cluster) { c.Labels = labels })
		nodeGate := expectations.Create(ctx, env.Client, environment.NodeGate(agent), func(g *v1alpha1.NodeGate) {
			g.Spec.ClusterSelector = metav1.LabelSelector{MatchLabels: labels}
		})
		gateReady := expectations.Condition(ctx, env.Client, nodeGate, v1alpha1.ReadyCondition)
		Eventually(expectations.Get(ctx, env.Client, nodeGate)).Should(HaveField("Status.Nodes", HaveValue(BeEquivalentTo(1))))

		By("waiting until nginx could close the idle watches, and the next ones have ended")
		Consistently(func(g Gomega) {
			g.Expect(tainted(sm)(g)).To(ConsistOf(applies))
			g.Expect(gateReady(g)).NotTo(Or(HaveSuffix(v1alpha1.ClusterUnreachableReason), HaveSuffix(v1alpha1.GateSyncingReason)))
		}, watchloop.MaxSilence+watchloop.ShortTimeout, time.Second).Should(Succeed())

		By("removing the taint")
		expectations.Edit(ctx, quiet.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: sm.Name}}, func(n *corev1.Node) { n.Spec.Taints = nil })
		Eventually(applied(quiet, "before", sm)).Should(BeTrue())
		Expect(managerLog()).NotTo(MatchRegexp(`The workload cluster is unreachable.*%s`, cluster.Name))
		Expect(managerLog()).NotTo(MatchRegexp(`(Failed to watch objects|Listing the objects again).*%s`, cluster.Name))
	})
})
