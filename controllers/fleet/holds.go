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
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

var longestHold = prometheus.NewDesc("caap5spot_longest_node_hold_seconds",
	"Longest time that any Node has been waiting for the removal of the pending taint, which blocks new Pods. The value is 0 if no Node has that taint.", nil, nil)

// holdMetrics reports the longest time that any Node has been waiting for the removal of its pending taint.
func holdMetrics(scheduled []v1alpha1.ScheduledMachine, machines []clusterv1.Machine, now time.Time) []prometheus.Metric {
	var longest time.Duration
	for i := range scheduled {
		longest = max(longest, holdDuration(&scheduled[i], now))
	}
	for i := range machines {
		longest = max(longest, holdDuration(&machines[i], now))
	}
	return []prometheus.Metric{gauge(longestHold, longest.Seconds())}
}

// holdDuration returns how long the object's Node has had the pending taint. It returns 0
// for an object that is being deleted, because its Node is no longer expected to run Pods.
func holdDuration(o status.Object, now time.Time) time.Duration {
	held := conditions.Get(o, v1alpha1.NodeHeldCondition)
	if held == nil || held.Status != metav1.ConditionTrue || !o.GetDeletionTimestamp().IsZero() {
		return 0
	}
	return now.Sub(held.LastTransitionTime.Time)
}
