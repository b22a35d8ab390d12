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

package scheduledpool_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

var _ = Describe("The schedule variable", expectations.Periodic, func() {
	const blocked = "False/" + sizing.ScalingBlockedReason

	It("warns about a missing drain timeout, names the Pod that keeps a Node, and uses that Node in the next window", func() {
		opening, closing := openWindow()
		md := addPool("budget", scheduled(opening, closing, 1, 0))
		Eventually(expectations.Events(ctx, env.Client, md, pool.NoDrainTimeoutReason)).Should(HaveLen(1))
		node := waitForNodes(md, 1)[0]
		expectations.BlockDrain(ctx, workload.Client, podOn(node))

		now.Jump(closing)
		Eventually(scheduledMessage(md)).Should(ContainSubstring("Pod default/%s: cannot evict", node))
		now.Jump(opening.Add(day))
		becomes(md, inWindow)
		Eventually(expectations.Get(ctx, workload.Client, expectations.NewNode(node))).Should(HaveField("Spec.Unschedulable", false))

		now.Jump(closing.Add(day))
		editPool("budget", func(entry *clusterv1.MachineDeploymentTopology) {
			entry.Deletion.NodeDrainTimeoutSeconds = ptr.To[int32](1)
		})
		Eventually(poolNodes(md)).Should(BeEmpty())
	})

	It("warns about a deferred upgrade, and names the preflight check that blocks the scale-up", func() {
		opening, closing := window()
		upgraded, err := env.RegisterTopology(ctx, "upgraded", class.Name, workload.Config(), environment.Workers("deferred", 0,
			expectations.WithoutReplicas, scheduled(opening, closing, 1, 0), func(entry *clusterv1.MachineDeploymentTopology) {
				entry.Metadata.Annotations = map[string]string{clusterv1.ClusterTopologyDeferUpgradeAnnotation: ""}
			}))
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(func() error { return env.Client.Delete(ctx, upgraded) })
		var md *clusterv1.MachineDeployment
		Eventually(func(g Gomega) { md = expectations.MachineDeployment(ctx, env.Client, upgraded, "deferred")(g) }).Should(Succeed())
		becomes(md, outOfWindow)
		// Cluster API rejects an upgrade until the control plane is provisioned.
		Eventually(func() error {
			return environment.Edit(ctx, env.Client, upgraded, func(c *clusterv1.Cluster) { c.Spec.Topology.Version = "v1.36.4" })
		}).Should(Succeed())
		Eventually(expectations.Events(ctx, env.Client, md, pool.PoolVersionSkewReason)).Should(HaveLen(1))
		Eventually(expectations.Get(ctx, env.Client, md)).Should(HaveField("Status", And(
			HaveField("ObservedGeneration", md.Generation), HaveField("Replicas", HaveValue(BeZero())))))

		now.Jump(opening)
		becomes(md, blocked)
		Eventually(scheduledMessage(md)).Should(MatchRegexp("0 of 1 Nodes are Ready: .*ControlPlaneVersionSkew.*skip-preflight-checks"))

		expectations.Edit(ctx, env.Client, md, func(md *clusterv1.MachineDeployment) {
			md.Annotations[clusterv1.MachineSetSkipPreflightChecksAnnotation] = "ControlPlaneVersionSkew"
		})
		waitForNodes(md, 1)
		becomes(md, inWindow)
	})

	It("lets a user scale to zero and then to one", func() {
		opening, closing := openWindow()
		md := addPool("through-zero", scheduled(opening, closing, 2, 0))
		becomes(md, inWindow)
		for _, count := range []int32{1, 0, 1} {
			scale(md, count, "kubectl")
			becomes(md, inWindow)
			Expect(replicas(md)(Default)).To(Equal(count))
		}
	})

	It("scales nothing after an upgrade from v0.1.1, and warns about the autoscaler", func() {
		previous, err := released.Manager(ctx, GinkgoWriter, "v0.1.1")
		Expect(err).NotTo(HaveOccurred())
		var md, before *clusterv1.MachineDeployment
		restart(func() {
			now.Reset() // A manager in its own process uses the real time.
			manager, err := env.StartManagerBinary(ctx, previous, nil, "--feature-gates=ScheduledPools=true,TopologyTaints=false")
			Expect(err).NotTo(HaveOccurred())
			defer func() { Expect(manager.Stop()).To(Succeed()) }()
			opening, closing := window()
			md = addPool("released", scheduled(opening, closing, 3, 0), func(entry *clusterv1.MachineDeploymentTopology) {
				entry.Metadata.Annotations = expectations.AutoscalerBounds(0, 4)
			})
			becomes(md, outOfWindow)
			scale(md, 1, autoscalerManager)
			becomes(md, outOfWindow)
			before = expectations.Get(ctx, env.Client, md)(Default).DeepCopy()
		})

		Eventually(expectations.Events(ctx, env.Client, md, pool.AutoscalerConflictReason)).Should(HaveLen(1))
		Expect(size(md)(Default)).To(Equal("1 in 0-4"))
		Expect(md.Generation).To(Equal(before.Generation))
		Expect(md.Annotations).To(HaveKeyWithValue(sizing.RecordAnnotation, before.Annotations[sizing.RecordAnnotation]))
	})
})
