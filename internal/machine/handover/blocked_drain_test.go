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

package handover

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestUnseenTimeoutIgnoresADrainThatWasPaused(t *testing.T) {
	const timeout = 10 * time.Minute
	for name, row := range map[string]struct {
		paused metav1.ConditionStatus
		since  time.Duration
		want   time.Time
	}{
		"a pause ended before the drain": {metav1.ConditionFalse, -time.Minute, noon.Add(timeout)},
		"a pause ended during the drain": {metav1.ConditionFalse, time.Minute, time.Time{}},
		"a pause continues":              {metav1.ConditionTrue, -time.Minute, time.Time{}},
	} {
		t.Run(name, func(t *testing.T) {
			owner := &clusterv1.MachineDeployment{}
			owner.SetConditions([]metav1.Condition{
				{Type: v1alpha1.DrainBlockedCondition, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(noon)},
				{Type: clusterv1.PausedCondition, Status: row.paused, LastTransitionTime: metav1.NewTime(noon.Add(row.since))},
			})
			at, _ := UnseenTimeout(owner, nil, timeout, noon.Add(time.Hour))
			NewWithT(t).Expect(at).To(Equal(row.want))
		})
	}
}

func TestBlockedDrainFollowsTheReportOfOneMachineAndKeepsItsTime(t *testing.T) {
	g := NewWithT(t)
	blockedBy := func(name, pod string, started time.Time) *clusterv1.Machine {
		m := terminating(clusterv1.MachineDeletingDrainingNodeReason, nil)
		m.Name = name
		m.Spec.Deletion.NodeDrainTimeoutSeconds = new(int32(600))
		m.Status.Deletion.NodeDrainStartTime = metav1.NewTime(started)
		m.Status.Conditions[0].Message = "Pod " + pod + ": cannot evict pod"
		return m
	}

	pool := &clusterv1.MachineDeployment{}
	first := BlockedDrain(pool, []*clusterv1.Machine{blockedBy("b", "web", noon)})
	g.Expect(first.Message).To(Equal("Machine b: Pod web: cannot evict pod"))
	pool.SetConditions([]metav1.Condition{*first})

	later := BlockedDrain(pool, []*clusterv1.Machine{blockedBy("a", "cache", noon.Add(time.Minute)), blockedBy("b", "database", noon)})
	g.Expect(later.Message).To(Equal("Machine b: Pod database: cannot evict pod"))
	g.Expect(later.LastTransitionTime).To(Equal(first.LastTransitionTime))
}
