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
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// disposableVolumesAnnotation is Cluster Autoscaler's list of the volumes that a Pod may lose, separated by commas.
const disposableVolumesAnnotation = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes"

// Volumes holds the PersistentVolumes of a cluster by their claims.
type Volumes map[client.ObjectKey]*corev1.PersistentVolume

// VolumesByClaim omits the volumes whose claims were deleted, because a new claim can have the same name.
func VolumesByClaim(all []corev1.PersistentVolume) Volumes {
	volumes := Volumes{}
	for i := range all {
		volume := &all[i]
		claim := volume.Spec.ClaimRef
		isReleased := volume.Status.Phase == corev1.VolumeReleased || volume.Status.Phase == corev1.VolumeFailed
		if claim != nil && !isReleased {
			volumes[client.ObjectKey{Namespace: claim.Namespace, Name: claim.Name}] = volume
		}
	}
	return volumes
}

// NeedsVolumes reports whether the judgment of a Pod depends on the PersistentVolumes.
func NeedsVolumes(pod *corev1.Pod) bool { return slices.ContainsFunc(valuedVolumes(pod), isClaim) }

// HaveDataOnHost reports whether a Pod claims a volume that is bound to its Node, and has not waived that volume.
func (all Volumes) HaveDataOnHost(pod *corev1.Pod) bool {
	return slices.ContainsFunc(valuedVolumes(pod), func(v corev1.Volume) bool {
		if !isClaim(v) {
			return false
		}
		volume := all[client.ObjectKey{Namespace: pod.Namespace, Name: v.PersistentVolumeClaim.ClaimName}]
		return volume != nil && isBoundToNode(volume, pod.Spec.NodeName)
	})
}

// isBoundToNode reports whether a volume is on the disk of the Node that uses it. A CSI driver for local disks shows that
// only in the volume's node affinity.
func isBoundToNode(volume *corev1.PersistentVolume, node string) bool {
	if volume.Spec.Local != nil || volume.Spec.HostPath != nil {
		return true
	}

	affinity := volume.Spec.NodeAffinity
	if affinity == nil || affinity.Required == nil || len(affinity.Required.NodeSelectorTerms) != 1 {
		return false
	}

	term := affinity.Required.NodeSelectorTerms[0]
	return slices.ContainsFunc(slices.Concat(term.MatchExpressions, term.MatchFields), func(r corev1.NodeSelectorRequirement) bool {
		hasOneValue := r.Operator == corev1.NodeSelectorOpIn && len(r.Values) == 1
		return hasOneValue && (r.Key == corev1.LabelHostname || r.Values[0] == node) // Most drivers have a label of their own.
	})
}

// losesFiles reports whether files that matter are deleted with a Pod. Outside of a StatefulSet, an emptyDir is scratch
// space: a service mesh gives one to every Pod.
func losesFiles(pod *corev1.Pod) bool {
	owner := metav1.GetControllerOfNoCopy(pod)
	isStateful := owner != nil && owner.Kind == "StatefulSet"
	return slices.ContainsFunc(valuedVolumes(pod), func(v corev1.Volume) bool {
		return v.Ephemeral != nil || isStateful && isDeletedWithPod(v)
	})
}

// valuedVolumes returns the volumes of a Pod that no annotation waives.
func valuedVolumes(pod *corev1.Pod) []corev1.Volume {
	if isSafeToEvict(pod) {
		return nil
	}

	disposable := strings.Split(pod.Annotations[disposableVolumesAnnotation], ",")
	return slices.DeleteFunc(slices.Clone(pod.Spec.Volumes), func(v corev1.Volume) bool { return slices.Contains(disposable, v.Name) })
}
