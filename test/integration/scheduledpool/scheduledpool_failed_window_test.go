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
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("A pool that goes to sleep during a rollout to a broken template", func() {
	It("has a Warning with the provider's error until a window succeeds", func() {
		opening, closing := openWindow()
		md := addDeployment("broken-rollout", 1)
		useTemplate := func(name string) {
			expectations.Edit(ctx, env.Client, md, func(md *clusterv1.MachineDeployment) { md.Spec.Template.Spec.InfrastructureRef.Name = name })
		}
		sp := addSchedule(md.Name, opening, closing, sizes(exactly(1), exactly(0)), func(sp *v1alpha1.ScheduledPool) { sp.Spec.GracefulShutdownTimeout = "0s" })
		hasStatus := func(ready string, severity v1alpha1.Severity) OmegaMatcher {
			return HaveField("Status", And(HaveField("PoolStatuses", ConsistOf(HaveField("Reason", ready))), HaveField("Verdict.Severity", severity)))
		}
		Eventually(expectations.Get(ctx, env.Client, sp)).Should(hasStatus(v1alpha1.PoolAtSizeReason, v1alpha1.SeverityOK))

		broken := infrav1.HostMachineSpec{Simulated: infrav1.SimulatedMachine{StartError: "the image does not exist"}}
		Expect(env.AddMachineTemplates(ctx, md.Name, broken)).To(Succeed())
		useTemplate(md.Name)
		Eventually(func(g Gomega) []clusterv1.Machine {
			machines := &clusterv1.MachineList{}
			g.Expect(env.Client.List(ctx, machines, client.MatchingLabels{clusterv1.MachineDeploymentNameLabel: md.Name})).To(Succeed())
			return machines.Items
		}).Should(And(HaveLen(2), HaveEach(Satisfy(func(m clusterv1.Machine) bool {
			return time.Since(m.CreationTimestamp.Time) > 10*time.Second // The manager reads provider errors only for Machines that are at least this old.
		}))))

		By("closing the window")
		now.Jump(closing)
		Eventually(expectations.Events(ctx, env.Client, md, pool.RolloutInterruptedEvent)).Should(HaveLen(1))
		Eventually(expectations.Get(ctx, env.Client, sp)).Should(And(
			hasStatus(v1alpha1.PoolAtSizeReason, v1alpha1.SeverityWarning),
			HaveField("Status.DesiredReplicas", HaveValue(BeZero())),
			HaveField("Status.Verdict.Reason", v1alpha1.LastWindowFailedReason),
			HaveField("Status.Verdict.Message", MatchRegexp("during a rollout.*HostMachineTemplate broken-rollout.*the image does not exist")),
		))

		By("reverting the template")
		useTemplate(class.Name)
		now.Jump(opening.Add(day))
		Eventually(expectations.Get(ctx, env.Client, sp)).Should(hasStatus(v1alpha1.PoolAtSizeReason, v1alpha1.SeverityOK))
		Expect(sp.Status.PoolStatuses[0].LastFailedWindow).To(BeNil())
		Expect(expectations.Condition(ctx, env.Client, md, pool.RolloutInterruptedCondition)(Default)).To(BeEmpty())
	})
})
