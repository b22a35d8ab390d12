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
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// part is all of an AetherAddon's status. News is what a person has to mend, and the end of a rollout.
var ownedStatus = status.OwnedFields[*v1alpha1.AetherAddon]{
	Copy: func(from, to *v1alpha1.AetherAddon) { to.Status = from.Status },
	Events: func(before, after *v1alpha1.AetherAddon, emit status.EmitFunc) {
		for _, conditionType := range []string{v1alpha1.ClustersSelectedCondition, v1alpha1.RolledOutCondition} {
			switch reason := conditions.GetReason(after, conditionType); reason {
			case v1alpha1.ClusterTakenReason, v1alpha1.InvalidSelectorReason, v1alpha1.InvalidPatchesReason:
				emit(corev1.EventTypeWarning, reason, conditions.GetMessage(after, conditionType))
			case v1alpha1.RolledOutReason:
				if conditions.IsFalse(before, conditionType) {
					emit(corev1.EventTypeNormal, v1alpha1.RolledOutEvent, conditions.GetMessage(after, conditionType))
				}
			}
		}
	},
}

// tell says in status what was read and done.
func (f *fleet) setStatus(writeErr error) {
	addon := f.addon
	addon.Status.ObservedGeneration = addon.Generation
	if !addon.DeletionTimestamp.IsZero() {
		// Nothing is selected any more, nor rolled out.
		addon.Status.Clusters = ptr.To(int32(len(f.leaving) + len(f.handovers)))
		addon.Status.UpdatedClusters, addon.Status.ReadyClusters = nil, nil
		conditions.Delete(addon, v1alpha1.ClustersSelectedCondition)
		conditions.Delete(addon, v1alpha1.RolledOutCondition)
		conditions.Delete(addon, v1alpha1.ClustersReadyCondition)
		status.Set(addon, deletingCondition(f, writeErr))
		return
	}
	if f.selectorErr == nil {
		f.setCounts(&addon.Status)
		status.Set(addon, clustersReadyCondition(f))
	}
	status.Set(addon, clustersSelectedCondition(f))
	status.Set(addon, rolledOutCondition(f, writeErr))
	status.Set(addon, readyCondition(f))
}

func (f *fleet) setCounts(s *v1alpha1.AetherAddonStatus) {
	var updated, running int
	for _, m := range f.members {
		if m.hasDesiredSpec() {
			updated++
		}
		if m.isReady() {
			running++
		}
	}
	s.Clusters = ptr.To(int32(len(f.members) + len(f.conflicts)))
	s.UpdatedClusters, s.ReadyClusters = ptr.To(int32(updated)), ptr.To(int32(running))
}

func newCondition(conditionType string, value metav1.ConditionStatus, reason, format string, args ...any) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: value, Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// say adds what there is to say of Clusters, where there are any.
func appendClusterList(parts []string, prefix string, clusters []string) []string {
	if len(clusters) > 0 {
		parts = append(parts, prefix+status.JoinTruncated(clusters))
	}
	return parts
}

func clustersSelectedCondition(f *fleet) metav1.Condition {
	const conditionType = v1alpha1.ClustersSelectedCondition
	switch {
	case f.selectorErr != nil:
		return newCondition(conditionType, metav1.ConditionFalse, v1alpha1.InvalidSelectorReason, "spec.clusterSelector: %v; nothing is changed until it is mended", f.selectorErr)
	case len(f.conflicts) > 0:
		return newCondition(conditionType, metav1.ConditionFalse, v1alpha1.ClusterTakenReason, "A Cluster has Aether by one AetherAddon alone: %s", status.JoinTruncated(f.conflicts))
	case len(f.leaving) > 0:
		return newCondition(conditionType, metav1.ConditionTrue, v1alpha1.ClustersSelectedReason, "Aether is being removed from %s%s", status.JoinTruncated(f.describeLeaving()), f.pendingRemovalNote())
	case len(f.members) == 0:
		return newCondition(conditionType, metav1.ConditionTrue, v1alpha1.ClustersSelectedReason, "No Cluster in namespace %s has the labels that spec.clusterSelector asks for", f.addon.Namespace)
	default:
		return newCondition(conditionType, metav1.ConditionTrue, v1alpha1.ClustersSelectedReason, "")
	}
}

func rolledOutCondition(f *fleet, writeErr error) metav1.Condition {
	const conditionType = v1alpha1.RolledOutCondition
	var waiting, skipped []string
	updated, hasQueued := 0, false
	for _, m := range f.allMembers() {
		switch m.state {
		case stateUpToDate:
			updated++
		case stateInProgress, stateSuperseded:
			waiting = append(waiting, m.describeProgress())
		case stateAwaitingUpdate, stateAwaitingRemoval, stateAwaitingTakeover:
			hasQueued = true
		case stateUnavailable:
			skipped = append(skipped, fmt.Sprintf("%s (%s)", m.cluster.Name, m.unavailableCause))
		}
	}
	parts := []string{fmt.Sprintf("%d of %d Clusters have what spec says", updated, len(f.members))}
	if len(f.leaving) > 0 {
		parts = append(parts, fmt.Sprintf("selected no more, and to lose Aether: %d", len(f.leaving)))
	}
	parts = appendClusterList(parts, "waiting for ", waiting)
	if len(waiting) > 0 && hasQueued {
		parts = append(parts, fmt.Sprintf("no other is begun before, as spec.rollout.maxClusters is %d", f.rolloutLimit()))
	}
	parts = appendClusterList(parts, "later, when they can be changed: ", skipped)
	message := strings.Join(parts, "; ")
	switch {
	case f.selectorErr != nil:
		return newCondition(conditionType, metav1.ConditionFalse, v1alpha1.InvalidSelectorReason, "Nothing is changed until spec.clusterSelector is mended")
	case f.patchErr != nil:
		return newCondition(conditionType, metav1.ConditionFalse, v1alpha1.InvalidPatchesReason, "Nothing is changed until this is mended: %v", f.patchErr)
	case writeErr != nil:
		return newCondition(conditionType, metav1.ConditionFalse, v1alpha1.WriteFailedReason, "%v; %s", writeErr, message)
	case updated == len(f.members) && len(f.leaving) == 0:
		return newCondition(conditionType, metav1.ConditionTrue, v1alpha1.RolledOutReason, "%s", message)
	case len(skipped) > 0 && len(waiting) == 0 && !hasQueued:
		return newCondition(conditionType, metav1.ConditionFalse, v1alpha1.WaitingForClustersReason, "%s", message)
	default:
		return newCondition(conditionType, metav1.ConditionFalse, v1alpha1.RollingOutReason, "%s", message)
	}
}

// clustersReady tells of trouble that is no matter of the rollout, such as that of single nodes.
func clustersReadyCondition(f *fleet) metav1.Condition {
	const conditionType = v1alpha1.ClustersReadyCondition
	var broken, skipped []string
	for _, m := range f.allMembers() {
		switch running := m.isReady(); {
		case m.unavailableCause != "" && (m.state == stateUnavailable || !running):
			skipped = append(skipped, fmt.Sprintf("%s (%s)", m.cluster.Name, m.unavailableCause))
		case !m.leaving && !running:
			broken = append(broken, m.describeProgress())
		}
	}
	parts := appendClusterList(nil, "Aether does not run everywhere in ", broken)
	parts = appendClusterList(parts, "nothing can be changed in ", skipped)
	switch message := strings.Join(parts, "; "); {
	case len(broken) > 0:
		return newCondition(conditionType, metav1.ConditionFalse, v1alpha1.ClustersNotReadyReason, "%s", message)
	case len(skipped) > 0:
		return newCondition(conditionType, metav1.ConditionFalse, v1alpha1.WaitingForClustersReason, "%s", message)
	default:
		return newCondition(conditionType, metav1.ConditionTrue, v1alpha1.ClustersReadyReason, "")
	}
}

// ready is what tools wait for after they have applied an AetherAddon: each selected Cluster that
// can be changed has Aether as spec says. What else is wrong in a fleet is in its message, or that none is
// selected. A tool may wait for this before it deletes the old one of an AetherAddon that is renamed, which
// still has the Clusters.
func readyCondition(f *fleet) metav1.Condition {
	const conditionType = v1alpha1.ReadyCondition
	for _, source := range []string{v1alpha1.ClustersSelectedCondition, v1alpha1.RolledOutCondition} {
		c := conditions.Get(f.addon, source)
		if c.Status != metav1.ConditionTrue && c.Reason != v1alpha1.WaitingForClustersReason && (c.Reason != v1alpha1.ClusterTakenReason || f.specConflict) {
			return newCondition(conditionType, c.Status, c.Reason, "%s: %s", source, c.Message)
		}
	}
	return newCondition(conditionType, metav1.ConditionTrue, v1alpha1.RolledOutReason, "%s",
		cmp.Or(conditions.GetMessage(f.addon, v1alpha1.ClustersReadyCondition), conditions.GetMessage(f.addon, v1alpha1.ClustersSelectedCondition)))
}

func deletingCondition(f *fleet, writeErr error) metav1.Condition {
	var parts []string
	if writeErr != nil {
		parts = append(parts, writeErr.Error())
	}
	if len(f.leaving) > 0 {
		parts = append(parts, "Aether is being removed from "+status.JoinTruncated(f.describeLeaving())+f.pendingRemovalNote())
	}
	parts = appendClusterList(parts, "Aether stays, and is about to be taken over, in ", f.handovers)
	if slices.ContainsFunc(f.leaving, func(m *member) bool { return m.state == stateUnavailable }) {
		parts = append(parts, "set spec.deletionPolicy to Orphan to give up those that cannot be changed")
	}
	return newCondition(v1alpha1.ReadyCondition, metav1.ConditionFalse, v1alpha1.DeletingReason, "%s", strings.Join(parts, "; "))
}

// leavers are the Clusters that Aether is being taken off, with what is known of each.
func (f *fleet) describeLeaving() []string {
	all := make([]string, 0, len(f.leaving))
	for _, m := range f.leaving {
		unavailableCause := m.unavailableCause
		if unavailableCause == "" && m.isRemoving() {
			unavailableCause = excerpt(conditions.GetMessage(m.installation, v1alpha1.ReadyCondition))
		}
		if unavailableCause != "" {
			unavailableCause = " (" + unavailableCause + ")"
		}
		all = append(all, m.cluster.Name+unavailableCause)
	}
	return all
}

// spared says of the Clusters that have not begun to lose Aether how long that is so.
func (f *fleet) pendingRemovalNote() string {
	waiting := 0
	for _, m := range f.leaving {
		if m.state == stateAwaitingRemoval {
			waiting++
		}
	}
	if waiting == 0 {
		return ""
	}
	turn, selected := fmt.Sprintf("for their turn, as spec.rollout.maxClusters is %d", f.rolloutLimit()), "they are selected again"
	if !f.addon.DeletionTimestamp.IsZero() {
		selected = "another AetherAddon selects them"
	}
	if !f.handoverDeadline.IsZero() {
		turn = "until " + f.handoverDeadline.UTC().Format(time.RFC3339)
	}
	return fmt.Sprintf("; %d wait %s, and keep it if %s before", waiting, turn, selected)
}

// excerpt is the beginning of what an AetherInstallation says, where all is told.
func excerpt(message string) string { return status.Shorten(message, 300) }
