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

package drains_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	policyv1 "k8s.io/api/policy/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// startWithoutTimeouts starts the host as a ScheduledMachine that sets no timeout for its drain or its volumes.
func (h host) startWithoutTimeouts(cluster string) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(cluster, string(h), func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.NodeDrainTimeout = ""
	}))
	Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	return sm
}

func closeWindow(sm *v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() })
}

var _ = DescribeTable("Without timeouts, a host stays and is reported until its protected Pod can leave, under the drain of", func(drainer string) {
	h := host(drainer + "-unlimited")
	sm := h.startWithoutTimeouts(withControlPlane)
	h.leaveDrainTo(drainer)
	Expect(expectations.Get(ctx, env.Client, &clusterv1.Machine{ObjectMeta: h.key()})(Default).Spec.Deletion).To(And(
		HaveField("NodeDrainTimeoutSeconds", HaveValue(BeZero())), HaveField("NodeVolumeDetachTimeoutSeconds", HaveValue(BeZero()))))
	pod := h.pod("database")
	expectations.BlockDrain(ctx, workload.Client, pod)

	closeWindow(sm)
	message := expectations.Message(ctx, env.Client, sm, v1alpha1.ReadyCondition)
	Eventually(message).Should(ContainSubstring(pod.Name))
	expectations.MakeOverdue(ctx, env.Client, sm, v1alpha1.HostNotDeletedReason)
	Eventually(message).Should(And(
		ContainSubstring("Pod default/"+pod.Name), ContainSubstring("disruption budget "+pod.Name), ContainSubstring("--drain-timeout")))
	Expect(expectations.Get(ctx, env.Client, &infrav1.HostMachine{ObjectMeta: h.key()})(Default).DeletionTimestamp).To(BeNil())

	By("deleting the budget")
	budget := &policyv1.PodDisruptionBudget{}
	budget.Namespace, budget.Name = pod.Namespace, pod.Name
	expectations.Delete(ctx, workload.Client, budget)
	Eventually(expectations.Gone(ctx, workload.Client, pod)).Should(BeTrue())
	expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
	Expect(expectations.Get(ctx, env.Client, sm)(Default).Status.LastFailedWindow).To(BeNil())
},
	Entry("Cluster API", drainedByClusterAPI),
	Entry("the manager", drainedByManager),
)
