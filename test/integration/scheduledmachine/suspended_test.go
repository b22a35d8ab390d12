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

package scheduledmachine_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("A suspended schedule", func() {
	It("deletes the Machine after its grace period with whenDisabled: Stop", expectations.Periodic, func() {
		sm := createReady("stop-when-disabled", grace("1h"), func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule.WhenDisabled = v1alpha1.WhenDisabledStop })
		edit(sm, enabled(false))
		waitForPhase(sm, v1alpha1.PhaseShuttingDown)
		expectNoMoreWrites(sm)
		Expect(machine(sm)(Default).DeletionTimestamp).To(BeNil())
		now.Jump(minutes(now.Now(), 61))
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/StoppedWhileDisabled"))
		Expect(existingKinds(sm)(Default)).To(BeEmpty())
		edit(sm, enabled(true))
		waitForPhase(sm, v1alpha1.PhaseActive)
	})

	It("closes its own windows and follows overrides while a list of exceptions is missing", expectations.Periodic, func() {
		opens := now.TransitionTime()
		extra := expectations.Create(ctx, env.Client, sharedSchedule("extra-days", v1alpha1.Schedule{
			Exceptions: []v1alpha1.Exception{{From: "2000-01-01", To: "2999-01-01", Active: new(true)}},
		}))
		imports := func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.Schedule.ExceptionsFrom = []v1alpha1.ScheduleReference{{Name: extra.Name}}
		}
		now.Jump(opens)
		inWindow := createReady("list-lost-in-window", windows(opens, minutes(opens, 30)), grace("10m"), imports)
		byList := createReady("list-lost-on-extra-day", schedule(environment.NeverOpen()), imports)
		expectations.Delete(ctx, env.Client, extra)
		waitForPhase(inWindow, v1alpha1.PhaseError)
		waitForPhase(byList, v1alpha1.PhaseError)

		By("closing the window")
		now.Jump(minutes(opens, 30))
		Eventually(condition(inWindow, v1alpha1.MachineReadyCondition)).Should(Equal("False/ShuttingDown"))
		expectNoMoreWrites(inWindow)
		now.Jump(minutes(now.Now(), 10))
		Eventually(existingKinds(inWindow)).Should(BeEmpty())
		expectNoMoreWrites(byList)
		Expect(machine(byList)(Default).DeletionTimestamp).To(BeNil(), "only the missing list knows when this Machine should stop")

		By("starting one and stopping the other")
		expectations.Create(ctx, env.Client, environment.Override(inWindow, v1alpha1.OverrideStarted, minutes(opens, 90)))
		expectations.Create(ctx, env.Client, environment.Override(byList, v1alpha1.OverrideStopped, minutes(opens, 90)))
		Eventually(existingKinds(byList)).Should(BeEmpty())
		Eventually(condition(inWindow, v1alpha1.MachineReadyCondition)).Should(HavePrefix("True/"))
		Expect(condition(inWindow, v1alpha1.ReadyCondition)(Default)).To(Equal("False/ScheduleNotFound"))
		now.Jump(minutes(opens, 90))
		Eventually(condition(inWindow, v1alpha1.MachineReadyCondition)).Should(Equal("False/ShuttingDown"))
		now.Jump(minutes(now.Now(), 10))
		Eventually(existingKinds(inWindow)).Should(BeEmpty())
	})
})
