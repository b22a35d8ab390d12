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
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/preflight"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// hostPollInterval is how often a busy host is checked. Its user can be in a namespace that is not watched.
const hostPollInterval = 10 * time.Second

// forAbsent returns the next step if the ScheduledMachine has no Machine.
func forAbsent(s state.Snapshot, done Attempts) Step {
	obsolete := s.ObsoleteChildren()
	keptUntil := restoreDeadline(s, obsolete)
	switch {
	case s.Want == schedule.On && s.FromPool.Problem != nil:
		return Step{Problem: s.FromPool.Problem}
	case s.ReadErr != nil:
		return Step{Err: s.ReadErr}
	case s.Want == schedule.On && s.NameConflict != nil:
		return Step{Problem: state.NameTaken(s.NameConflict)}
	case keptUntil.After(s.Now):
		return waitForRestore(s, obsolete[0], keptUntil)
	case s.AdoptsRestoredHost():
		return createOrWaitForHost(s, done)
	case len(obsolete) > 0:
		next := waitForDeletion(obsolete[0])
		if slices.ContainsFunc(obsolete, func(obj *unstructured.Unstructured) bool { return !state.IsDeleting(obj) }) {
			next.Action = DeleteChildren
		}
		return next
	case s.Want == schedule.On && s.Creation.Leftover != "":
		// Poll, because the previous Machine's leftover objects are not watched.
		return WaitFor(v1alpha1.WaitingForPreviousReason, "Waiting for %s of the previous Machine to be deleted", s.Creation.Leftover).Until(s.Now.Add(time.Second))
	case s.Creation.VersionBlocker != nil:
		// Poll, because the control plane is not watched.
		return waitForVersion(s.Creation.VersionBlocker).Until(s.Now.Add(preflight.ControlPlaneTTL))
	case s.Want == schedule.On:
		return createOrWaitForHost(s, done)
	case state.IsDeleting(s.ScheduledMachine):
		return Step{Action: RemoveFinalizer}
	default:
		return Step{}
	}
}

// createOrWaitForHost returns the step for an object that is due.
func createOrWaitForHost(s state.Snapshot, done Attempts) Step {
	if done.BusyHost == "" {
		return Step{Action: Create}
	}
	return WaitFor(v1alpha1.WaitingForPreviousReason, "%s", done.BusyHost).Until(s.Now.Add(hostPollInterval))
}

// waitForVersion returns the step for a Machine that versionSkewPolicy Wait holds back.
func waitForVersion(blocker *status.Problem) Step {
	if blocker.Reason == v1alpha1.ControlPlaneNotStableReason {
		return WaitFor(blocker.Reason, "%s", blocker.Message)
	}
	return Step{Problem: blocker}
}

func waitForDeletion(obj *unstructured.Unstructured) Step {
	next := WaitFor(v1alpha1.WaitingForPreviousReason, "Waiting for %s %s to be deleted", obj.GetKind(), obj.GetName())
	if len(obj.GetFinalizers()) > 0 {
		next.Message += ": it has the finalizers " + strings.Join(obj.GetFinalizers(), ", ")
	}
	return next
}
