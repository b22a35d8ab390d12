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

package drains_test

import (
	"cmp"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/watch"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/systempods"
)

// The database runs on the host desk. The host spare has only work that no budget protects.
const shopCluster, desk, spare = "shop", "desk", "spare"

// shop is a workload cluster with a real scheduler and the usual kinds of workloads.
type shop struct{ client.WithWatch }

func inShop(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name}
}

func selectorOf(app string) *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchLabels: map[string]string{"app": app}}
}

func podTemplate(app string, changes ...func(*corev1.PodSpec)) corev1.PodTemplateSpec {
	template := corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: selectorOf(app).MatchLabels}, Spec: expectations.NewPod("", "").Spec}
	for _, change := range changes {
		change(&template.Spec)
	}
	return template
}

func onNodes(operator corev1.NodeSelectorOperator, names ...string) corev1.NodeSelectorTerm {
	return corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: corev1.LabelHostname, Operator: operator, Values: names}}}
}

func requiring(term corev1.NodeSelectorTerm) func(*corev1.PodSpec) {
	return func(pod *corev1.PodSpec) {
		required := &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{term}}
		pod.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: required}}
	}
}

// preferringSpare makes sure of what the scheduler does anyway: it prefers the Node that a drain has emptied.
func preferringSpare(pod *corev1.PodSpec) {
	pod.Affinity = cmp.Or(pod.Affinity, &corev1.Affinity{})
	preferred := []corev1.PreferredSchedulingTerm{{Weight: 100, Preference: onNodes(corev1.NodeSelectorOpIn, spare)}}
	pod.Affinity.NodeAffinity = &corev1.NodeAffinity{PreferredDuringSchedulingIgnoredDuringExecution: preferred}
}

func (s shop) create(objects ...client.Object) {
	GinkgoHelper()
	for _, o := range objects {
		Expect(s.Create(ctx, o)).To(Succeed())
	}
}

func deployment(app string, replicas int32, changes ...func(*corev1.PodSpec)) *appsv1.Deployment {
	return &appsv1.Deployment{ObjectMeta: inShop(app), Spec: appsv1.DeploymentSpec{Replicas: &replicas, Selector: selectorOf(app), Template: podTemplate(app, changes...)}}
}

func daemonSet(app string, changes ...func(*corev1.PodSpec)) *appsv1.DaemonSet {
	return &appsv1.DaemonSet{ObjectMeta: inShop(app), Spec: appsv1.DaemonSetSpec{Selector: selectorOf(app), Template: podTemplate(app, changes...)}}
}

func jobOn(node, app string) *batchv1.Job {
	template := podTemplate(app, requiring(onNodes(corev1.NodeSelectorOpIn, node)))
	template.Spec.RestartPolicy = corev1.RestartPolicyNever
	return &batchv1.Job{ObjectMeta: inShop(app), Spec: batchv1.JobSpec{Template: template}}
}

func budget(app string, maxUnavailable int32) *policyv1.PodDisruptionBudget {
	return &policyv1.PodDisruptionBudget{ObjectMeta: inShop(app), Spec: policyv1.PodDisruptionBudgetSpec{
		Selector: selectorOf(app), MaxUnavailable: new(intstr.FromInt32(maxUnavailable)),
	}}
}

// addSystem adds a CNI with Calico's operator, a device plugin, CoreDNS, and a policy webhook that is down.
func (s shop) addSystem() {
	GinkgoHelper()
	toleratingVendor := func(pod *corev1.PodSpec) {
		pod.Tolerations = []corev1.Toleration{{Key: "nvidia.com/gpu", Operator: corev1.TolerationOpExists}}
	}
	pods := admissionregistrationv1.RuleWithOperations{Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create}}
	pods.Rule = admissionregistrationv1.Rule{APIGroups: []string{""}, APIVersions: []string{"v1"}, Resources: []string{"pods", "pods/eviction"}}

	s.create(
		daemonSet("cni", systempods.CNIAgent), daemonSet("device-plugin", toleratingVendor), deployment("coredns", 2, systempods.CoreDNS),
		deployment("operator", 2, systempods.CiliumOperator, systempods.CNIAgent, preferringSpare), deployment("policy", 1, preferringSpare),
		&admissionregistrationv1.ValidatingWebhookConfiguration{ObjectMeta: inShop("policy"), Webhooks: []admissionregistrationv1.ValidatingWebhook{{
			Name: "policy.example.com", Rules: []admissionregistrationv1.RuleWithOperations{pods}, AdmissionReviewVersions: []string{"v1"},
			ClientConfig:  admissionregistrationv1.WebhookClientConfig{URL: new("https://127.0.0.1:1")},
			FailurePolicy: new(admissionregistrationv1.Ignore), TimeoutSeconds: new(int32(3)), SideEffects: new(admissionregistrationv1.SideEffectClassNone),
		}}},
	)
}

func withVolume(source corev1.VolumeSource) func(*corev1.PodSpec) {
	return func(pod *corev1.PodSpec) { pod.Volumes = []corev1.Volume{{Name: "data", VolumeSource: source}} }
}

// addLocalVolume creates a volume on a Node and its claim, and returns the change that mounts it.
func (s shop) addLocalVolume(name, node string) func(*corev1.PodSpec) {
	GinkgoHelper()
	size := corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}
	readWrite := []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	s.create(
		&corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: corev1.PersistentVolumeSpec{
			Capacity: size, AccessModes: readWrite, PersistentVolumeSource: corev1.PersistentVolumeSource{Local: &corev1.LocalVolumeSource{Path: "/data"}},
			NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{onNodes(corev1.NodeSelectorOpIn, node)}}},
		}},
		&corev1.PersistentVolumeClaim{ObjectMeta: inShop(name), Spec: corev1.PersistentVolumeClaimSpec{
			VolumeName: name, AccessModes: readWrite, Resources: corev1.VolumeResourceRequirements{Requests: size},
		}},
	)
	return withVolume(corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: name}})
}

// addApplications adds a web service of which two replicas fit on each Node of the pool, a cache and a database.
func (s shop) addApplications() {
	GinkgoHelper()
	cpus := expectations.Get(ctx, s, expectations.NewNode(desk))(Default).Status.Allocatable.Cpu().MilliValue()
	large := func(pod *corev1.PodSpec) {
		pod.Containers[0].Resources.Requests = corev1.ResourceList{corev1.ResourceCPU: *resource.NewMilliQuantity(cpus*2/5, resource.DecimalSI)}
	}

	s.create(
		deployment("web", 6, large, requiring(onNodes(corev1.NodeSelectorOpNotIn, desk, spare))), budget("web", 1),
		deployment("cache", 1, preferringSpare, withVolume(corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}})),
		&appsv1.StatefulSet{ObjectMeta: inShop("database"), Spec: appsv1.StatefulSetSpec{Selector: selectorOf("database"), Template: podTemplate("database", s.addLocalVolume("database", desk))}},
		budget("database", 0),
	)
}

// addWorkOfTheDay adds three Pods to the spare host: a job that still runs at the closing, a finished one for which a
// drain should wait, and the Pod of an unknown operator.
func (s shop) addWorkOfTheDay(day string) {
	GinkgoHelper()
	finished := jobOn(spare, "report-"+day)
	finished.Spec.Template.Labels[clusterv1.PodDrainLabel] = "wait-completed"
	operated := expectations.NewPod("operated-"+day, spare)
	operated.OwnerReferences = []metav1.OwnerReference{{APIVersion: "example.com/v1", Kind: "Widget", Name: "widget", UID: "widget", Controller: new(true)}}
	s.create(jobOn(spare, "long-"+day), finished, operated)

	Eventually(s.running("long-" + day)).Should(HaveLen(1))
	Eventually(s.running(finished.Name)).Should(HaveLen(1))
	pod := s.running(finished.Name)(Default)[0]
	Expect(s.Status().Patch(ctx, &pod, client.RawPatch(types.MergePatchType, []byte(`{"status":{"phase":"Succeeded"}}`)))).To(Succeed())
}

// expectCleanStopOfASleepingDatabase adds a pool that sleeps at 0, and whose Node runs a database with an attached volume.
func (s shop) expectCleanStopOfASleepingDatabase() {
	GinkgoHelper()
	const name, timeout = "ledger", 10 * time.Second
	md := expectations.Create(ctx, env.Client, environment.MachineDeployment(shopCluster, name, "web", 1))
	pool := expectations.Create(ctx, env.Client, environment.ScheduledPool(shopCluster, name, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Inside.Replicas, sp.Spec.NodeDrainTimeout = md.Spec.Replicas, timeout.String()
	}))
	node := slices.Collect(maps.Keys(expectations.WaitForMachines(ctx, env.Client, md, 1)))[0]

	template := podTemplate(name, requiring(onNodes(corev1.NodeSelectorOpIn, node)))
	s.create(&appsv1.StatefulSet{ObjectMeta: inShop(name), Spec: appsv1.StatefulSetSpec{Selector: selectorOf(name), Template: template}}, budget(name, 0))
	Eventually(expectations.Get(ctx, s, budget(name, 0))).Should(HaveField("Status.CurrentHealthy", int32(1)))
	database := s.running(name)(Default)[0].UID
	expectations.SetVolumes(ctx, s, node, corev1.AttachedVolume{Name: name})

	var gracePeriod atomic.Int64 // It is set if the containers have exited before the kubelet removes the Pod.
	detach := client.RawPatch(types.MergePatchType, []byte(`{"status":{"volumesAttached":null}}`))
	s.watch(&corev1.PodList{}, func(o client.Object) {
		pod := o.(*corev1.Pod)
		if pod.UID == database && pod.Status.Phase == corev1.PodSucceeded && gracePeriod.CompareAndSwap(0, *pod.DeletionGracePeriodSeconds) {
			_ = s.Status().Patch(ctx, expectations.NewNode(node), detach) // After an error, the host stays and the spec fails.
		}
	})

	Expect(string(runPlugin("stop", "sp/"+name, "--for=720h", "--dry-run"))).To(MatchRegexp("Node " + node + " is drained(?s:.*)Blocks the drain: StatefulSet default/ledger .Pod ledger-0"))
	expectations.Create(ctx, env.Client, environment.Override(pool, v1alpha1.OverrideStopped, now.Now().Add(time.Hour)))
	Eventually(s.nodes(true)).Should(ContainElement(node))
	Eventually(expectations.Gone(ctx, env.Client, &infrav1.HostMachine{ObjectMeta: host(node).key()})).WithTimeout(timeout + 2*time.Minute).Should(BeTrue())
	Expect(gracePeriod.Load()).To(BeEquivalentTo(corev1.DefaultTerminationGracePeriodSeconds))
	Eventually(expectations.Get(ctx, env.Client, pool)).Should(HaveField("Status.Verdict", And(
		HaveField("Severity", v1alpha1.SeverityWarning), HaveField("Reason", v1alpha1.DrainTimedOutReason),
		HaveField("Message", ContainSubstring("Still running (1): default/ledger-0.")))))
}

// startPods reports each bound Pod as Ready, as a kubelet would.
func (s shop) startPods() {
	GinkgoHelper()
	s.watch(&corev1.PodList{}, func(o client.Object) { s.startIfBound(o.(*corev1.Pod)) })
}

func (s shop) startIfBound(pod *corev1.Pod) {
	ready := client.RawPatch(types.MergePatchType, []byte(`{"status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}`))
	if pod.Spec.NodeName != "" && pod.Status.Phase == corev1.PodPending {
		_ = s.Status().Patch(ctx, pod, ready) // The Pod may be gone.
	}
}

func (s shop) watch(list client.ObjectList, handle func(client.Object)) {
	GinkgoHelper()
	stop, err := versions.Watch(ctx, s, list, "", func(event watch.Event) { handle(event.Object.(client.Object)) })
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stop)
}

func (s shop) running(app string) func(Gomega) []corev1.Pod {
	return func(g Gomega) []corev1.Pod {
		list := &corev1.PodList{}
		g.Expect(s.List(ctx, list, client.MatchingLabels{"app": app}, client.MatchingFields{"status.phase": string(corev1.PodRunning)})).To(Succeed())
		return slices.DeleteFunc(list.Items, func(pod corev1.Pod) bool { return !pod.DeletionTimestamp.IsZero() })
	}
}

// nodes returns the names of the Ready Nodes that are cordoned, or of those that are not.
func (s shop) nodes(areCordoned bool) func(Gomega) []string {
	return func(g Gomega) (names []string) {
		list := &corev1.NodeList{}
		g.Expect(s.List(ctx, list)).To(Succeed())
		for _, node := range list.Items {
			if util.IsNodeReady(&node) && node.Spec.Unschedulable == areCordoned {
				names = append(names, node.Name)
			}
		}
		return names
	}
}

var _ = It("An ordinary Cluster gets all its Nodes in each window, and loses no protected Pod in two nights with default settings", func() {
	DeferCleanup(now.Reset)
	cluster, err := env.AddWorkload(ctx, shopCluster, controlplane.Options{
		ControllerManager: true, Scheduler: true, ExtraArgs: []string{"--disable-admission-plugins=PodSecurity,ServiceAccount"},
	})
	Expect(err).NotTo(HaveOccurred())
	s := shop{cluster.Client}
	s.startPods()

	closes := now.TransitionTime()
	opens := closes.Add(-8 * time.Hour)
	hosts := map[string]*v1alpha1.ScheduledMachine{}
	for _, name := range []string{desk, spare} {
		hosts[name] = expectations.Create(ctx, env.Client, environment.ScheduledMachine(shopCluster, name, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.Schedule = environment.Window(opens, closes)
			sm.Spec.GracefulShutdownTimeout, sm.Spec.NodeDrainTimeout = "", ""
		}))
	}
	Expect(env.AddMachineTemplates(ctx, "web", infrav1.HostMachineSpec{})).To(Succeed())
	md := expectations.Create(ctx, env.Client, environment.MachineDeployment(shopCluster, "web", "web", 3))
	pool := expectations.Create(ctx, env.Client, environment.ScheduledPool(shopCluster, md.Name, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule = environment.Window(opens, closes)
		sp.Spec.Inside.Replicas, sp.Spec.Outside.Replicas = new(int32(3)), new(int32(1))
		sp.Spec.NodeDrainTimeout = ""
	}))

	expectDay := func() {
		GinkgoHelper()
		Eventually(s.nodes(false)).Should(HaveLen(5))
		for _, owner := range []client.Object{hosts[desk], hosts[spare], pool} {
			Eventually(expectations.Get(ctx, env.Client, owner)).Should(HaveField("Status.Verdict.Severity", v1alpha1.SeverityOK))
		}
	}
	expectDay()
	s.addSystem()
	s.addApplications()
	Eventually(s.running("database")).Should(HaveLen(1))
	database := s.running("database")(Default)[0].UID

	webBudget := expectations.Get(ctx, s, budget("web", 1))
	Eventually(webBudget).Should(HaveField("Status.CurrentHealthy", int32(6)))
	var hasBrokenBudget atomic.Bool
	s.watch(&policyv1.PodDisruptionBudgetList{}, func(o client.Object) {
		status := o.(*policyv1.PodDisruptionBudget).Status
		if o.GetName() == "web" && status.CurrentHealthy < 5 {
			hasBrokenBudget.Store(true)
		}
	})

	for _, day := range []string{"monday", "tuesday"} {
		By("closing on " + day)
		s.addWorkOfTheDay(day)
		var foreseen forecast
		if day == "monday" { // The plugin has the real time.
			foreseen = foresee("cluster/" + shopCluster)
		}
		now.Jump(closes)
		for _, sm := range hosts {
			Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.MachineReadyCondition)).Should(HaveSuffix(v1alpha1.WaitingForShutdownGraceReason))
		}
		Eventually(s.nodes(true)).Should(HaveLen(2)) // The next jump would end the pool's wait for the counts of its Pods.
		now.Jump(now.Now().Add(shutdown.DefaultTimeout))

		host(spare).expectDeleted()
		Eventually(s.nodes(true)).Should(And(HaveLen(3), ContainElement(desk)))
		Eventually(expectations.Get(ctx, env.Client, hosts[desk])).Should(HaveField("Status.Verdict.Message", ContainSubstring("default/database-0")))
		for _, node := range slices.DeleteFunc(s.nodes(true)(Default), func(name string) bool { return name == desk }) {
			Eventually(expectations.Get(ctx, env.Client, pool)).Should(HaveField("Status.Verdict.Message", And(ContainSubstring(node), ContainSubstring("default/web-"))))
		}
		if day == "monday" { // The forecast does not pack Pods, so it cannot know that the web service lacks room.
			Expect(foreseen.nodes).To(ConsistOf(append(s.nodes(true)(Default), spare)))
			Expect(foreseen.pods["Blocks"]).To(ConsistOf("default/database-0"))
			Expect(foreseen.pods["LosesData"]).To(ConsistOf("default/database-0"))
			Eventually(lostWork(hosts[desk], hosts[spare], md)).Should(ConsistOf(foreseen.pods["LosesWork"]))
			Expect(foreseen.pods["LosesWork"]).To(ConsistOf(HavePrefix("default/long-"), HavePrefix("default/operated-")), "the cache has only scratch space")
		}
		s.create(jobOn(desk, "after-"+day))

		By("opening on the next day")
		opens, closes = opens.Add(24*time.Hour), closes.Add(24*time.Hour)
		now.Jump(opens)
		expectDay()
		Eventually(s.running("after-" + day)).Should(HaveLen(1))
		Eventually(webBudget).Should(HaveField("Status.CurrentHealthy", int32(6)))
		Expect(s.running("database")(Default)).To(ConsistOf(HaveField("UID", database)))
	}
	Expect(hasBrokenBudget.Load()).To(BeFalse())

	By("putting a pool to sleep that needs a timeout for its database")
	s.expectCleanStopOfASleepingDatabase()
})
