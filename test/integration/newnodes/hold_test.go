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

package newnodes_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/systempods"
)

var slowHost = infrav1.HostMachineSpec{Simulated: infrav1.SimulatedMachine{ReadyAfter: &metav1.Duration{Duration: 10 * time.Second}}}

func reservedPool(sp *v1alpha1.ScheduledPool) { sp.Spec.NodeTaints = environment.ParseTaints(reserved) }

// waitForScheduler returns once the scheduler has seen a Node accept Pods, by waiting for a Pod that tolerates its taint.
func waitForScheduler(node string) {
	GinkgoHelper()
	app := uniqueName("tolerating")
	createDeployment(app, 1, tolerating("team"), func(pod *corev1.PodSpec) { pod.NodeSelector = map[string]string{corev1.LabelHostname: node} })
	Eventually(pods(app)).Should(allOn(node))
}

var _ = Describe("A new Node with only nodeTaints", func() {
	var wrongBindings func() []string
	BeforeEach(func() {
		createDeployment("wrong", 6)
		wrongBindings = watchBindings("wrong")
	})

	It("gets no wrong Pod, whether a ScheduledMachine, a ScheduledPool or the ClusterClass variable declares them", func() {
		for range 2 {
			createHost(environment.Taints(reserved), simulated(`{"readyAfter":"10s"}`))
		}

		expectations.Create(ctx, env.Client, environment.MachineDeployment(cluster, "scheduled", class, 0))
		expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, "scheduled", reservedPool))

		variable := expectations.Override(variables.NodeTaints, `[{"key":"team","value":"ci","effect":"NoSchedule"}]`)
		expectations.EditTopology(ctx, env.Client, workload.Cluster, environment.Workers("variable", 2, variable))
		DeferCleanup(func() {
			expectations.EditTopology(ctx, env.Client, workload.Cluster, func(t *clusterv1.Topology) { t.Workers = clusterv1.WorkersTopology{} })
		})

		Eventually(nodes).Should(HaveLen(6))
		for _, node := range nodes(Default) {
			Eventually(taintsOf(node.Name)).Should(ConsistOf(reserved))
			waitForScheduler(node.Name)
			Eventually(annotationsOf(node.Name)).ShouldNot(HaveKey(v1alpha1.LateTaintsAnnotation))
			Eventually(expectations.Writes).WithArguments(workload.ControlPlane, expectations.ByManager, "nodes", client.ObjectKey{Name: node.Name}).
				Should(HaveLen(3), "the hold, the release, and the end of the check")
		}
		Expect(wrongBindings()).To(BeEmpty())
	})

	It("stays held while the manager restarts, and reports nothing until it is Ready", func() {
		sm := createHost(environment.Taints(reserved))
		Eventually(taintsOf(sm.Name)).Should(ConsistOf(automaticHold))
		Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/" + v1alpha1.NodeNotReadyReason))
		Expect(sm.Status.Conditions).NotTo(ContainElement(HaveField("Type", v1alpha1.NodeHeldCondition)))

		restart(func() {
			setReady(sm.Name, true)
			Eventually(expectations.Get(ctx, workload.Client, expectations.NewNode(sm.Name))).Should(HaveField("Spec.Taints", HaveLen(1)))
		})
		Eventually(taintsOf(sm.Name)).Should(ConsistOf(reserved))
		waitForScheduler(sm.Name)
		Expect(wrongBindings()).To(BeEmpty())
	})

	DescribeTable("gives way to a CNI that tolerates only not-ready, and is then held again", func(before, after func()) {
		before()
		sm := createHost(environment.Taints(reserved))
		Eventually(nodes).Should(HaveLen(1))
		after()

		Eventually(pods("cni")).Should(And(HaveLen(1), allOn(sm.Name)))
		cni := uidsOf(pods("cni")(Default))
		Eventually(taintsOf(sm.Name)).Should(ConsistOf(automaticHold))

		setReady(sm.Name, true)
		Eventually(taintsOf(sm.Name)).Should(ConsistOf(reserved))
		waitForScheduler(sm.Name)
		Expect(uidsOf(pods("cni")(Default))).To(Equal(cni))
		Expect(wrongBindings()).To(BeEmpty())
	},
		Entry("a DaemonSet that exists first", func() { createDaemonSet("cni", partOfCNI) }, func() {}),
		Entry("a DaemonSet that is installed later", func() {}, func() {
			Eventually(taintsOf(nodes(Default)[0].Name)).Should(ConsistOf(automaticHold))
			createDaemonSet("cni", partOfCNI)
		}),
		Entry("an operator's Deployment", func() { createDeployment("cni", 1, partOfCNI) }, func() {}),
	)

	It("gives way to the first replica of Cilium's operator, and stays closed for the second", func() {
		createDeployment("operator", 2, systempods.CiliumOperator)
		bindings := watchBindings("operator")
		for range 2 {
			sm := createHost(environment.Taints(reserved))
			Eventually(bindings).Should(HaveLen(1))
			Eventually(taintsOf(sm.Name)).Should(ConsistOf(automaticHold))
			Consistently(taintsOf(sm.Name)).Should(ConsistOf(automaticHold))

			setReady(sm.Name, true)
			Eventually(taintsOf(sm.Name)).Should(ConsistOf(reserved))
			Eventually(annotationsOf(sm.Name)).ShouldNot(HaveKey(v1alpha1.LateTaintsAnnotation))
		}
		Expect(pods("operator")(Default)).To(ContainElement(HaveField("Spec.NodeName", Not(BeEmpty()))))
		Expect(wrongBindings()).To(BeEmpty())
	})

	It("is released before it is Ready if its ScheduledPool is deleted", func() {
		Expect(env.AddMachineTemplates(ctx, "stuck", infrav1.HostMachineSpec{
			Simulated: infrav1.SimulatedMachine{ReadyAfter: &metav1.Duration{Duration: time.Hour}},
		})).To(Succeed())
		expectations.Create(ctx, env.Client, environment.MachineDeployment(cluster, "stuck", "stuck", 0))
		sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, "stuck", reservedPool))
		Eventually(nodes).Should(HaveLen(2))
		for _, node := range nodes(Default) {
			Eventually(taintsOf(node.Name)).Should(ConsistOf(automaticHold))
		}

		expectations.Delete(ctx, env.Client, sp)
		for _, node := range nodes(Default) {
			Eventually(taintsOf(node.Name)).Should(BeEmpty())
		}
	})

	It("is released a minute after it is Ready if its Cluster is paused, and loses its wrong Pods after the pause", expectations.Periodic, func() {
		sm := createHost(environment.Taints(reserved))
		Eventually(taintsOf(sm.Name)).Should(ConsistOf(automaticHold))
		Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.NodeTaintedCondition)).Should(Equal("False/" + v1alpha1.NodeNotReadyReason))
		setPaused := func(paused bool) {
			expectations.Edit(ctx, env.Client, workload.Cluster, func(c *clusterv1.Cluster) { c.Spec.Paused = &paused })
		}
		restart(func() { setPaused(true) })
		DeferCleanup(setPaused, false)

		setReady(sm.Name, true)
		Eventually(pods("wrong")).Should(allOn(sm.Name))

		setPaused(false)
		Eventually(pods("wrong")).Should(And(HaveLen(6), allOn("")))
	})
})
