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

package nodegate_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// gateTheMesh points daemonSet at a stand-in for the agent of the Aether service mesh, and replaces nodeGate with the
// NodeGate in examples/gates/aether-mesh.yaml.
func gateTheMesh() {
	GinkgoHelper()
	expectations.Delete(ctx, env.Client, nodeGate)
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: gate.AetherDaemonSet.Namespace}}
	Expect(client.IgnoreAlreadyExists(workload.Client.Create(ctx, namespace))).To(Succeed())
	daemonSet = expectations.Create(ctx, workload.Client, environment.DaemonSet(gate.AetherDaemonSet.Name), func(ds *appsv1.DaemonSet) {
		ds.Namespace = namespace.Name
		ds.Spec.Template.Spec.Tolerations = []corev1.Toleration{{Key: gate.TaintKey, Operator: corev1.TolerationOpExists, Effect: gate.TaintEffect}}
	})
	setPod(healthy, corev1.ConditionTrue)

	example, err := doctest.Read("examples/gates/aether-mesh.yaml")
	Expect(err).NotTo(HaveOccurred())
	nodeGate = &v1alpha1.NodeGate{}
	Expect(yaml.UnmarshalStrict([]byte(example.Manifests["aether-mesh.yaml"]), nodeGate)).To(Succeed())
	nodeGate.Namespace = environment.Namespace
	nodeGate.Spec.ClusterSelector = metav1.LabelSelector{}
	nodeGate.Spec.DryRun = false
	Eventually(ready(createGate(nodeGate))).Should(Equal("True/Active"))
}

// createInstallation creates a paused AetherInstallation, which installs nothing. It waits until the NodeGate reports
// TaintKeyInUse and stops managing Nodes.
func createInstallation() *v1alpha1.AetherInstallation {
	GinkgoHelper()
	installation := expectations.Create(ctx, env.Client, &v1alpha1.AetherInstallation{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: workload.Cluster.Name, Annotations: map[string]string{clusterv1.PausedAnnotation: ""}},
		Spec:       v1alpha1.AetherInstallationSpec{ClusterName: workload.Cluster.Name, AddonName: "fleet", Release: "v0.0.1"},
	})
	Eventually(func(g Gomega) {
		g.Expect(ready(nodeGate)(g)).To(Equal("False/TaintKeyInUse"))
		g.Expect(*nodeGate.Status.Nodes).To(BeZero(), "the gate has stopped")
	}).Should(Succeed())
	return installation
}

var _ = Describe("A NodeGate with the key of the Aether service mesh", func() {
	It("gates Nodes for the mesh, and leaves the taint alone while the Cluster has an AetherInstallation", func() {
		gateTheMesh()
		rebooted := startPod(joinGated())
		reboot(rebooted)
		Eventually(gated(rebooted)).Should(BeTrue())

		By("creating an AetherInstallation")
		installation := createInstallation()
		Expect(readyMessage()).To(ContainSubstring("AetherInstallation gated manages the taint aether.io/agent-not-ready"))
		guarded := join(gate.Aether.AddTaint(now.Now()))
		setPod(guarded, corev1.ConditionTrue)
		joined := join()
		Expect(gated(guarded)(Default)).To(BeTrue())
		Expect(gated(joined)(Default)).To(BeFalse())

		By("deleting the AetherInstallation")
		expectations.Delete(ctx, env.Client, installation)
		Eventually(gated(guarded)).Should(BeFalse())
		waiting := joinGated()

		By("deleting the gate beside an AetherInstallation")
		createInstallation()
		expectations.Delete(ctx, env.Client, nodeGate)
		Expect(gated(waiting)(Default)).To(BeTrue())
		Expect(waiting.Annotations).NotTo(HaveKey(gate.Aether.Annotation()))
	})
})
