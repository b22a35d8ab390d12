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
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// Foreseen holds the Pods of a Node that a drain would evict, only wait for, or skip.
type Foreseen struct{ Evicted, Awaited, Skipped []*corev1.Pod }

// Foresee returns what a drain would do with the Pods of a Node. It changes nothing.
func (s *SharedReads) Foresee(ctx context.Context, management client.Reader, remote client.Client, cluster *clusterv1.Cluster, machine *clusterv1.Machine, onNode []corev1.Pod) (Foreseen, error) {
	v, err := s.visitByName(ctx, management, remote, cluster, machine, machine.Status.NodeRef.Name)
	if err != nil {
		return Foreseen{}, err
	}

	ctx = quiet(ctx)
	v.pods = &corev1.PodList{Items: slices.DeleteFunc(slices.Clone(onNode), func(pod corev1.Pod) bool { return eviction.HasEnded(&pod) })}
	pods, err := v.classify(ctx, *v.helper)
	if err != nil {
		return Foreseen{}, err
	}

	found := Foreseen{Skipped: pods.SkippedPods()}
	if len(pods.Pods()) > 0 {
		result := v.walkEvictions(ctx, pods, func(*corev1.Pod, *policyv1.Eviction) error { return nil })
		found.Evicted = slices.Concat(result.PodsDeletionTimestampSet, result.PodsToTriggerEvictionLater)
		found.Awaited = slices.Concat(result.PodsToWaitCompletedNow, result.PodsToWaitCompletedLater)
	}
	return found, nil
}
