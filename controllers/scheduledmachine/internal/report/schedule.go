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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// setScheduleFields sets the fields and conditions that depend only on the schedule.
func (b *builder) setScheduleFields() {
	st := &b.updated.Status
	st.InSchedule = ptr.To(b.Active)
	st.NextActivation = timeOrNil(b.NextActivation)
	st.NextCleanup = timeOrNil(b.NextCleanup)
	st.NextChange = timeOrNil(instants.Earliest(b.NextActivation, b.NextCleanup))
	inEffect := schedule.IsScheduleReason(b.Reason)
	switch {
	case !inEffect || st.NextChange == nil:
		st.NextSize = ""
		st.NextSizeTime = metav1.Time{}
	case st.NextChange.Equal(st.NextActivation):
		st.NextSize = "1"
		st.NextSizeTime = *st.NextChange
	default:
		st.NextSize = "0"
		st.NextSizeTime = *st.NextChange
	}

	st.Override = nil
	if schedule.Overridden(b.Reason) || b.Reason == v1alpha1.ReclaimedReason {
		st.Override = schedule.ActiveOverride(b.Now, b.Inputs.Override, b.Inputs.SharedOverride)
	}

	for _, override := range []*v1alpha1.ScheduleOverride{b.Inputs.Override, b.Inputs.SharedOverride} {
		if override != nil {
			b.scheduleRefresh(override.Spec.Until.Time) // The expiry need not be a transition.
		}
	}

	coverage, changes := b.Inputs.Shared.CoverageCondition(b.Now)
	b.scheduleRefresh(changes)
	if !inEffect {
		coverage = nil
	}

	status.SetOrDelete(b.updated, v1alpha1.ExceptionsCurrentCondition, coverage)
	status.Set(b.updated, scheduleValidCondition(b.Snapshot))
	status.Set(b.updated, scheduleActiveCondition(b.Snapshot))
}

func timeOrNil(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return ptr.To(metav1.NewTime(t.UTC()))
}

func scheduleValidCondition(s state.Snapshot) metav1.Condition {
	if len(s.SpecErrors) > 0 {
		return newCondition(v1alpha1.ScheduleValidCondition, metav1.ConditionFalse, v1alpha1.InvalidSpecReason, s.SpecErrors.ToAggregate().Error())
	}
	return newCondition(v1alpha1.ScheduleValidCondition, metav1.ConditionTrue, v1alpha1.ScheduleValidReason, "")
}

func scheduleActiveCondition(s state.Snapshot) metav1.Condition {
	active := metav1.ConditionFalse
	switch {
	case s.Want == schedule.On:
		active = metav1.ConditionTrue
	case s.Reason == v1alpha1.InvalidSpecReason:
		active = metav1.ConditionUnknown
	}
	return newCondition(v1alpha1.ScheduleActiveCondition, active, s.Reason, s.Message)
}

// missingSchedule returns a message about a referenced SharedSchedule that does not exist, or "" if all of them
// exist. While an override is in effect, the reason of ScheduleActive does not show this problem.
func missingSchedule(s state.Snapshot) string {
	switch {
	case s.Reason == v1alpha1.ScheduleNotFoundReason:
		return s.Message
	case schedule.Overridden(s.Reason):
		plan, _ := s.Inputs.Plan()
		return plan.At(s.Now).Missing
	default:
		return ""
	}
}
