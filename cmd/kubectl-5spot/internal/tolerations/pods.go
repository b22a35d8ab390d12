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

package tolerations

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"k8s.io/utils/ptr"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// Pod is a Pod that does not tolerate a declared taint of its Node, or tolerates it only for a time.
type Pod struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Node      string `json:"node"`
	// Taint is the taint that deletes the Pod first. If none does, it is the first that the Pod does not tolerate.
	Taint string `json:"taint"`
	// DeletedAfterSeconds is the time from the arrival of the taint to the deletion. It is nil if the Pod stays.
	DeletedAfterSeconds *int64 `json:"deletedAfterSeconds,omitempty"`
}

func (t Target) findPods(all []corev1.Pod) (found []Pod) {
	applied := map[string][]corev1.Taint{}
	for node := range t.DeclaredByNode {
		applied[node] = t.appliedTo(node)
	}

	for i := range all {
		pod := &all[i]
		_, isStatic := pod.Annotations[corev1.MirrorPodAnnotationKey] // Its kubelet runs it regardless of taints.
		if isStatic || eviction.HasEnded(pod) {
			continue
		}

		taint, seconds := worstTaint(pod.Spec.Tolerations, applied[pod.Spec.NodeName])
		if taint != nil {
			found = append(found, Pod{Namespace: pod.Namespace, Name: pod.Name, Node: pod.Spec.NodeName, Taint: taint.ToString(), DeletedAfterSeconds: seconds})
		}
	}
	return found
}

// findPendingPods omits the Pods that select no Node, because each waiting Pod of the cluster would match. It also omits
// those of DaemonSets, which have their own list.
func (t Target) findPendingPods(all []corev1.Pod) (found []Pod) {
	if t.Node == nil {
		return nil
	}

	applied := t.appliedTo(t.Node.Name)
	for i := range all {
		pod := &all[i]
		isOfDaemonSet := ptr.Deref(metav1.GetControllerOfNoCopy(pod), metav1.OwnerReference{}).Kind == "DaemonSet"
		if pod.Spec.NodeName != "" || eviction.HasEnded(pod) || isOfDaemonSet || !selectsNodes(pod) {
			continue
		}

		matches, _ := nodeaffinity.GetRequiredNodeAffinity(pod).Match(t.Node) // An invalid term matches no Node.
		missing := slices.IndexFunc(applied, func(taint corev1.Taint) bool { return !tolerates(pod.Spec.Tolerations, taint) })
		if matches && missing >= 0 {
			found = append(found, Pod{Namespace: pod.Namespace, Name: pod.Name, Node: t.Node.Name, Taint: applied[missing].ToString()})
		}
	}
	return found
}

// selectsNodes ignores a selector for the operating system, which most charts set.
func selectsNodes(pod *corev1.Pod) bool {
	selector := maps.Clone(pod.Spec.NodeSelector)
	delete(selector, corev1.LabelOSStable)
	return len(selector) > 0 || len(gate.RequiredTerms(&pod.Spec)) > 0
}

// appliedTo returns the blocking taints of a Node, except those that a known conflict keeps off it.
func (t Target) appliedTo(node string) []corev1.Taint {
	declared := t.DeclaredByNode[node]
	if t.Node == nil || t.Node.Name != node {
		return blocking(declared)
	}

	conflicts := taints.For(t.Node, declared).Conflicts
	return slices.DeleteFunc(blocking(declared), func(taint corev1.Taint) bool {
		return slices.ContainsFunc(conflicts, func(c taints.Conflict) bool { return c.Key == taint.Key && string(c.Effect) == string(taint.Effect) })
	})
}

// worstTaint returns the values for the fields Taint and DeletedAfterSeconds of a [Pod], or nil if no taint affects it.
func worstTaint(tolerations []corev1.Toleration, all []corev1.Taint) (worst *corev1.Taint, earliest *int64) {
	for _, taint := range all {
		seconds := secondsUntilDeletion(tolerations, taint)
		deletesEarlier := seconds != nil && (earliest == nil || *seconds < *earliest)
		isFirstUntolerated := worst == nil && !tolerates(tolerations, taint)
		if deletesEarlier || isFirstUntolerated {
			worst, earliest = &taint, seconds
		}
	}
	return worst, earliest
}

// secondsUntilDeletion returns nil if a taint never deletes the Pod. As in Kubernetes' taint eviction controller, only
// the first matching toleration counts.
func secondsUntilDeletion(tolerations []corev1.Toleration, taint corev1.Taint) *int64 {
	if taint.Effect != corev1.TaintEffectNoExecute {
		return nil
	}

	i := slices.IndexFunc(tolerations, func(t corev1.Toleration) bool { return tolerates([]corev1.Toleration{t}, taint) })
	switch {
	case i < 0:
		return new(int64(0))
	case tolerations[i].TolerationSeconds == nil:
		return nil
	}
	return new(max(*tolerations[i].TolerationSeconds, 0))
}
