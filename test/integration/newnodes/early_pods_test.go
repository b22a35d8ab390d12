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
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

func annotationsOf(node string) func(Gomega) map[string]string {
	return func(g Gomega) map[string]string {
		return expectations.Get(ctx, workload.Client, expectations.NewNode(node))(g).Annotations
	}
}

// joinWhileStopped lets a host with nodeTaints join while the manager is down, and waits until the apps are bound to it.
func joinWhileStopped(apps []string, then func(node string)) *v1alpha1.ScheduledMachine {
	GinkgoHelper()
	sm := createHost(environment.Taints(reserved), simulated(`{"startError":"not yet"}`))
	host := metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}
	Eventually(expectations.Get(ctx, env.Client, &clusterv1.Machine{ObjectMeta: host})).ShouldNot(BeNil())

	restart(func() {
		expectations.Edit(ctx, env.Client, &infrav1.HostMachine{ObjectMeta: host}, func(h *infrav1.HostMachine) { h.Spec.Simulated = infrav1.SimulatedMachine{} })
		for _, app := range apps {
			Eventually(pods(app)).Should(allOn(sm.Name))
		}
		then(sm.Name)
	})
	return sm
}

func withEmptyDir(pod *corev1.PodSpec) {
	pod.Volumes = []corev1.Volume{{Name: "files", VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}}}
}

// warnAbout matches a verdict that names the Pod of each app.
func warnAbout(apps ...string) OmegaMatcher {
	matchers := []OmegaMatcher{HaveField("Severity", BeEquivalentTo("Warning")), HaveField("Reason", v1alpha1.EarlyPodsRemainReason)}
	for _, app := range apps {
		matchers = append(matchers, HaveField("Message", ContainSubstring(namespace+"/"+pods(app)(Default)[0].Name)))
	}
	return And(matchers...)
}

var _ = It("A restored taint evicts the Pods that came while it was missing, and keeps those that are older than the taint", func() {
	createDeployment("older", 1)
	sm := createHost(simulated(`{"readyAfter":"0s"}`))
	Eventually(pods("older")).Should(allOn(sm.Name))
	Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.NodeTaintedCondition)).Should(Equal("True/Applied"))
	expectations.Edit(ctx, env.Client, sm, environment.Taints(reserved))
	Eventually(taintsOf(sm.Name)).Should(ConsistOf(reserved))
	tainted := time.Now()

	createDeployment("wrong", 6)
	restart(func() {
		Eventually(func() time.Duration { return time.Since(tainted) }).Should(BeNumerically(">", time.Second), "times have whole seconds")
		expectations.Edit(ctx, workload.Client, expectations.NewNode(sm.Name), func(node *corev1.Node) { node.Spec.Taints = nil })
		Eventually(pods("wrong")).Should(allOn(sm.Name))
	})

	Eventually(pods("wrong")).Should(And(HaveLen(6), allOn("")))
	Expect(pods("older")(Default)).To(allOn(sm.Name))
	Expect(expectations.Events(ctx, env.Client, sm, v1alpha1.EarlyPodsRemainEvent)(Default)).To(BeEmpty())
})

var _ = Describe("Pods that reach a new Node before its taints", func() {
	It("are evicted if they lose nothing, and the others are a Warning until they are gone", func() {
		createDeployment("wrong", 3)
		createDeployment("tolerating", 1, tolerating("team"))
		createDeployment("cni", 1, partOfCNI)
		expectations.Create(ctx, workload.Client, &batchv1.Job{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "job"},
			Spec:       batchv1.JobSpec{Template: podTemplate("job", func(pod *corev1.PodSpec) { pod.RestartPolicy = corev1.RestartPolicyNever })},
		})
		Eventually(pods("job")).Should(HaveLen(1))
		createDeployment("scratch", 1, withEmptyDir)

		staying := map[string][]corev1.Pod{}
		var early []corev1.Pod
		sm := joinWhileStopped([]string{"wrong", "tolerating", "cni", "job", "scratch"}, func(node string) {
			createDeployment("pinned", 1, func(pod *corev1.PodSpec) { pod.NodeName = node })
			early = pods("wrong")(Default)
			for _, app := range []string{"tolerating", "cni", "job", "scratch", "pinned"} {
				staying[app] = pods(app)(Default)
			}
		})

		Eventually(pods("wrong")).Should(And(HaveLen(3), allOn("")))
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(HaveField("Status.Verdict", warnAbout("job", "scratch")))
		for app, before := range staying {
			Expect(uidsOf(pods(app)(Default))).To(Equal(uidsOf(before)), app)
		}

		var evictions []any
		for _, pod := range early {
			evictions = append(evictions, fmt.Sprintf("Evicted Pod %s/%s, which reached Node %s before the taint %s", namespace, pod.Name, sm.Name, reserved))
		}
		Eventually(expectations.Events(ctx, env.Client, sm, v1alpha1.EarlyPodEvictedEvent)).Should(ConsistOf(evictions...))
		Eventually(expectations.Events(ctx, env.Client, sm, v1alpha1.EarlyPodsRemainEvent)).Should(ConsistOf(
			ContainSubstring("could lose their work: %[1]s/%[2]s, %[1]s/%[3]s. Add the toleration", namespace, staying["job"][0].Name, staying["scratch"][0].Name)))

		restart(func() {
			for _, app := range []string{"job", "scratch"} {
				Expect(workload.Client.Delete(ctx, &staying[app][0])).To(Succeed())
			}
		})
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(HaveField("Status.Verdict.Severity", BeEquivalentTo("OK")))
		Expect(annotationsOf(sm.Name)(Default)).NotTo(HaveKey(v1alpha1.LateTaintsAnnotation))
	})

	It("are evicted although a webhook hangs for one of them, and the Cluster stays reachable", func() {
		createDeployment("a-slow", 1)
		createDeployment("wrong", 4)
		addWebhook(namespace, "pods/eviction", func(w *admissionv1.ValidatingWebhook) {
			hanging(10, admissionv1.Ignore)(w)
			w.MatchConditions = []admissionv1.MatchCondition{{Name: "slow", Expression: "request.name.startsWith('a-slow')"}}
		})
		sm := joinWhileStopped([]string{"a-slow", "wrong"}, func(string) {})

		Eventually(pods("wrong")).Should(And(HaveLen(4), allOn("")))
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(HaveField("Status.Verdict", warnAbout("a-slow")))
		Expect(expectations.Events(ctx, env.Client, sm, v1alpha1.ClusterUnreachableReason)(Default)).To(BeEmpty())
		Expect(conditions.IsTrue(sm, v1alpha1.NodeTaintedCondition)).To(BeTrue())
	})

	It("are found on a held Node too, and are a Warning of its pool", func() {
		expectations.Create(ctx, env.Client, environment.MachineDeployment(cluster, "eager", class, 0))
		sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, "eager", reservedPool, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Inside.Replicas = new(int32(1))
		}))
		Eventually(nodes).Should(ConsistOf(HaveField("Annotations", HaveKey(v1alpha1.AppliedTaintsAnnotation))))
		createDeployment("eager", 1, tolerating(corev1.TaintNodeNotReady))
		createDeployment("scratch", 1, tolerating(corev1.TaintNodeNotReady), withEmptyDir)

		restart(func() {
			By("replacing the pool's Machine")
			expectations.Delete(ctx, env.Client, &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sp.Namespace, Name: nodes(Default)[0].Name}})
			for _, app := range []string{"eager", "scratch"} {
				Eventually(pods(app)).ShouldNot(allOn(""))
			}
		})
		Eventually(expectations.Get(ctx, env.Client, sp)).Should(HaveField("Status.Verdict", warnAbout("scratch")))
		Eventually(pods("eager")).Should(And(HaveLen(1), allOn("")))
	})

	It("stay while a disruption budget protects them, also across a restart of the manager", func() {
		createDeployment("wrong", 1)
		budget := expectations.Create(ctx, workload.Client, &policyv1.PodDisruptionBudget{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "wrong"},
			Spec:       policyv1.PodDisruptionBudgetSpec{MinAvailable: new(intstr.FromInt32(1)), Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "wrong"}}},
		})
		sm := joinWhileStopped([]string{"wrong"}, func(string) { reportRunning(&pods("wrong")(Default)[0]) })

		Eventually(expectations.Events(ctx, env.Client, sm, v1alpha1.EarlyPodsRemainEvent)).Should(ConsistOf(ContainSubstring("a disruption budget")))
		Expect(pods("wrong")(Default)).To(allOn(sm.Name))

		restart(func() { expectations.Delete(ctx, workload.Client, budget) })
		Eventually(pods("wrong")).Should(And(HaveLen(1), allOn("")))
	})

	It("are evicted from the Machines that a pool has got while the manager was down", func() {
		Expect(env.AddMachineTemplates(ctx, "fast", infrav1.HostMachineSpec{})).To(Succeed())
		md := expectations.Create(ctx, env.Client, environment.MachineDeployment(cluster, "fast", "fast", 0))
		expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, "fast", reservedPool, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Inside.Replicas = new(int32(1))
		}))
		Eventually(nodes).Should(ConsistOf(HaveField("Annotations", HaveKey(v1alpha1.AppliedTaintsAnnotation))))
		createDeployment("wrong", 4)

		restart(func() {
			expectations.Edit(ctx, env.Client, md, func(md *clusterv1.MachineDeployment) { md.Spec.Replicas = new(int32(3)) })
			Eventually(pods("wrong")).ShouldNot(ContainElement(HaveField("Spec.NodeName", "")))
		})
		Eventually(pods("wrong")).Should(And(HaveLen(4), allOn("")))
	})
})

var _ = DescribeTable("A running Node that gets its first taint keeps its Pods", func(isReady bool) {
	Expect(client.IgnoreAlreadyExists(env.AddMachineTemplates(ctx, "running", infrav1.HostMachineSpec{}))).To(Succeed())
	pool := uniqueName("running")
	expectations.Create(ctx, env.Client, environment.MachineDeployment(cluster, pool, "running", 1))
	sm := createHost(simulated(`{"readyAfter":"0s"}`))
	Eventually(nodes).Should(HaveLen(2))
	for _, node := range nodes(Default) {
		createDeployment(node.Name, 1, func(pod *corev1.PodSpec) { pod.NodeSelector = map[string]string{corev1.LabelHostname: node.Name} })
		Eventually(pods(node.Name)).Should(allOn(node.Name))
		Eventually(func() time.Duration { return time.Since(node.CreationTimestamp.Time) }).Should(BeNumerically(">", 3*time.Second), "times have whole seconds")
		setReady(node.Name, isReady)
	}
	Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.NodeTaintedCondition)).Should(BeElementOf("True/Applied", "False/NodeNotReady"))

	expectations.Edit(ctx, env.Client, sm, environment.Taints(reserved))
	sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, pool, reservedPool, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Inside.Replicas = new(int32(1))
	}))
	Eventually(expectations.Get(ctx, env.Client, sp)).Should(HaveField("Status.ObservedGeneration", BeEquivalentTo(1)))

	for _, node := range nodes(Default) {
		Consistently(taintsOf(node.Name)).ShouldNot(ContainElement(automaticHold))
		setReady(node.Name, true)
		Eventually(taintsOf(node.Name)).Should(ConsistOf(reserved))
		Expect(annotationsOf(node.Name)(Default)).NotTo(HaveKey(v1alpha1.LateTaintsAnnotation), "only this annotation leads to an eviction")
		Expect(pods(node.Name)(Default)).To(allOn(node.Name))
	}
},
	Entry("if it is Ready", true),
	Entry("if it is not Ready at that moment", false),
)

// reportRunning sets the status of a Pod, as a kubelet does. A disruption budget ignores a Pod that is Pending.
func reportRunning(pod *corev1.Pod) {
	GinkgoHelper()
	before := client.MergeFrom(pod.DeepCopy())
	pod.Status.Phase = corev1.PodRunning
	pod.Status.Conditions = append(pod.Status.Conditions, corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now()})
	Expect(workload.Client.Status().Patch(ctx, pod, before)).To(Succeed())
}
