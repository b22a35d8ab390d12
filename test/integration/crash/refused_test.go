//go:build extended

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

package crash_test

import (
	"net/http"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
)

var _ = Describe("A deletion that the API server rejects", func() {
	It("keeps the finalizer, names the object, and completes once it is allowed", expectations.Periodic, func() {
		machine := environment.ScheduledMachine(clusterName, "refused-machine")
		child := environment.ScheduledMachine(clusterName, "refused-child", func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.InfrastructureSpec = nil
			sm.Spec.InfrastructureRef = &v1alpha1.TemplateReference{APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "HostMachineTemplate", Name: "none"}
		})

		By("creating a Machine, and a bootstrap object whose Machine cannot be created")
		startManager(toManagement)
		create(machine, child)
		Eventually(isActive(machine)).Should(BeTrue(), func() string { return describe(machine) })
		Eventually(leftOf).WithArguments(child).Should(Equal([]string{hostConfigs}))

		By("rejecting both deletions")
		deletions := map[string]fault.Action{
			"machines/" + machine.Name:  fault.Fail(http.StatusUnprocessableEntity), // An admission policy rejects with this status.
			"hostconfigs/" + child.Name: fault.Fail(http.StatusInternalServerError),
		}
		admit := toManagement.OnRequest(func(r *http.Request) fault.Action {
			if d := fault.Describe(r); d.Verb == "delete" {
				return deletions[d.Resource+"/"+d.Name]
			}
			return fault.Pass
		})
		DeferCleanup(admit)
		for _, sm := range []*v1alpha1.ScheduledMachine{machine, child} {
			Expect(env.Client.Delete(ctx, sm)).To(Succeed())
		}
		for sm, what := range map[*v1alpha1.ScheduledMachine]string{machine: "Machine refused-machine", child: "HostConfig refused-child"} {
			Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.MachineReadyCondition)).Should(Equal("False/DeleteFailed"))
			Expect(expectations.Message(ctx, env.Client, sm, v1alpha1.MachineReadyCondition)(Default)).To(And(
				ContainSubstring(what), ContainSubstring("failed by the test's proxy")))
			Expect(sm.Status.Phase).To(Equal(v1alpha1.PhaseError))
			Expect(sm.Finalizers).To(ContainElement(v1alpha1.ScheduledMachineFinalizer))
		}
		Expect(leftOf(machine)).To(Equal([]string{hostConfigs, hostMachines, machines, "Node"}))
		Expect(leftOf(child)).To(Equal([]string{hostConfigs}))

		By("allowing the deletions")
		admit()
		for _, sm := range []*v1alpha1.ScheduledMachine{machine, child} {
			Eventually(isGone(sm)).Should(BeTrue(), func() string { return describe(sm) })
		}
		Expect(past.uidsOf(machines, child)).To(BeEmpty())
	})
})
