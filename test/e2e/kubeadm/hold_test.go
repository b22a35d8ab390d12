//go:build e2e && periodic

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

package kubeadm_test

import (
	"encoding/json"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// fromDocs uses the spec of the documented batch-worker, with this suite's Cluster, infrastructure
// and schedule. It delays the node's CNI configuration, and adds the given kubelet arguments.
func fromDocs(kubeletArgs ...bootstrapv1.Arg) change {
	GinkgoHelper()
	page, err := doctest.Read("docs/kind.md")
	Expect(err).NotTo(HaveOccurred())
	documented := &v1alpha1.ScheduledMachine{}
	Expect(yaml.UnmarshalStrict([]byte(page.Manifests["batch-worker.yaml"]), documented)).To(Succeed())
	spec := documented.Spec

	var config bootstrapv1.KubeadmConfigSpec
	Expect(json.Unmarshal(spec.BootstrapSpec.Spec.Raw, &config)).To(Succeed())
	config.PreKubeadmCommands = append(config.PreKubeadmCommands, environment.DelayCNICommand)
	config.JoinConfiguration.NodeRegistration.KubeletExtraArgs = kubeletArgs
	spec.BootstrapSpec.Spec.Raw, err = json.Marshal(config)
	Expect(err).NotTo(HaveOccurred())

	return func(sm *v1alpha1.ScheduledMachine) {
		spec.ClusterName, spec.Schedule, spec.Version = sm.Spec.ClusterName, sm.Spec.Schedule, sm.Spec.Version
		spec.InfrastructureSpec, spec.InfrastructureRef = sm.Spec.InfrastructureSpec, nil
		sm.Spec = spec
	}
}

// followingPool replaces the embedded specs with templatesFrom. It creates a pool of 0 replicas whose templates have
// the same content.
func followingPool(name string, changes ...func(*clusterv1.MachineDeployment)) change {
	return func(sm *v1alpha1.ScheduledMachine) {
		GinkgoHelper()
		meta := metav1.ObjectMeta{Namespace: sm.Namespace, Name: name + "-pool"}
		config := &bootstrapv1.KubeadmConfigTemplate{ObjectMeta: meta}
		Expect(json.Unmarshal(sm.Spec.BootstrapSpec.Spec.Raw, &config.Spec.Template.Spec)).To(Succeed())
		expectations.Create(ctx, env.Client, config)
		host := &infrav1.HostMachineTemplate{ObjectMeta: meta}
		host.Spec.Template.Spec.Backend = infrav1.KubeletBackend
		expectations.Create(ctx, env.Client, host)
		md := environment.MachineDeployment(cluster, meta.Name, meta.Name, 0)
		md.Spec.Template.Spec.Bootstrap.ConfigRef.Kind = "KubeadmConfigTemplate"
		expectations.Create(ctx, env.Client, md, changes...)

		sm.Spec.TemplatesFrom = &v1alpha1.PoolReference{MachineDeployment: md.Name}
		sm.Spec.BootstrapSpec = nil
		sm.Spec.InfrastructureSpec = nil
		sm.Spec.Version = ""
	}
}

func holdUntilTainted(holds bool) change {
	return func(sm *v1alpha1.ScheduledMachine) { sm.Spec.HoldUntilTainted = holds }
}

func expectRunning(pod *corev1.Pod) {
	GinkgoHelper()
	Eventually(expectations.Get(ctx, workload.Client, pod)).Should(HaveField("Status.Phase", corev1.PodRunning))
}

var _ = DescribeTable("A hold keeps pending Pods off the Node of the documented ScheduledMachine",
	func(name string, stopManager bool, kubeletArgs []bootstrapv1.Arg, wantTaints []string, changes ...change) {
		var intolerant []*corev1.Pod
		for i := range 10 {
			intolerant = append(intolerant, createPod(fmt.Sprint(name, "-", i), name, func(p *corev1.Pod) { p.Spec.Tolerations = nil }))
		}
		tolerant := createPod(name+"-tolerant", name)
		sm := create(name, append([]change{fromDocs(kubeletArgs...), holdUntilTainted(true)}, changes...)...)

		By("waiting until Cluster API has initialized the Node, which has no CNI yet")
		node := expectations.Get(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}})
		Eventually(node).Should(HaveField("Annotations", HaveKey(clusterv1.MachineAnnotation)))
		Expect(node(Default)).NotTo(Satisfy(util.IsNodeReady))
		Eventually(node).Should(Satisfy(taints.IsHeld))

		installCNI := func() { Expect(env.InstallCNI(ctx, client.ObjectKeyFromObject(sm))).To(Succeed()) }
		if stopManager {
			restartManager(installCNI, func() {
				By("checking that the pending taint is the only thing that keeps Pods off the Node")
				expectRunning(createPod(name+"-early", name, func(p *corev1.Pod) {
					p.Spec.Tolerations = []corev1.Toleration{{Key: v1alpha1.PendingTaint, Operator: corev1.TolerationOpExists}}
				}))
			})
		} else {
			installCNI()
		}

		expectRunning(tolerant)
		Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Expect(environment.TaintTexts(node(Default))).To(ConsistOf(wantTaints))
		for _, pod := range intolerant {
			Expect(expectations.Get(ctx, workload.Client, pod)(Default).Spec.NodeName).To(BeEmpty(), "Pod %s", pod.Name)
		}
	},
	Entry("without any setting", "held-automatically", false, nil, []string{batch}, holdUntilTainted(false)),
	Entry("without any setting, if the manager is stopped when the Node becomes Ready", "held-automatically-stopped", true, nil, []string{batch}, holdUntilTainted(false)),
	Entry("while the manager runs", "held-running", false, nil, []string{batch}),
	Entry("if the manager is stopped when the Node becomes Ready", "held-stopped", true, nil, []string{batch}),
	Entry("if the templates come from a pool", "held-follower", true, nil, []string{batch}, followingPool("held-follower")),
	Entry("if a kubelet argument registers another taint", "held-argument", true,
		[]bootstrapv1.Arg{{Name: "register-with-taints", Value: new("dedicated=ml:PreferNoSchedule")}},
		[]string{batch, "dedicated=ml:PreferNoSchedule"}),
)

var _ = It("A Node that registers with the automatic hold becomes usable with a CNI that tolerates only not-ready", func() {
	const name = "narrow-cni"
	labels := map[string]string{"app": "cni"}
	expectations.Create(ctx, workload.Client, &appsv1.DaemonSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: "cni"},
		Spec: appsv1.DaemonSetSpec{Selector: &metav1.LabelSelector{MatchLabels: labels}, Template: corev1.PodTemplateSpec{
			ObjectMeta: metav1.ObjectMeta{Labels: labels},
			Spec: corev1.PodSpec{
				HostNetwork: true,
				Tolerations: []corev1.Toleration{{Key: corev1.TaintNodeNotReady, Operator: corev1.TolerationOpExists}},
				Containers:  []corev1.Container{{Name: "cni", Image: images.Workload}},
			},
		}},
	})
	cniPods := func(g Gomega) []corev1.Pod {
		list := &corev1.PodList{}
		g.Expect(workload.Client.List(ctx, list, client.MatchingLabels(labels), client.MatchingFields{"spec.nodeName": name})).To(Succeed())
		return list.Items
	}
	intolerant := createPod(name+"-intolerant", name, func(p *corev1.Pod) { p.Spec.Tolerations = nil })
	tolerant := createPod(name+"-tolerant", name)

	sm := create(name, fromDocs())
	Eventually(cniPods).Should(ConsistOf(HaveField("Status.Phase", corev1.PodRunning)))
	cni := cniPods(Default)[0]
	config := expectations.Get(ctx, env.Client, &bootstrapv1.KubeadmConfig{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: name}})(Default)
	Expect(config.Spec.JoinConfiguration.NodeRegistration.Taints).To(HaveValue(ContainElement(taints.AutomaticHold())))

	Expect(env.InstallCNI(ctx, client.ObjectKeyFromObject(sm))).To(Succeed())
	expectRunning(tolerant)
	Eventually(expectations.Get(ctx, workload.Client, expectations.NewNode(name))).Should(HaveField("Annotations", Not(HaveKey(v1alpha1.LateTaintsAnnotation))))
	Expect(cniPods(Default)).To(ConsistOf(And(HaveField("UID", cni.UID), HaveField("DeletionTimestamp", BeNil()))))
	Expect(expectations.Get(ctx, workload.Client, intolerant)(Default).Spec.NodeName).To(BeEmpty())
})
