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

package closing

import (
	"context"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// disrupt deletes a Pod as Kubernetes' own controllers do. It first sets the condition DisruptionTarget, so that a Job's
// podFailurePolicy can tell the deletion from a failure. The Pod is deleted even if that write fails.
func disrupt(ctx context.Context, log logr.Logger, remote client.Client, pod *corev1.Pod) error {
	if err := setDisruptionTarget(ctx, remote, pod); client.IgnoreNotFound(err) != nil {
		log.Error(err, "Failed to set the condition DisruptionTarget, so a Job counts the deletion of its Pod as a failure", "Pod", klog.KObj(pod))
	}

	sameUID := client.Preconditions{UID: &pod.UID} // A StatefulSet reuses the name.
	return remote.Delete(ctx, pod.DeepCopy(), sameUID)
}

// setDisruptionTarget has its own timeout, so that a write that hangs leaves the Pod its time to stop.
func setDisruptionTarget(ctx context.Context, remote client.Client, pod *corev1.Pod) error {
	ctx, cancel := context.WithTimeout(ctx, workload.RequestTimeout)
	defer cancel()

	condition := corev1.PodCondition{
		Type:               corev1.DisruptionTarget,
		Status:             corev1.ConditionTrue,
		Reason:             v1alpha1.DrainTimedOutReason,
		Message:            "The drain of the Node has timed out, and its host is about to be deleted",
		LastTransitionTime: metav1.Now(), // Without it, the disruption controller resets the condition as stale.
	}
	patch := codec.Encode(map[string]any{
		"metadata": map[string]any{"uid": pod.UID}, // The API server rejects the patch for another Pod of that name.
		"status":   map[string]any{"conditions": []corev1.PodCondition{condition}},
	})
	return remote.Status().Patch(ctx, pod.DeepCopy(), client.RawPatch(types.StrategicMergePatchType, []byte(patch)))
}
