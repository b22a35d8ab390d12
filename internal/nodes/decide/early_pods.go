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

package decide

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// lateTaints returns the taints that Pods may have overtaken on a new Node. Only the Node's first write finds such taints,
// so a running Node that gets a new taint keeps its Pods. Kubernetes itself evicts Pods for the effect NoExecute.
func lateTaints(in Input, node *corev1.Node, plan taints.Plan) (late []v1alpha1.NodeTaint) {
	if taints.WasApplied(node) {
		return slices.DeleteFunc(LateTaints(node), func(t v1alpha1.NodeTaint) bool { return !slices.Contains(plan.Owned, t) })
	}

	acceptsPods := !gate.IsInitializing(node)
	if !acceptsPods || !in.Initial.Predates(node) {
		return nil
	}

	for _, taint := range plan.Added {
		if corev1.TaintEffect(taint.Effect) == corev1.TaintEffectNoSchedule && slices.Contains(in.Initial.List, taint) {
			late = append(late, taint)
		}
	}
	return late
}

// LateTaints returns the taints that the Node's late-taints annotation lists. An invalid annotation lists none.
func LateTaints(node *corev1.Node) []v1alpha1.NodeTaint {
	late, _ := taints.DecodeRecord(node.Annotations[v1alpha1.LateTaintsAnnotation])
	return late
}

// EarlyPods returns those of the Pods that run on a Node only because its taints were late.
func EarlyPods(node *corev1.Node, pods []corev1.Pod) (early []corev1.Pod) {
	var late []corev1.Taint
	for _, t := range LateTaints(node) {
		late = append(late, corev1.Taint{Key: t.Key, Value: t.Value, Effect: corev1.TaintEffect(t.Effect)})
	}

	for i := range pods {
		pod := &pods[i]
		if pod.Spec.NodeName != node.Name || eviction.HasEnded(pod) || gate.ToleratesAll(pod.Spec.Tolerations, late) {
			continue
		}

		namesItsNode := fields.Managers(pod, "spec", "nodeName").Len() > 0 // NoSchedule binds only the scheduler.
		if !namesItsNode && !passesHold(&pod.Spec) {
			early = append(early, *pod)
		}
	}
	return early
}

// passesHold reports whether a Pod can reach a held Node too: it tolerates the pending taint, or the hold gives way to it,
// as to the Pods of the CNI and of the cloud controller manager.
func passesHold(pod *corev1.PodSpec) bool {
	tolerates := func(key string) bool {
		return gate.ToleratesAll(pod.Tolerations, []corev1.Taint{{Key: key, Effect: corev1.TaintEffectNoSchedule}})
	}
	initializesNodes := slices.ContainsFunc(pod.Tolerations, func(t corev1.Toleration) bool { return t.Key == taints.CloudTaint })
	return tolerates(v1alpha1.PendingTaint) || initializesNodes || (pod.HostNetwork && tolerates(corev1.TaintNodeNotReady))
}
