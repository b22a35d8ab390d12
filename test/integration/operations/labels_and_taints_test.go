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

package operations_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubeadmv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const poolLabel, roleLabel = "node.cluster.x-k8s.io/pool", "node-role.kubernetes.io/ml"

func nodeNamed(name string) func(Gomega) *corev1.Node {
	return expectations.Get(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}})
}

func warningsAbout(sm *v1alpha1.ScheduledMachine) []corev1.Event {
	GinkgoHelper()
	list := &corev1.EventList{}
	Expect(env.Client.List(ctx, list, client.MatchingFields{"type": corev1.EventTypeWarning, "involvedObject.uid": string(sm.UID)})).To(Succeed())
	return list.Items
}

var _ = Describe("A ScheduledMachine with labelsAndTaints", Ordered, expectations.Periodic, func() {
	const kubeadmClass = "kubeadm"
	var cluster *clusterv1.Cluster
	tenant := clusterv1.MachineTaint{Key: "tenant", Value: "a", Effect: corev1.TaintEffectNoSchedule, Propagation: clusterv1.MachineTaintPropagationAlways}
	poolNamed := func(name string) func(Gomega) *clusterv1.MachineDeployment {
		return expectations.MachineDeployment(ctx, env.Client, cluster, name)
	}

	BeforeAll(func() {
		start(environment.Options{ControllerManager: true, Kubeadm: true, CoreFeatureGates: map[string]bool{"ClusterTopology": true, "MachineTaintPropagation": true}})
		expectations.StartManager(env, environment.ManagerOptions{})
		join := &kubeadmv1.KubeadmConfigTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "join"}}
		join.Spec.Template.Spec.PreKubeadmCommands = []string{"true"}
		create(env.Client, join)
		class := must(env.AddClass(ctx, "labelled", func(class *clusterv1.ClusterClass) {
			workers := &class.Spec.Workers.MachineDeployments[0]
			workers.Metadata.Labels = map[string]string{roleLabel: "", "team": "a"}
			workers.Taints = []clusterv1.MachineTaint{tenant}
			withKubeadm := *workers
			withKubeadm.Class = kubeadmClass
			withKubeadm.Bootstrap.TemplateRef = clusterv1.ClusterClassTemplateReference{APIVersion: kubeadmv1.GroupVersion.String(), Kind: "KubeadmConfigTemplate", Name: join.Name}
			class.Spec.Workers.MachineDeployments = append(class.Spec.Workers.MachineDeployments, withKubeadm)
		}))
		cluster = must(env.RegisterTopology(ctx, "from-class", class.Name, workload.Config(),
			environment.Workers("first", 1, func(p *clusterv1.MachineDeploymentTopology) {
				p.Metadata.Labels = map[string]string{poolLabel: "first"}
			}),
			environment.Workers("second", 0, func(p *clusterv1.MachineDeploymentTopology) { p.Class = kubeadmClass })))
		Eventually(poolNamed("first")).Should(HaveField("Status.ReadyReplicas", HaveValue(BeEquivalentTo(1))))
	})

	It("gets the labels of the worker class and of the topology, and keeps them if the pool changes", func() {
		sm := expectations.Create(ctx, env.Client, environment.Follower(cluster.Name, "labelled", "first", environment.AlwaysOpen()))
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		hasLabels := HaveField("Labels", And(HaveKey(roleLabel), HaveKeyWithValue(poolLabel, "first"), Not(HaveKey("team"))))
		Expect(nodeNamed(sm.Name)(Default)).To(hasLabels)
		Expect(expectations.NodeTaints(ctx, workload.Client, sm.Name)(Default)).To(ConsistOf("tenant=a:NoSchedule"))
		Expect(expectations.Machines(ctx, env.Client, cluster, "first")(Default)).To(HaveLen(1))

		By("changing the label of the pool")
		expectations.EditTopology(ctx, env.Client, cluster, expectations.Pool("first", func(p *clusterv1.MachineDeploymentTopology) { p.Metadata.Labels = nil }))
		Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.MachineUpToDateCondition)).Should(ContainSubstring("the labels and taints from spec.templatesFrom"))

		By("declaring the taint of the pool with another value")
		expectations.Edit(ctx, env.Client, sm, environment.Taints("tenant=b:NoSchedule"))
		Eventually(expectations.NodeTaints(ctx, workload.Client, sm.Name)).Should(ConsistOf("tenant=b:NoSchedule"))
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(HavePrefix("True/"))
		Expect(warningsAbout(sm)).To(BeEmpty())
		Expect(nodeNamed(sm.Name)(Default)).To(hasLabels)
	})

	It("is not selected by a pool whose selector has a copied label", func() {
		md := environment.MachineDeployment(clusterName, "by-label", templates, 0)
		md.Spec.Selector.MatchLabels = map[string]string{poolLabel: "by-label"}
		md.Spec.Template.Labels = map[string]string{poolLabel: "by-label", roleLabel: ""}
		expectations.Create(ctx, env.Client, md)
		sm := expectations.Create(ctx, env.Client, environment.Follower(clusterName, "unselected", md.Name, environment.AlwaysOpen()))
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Expect(nodeNamed(sm.Name)(Default).Labels).To(HaveKey(roleLabel))
		Eventually(condition(md, clusterv1.MachineDeploymentMachinesReadyCondition)).Should(Equal("True/" + clusterv1.MachineDeploymentMachinesReadyNoReplicasReason))
	})

	It("has no Warning while its pool waits for its turn in an upgrade", func() {
		warns := environment.Follower(cluster.Name, "warns", "second", environment.NeverOpen())
		warns.Spec.VersionSkewPolicy = v1alpha1.VersionSkewPolicyWarn
		followers := []*v1alpha1.ScheduledMachine{environment.Follower(cluster.Name, "waits", "second", environment.NeverOpen()), warns}
		for _, sm := range followers {
			expectations.Create(ctx, env.Client, sm)
		}
		expectAll := func(reason, message, severity string) {
			GinkgoHelper()
			for _, sm := range followers {
				Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.ObjectsValidCondition)).Should(ContainSubstring(message))
				Eventually(condition(sm, v1alpha1.ObjectsValidCondition)).Should(Equal("True/" + reason))
				Expect(sm.Status.Verdict.Severity).To(BeEquivalentTo(severity))
				Expect(warningsAbout(sm)).To(BeEmpty())
			}
		}
		expectAll(v1alpha1.ObjectsAcceptedReason, "", "OK")

		By("upgrading, while a hook keeps the first pool from finishing")
		const hook = clusterv1.PreDrainDeleteHookAnnotationPrefix + "/test"
		run("kubectl annotate machines -l " + clusterv1.ClusterTopologyMachineDeploymentNameLabel + "=first " + hook + "=held")
		expectations.EditTopology(ctx, env.Client, cluster, func(t *clusterv1.Topology) { t.Version = "v1.37.0" })
		Eventually(poolNamed("first")).Should(HaveField("Spec.Template.Spec.Version", "v1.37.0"))
		expectAll(v1alpha1.ControlPlaneNotStableReason, "is waiting for its turn", "Progressing")

		By("letting the upgrade reach the second pool")
		run("kubectl annotate machines --all " + hook + "-")
		Eventually(poolNamed("second")).Should(HaveField("Spec.Template.Spec.Version", "v1.37.0"))
		expectAll(v1alpha1.ObjectsAcceptedReason, "", "OK")
	})
})

var _ = It("An upgrade and a rollback change no running follower", func() {
	const name, ofPool, copied = "night", "batch:NoExecute", "tenant=a:NoSchedule"
	start(environment.Options{ControllerManager: true, CoreFeatureGates: map[string]bool{"ClusterTopology": true, "MachineTaintPropagation": true}})
	runManager(earlier)
	class := must(env.AddClass(ctx, "tainted", environment.WithInlineVariables))
	cluster := must(env.RegisterTopology(ctx, "from-class", class.Name, workload.Config(),
		expectations.Variable(variables.NodeTaints, "[{key: general, effect: NoExecute}]"),
		environment.Workers("batch", 0, expectations.Override(variables.NodeTaints, "[{key: batch, effect: NoExecute}]"), func(p *clusterv1.MachineDeploymentTopology) {
			p.Metadata.Labels = map[string]string{poolLabel: "batch"}
			p.Taints = []clusterv1.MachineTaint{{Key: "tenant", Value: "a", Effect: "NoSchedule", Propagation: clusterv1.MachineTaintPropagationAlways}}
		})))
	sm := expectations.Create(ctx, env.Client, environment.Follower(cluster.Name, name, "batch", environment.AlwaysOpen()), func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.GracefulShutdownTimeout = "0s"
	})
	expectTaintsOfPool := func() {
		GinkgoHelper()
		Eventually(expectations.NodeTaints(ctx, workload.Client, name)).Should(ConsistOf(ofPool, copied))
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Eventually(condition(sm, v1alpha1.MachineUpToDateCondition)).Should(HavePrefix("True/"))
	}
	expectUnchangedBy := func(version string) {
		GinkgoHelper()
		machine := expectations.Get(ctx, env.Client, machineNamed(name))
		before := machine(Default).DeepCopy()
		node := nodeNamed(name)(Default)

		stopManager()
		clearConditions(sm)
		runManager(version)

		expectTaintsOfPool()
		Expect(machine(Default)).To(And(HaveField("UID", before.UID), HaveField("Spec", before.Spec), HaveField("Annotations", before.Annotations)))
		Expect(nodeNamed(name)(Default).Spec).To(Equal(node.Spec))
	}
	expectTaintsOfPool()

	By("upgrading")
	expectUnchangedBy(later)

	By("starting the next Machine")
	run("kubectl 5spot stop " + name + " --for 24h --wait")
	Expect(nodes()).To(BeEmpty())
	run("kubectl 5spot resume " + name)
	expectTaintsOfPool()

	By("rolling back")
	expectUnchangedBy(earlier)
})
