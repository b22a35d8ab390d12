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

package quickstart_test

import (
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

const (
	poolLabel = "node.cluster.x-k8s.io/pool"
	poolTaint = "nvidia.com/gpu"
	hostTaint = "example.com/nights-only"
)

// reservedHost returns the README's ScheduledMachine with an active schedule, and NoSchedule as its taint's effect.
func reservedHost(name string) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	readme, err := doctest.Read("README.md")
	Expect(err).NotTo(HaveOccurred())

	sm := &v1alpha1.ScheduledMachine{}
	Expect(yaml.UnmarshalStrict([]byte(readme.Manifests["gpu-nights.yaml"]), sm)).To(Succeed())
	sm.Namespace = environment.Namespace
	sm.Name = name
	sm.Spec.Schedule = environment.AlwaysOpen()
	sm.Spec.NodeTaints = environment.ParseTaints(hostTaint + ":NoSchedule")
	return sm
}

// createPendingPod creates a Pod that lasts until the spec ends, and waits until it is unschedulable.
func createPendingPod(name string, nodeSelector map[string]string, toleratedKeys ...string) {
	GinkgoHelper()
	pod := expectations.NewPod(name, "")
	pod.Spec.NodeSelector = nodeSelector
	for _, key := range toleratedKeys {
		pod.Spec.Tolerations = append(pod.Spec.Tolerations, corev1.Toleration{Key: key, Operator: corev1.TolerationOpExists})
	}

	expectations.Create(ctx, workload.Client, pod)
	DeferCleanup(func() error {
		return client.IgnoreNotFound(workload.Client.Delete(ctx, pod, client.GracePeriodSeconds(0)))
	})
	Eventually(expectations.Get(ctx, workload.Client, pod)).Should(
		HaveField("Status.Conditions", ContainElement(HaveField("Reason", corev1.PodReasonUnschedulable))))
}

// boundPods returns the names of the Pods that have a Node.
func boundPods(g Gomega) (names []string) {
	pods := &corev1.PodList{}
	g.Expect(workload.Client.List(ctx, pods)).To(Succeed())
	for _, pod := range pods.Items {
		if pod.Spec.NodeName != "" {
			names = append(names, pod.Name)
		}
	}
	return names
}

// addWaitingPods creates four Pods that fit only on one host, of which one tolerates all its taints.
func addWaitingPods(host string) {
	GinkgoHelper()
	onlyThisHost := map[string]string{corev1.LabelHostname: host, poolLabel: "gpu"}
	createPendingPod(host+"-tolerates-nothing", onlyThisHost)
	createPendingPod(host+"-tolerates-pool", onlyThisHost, poolTaint)
	createPendingPod(host+"-tolerates-host", onlyThisHost, hostTaint)
	createPendingPod(host+"-tolerates-both", onlyThisHost, poolTaint, hostTaint)
}

// expectOnlyRightPods waits until the hosts have their Pods. No controller owns the others, so a wrong one would stay.
func expectOnlyRightPods(hosts ...*v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	for _, host := range hosts {
		Eventually(expectations.NodeTaints(ctx, workload.Client, host.Name)).Should(ConsistOf(poolTaint+":NoSchedule", hostTaint+":NoSchedule"))
		Eventually(boundPods).Should(ContainElement(host.Name + "-tolerates-both"))
		Expect(warningsAbout(host.Name)).To(BeEmpty())
	}
	Consistently(boundPods).Should(HaveEach(HaveSuffix("-tolerates-both")))
}

var _ = Describe("The README's manifest with a NoSchedule taint", func() {
	// The hosts are Ready as soon as they register, so the scheduler would be faster than a hold that is added later.
	DescribeTable("gives its hosts only the waiting Pods that tolerate all their taints", func(prefix string, count int, holdUntilTainted bool) {
		var hosts []*v1alpha1.ScheduledMachine
		for i := range count {
			host := reservedHost(fmt.Sprint(prefix, "-", i))
			host.Spec.HoldUntilTainted = holdUntilTainted
			hosts = append(hosts, host)
			addWaitingPods(host.Name)
		}

		// This cleanup waits for the deletions, so that the other specs do not see these hosts.
		DeferCleanup(func() { admin.Runs("kubectl delete scheduledmachines --all") })
		for _, host := range hosts {
			expectations.Create(ctx, env.Client, host)
		}
		expectOnlyRightPods(hosts...)
	},
		Entry("without any setting", "reserved", 20, false),
		Entry("with holdUntilTainted", "held", 10, true),
	)

	It("gives a host that joins while the manager is down no wrong Pod either", func() {
		host := reservedHost("late")
		addWaitingPods(host.Name)

		meta := metav1.ObjectMeta{Namespace: host.Namespace, Name: host.Name}
		setStartError := func(message string) {
			expectations.Edit(ctx, env.Client, &infrav1.HostMachineTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: host.Namespace, Name: "gpu"}},
				func(t *infrav1.HostMachineTemplate) { t.Spec.Template.Spec.Simulated.StartError = message })
		}
		setStartError("not yet")
		DeferCleanup(setStartError, "")
		DeferCleanup(func() { admin.Runs("kubectl delete scheduledmachines --all") })
		expectations.Create(ctx, env.Client, host)
		Eventually(expectations.Get(ctx, env.Client, &clusterv1.Machine{ObjectMeta: meta})).ShouldNot(BeNil())

		restart(func() {
			expectations.Edit(ctx, env.Client, &infrav1.HostMachine{ObjectMeta: meta}, func(h *infrav1.HostMachine) { h.Spec.Simulated.StartError = "" })
			Eventually(expectations.NodeTaints(ctx, workload.Client, host.Name)).Should(ConsistOf(poolTaint + ":NoSchedule"))
			Expect(expectations.Get(ctx, workload.Client, expectations.NewNode(host.Name))(Default)).To(Satisfy(taints.IsHeldAutomatically))
			Consistently(boundPods).Should(BeEmpty())
		})
		expectOnlyRightPods(host)
	})
})
