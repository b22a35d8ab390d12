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

package eviction

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

const (
	// SafeToEvictAnnotation is Cluster Autoscaler's way for a Pod to state whether an eviction would cost it work.
	SafeToEvictAnnotation = "cluster-autoscaler.kubernetes.io/safe-to-evict"
	// doNotDisruptAnnotation is Karpenter's way to state that it would.
	doNotDisruptAnnotation = "karpenter.sh/do-not-disrupt"

	// maxAge limits the eviction of a Pod whose replacement needs another Node. There may be none, and clients may
	// already depend on an older Pod.
	maxAge = 5 * time.Minute
)

// LosesNothing reports whether the eviction of a Pod from its Node is known to lose neither work, data nor the Pod itself.
func LosesNothing(pod *corev1.Pod, node *corev1.Node, now time.Time) bool {
	switch {
	case !isReplaced(pod) || mayHaveOptedOut(pod):
		return false
	case isSafeToEvict(pod):
		return true
	case slices.ContainsFunc(pod.Spec.Volumes, isDeletedWithPod):
		return false
	case Accepts(node, pod):
		return true
	default: // A claim can be bound to the disk or the zone of this Node.
		return !slices.ContainsFunc(pod.Spec.Volumes, isClaim) && now.Sub(BoundAt(pod)) < maxAge
	}
}

func isSafeToEvict(pod *corev1.Pod) bool { return pod.Annotations[SafeToEvictAnnotation] == "true" }

func isNotSafeToEvict(pod *corev1.Pod) bool { return pod.Annotations[SafeToEvictAnnotation] == "false" }

// isReplaced reports whether the Pod's controller is known to create another one, which has no work to repeat.
func isReplaced(pod *corev1.Pod) bool {
	owner := metav1.GetControllerOfNoCopy(pod)
	isBuiltIn := owner != nil && owner.APIVersion == appsv1.SchemeGroupVersion.String()
	return isBuiltIn && slices.Contains([]string{"ReplicaSet", "StatefulSet", "DaemonSet"}, owner.Kind)
}

// mayHaveOptedOut accepts any value of Karpenter's annotation.
func mayHaveOptedOut(pod *corev1.Pod) bool {
	return isNotSafeToEvict(pod) ||
		metav1.HasAnnotation(pod.ObjectMeta, doNotDisruptAnnotation) ||
		metav1.HasLabel(pod.ObjectMeta, clusterv1.PodDrainLabel)
}

// isDeletedWithPod reports whether a volume has files on a disk that do not outlive the Pod.
func isDeletedWithPod(v corev1.Volume) bool {
	return v.Ephemeral != nil || (v.EmptyDir != nil && v.EmptyDir.Medium == corev1.StorageMediumDefault)
}

func isClaim(v corev1.Volume) bool { return v.PersistentVolumeClaim != nil }

// Accepts reports whether a Node accepts a Pod's replacement. A startup taint only delays that.
func Accepts(node *corev1.Node, pod *corev1.Pod) bool {
	lasting := slices.DeleteFunc(slices.Clone(node.Spec.Taints), func(t corev1.Taint) bool { return taints.IsStartupKey(t.Key) })
	fits, _ := nodeaffinity.GetRequiredNodeAffinity(pod).Match(node) // An invalid term matches no Node.
	return fits && !node.Spec.Unschedulable && gate.ToleratesAll(pod.Spec.Tolerations, lasting)
}

// BoundAt returns when a Pod was bound to its Node. Without that condition, it returns the Pod's creation time.
func BoundAt(pod *corev1.Pod) time.Time {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionTrue {
			return c.LastTransitionTime.Time
		}
	}
	return pod.CreationTimestamp.Time
}

// HasEnded reports whether a Pod has finished or is terminating.
func HasEnded(pod *corev1.Pod) bool {
	return !pod.DeletionTimestamp.IsZero() || pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}
