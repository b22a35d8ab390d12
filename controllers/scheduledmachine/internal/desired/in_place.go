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

package desired

import (
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// UpdatedMachine returns a copy of the Machine with all in-place changes applied. Labels and annotations
// set by Cluster API or other clients are preserved: a key is only removed if managedFields shows that
// this controller set it.
func UpdatedMachine(s state.Snapshot) *clusterv1.Machine {
	sm := s.ScheduledMachine
	m := s.Machine.DeepCopy()
	owned := ownedFields(m)

	// Users can extend a drain or cut it short. It continues while the schedule is disabled or missing.
	isDeletingWithValidSpec := state.IsDeleting(m) && len(s.SpecErrors) == 0
	if s.Want != schedule.Keep || isDeletingWithValidSpec {
		m.Spec.Deletion = s.Timeouts().SetOn(m.Spec.Deletion)
	}
	if state.IsDeleting(m) {
		unblockDeletion(s, m, owned)
		return m
	}

	if !state.IsDeleting(sm) && !s.IsReclaimed() {
		shutdown.UndoSkips(&m.ObjectMeta, v1alpha1.EmergencyReclaimEvent) // The reclaim ended before the deletion started.
	}
	if s.CurrentDrain().Started.IsZero() { // The drain was cancelled.
		markIfKept(s, m)
		shutdown.Drain{}.SetOn(&m.ObjectMeta)
	}
	if s.CurrentDrain().Started.IsZero() || s.IsOrphaning() {
		shutdown.UndoSkips(&m.ObjectMeta, shutdown.AfterOwnDrain)
	}
	if s.Want == schedule.Gone || s.Cluster == nil {
		return m
	}

	if !metav1.IsControlledBy(m, sm) {
		// Adopt the Machine. Other controllers find its ScheduledMachine through the controller reference.
		m.OwnerReferences = util.EnsureOwnerRef(m.OwnerReferences, *metav1.NewControllerRef(sm, state.ScheduledMachineKind))
	}
	hasGracePeriodEnded := s.Want == schedule.Off && !s.Now.Before(s.GracePeriodEnd())
	if !hasGracePeriodEnded && !state.IsForegroundDeletion(s.Cluster) {
		m.OwnerReferences = util.EnsureOwnerRef(m.OwnerReferences, capi.ClusterOwner(s.Cluster))
	}

	followsSchedule := s.Want == schedule.On || s.Want == schedule.Off
	if !followsSchedule || len(s.SpecErrors) > 0 {
		return m
	}

	copied := templates.RecordedOn(m) // A change in the pool applies to the next Machine.
	m.Labels = mergeOwned(m.Labels, util.MergeMap(Labels(sm, nil), copied.Labels), keysUnder(owned, "metadata", "labels"))
	m.Spec.Taints = copied.WithValues(m.Spec.Taints, sm.Spec.NodeTaints)
	m.Annotations = mergeOwned(m.Annotations, machineTemplate(sm).Annotations, templateAnnotationKeys(owned))

	ownedSpec := keysUnder(owned, "spec") // Keep a value that another client set, unless the spec has one too.
	if len(sm.Spec.ReadinessGates) > 0 || slices.Contains(ownedSpec, "readinessGates") {
		m.Spec.ReadinessGates = readinessGates(sm.Spec)
	}
	if sm.Spec.MinReadySeconds != nil || slices.Contains(ownedSpec, "minReadySeconds") {
		m.Spec.MinReadySeconds = sm.Spec.MinReadySeconds
	}
	if state.LacksRequiredVersion(m) {
		m.Spec.Version = s.Creation.Version // Without a version, the bootstrap provider would wait forever.
	}
	return m
}

// markIfKept records that a window cancels a drain that the status has reported as overdue.
func markIfKept(s state.Snapshot, m *clusterv1.Machine) {
	sm := s.ScheduledMachine
	wasOverdue := shutdown.StageOf(s.Machine) == shutdown.Draining && outcome.IsOverdue(sm.Status.Outcome, v1alpha1.HostNotDeletedReason)
	if wasOverdue && s.IsScheduledToRun() {
		shutdown.MarkKept(&m.ObjectMeta, s.Machine, conditions.GetMessage(sm, v1alpha1.MachineReadyCondition))
	}
}

// unblockDeletion updates the annotations of a terminating Machine. It removes the deletion hooks that have left
// spec.machineTemplate, and adds none, because that would restore hooks that have already finished.
func unblockDeletion(s state.Snapshot, m *clusterv1.Machine, owned *fieldpath.Set) {
	for _, key := range templateAnnotationKeys(owned) {
		_, isWanted := machineTemplate(s.ScheduledMachine).Annotations[key]
		hasLeftSpec := !isWanted && key != v1alpha1.BoundPassedAnnotation
		if hasLeftSpec && s.Want != schedule.Keep {
			delete(m.Annotations, key)
		}
	}

	// A changed annotation makes Cluster API reconcile the Machine, and notice the timeout.
	deletion := state.DeletionProgressOf(m)
	hasTimedOut := !deletion.WakeAt.IsZero() && !deletion.WakeAt.After(s.RealNow)
	if hasTimedOut {
		metav1.SetMetaDataAnnotation(&m.ObjectMeta, v1alpha1.BoundPassedAnnotation, deletion.Reason)
	}
}

// ShutdownAnnotations returns the Machine's annotations with the start of the grace period set or removed. The
// start stays after the grace period, so that a deletion that has to wait does not start another one.
func ShutdownAnnotations(s state.Snapshot) map[string]string {
	updated := &metav1.ObjectMeta{Annotations: maps.Clone(s.Machine.Annotations)}
	switch {
	case state.IsDeleting(s.Machine): // Its shutdown can no longer be started or cancelled.
	case s.Want == schedule.Off:
		since, _ := s.ShutdownSince()
		shutdown.Start{Time: since}.SetOn(updated)
		if s.AwaitsShutdownRecord() {
			shutdown.Drain{}.SetOn(updated) // The drain of an earlier shutdown must not count for this one.
		}
	case s.IsScheduledToRun() || s.Reason == v1alpha1.DisabledReason:
		shutdown.Start{}.SetOn(updated) // The next shutdown starts a new grace period.
	case s.Want == schedule.Keep && s.ScheduledMachine.Spec.ShutdownWhenIdle:
		shutdown.Start{}.SetOn(updated) // No deletion is planned, so the Node must accept Pods again.
	}
	return updated.Annotations
}

// ChangesShutdownAnnotations reports whether a Machine exists, and its annotations differ from [ShutdownAnnotations].
func ChangesShutdownAnnotations(s state.Snapshot) bool {
	return s.Machine != nil && !maps.Equal(ShutdownAnnotations(s), s.Machine.Annotations)
}

// mergeOwned returns current merged with desired. Keys that are in owned but no longer in desired are
// removed.
func mergeOwned(current, desired map[string]string, owned []string) map[string]string {
	kept := maps.Clone(current)
	for _, key := range owned {
		delete(kept, key)
	}
	return util.MergeMap(desired, kept)
}

// stateAnnotations are the annotations of a Machine that do not come from spec.machineTemplate.
var stateAnnotations = []string{
	v1alpha1.ShutdownSinceAnnotation, shutdown.DrainStartAnnotation, shutdown.DrainEndAnnotation, shutdown.DrainStopAnnotation, shutdown.KeptAnnotation,
	v1alpha1.SourceHashAnnotation, inputs.EarlyStartAnnotation, v1alpha1.FromPoolAnnotation, v1alpha1.InitialTaintsAnnotation,
}

// templateAnnotationKeys returns the keys of the annotations that this controller set and that must be removed
// unless spec.machineTemplate contains them.
func templateAnnotationKeys(owned *fieldpath.Set) []string {
	return slices.DeleteFunc(keysUnder(owned, "metadata", "annotations"), func(key string) bool { return slices.Contains(stateAnnotations, key) })
}

// ownedFields returns the fields of a Machine that this controller's field manager set.
func ownedFields(machine *clusterv1.Machine) *fieldpath.Set {
	owned := &fieldpath.Set{}
	for _, entry := range machine.ManagedFields {
		if entry.Manager == v1alpha1.FieldManager && entry.Subresource == "" {
			owned = owned.Union(fields.Of(entry.FieldsV1))
		}
	}
	return owned
}

// keysUnder returns the keys of the set that are directly under a path, such as "metadata", "labels".
func keysUnder(set *fieldpath.Set, path ...string) (keys []string) {
	for _, name := range path {
		set = set.WithPrefix(fieldpath.FieldNameElement(name))
	}
	set.Iterate(func(p fieldpath.Path) {
		if p[0].FieldName != nil {
			keys = append(keys, *p[0].FieldName)
		}
	})
	return keys
}
