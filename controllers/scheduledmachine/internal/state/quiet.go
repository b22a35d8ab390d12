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

package state

import (
	"time"

	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// quietPeriod is how long a scheduled start or deletion reports no progress. Most hosts need no longer.
const quietPeriod = 2 * time.Minute

// QuietTimeLeft returns the rest of the quietPeriod, or zero. A start or deletion that no schedule transition has caused
// has none, because a user is probably waiting for it.
func (s Snapshot) QuietTimeLeft() time.Duration {
	isScheduled := !s.LastTransition.IsZero() && !schedule.Overridden(s.Reason)
	if s.Machine == nil || !isScheduled {
		return 0
	}

	isStopping := s.Want == schedule.Off && IsDeleting(s.Machine)
	switch {
	case s.Want == schedule.On && !IsDeleting(s.Machine):
		return max(s.LastTransition.Add(s.quietPeriodOfStart()).Sub(s.Now), 0)
	case isStopping && s.shutdownFollowsTransition():
		return max(s.Machine.DeletionTimestamp.Add(quietPeriod).Sub(s.RealNow), 0)
	}
	return 0
}

// shutdownFollowsTransition reports whether the shutdown began soon after the end of the window. It is false if an edit
// has moved that end further into the past.
func (s Snapshot) shutdownFollowsTransition() bool {
	since, _ := s.ShutdownSince()
	return since.Before(s.LastTransition.Add(quietPeriod))
}

// quietPeriodOfStart adds a second quietPeriod if the stored status already shows the last step, a Node that is not Ready.
func (s Snapshot) quietPeriodOfStart() time.Duration {
	if conditions.GetReason(s.ScheduledMachine, v1alpha1.NodeTaintedCondition) == v1alpha1.NodeNotReadyReason {
		return 2 * quietPeriod
	}
	return quietPeriod
}
