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

package aetheraddon

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
)

// fleet is a snapshot of an AetherAddon and its Clusters, taken for one reconcile.
type fleet struct {
	addon *v1alpha1.AetherAddon
	// members are the selected Clusters that this AetherAddon manages, sorted by name.
	members []*member
	// conflicts has one message for each selected Cluster that another AetherAddon manages.
	conflicts []string
	// specConflict is true if another AetherAddon manages a selected Cluster with a different Aether configuration.
	specConflict bool
	// leaving are the Clusters whose AetherInstallation should be deleted, sorted by name.
	leaving []*member
	// handovers names each Cluster that another AetherAddon is about to take over. Aether stays installed in them.
	handovers []string
	// handoverDeadline is when a deleted AetherAddon stops waiting for another AetherAddon to take over
	// its Clusters. It is zero if the AetherAddon is not waiting.
	handoverDeadline time.Time
	// selectorErr and patchErr are set if spec.clusterSelector or spec.patches is invalid.
	selectorErr, patchErr error
}

// readFleet returns a snapshot of the AetherAddon's Clusters. If the cached objects call for a write, it
// reads them again from the API server. It returns nil if the AetherAddon has been edited, paused or
// deleted since it was cached; that change triggers another reconcile.
func (r *Reconciler) readFleet(ctx context.Context, addon *v1alpha1.AetherAddon) (*fleet, error) {
	var patchErr error
	if addon.DeletionTimestamp.IsZero() { // Validate the patches before any Cluster receives them.
		_, patchErr = r.Renderer.Install(addon.Spec.AetherSpec)
	}

	f, err := r.buildFleet(ctx, r.Client, addon, patchErr)
	if err != nil || !f.hasWork() { // Removing the finalizer counts as work too.
		return f, err
	}

	// A stale cache could hide a change in progress, and the rollout would then exceed maxClusters.
	live := &v1alpha1.AetherAddon{}
	if err := r.APIReader.Get(ctx, client.ObjectKeyFromObject(addon), live); err != nil {
		return nil, client.IgnoreNotFound(err)
	}

	isOutdated := live.UID != addon.UID || live.Generation != addon.Generation
	if isOutdated || annotations.HasPaused(live) {
		return nil, nil
	}
	return r.buildFleet(ctx, r.APIReader, addon, patchErr)
}

// buildFleet sorts the Clusters of the AetherAddon's namespace into those that it manages, those that it selects but
// another AetherAddon manages, and those that it has to release.
// patchErr is the error from rendering spec.patches. If it is set, updates are suspended, but removals and
// takeovers continue.
func (r *Reconciler) buildFleet(ctx context.Context, reader client.Reader, addon *v1alpha1.AetherAddon, patchErr error) (*fleet, error) {
	var (
		installations v1alpha1.AetherInstallationList
		clusters      clusterv1.ClusterList
		addons        v1alpha1.AetherAddonList
	)
	for _, list := range []client.ObjectList{&installations, &clusters, &addons} {
		// Skipping the deep copy is safe, because the listed objects are never modified.
		if err := reader.List(ctx, list, client.InNamespace(addon.Namespace), client.UnsafeDisableDeepCopy); err != nil {
			return nil, fmt.Errorf("listing the Clusters, AetherAddons and AetherInstallations in namespace %s: %w", addon.Namespace, err)
		}
	}

	// The cache returns objects in random order. Sort them, or the status would change on every reconcile.
	slices.SortFunc(clusters.Items, func(a, b clusterv1.Cluster) int { return strings.Compare(a.Name, b.Name) })
	slices.SortFunc(installations.Items, func(a, b v1alpha1.AetherInstallation) int { return strings.Compare(a.Name, b.Name) })

	f := &fleet{addon: addon, patchErr: patchErr}
	claims := r.buildClaims(addons.Items)
	if !addon.DeletionTimestamp.IsZero() {
		// No uninstall starts before this deadline, so that the user has time to create a replacement AetherAddon.
		// It is zero once it has passed, and with deletionPolicy Orphan.
		f.handoverDeadline = r.handoverDeadline(addon)
		r.planReleaseOfAll(f, claims, installations.Items, index.ByKey(clusters.Items))
		return f, nil
	}

	selector, err := metav1.LabelSelectorAsSelector(&addon.Spec.ClusterSelector)
	if err != nil {
		f.selectorErr = err // The fleet stays empty, so no Cluster is changed or released.
		return f, nil
	}

	installed := index.ByKey(installations.Items)
	for i := range clusters.Items {
		cluster := &clusters.Items[i]
		if !cluster.DeletionTimestamp.IsZero() || !index.Ours(cluster, r.WatchFilterValue) {
			continue // A deleted Cluster's AetherInstallation is garbage collected.
		}

		installation := installed[client.ObjectKeyFromObject(cluster)]
		owner := claims.owner(cluster, installation)
		selected := selector.Matches(labels.Set(cluster.Labels))
		switch {
		case selected && owner == addon.Name:
			m := newMember(cluster, installation, v1alpha1.AetherInstallationSpec{
				ClusterName: cluster.Name,
				AddonName:   addon.Name,
				Release:     r.Release,
				AetherSpec:  *addon.Spec.AetherSpec.DeepCopy(),
			})
			if f.patchErr != nil {
				m.suspendUpdates()
			}
			f.members = append(f.members, m)
		case selected:
			f.conflicts = append(f.conflicts, claims.conflictMessage(cluster, owner))
			// The conflict affects Ready only if the specs differ. During a rename, two AetherAddons have the same spec.
			f.specConflict = f.specConflict || !claims.hasSameSpec(owner, addon)
		case installation != nil && installation.Spec.AddonName == addon.Name:
			f.planRemovalOrHandover(cluster, installation, owner)
		}
	}
	return f, nil
}

// planReleaseOfAll decides for each Cluster of a deleted AetherAddon whether Aether is removed or
// another AetherAddon takes the Cluster over. It only records the result in f.
func (r *Reconciler) planReleaseOfAll(f *fleet, claims claims, installations []v1alpha1.AetherInstallation, clusters map[client.ObjectKey]*clusterv1.Cluster) {
	for i := range installations {
		installation := &installations[i]
		if installation.Spec.AddonName != f.addon.Name {
			continue
		}

		cluster := clusters[client.ObjectKeyFromObject(installation)]
		owner := f.addon.Name // Unless a successor is found below, the AetherInstallation is to be deleted.
		switch {
		case cluster == nil: // The Cluster was deleted, and its AetherInstallation will be garbage collected.
			// The placeholder is terminating, so that the removal does not wait for a connection.
			cluster = &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: installation.Name, DeletionTimestamp: f.addon.DeletionTimestamp}}
		case cluster.DeletionTimestamp.IsZero() && index.Ours(cluster, r.WatchFilterValue):
			owner = claims.owner(cluster, installation)
		}
		f.planRemovalOrHandover(cluster, installation, owner)
	}
}

// handoverDeadline returns the time until which a deleted AetherAddon waits for another one to take over
// its Clusters. It returns the zero time if that time has passed or the deletionPolicy is Orphan.
func (r *Reconciler) handoverDeadline(addon *v1alpha1.AetherAddon) time.Time {
	until := addon.DeletionTimestamp.Add(r.HandoverTime)
	if addon.Spec.DeletionPolicy == v1alpha1.DeletionPolicyOrphan || !until.After(time.Now()) {
		return time.Time{}
	}
	return until
}

// planRemovalOrHandover marks a Cluster for the deletion of its AetherInstallation if owner is still this
// AetherAddon, which means that no other takes it over. Otherwise it marks the Cluster for handover.
func (f *fleet) planRemovalOrHandover(cluster *clusterv1.Cluster, installation *v1alpha1.AetherInstallation, owner string) {
	if owner == f.addon.Name {
		f.leaving = append(f.leaving, newLeavingMember(cluster, installation, f.addon))
	} else {
		f.handovers = append(f.handovers, fmt.Sprintf("%s (by AetherAddon %s)", cluster.Name, owner))
	}
}

// claim is an AetherAddon together with its parsed clusterSelector.
type claim struct {
	addon *v1alpha1.AetherAddon
	// selector is nil if spec.clusterSelector is invalid.
	selector labels.Selector
	// otherManager is true if the AetherAddon does not match this manager's watch filter.
	otherManager bool
}

// selects reports whether the AetherAddon would manage the Cluster if no other AetherAddon did.
func (c claim) selects(cluster *clusterv1.Cluster) bool {
	if c.otherManager || !c.addon.DeletionTimestamp.IsZero() {
		return false
	}
	return c.selector != nil && c.selector.Matches(labels.Set(cluster.Labels))
}

// keeps reports whether the AetherAddon continues to manage one of its current Clusters. It does if it
// still selects the Cluster, or if it cannot be reconciled now, for example because it is paused.
func (c claim) keeps(cluster *clusterv1.Cluster) bool { return c.isFrozen() || c.selects(cluster) }

// isFrozen reports whether the AetherAddon's Clusters must be left unchanged, because it is paused, is
// being moved, belongs to another manager or has an invalid selector.
func (c claim) isFrozen() bool {
	if c.otherManager || annotations.HasPaused(c.addon) {
		return true
	}

	_, moved := c.addon.Annotations[clusterctlv1.DeleteForMoveAnnotation]
	// A deleted AetherAddon releases all its Clusters, for which it needs no selector.
	needsValidSelector := c.selector == nil && c.addon.DeletionTimestamp.IsZero()
	return moved || needsValidSelector
}

// claims lists all AetherAddons in a namespace with their parsed selectors, oldest first.
type claims []claim

// buildClaims sorts the AetherAddons by age, because the oldest one that selects a free Cluster gets it. An invalid
// selector selects nothing, and is reported by the reconcile of its own AetherAddon.
func (r *Reconciler) buildClaims(addons []v1alpha1.AetherAddon) claims {
	all := make(claims, len(addons))
	for i := range addons {
		selector, _ := metav1.LabelSelectorAsSelector(&addons[i].Spec.ClusterSelector)
		all[i] = claim{
			addon:        &addons[i],
			selector:     selector,
			otherManager: !index.Ours(&addons[i], r.WatchFilterValue),
		}
	}
	slices.SortFunc(all, func(a, b claim) int {
		return cmp.Or(a.addon.CreationTimestamp.Compare(b.addon.CreationTimestamp.Time), strings.Compare(a.addon.Name, b.addon.Name))
	})
	return all
}

// owner returns the name of the AetherAddon that should manage the Cluster, or "" if there is none. This
// is the current owner, unless it has released the Cluster and another AetherAddon selects it. Renaming
// an AetherAddon therefore does not uninstall Aether from a Cluster that stays selected.
func (all claims) owner(cluster *clusterv1.Cluster, installation *v1alpha1.AetherInstallation) string {
	current := ""
	if installation != nil {
		current = installation.Spec.AddonName
	}

	// The owner keeps a Cluster that it selects. It keeps all its Clusters while it cannot act, for example while paused.
	isKept := slices.ContainsFunc(all, func(c claim) bool { return c.addon.Name == current && c.keeps(cluster) })
	if isKept {
		return current
	}

	for _, successor := range all {
		if successor.selects(cluster) {
			return successor.addon.Name
		}
	}
	return current // Without a successor, the current owner remains responsible for the removal.
}

// hasSameSpec reports whether the named AetherAddon configures Aether in the same way as other, ignoring
// deletionPolicy. If so, it does not matter which of the two manages a Cluster, as during a rename.
func (all claims) hasSameSpec(name string, other *v1alpha1.AetherAddon) bool {
	return slices.ContainsFunc(all, func(c claim) bool {
		spec := c.addon.Spec.AetherSpec
		spec.DeletionPolicy = other.Spec.DeletionPolicy
		return c.addon.Name == name && equality.Semantic.DeepEqual(spec, other.Spec.AetherSpec)
	})
}

// conflictMessage reports which other AetherAddon manages a selected Cluster, and how to resolve the conflict.
func (all claims) conflictMessage(cluster *clusterv1.Cluster, owner string) string {
	ownerSelects := slices.ContainsFunc(all, func(c claim) bool { return c.addon.Name == owner && c.selects(cluster) })
	if ownerSelects {
		return fmt.Sprintf("Cluster %s is already managed by AetherAddon %s; change one of the two clusterSelectors", cluster.Name, owner)
	}
	return fmt.Sprintf("Cluster %s is still managed by AetherAddon %s, which is paused, is being moved, "+
		"has an invalid clusterSelector or does not match this manager's watch filter", cluster.Name, owner)
}
