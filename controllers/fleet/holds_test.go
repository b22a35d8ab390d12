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
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestHoldMetricsReportTheLongestCurrentHold(t *testing.T) {
	g := NewWithT(t)
	held := func(status metav1.ConditionStatus, age time.Duration) []metav1.Condition {
		return []metav1.Condition{condition(v1alpha1.NodeHeldCondition, status, "", age)}
	}
	scheduled, machines := make([]v1alpha1.ScheduledMachine, 2), make([]clusterv1.Machine, 2)
	scheduled[0].Status.Conditions = held(metav1.ConditionFalse, time.Hour)
	machines[0].Status.Conditions, machines[0].DeletionTimestamp = held(metav1.ConditionTrue, time.Hour), in(0)
	g.Expect(read(t, holdMetrics(scheduled, machines, now))).To(BeEmpty())

	scheduled[1].Status.Conditions = held(metav1.ConditionTrue, time.Minute)
	g.Expect(read(t, holdMetrics(scheduled, machines, now))).To(HaveKeyWithValue("longest_node_hold_seconds", 60.0))

	machines[1].Status.Conditions = held(metav1.ConditionTrue, 2*time.Minute)
	g.Expect(read(t, holdMetrics(scheduled, machines, now))).To(HaveKeyWithValue("longest_node_hold_seconds", 120.0))
}
