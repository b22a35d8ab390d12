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
	"os"
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// addDocumentedLine adds the line with which the manual holds the new Nodes of a pool.
func addDocumentedLine(md *clusterv1.MachineDeployment) {
	GinkgoHelper()
	page, err := os.ReadFile("../../../docs/how-to/register-held-nodes.md")
	Expect(err).NotTo(HaveOccurred())
	lines := regexp.MustCompile(`(?m)^taints: .*\n.*OnInitialization.*$`).FindAll(page, -1)
	Expect(lines).To(HaveLen(1))
	Expect(yaml.UnmarshalStrict(lines[0], &md.Spec.Template.Spec)).To(Succeed())
}

// addKubeadmPool adds an empty pool without taints.
func addKubeadmPool(name string) *clusterv1.MachineDeployment {
	GinkgoHelper()
	Expect(env.AddEmptyPool(ctx, cluster, name, infrav1.HostMachineSpec{})).To(Succeed())
	DeferCleanup(func() {
		admin.Runs("kubectl delete scheduledmachines,scheduledpools --all")
		admin.Runs("kubectl delete machinedeployment " + name)
	})

	md := &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}}
	expectations.Edit(ctx, env.Client, md, func(md *clusterv1.MachineDeployment) { md.Spec.Template.Spec.Taints = nil })
	return md
}

func machineNamed(name string) func(Gomega) *clusterv1.Machine {
	return expectations.Get(ctx, env.Client, &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}})
}

// nodesOfPool returns the taints of each Node that has the label of a pool.
func nodesOfPool(name string) func(Gomega) [][]string {
	return func(g Gomega) (taints [][]string) {
		nodes := &corev1.NodeList{}
		g.Expect(workload.Client.List(ctx, nodes, client.MatchingLabels{poolLabel: name})).To(Succeed())
		for i := range nodes.Items {
			taints = append(taints, expectations.TaintsOf(&nodes.Items[i]))
		}
		return taints
	}
}

// deployToPool creates a Deployment of one Pod on a pool. It returns a function that lists the Node of each Pod.
func deployToPool(name string) func(Gomega) []string {
	GinkgoHelper()
	labels := map[string]string{"app": name}
	template := corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: labels}, Spec: expectations.NewPod(name, "").Spec}
	template.Spec.NodeSelector = map[string]string{poolLabel: name}
	Expect(workload.Client.Create(ctx, &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name, Labels: labels},
		Spec:       appsv1.DeploymentSpec{Selector: &metav1.LabelSelector{MatchLabels: labels}, Template: template},
	})).To(Succeed())
	DeferCleanup(func() { // The workload cluster has no garbage collector.
		admin.Runs("for kind in deployments replicasets pods; do kubectl --kubeconfig \"$WORKLOAD\" delete $kind -l app=" + name + "; done")
	})

	return func(g Gomega) (nodes []string) {
		pods := &corev1.PodList{}
		g.Expect(workload.Client.List(ctx, pods, client.MatchingLabels(labels))).To(Succeed())
		for _, pod := range pods.Items {
			nodes = append(nodes, pod.Spec.NodeName)
		}
		return nodes
	}
}

var _ = Describe("The line from the manual in the taints of a pool", func() {
	const declared = hostTaint + ":NoSchedule"

	It("keeps the waiting Pods that lack a toleration off new Nodes, and replaces no Machine", func() {
		const name, size = "held", 8
		md := addKubeadmPool(name)
		scaleTo := func(replicas int32) {
			GinkgoHelper()
			expectations.Edit(ctx, env.Client, md, func(md *clusterv1.MachineDeployment) { md.Spec.Replicas = &replicas })
			Eventually(nodesOfPool(name)).Should(HaveLen(int(replicas)))
		}

		By("adding the line to a running pool")
		scaleTo(1)
		running := expectations.WaitForMachines(ctx, env.Client, md, 1)
		expectations.Edit(ctx, env.Client, md, addDocumentedLine)
		for machine := range running {
			Eventually(machineNamed(machine)).Should(HaveField("Spec.Taints", md.Spec.Template.Spec.Taints))
		}
		Consistently(func(g Gomega) {
			g.Expect(expectations.MachineUIDs(ctx, env.Client, md)(g)).To(Equal(running))
			g.Expect(nodesOfPool(name)(g)).To(ConsistOf(BeEmpty()))
		}).Should(Succeed())
		scaleTo(0)

		By("opening a window while Pods wait")
		selector := map[string]string{poolLabel: name}
		createPendingPod("tolerant", selector, hostTaint)
		for i := range size {
			createPendingPod(fmt.Sprintf("intolerant-%d", i), selector)
		}
		expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, name, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Inside.Replicas = new(int32(size))
			sp.Spec.NodeTaints = environment.ParseTaints(declared)
		}))

		Eventually(nodesOfPool(name)).Should(And(HaveLen(size), HaveEach(ConsistOf(declared))))
		Eventually(boundPods).Should(ContainElement("tolerant"))
		Consistently(boundPods).Should(ConsistOf("tolerant"))
		Expect(expectations.Events(ctx, env.Client, md, v1alpha1.PendingTaintMissingReason)(Default)).To(BeEmpty())
	})

	It("keeps waiting Pods off the first Nodes of a pool that is applied together with its ScheduledPool", func() {
		const name, size = "together", 4
		selector := map[string]string{poolLabel: name}
		createPendingPod("tolerant", selector, hostTaint)
		for i := range size {
			createPendingPod(fmt.Sprintf("intolerant-%d", i), selector)
		}

		// Only the templates exist at first. The pool precedes its ScheduledPool, which is the less favorable order.
		template := addKubeadmPool(name)
		expectations.Delete(ctx, env.Client, template)
		md := &clusterv1.MachineDeployment{ObjectMeta: metav1.ObjectMeta{Namespace: template.Namespace, Name: name}, Spec: template.Spec}
		md.Spec.Replicas = new(int32(size))
		addDocumentedLine(md)
		Eventually(func() error { return env.Client.Create(ctx, md) }).Should(Succeed())
		expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, name, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Inside.Replicas = new(int32(size))
			sp.Spec.NodeTaints = environment.ParseTaints(declared)
		}))

		Eventually(nodesOfPool(name)).Should(And(HaveLen(size), HaveEach(ConsistOf(declared))))
		Eventually(boundPods).Should(ContainElement("tolerant"))
		Consistently(boundPods).Should(ConsistOf("tolerant"))
	})

	It("lets the Pod of a Deployment move to the new Node in a rollout of a new pool without declared taints", func() {
		const name = "rolled"
		md := addKubeadmPool(name)
		expectations.Edit(ctx, env.Client, md, func(md *clusterv1.MachineDeployment) { md.Spec.Replicas = new(int32(1)) })
		nodesOfPods := deployToPool(name)
		Eventually(nodesOfPods).Should(ConsistOf(HavePrefix(name)))
		oldNode := nodesOfPods(Default)[0]

		expectations.Edit(ctx, env.Client, md, addDocumentedLine, func(md *clusterv1.MachineDeployment) { md.Spec.Template.Spec.FailureDomain = "other" })
		Eventually(expectations.Gone(ctx, workload.Client, expectations.NewNode(oldNode))).Should(BeTrue())

		// The old Node is gone, so the Deployment is down for as long as the new Node is held.
		Eventually(nodesOfPods).Should(ConsistOf(And(HavePrefix(name), Not(Equal(oldNode)))))
		Expect(machineNamed(nodesOfPods(Default)[0])(Default).Spec.Taints).To(ConsistOf(HaveField("Key", v1alpha1.PendingTaint)))
	})

	// No ScheduledPool covers this pool, so only the controller of the ScheduledMachines can release these Nodes.
	It("leaves no follower held, with or without a bootstrap template of its own", func() {
		const name = "followed"
		md := addKubeadmPool(name)
		expectations.Edit(ctx, env.Client, md, addDocumentedLine)

		plain := environment.Follower(cluster, "plain", name, environment.AlwaysOpen())
		own := environment.Follower(cluster, "own-template", name, environment.AlwaysOpen())
		own.Spec.BootstrapRef = &v1alpha1.TemplateReference{APIGroup: "bootstrap.cluster.x-k8s.io", Kind: "KubeadmConfigTemplate", Name: "gpu"}
		own.Spec.NodeTaints = environment.ParseTaints(declared)
		expectations.Create(ctx, env.Client, plain)
		expectations.Create(ctx, env.Client, own)

		// Cluster API sets the label in the same write as the pending taint.
		Eventually(nodesOfPool(name)).Should(ConsistOf(BeEmpty(), ConsistOf(declared)))
		for _, follower := range []string{plain.Name, own.Name} {
			Expect(machineNamed(follower)(Default).Spec.Taints).To(ConsistOf(HaveField("Key", v1alpha1.PendingTaint)))
			enter("kubectl 5spot explain "+follower, `^OK\.`)
			Expect(warningsAbout(follower)).To(BeEmpty())
		}
	})
})
