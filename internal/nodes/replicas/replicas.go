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

// Package replicas tells the first replica of a system component, which a starting Node may need, from its spare ones.
// Cilium's operator and Calico's Typha have spare replicas that wait for any new Node.
package replicas

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// IsSpare reports whether another Pod of the same ReplicaSet was bound first, to a Node that still runs.
func IsSpare(ctx context.Context, clusters workload.Clusters, cluster client.ObjectKey, pod *corev1.Pod) (bool, error) {
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil || owner.Kind != "ReplicaSet" {
		return false, nil
	}

	sameTemplate := client.MatchingLabels{} // Other labels can differ, such as the zone of a bound Pod.
	hash, isOfDeployment := pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey]
	if isOfDeployment {
		sameTemplate[appsv1.DefaultDeploymentUniqueLabelKey] = hash
	}

	list := &corev1.PodList{}
	err := clusters.Do(ctx, cluster, func(live client.Client) error {
		return live.List(ctx, list, client.InNamespace(pod.Namespace), sameTemplate)
	})
	if err != nil {
		return false, fmt.Errorf("listing the Pods of ReplicaSet %s/%s: %w", pod.Namespace, owner.Name, err)
	}

	for i := range list.Items {
		other := &list.Items[i]
		isSibling := metav1.IsControlledBy(other, &metav1.ObjectMeta{UID: owner.UID})
		if !isSibling || eviction.HasEnded(other) || !wasBoundBefore(other, pod) {
			continue
		}

		node, err := clusters.GetNode(cluster, other.Spec.NodeName)
		if err != nil {
			return false, fmt.Errorf("reading Node %s: %w", other.Spec.NodeName, err)
		}
		if node != nil && workload.Readiness(node) != corev1.ConditionUnknown {
			return true, nil
		}
	}
	return false, nil
}

func wasBoundBefore(first, second *corev1.Pod) bool {
	if first.Spec.NodeName == "" {
		return false
	}
	return second.Spec.NodeName == "" || eviction.BoundAt(first).Before(eviction.BoundAt(second))
}
