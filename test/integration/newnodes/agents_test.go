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
	"context"
	"net"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// agents is a DaemonSet that new Nodes wait for.
type agents struct {
	daemonSet *appsv1.DaemonSet
	key       gate.Key
}

func installGate() agents {
	GinkgoHelper()
	ds := createDaemonSet("storage", tolerating(""))
	nodeGate := expectations.Create(ctx, env.Client, environment.NodeGate(ds))
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, nodeGate) }) // The next spec needs its name.
	Eventually(expectations.Get(ctx, env.Client, nodeGate)).Should(HaveField("Finalizers", HaveLen(1)), "the gate applies to the Cluster")
	Eventually(expectations.Condition(ctx, env.Client, nodeGate, v1alpha1.ReadyCondition)).Should(Equal("True/Active"))
	return agents{daemonSet: ds, key: gate.Key(nodeGate.Spec.Taint.Key)}
}

// installAether installs Aether, whose guard never runs on simulated hosts. It does not run in a sleeping Cluster either.
func installAether() agents {
	GinkgoHelper()
	addon := &v1alpha1.AetherAddon{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "aether"}}
	addon.Spec.DeletionPolicy = v1alpha1.DeletionPolicyOrphan
	ds := &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name}}
	DeferCleanup(func() {
		Eventually(expectations.Gone(ctx, env.Client, addon)).Should(BeTrue())
		expectations.Delete(ctx, workload.Client, ds)

		// The guard's Pods would otherwise wait for the Nodes of later specs.
		expectations.Delete(ctx, workload.Client, &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.GuardName}})
		Eventually(func(g Gomega) []corev1.Pod {
			list := &corev1.PodList{}
			g.Expect(workload.Client.List(ctx, list, client.MatchingLabels{agent.NameLabel: agent.GuardName}, client.MatchingFields{"spec.nodeName": ""})).To(Succeed())
			return list.Items
		}).Should(BeEmpty())
	})
	expectations.Create(ctx, env.Client, addon)

	installation := &v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: cluster}}
	Eventually(expectations.Condition(ctx, env.Client, installation, v1alpha1.GuardReadyCondition)).Should(Equal("False/" + v1alpha1.ManagerGuardsReason))

	Eventually(expectations.Get(ctx, workload.Client, ds)).ShouldNot(BeNil())
	return agents{daemonSet: ds, key: gate.Aether}
}

func (a agents) podsOn(node string) func(Gomega) []corev1.Pod {
	return func(g Gomega) []corev1.Pod {
		list := &corev1.PodList{}
		ofDaemonSet := client.MatchingLabels(a.daemonSet.Spec.Selector.MatchLabels)
		g.Expect(workload.Client.List(ctx, list, client.InNamespace(a.daemonSet.Namespace), ofDaemonSet, client.MatchingFields{"spec.nodeName": node})).To(Succeed())
		return list.Items
	}
}

// start makes the agent of a Node Ready. Aether's agent also removes its taint.
func (a agents) start(node string) {
	GinkgoHelper()
	Eventually(a.podsOn(node)).Should(HaveLen(1))
	reportRunning(&a.podsOn(node)(Default)[0])
	if a.key == gate.Aether {
		expectations.Edit(ctx, workload.Client, expectations.NewNode(node), a.key.RemoveTaint)
	}
}

func (a agents) taint() string { return string(a.key) + "=true:NoSchedule" }

// addWebhook adds a webhook for the creation of a resource in one namespace. It fails closed.
func addWebhook(inNamespace, resource string, change func(*admissionv1.ValidatingWebhook)) client.Object {
	GinkgoHelper()
	webhook := admissionv1.ValidatingWebhook{
		Name: "policy.example.com",
		Rules: []admissionv1.RuleWithOperations{{
			Operations: []admissionv1.OperationType{admissionv1.Create},
			Rule:       admissionv1.Rule{APIGroups: []string{""}, APIVersions: []string{"v1"}, Resources: []string{resource}},
		}},
		NamespaceSelector:       &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: inNamespace}},
		FailurePolicy:           new(admissionv1.Fail),
		SideEffects:             new(admissionv1.SideEffectClassNone),
		AdmissionReviewVersions: []string{"v1"},
	}
	change(&webhook)
	return expectations.Create(ctx, workload.Client, &admissionv1.ValidatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: "policy"}, Webhooks: []admissionv1.ValidatingWebhook{webhook},
	})
}

// hanging makes a webhook accept connections, but never answer. Gatekeeper's default timeout is 3 seconds.
func hanging(seconds int32, policy admissionv1.FailurePolicyType) func(*admissionv1.ValidatingWebhook) {
	GinkgoHelper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(listener.Close)

	return func(w *admissionv1.ValidatingWebhook) {
		w.ClientConfig.URL = new("https://" + listener.Addr().String())
		w.FailurePolicy = &policy
		w.TimeoutSeconds = &seconds
	}
}

// addUnavailableWebhook adds a webhook whose Service has no endpoints, and which rejects the Pods of one namespace.
func addUnavailableWebhook(rejected string) client.Object {
	GinkgoHelper()
	service := expectations.Create(ctx, workload.Client, &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "policy"},
		Spec:       corev1.ServiceSpec{ClusterIP: corev1.ClusterIPNone}, // Without an address, each call fails at once.
	})
	webhook := addWebhook(rejected, "pods", func(w *admissionv1.ValidatingWebhook) {
		w.ClientConfig.Service = &admissionv1.ServiceReference{Namespace: service.Namespace, Name: service.Name}
	})

	probe := expectations.NewPod("probe", "")
	probe.Namespace = rejected
	Eventually(func() error { return workload.Client.Create(ctx, probe.DeepCopy(), client.DryRunAll) }).Should(MatchError(ContainSubstring("failed calling webhook")))
	return webhook
}

var _ = DescribeTableSubtree("A Cluster that wakes from zero Nodes", func(install func() agents) {
	var waitedFor agents
	BeforeEach(func() { waitedFor = install() })

	It("binds no Pod before the agent is Ready, five times", func() {
		createDeployment("app", 4)
		for range 5 {
			Eventually(pods("app")).Should(And(HaveLen(4), allOn("")))
			bindings := watchBindings("app")
			sm := createHost()
			Eventually(taintsOf(sm.Name)).ShouldNot(BeEmpty())

			setReady(sm.Name, true)
			Eventually(expectations.Get(ctx, workload.Client, expectations.NewNode(sm.Name))).Should(
				HaveField("Spec.Taints", ConsistOf(HaveField("Key", string(waitedFor.key)))))
			Consistently(func() []string {
				return slices.DeleteFunc(bindings(), func(binding string) bool { return !strings.HasSuffix(binding, " on "+sm.Name) })
			}).Should(BeEmpty())

			waitedFor.start(sm.Name)
			Eventually(pods("app")).Should(allOn(sm.Name))
			expectations.Delete(ctx, env.Client, sm)
			Eventually(nodes).Should(BeEmpty())
		}
	})

	It("lets in the CNI's operator, which lacks the toleration, but no other Pod", func() {
		createDeployment("app", 4)
		createDeployment("operator", 1, partOfCNI)
		bindings := watchBindings("app")
		sm := createHost()
		Eventually(pods("operator")).Should(allOn(sm.Name))
		Eventually(annotationsOf(sm.Name)).ShouldNot(HaveKey(v1alpha1.OpenForAnnotation))
		Eventually(taintsOf(sm.Name)).ShouldNot(BeEmpty())

		setReady(sm.Name, true)
		Eventually(taintsOf(sm.Name)).Should(ConsistOf(waitedFor.taint()))
		Consistently(bindings).Should(BeEmpty())
	})

	It("stays closed while a webhook hangs that rejects nothing", func() {
		createDeployment("app", 4)
		bindings := watchBindings("app")
		addWebhook(waitedFor.daemonSet.Namespace, "pods", hanging(3, admissionv1.Ignore))
		sm := createHost()
		Eventually(taintsOf(sm.Name)).Should(ConsistOf(waitedFor.taint()))

		setReady(sm.Name, true)
		Eventually(waitedFor.podsOn(sm.Name)).Should(HaveLen(1))
		Consistently(bindings).Should(BeEmpty())
		Expect(expectations.Writes(workload.ControlPlane, expectations.ByManager, "nodes", client.ObjectKey{Name: sm.Name})).To(HaveLen(1), "the taint was never removed")
	})

	It("lets in a webhook that must admit the agent's Pod", func() {
		createDeployment("webhook", 1)
		webhook := addUnavailableWebhook(waitedFor.daemonSet.Namespace)
		sm := createHost(simulated(`{"readyAfter":"3s"}`))
		Eventually(pods("webhook")).Should(allOn(sm.Name))
		Expect(annotationsOf(sm.Name)(Default)).To(HaveKeyWithValue(v1alpha1.OpenForAnnotation, ContainSubstring("webhook")))

		expectations.Delete(ctx, workload.Client, webhook)
		Eventually(annotationsOf(sm.Name)).ShouldNot(HaveKey(v1alpha1.OpenForAnnotation))
		waitedFor.start(sm.Name)
		Eventually(taintsOf(sm.Name)).Should(BeEmpty())
	})
},
	Entry("behind a NodeGate", installGate),
	Entry("behind Aether", installAether),
)

var _ = It("A Cluster behind a NodeGate wakes although a webhook hangs that must admit the agent's Pod", func() {
	waitedFor := installGate()
	createDeployment("webhook", 1)
	addWebhook(namespace, "pods", hanging(10, admissionv1.Fail))
	Eventually(func() error {
		briefly, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		probe := expectations.NewPod("probe", "")
		probe.Namespace = namespace
		return workload.Client.Create(briefly, probe, client.DryRunAll)
	}).Should(MatchError(context.DeadlineExceeded))

	sm := createHost()
	Eventually(taintsOf(sm.Name)).Should(ConsistOf(waitedFor.taint()))
	setReady(sm.Name, true)
	Eventually(pods("webhook")).Should(allOn(sm.Name))
})

var _ = It("A Node that is Ready at once gets Aether's taint, and is opened for a webhook that must admit the agent's Pod", func() {
	aether := installAether()
	fast := createHost(simulated(`{"readyAfter":"0"}`))
	Eventually(taintsOf(fast.Name)).Should(ConsistOf(aether.taint()))

	createDeployment("webhook", 1)
	addUnavailableWebhook(aether.daemonSet.Namespace)
	second := createHost(simulated(`{"readyAfter":"0"}`))
	Eventually(pods("webhook")).Should(allOn(second.Name))
})

var _ = It("A Node without a Machine gets Aether's taint at once, and needs no manager after that", func() {
	aether := installAether()
	node := expectations.Create(ctx, workload.Client, expectations.NewNode(uniqueName("foreign")), func(node *corev1.Node) {
		node.Status.Allocatable = corev1.ResourceList{"cpu": resource.MustParse("1"), "memory": resource.MustParse("1Gi"), "pods": resource.MustParse("10")}
	})
	Eventually(taintsOf(node.Name)).Should(ConsistOf(aether.taint()))

	restart(func() {
		Expect(environment.ReportNodeCondition(ctx, workload.Client, node.Name, string(corev1.NodeReady))).To(Succeed())
		aether.start(node.Name)
		Expect(taintsOf(node.Name)(Default)).To(BeEmpty())
	})
	Consistently(taintsOf(node.Name)).Should(BeEmpty())
})
