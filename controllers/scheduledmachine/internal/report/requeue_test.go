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
	"sigs.k8s.io/controller-runtime/pkg/handler"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

func TestResultRequeuesAtTheEarliestDeadline(t *testing.T) {
	for _, row := range []struct {
		name  string
		began time.Time
		at    state.Schedule
		due   time.Time // due is the requeue time of the last step.
		want  time.Duration
	}{
		{"no deadline", time.Time{}, state.Schedule{}, time.Time{}, 0},
		{"the earlier transition", time.Time{}, state.Schedule{NextActivation: Noon.Add(time.Hour), NextCleanup: Noon.Add(time.Minute)}, time.Time{}, time.Minute},
		{"the end of the grace period", time.Time{}, state.Schedule{NextActivation: Noon.Add(time.Hour)}, Noon.Add(time.Second), time.Second},
		{"a deadline that is due now", Noon, state.Schedule{NextCleanup: Noon}, time.Time{}, time.Millisecond},
		{"a deadline that passed during the reconcile", Noon.Add(-time.Second), state.Schedule{NextCleanup: Noon}, time.Time{}, 2 * time.Millisecond},
	} {
		t.Run(row.name, func(t *testing.T) {
			s := builderFor(state.Snapshot{ScheduledMachine: &v1alpha1.ScheduledMachine{}, Schedule: row.at}, decide.Step{RequeueAt: row.due}, nil)
			computed := Report{ScheduledMachine: s.updated, RequeueAt: s.nextRequeueTime()}
			NewWithT(t).Expect(computed.Result(row.began, Noon).RequeueAfter).To(Equal(row.want))
		})
	}
}

func TestDelayedStatusHasLowPriorityUnlessATransitionIsImminent(t *testing.T) {
	for untilCleanup, want := range map[time.Duration]int{time.Hour: handler.LowPriority, time.Second: defaultPriority} {
		o := NewSnapshot(schedule.On, Running)
		o.NextCleanup = Noon.Add(untilCleanup)
		NewWithT(t).Expect(Later(o, time.Second).Priority).To(HaveValue(Equal(want)))
	}
}

// The window opens at noon.
func TestStartEarlyRequeuesWhenTheWindowOpens(t *testing.T) {
	g, o := NewWithT(t), NewSnapshot(schedule.On)
	o.ScheduledMachine.Spec.Schedule = v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"12-17"}}
	o.ScheduledMachine.Spec.StartEarly = "10m"
	early := Noon.Add(-10 * time.Minute)
	o.ScheduledMachine.Status.NextActivation = timeOrNil(early)
	o = state.Evaluate(inputs.Objects{ScheduledMachine: o.ScheduledMachine, Cluster: o.Cluster}, early.Add(time.Second))
	g.Expect(o.Want).To(Equal(schedule.On))
	g.Expect(o.ActivationDue()).To(BeTemporally("==", early), "lateness counts from the early start")
	g.Expect(builderFor(o, decide.Step{}, nil).nextRequeueTime()).To(BeTemporally("==", Noon), "the status changes when the window opens")
}
