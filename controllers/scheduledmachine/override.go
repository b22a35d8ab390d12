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
	"context"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// reconcileOverride deletes the ScheduledMachine's override after it expires, unless it was modified
// concurrently. An expired override is kept during a shutdown, because it determines the start of the
// grace period. A manually created override is marked for deletion with the ScheduledMachine.
//
// The sharedschedule controller manages the override of a SharedSchedule. For that override, this function
// only requests a reconcile when it expires.
func (r *Reconciler) reconcileOverride(ctx context.Context, s *statusBuilder) error {
	if s.inputs.SharedOverride != nil {
		s.scheduleRefresh(s.inputs.SharedOverride.Spec.Until.Time)
	}
	if s.inputs.Override == nil {
		return nil
	}
	expiry := s.inputs.Override.Spec.Until.Time
	s.scheduleRefresh(expiry) // A reclaim can have no expiry time. The zero time never passes.
	shuttingDown := !s.recordedShutdown().IsZero()
	return overrides.Reconcile(ctx, r.Client, s.inputs.Override, s.sm, s.hasPassed(expiry) && !shuttingDown)
}

// missingSchedule returns a message about a referenced SharedSchedule that does not exist, or "" if all of them
// exist. While an override is in effect, the reason of ScheduleActive does not show this problem.
func (o observed) missingSchedule() string {
	switch {
	case o.reason == v1alpha1.ScheduleNotFoundReason:
		return o.message
	case schedule.Overridden(o.reason):
		plan, _ := o.inputs.Plan()
		return plan.At(o.now).Missing
	default:
		return ""
	}
}
