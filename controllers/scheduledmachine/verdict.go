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

package scheduledmachine

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// describeSchedule sets the next size, the override, and the condition about exceptions that run out.
func (s *statusBuilder) describeSchedule() {
	st := &s.sm.Status
	inEffect := schedule.IsScheduleReason(s.reason)
	switch {
	case !inEffect, st.NextChange == nil:
		st.NextSize = ""
	case st.NextChange.Equal(st.NextActivation):
		st.NextSize = "1"
	default:
		st.NextSize = "0"
	}
	st.NextSizeTime = metav1.Time{}
	if st.NextSize != "" {
		st.NextSizeTime = *st.NextChange
	}

	st.Override = nil
	if schedule.Overridden(s.reason) || s.reason == v1alpha1.ReclaimedReason {
		st.Override = schedule.ActiveOverride(s.now, s.inputs.Override, s.inputs.SharedOverride)
	}
	if st.Override != nil {
		s.scheduleRefresh(st.Override.Until.Time)
	}

	coverage, changes := s.inputs.Shared.CoverageCondition(s.now)
	s.scheduleRefresh(changes)
	if coverage == nil || !inEffect {
		conditions.Delete(s.sm, v1alpha1.ExceptionsCurrentCondition)
		return
	}
	s.setCondition(*coverage)
}
