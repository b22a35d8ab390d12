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

package aetherinstallation_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = It("An uninstall whose Pods a quota rejects stops one of six agents, and ends once the quota is gone", func() {
	for _, name := range []string{"b", "c", "d", "e", "f"} {
		addNode(one, name, "linux")
	}
	i := install(c.object, quick)
	Eventually(expectations.Get(ctx, env.Client, i)).Should(HaveField("Status.Agents.Ready", HaveValue(BeEquivalentTo(6))), dumpStatus(i))
	waitForCondition(i, running)

	// Aether's Pods have no CPU limit, which this quota requires.
	quota := expectations.Quota(ctx, c.Client, agent.Namespace, "team", corev1.ResourceList{corev1.ResourceLimitsCPU: resource.MustParse("8")})
	Eventually(func() error {
		pod := expectations.NewPod("probe", "a")
		pod.Namespace, pod.Spec.Containers[0].Resources = agent.Namespace, corev1.ResourceRequirements{}
		return c.Client.Create(ctx, pod, client.DryRunAll)
	}).Should(MatchError(ContainSubstring("failed quota: team")))

	Expect(env.Client.Delete(ctx, i)).To(Succeed())
	Eventually(expectations.Message(ctx, env.Client, i, v1alpha1.ReadyCondition)).Should(
		And(ContainSubstring("failed quota: team"), ContainSubstring("exempt the namespace aether-system")))
	pods := &corev1.PodList{}
	Expect(c.Client.List(ctx, pods, client.InNamespace(agent.Namespace), client.MatchingLabels{agent.NameLabel: agent.Name})).To(Succeed())
	Expect(pods.Items).To(HaveLen(5))
	blocked := sets.New("a", "b", "c", "d", "e", "f")
	for _, pod := range pods.Items {
		Expect(gate.IsAgentReady(&pod)).To(BeTrue(), pod.Spec.NodeName)
		blocked.Delete(pod.Spec.NodeName)
	}
	Eventually(expectations.Message(ctx, env.Client, i, v1alpha1.ReadyCondition)).Should(
		ContainSubstring("new Pods cannot start on %s; ", sets.List(blocked)[0]))

	expectations.Delete(ctx, c.Client, quota)
	Eventually(expectations.Gone(ctx, env.Client, i)).Should(BeTrue(), dumpStatus(i))
	Expect(remainingObjects(one)).To(BeEmpty())
})
