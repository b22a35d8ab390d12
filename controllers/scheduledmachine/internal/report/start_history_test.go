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

package report

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestLastStarts(t *testing.T) {
	created := Noon.Add(-10 * time.Minute)
	start := func(days int, took time.Duration) v1alpha1.MachineStart {
		at := created.AddDate(0, 0, -days)
		return v1alpha1.MachineStart{Created: metav1.NewTime(at), Ready: metav1.NewTime(at.Add(took))}
	}
	before := []v1alpha1.MachineStart{start(5, time.Minute), start(4, time.Minute), start(3, time.Minute), start(2, time.Minute), start(1, time.Minute)}
	this := start(0, 4*time.Minute) // The Node was tainted a minute after the Machine became Ready.
	for _, row := range []struct {
		name   string
		change func(*state.Snapshot)
		want   []v1alpha1.MachineStart
	}{
		{"the window is open", nil, []v1alpha1.MachineStart{this}},
		{"the window has not opened", func(s *state.Snapshot) { s.Reason = v1alpha1.StartingEarlyReason }, nil},
		{"the start is already recorded", func(s *state.Snapshot) { s.ScheduledMachine.Status.LastStarts = []v1alpha1.MachineStart{this} }, []v1alpha1.MachineStart{this}},
		{"the Node is gated", func(s *state.Snapshot) {
			conditions.Set(s.ScheduledMachine, newCondition(v1alpha1.NodeGatedCondition, "True", v1alpha1.NodeHasStartupTaintReason, ""))
		}, nil},
		{"the Node left its gate before the window opened, and once more after a reboot", func(s *state.Snapshot) {
			s.ScheduledMachine.Status.NodeUsableTime, s.ScheduledMachine.Status.Outcome = &before[4].Ready, &v1alpha1.Outcome{MissingNodes: &v1alpha1.Deviation{Count: 1}}
			for _, after := range []time.Duration{7 * time.Minute, 9 * time.Minute} {
				s.RealNow = created.Add(after)
				s.ScheduledMachine.Status.NodeUsableTime = nodeUsableTime(*s)
			}
		}, []v1alpha1.MachineStart{start(0, 7*time.Minute)}},
		{"the history is full", func(s *state.Snapshot) { s.ScheduledMachine.Status.LastStarts = before }, append(before[1:], this)},
		{"startEarly is a fixed duration", func(s *state.Snapshot) { s.ScheduledMachine.Spec.StartEarly = "10m" }, nil},
		{"the Machine is not Ready", func(s *state.Snapshot) {
			conditions.Set(s.ScheduledMachine, newCondition(v1alpha1.ReadyCondition, "True", v1alpha1.MachineStartingReason, ""))
		}, nil},
		{"the schedule is disabled", func(s *state.Snapshot) { s.Want = schedule.Keep }, nil},
		{"clusterctl moved the Machine", func(s *state.Snapshot) { s.Machine.Generation = 1 }, nil},
	} {
		t.Run(row.name, func(t *testing.T) {
			s := NewSnapshot(schedule.On, Running)
			s.Reason, s.ScheduledMachine.Spec.StartEarly = v1alpha1.InWindowReason, "auto"
			s.Machine.CreationTimestamp, s.Machine.Generation = metav1.NewTime(created), 3
			s.Machine.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineReadyCondition, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(created.Add(3 * time.Minute))}}
			tainted := newCondition(v1alpha1.NodeTaintedCondition, "True", v1alpha1.TaintsAppliedReason, "")
			tainted.LastTransitionTime = this.Ready
			conditions.Set(s.ScheduledMachine, tainted)
			conditions.Set(s.ScheduledMachine, newCondition(v1alpha1.ReadyCondition, "True", v1alpha1.MachineReadyReason, ""))
			if row.change != nil {
				row.change(&s)
			}
			ready := conditions.Get(s.ScheduledMachine, v1alpha1.ReadyCondition)
			NewWithT(t).Expect(lastStarts(s, *ready, s.ScheduledMachine.Status.NodeUsableTime)).To(Equal(row.want))
		})
	}
}
