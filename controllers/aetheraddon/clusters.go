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
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
)

// fleet is everything that one reconcile reads, and decides from.
type fleet struct {
	addon *v1alpha1.AetherAddon
	// members are the Clusters that are selected and this AetherAddon's, by name.
	members []*member
	// taken says of each Cluster that is selected and another AetherAddon's why it is.
	conflicts []string
	// disputed: one of those has other than this AetherAddon asks for.
	specConflict bool
	// leaving are the Clusters that are to lose Aether, by name.
	leaving []*member
	// heirs says of each Cluster that is given up who takes it over: Aether stays there.
	handovers []string
	// reprieve is the time until which a deleted AetherAddon waits for an heir; zero: it is past.
	handoverDeadline time.Time
	// badSelector and badPatch are what a person has to mend.
	selectorErr, patchErr error
}

// read returns what the cache has where nothing is to be done, and else what the API server says at that
// moment. It returns nothing where the AetherAddon was edited, paused or deleted since it was cached: that is
// an event, which brings the next reconcile.
func (r *Reconciler) readFleet(ctx context.Context, addon *v1alpha1.AetherAddon) (*fleet, error) {
	var patchErr error
	if addon.DeletionTimestamp.IsZero() { // Before any Cluster is given what none can have.
		_, patchErr = aether.Install(addon.Spec.AetherSpec)
	}
	f, err := r.buildFleet(ctx, r.Client, addon, patchErr)
	if err != nil || !f.hasWork() {
		return f, err
	}
	live := &v1alpha1.AetherAddon{}
	if err := r.APIReader.Get(ctx, client.ObjectKeyFromObject(addon), live); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	if live.UID != addon.UID || live.Generation != addon.Generation || annotations.HasPaused(live) {
		return nil, nil
	}
	return r.buildFleet(ctx, r.APIReader, addon, patchErr)
}

func (r *Reconciler) buildFleet(ctx context.Context, reader client.Reader, addon *v1alpha1.AetherAddon, patchErr error) (*fleet, error) {
	var (
		installations v1alpha1.AetherInstallationList
		clusters      clusterv1.ClusterList
		addons        v1alpha1.AetherAddonList
	)
	for _, list := range []client.ObjectList{&installations, &clusters, &addons} {
		// Where they are the cache's own, nothing changes them.
		if err := reader.List(ctx, list, client.InNamespace(addon.Namespace), client.UnsafeDisableDeepCopy); err != nil {
			return nil, fmt.Errorf("reading what concerns the AetherAddon: %w", err)
		}
	}
	// Caches have no order, and a status that names them in another one each time would never rest.
	slices.SortFunc(clusters.Items, func(a, b clusterv1.Cluster) int { return strings.Compare(a.Name, b.Name) })
	slices.SortFunc(installations.Items, func(a, b v1alpha1.AetherInstallation) int { return strings.Compare(a.Name, b.Name) })
	f, claims := &fleet{addon: addon, patchErr: patchErr}, r.buildClaims(addons.Items)
	if !addon.DeletionTimestamp.IsZero() {
		f.handoverDeadline = r.handoverDeadline(addon)
		r.releaseAllClusters(f, claims, installations.Items, byName(clusters.Items))
		return f, nil
	}
	selector, err := metav1.LabelSelectorAsSelector(&addon.Spec.ClusterSelector)
	if err != nil {
		f.selectorErr = err
		return f, nil
	}
	installed := byName(installations.Items)
	for i := range clusters.Items {
		cluster := &clusters.Items[i]
		if !cluster.DeletionTimestamp.IsZero() || !index.Ours(cluster, r.WatchFilterValue) {
			continue // The AetherInstallation of a Cluster that is deleted goes with it.
		}
		installation := installed[cluster.Name]
		owner := claims.owner(cluster, installation)
		selected := selector.Matches(labels.Set(cluster.Labels))
		switch {
		case selected && owner == addon.Name:
			m := newMember(cluster, installation, v1alpha1.AetherInstallationSpec{
				ClusterName: cluster.Name, AddonName: addon.Name, Release: r.Release, AetherSpec: *addon.Spec.AetherSpec.DeepCopy(),
			})
			if f.patchErr != nil {
				m.suspendUpdates()
			}
			f.members = append(f.members, m)
		case selected:
			f.conflicts = append(f.conflicts, claims.conflictMessage(cluster, owner))
			f.specConflict = f.specConflict || !claims.hasSameSpec(owner, addon)
		case installation != nil && installation.Spec.AddonName == addon.Name:
			f.releaseCluster(cluster, installation, owner)
		}
	}
	return f, nil
}

// leaveAll gives up every Cluster of a deleted AetherAddon.
func (r *Reconciler) releaseAllClusters(f *fleet, claims claims, installations []v1alpha1.AetherInstallation, clusters map[string]*clusterv1.Cluster) {
	for i := range installations {
		installation := &installations[i]
		if installation.Spec.AddonName != f.addon.Name {
			continue
		}
		cluster, owner := clusters[installation.Name], f.addon.Name
		switch {
		case cluster == nil: // It is gone, and the AetherInstallation about to be.
			cluster = &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: installation.Name, DeletionTimestamp: f.addon.DeletionTimestamp}}
		case cluster.DeletionTimestamp.IsZero() && index.Ours(cluster, r.WatchFilterValue):
			owner = claims.owner(cluster, installation)
		}
		f.releaseCluster(cluster, installation, owner)
	}
}

// reprieve is the time until which Aether stays everywhere for an heir of a deleted AetherAddon
// to come; zero: it is past, or nothing would be removed.
func (r *Reconciler) handoverDeadline(addon *v1alpha1.AetherAddon) time.Time {
	until := addon.DeletionTimestamp.Add(r.HandoverTime)
	if addon.Spec.DeletionPolicy == v1alpha1.DeletionPolicyOrphan || !until.After(time.Now()) {
		return time.Time{}
	}
	return until
}

// giveUp has a Cluster lose Aether, unless another AetherAddon is to have it.
func (f *fleet) releaseCluster(cluster *clusterv1.Cluster, installation *v1alpha1.AetherInstallation, owner string) {
	if owner == f.addon.Name {
		f.leaving = append(f.leaving, newLeavingMember(cluster, installation, f.addon))
	} else {
		f.handovers = append(f.handovers, fmt.Sprintf("%s (by AetherAddon %s)", cluster.Name, owner))
	}
}

func byName[T any, P interface {
	*T
	GetName() string
}](all []T) map[string]P {
	named := make(map[string]P, len(all))
	for i := range all {
		named[P(&all[i]).GetName()] = &all[i]
	}
	return named
}

// claim is an AetherAddon with what it selects.
type claim struct {
	addon *v1alpha1.AetherAddon
	// selector is nil where the one in spec is invalid.
	selector labels.Selector
	// foreign: another manager looks after it.
	otherManager bool
}

// selects tells whether an AetherAddon is to have a Cluster that nobody has.
func (c claim) selects(cluster *clusterv1.Cluster) bool {
	return !c.otherManager && c.addon.DeletionTimestamp.IsZero() && c.selector != nil && c.selector.Matches(labels.Set(cluster.Labels))
}

// keeps tells whether an AetherAddon keeps a Cluster that it has: where it is not known what it
// selects, nothing is taken from it.
func (c claim) keeps(cluster *clusterv1.Cluster) bool { return c.isFrozen() || c.selects(cluster) }

// rests tells whether nothing is changed in an AetherAddon's name.
func (c claim) isFrozen() bool {
	_, moved := c.addon.Annotations[clusterctlv1.DeleteForMoveAnnotation]
	return c.otherManager || moved || annotations.HasPaused(c.addon) || c.selector == nil && c.addon.DeletionTimestamp.IsZero()
}

// claims are those of all AetherAddons of a namespace, the oldest first.
type claims []claim

func (r *Reconciler) buildClaims(addons []v1alpha1.AetherAddon) claims {
	all := make(claims, len(addons))
	for i := range addons {
		selector, _ := metav1.LabelSelectorAsSelector(&addons[i].Spec.ClusterSelector)
		all[i] = claim{addon: &addons[i], selector: selector, otherManager: !index.Ours(&addons[i], r.WatchFilterValue)}
	}
	slices.SortFunc(all, func(a, b claim) int {
		return cmp.Or(a.addon.CreationTimestamp.Compare(b.addon.CreationTimestamp.Time), strings.Compare(a.addon.Name, b.addon.Name))
	})
	return all
}

// holder is the name of the AetherAddon that is to have a Cluster: the one that has it, unless it
// gives the Cluster up and another selects it; empty: none. So a new name, or another selector,
// takes Aether off no Cluster that has it before and after.
func (all claims) owner(cluster *clusterv1.Cluster, installation *v1alpha1.AetherInstallation) string {
	current := ""
	if installation != nil {
		current = installation.Spec.AddonName
	}
	if slices.ContainsFunc(all, func(c claim) bool { return c.addon.Name == current && c.keeps(cluster) }) {
		return current
	}
	if successor := slices.IndexFunc(all, func(c claim) bool { return c.selects(cluster) }); successor >= 0 {
		return all[successor].addon.Name
	}
	return current
}

// agree tells whether an AetherAddon, by its name, asks for the same Aether as another. Then a Cluster
// has what both ask for, whichever has the Cluster: so it is while one is renamed.
func (all claims) hasSameSpec(name string, other *v1alpha1.AetherAddon) bool {
	return slices.ContainsFunc(all, func(c claim) bool {
		spec := c.addon.Spec.AetherSpec
		spec.DeletionPolicy = other.Spec.DeletionPolicy
		return c.addon.Name == name && equality.Semantic.DeepEqual(spec, other.Spec.AetherSpec)
	})
}

// tell says who has a Cluster that another AetherAddon selects too, and what to do about it.
func (all claims) conflictMessage(cluster *clusterv1.Cluster, owner string) string {
	if slices.ContainsFunc(all, func(c claim) bool { return c.addon.Name == owner && c.selects(cluster) }) {
		return fmt.Sprintf("%s is AetherAddon %s's: change one of the two selectors", cluster.Name, owner)
	}
	return fmt.Sprintf("%s is AetherAddon %s's until that is paused no more and its clusterSelector is valid", cluster.Name, owner)
}
