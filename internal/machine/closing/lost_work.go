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
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

// maxLostWorkBytes is enough for the usual maximum of 110 Pods.
const maxLostWorkBytes = 12000

func (r *round) noteEviction(pod *corev1.Pod) {
	if _, isKnown := r.lostWork[keyOf(pod)]; !isKnown && eviction.EffectOn(pod, nil) == eviction.LosesWork {
		r.lostWork[keyOf(pod)] = false
	}
}

// reportLostWork logs the evicted Pods that have lost work since its last call, and returns the message for an Event, or "".
// It does not wait for the end of the drain, which can last all night, or be cancelled.
func (r *round) reportLostWork(ctx context.Context, machine *clusterv1.Machine) string {
	var names []string
	for pod, isReported := range r.lostWork {
		if !isReported {
			names, r.lostWork[pod] = append(names, pod.name.String()), true
		}
	}
	if len(names) == 0 {
		return ""
	}

	slices.Sort(names)
	ctrl.LoggerFrom(ctx).Info("Evicted Pods that lose work", "Machine", klog.KObj(machine), "pods", names)
	return "The drain of Machine " + machine.Name + " has evicted Pods that lose work: " + status.JoinWithin(names, maxLostWorkBytes)
}
