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

package decide

import (
	"cmp"
	"strings"

	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// LossOfShutdown returns the loss of a shutdown that Cluster API has performed: Pods or volumes outlasted a timeout of
// more than one second. deletion describes the Machine when the deletion of its host began. If it is nil, only the
// DrainBlocked condition can show a loss, for a Machine that disappeared while the manager was down.
func LossOfShutdown(s state.Snapshot, deletion *handover.HostDeletion) shutdown.Loss {
	if deletion == nil {
		return lossOfUnseenShutdown(s)
	}

	remains := deletion.Remains
	blockingPods := conditions.GetMessage(s.ScheduledMachine, v1alpha1.DrainBlockedCondition)
	switch {
	case !remains.Volumes: // The last report can be about volumes that have detached since.
		remains.Report = cmp.Or(blockingPods, remains.Report)
	case remains.Pods: // Both remain. The volumes come first, because a long report is cut.
		remains.Report = strings.TrimSpace(remains.Report + "\n" + blockingPods)
	}
	// With an empty policy, the Machine's own timeouts apply.
	return shutdown.LossOf(shutdown.Policy{}.TimeoutsOf(deletion.Machine), deletion.Machine, remains, deletion.Running)
}

// lossOfUnseenShutdown returns a loss if the status shows a blocked drain whose Machine has since disappeared or been
// replaced, and whose timeout has passed. A drain from before a pause, or with a timeout of one second, does not count.
func lossOfUnseenShutdown(s state.Snapshot) shutdown.Loss {
	sm := s.ScheduledMachine
	// DrainBlocked alone does not prove a deletion, because a manager of an earlier release does not remove it.
	wasDeleting := sm.Status.Outcome != nil && sm.Status.Outcome.UnwantedHosts != nil
	isGone := s.Machine == nil || !state.IsDeleting(s.Machine)
	if !wasDeleting || !isGone {
		return shutdown.Loss{}
	}

	timedOutAt, message := handover.UnseenTimeout(sm, nil, s.Timeouts().Pods, s.RealNow)
	if timedOutAt.IsZero() {
		return shutdown.Loss{}
	}
	return shutdown.NewLoss(timedOutAt, message, v1alpha1.DrainTimedOutReason)
}
