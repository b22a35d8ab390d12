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

package sizing

import (
	"slices"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// WithLeadTime returns the schedule of sp with the lead time that the pool has learned from its starts, if it has any.
func (s Source) WithLeadTime(sp *v1alpha1.ScheduledPool, history []v1alpha1.MachineStart, now time.Time) Source {
	learnsFromPool := sp.Spec.StartEarly == v1alpha1.StartEarlyAuto && len(history) > 0
	if !learnsFromPool || !s.isValidAndEnabled() {
		return s
	}
	s.LearnsLeadTime = false
	s.plan = s.plan.WithEarlyStart(inputs.EarlyStart(sp.Spec.StartEarly, history))
	return s.at(now)
}

// DependsOnLeadTime reports whether an early start of the pool is running or begins within a minute. A shorter lead
// time would then remove the Machines that are starting.
func (d Decision) DependsOnLeadTime() bool {
	return slices.ContainsFunc(d.Target.Sources, func(s Source) bool {
		if s.IsActive() {
			return !s.State.Opens.IsZero()
		}
		return !s.State.Until.IsZero() && s.State.Until.Sub(d.Time()) <= time.Minute
	})
}
