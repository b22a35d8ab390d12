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
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/parent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("An override", func() {
	It("keeps the Machine past the end of its window, survives a GitOps sync, and expires", expectations.MainPath, func() {
		opened := now.TransitionTime()
		closes, until := minutes(opened, 10), minutes(opened, 15)
		declared := environment.ScheduledMachine(cluster, "overridden", windows(opened, closes), grace("1m"))
		now.Jump(opened)
		sm := create(declared.Name, windows(opened, closes), grace("1m"))
		waitForPhase(sm, v1alpha1.PhaseActive)
		uid := machine(sm)(Default).UID
		override := expectations.Create(ctx, env.Client, environment.Override(sm, v1alpha1.OverrideStarted, until))
		Eventually(condition(sm, v1alpha1.ScheduleActiveCondition)).Should(Equal("True/OverriddenOn"))
		expectTransitions(sm, opened.Add(24*time.Hour), until)
		Eventually(expectations.Get(ctx, env.Client, override)).Should(beTiedWithoutOwner())

		By("applying the manifest again")
		apply(declared, "ScheduledMachine")

		By("closing the window")
		now.Jump(closes)
		expectNoMoreWrites(sm)
		Expect(condition(sm, v1alpha1.ScheduleActiveCondition)(Default)).To(Equal("True/OverriddenOn"))
		Expect(machine(sm)(Default)).To(And(HaveField("UID", uid), HaveField("DeletionTimestamp", BeNil())))

		By("giving the whole grace period, although the manager was down for longer after the expiry")
		returned := minutes(until, 5)
		restart(func() { now.Jump(returned) })
		waitForPhase(sm, v1alpha1.PhaseShuttingDown)
		due := expectGracePeriodAfter(sm, returned).Add(time.Minute)
		now.Jump(due)
		waitForPhase(sm, v1alpha1.PhaseInactive)
		expectOnce(sm, "delete", "machines", due)
		Eventually(expectations.Gone(ctx, env.Client, override)).Should(BeTrue())
		Eventually(events(sm, v1alpha1.OverriddenEvent)).Should(HaveLen(1))
	})
})

// beTiedWithoutOwner matches an override that names its target in an annotation instead of an owner reference. The
// manager deletes such an override with its target, and Argo CD can still prune it.
func beTiedWithoutOwner() OmegaMatcher {
	return And(HaveField("Annotations", HaveKey(parent.Annotation)), HaveField("OwnerReferences", BeEmpty()))
}
