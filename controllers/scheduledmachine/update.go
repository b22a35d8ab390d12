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
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// updateMachine patches the fields of the Machine that can be changed in place.
func (r *Reconciler) updateMachine(ctx context.Context, o observed) (observed, error) {
	desired, patch := o.desiredMachine(), client.MergeFrom(o.machine)
	adopted := !metav1.IsControlledBy(o.machine, o.sm) && metav1.IsControlledBy(desired, o.sm)
	if !equality.Semantic.DeepEqual(o.machine.OwnerReferences, desired.OwnerReferences) {
		// A merge patch replaces the whole list of owner references. Use an optimistic lock so that the patch
		// cannot remove an owner that is not in the cache yet.
		patch = client.MergeFromWithOptions(o.machine, client.MergeFromWithOptimisticLock{})
	}
	if err := r.Client.Patch(ctx, desired, patch, client.FieldOwner(v1alpha1.FieldManager)); err != nil {
		if status.IsStaleWrite(err) {
			o.failed.add(actionUpdateMachine)
			return o, nil // The watch event for the concurrent change triggers another reconcile.
		}
		return o, fmt.Errorf("updating Machine %s in place: %w", desired.Name, err)
	}
	ctrl.LoggerFrom(ctx).Info("Updated Machine in place", "Machine", desired.Name)
	if adopted {
		r.Recorder.Eventf(o.sm, corev1.EventTypeNormal, v1alpha1.MachineTakenBackEvent,
			"Adopted Machine %s, which had lost its owner reference, for example during a restore from backup", desired.Name)
	}
	o.machine = desired
	return o, nil
}

// desiredMachine returns a copy of the Machine with all in-place changes applied. Labels and annotations
// set by Cluster API or other clients are preserved: a key is only removed if managedFields shows that
// this controller set it.
func (o observed) desiredMachine() *clusterv1.Machine {
	m := o.machine.DeepCopy()
	labels, annotations := templateMetadata(o.sm.Spec)
	owned := ownedFields(m)
	if o.want != schedule.Keep {
		// Timeouts are also updated on a terminating Machine, so that users can cut a stuck drain short.
		m.Spec.Deletion = shutdown.WithTimeouts(m.Spec.Deletion, o.sm.Spec)
	}
	if o.want != schedule.Keep && isDeleting(m) {
		// Removing a deletion hook annotation from machineTemplate also unblocks a terminating Machine. No
		// annotations are added, because that would restore hooks that have already finished.
		for _, key := range templateAnnotationKeys(owned) {
			if _, wanted := annotations[key]; !wanted && key != v1alpha1.BoundPassedAnnotation {
				delete(m.Annotations, key)
			}
		}
	}
	if stage := deletionStageOf(m); isDeleting(m) && !stage.wakeAt.IsZero() && !stage.wakeAt.After(o.realNow) {
		metav1.SetMetaDataAnnotation(&m.ObjectMeta, v1alpha1.BoundPassedAnnotation, stage.reason)
	}
	if !isDeleting(m) && !isDeleting(o.sm) && !schedule.Reclaimed(o.inputs.Override, o.now) {
		shutdown.UndoSkips(&m.ObjectMeta, v1alpha1.EmergencyReclaimEvent) // The reclaim ended before the deletion started.
	}
	if !isDeleting(m) && o.currentDrain().Started.IsZero() {
		shutdown.Drain{}.SetOn(&m.ObjectMeta) // The drain was cancelled.
	}
	if isDeleting(m) || o.want == schedule.Gone || o.cluster == nil {
		return m
	}
	if !metav1.IsControlledBy(m, o.sm) {
		// Adopt the Machine. Other controllers find its ScheduledMachine through the controller reference.
		m.OwnerReferences = util.EnsureOwnerRef(m.OwnerReferences, *metav1.NewControllerRef(o.sm, scheduledMachineKind))
	}
	if due := o.want == schedule.Off && !o.now.Before(o.gracePeriodEnd()); !due && !isForegroundDeletion(o.cluster) {
		m.OwnerReferences = util.EnsureOwnerRef(m.OwnerReferences, providers.ClusterOwner(o.cluster))
	}
	if o.want != schedule.On && o.want != schedule.Off || len(o.specErrors) > 0 {
		return m
	}
	m.Labels = mergeOwned(m.Labels, withManagedLabels(o.sm, labels), keysUnder(owned, "metadata", "labels"))
	m.Annotations = mergeOwned(m.Annotations, annotations, templateAnnotationKeys(owned))
	ownedSpec := keysUnder(owned, "spec") // Keep a value that another client set, unless the spec has one too.
	if len(o.sm.Spec.ReadinessGates) > 0 || slices.Contains(ownedSpec, "readinessGates") {
		m.Spec.ReadinessGates = readinessGates(o.sm.Spec)
	}
	if o.sm.Spec.MinReadySeconds != nil || slices.Contains(ownedSpec, "minReadySeconds") {
		m.Spec.MinReadySeconds = o.sm.Spec.MinReadySeconds
	}
	if lacksRequiredVersion(m) {
		m.Spec.Version = o.version // Without a version, the bootstrap provider would wait forever.
	}
	return m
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

// templateAnnotationKeys returns the keys of the annotations that this controller set and that must be removed
// unless spec.machineTemplate contains them.
func templateAnnotationKeys(owned *fieldpath.Set) []string {
	state := []string{
		v1alpha1.ShutdownSinceAnnotation, shutdown.DrainStartAnnotation, shutdown.DrainEndAnnotation, v1alpha1.SourceHashAnnotation, inputs.EarlyStartAnnotation,
	}
	return slices.DeleteFunc(keysUnder(owned, "metadata", "annotations"), func(key string) bool { return slices.Contains(state, key) })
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
