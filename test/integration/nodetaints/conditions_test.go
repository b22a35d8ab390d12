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
	"net/http"
	"sync/atomic"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

var _ = Describe("A Node write that the workload cluster rejects", func() {
	It("is reported as PatchFailed and retried until it succeeds", func() {
		sm := createTainted([]string{"w=1:NoSchedule"})
		var attempts atomic.Int32
		lift := proxy.OnRequest(onPatch(sm.Name, func() fault.Action {
			attempts.Add(1)
			return fault.Fail(http.StatusForbidden)
		}))
		DeferCleanup(lift)
		edit(sm, environment.Taints("w=2:NoSchedule", "d=ml:NoExecute"))
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/PatchFailed"))
		Expect(message(sm, v1alpha1.NodeTaintedCondition)(Default)).To(And(ContainSubstring(sm.Name), ContainSubstring("failed by the test's proxy")))
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("False/PatchFailed"))
		Expect(condition(sm, v1alpha1.TaintOwnershipConflictCondition)(Default)).To(Equal("False/NoConflict"))
		Expect(ownedTaints(sm)(Default)).To(Equal([]string{"w=1:NoSchedule"}))

		By("retrying without further status writes")
		version, tried := sm.ResourceVersion, attempts.Load()
		Eventually(attempts.Load).Should(BeNumerically(">", tried+1))
		Expect(expectations.Get(ctx, env.Client, sm)(Default).ResourceVersion).To(Equal(version))

		lift()
		Eventually(nodeTaints(sm)).Should(Equal([]string{"w=2:NoSchedule", "d=ml:NoExecute"}))
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(Equal("True/Applied"))
	})
})

var _ = Describe("A cleared or incorrect status", func() {
	It("is rebuilt without writing the Node", expectations.Periodic, func() {
		sm := createTainted([]string{"w=1:NoSchedule"})
		for _, status := range []v1alpha1.ScheduledMachineStatus{{}, {AppliedNodeTaints: environment.ParseTaints("false:NoSchedule")}} {
			Eventually(func() error {
				expectations.Get(ctx, env.Client, sm)(Default)
				sm.Status = status
				return env.Client.Status().Update(ctx, sm)
			}).Should(Succeed())
			Eventually(ownedTaints(sm)).Should(Equal([]string{"w=1:NoSchedule"}))
			Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
			Expect(condition(sm, v1alpha1.TaintOwnershipConflictCondition)(Default)).To(Equal("False/NoConflict"))
		}
		Expect(writes(sm)).To(HaveLen(1))
		Expect(events(sm, v1alpha1.NodeTaintsAppliedEvent)(Default)).To(HaveLen(1))
	})
})
