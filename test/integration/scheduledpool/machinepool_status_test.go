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
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = It("A ScheduledPool reports the limits, lost Nodes and remaining hosts of a MachinePool without Machines", func() {
	merge := func(body string) client.Patch { return client.RawPatch(types.MergePatchType, []byte(body)) }
	installInstanceGroups()
	mp := addMachinePool("mp-status")
	Expect(env.Client.Patch(ctx, instanceGroup(mp.Name), merge(`{"spec": {"scaling": {"minSize": 1}}}`))).To(Succeed())
	sp := environment.ScheduledPool(cluster.Name, mp.Name)
	sp.Spec.MachineDeployment, sp.Spec.MachinePool = "", mp.Name
	expectations.Create(ctx, env.Client, sp)
	ready, message := expectations.Condition(ctx, env.Client, sp, v1alpha1.ReadyCondition), expectations.Message(ctx, env.Client, sp, v1alpha1.ReadyCondition)
	namesProvider := ContainSubstring(instanceGroupKind + " mp-status, and that its size limits")
	Eventually(expectations.Events(ctx, env.Client, sp, pool.ProviderLimitReason)).Should(ContainElement(ContainSubstring("spec.scaling.minSize")))
	Eventually(func(g Gomega) string {
		resizeInstanceGroup(g, expectations.Get(ctx, env.Client, mp)(g))
		return message(g)
	}).Should(HavePrefix("2 of 2 Nodes are Ready"))

	By("losing both Nodes")
	for _, ref := range expectations.Get(ctx, env.Client, mp)(Default).Status.NodeRefs {
		Expect(workload.Client.Status().Patch(ctx, expectations.NewNode(ref.Name), merge(`{"status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}}`))).To(Succeed())
	}
	Eventually(message).Should(ContainSubstring("0 of 2 Nodes are Ready"))
	now.Jump(now.Now().Add(outcome.ProgressDeadline))
	Eventually(ready).Should(Equal("False/" + v1alpha1.NodeMissingReason))
	Eventually(message).Should(namesProvider)

	By("stopping the pool, which its provider ignores")
	expectations.Create(ctx, env.Client, environment.Override(sp, v1alpha1.OverrideStopped, now.Now().Add(day)))
	Eventually(message).Should(ContainSubstring("scaling down from 2 to 0"))
	now.Jump(now.Now().Add(outcome.ProgressDeadline))
	Eventually(ready).Should(Equal("False/" + v1alpha1.HostNotDeletedReason))
	Eventually(message).Should(namesProvider)
})
