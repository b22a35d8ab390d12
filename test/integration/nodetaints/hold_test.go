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

package nodetaints_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

func holdUntilTainted(sm *v1alpha1.ScheduledMachine) { sm.Spec.HoldUntilTainted = true }

func registerWithPendingTaint(sm *v1alpha1.ScheduledMachine) {
	sm.Spec.BootstrapSpec.Spec.Raw = []byte(`{"nodeTaints":[{"key":"` + v1alpha1.PendingTaint + `","effect":"NoSchedule"}]}`)
}

var _ = Describe("holdUntilTainted", func() {
	havePendingTaint := HaveField("Spec.Taints", ContainElement(HaveField("Key", v1alpha1.PendingTaint)))

	It("reports a long hold, and replaces the pending taint in one write when the Node is Ready", expectations.MainPath, func() {
		sm := create(holdUntilTainted, registerWithPendingTaint, readyOnRequest, environment.Taints("w=1:NoSchedule"))
		Eventually(condition(sm, v1alpha1.NodeHeldCondition)).Should(Equal("True/WaitingForTaints"))

		By("moving the start of the hold into the past")
		Eventually(func() error {
			expectations.Get(ctx, env.Client, sm)(Default)
			meta.FindStatusCondition(sm.Status.Conditions, v1alpha1.NodeHeldCondition).LastTransitionTime.Time = time.Now().Add(-time.Hour)
			return env.Client.Status().Update(ctx, sm)
		}).Should(Succeed())
		Eventually(condition(sm, v1alpha1.NodeHeldCondition)).Should(Equal("True/NodeHeldTooLong"))
		Eventually(events(sm, v1alpha1.NodeHeldTooLongReason)).Should(HaveExactElements(ContainSubstring("Node " + sm.Name + " is not Ready")))
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("False/NodeHeldTooLong"))
		Expect(node(sm)(Default)).To(havePendingTaint)
		Expect(requests(sm)).To(BeEmpty())

		setReady(sm, true)
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Expect(node(sm)(Default)).NotTo(havePendingTaint)
		Expect(nodeTaints(sm)(Default)).To(Equal([]string{"w=1:NoSchedule"}))
		Expect(writes(sm)).To(HaveLen(1))
		Eventually(expectations.Get(ctx, env.Client, sm)).ShouldNot(HaveField("Status.Conditions", ContainElement(HaveField("Type", v1alpha1.NodeHeldCondition))))
		Expect(events(sm, v1alpha1.PendingTaintMissingReason)(Default)).To(BeEmpty())
	})

	It("warns once if the Node registered without the pending taint", expectations.Periodic, func() {
		sm := createTainted([]string{"w=1:NoSchedule"}, holdUntilTainted)
		edit(sm, environment.Taints("w=2:NoSchedule"))
		Eventually(ownedTaints(sm)).Should(Equal([]string{"w=2:NoSchedule"}))
		Expect(condition(sm, v1alpha1.NodeHeldCondition)(Default)).To(Equal("False/PendingTaintMissing"))
		Eventually(events(sm, v1alpha1.PendingTaintMissingReason)).Should(HaveExactElements(ContainSubstring(v1alpha1.PendingTaint)))
	})
})
