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

package addon_test

import (
	"bytes"
	"os"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

// goThroughLifeCycle lets the latest release install Aether, and fills the Node. It then upgrades, updates, breaks,
// repairs and uninstalls Aether, while new Pods arrive.
func goThroughLifeCycle(s *site) {
	selector := map[string]string{"aether": "released"}
	a := &v1alpha1.AetherAddon{ObjectMeta: metav1.ObjectMeta{Namespace: s.Cluster.Namespace, Name: "released"}}
	a.Spec.ClusterSelector.MatchLabels = selector
	a.Spec.Images = s.loadReleasedImages()
	edit := func(change func(*v1alpha1.AetherAddon)) { expectations.Edit(ctx, env.Client, a, change) }
	isRolledOut := func(g Gomega) {
		i := expectations.Get(ctx, env.Client, s.installation())(g)
		g.Expect(i.Spec.AetherSpec).To(Equal(a.Spec.AetherSpec))
		g.Expect(i.Status.ReadyGeneration).To(Equal(i.Generation))
	}

	By("installing Aether with the latest release")
	binary, err := released.Manager(ctx, GinkgoWriter, released.Latest)
	Expect(err).NotTo(HaveOccurred())
	var busy *corev1.Pod
	restart(func() {
		manager, err := env.StartManagerBinary(ctx, binary, nil)
		Expect(err).NotTo(HaveOccurred())
		defer func() { Expect(manager.Stop()).To(Succeed()) }()

		expectations.Edit(ctx, env.Client, s.Cluster, func(c *clusterv1.Cluster) { metav1.SetMetaDataLabel(&c.ObjectMeta, "aether", selector["aether"]) })
		Expect(env.Client.Create(ctx, a)).To(Succeed())
		Eventually(isRolledOut).Should(Succeed())
		busy = s.fill()
	})

	By("upgrading the manager and the images")
	edit(func(a *v1alpha1.AetherAddon) { a.Spec.Images = v1alpha1.AetherImages{} })

	expectStillRunning := func() {
		GinkgoHelper()
		Expect(s.phase(busy)()).To(Equal(corev1.PodRunning))
		Expect(busy.DeletionTimestamp).To(BeNil())
		Expect(busy.Status.ContainerStatuses).To(HaveEach(HaveField("RestartCount", BeZero())))
	}
	expectAttached := func(pod *corev1.Pod) {
		GinkgoHelper()
		Eventually(s.phase(pod)).Should(Equal(corev1.PodRunning))
		Expect(cluster.Attached(pod, s.node)).To(BeTrue())
		Expect(s.Client.Delete(ctx, pod)).To(Succeed())
	}
	startPodsUntilRolledOut := func() {
		GinkgoHelper()
		Eventually(func(g Gomega) {
			expectAttached(s.createPod())
			isRolledOut(g)
		}).Should(Succeed())
		expectStillRunning()
	}
	startPodsUntilRolledOut()
	Expect(expectations.Get(ctx, env.Client, s.installation())(Default).Spec.Release).To(Equal(manifests.Release()))

	By("updating the agent")
	edit(func(a *v1alpha1.AetherAddon) {
		a.Spec.Agent.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists}}
	})
	startPodsUntilRolledOut()

	By("rolling out a broken image")
	edit(func(a *v1alpha1.AetherAddon) { a.Spec.Images.Agent = "Mistyped" })
	Eventually(expectations.Message(ctx, env.Client, s.installation(), v1alpha1.ReadyCondition)).Should(ContainSubstring("InvalidImageName"))
	waiting := s.createPod()
	Eventually(s.closed).Should(BeTrue())
	Expect(s.phase(waiting)()).To(Equal(corev1.PodPending))

	By("rolling back")
	edit(func(a *v1alpha1.AetherAddon) { a.Spec.Images.Agent = "" })
	expectAttached(waiting)
	startPodsUntilRolledOut()

	By("uninstalling")
	expectations.Delete(ctx, env.Client, a)
	Expect(s.hasAether()).To(BeFalse())
	Expect(s.node.Path("/opt/cni/bin/" + agent.PluginType)).NotTo(BeAnExistingFile())
	Eventually(s.phase(s.createPod())).Should(Equal(corev1.PodRunning))
	expectStillRunning()
}

// loadReleasedImages loads Aether's images of the latest release on the node.
func (s *site) loadReleasedImages() v1alpha1.AetherImages {
	GinkgoHelper()
	sources := filepath.Join(GinkgoT().TempDir(), "released")
	Expect(released.Unpack(ctx, released.Latest, sources)).To(Succeed())
	built, err := released.Images(ctx, GinkgoWriter, sources)
	Expect(err).NotTo(HaveOccurred())

	for _, name := range []string{agent.Name, agent.GuardName} {
		archive, err := os.ReadFile(built[name].File)
		Expect(err).NotTo(HaveOccurred())
		Expect(s.node.RunWithInput(ctx, bytes.NewReader(archive), "ctr", "--namespace", "k8s.io", "images", "import", "-")).Error().NotTo(HaveOccurred())
	}
	return v1alpha1.AetherImages{Agent: built[agent.Name].Tag.String(), Guard: built[agent.GuardName].Tag.String()}
}

// fill starts a Pod that requests all the CPU that the agent and the two guards leave.
func (s *site) fill() *corev1.Pod {
	GinkgoHelper()
	aether := &corev1.PodList{}
	Eventually(func(g Gomega) []corev1.Pod {
		g.Expect(s.Client.List(ctx, aether, client.InNamespace(agent.Namespace))).To(Succeed())
		return aether.Items
	}).Should(HaveLen(3))

	free := s.getNode().Status.Allocatable.Cpu()
	for _, pod := range aether.Items {
		free.Sub(*pod.Spec.Containers[0].Resources.Requests.Cpu())
	}

	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "busy"},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{
			Name: "workload", Image: images.Workload, Resources: corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceCPU: *free}},
		}}},
	}
	Expect(s.Client.Create(ctx, pod)).To(Succeed())
	Eventually(s.phase(pod)).Should(Equal(corev1.PodRunning))
	return pod
}
