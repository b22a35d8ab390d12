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

package fleet

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
)

var (
	installations = prometheus.NewDesc("caap5spot_aether_installations",
		"Number of AetherInstallations by state, which is the reason of their Ready condition.", []string{"state"}, nil)
	longestUnready = prometheus.NewDesc("caap5spot_aether_longest_unready_seconds",
		"Longest time that any AetherInstallation has not been Ready, or 0 if all are Ready. Excludes installations that are paused, are waiting for their turn in a rollout, or whose Cluster is unreachable or has no Node.", nil, nil)
)

var installationStates = []string{
	v1alpha1.RunningReason, v1alpha1.StartingReason, v1alpha1.NotInstalledReason, v1alpha1.ApplyFailedReason,
	v1alpha1.InvalidPatchesReason, v1alpha1.NodesWouldLoseAgentReason, v1alpha1.BeingDeletedReason, v1alpha1.RemovingReason,
	v1alpha1.ChangedByOthersReason, v1alpha1.PodRejectedReason, v1alpha1.NodesLostAgentReason,
	v1alpha1.WaitingForRolloutReason, v1alpha1.ClusterUnreachableReason, v1alpha1.ClusterNotFoundReason, v1alpha1.ClusterDeletingReason,
}

func installationMetrics(all []v1alpha1.AetherInstallation, now time.Time) []prometheus.Metric {
	counts, longest := map[string]int{}, time.Duration(0)
	for i := range all {
		installation := &all[i]
		state, since := v1alpha1.StartingReason, installation.CreationTimestamp.Time
		if ready := conditions.Get(installation, v1alpha1.ReadyCondition); ready != nil {
			state, since = ready.Reason, ready.LastTransitionTime.Time
			if ready.Status == metav1.ConditionTrue {
				since = now
			}
		}
		counts[state]++
		onlyWaits := health.RuleOf(state).Elsewhere || health.WaitsToStart(installation, state)
		if !onlyWaits && !conditions.IsTrue(installation, v1alpha1.PausedCondition) {
			longest = max(longest, now.Sub(since))
		}
	}
	return append(gaugesByState(installations, counts, installationStates), gauge(longestUnready, longest.Seconds()))
}
