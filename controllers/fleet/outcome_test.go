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
	dto "github.com/prometheus/client_model/go"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
)

// objectsWithOutcomes returns one object for each way of following or missing a schedule.
func objectsWithOutcomes() []scheduledObject {
	machine := func(name, reason string, seen outcome.Observation, nextChange time.Duration, more ...metav1.Condition) v1alpha1.ScheduledMachine {
		return v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: name}, Status: v1alpha1.ScheduledMachineStatus{
			Outcome: outcome.Measure(nil, seen, now), NextChange: in(nextChange), MachineRef: &v1alpha1.ObjectReference{},
			Conditions: append(more, condition(v1alpha1.ScheduleActiveCondition, metav1.ConditionTrue, reason, 0)),
		}}
	}
	const open = v1alpha1.InWindowReason
	ready, hourAgo := outcome.Observation{WantedNodes: 1, ReadyNodes: 1}, now.Add(-time.Hour)
	paused := condition(v1alpha1.PausedCondition, metav1.ConditionTrue, "", 2*time.Hour)
	killed := machine("killed", open, ready, time.Hour, paused)
	killed.Spec.KillSwitch = true
	pool := v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "office", UID: "office"}}
	pool.Status.Outcome = outcome.Measure(nil, outcome.Observation{WantedNodes: 5, ReadyNodes: 3, MissingSince: hourAgo}, now)
	return scheduledObjects([]v1alpha1.ScheduledMachine{
		{},
		machine("ready", open, ready, time.Hour),
		machine("starting", open, outcome.Observation{WantedNodes: 1}, time.Hour),
		machine("early", v1alpha1.StartingEarlyReason, outcome.Observation{WantedNodes: 1}, time.Hour),
		machine("stuck", open, outcome.Observation{WantedNodes: 1, UnwantedHosts: 1, UnwantedSince: hourAgo}, time.Hour),
		machine("briefly-late", open, ready, -time.Minute, paused),
		machine("late", open, ready, -time.Hour, paused),
		killed,
	}, []v1alpha1.ScheduledPool{pool})
}

func TestOutcomeMetricsNameOnlyOverdueObjects(t *testing.T) {
	NewWithT(t).Expect(read(t, outcomeMetrics(objectsWithOutcomes(), now))).To(Equal(map[string]float64{
		"overdue_seconds kind=ScheduledMachine name=stuck object_namespace=team reason=HostNotDeleted": 3600,
		"overdue_seconds kind=ScheduledMachine name=late object_namespace=team reason=Paused":          3600,
		"overdue_seconds kind=ScheduledMachine name=killed object_namespace=team reason=Paused":        7200,
		"overdue_seconds kind=ScheduledPool name=office object_namespace=team reason=NodeMissing":      3600,
	}))
}

func TestWantedNodeTimeExcludesEarlyStartsAndPauses(t *testing.T) {
	g := NewWithT(t)
	wantedNodeSeconds.Reset()
	machine := diagnosis.Hosts{Subject: diagnosis.Subject{Kind: machineKind}}
	withVariable := diagnosis.Hosts{Subject: diagnosis.Subject{Kind: "MachineDeployment"}}
	selected := diagnosis.Hosts{Subject: withVariable.Subject, Schedules: []*v1alpha1.ScheduledPool{{}}}
	addWantedNodeTime([]*usage{
		{Hosts: machine, demand: &demand{wanted: 1, due: 1}, ready: 1},
		{Hosts: machine, demand: &demand{wanted: 1, due: 1}},
		{Hosts: machine, demand: &demand{wanted: 1, due: 1}, cordoned: 1},
		{Hosts: machine, demand: &demand{wanted: 1}},
		{Hosts: machine, demand: &demand{wanted: 1, due: 1}, paused: true},
		{Hosts: selected, demand: &demand{wanted: 2}, ready: 1},
		{Hosts: selected, demand: &demand{wanted: 2, due: 2}, ready: 1, cordoned: 1},
		{Hosts: selected, demand: &demand{wanted: 1, due: 1}, ready: 4},
		{Hosts: withVariable, demand: &demand{wanted: 7, due: 7}},
	}, time.Second)
	for labels, seconds := range map[[2]string]float64{{machineKind, "ready"}: 1, {machineKind, "missing"}: 2, {poolKind, "ready"}: 2, {poolKind, "missing"}: 1} {
		written := &dto.Metric{}
		g.Expect(wantedNodeSeconds.WithLabelValues(labels[:]...).Write(written)).To(Succeed())
		g.Expect(written.GetCounter().GetValue()).To(Equal(seconds), "%s", labels)
	}
}

func TestWantedNodeTimeCountsHugeSizesAndIgnoresNegativeOnes(t *testing.T) {
	g := NewWithT(t)
	wantedNodeSeconds.Reset()
	selected := diagnosis.Hosts{Schedules: []*v1alpha1.ScheduledPool{{}}}
	huge := &usage{Hosts: selected, demand: &demand{due: 2e9}}
	addWantedNodeTime([]*usage{huge, huge, {Hosts: selected, demand: &demand{due: -1}}}, time.Second)

	written := &dto.Metric{}
	g.Expect(wantedNodeSeconds.WithLabelValues(poolKind, "missing").Write(written)).To(Succeed())
	g.Expect(written.GetCounter().GetValue()).To(Equal(4e9))
}
