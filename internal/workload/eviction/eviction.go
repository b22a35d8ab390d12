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

// Package eviction evicts the Pods that came too early: those that reached a new Node before its taints, and those that
// started without Aether.
package eviction

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// safeToEvictAnnotation is the usual way for a Pod to state that an eviction would cost it work.
const safeToEvictAnnotation = "cluster-autoscaler.kubernetes.io/safe-to-evict"

// HasEnded reports whether a Pod has finished or is terminating.
func HasEnded(pod *corev1.Pod) bool {
	return !pod.DeletionTimestamp.IsZero() || pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

// LosesNothing reports whether a Pod can be evicted at any time: a controller replaces it, and it does not run to
// completion. The controller of a static Pod is its Node, which would not restart it.
func LosesNothing(pod *corev1.Pod) bool {
	owner := metav1.GetControllerOfNoCopy(pod)
	isReplaced := owner != nil && owner.Kind != "Node"
	return isReplaced && pod.Spec.RestartPolicy == corev1.RestartPolicyAlways && pod.Annotations[safeToEvictAnnotation] != "false"
}

// Result names the Pods of one call of [Early] as namespace/name. It omits those that were already gone.
type Result struct {
	Evicted []string
	// Kept holds the Pods that would lose work.
	Kept []string
	// Refused holds the Pods whose eviction was rejected, usually by a disruption budget. A later attempt can succeed.
	Refused []string
}

// Early evicts those of the Pods that lose nothing. It stops at the first request that gets no answer, and then returns
// the result so far together with the error.
func Early(ctx context.Context, clusters workload.Clusters, cluster client.ObjectKey, pods []corev1.Pod) (result Result, err error) {
	if len(pods) == 0 {
		return result, nil
	}

	evictions, err := NewClient(ctx, clusters, cluster)
	if err != nil {
		return result, err
	}

	for i := range pods {
		pod := &pods[i]
		name := client.ObjectKeyFromObject(pod).String()
		if !LosesNothing(pod) {
			result.Kept = append(result.Kept, name)
			continue
		}

		log := ctrl.LoggerFrom(ctx, "Pod", klog.KObj(pod), "Node", klog.KRef("", pod.Spec.NodeName))
		err := evictions.Send(ctx, pod, &policyv1.Eviction{
			ObjectMeta:    metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Name},
			DeleteOptions: metav1.NewPreconditionDeleteOptions(string(pod.UID)), // A StatefulSet reuses the name.
		})

		var answer apierrors.APIStatus
		switch {
		case err == nil:
			log.Info("Evicted a Pod that came too early")
			result.Evicted = append(result.Evicted, name)
		case apierrors.IsNotFound(err) || apierrors.IsConflict(err): // The Pod is gone, or was replaced.
		case errors.As(err, &answer):
			log.V(1).Info("The eviction of a Pod was rejected; will retry", "error", err.Error())
			result.Refused = append(result.Refused, name)
		default:
			return result, fmt.Errorf("evicting Pod %s: %w", name, err)
		}
	}
	return result, nil
}
