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
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// withoutMinReadySeconds shortens an update. Unlike quick, it keeps the time in which a terminating Pod still needs room.
const withoutMinReadySeconds = `patches: [{target: {kind: DaemonSet}, patch: '[{"op": "remove", "path": "/spec/minReadySeconds"}]'}]`

var _ = Describe("Aether on full Nodes, with a real scheduler", Ordered, func() {
	var (
		full      *cluster
		i         *v1alpha1.AetherInstallation
		workloads []*corev1.Pod
	)

	addNodes := func(prefix string, count int) (nodes []*corev1.Node) {
		GinkgoHelper()
		for n := range count {
			node := expectations.NewNode(fmt.Sprint(prefix, n))
			node.Status.Allocatable = corev1.ResourceList{
				corev1.ResourceCPU: resource.MustParse("1"), corev1.ResourceMemory: resource.MustParse("1Gi"), corev1.ResourcePods: resource.MustParse("10"),
			}
			node.Status.Capacity = node.Status.Allocatable
			Expect(full.Client.Create(ctx, node)).To(Succeed())
			expectations.SetTaints(ctx, full.Client, node)
			nodes = append(nodes, node)
		}
		return nodes
	}
	aetherPods := func(g Gomega, options ...client.ListOption) []corev1.Pod {
		list := &corev1.PodList{}
		g.Expect(full.Client.List(ctx, list, append(options, client.InNamespace(agent.Namespace))...)).To(Succeed())
		return list.Items
	}
	readyAgents := func(g Gomega) (count int) {
		for _, pod := range aetherPods(g, client.MatchingLabels{agent.NameLabel: agent.Name}) {
			if gate.IsAgentReady(&pod) && !gate.UninstallsAether(&pod.Spec) {
				count++
			}
		}
		return count
	}
	// fill starts a Pod that requests all the CPU that Aether's Pods have left on a Node.
	fill := func(node string) *corev1.Pod {
		GinkgoHelper()
		free := resource.MustParse("1")
		for _, pod := range aetherPods(Default, client.MatchingFields{"spec.nodeName": node}) {
			free.Sub(*pod.Spec.Containers[0].Resources.Requests.Cpu())
		}

		pod := expectations.NewPod("on-"+node, node)
		pod.Spec.Containers[0].Resources.Requests = corev1.ResourceList{corev1.ResourceCPU: free}
		Expect(full.Client.Create(ctx, pod)).To(Succeed())
		return pod
	}
	useImage := func(image string) {
		GinkgoHelper()
		change(i, func(i *v1alpha1.AetherInstallation) { i.Spec.Images.Agent = image })
	}
	expectNoneStopped := func(g Gomega) {
		for _, pod := range workloads {
			g.Expect(expectations.Get(ctx, full.Client, pod)(g).DeletionTimestamp).To(BeNil(), pod.Name)
		}
	}
	awaitRollout := func() {
		GinkgoHelper()
		Eventually(expectations.Get(ctx, env.Client, i)).Should(HaveField("Status.ReadyGeneration", i.Generation), dumpStatus(i))
		waitForCondition(i, running)
	}

	BeforeAll(func() {
		w, err := env.AddWorkload(ctx, "scheduled", controlplane.Options{
			// The Nodes send no heartbeats.
			Scheduler: true, ControllerManager: true, ControllerManagerArgs: []string{"--controllers=*,-node-lifecycle-controller"},
		})
		Expect(err).NotTo(HaveOccurred())
		full = register(w, "full")

		kubelets, stop := context.WithCancel(ctx)
		DeferCleanup(stop)
		expectations.SimulateKubelets(kubelets, w.Client, func(pod *corev1.Pod) bool { return pod.Spec.Containers[0].Image != broken })

		nodes := addNodes("node-", 6)
		i = install(full.object, withoutMinReadySeconds)
		awaitRollout()
		Eventually(func(g Gomega) []corev1.Pod { return aetherPods(g) }).Should(HaveLen(len(nodes)+2), "only the agents and the guards remain")
		for _, node := range nodes {
			workloads = append(workloads, fill(node.Name))
		}
	})

	It("is updated without stopping a Pod", func() {
		useImage("next")
		awaitRollout()
		expectNoneStopped(Default)
	})

	It("loses one of six agents to a broken image, and is rolled back without stopping a Pod", func() {
		useImage(broken)
		Eventually(readyAgents).Should(Equal(5))
		Consistently(readyAgents).Should(Equal(5))

		useImage("next")
		awaitRollout()
		expectNoneStopped(Default)
	})

	It("keeps all agents while a quota rejects the uninstall and Nodes leave, and is uninstalled once the quota is gone", func() {
		// Aether's Pods have no CPU limit, which this quota requires.
		quota := expectations.Quota(ctx, full.Client, agent.Namespace, "team", corev1.ResourceList{corev1.ResourceLimitsCPU: resource.MustParse("8")})
		Eventually(func() error {
			pod := expectations.NewPod("probe", "")
			pod.Namespace = agent.Namespace
			return full.Client.Create(ctx, pod, client.DryRunAll)
		}).Should(MatchError(ContainSubstring("failed quota: team")))
		pool := addNodes("pool-", 5)

		Expect(env.Client.Delete(ctx, i)).To(Succeed())
		message := expectations.Message(ctx, env.Client, i, v1alpha1.ReadyCondition)
		Eventually(message).Should(And(ContainSubstring("failed quota: team"), ContainSubstring("exempt the namespace aether-system")))
		for _, node := range pool {
			expectations.Delete(ctx, full.Client, node)
		}
		Eventually(expectations.Get(ctx, env.Client, i)).Should(HaveField("Status.Agents.Desired", HaveValue(BeEquivalentTo(6))))
		Consistently(readyAgents).Should(Equal(6))
		Expect(message(Default)).NotTo(ContainSubstring("new Pods cannot start"))

		expectations.Delete(ctx, full.Client, quota)
		Eventually(expectations.Gone(ctx, env.Client, i)).Should(BeTrue(), dumpStatus(i))
		Expect(remainingObjects(full.Workload)).To(BeEmpty())
		expectNoneStopped(Default)
	})
})
