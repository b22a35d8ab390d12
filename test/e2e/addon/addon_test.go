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
	"os"
	"path/filepath"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// multus is Multus' default single-plugin configuration, which sorts before that of the primary CNI.
const multus = "/etc/cni/net.d/00-multus.conf"

// elsewhere is a directory that the runtime does not use.
const elsewhere = "/etc/cni/elsewhere"

// readOnlyRecords breaks the agent: it becomes Ready, but rejects every Pod because it cannot record it.
const readOnlyRecords = `
- {op: add, path: /spec/template/spec/volumes/-, value: {name: records, emptyDir: {}}}
- {op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: {name: records, mountPath: /run/aether/attachments, readOnly: true}}
`

// installation returns an empty AetherInstallation with the site's name, for use with Get.
func (s *site) installation() *v1alpha1.AetherInstallation {
	return &v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{Namespace: s.Cluster.Namespace, Name: s.Cluster.Name}}
}

var _ = Describe("An AetherAddon", Ordered, func() {
	It("pauses the rollout while Pods bypass the plugin in the first Cluster, and completes it after the fix", func() {
		pods := map[*site]*corev1.Pod{}
		for _, s := range []*site{north, south, west} {
			pods[s] = s.createPod()
			s.label(true)
		}
		Expect(os.WriteFile(north.node.Path(multus), []byte(`{"cniVersion": "0.3.1", "name": "multus-cni-network", "type": "multus"}`), 0o600)).To(Succeed())
		began := time.Now()
		a := addon()
		a.Spec.ClusterSelector = metav1.LabelSelector{MatchLabels: map[string]string{"aether": "on"}}
		Expect(env.Client.Create(ctx, a)).To(Succeed())
		first := north.installation()
		Eventually(expectations.Message(ctx, env.Client, first, v1alpha1.ReadyCondition)).Should(MatchRegexp("^1 of 1 Nodes have no Ready agent; north: .*" + multus))
		AddReportEntry("from the AetherAddon to the cause in the condition", time.Since(began))

		By("simulating that ten minutes have passed")
		agents := &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name}}
		expectations.Edit(ctx, north.Client, agents, func(ds *appsv1.DaemonSet) {
			metav1.SetMetaDataAnnotation(&ds.ObjectMeta, "aged", "") // The API server ignores an update that only changes managedFields timestamps.
			for n := range ds.ManagedFields {
				ds.ManagedFields[n].Time = &metav1.Time{Time: time.Now().Add(-10 * time.Minute)}
			}
		})
		Consistently(func(g Gomega) {
			g.Expect(expectations.Get(ctx, env.Client, first)(g).Status.ReadyGeneration).To(BeZero())
			for _, s := range []*site{south, west} {
				g.Expect(s.state()).To(Equal(string(metav1.StatusReasonNotFound)))
				g.Expect(s.hasAether()).To(BeFalse())
			}
		}).Should(Succeed())

		By("removing the conflicting file")
		began = time.Now()
		Expect(os.Remove(north.node.Path(multus))).To(Succeed())
		for _, s := range []*site{north, south, west} {
			Eventually(s.phase(pods[s])).Should(Equal(corev1.PodRunning))
			Eventually(s.state).Should(Equal("True/" + v1alpha1.RunningReason))
			Expect(s.closed()).To(BeFalse())
		}
		Eventually(rolledOut).Should(Equal("True/" + v1alpha1.RolledOutReason))
		AddReportEntry("from the fix to running Pods in all Clusters", time.Since(began))
	})

	It("stops a rollout at the first Cluster if the agent rejects every Pod, and quotes the error", func() {
		expectations.Edit(ctx, env.Client, addon(), func(a *v1alpha1.AetherAddon) {
			a.Spec.Rollout.MaxClusters = 1
			a.Spec.Patches = []v1alpha1.Patch{{Target: &v1alpha1.PatchTarget{Kind: "DaemonSet"}, Patch: readOnlyRecords}}
		})
		message := expectations.Message(ctx, env.Client, addon(), v1alpha1.ReadyCondition)
		Eventually(message).Should(MatchRegexp("Aether rejected the canary Pod on Node north: .*read-only file system"))
		AddReportEntry("the AetherAddon's Ready message", message(Default))
		Expect(north.state()).To(Equal("False/" + v1alpha1.PodRejectedReason))
		first := expectations.Get(ctx, env.Client, north.installation())(Default)
		Expect(first.Status.Agents.Ready).To(HaveValue(BeEquivalentTo(1)))
		Eventually(expectations.Events(ctx, env.Client, first, v1alpha1.InstallationFailedEvent)).Should(
			ContainElement(ContainSubstring("read-only file system")))

		rejected := north.createPod()
		Eventually(south.phase(south.createPod())).Should(Equal(corev1.PodRunning))
		Expect(north.phase(rejected)()).To(Equal(corev1.PodPending))

		By("reverting the change")
		expectations.Edit(ctx, env.Client, addon(), func(a *v1alpha1.AetherAddon) { a.Spec.Patches = nil })
		Eventually(north.phase(rejected)).Should(Equal(corev1.PodRunning))
		Eventually(rolledOut).Should(Equal("True/" + v1alpha1.RolledOutReason))
		for _, s := range []*site{south, west} {
			Expect(expectations.Get(ctx, env.Client, s.installation())(Default).Generation).To(BeEquivalentTo(1), "%s was never changed", s.Cluster.Name)
		}
	})

	It("keeps an agent unready if the container runtime reports another CNI configuration directory", func() {
		pause(true)
		installation := south.installation()
		expectations.Edit(ctx, env.Client, installation, func(i *v1alpha1.AetherInstallation) { i.Spec.Agent.CNIConfDir = elsewhere })
		Eventually(expectations.Events(ctx, south.Client, south.getNode(), agent.AgentUnchainedEvent)).Should(
			ContainElement(ContainSubstring("the container runtime reads its CNI configuration from /etc/cni/net.d; set cniConfDir to that directory")))
		Expect(south.node.Path(filepath.Join(elsewhere, agent.EntryFile))).To(BeAnExistingFile())
	})

	It("uninstalls completely from a deselected Cluster, where Pods still start", func() {
		files := []string{"/etc/cni/net.d/" + agent.EntryFile, "/opt/cni/bin/" + agent.PluginType}
		for _, file := range files {
			Expect(south.node.Path(file)).To(BeAnExistingFile())
		}
		south.label(false)
		pause(false)
		Eventually(south.state).Should(Equal(string(metav1.StatusReasonNotFound)))
		Expect(south.hasAether()).To(BeFalse())
		for _, file := range files {
			Expect(south.node.Path(file)).NotTo(BeAnExistingFile())
		}
		Expect(os.ReadDir(south.node.Path(elsewhere))).To(BeEmpty())
		configurations, err := filepath.Glob(south.node.Path("/etc/cni/net.d/*"))
		Expect(err).NotTo(HaveOccurred())
		Expect(configurations).NotTo(BeEmpty())
		for _, file := range configurations {
			data, err := os.ReadFile(file)
			Expect(err).NotTo(HaveOccurred())
			Expect(string(data)).NotTo(ContainSubstring(agent.PluginType), file)
		}
		Expect(south.closed()).To(BeFalse())
		Eventually(south.phase(south.createPod())).Should(Equal(corev1.PodRunning))
	})

	It("reports a Node whose agent was evicted by a taint, and cleans it during an uninstall", func() {
		pause(true)
		expectations.Edit(ctx, env.Client, west.installation(), func(i *v1alpha1.AetherInstallation) {
			i.Spec.Agent.Tolerations = []corev1.Toleration{{Key: "node-role.kubernetes.io/control-plane", Operator: corev1.TolerationOpExists}}
		})
		Eventually(west.state).Should(Equal("True/" + v1alpha1.RunningReason))
		expectations.Edit(ctx, west.Client, west.getNode(), func(n *corev1.Node) {
			n.Spec.Taints = []corev1.Taint{{Key: "workload", Value: "batch", Effect: corev1.TaintEffectNoExecute}}
		})
		Eventually(west.state).Should(Equal("False/" + v1alpha1.NodesLostAgentReason))

		expectations.Delete(ctx, env.Client, west.installation())
		Expect(west.node.Path("/opt/cni/bin/" + agent.PluginType)).NotTo(BeAnExistingFile())
		pod := west.createPod()
		expectations.Edit(ctx, west.Client, pod, func(p *corev1.Pod) {
			p.Spec.Tolerations = append(p.Spec.Tolerations, corev1.Toleration{Key: "workload", Operator: corev1.TolerationOpExists})
		})
		Eventually(west.phase(pod)).Should(Equal(corev1.PodRunning))
	})

	It("uninstalls a first installation whose agent image is mistyped", func() {
		i := south.installation()
		i.Spec = expectations.Get(ctx, env.Client, north.installation())(Default).Spec
		i.Spec.ClusterName, i.Spec.Images.Agent = i.Name, "Mistyped" // An invalid name, so no registry is contacted.
		Expect(env.Client.Create(ctx, i)).To(Succeed())
		Eventually(expectations.Message(ctx, env.Client, i, v1alpha1.ReadyCondition)).Should(ContainSubstring("InvalidImageName"))
		expectations.Delete(ctx, env.Client, i)
		Expect(south.hasAether()).To(BeFalse())
	})

	It("is upgraded, updated, rolled back and uninstalled on a full Node, and stops no Pod", func() { goThroughLifeCycle(south) })
})
