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
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("A Machine that starts early", func() {
	It("is Ready when its window opens, and sets the lead time of the next start", func() {
		opens := now.TransitionTime()
		closes, again := minutes(opens, 10), minutes(opens, 40)
		early := minutes(opens, -10)
		sm := create("early", windows(opens, closes, again, minutes(again, 10)), func(sm *v1alpha1.ScheduledMachine) { sm.Spec.StartEarly = "auto" })
		waitForPhase(sm, v1alpha1.PhaseInactive)
		expectTransitions(sm, early, closes)

		By("starting ten minutes early before the first measurement")
		now.Jump(early)
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		expectOnce(sm, "create", "machines", early)
		Expect(condition(sm, v1alpha1.ScheduleActiveCondition)(Default)).To(Equal("True/StartingEarly"))
		Expect(message(sm, v1alpha1.ScheduleActiveCondition)(Default)).To(ContainSubstring("started 10m early"))
		expectNoMoreWrites(sm)
		Expect(sm.Status.LastStarts).To(BeEmpty(), "recording the start now would end the early start")
		uid := machine(sm)(Default).UID

		By("opening the window")
		now.Jump(opens)
		Eventually(condition(sm, v1alpha1.ScheduleActiveCondition)).Should(Equal("True/InWindow"))
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(HaveField("Status.LastStarts", HaveLen(1)))
		expectNoMoreWrites(sm)
		expectTransitions(sm, minutes(again, -1), closes)
		Expect(machine(sm)(Default).UID).To(Equal(uid))
	})
})
