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
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
)

// edit changes an object of the workload cluster as an administrator does with kubectl.
func edit[T client.Object](o T, change func(T)) {
	GinkgoHelper()
	expectations.Edit(ctx, client.WithFieldOwner(one.Client, "kubectl-edit"), o, change)
}

func binding() *rbacv1.ClusterRoleBinding {
	return &rbacv1.ClusterRoleBinding{ObjectMeta: metav1.ObjectMeta{Name: agent.GuardName}}
}

func changeImage() {
	edit(agents(), func(ds *appsv1.DaemonSet) { ds.Spec.Template.Spec.Containers[0].Image = "other" })
}

// content returns the labels, spec and subjects of an object in the workload cluster.
func content(o client.Object) func(Gomega) []any {
	return func(g Gomega) []any {
		stored, err := runtime.DefaultUnstructuredConverter.ToUnstructured(expectations.Get(ctx, one.Client, o)(g))
		g.Expect(err).NotTo(HaveOccurred())
		return []any{o.GetLabels(), stored["spec"], stored["subjects"]}
	}
}

var _ = It("A new AetherInstallation is Ready, and warns about an older Pod until its agent withdraws the report", func() {
	pod := expectations.NewPod("older", "a")
	Eventually(func() error { return c.Client.Create(ctx, pod) }).Should(Succeed()) // The default ServiceAccount may not exist yet.
	DeferCleanup(func() { expectations.Delete(ctx, c.Client, pod, client.GracePeriodSeconds(0)) })
	name := client.ObjectKeyFromObject(pod).String()
	report := expectations.Create(ctx, c.Client, &corev1.Event{
		ObjectMeta:     metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "a.bypassed", Annotations: map[string]string{agent.PodNamesAnnotation: name}},
		InvolvedObject: corev1.ObjectReference{APIVersion: "v1", Kind: "Node", Name: "a"}, Reason: agent.PodsBypassedEvent, LastTimestamp: metav1.Now(),
	})
	i := install(c.object, quick)
	waitForCondition(i, running)
	warn := HaveField("Status.Verdict", And(HaveField("Severity", v1alpha1.SeverityWarning), HaveField("Message", ContainSubstring(name))))
	Eventually(expectations.Get(ctx, env.Client, i)).Should(warn)
	Expect(i.Status.ReadyGeneration).To(Equal(i.Generation))
	restart()
	c.reconcileTwice(i)
	Expect(expectations.Get(ctx, env.Client, i)(Default)).To(warn)

	expectations.Edit(ctx, c.Client, report, func(e *corev1.Event) { e.Annotations[agent.PodNamesAnnotation] = "" })
	Eventually(expectations.Get(ctx, env.Client, i)).Should(HaveField("Status.Verdict.Severity", v1alpha1.SeverityOK))
})

var _ = Describe("Aether in a workload cluster", func() {
	var i *v1alpha1.AetherInstallation
	BeforeEach(func() {
		i = install(c.object, quick)
		waitForCondition(i, running)
	})

	It("becomes Ready, and causes no requests while nothing changes", expectations.MainPath, func() {
		Expect(i.Status.Agents).To(Equal(v1alpha1.AgentCount{Desired: ptr.To[int32](1), Ready: ptr.To[int32](1)}))
		Expect(i.Status.ReadyGeneration).To(Equal(i.Generation))
		Expect(i.OwnerReferences).To(ConsistOf(HaveField("UID", c.object.UID)))
		Eventually(expectations.Events(ctx, env.Client, i, v1alpha1.InstalledEvent)).Should(ConsistOf("Aether " + manifests.Release() + " is running in Cluster life"))
		c.reconcileTwice(i)
		Expect(c.reconcileTwice(i)).To(BeEmpty())
		restart()
		Expect(writes(c.reconcileTwice(i))).To(BeEmpty(), "a restarted manager applies nothing")

		By("checking that its admission policies have no type warnings")
		policies := &admissionregistrationv1.ValidatingAdmissionPolicyList{}
		Eventually(func(g Gomega) {
			g.Expect(c.Client.List(ctx, policies)).To(Succeed())
			g.Expect(policies.Items).To(HaveLen(2))
			for _, policy := range policies.Items {
				g.Expect(policy.Status.ObservedGeneration).To(Equal(policy.Generation))
				g.Expect(policy.Status.TypeChecking.ExpressionWarnings).To(BeEmpty(), policy.Name)
			}
		}).Should(Succeed())
	})

	DescribeTable("is restored if an administrator", func(o client.Object, change func(), written, eventPattern string) {
		c.reconcileTwice(i)
		before := content(o)(Default)
		change()
		Eventually(expectations.Events(ctx, env.Client, i, v1alpha1.DriftCorrectedEvent)).Should(ConsistOf(MatchRegexp("^" + eventPattern)))
		Expect(content(o)(Default)).To(Equal(before))
		Expect(c.takeWrites()).To(Equal([]string{written}))
	},
		Entry("changes a field", agents(), changeImage,
			"patch daemonsets/aether-agent", `DaemonSet aether-system/aether-agent: restored .*\.image, changed by kubectl-edit$`),
		Entry("removes a field", expectations.Periodic, guard(), func() { edit(guard(), func(d *appsv1.Deployment) { d.Spec.Template.Spec.Tolerations = nil }) },
			"patch deployments/aether-guard", `Deployment aether-system/aether-guard: restored .*\.tolerations$`),
		Entry("scales the guard", expectations.Periodic, guard(), func() {
			one := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: 1}}
			Expect(c.Client.SubResource("scale").Update(ctx, guard(), client.WithSubResourceBody(one), client.FieldOwner("kubectl"))).To(Succeed())
		}, "patch deployments/aether-guard", `Deployment aether-system/aether-guard: restored \.spec\.replicas, changed by kubectl$`),
		Entry("deletes an object", expectations.Periodic, binding(), func() { Expect(c.Client.Delete(ctx, binding())).To(Succeed()) },
			"patch clusterrolebindings/aether-guard", "ClusterRoleBinding aether-guard: restored after it was deleted"),
		Entry("removes an object's labels", expectations.Periodic, binding(), func() { edit(binding(), func(b *rbacv1.ClusterRoleBinding) { b.Labels = nil }) },
			"patch clusterrolebindings/aether-guard", "ClusterRoleBinding aether-guard: .*lost its label"),
	)

	It("is restored with exponential backoff after repeated drift, and the other writer is named", expectations.Periodic, func() {
		c.reconcileTwice(i)
		before, began := content(agents())(Default), time.Now()
		for range 4 {
			changeImage()
			Eventually(content(agents())).Should(Equal(before))
		}
		Expect(time.Since(began)).To(BeNumerically(">=", (1+2+4)*time.Second))
		Expect(c.takeWrites()).To(HaveLen(4))
		waitForCondition(i, "False/ChangedByOthers", v1alpha1.AppliedCondition)
		message := conditions.GetMessage(i, v1alpha1.AppliedCondition)
		Expect(message).To(MatchRegexp(`^kubectl-edit keeps changing \S+\.image of DaemonSet aether-system/aether-agent\. Drift correction is backing off, .* spec\.patches of the AetherAddon$`))
		Eventually(expectations.Events(ctx, env.Client, i, v1alpha1.InstallationFailedEvent)).Should(ConsistOf(message))
		By("changing the spec, which bypasses the backoff")
		changeImage()
		change(i, func(i *v1alpha1.AetherInstallation) { i.Spec.Images.Agent = "ours" })
		Eventually(expectations.Get(ctx, c.Client, agents())).Should(HaveField("Spec.Template.Spec.Containers", ContainElement(HaveField("Image", "ours"))))
		waitForCondition(i, running)
	})

	It("is not modified when its AetherAddon is renamed", expectations.Periodic, func() {
		c.reconcileTwice(i)
		expectations.Edit(ctx, env.Client, c.object, func(c *clusterv1.Cluster) { metav1.SetMetaDataLabel(&c.ObjectMeta, "aether", "yes") })
		addon := func(name string) *v1alpha1.AetherAddon {
			GinkgoHelper()
			return expectations.Create(ctx, env.Client, &v1alpha1.AetherAddon{
				ObjectMeta: metav1.ObjectMeta{Namespace: i.Namespace, Name: name},
				Spec: v1alpha1.AetherAddonSpec{
					ClusterSelector: metav1.LabelSelector{MatchLabels: map[string]string{"aether": "yes"}},
					AetherSpec:      *i.Spec.AetherSpec.DeepCopy(),
				},
			}, func(a *v1alpha1.AetherAddon) { a.Spec.DeletionPolicy = v1alpha1.DeletionPolicyOrphan })
		}
		before := i.UID
		for _, name := range []string{"old", "new"} { // "old" adopts the existing AetherInstallation, and "new" takes it over from "old".
			renamed := addon(name)
			if name == "new" {
				Expect(env.Client.Delete(ctx, &v1alpha1.AetherAddon{ObjectMeta: metav1.ObjectMeta{Namespace: i.Namespace, Name: "old"}})).To(Succeed())
			}
			Eventually(expectations.Get(ctx, env.Client, i)).Should(HaveField("Spec.AddonName", name))
			Eventually(expectations.Condition(ctx, env.Client, renamed, v1alpha1.RolledOutCondition)).Should(Equal("True/RolledOut"), dumpStatus(i))
		}
		Expect(i.UID).To(Equal(before))
		Expect(c.takeRequests()).To(BeEmpty())
	})

	It("updates only changed objects, and keeps fields that others added", expectations.Periodic, func() {
		c.reconcileTwice(i)
		edit(guard(), func(d *appsv1.Deployment) {
			metav1.SetMetaDataAnnotation(&d.ObjectMeta, "team", "net")
			d.Spec.Template.Spec.ImagePullSecrets = []corev1.LocalObjectReference{{Name: "registry"}}
		})
		change(i, func(i *v1alpha1.AetherInstallation) { i.Spec.Guard.Replicas = ptr.To[int32](1) })
		waitForCondition(i, running)
		Expect(c.takeWrites()).To(Equal([]string{"patch deployments/aether-guard", "patch configmaps/aether"}))
		Expect(expectations.Get(ctx, c.Client, guard())(Default)).To(And(
			HaveField("Annotations", HaveKeyWithValue("team", "net")), HaveField("Spec.Template.Spec.ImagePullSecrets", HaveLen(1))))
	})

	It("prunes the objects of an earlier release", expectations.Periodic, func() {
		// The annotation and the label on the parent object of an ApplySet.
		const kinds, id = "applyset.kubernetes.io/contains-group-kinds", "applyset.kubernetes.io/id"
		parent := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: "aether"}}
		labels := map[string]string{memberLabel: expectations.Get(ctx, c.Client, parent)(Default).Labels[id]}
		// Use a Lease as the outdated object, because the current manifests have none.
		lease := expectations.Create(ctx, c.Client, &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "earlier", Labels: labels}})
		edit(parent, func(parent *corev1.ConfigMap) {
			all := append(strings.Split(parent.Annotations[kinds], ","), "Lease.coordination.k8s.io")
			slices.Sort(all)
			parent.Annotations[kinds] = strings.Join(all, ",")
		})
		role := expectations.Create(ctx, c.Client, &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: "earlier", Labels: labels}})
		Eventually(expectations.Gone(ctx, c.Client, lease)).Should(BeTrue())
		Eventually(expectations.Gone(ctx, c.Client, role)).Should(BeTrue())
		Eventually(expectations.Get(ctx, c.Client, parent)).Should(HaveField("Annotations", HaveKeyWithValue(kinds, Not(ContainSubstring("Lease")))))
	})

	It("is not modified while paused, or while it waits for the rollout of a new release", expectations.Periodic, func() {
		c.reconcileTwice(i)
		before := content(agents())(Default)
		By("pausing the AetherInstallation")
		pause := func(policy v1alpha1.DeletionPolicy) {
			GinkgoHelper()
			change(i, func(i *v1alpha1.AetherInstallation) {
				i.Annotations, i.Spec.DeletionPolicy = map[string]string{clusterv1.PausedAnnotation: ""}, policy
			})
			waitForCondition(i, "True/Paused", v1alpha1.PausedCondition)
		}
		pause(v1alpha1.DeletionPolicyOrphan)
		changeImage()
		pause(v1alpha1.DeletionPolicyDelete) // Trigger another reconcile.
		Expect(c.takeRequests()).To(BeEmpty())
		By("upgrading the provider while its watches are delayed")
		watched := make(chan struct{})
		var remove func()
		restart(func() {
			remove = c.proxy.OnRequest(func(r *http.Request) fault.Action {
				if d := fault.Describe(r); d.Verb == "list" && d.Resource == "configmaps" { // Only the watch lists ConfigMaps.
					return fault.Hold(watched)
				}
				return fault.Pass
			})
		})
		change(i, func(i *v1alpha1.AetherInstallation) {
			i.Annotations = nil
			i.Spec.Release = "v0.0.1-earlier"
		})
		waitForCondition(i, "True/WaitingForRollout", v1alpha1.AppliedCondition)
		remove()
		close(watched)
		waitForCondition(i, running)
		Expect(i.Status.ReadyGeneration).To(BeNumerically("<", i.Generation))
		Expect(c.takeWrites()).To(BeEmpty())
		By("rolling out the new release")
		change(i, func(i *v1alpha1.AetherInstallation) { i.Spec.Release = manifests.Release() })
		waitForCondition(i, running)
		Eventually(content(agents())).Should(Equal(before))
	})

	It("reports a patch that is invalid or that the workload cluster rejects", expectations.Periodic, func() {
		good := i.Spec.Patches
		patch := func(patch string) {
			GinkgoHelper()
			change(i, func(i *v1alpha1.AetherInstallation) {
				i.Spec.Patches = append(slices.Clone(good), v1alpha1.Patch{Patch: patch, Target: &v1alpha1.PatchTarget{Kind: "Deployment"}})
			})
		}
		c.reconcileTwice(i)
		patch(`[{"op": "remove", "path": "/spec/nothing"}]`)
		waitForCondition(i, "False/InvalidPatches")
		waitForCondition(i, "True/InvalidPatches", v1alpha1.StalledCondition)
		Expect(conditions.GetMessage(i, v1alpha1.ReadyCondition)).To(And(ContainSubstring("spec.patches[2].patch"), ContainSubstring("/spec/nothing")))
		Expect(c.takeRequests()).To(BeEmpty())

		patch(`[{"op": "replace", "path": "/spec/replicas", "value": -1}]`)
		waitForCondition(i, "False/ApplyFailed")
		Expect(conditions.GetMessage(i, v1alpha1.ReadyCondition)).To(And(ContainSubstring("Deployment aether-system/aether-guard"), ContainSubstring("spec.replicas")))
		Eventually(expectations.Events(ctx, env.Client, i, v1alpha1.InstallationFailedEvent)).Should(ConsistOf(HavePrefix("spec.patches[2]"), HavePrefix("The workload cluster rejected")))
	})

	It("reports why its Pods do not start", expectations.Periodic, func() {
		why := expectations.Message(ctx, env.Client, i, v1alpha1.ReadyCondition)
		By("exhausting the Pod quota")
		quota := expectations.Quota(ctx, c.Client, agent.Namespace, "none", corev1.ResourceList{corev1.ResourcePods: resource.MustParse("0")})
		change(i, func(i *v1alpha1.AetherInstallation) { i.Spec.Images.Agent = broken })
		Eventually(why).Should(HaveSuffix("; for details, run `kubectl -n aether-system get pods -o wide` in workload cluster life"))
		Eventually(why).Should(HavePrefix(`0 of 1 Nodes have an up-to-date agent; DaemonSet aether-agent: Error creating: pods "aether-agent" is forbidden: exceeded quota: none`))
		By("failing the image pull")
		expectations.Delete(ctx, c.Client, quota)
		waiting := &corev1.PodList{}
		Eventually(func(g Gomega) []corev1.Pod {
			g.Expect(c.Client.List(ctx, waiting, client.InNamespace(agent.Namespace), client.MatchingFields{"spec.nodeName": "a", "status.phase": "Pending"})).To(Succeed())
			return waiting.Items
		}).Should(HaveLen(1))
		pod := &waiting.Items[0]
		before := client.MergeFrom(pod.DeepCopy())
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: agent.Name, Image: broken, State: corev1.ContainerState{
			Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImagePull", Message: "not found"},
		}}}
		Expect(c.Client.Status().Patch(ctx, pod, before)).To(Succeed())
		Eventually(why).Should(HaveSuffix("; a: image broken cannot be pulled: not found"))
	})

	It("completes a rollout only after the canary and then new guard Pods have started", func() {
		DeferCleanup(func() { withoutNetwork.Store("") })
		withoutNetwork.Store(agent.CanaryName)
		change(i, func(i *v1alpha1.AetherInstallation) { i.Spec.Images.Agent = "next" })
		canary := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.CanaryName}}
		Eventually(expectations.Get(ctx, c.Client, canary)).Should(HaveField("Status.Replicas", BeEquivalentTo(1)))
		Eventually(expectations.Message(ctx, env.Client, i, v1alpha1.ReadyCondition)).Should(HavePrefix("Waiting for an agent to attach the canary Pod"))
		Expect(i.Status.ReadyGeneration).To(BeNumerically("<", i.Generation))

		withoutNetwork.Store(agent.GuardName)
		Expect(c.Client.DeleteAllOf(ctx, &corev1.Pod{}, client.InNamespace(agent.Namespace), client.MatchingLabels{agent.NameLabel: agent.CanaryName})).To(Succeed())
		waitForCondition(i, running, v1alpha1.AgentsReadyCondition)
		waitForCondition(i, "False/Starting", v1alpha1.GuardReadyCondition)
		Expect(i.Status.ReadyGeneration).To(BeNumerically("<", i.Generation))
		Expect(expectations.Gone(ctx, c.Client, canary)(Default)).To(BeTrue())
		withoutNetwork.Store("")
		Expect(c.Client.DeleteAllOf(ctx, &corev1.Pod{}, client.InNamespace(agent.Namespace), client.MatchingLabels{agent.NameLabel: agent.GuardName})).To(Succeed())
		waitForCondition(i, running)
		Expect(i.Status.ReadyGeneration).To(Equal(i.Generation))
		Expect(expectations.Events(ctx, env.Client, i, v1alpha1.DriftCorrectedEvent)(Default)).To(BeEmpty())
	})

	It("stops blocking the rollout after ten minutes if only one Node is down", expectations.Periodic, func() {
		addNode(one, down, "linux", corev1.Taint{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoSchedule})
		change(i, func(i *v1alpha1.AetherInstallation) { i.Spec.Images.Agent = "another" })
		Eventually(expectations.Message(ctx, env.Client, i, v1alpha1.ReadyCondition)).Should(Equal("1 of 2 Nodes have no Ready agent; down: the Node is not Ready"))
		Expect(i.Status.ReadyGeneration).To(BeNumerically("<", i.Generation))
		backdateAgents(10 * time.Minute)
		Eventually(expectations.Get(ctx, env.Client, i)).Should(HaveField("Status.ReadyGeneration", i.Generation))
		Expect(conditions.IsTrue(i, v1alpha1.ReadyCondition)).To(BeFalse())
	})

	It("is reinstalled after its Namespace is deleted", expectations.Periodic, func() {
		Expect(c.Client.Delete(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: agent.Namespace}})).To(Succeed())
		Eventually(expectations.Condition(ctx, env.Client, i, v1alpha1.ReadyCondition)).ShouldNot(Equal(running))
		waitForCondition(i, running)
	})

	It("stays installed with deletionPolicy Orphan, and is adopted without a write", expectations.Periodic, func() {
		c.reconcileTwice(i)
		change(i, func(i *v1alpha1.AetherInstallation) { i.Spec.DeletionPolicy = v1alpha1.DeletionPolicyOrphan })
		remove(i)
		Expect(c.takeRequests()).To(BeEmpty())
		Expect(expectations.Gone(ctx, c.Client, agents())(Default)).To(BeFalse())
		waitForCondition(install(c.object, quick), running)
		Expect(c.takeWrites()).To(BeEmpty())
	})

	It("rejects a change that would leave Nodes without an agent, and still uninstalls from those Nodes", expectations.Periodic, func() {
		addNode(one, "gpu", "linux", corev1.Taint{Key: "gpu", Effect: corev1.TaintEffectNoSchedule})
		ready := func(g Gomega) int32 {
			g.Expect(expectations.Condition(ctx, env.Client, i, v1alpha1.ReadyCondition)(g)).To(Equal(running))
			return *i.Status.Agents.Ready
		}
		Eventually(ready).Should(BeEquivalentTo(2), dumpStatus(i))
		c.reconcileTwice(i)
		tolerate := func(keys ...string) {
			GinkgoHelper()
			change(i, func(i *v1alpha1.AetherInstallation) {
				i.Spec.Agent.Tolerations = nil
				for _, key := range append(keys, corev1.TaintNodeNotReady) { // No kubelet runs here, so the not-ready taint stays.
					i.Spec.Agent.Tolerations = append(i.Spec.Agent.Tolerations, corev1.Toleration{Key: key, Operator: corev1.TolerationOpExists})
				}
			})
		}
		tolerate("other")
		waitForCondition(i, "False/NodesWouldLoseAgent")
		message := conditions.GetMessage(i, v1alpha1.ReadyCondition)
		Expect(message).To(HaveSuffix("Nodes: gpu"))
		Eventually(expectations.Events(ctx, env.Client, i, v1alpha1.InstallationFailedEvent)).Should(ConsistOf(message))
		Expect(c.takeWrites()).To(BeEmpty())

		By("tolerating the taints of all Nodes")
		tolerate("other", "gpu")
		Eventually(ready).Should(BeEquivalentTo(2), dumpStatus(i))
		Expect(c.takeWrites()).To(ContainElement("patch daemonsets/aether-agent"))

		By("uninstalling with a spec that excludes a Node")
		tolerate("other")
		waitForCondition(i, "False/NodesWouldLoseAgent")
		var takenOff sync.Map
		stopWatching, err := versions.Watch(ctx, c.Client, &corev1.PodList{}, "", func(e watch.Event) {
			if pod, ok := e.Object.(*corev1.Pod); ok && pod.Status.Phase == corev1.PodRunning && slices.Equal(pod.Spec.InitContainers[0].Args, []string{"uninstall"}) {
				takenOff.Store(pod.Spec.NodeName, true)
			}
		}, client.InNamespace(agent.Namespace), client.MatchingLabels{agent.NameLabel: agent.Name})
		Expect(err).NotTo(HaveOccurred())
		remove(i)
		Expect(stopWatching()).To(Succeed())
		for _, node := range []string{"a", "gpu"} {
			_, ok := takenOff.Load(node)
			Expect(ok).To(BeTrue(), node)
		}
	})

	It("cleans previous CNI directories, and uninstalls completely even if no agent ever ran", func() {
		former := []agent.Folders{{Conf: "/etc/cni/net.d", Bin: "/opt/cni/bin"}}
		change(i, func(i *v1alpha1.AetherInstallation) { i.Spec.Agent.CNIConfDir = "/etc/cni/other" })
		Eventually(func(g Gomega) []agent.Folders {
			return aether.CleanupDirs(expectations.Get(ctx, c.Client, agents())(g))
		}).Should(Equal(former), dumpStatus(i))
		waitForCondition(i, running)
		Expect(expectations.Events(ctx, env.Client, i, v1alpha1.DriftCorrectedEvent)(Default)).To(BeEmpty())
		c.reconcileTwice(i)
		restart()
		Expect(writes(c.reconcileTwice(i))).To(BeEmpty())

		By("uninstalling with one Node that cannot be cleaned and one without an agent")
		addNode(one, down, "linux")
		addNode(one, "elsewhere", "windows")
		pullSecret := expectations.Create(ctx, c.Client, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: "registry"}})
		for _, o := range guardState() { // The manager has created the ConfigMap if it stood in for the guard.
			Expect(client.IgnoreAlreadyExists(c.Client.Create(ctx, o))).To(Succeed())
		}
		Expect(env.Client.Delete(ctx, i)).To(Succeed())
		Eventually(func(g Gomega) {
			pods := &corev1.PodList{}
			g.Expect(c.Client.List(ctx, pods, client.InNamespace(agent.Namespace), client.MatchingFields{"spec.nodeName": down})).To(Succeed())
			g.Expect(pods.Items).To(HaveLen(1))
			pod := &pods.Items[0]
			g.Expect(pod.Spec.InitContainers[0].Args).To(ConsistOf("uninstall"))
			g.Expect(pod.Spec.InitContainers[0].Env).To(ContainElement(HaveField("Name", agent.FormerFolders)))
			pod.Status.Phase = corev1.PodRunning
			pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now()}}
			pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{
				Name: "cni-install", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: "/etc/cni/net.d/10-half.conflist"}},
			}}
			g.Expect(c.Client.Status().Update(ctx, pod)).To(Succeed())
		}).Should(Succeed())
		Eventually(expectations.Gone(ctx, env.Client, i)).Should(BeTrue(), dumpStatus(i))
		Eventually(expectations.Events(ctx, env.Client, i, v1alpha1.LeftOnNodesEvent)).Should(ConsistOf(HaveSuffix("Node down: /etc/cni/net.d/10-half.conflist")))
		written := c.takeWrites()
		Expect(remainingObjects(one)).To(BeEmpty())
		Expect(expectations.Gone(ctx, c.Client, pullSecret)(Default)).To(BeFalse())
		Expect(written).NotTo(ContainElement("delete namespaces/aether-system"))
		nodes := &corev1.NodeList{}
		Expect(c.Client.List(ctx, nodes)).To(Succeed())
		for n := range nodes.Items {
			Expect(gate.Tainted(&nodes.Items[n])).To(BeFalse(), nodes.Items[n].Name)
		}
		Eventually(expectations.Events(ctx, env.Client, i, v1alpha1.RemovedEvent)).Should(ConsistOf("Aether was uninstalled from Cluster life"))

		By("checking the order: node cleanup, Pods, RBAC, the ApplySet parent")
		place := func(request string) int { return slices.Index(written, request) }
		order := []int{place("patch daemonsets/aether-agent"), place("delete daemonsets/aether-agent"), place("delete clusterroles/aether-agent"), place("delete configmaps/aether")}
		Expect(order[0]).To(BeNumerically(">=", 0), strings.Join(written, "\n"))
		Expect(slices.IsSorted(order)).To(BeTrue(), strings.Join(written, "\n"))

		By("uninstalling after an install that never started an agent")
		i = install(c.object, "images: {agent: "+broken+`}
patches: [{target: {kind: DaemonSet}, patch: '[{"op": "add", "path": "/spec/minReadySeconds", "value": -1}]'}]`)
		waitForCondition(i, "False/ApplyFailed")
		remove(i)
		Expect(remainingObjects(one)).To(BeEmpty())
	})
})
