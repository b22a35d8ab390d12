//go:build e2e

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

package aether_test

import (
	"os"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/e2e/aether/cluster"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

// grace is the documented time for which a Node may lack a Ready agent before it gets the startup taint.
const grace = 30 * time.Second

// Aether's files on a node, and the CNI configuration that it edits.
const (
	confDir  = "/etc/cni/net.d/"
	conflist = confDir + "10-flannel.conflist"
	dropIn   = confDir + "cbr0/zz-aether-cni.conf"
	entry    = confDir + agent.EntryFile
	plugin   = "/opt/cni/bin/" + agent.PluginType
)

var _ = Describe("Aether", Ordered, ContinueOnFailure, func() {
	It("removes the startup taint from new Nodes once their agents can attach Pods", func() {
		var pods []*corev1.Pod
		for _, n := range []*nodes.Node{one, two} {
			Eventually(ready(n)).Should(BeTrue())
			pods = append(pods, createPod(metav1.NamespaceDefault, n))
		}
		Consistently(state(pods[0])).Should(Equal("unscheduled"))
		early := cluster.PodFor(one.Name())
		early.Spec.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists}}
		expectations.Create(ctx, aether.Client, early)
		Eventually(state(early)).Should(Equal(running))

		began := time.Now()
		Expect(aether.Apply(ctx, manifests.Base)).To(Succeed())
		for i, n := range []*nodes.Node{one, two} {
			Eventually(state(pods[i])).Should(Equal(running))
			Expect(attached(pods[i], n)).To(BeTrue(), "the Pod must have been attached by Aether's plugin")
			Expect(isGated(n)()).To(BeFalse())
			Expect(since(time.Time{}, n)[0].Spec.Taints).To(ContainElement(Satisfy(gate.Aether.Matches)))
		}
		AddReportEntry("from the manifests to running pods", time.Since(began))
		Eventually(expectations.Events(ctx, aether.Client, getNode(one), agent.PodsBypassedEvent)).Should(
			ConsistOf(HaveSuffix("until they are recreated: default/" + early.Name)))
	})

	It("does not disturb flannel's traffic between Pods on two Nodes", expectations.Periodic, func() {
		from, to := createPod(metav1.NamespaceDefault, one), createPod(metav1.NamespaceDefault, two)
		Eventually(state(from)).Should(Equal(running))
		Eventually(state(to)).Should(Equal(running))
		Eventually(connect(from, one, to)).Should(ContainSubstring("connected to"))
		Expect(one.Run(ctx, "ip", "route", "get", to.Status.PodIP)).To(ContainSubstring("dev flannel.1"))
	})

	It("restores the plugin entry without gating a Node when flannel rewrites its configuration", expectations.Periodic, func() {
		began := time.Now()
		old := flannelOn(one)
		Expect(aether.Client.Delete(ctx, old)).To(Succeed())
		Eventually(func(g Gomega) {
			young := flannelOn(one)
			g.Expect(young).NotTo(BeNil())
			g.Expect(young.UID).NotTo(Equal(old.UID))
			g.Expect(isReady(young)).To(BeTrue())
		}).Should(Succeed())
		Eventually(os.ReadFile).WithArguments(one.Path(conflist)).Should(ContainSubstring(agent.PluginType))
		pod := createPod(metav1.NamespaceDefault, one)
		Eventually(state(pod)).Should(Equal(running))
		Expect(attached(pod, one)).To(BeTrue())
		Expect(since(began, one)).NotTo(ContainElement(HaveField("Spec.Taints", ContainElement(Satisfy(gate.Aether.Matches)))))
	})

	It("gates no Node during a DaemonSet rollout", expectations.Periodic, func() {
		Eventually(rolledOut).Should(Succeed())
		began := time.Now()
		ds := &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name}}
		Expect(aether.Client.Patch(ctx, ds, client.RawPatch(types.MergePatchType,
			[]byte(`{"spec":{"template":{"metadata":{"annotations":{"rolled":"once"}}}}}`)))).To(Succeed())
		Eventually(rolledOut).Should(Succeed())
		AddReportEntry("the DaemonSet rollout", time.Since(began))
		for _, n := range []*nodes.Node{one, two} {
			Expect(agentOn(n).Annotations).To(HaveKeyWithValue("rolled", "once"))
			Expect(since(began, n)).NotTo(ContainElement(HaveField("Spec.Taints", ContainElement(Satisfy(gate.Aether.Matches)))))
		}
	})

	It("gates a Node whose Pods bypass the plugin, and names the conflicting file until it is removed", expectations.Periodic, func() {
		// This is Multus' default configuration.
		const single = confDir + "00-multus.conf"
		began := time.Now()
		Expect(os.WriteFile(two.Path(single), []byte(
			`{"cniVersion": "0.3.1", "name": "multus-cni-network", "type": "multus", "kubeconfig": "/etc/cni/net.d/multus.d/multus.kubeconfig"}`,
		), 0o600)).To(Succeed())
		Eventually(func() bool { return isReady(agentOn(two)) }).Should(BeFalse())
		AddReportEntry("from the configuration to an agent that is not Ready", time.Since(began))
		Eventually(expectations.Events(ctx, aether.Client, getNode(two), agent.AgentUnchainedEvent)).Should(ContainElement(ContainSubstring(single)))
		Eventually(isGated(two)).Should(BeTrue())
		AddReportEntry("from the configuration to the taint", time.Since(began))

		Expect(os.Remove(two.Path(single))).To(Succeed())
		Eventually(isGated(two)).Should(BeFalse())
		pod := createPod(metav1.NamespaceDefault, two)
		Eventually(state(pod)).Should(Equal(running))
		Expect(attached(pod, two)).To(BeTrue())
	})

	It("restores the plugin binary after a node upgrade removes it", expectations.Periodic, func() {
		Expect(os.Remove(one.Path(plugin))).To(Succeed())
		Eventually(one.Path(plugin)).Should(BeARegularFile())
		pod := createPod(metav1.NamespaceDefault, one)
		Eventually(state(pod)).Should(Equal(running))
		Expect(attached(pod, one)).To(BeTrue())
	})

	It("attaches Pods if the runtime loads plugins from a drop-in directory", expectations.Periodic, func() {
		useDropInNetwork(two)
		pod := createPod(metav1.NamespaceDefault, two)
		Eventually(state(pod)).Should(Equal(running))
		Expect(pod.Status.PodIP).To(HavePrefix(besideRange))
		Expect(attached(pod, two)).To(BeTrue())
	})

	It("blocks new Pods with a clear error until an agent runs, except for its own Pods", expectations.Periodic, func() {
		useDropInNetwork(two)
		unblock := blockAgent(two)
		pod, ours := createPod(metav1.NamespaceDefault, two), createPod(agent.Namespace, two)
		Eventually(sandboxErrors(pod)).Should(ContainElement(And(
			ContainSubstring(`plugin type="aether-cni"`),
			ContainSubstring("the Aether agent on this node does not answer on /run/aether/cni.sock: the agent has exited"),
		)))
		Expect(networkReady(two)).To(BeTrue(), "without a ready network, the kubelet would not start Aether's own Pods either")
		Eventually(state(ours)).Should(Equal(running))
		Expect(state(pod)()).To(Equal("pending"))
		unblock()
		Eventually(state(pod)).Should(Equal(running))
		Expect(attached(pod, two)).To(BeTrue())
	})

	It("keeps the Pods of a gated Node, and admits new Pods once the agent is Ready", expectations.Periodic, func() {
		old := createPod(metav1.NamespaceDefault, one)
		Eventually(state(old)).Should(Equal(running))
		uid := old.UID
		began := time.Now()
		unblock := blockAgent(one)
		Eventually(isGated(one)).Should(BeTrue())
		AddReportEntry("from the agent's exit to the taint", time.Since(began))
		Expect(time.Since(began)).To(BeNumerically(">=", grace))

		young := createPod(metav1.NamespaceDefault, one)
		Consistently(state(young)).Should(Equal("unscheduled"))
		unblock()
		Eventually(state(young)).Should(Equal(running))
		Expect(state(old)()).To(Equal(running))
		Expect(old.UID).To(Equal(uid))
	})

	It("gates a rebooted Node until its agent is Ready", func() {
		letGuardLeadFrom(two)
		boot, err := cluster.Reboot(ctx, aether.Client, one)
		Expect(err).NotTo(HaveOccurred())
		AddReportEntry("from the kubelet's first report to the taint", boot.Tainted-boot.Reported)
		AddReportEntry("from that report to the last Pod that was bound before the agent was serving", boot.Bound-boot.Reported)
		Expect(boot.Tainted).To(BeNumerically("<", boot.Reported+grace), "a reboot has no grace period")
		pod := createPod(metav1.NamespaceDefault, one)
		Eventually(state(pod)).Should(Equal(running))
		Expect(attached(pod, one)).To(BeTrue())
	})

	It("lets no Pod restart before a late agent on containerd 2, although flannel rewrites its file", func() {
		Eventually(two.Path(dropIn)).Should(BeARegularFile())
		Expect(one.Path(filepath.Dir(dropIn))).NotTo(BeADirectory(), "containerd 1 would ignore it")
		Expect(aether.CountBypassed(ctx, two, 2, true)).To(BeZero())
		Expect(os.ReadFile(two.Path(conflist))).NotTo(ContainSubstring(agent.PluginType))
	})

	It("attaches every Pod on containerd 2 during a rollback and an upgrade", expectations.Periodic, func() {
		current := agentOn(two).Spec.Containers[0].Image
		rollOutWhilePodsStart(loadReleasedAgent(), two)
		rollOutWhilePodsStart(current, two)
		Eventually(two.Path(dropIn)).Should(BeARegularFile())
		startAttachedPod(two)
	})

	It("leaves a no-op plugin on CRI-O, so that an older Pod releases its address, and installs over it", expectations.Periodic, func() {
		install := func() {
			Expect(aether.Apply(ctx, manifests.Base)).To(Succeed())
			Eventually(rolledOut).Should(Succeed())
			startAttachedPod(one)
		}
		install()
		crio := addCRIO(one)
		crio("older")

		By("uninstalling")
		Expect(aether.Apply(ctx, manifests.Uninstall)).To(Succeed())
		Eventually(rolledOut).Should(Succeed())
		Expect(one.Path(entry)).NotTo(BeAnExistingFile())
		Expect(os.ReadFile(one.Path(conflist))).NotTo(ContainSubstring(agent.PluginType))
		Expect(two.Path(plugin)).NotTo(BeAnExistingFile(), "this node has only containerd")

		By("deleting the older Pod")
		Expect(addressOwners(one)).To(ContainElement("older"))
		crio("delete older")
		Expect(addressOwners(one)).NotTo(ContainElement("older"))
		Expect(one.Run(ctx, plugin)).To(HavePrefix(agent.PluginType + " (no-op)"))

		By("installing again")
		install()
	})

	It("leaves no files on the nodes after an uninstall, and Pods still start", expectations.Periodic, func() {
		for _, n := range []*nodes.Node{one, two} {
			for _, file := range []string{entry, plugin} {
				Expect(n.Path(file)).To(BeARegularFile())
			}
		}
		Expect(aether.Apply(ctx, manifests.Uninstall)).To(Succeed())
		guard := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.GuardName}}
		Expect(aether.Client.Delete(ctx, guard)).To(Succeed())
		Eventually(rolledOut).Should(Succeed())
		for _, n := range []*nodes.Node{one, two} {
			for _, file := range []string{entry, plugin} {
				Expect(n.Path(file)).NotTo(BeAnExistingFile())
			}
			Expect(filepath.Glob(n.Path(confDir + "*"))).To(ConsistOf(n.Path(conflist)))
			data, err := os.ReadFile(n.Path(conflist))
			Expect(err).NotTo(HaveOccurred())
			Expect(string(data)).NotTo(ContainSubstring(agent.PluginType))
			addStartupTaint(n)
			Eventually(isGated(n)).Should(BeFalse())
		}

		By("deleting all of Aether's objects")
		Expect(aether.Client.Delete(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: agent.Namespace}})).To(Succeed())
		for _, n := range []*nodes.Node{one, two} {
			Eventually(agentOn).WithArguments(n).Should(BeNil())
			Eventually(state(createPod(metav1.NamespaceDefault, n))).Should(Equal(running))
		}
	})

	It("becomes Ready on containerd 2 beside a CNI that restores its file, and stops writing", expectations.Periodic, func() {
		deleteNamespace()
		DeferCleanup(cluster.KeepRewriting(ctx, two.Path(conflist)))
		Expect(aether.Apply(ctx, manifests.Base)).To(Succeed())
		Eventually(rolledOut).Should(Succeed())
		lastWrite := func() time.Time {
			info, err := os.Stat(two.Path(conflist))
			Expect(err).NotTo(HaveOccurred())
			return info.ModTime()
		}
		settled := lastWrite()
		startAttachedPod(two)

		By("restarting the agent")
		expectations.Delete(ctx, aether.Client, agentOn(two))
		startAttachedPod(two)
		Eventually(rolledOut).Should(Succeed())
		Consistently(lastWrite).Should(Equal(settled))
	})

	It("prints a remedy that frees a host that was off during the uninstall", expectations.Periodic, func() {
		Expect(two.Crash()).To(Succeed())
		Expect(aether.Client.DeleteAllOf(ctx, &corev1.Pod{}, client.InNamespace(metav1.NamespaceDefault), client.GracePeriodSeconds(0))).To(Succeed())
		deleteNamespace()
		Expect(two.Reboot(ctx)).To(Succeed())
		pod := cluster.PodFor(two.Name())
		pod.Spec.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists}}
		expectations.Create(ctx, aether.Client, pod)
		var remedies []string
		Eventually(sandboxErrors(pod)).Should(ContainElement(HaveSuffix("Then delete the file "+plugin), &remedies))

		command := strings.Split(remedies[0], "`")[1]
		Expect(two.Run(ctx, "sh", "-c", "cd "+confDir+" && "+command+" && rm "+plugin)).To(BeEmpty())
		Eventually(state(pod)).Should(Equal(running))
	})

	It("lets a reset host rejoin with or without Aether after the documented cleanup", expectations.Periodic, func() {
		scripts, err := doctest.Scripts("docs/how-to/providers.md", "Reused hosts")
		Expect(err).NotTo(HaveOccurred())
		Expect(scripts).To(HaveLen(1))
		cleanup := scripts[0]

		Expect(aether.Apply(ctx, manifests.Base)).To(Succeed())
		host := addKubeadmHost("reused")
		joinWithAether := func() {
			runScript(host, cleanup)
			joinHost(host, corev1.Taint{Key: gate.TaintKey, Effect: gate.TaintEffect})
			startAttachedPod(host)
			Eventually(host.Path(dropIn)).Should(BeARegularFile())
		}
		joinWithAether()

		By("rejoining with Aether")
		resetHost(host)
		joinWithAether()

		By("repeating the cleanup on the joined host, and rebooting it")
		runScript(host, cleanup)
		Expect(host.Path(dropIn)).To(BeARegularFile())
		Expect(host.Path(entry)).To(BeARegularFile())
		Expect(aether.CountBypassed(ctx, host, 2, true)).To(BeZero())

		By("rejoining without Aether and without the cleanup")
		resetHost(host)
		deleteNamespace()
		joinHost(host)
		blocked := createPod(metav1.NamespaceDefault, host)
		Eventually(sandboxErrors(blocked)).Should(ContainElement(And(
			ContainSubstring("came from another cluster"),
			HaveSuffix("Then delete the file "+plugin),
		)))

		By("rejoining without Aether after the cleanup")
		resetHost(host)
		runScript(host, cleanup)
		joinHost(host)
		Eventually(state(createPod(metav1.NamespaceDefault, host))).Should(Equal(running))
	})
})

// deleteNamespace deletes Aether's Namespace, without waiting for the kubelets.
func deleteNamespace() {
	GinkgoHelper()
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: agent.Namespace}}
	Expect(client.IgnoreNotFound(aether.Client.Delete(ctx, namespace))).To(Succeed())
	Eventually(func(g Gomega) bool {
		g.Expect(aether.Client.DeleteAllOf(ctx, &corev1.Pod{}, client.InNamespace(agent.Namespace), client.GracePeriodSeconds(0))).To(Succeed())
		return expectations.Gone(ctx, aether.Client, namespace)(g)
	}).Should(BeTrue())
}
