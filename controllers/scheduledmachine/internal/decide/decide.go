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

// Package decide chooses the next step of a reconcile from a snapshot and the attempts so far. It makes all decisions
// about creating, updating and deleting the Machine, and has no client.
package decide

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cluster-api/util/collections"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/desired"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/preflight"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// Next returns the next step.
func Next(s state.Snapshot, done Attempts) Step {
	next := forMachine(s, done)
	// The shutdown is recorded last, and even if another action has failed. Otherwise each retry of that action
	// would restart the grace period.
	hasNothingLeftToTry := next.Action == None || done.Tried[next.Action]
	if hasNothingLeftToTry && hasUnrecordedShutdown(s) {
		next.Action = RecordShutdown
	}
	return next
}

// IsDeletionDue reports whether a running Machine should be deleted now, or at most has to be drained first.
func IsDeletionDue(s state.Snapshot) bool { return forRunning(s, Attempts{}).Action == DeleteMachine }

func hasUnrecordedShutdown(s state.Snapshot) bool {
	if state.IsDeleting(s.ScheduledMachine) {
		return false
	}

	isOnlyOnScheduledMachine := shutdown.StartOf(s.ScheduledMachine, s.Machine).Legacy
	return isOnlyOnScheduledMachine || desired.ChangesShutdownAnnotations(s)
}

// forMachine returns the next step for the state of the Machine. Before a deletion, the Machine gets its current hooks
// and timeouts, and its drain. A Machine that stays is kept up to date.
func forMachine(s state.Snapshot, done Attempts) Step {
	sm := s.ScheduledMachine
	var next Step
	switch {
	case state.IsDeleting(sm) && !slices.Contains(sm.Finalizers, v1alpha1.ScheduledMachineFinalizer):
		return Step{} // The Machine was deleted or orphaned, and only other controllers' finalizers remain.
	case s.IsOrphaning():
		return forOrphaning(s)
	case s.KeepsRestoredHost():
		// A backup has restored a host without its Machine, and no Machine is due to adopt it. The step only reports the
		// host, because deleting it would skip the drain.
		return keepRestoredHost(s)
	case s.Machine == nil && s.Want == schedule.Keep:
		return Step{}
	case s.Machine == nil:
		return forAbsent(s, done)
	case state.IsDeleting(s.Machine):
		next = forDeleting(s)
	default:
		next = forRunning(s, done)
	}

	if next.Action == DeleteMachine && needsUpdateBeforeDeletion(s, done) {
		next.Action = UpdateMachine
		return next
	}
	if next.Action == DeleteMachine && s.Node.NeedsDrain {
		next = drainFirst(s, done, next)
	}

	stays := next.Action == None || done.Failed[DeleteMachine]
	if stays && needsUpdate(s) {
		next.Action = UpdateMachine
	}
	return next
}

// needsUpdate reports whether the Machine differs from the desired one. It skips the status, which is large and the same.
func needsUpdate(s state.Snapshot) bool {
	updated := desired.UpdatedMachine(s)
	hasSameKeys := maps.Equal(updated.Labels, s.Machine.Labels) && maps.Equal(updated.Annotations, s.Machine.Annotations)
	hasSameOwners := equality.Semantic.DeepEqual(updated.OwnerReferences, s.Machine.OwnerReferences)
	return !hasSameKeys || !hasSameOwners || !equality.Semantic.DeepEqual(&updated.Spec, &s.Machine.Spec)
}

// needsUpdateBeforeDeletion reports whether the Machine still lacks hooks or timeouts that protect its Pods. If the
// update fails, only a scheduled shutdown waits for it.
func needsUpdateBeforeDeletion(s state.Snapshot, done Attempts) bool {
	waitsForFailedUpdate := s.Want == schedule.Off && done.Failed[UpdateMachine]
	if done.Tried[UpdateMachine] && !waitsForFailedUpdate {
		return false
	}

	updated := desired.UpdatedMachine(s)
	return !maps.Equal(updated.Annotations, s.Machine.Annotations) || !equality.Semantic.DeepEqual(updated.Spec.Deletion, s.Machine.Spec.Deletion)
}

// forRunning returns the next step if the Machine exists and is not being deleted. A replacement or a scheduled deletion
// is deferred while the provider could not finish it, as when k0smotron lacks an SSH key.
func forRunning(s state.Snapshot, done Attempts) Step {
	switch s.Want {
	case schedule.Keep:
		return Step{}
	case schedule.Gone:
		if s.Cluster == nil && s.Reason == v1alpha1.KillSwitchReason {
			// A restore can create the Cluster last. Until then, the Node cannot be drained, and Cluster API deletes no host.
			return WaitFor(v1alpha1.ClusterNotFoundReason, "Machine %s cannot be drained, because Cluster %s does not exist: restore it", s.Machine.Name, s.ScheduledMachine.Spec.ClusterName)
		}
		return deleteOrDefer(s, s.Message)
	case schedule.WithCluster:
		// A foreground deletion only removes the Cluster from the Machine's two owners, and leaves the Machine.
		if state.IsForegroundDeletion(s.Cluster) {
			return deleteOrDefer(s, s.Message)
		}
		return WaitFor(v1alpha1.MachineDeletingReason, "Waiting for Cluster API to delete Machine %s together with Cluster %s", s.Machine.Name, s.Cluster.Name)
	case schedule.Off:
		return forClosedWindow(s)
	}

	// The Machine is wanted. Replace it if it cannot work, and otherwise complete its bootstrap and infrastructure objects.
	terminating := slices.IndexFunc(s.Children.All(), func(obj *unstructured.Unstructured) bool { return obj != nil && state.IsDeleting(obj) })
	switch {
	case collections.IsUnhealthyAndOwnerRemediated(s.Machine):
		return deleteOrDefer(s, "a MachineHealthCheck found it unhealthy, so it will be replaced")
	case s.ReadErr != nil:
		return Step{Err: s.ReadErr}
	case s.NameConflict != nil:
		return Step{Problem: state.NameTaken(s.NameConflict)}
	case s.IsMissing(s.Sources.Infrastructure) && s.Machine.Spec.ProviderID != "":
		// This happens if clusterctl moved the Machine while it was being deleted, because a move does not
		// preserve the deletion timestamp.
		return deleteOrDefer(s, "its infrastructure object no longer exists")
	case IsOutdatedAndUnprovisioned(s) && !s.Host.IsBooting:
		return deleteOrDefer(s, describeChange(s)+" changed before it had a host, so it will be replaced")
	case terminating >= 0:
		return waitForDeletion(s.Children.All()[terminating])
	case slices.ContainsFunc(s.Sources.All(), s.IsMissing):
		return createOrWaitForHost(s, done)
	default:
		return Step{}
	}
}

// IsOutdatedAndUnprovisioned reports whether the Machine shows no host, and the next one would differ, usually to correct
// that failure. Such a Machine is replaced unless its host is booting.
func IsOutdatedAndUnprovisioned(s state.Snapshot) bool {
	if !state.NeverHadHost(s.Machine) {
		return false
	}
	return hasAcceptedSpecOrVersionChange(s) || s.Templates.HasCorrection
}

// hasAcceptedSpecOrVersionChange reports whether the spec, the pool or the version has changed. It is false until the preflight check
// has run for the new spec and the new values of the pool, and if that check fails.
func hasAcceptedSpecOrVersionChange(s state.Snapshot) bool {
	valid := preflight.Current(s.ScheduledMachine)
	isAccepted := valid != nil && valid.Status != metav1.ConditionFalse
	isPoolAccepted := s.ScheduledMachine.Spec.TemplatesFrom == nil || s.Templates.IsPoolAccepted
	if !isAccepted || !isPoolAccepted {
		return false
	}
	return desired.IsOutdated(s) || missedUpgrade(s)
}

// missedUpgrade reports whether the control plane has moved to a later minor version than the Machine has. A patch
// version does not count, because a webhook that pins it would cause endless replacements.
func missedUpgrade(s state.Snapshot) bool {
	return desired.IsBehindControlPlane(s, s.Creation.Version) && !preflight.IsSameMinor(s.Machine.Spec.Version, s.Creation.Version)
}

// describeChange names what has changed for a Machine that [IsOutdatedAndUnprovisioned], to explain its replacement.
func describeChange(s state.Snapshot) string {
	switch {
	case !hasAcceptedSpecOrVersionChange(s): // The only other cause is a template that was edited in place.
		return "its template"
	case missedUpgrade(s):
		return "the control plane's version"
	case s.ScheduledMachine.Spec.TemplatesFrom != nil:
		return "the spec or its pool"
	default:
		return "the spec"
	}
}
