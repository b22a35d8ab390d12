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

package runtimeextension_test

import (
	"encoding/json"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const well = "True/" + clusterv1.ClusterTopologyReconcileSucceededReason

// add creates a Cluster of the class that points to the management cluster itself.
func add(name string, changes ...func(*clusterv1.Topology)) *clusterv1.Cluster {
	GinkgoHelper()
	c, err := env.RegisterTopology(ctx, name, class.Name, env.Management.Config(), changes...)
	Expect(err).NotTo(HaveOccurred())
	return c
}

// reconciled returns the TopologyReconciled condition for a Cluster's current generation.
func reconciled(c *clusterv1.Cluster) func(Gomega) string {
	return expectations.Condition(ctx, env.Client, c, clusterv1.ClusterTopologyReconciledCondition)
}

// always is a value of the schedule variable that keeps a pool at three Machines all week.
const always = `{windows: [{days: [mon-sun], start: "00:00", end: "00:00"}], ` + replicas + `}`

// declared sets the nodeTaints variable to one taint in kubectl's syntax.
func declared(taint string) func(*clusterv1.Topology) {
	GinkgoHelper()
	value, err := json.Marshal(environment.ParseTaints(taint))
	Expect(err).NotTo(HaveOccurred())
	return expectations.Variable("nodeTaints", string(value))
}

// tainted succeeds once a pool has the given number of Machines, and each Node has only the given taint.
func tainted(c *clusterv1.Cluster, pool string, machines int, taint string) func(Gomega) {
	return func(g Gomega) {
		all := expectations.Machines(ctx, env.Client, c, pool)(g)
		g.Expect(all).To(HaveLen(machines))
		for _, m := range all {
			g.Expect(expectations.NodeTaints(ctx, env.Client, m.Status.NodeRef.Name)(g)).To(ConsistOf(taint))
		}
	}
}

var _ = Describe("A Cluster's topology", func() {
	It("is reconciled if the variables are valid", func() {
		c := add("right",
			expectations.Variable("nodeTaints", `[{key: workload, value: batch, effect: NoSchedule}]`), expectations.Variable("schedule", weekdays),
			environment.Workers("night", 0, expectations.WithoutReplicas), environment.Workers("day", 1, expectations.Override("schedule", `{enabled: false, `+replicas+`}`)),
			environment.Workers("season", 0, expectations.WithoutReplicas, expectations.Override("schedule", `{daysOfWeek: [mon-fri], hoursOfDay: ["9-17"], replicas: {inside: 0, outside: 0}}`)))
		// The pool shows that the topology was accepted. The condition follows later.
		Eventually(func(g Gomega) { expectations.MachineDeployment(ctx, env.Client, c, "season")(g) }).Should(Succeed())
	})

	// office returns the replicas and the ReplicasScheduled condition of the pool "office", and the topology's condition.
	office := func(c *clusterv1.Cluster) func(Gomega) string {
		return func(g Gomega) string {
			pool := expectations.MachineDeployment(ctx, env.Client, c, "office")(g)
			return fmt.Sprint(*pool.Spec.Replicas, " ", environment.Condition(pool, "ReplicasScheduled"), " ", reconciled(c)(g))
		}
	}

	It("is created, scaled and upgraded while the extension is down, and gets its taints and schedule afterwards", expectations.Periodic, func() {
		reconcileClass(class)
		before := expectations.Get(ctx, env.Client, registered())(Default).Generation
		var c *clusterv1.Cluster
		restart(func() {
			c = add("alone", declared("workload=batch:NoSchedule"), environment.Workers("office", 1),
				environment.Workers("night", 0, expectations.WithoutReplicas, expectations.Override("schedule", always)))
			Eventually(office(c)).Should(Equal("1  " + well))
			expectations.EditTopology(ctx, env.Client, c, expectations.Pool("office", func(pool *clusterv1.MachineDeploymentTopology) { pool.Replicas = ptr.To[int32](2) }))
			Eventually(office(c)).Should(Equal("2  " + well))
			expectations.EditTopology(ctx, env.Client, c, func(t *clusterv1.Topology) { t.Version = "v1.37.0" })
			Eventually(expectations.Machines(ctx, env.Client, c, "office")).Should(And(HaveLen(2), HaveEach(HaveField("Spec.Version", "v1.37.0"))))
			Expect(expectations.MachineDeployment(ctx, env.Client, c, "night")(Default).Spec.Replicas).To(HaveValue(BeEquivalentTo(1)), "the schedule has no effect while the manager is down")
		})
		discovered(before)
		Eventually(tainted(c, "office", 2, "workload=batch:NoSchedule")).Should(Succeed())
		Eventually(tainted(c, "night", 3, "workload=batch:NoSchedule")).Should(Succeed())
	})

	It("stays reconciled while a pool switches from fixed replicas to a schedule", expectations.Periodic, func() {
		c := add("giving-up", environment.Workers("office", 2))
		Eventually(office(c)).Should(Equal("2  " + well))
		edit := func(change func(*clusterv1.MachineDeploymentTopology)) {
			GinkgoHelper()
			expectations.EditTopology(ctx, env.Client, c, expectations.Pool("office", change))
		}
		edit(expectations.Override("schedule", always))
		Eventually(office(c)).Should(Equal("2 False/ReplicasPinned " + well))
		edit(expectations.WithoutReplicas)
		Eventually(office(c)).Should(Equal("3 True/InWindow " + well))
	})
})
