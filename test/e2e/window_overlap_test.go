//go:build e2e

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

package e2e_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

func minutes(t time.Time, n int) time.Time { return t.Add(time.Duration(n) * time.Minute) }

var _ = Describe("ScheduledMachines of one Cluster", expectations.Periodic, func() {
	It("follow their own overlapping windows, and accept edits during startup and shutdown", func() {
		start := now.TransitionTime()
		early := create("early", environment.Taints(batch), schedule(environment.Window(start, minutes(start, 10))))
		late := create("late-node", environment.Taints(batch), schedule(environment.Window(minutes(start, 5), minutes(start, 15))))
		expectations.WaitForPhase(ctx, env.Client, early, v1alpha1.PhaseInactive)

		By("opening the first window, and editing the taints three times before the Node joins")
		now.Jump(start)
		Eventually(machineUID("early")).ShouldNot(BeEmpty())
		expectations.Edit(ctx, env.Client, early, environment.Taints(batch, "one=1:NoSchedule"))
		expectations.Edit(ctx, env.Client, early, environment.Taints("two=2:NoExecute"))
		expectations.Edit(ctx, env.Client, early, environment.Taints("two=2:NoExecute", "three=3:PreferNoSchedule"))
		Eventually(condition(early, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Expect(expectations.TaintsOf(nodeOf(early))).To(ConsistOf("two=2:NoExecute", "three=3:PreferNoSchedule"))
		Expect(ourWrites("early")).To(HaveLen(1), "only the last list of taints is written")
		Expect(machineUID("late-node")()).To(BeEmpty())

		By("opening the second window")
		now.Jump(minutes(start, 5))
		Eventually(condition(late, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		first, second := machineUID("early")(), machineUID("late-node")()
		Expect(first).NotTo(Equal(second))

		By("closing the first window, and editing during the shutdown")
		now.Jump(minutes(start, 10))
		expectations.WaitForPhase(ctx, env.Client, early, v1alpha1.PhaseShuttingDown)
		expectations.Edit(ctx, env.Client, early, environment.Taints("four=4:NoSchedule"))
		expectations.WaitForPhase(ctx, env.Client, early, v1alpha1.PhaseInactive)
		expectNothingOf(early)
		Expect(machineUID("late-node")()).To(Equal(second))
		Expect(expectations.TaintsOf(nodeOf(late))).To(Equal([]string{batch}))

		By("closing the second window")
		now.Jump(minutes(start, 15))
		expectations.WaitForPhase(ctx, env.Client, late, v1alpha1.PhaseInactive)
		expectNothingOf(late)
	})
})
