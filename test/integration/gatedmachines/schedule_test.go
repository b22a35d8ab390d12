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

package gatedmachines_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("A scheduled pool whose rollout a gate has stopped", func() {
	It("is at risk before the night, and has a failed window until a new Node passes", func() {
		createGate()
		md := createPool("scheduled", 1, environment.ReadyOnceUngated)
		closing := now.TransitionTime()
		sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(workload.Cluster.Name, md.Name, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule = environment.Window(closing.Add(-time.Hour), closing)
			sp.Spec.Inside.Replicas = new(int32(1))
		}))
		risks := func(g Gomega) []string {
			return []string{
				conditions.GetReason(expectations.Get(ctx, env.Client, md)(g), pool.ScheduleAtRiskCondition),
				conditions.GetReason(expectations.Get(ctx, env.Client, sp)(g), pool.ScheduleAtRiskCondition),
			}
		}
		Eventually(states(md)).Should(ConsistOf("True"))
		startAgents(Default, machinesOf(Default, md)...)
		Eventually(available(md)).Should(Equal(1))

		expectations.Edit(ctx, env.Client, md, func(md *clusterv1.MachineDeployment) { md.Spec.Template.Spec.InfrastructureRef.Name = "v2" })
		Eventually(states(md)).Should(ConsistOf("False", "True"))
		Expect(risks(Default)).To(HaveEach(BeEmpty()))

		By("letting the limit pass without an event")
		Eventually(func(g Gomega) {
			for _, m := range machinesOf(g, md) {
				gated := meta.FindStatusCondition(m.Status.Conditions, v1alpha1.NodeGatedCondition)
				gated.LastTransitionTime.Time = time.Now().Add(2*time.Second - health.GatedLimit)
				g.Expect(env.Client.Status().Update(ctx, &m)).To(Succeed())
			}
		}).Should(Succeed())
		Eventually(risks).Should(HaveEach(pool.RolloutGatedReason))

		By("closing the window and restarting the manager")
		now.Jump(closing)
		Eventually(states(md)).Should(BeEmpty())
		restartManager()
		now.Jump(closing.Add(23 * time.Hour))
		Eventually(states(md)).Should(ConsistOf("True"))
		Eventually(expectations.Get(ctx, env.Client, sp)).Should(HaveField("Status.PoolStatuses", ConsistOf(And(
			HaveField("WantedNodes", int32(1)),
			HaveField("Verdict.Reason", v1alpha1.LastWindowFailedReason),
			HaveField("LastFailedWindow", HaveValue(And(HaveField("Reason", pool.RolloutGatedReason), HaveField("Message", ContainSubstring("NodeGate agent"))))),
		))))
		Expect(expectations.Events(ctx, env.Client, md, pool.RolloutGatedReason)(Default)).To(ConsistOf(ContainSubstring("NodeGate agent")))

		startAgents(Default, machinesOf(Default, md)...)
		Eventually(expectations.Get(ctx, env.Client, sp)).Should(HaveField("Status.Verdict.Severity", v1alpha1.SeverityOK))
		Expect(risks(Default)).To(HaveEach(BeEmpty()))
	})
})
