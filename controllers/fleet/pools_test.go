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
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

func TestScheduledPoolMetricsSeparateUnappliedSchedulesFromMissingNodes(t *testing.T) {
	scheduled := func(is metav1.ConditionStatus, reason string, more ...metav1.Condition) v1alpha1.ScheduledPool {
		return v1alpha1.ScheduledPool{Status: v1alpha1.ScheduledPoolStatus{Conditions: append(more, condition(v1alpha1.ReadyCondition, is, reason, 0))}}
	}
	NewWithT(t).Expect(read(t, scheduledPoolMetrics([]v1alpha1.ScheduledPool{
		{}, scheduled(metav1.ConditionUnknown, v1alpha1.PoolScalingPendingReason), scheduled(metav1.ConditionFalse, sizing.ReplicasPinnedReason),
		scheduled(metav1.ConditionFalse, v1alpha1.PoolScalingUpReason), scheduled(metav1.ConditionFalse, v1alpha1.NodeMissingReason),
		scheduled(metav1.ConditionTrue, v1alpha1.PoolAtSizeReason), scheduled(metav1.ConditionUnknown, v1alpha1.ClusterUnreachableReason),
		scheduled(metav1.ConditionFalse, v1alpha1.PoolNotFoundReason, condition(v1alpha1.PausedCondition, metav1.ConditionTrue, "", 0)),
	}))).To(Equal(map[string]float64{
		"scheduledpools state=NotApplied": 3, "scheduledpools state=NotReady": 3, "scheduledpools state=Ready": 1, "scheduledpools state=Paused": 1,
	}))
}

func TestScheduledPoolStateDoesNotAlertAfterTheClustersAreDeleted(t *testing.T) {
	g, sp := NewWithT(t), &v1alpha1.ScheduledPool{}
	sp.Status.Conditions = []metav1.Condition{condition(v1alpha1.ReadyCondition, metav1.ConditionFalse, v1alpha1.PoolNotFoundReason, 0)}
	g.Expect(scheduledPoolState(sp)).To(Equal(poolNotApplied))
	sp.Status.LastMatchedCluster = "deleted"
	g.Expect(scheduledPoolState(sp)).To(Equal(poolNotReady))
}
