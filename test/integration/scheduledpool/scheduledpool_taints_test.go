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

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

func withTaint(key, value string) func(*v1alpha1.ScheduledPool) {
	return func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: key, Value: value, Effect: "NoSchedule"}}
	}
}

var _ = Describe("The nodeTaints of a ScheduledPool", func() {
	ready := func(sp *v1alpha1.ScheduledPool) func(Gomega) string {
		return expectations.Condition(ctx, env.Client, sp, v1alpha1.ReadyCondition)
	}
	waitForReady := func(sp *v1alpha1.ScheduledPool) {
		GinkgoHelper()
		Eventually(expectations.Get(ctx, env.Client, sp)).Should(HaveField("Status.ObservedGeneration", sp.Generation))
		Eventually(ready(sp)).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
	}
	taintsOf := func(node string) func(Gomega) []string { return expectations.NodeTaints(ctx, workload.Client, node) }

	It("follow edits on a plain MachineDeployment, without a rollout or a change to other taints", func() {
		opening, closing := openWindow()
		md := addDeployment("tainted", 2)
		machines, nodes := expectations.WaitForMachines(ctx, env.Client, md, 2), waitForNodes(md, 2)
		expectations.SetTaints(ctx, workload.Client, expectations.NewNode(nodes[0]), "admin=1:NoSchedule", v1alpha1.PendingTaint+":NoSchedule")
		sp := addSchedule(md.Name, opening, closing, withTaint("workload", "ci"))
		waitForReady(sp)
		Expect(blockingTaints(expectations.Get(ctx, workload.Client, expectations.NewNode(nodes[0]))(Default))).To(ConsistOf("admin", "workload"))

		expectations.Edit(ctx, env.Client, sp, withTaint("workload", "batch"))
		waitForReady(sp)
		Expect(taintsOf(nodes[0])(Default)).To(ConsistOf("admin=1:NoSchedule", "workload=batch:NoSchedule"))
		Expect(taintsOf(nodes[1])(Default)).To(ConsistOf("workload=batch:NoSchedule"))
		Expect(expectations.Get(ctx, env.Client, md)(Default).Annotations).To(HaveKeyWithValue(capacityPrefix+"taints", "workload=batch:NoSchedule"))

		By("restoring a removed taint")
		expectations.SetTaints(ctx, workload.Client, expectations.NewNode(nodes[1]))
		Eventually(taintsOf(nodes[1])).Should(ConsistOf("workload=batch:NoSchedule"))

		By("reporting the conflicts of a second ScheduledPool")
		other := addSchedule(md.Name, opening, closing, withTaint("workload", "other"), func(sp *v1alpha1.ScheduledPool) { sp.Name = "another" })
		Eventually(ready(other)).Should(Equal("False/" + v1alpha1.TaintOwnershipConflictReason))
		Expect(taintsOf(nodes[1])(Default)).To(ConsistOf("workload=batch:NoSchedule"))
		expectations.Edit(ctx, env.Client, other, withTaint("admin", "2"))
		Eventually(expectations.Message(ctx, env.Client, other, v1alpha1.TaintOwnershipConflictCondition)).Should(ContainSubstring("Machine " + nodes[0]))
		Eventually(taintsOf(nodes[1])).Should(ConsistOf("workload=batch:NoSchedule", "admin=2:NoSchedule"))

		expectations.Delete(ctx, env.Client, sp)
		expectations.Delete(ctx, env.Client, other)
		Eventually(pool.Of(md).Machines).WithArguments(ctx, env.Client).Should(HaveEach(
			HaveField("Status.Conditions", Not(ContainElement(HaveField("Type", v1alpha1.NodeTaintedCondition))))))
		Expect(taintsOf(nodes[0])(Default)).To(ConsistOf("admin=1:NoSchedule"))
		Expect(taintsOf(nodes[1])(Default)).To(BeEmpty())
		Expect(expectations.Get(ctx, env.Client, md)(Default).Annotations).NotTo(HaveKey(HaveSuffix("taints")))
		Expect(expectations.MachineUIDs(ctx, env.Client, md)(Default)).To(Equal(machines))
	})

	It("are merged with the ClusterClass variable", expectations.Periodic, func() {
		opening, closing := openWindow()
		md := addPool("merged", expectations.WithoutReplicas, expectations.Override(variables.NodeTaints, "[{key: tier, value: spot, effect: NoSchedule}]"))
		sp := addSchedule("merged", opening, closing, sizes(exactly(1), exactly(0)), withTaint("workload", "ci"))
		Eventually(taintsOf(waitForNodes(md, 1)[0])).Should(ConsistOf("tier=spot:NoSchedule", "workload=ci:NoSchedule"))
		expectations.Edit(ctx, env.Client, sp, withTaint("tier", "reserved"))
		Eventually(expectations.Message(ctx, env.Client, sp, v1alpha1.TaintOwnershipConflictCondition)).Should(ContainSubstring("nodeTaints variable"))
	})
})
