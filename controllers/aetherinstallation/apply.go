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

package aetherinstallation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Objects are applied in these stages, and deleted in the reverse order.
const (
	stageNamespace = iota
	// stagePrerequisites holds the RBAC objects, quota and admission policies that the Pods need.
	stagePrerequisites
	stageAgents
	stageDeployments
	stageCount
)

// applyStage returns the stage in which a kind is applied, so that each object follows those that it depends on.
func applyStage(kind schema.GroupVersionKind) int {
	switch {
	case kind.Kind == "Namespace" || kind.Kind == "CustomResourceDefinition":
		return stageNamespace
	case kind == daemonSetKind:
		return stageAgents
	case kind == deploymentKind:
		return stageDeployments
	default:
		return stagePrerequisites
	}
}

// applyAndPrune applies the desired objects that are missing or differ, deletes the ApplySet members that
// are no longer desired, and updates the inventory. It skips an object whose drift correction is backing off, and
// keeps an obsolete member that is not only Aether's, such as one that Helm manages.
func (r *Reconciler) applyAndPrune(ctx context.Context, s *scope, live client.Client, inv *inventory, desired []*unstructured.Unstructured) (err error) {
	// The ApplySet parent ConfigMap must list the kinds of both the old and the new objects until pruning is done.
	// Otherwise, a crash in between could leave old objects that are never pruned.
	interim := parseParent(inv.parent)
	final := newParent()
	// If no agent has ever run, the record of the Nodes with the CNI plugin cannot have missed one.
	interim.nodeRecordComplete = interim.nodeRecordComplete || !s.mayHaveHadAgents(inv)
	final.nodeRecordComplete = interim.nodeRecordComplete

	defer func() {
		// Save the progress for the next reconcile. On a slow cluster, one reconcile cannot apply everything.
		canSaveProgress := inv.parent != nil && !errors.Is(ctx.Err(), context.Canceled)
		if err != nil && canSaveProgress {
			maps.Copy(interim.digests, final.digests)
			err = errors.Join(err, inv.applyParent(context.WithoutCancel(ctx), live, interim))
		}
	}()

	obsolete := maps.Clone(inv.members)
	for _, o := range desired {
		interim.addMember(o)
		final.addMember(o)
		delete(obsolete, memberID(o))
	}

	for stage := range stageCount {
		for _, o := range desired {
			if applyStage(o.GroupVersionKind()) != stage {
				continue
			}
			if !inv.canSkipApply(o) {
				if err := r.applyObject(ctx, s, live, inv, o); err != nil {
					return err
				}
			}

			id := memberID(o)
			final.digests[id] = appliedDigest(inv.members[id])
			if inv.deferred.Has(id) {
				// The object's drift is corrected later. Keep the old digest, so that the drift is still detected then.
				final.digests[id] = inv.recordedDigest(id)
			}
		}

		if stage == stageNamespace { // Write the ApplySet parent ConfigMap as soon as its Namespace exists.
			if err := inv.applyParent(ctx, live, interim); err != nil {
				return err
			}
			// Record the host directories before any agent writes to them, so that an uninstall can clean them all.
			if err := inv.recordCNIDirs(ctx, live, desired); err != nil {
				return err
			}
		}
	}

	if _, err := removeMembers(ctx, live, obsolete, nil, "pruned"); err != nil {
		return err
	}

	for id := range obsolete {
		delete(inv.members, id)
	}
	return inv.applyParent(ctx, live, final)
}

// applyObject applies one object, and reports the write either as a normal update or as a drift correction.
func (r *Reconciler) applyObject(ctx context.Context, s *scope, live client.Client, inv *inventory, desired *unstructured.Unstructured) error {
	applied := desired.DeepCopy()
	id := memberID(desired)
	applied.SetLabels(labels.Merge(applied.GetLabels(), labels.Set{memberLabel: applySetID}))
	if err := live.Apply(ctx, client.ApplyConfigurationFromUnstructured(applied), client.FieldOwner(v1alpha1.AetherFieldManager), client.ForceOwnership); err != nil {
		return fmt.Errorf("applying %s: %w", displayName(desired), err)
	}

	previous := inv.members[id]
	inv.members[id] = applied
	if previous != nil && previous.GetResourceVersion() == applied.GetResourceVersion() {
		return nil // The object was already correct, but the manager crashed before recording its digest.
	}

	log := ctrl.LoggerFrom(ctx, "kind", applied.GetKind(), "object", client.ObjectKeyFromObject(applied), applied.GetKind(), klog.KObj(applied))
	// The write corrects drift if the same manifest was applied before, and someone has changed or deleted the object.
	// A digest covers the manifest and the set of fields that this controller owns, so it changes if another
	// field manager edits one of those fields.
	untouched := previous != nil && inv.recordedDigest(id) == appliedDigest(previous)

	// The canary Deployment, which tests new agents, is created only after the agents are rolled out. Creating
	// it must not be reported as restoring a deleted object.
	shouldHaveExisted := s.specWasApplied() && id != canaryID
	appliedBefore := shouldHaveExisted || inv.recordedDigest(id) == appliedDigest(applied)
	if untouched || !appliedBefore {
		log.Info("Applied an object to the workload cluster")
		writesTotal.WithLabelValues("applied").Inc()
		return nil
	}

	change := detectDrift(previous, applied)
	s.state.drift.recordCorrection(previous, applied, change)
	writesTotal.WithLabelValues("corrected").Inc()
	log.Info("Corrected drift in the workload cluster", "change", change.String())
	r.Recorder.Eventf(s.installation, corev1.EventTypeNormal, v1alpha1.DriftCorrectedEvent, "%s: %s", displayName(applied), change)
	return nil
}

// specWasApplied reports whether the stored status shows the current generation as applied.
func (s *scope) specWasApplied() bool {
	applied := conditions.Get(s.original, v1alpha1.AppliedCondition)
	if s.deleting || applied == nil {
		return false
	}
	return applied.ObservedGeneration == s.installation.Generation && applied.Reason == v1alpha1.AetherAppliedReason
}

// removeMembers deletes members of the ApplySet in reverse stage order. It returns the display name of the last one
// that is deleted or terminating, for an uninstall to wait for, or "" if there is none.
// Within a stage, sorting by ID deletes RBAC permissions before the admission policies that restrict them.
// Objects that are already terminating are skipped, and those that must be kept only leave the ApplySet.
// foreignAgent may be nil. reason labels each deletion in the log and the metrics.
func removeMembers(ctx context.Context, live client.Client, objects map[string]client.Object, foreignAgent *appsv1.DaemonSet, reason string) (last string, err error) {
	stage := func(id string) int { return applyStage(objects[id].GetObjectKind().GroupVersionKind()) }
	order := func(a, b string) int { return cmp.Or(stage(b)-stage(a), strings.Compare(a, b)) }

	for _, id := range slices.SortedFunc(maps.Keys(objects), order) {
		o := objects[id]
		keep := mustKeep(o, foreignAgent)
		// The client needs the object without its wrapper, and must not modify the cache.
		if cached, ok := o.(cachedObject); ok {
			o = cached.DeepCopyObject().(client.Object)
		}

		if keep {
			if err := removeFromApplySet(ctx, live, o); err != nil {
				return "", err
			}
			continue
		}

		last = displayName(o)
		if !o.GetDeletionTimestamp().IsZero() {
			continue
		}
		if err := deleteObject(ctx, live, o, reason); err != nil {
			return "", err
		}
	}
	return last, nil
}

// deleteObject deletes an object whose kind is set, unless it has been replaced since it was read.
func deleteObject(ctx context.Context, live client.Client, o client.Object, reason string) error {
	name := displayName(o)
	kind := o.GetObjectKind().GroupVersionKind().Kind
	log := ctrl.LoggerFrom(ctx, "kind", kind, "object", client.ObjectKeyFromObject(o), kind, klog.KObj(o))
	if err := live.Delete(ctx, o, client.Preconditions{UID: new(o.GetUID())}); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("deleting %s: %w", name, err)
	}
	log.Info("Deleted an object from the workload cluster", "reason", reason)
	writesTotal.WithLabelValues(reason).Inc()
	return nil
}

// removeFromApplySet removes an object from the ApplySet without deleting it. It keeps the other applied fields, such as the
// Pod Security level of the Namespace, because the Pods of others may depend on them.
func removeFromApplySet(ctx context.Context, live client.Client, o client.Object) error {
	name := displayName(o)
	kind := o.GetObjectKind().GroupVersionKind().Kind
	patch := fmt.Appendf(nil, `{"metadata": {"labels": {%q: null}, "annotations": {%q: null}}}`, memberLabel, v1alpha1.SourceHashAnnotation)
	if err := live.Patch(ctx, o, client.RawPatch(types.MergePatchType, patch)); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("removing the label %s from %s: %w", memberLabel, name, err)
	}
	ctrl.LoggerFrom(ctx).Info("Left an object in the workload cluster, because others may use it", "kind", kind, "object", client.ObjectKeyFromObject(o), kind, klog.KObj(o))
	return nil
}
