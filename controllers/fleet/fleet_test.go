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
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

var now = time.Date(2026, 12, 17, 12, 0, 0, 0, time.UTC)

func in(d time.Duration) *metav1.Time { return ptr.To(metav1.NewTime(now.Add(d))) }

func condition(conditionType string, is metav1.ConditionStatus, reason string, ago time.Duration) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: is, Reason: reason, LastTransitionTime: *in(-ago)}
}

// read returns the gauges that are not zero, keyed by name and labels.
func read(t *testing.T, metrics []prometheus.Metric) map[string]float64 {
	values := map[string]float64{}
	for _, metric := range metrics {
		written := &dto.Metric{}
		NewWithT(t).Expect(metric.Write(written)).To(Succeed())
		if written.GetGauge().GetValue() == 0 {
			continue
		}
		_, name, _ := strings.Cut(metric.Desc().String(), `fqName: "caap5spot_`)
		name, _, _ = strings.Cut(name, `"`)
		for _, label := range written.GetLabel() {
			name += fmt.Sprintf(" %s=%s", label.GetName(), label.GetValue())
		}
		values[name] = written.GetGauge().GetValue()
	}
	return values
}

func TestScheduledMachineMetrics(t *testing.T) {
	reasons := map[v1alpha1.Phase]string{
		v1alpha1.PhaseActive: v1alpha1.InWindowReason, v1alpha1.PhaseInactive: v1alpha1.OutOfWindowReason,
		v1alpha1.PhaseDisabled: v1alpha1.DisabledReason, v1alpha1.PhaseTerminated: v1alpha1.KillSwitchReason,
	}
	scheduled := func(phase v1alpha1.Phase, activation, cleanup *metav1.Time, conditions ...metav1.Condition) v1alpha1.ScheduledMachine {
		return v1alpha1.ScheduledMachine{Status: v1alpha1.ScheduledMachineStatus{
			Phase: phase, NextActivation: activation, NextCleanup: cleanup,
			Conditions: append(conditions, condition(v1alpha1.ScheduleActiveCondition, metav1.ConditionUnknown, reasons[phase], 0)),
		}}
	}
	const conflict = v1alpha1.TaintOwnershipConflictCondition
	NewWithT(t).Expect(read(t, scheduledMachineMetrics([]v1alpha1.ScheduledMachine{
		{},
		scheduled(v1alpha1.PhaseActive, in(23*time.Hour), in(30*time.Minute), condition(conflict, metav1.ConditionTrue, "", 5*time.Minute)),
		scheduled(v1alpha1.PhaseActive, in(48*time.Hour), in(-time.Minute), condition(conflict, metav1.ConditionTrue, "", 20*time.Minute)),
		scheduled(v1alpha1.PhaseInactive, in(2*time.Hour), in(5*time.Hour), condition(conflict, metav1.ConditionFalse, "", time.Hour)),
		scheduled(v1alpha1.PhaseInactive, in(time.Minute), nil, condition(v1alpha1.PausedCondition, metav1.ConditionTrue, "", 0)),
		scheduled(v1alpha1.PhaseDisabled, in(time.Minute), nil), scheduled(v1alpha1.PhaseTerminated, in(time.Minute), nil),
	}, nil, now))).To(Equal(map[string]float64{
		"scheduledmachines phase=Pending": 1, "scheduledmachines phase=Active": 2, "scheduledmachines phase=Inactive": 2,
		"scheduledmachines phase=Disabled": 1, "scheduledmachines phase=Terminated": 1,
		"taint_conflicts": 2, "longest_taint_conflict_seconds": 1200,
		"next_edge_timestamp_seconds edge=activation": float64(now.Add(2 * time.Hour).Unix()),
		"next_edge_timestamp_seconds edge=cleanup":    float64(now.Add(-time.Minute).Unix()),
		"upcoming_edges edge=activation within=24h":   2,
		"upcoming_edges edge=cleanup within=1h":       2, "upcoming_edges edge=cleanup within=24h": 3,
	}))
}

func TestInstallationMetrics(t *testing.T) {
	installation := func(is metav1.ConditionStatus, reason string, ago time.Duration, more ...metav1.Condition) v1alpha1.AetherInstallation {
		return v1alpha1.AetherInstallation{Status: v1alpha1.AetherInstallationStatus{
			Conditions: append(more, condition(v1alpha1.ReadyCondition, is, reason, ago)),
		}}
	}
	made := v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{CreationTimestamp: *in(-time.Second)}}
	asleep := installation(metav1.ConditionUnknown, v1alpha1.StartingReason, 10*time.Hour)
	asleep.Status.Agents.Desired = new(int32(0))
	NewWithT(t).Expect(read(t, installationMetrics([]v1alpha1.AetherInstallation{
		made,
		asleep,
		installation(metav1.ConditionTrue, v1alpha1.RunningReason, 24*time.Hour),
		installation(metav1.ConditionFalse, v1alpha1.StartingReason, time.Minute),
		installation(metav1.ConditionFalse, v1alpha1.ApplyFailedReason, time.Hour, condition(v1alpha1.PausedCondition, metav1.ConditionTrue, "", 0)),
		installation(metav1.ConditionUnknown, v1alpha1.ClusterUnreachableReason, 2*time.Hour),
	}, now))).To(Equal(map[string]float64{
		"aether_installations state=Running": 1, "aether_installations state=Starting": 3, "aether_installations state=ApplyFailed": 1,
		"aether_installations state=ClusterUnreachable": 1, "aether_longest_unready_seconds": 60,
	}))
}
