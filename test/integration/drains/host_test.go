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
	"fmt"
	"slices"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend/simulated"
)

// host is the name of a Machine, its HostMachine and its Node.
type host string

func (h host) key() metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: environment.Namespace, Name: string(h)}
}

func (h host) pod(name string) *corev1.Pod {
	return expectations.NewPod(string(h)+"-"+name, string(h))
}

func (h host) pods(name string, count int) (pods []*corev1.Pod) {
	for i := range count {
		pods = append(pods, h.pod(fmt.Sprintf("%s-%d", name, i)))
	}
	return pods
}

// Cluster API evicts one Pod after the other, in the order of their names. An attempt ends after 10 seconds, and the next
// one starts with the first Pod again. The Pods that must be evicted therefore come before all protected ones.
const leavingPods, slowJob = "app", "batch"

// addUsualPods adds Pods that no drain loses: four that leave at once, a finished one, and a DaemonSet's.
func (h host) addUsualPods() {
	GinkgoHelper()
	for _, pod := range h.pods(leavingPods, 4) {
		expectations.RunPod(ctx, workload.Client, pod)
	}
	setPhase(expectations.RunPod(ctx, workload.Client, h.pod("finished")), corev1.PodSucceeded)

	daemonSet := expectations.Create(ctx, workload.Client, environment.DaemonSet("agent-"+string(h)))
	expectations.RunPod(ctx, workload.Client, environment.DaemonPod(daemonSet, string(h)))
}

// addSlowJob adds a Pod that keeps running after its eviction, until finishSlowJob.
func (h host) addSlowJob() {
	GinkgoHelper()
	job := h.pod(slowJob)
	job.Labels = map[string]string{simulated.KeepPodLabel: ""}
	job.Spec.TerminationGracePeriodSeconds = new(int64(3600))
	expectations.RunPod(ctx, workload.Client, job)
}

func (h host) finishSlowJob() {
	GinkgoHelper()
	job := h.pod(slowJob)
	expectations.Edit(ctx, workload.Client, job, func(job *corev1.Pod) { delete(job.Labels, simulated.KeepPodLabel) })
	Eventually(expectations.Gone(ctx, workload.Client, job)).Should(BeTrue())
}

// skippedLabel marks the Pods that a MachineDrainRule skips.
const skippedLabel = "example.com/skipped"

// addSkippedTerminatingPods adds two terminating Pods that no drain waits for: a DaemonSet's, and one that a rule skips.
func (h host) addSkippedTerminatingPods() {
	GinkgoHelper()
	rule := &clusterv1.MachineDrainRule{ObjectMeta: h.key()}
	rule.Spec.Drain.Behavior = clusterv1.MachineDrainRuleDrainBehaviorSkip
	rule.Spec.Pods = []clusterv1.MachineDrainRulePodSelector{{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{skippedLabel: string(h)}}}}
	expectations.Create(ctx, env.Client, rule)
	skipped := h.pod("cache")
	skipped.Labels = map[string]string{skippedLabel: string(h)}

	daemonSet := expectations.Create(ctx, workload.Client, environment.DaemonSet("updated-"+string(h)))
	for _, pod := range []*corev1.Pod{skipped, environment.DaemonPod(daemonSet, string(h))} {
		metav1.SetMetaDataLabel(&pod.ObjectMeta, simulated.KeepPodLabel, "")
		expectations.RunPod(ctx, workload.Client, pod)
		Expect(workload.Client.Delete(ctx, pod, client.GracePeriodSeconds(1))).To(Succeed())
	}
}

// loseContact marks the Node as unreachable, as kube-controller-manager would. The host must send no further heartbeat.
func (h host) loseContact() {
	GinkgoHelper()
	node := expectations.Get(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: string(h)}})(Default)
	patch := client.MergeFrom(node.DeepCopy())
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionUnknown, LastTransitionTime: metav1.Now()}}
	Expect(workload.Client.Status().Patch(ctx, node, patch)).To(Succeed())
}

func setPhase(pod *corev1.Pod, phase corev1.PodPhase) {
	GinkgoHelper()
	patch := client.MergeFrom(pod.DeepCopy())
	pod.Status.Phase = phase
	Expect(workload.Client.Status().Patch(ctx, pod, patch)).To(Succeed())
}

// addPodWithTwoBudgets adds a Pod whose eviction the API server answers with an internal error.
func (h host) addPodWithTwoBudgets() {
	GinkgoHelper()
	pod := h.pod("two-budgets")
	expectations.BlockDrain(ctx, workload.Client, pod)
	expectations.Create(ctx, workload.Client, &policyv1.PodDisruptionBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Name + "-second"},
		Spec:       policyv1.PodDisruptionBudgetSpec{Selector: &metav1.LabelSelector{MatchLabels: pod.Labels}},
	})
}

// addPodWithDeniedEviction adds a Pod whose eviction an admission policy denies.
func (h host) addPodWithDeniedEviction() {
	GinkgoHelper()
	pod := expectations.RunPod(ctx, workload.Client, h.pod("denied"))
	evictions := admissionregistrationv1.NamedRuleWithOperations{ResourceNames: []string{pod.Name}}
	evictions.Operations = []admissionregistrationv1.OperationType{admissionregistrationv1.Create}
	evictions.Rule = admissionregistrationv1.Rule{APIGroups: []string{""}, APIVersions: []string{"v1"}, Resources: []string{"pods/eviction"}}

	expectations.Create(ctx, workload.Client, &admissionregistrationv1.ValidatingAdmissionPolicy{
		ObjectMeta: metav1.ObjectMeta{Name: pod.Name},
		Spec: admissionregistrationv1.ValidatingAdmissionPolicySpec{
			MatchConstraints: &admissionregistrationv1.MatchResources{ResourceRules: []admissionregistrationv1.NamedRuleWithOperations{evictions}},
			Validations:      []admissionregistrationv1.Validation{{Expression: "false", Message: "an operator moves this Pod"}},
		},
	})
	expectations.Create(ctx, workload.Client, &admissionregistrationv1.ValidatingAdmissionPolicyBinding{
		ObjectMeta: metav1.ObjectMeta{Name: pod.Name},
		Spec: admissionregistrationv1.ValidatingAdmissionPolicyBindingSpec{
			PolicyName: pod.Name, ValidationActions: []admissionregistrationv1.ValidationAction{admissionregistrationv1.Deny},
		},
	})

	Eventually(func() error {
		dryRun := &policyv1.Eviction{DeleteOptions: &metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}}}
		return workload.Client.SubResource("eviction").Create(ctx, pod.DeepCopy(), dryRun)
	}).Should(MatchError(ContainSubstring("an operator moves this Pod")))
}

func (h host) volume() string { return "disk-of-" + string(h) }

func (h host) attachVolume() {
	GinkgoHelper()
	expectations.SetVolumes(ctx, workload.Client, string(h), corev1.AttachedVolume{Name: corev1.UniqueVolumeName(h.volume())})
}

// waitsForVolumes reports whether the drain by Cluster API or by the manager has ended.
func (h host) waitsForVolumes(g Gomega) bool {
	machine := expectations.Get(ctx, env.Client, &clusterv1.Machine{ObjectMeta: h.key()})(g)
	step := conditions.GetReason(machine, clusterv1.MachineDeletingCondition)
	return step == clusterv1.MachineDeletingWaitingForVolumeDetachReason || !shutdown.DrainOf(machine).Ended.IsZero()
}

// slowShutdown keeps a deleted HostMachine until finishShutdown, as a real host takes a while to shut down.
const slowShutdown = "example.com/slow-shutdown"

func (h host) delayShutdown() {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, &infrav1.HostMachine{ObjectMeta: h.key()}, func(m *infrav1.HostMachine) {
		controllerutil.AddFinalizer(m, slowShutdown)
	})
}

func (h host) finishShutdown() {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, &infrav1.HostMachine{ObjectMeta: h.key()}, func(m *infrav1.HostMachine) {
		controllerutil.RemoveFinalizer(m, slowShutdown)
	})
}

// deletedPods holds each running Pod that was deleted without an eviction, by its UID.
var deletedPods sync.Map

// recordDeletedPods tells a deletion from an eviction by the reason of the condition that the API server adds for the latter.
func recordDeletedPods() {
	GinkgoHelper()
	isEviction := func(c corev1.PodCondition) bool { return c.Reason == "EvictionByEvictionAPI" }
	stop, err := versions.Watch(ctx, workload.Client, &corev1.PodList{}, "", func(event watch.Event) {
		pod := event.Object.(*corev1.Pod)
		if !pod.DeletionTimestamp.IsZero() && pod.Status.Phase == corev1.PodRunning && !slices.ContainsFunc(pod.Status.Conditions, isEviction) {
			deletedPods.Store(pod.UID, *pod)
		}
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stop)
}

// lostPods waits until the host is deleted, and returns its unfinished Pods and those that were deleted, except those of
// DaemonSets and those that a rule skips.
func (h host) lostPods() (names []string) {
	GinkgoHelper()
	Eventually(expectations.Get(ctx, env.Client, &infrav1.HostMachine{ObjectMeta: h.key()})).
		Should(HaveField("DeletionTimestamp", Not(BeNil())), "the host must be deleted when its timeout ends")

	pods := &corev1.PodList{}
	Expect(workload.Client.List(ctx, pods, client.MatchingFields{"spec.nodeName": string(h)})).To(Succeed())
	for _, pod := range deletedPods.Range {
		pods.Items = append(pods.Items, pod.(corev1.Pod))
	}

	for _, pod := range pods.Items {
		isSkipped := metav1.GetControllerOf(&pod) != nil || metav1.HasLabel(pod.ObjectMeta, skippedLabel)
		if pod.Spec.NodeName == string(h) && pod.Status.Phase == corev1.PodRunning && !isSkipped {
			names = append(names, pod.Namespace+"/"+pod.Name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
