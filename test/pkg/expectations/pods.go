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

package expectations

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

// NewPod returns a Pod in the default namespace that meets the restricted Pod Security level. node may be empty.
func NewPod(name, node string) *corev1.Pod {
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name},
		Spec: corev1.PodSpec{NodeName: node, Containers: []corev1.Container{{Name: "c", Image: "none", SecurityContext: &corev1.SecurityContext{
			RunAsNonRoot: ptr.To(true), AllowPrivilegeEscalation: ptr.To(false),
			Capabilities:   &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
			SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
		}}}},
	}
}

// RunPod creates a Pod that lasts until the spec ends, and reports it as Running and Ready.
func RunPod(ctx context.Context, c client.Client, pod *corev1.Pod) *corev1.Pod {
	GinkgoHelper()
	Create(ctx, c, pod)
	pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}}
	Expect(c.Status().Update(ctx, pod)).To(Succeed())
	return pod
}

// BlockDrain runs Pods under one PodDisruptionBudget that allows no eviction. The budget has the name of the first Pod.
// It is for clusters without kube-controller-manager, which would overwrite the budget's status.
func BlockDrain(ctx context.Context, c client.Client, pods ...*corev1.Pod) {
	GinkgoHelper()
	const label = "budget"
	id := rand.String(10) // The name of a Pod can be too long for a label.
	for _, pod := range pods {
		metav1.SetMetaDataLabel(&pod.ObjectMeta, label, id)
		RunPod(ctx, c, pod)
	}

	count := int32(len(pods))
	budget := Create(ctx, c, &policyv1.PodDisruptionBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: pods[0].Namespace, Name: pods[0].Name},
		Spec: policyv1.PodDisruptionBudgetSpec{
			MinAvailable: new(intstr.FromInt32(count)),
			Selector:     &metav1.LabelSelector{MatchLabels: map[string]string{label: id}},
		},
	})
	budget.Status = policyv1.PodDisruptionBudgetStatus{ObservedGeneration: budget.Generation, CurrentHealthy: count, DesiredHealthy: count, ExpectedPods: count}
	Expect(c.Status().Update(ctx, budget)).To(Succeed())
}

// SimulatePods simulates the scheduler and kubelets for Aether's Pods until ctx is done. It binds DaemonSet Pods to
// their target Node and other Pods to defaultNode, marks a Pod Ready if starts returns true, and removes
// terminating Pods.
func SimulatePods(ctx context.Context, c client.WithWatch, defaultNode string, starts func(*corev1.Pod) bool) {
	watchAetherPods(ctx, c, func(pod *corev1.Pod) {
		bindPod(ctx, c, pod, defaultNode)
		runPod(ctx, c, pod, starts)
	})
}

// SimulateKubelets is like SimulatePods for a cluster with a real scheduler. A terminating Pod keeps its room on the Node
// for a moment, so that the scheduler meets its replacement first.
func SimulateKubelets(ctx context.Context, c client.WithWatch, starts func(*corev1.Pod) bool) {
	const shutdownTime = 300 * time.Millisecond
	watchAetherPods(ctx, c, func(pod *corev1.Pod) {
		if pod.DeletionTimestamp != nil {
			time.AfterFunc(shutdownTime, func() { runPod(ctx, c, pod, starts) })
			return
		}
		runPod(ctx, c, pod, starts)
	})
}

func watchAetherPods(ctx context.Context, c client.WithWatch, handle func(*corev1.Pod)) {
	// Restart the watch when it ends, for example after an API server outage.
	go wait.UntilWithContext(ctx, func(ctx context.Context) {
		pods, err := c.Watch(ctx, &corev1.PodList{}, client.InNamespace(agent.Namespace))
		if err != nil {
			return
		}
		for event := range pods.ResultChan() {
			if pod, ok := event.Object.(*corev1.Pod); ok && event.Type != watch.Deleted {
				handle(pod)
			}
		}
	}, 100*time.Millisecond)
}

func bindPod(ctx context.Context, c client.Client, pod *corev1.Pod, node string) {
	if pod.DeletionTimestamp != nil || pod.Spec.NodeName != "" {
		return
	}

	if owner := metav1.GetControllerOf(pod); owner != nil && owner.Kind == "DaemonSet" {
		node = pod.Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms[0].MatchFields[0].Values[0]
	}
	_ = c.SubResource("binding").Create(ctx, pod, &corev1.Binding{Target: corev1.ObjectReference{Kind: "Node", Name: node}})
}

func runPod(ctx context.Context, c client.Client, pod *corev1.Pod, starts func(*corev1.Pod) bool) {
	switch {
	case pod.DeletionTimestamp != nil:
		_ = c.Delete(ctx, pod, client.GracePeriodSeconds(0))
	case pod.Spec.NodeName != "" && pod.Status.Phase != corev1.PodRunning && starts(pod):
		before := client.MergeFrom(pod.DeepCopy())
		pod.Status.Phase = corev1.PodRunning
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now()}}
		_ = c.Status().Patch(ctx, pod, before)
	}
}
