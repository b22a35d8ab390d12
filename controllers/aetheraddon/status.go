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

// ownedStatus declares that this controller owns the entire status of an AetherAddon. It emits Events for
// problems that need user action and for the completion of a rollout.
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

// setStatus computes the AetherAddon's counts and conditions. writeErr is the error returned by applyChanges.
func (f *fleet) setStatus(writeErr error) {
	addon := f.addon
	addon.Status.ObservedGeneration = addon.Generation
	if !addon.DeletionTimestamp.IsZero() {
		// A deleted AetherAddon selects no Clusters and has no rollout, so clear the status fields for both.
		addon.Status.Clusters = ptr.To(int32(len(f.leaving) + len(f.handovers)))
		addon.Status.UpdatedClusters = nil
		addon.Status.ReadyClusters = nil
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
	s.UpdatedClusters = ptr.To(int32(updated))
	s.ReadyClusters = ptr.To(int32(running))
}

func newCondition(conditionType string, value metav1.ConditionStatus, reason, format string, args ...any) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: value, Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// appendClusterList appends prefix and the list of Clusters to the message parts, unless the list is empty.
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
		return newCondition(conditionType, metav1.ConditionFalse, v1alpha1.InvalidSelectorReason, "spec.clusterSelector: %v; no Cluster is changed until the selector is fixed", f.selectorErr)
	case len(f.conflicts) > 0:
		return newCondition(conditionType, metav1.ConditionFalse, v1alpha1.ClusterTakenReason, "Only one AetherAddon can manage a Cluster: %s", status.JoinTruncated(f.conflicts))
	case len(f.leaving) > 0:
		return newCondition(conditionType, metav1.ConditionTrue, v1alpha1.ClustersSelectedReason, "Aether is being removed from %s%s", status.JoinTruncated(f.describeLeaving()), f.pendingRemovalNote())
	case len(f.members) == 0:
		return newCondition(conditionType, metav1.ConditionTrue, v1alpha1.ClustersSelectedReason, "No Cluster in namespace %s matches spec.clusterSelector", f.addon.Namespace)
	default:
		return newCondition(conditionType, metav1.ConditionTrue, v1alpha1.ClustersSelectedReason, "")
	}
}

func rolledOutCondition(f *fleet, writeErr error) metav1.Condition {
	const conditionType = v1alpha1.RolledOutCondition
	var waiting, skipped []string
	var q quoter
	updated, hasQueued := 0, false
	for _, m := range f.allMembers() {
		switch m.state {
		case stateUpToDate:
			updated++
		case stateInProgress, stateSuperseded:
			waiting = append(waiting, m.describeProgress(&q))
		case stateAwaitingUpdate, stateAwaitingRemoval, stateAwaitingTakeover:
			hasQueued = true
		case stateUnavailable:
			skipped = append(skipped, fmt.Sprintf("%s (%s)", m.cluster.Name, m.unavailableCause))
		}
	}

	parts := []string{fmt.Sprintf("%d of %d Clusters are up to date", updated, len(f.members))}
	if len(f.leaving) > 0 {
		parts = append(parts, fmt.Sprintf("deselected Clusters that still have Aether: %d", len(f.leaving)))
	}

	parts = appendClusterList(parts, "waiting for ", waiting)
	if len(waiting) > 0 && hasQueued {
		parts = append(parts, fmt.Sprintf("the remaining Clusters are queued because spec.rollout.maxClusters is %d", f.rolloutLimit()))
	}

	parts = appendClusterList(parts, "skipped until they become available: ", skipped)
	message := strings.Join(parts, "; ")
	switch {
	case f.selectorErr != nil:
		return newCondition(conditionType, metav1.ConditionFalse, v1alpha1.InvalidSelectorReason, "The rollout is blocked until spec.clusterSelector is fixed")
	case f.patchErr != nil:
		return newCondition(conditionType, metav1.ConditionFalse, v1alpha1.InvalidPatchesReason, "The rollout is blocked by an invalid patch: %v", f.patchErr)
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

// clustersReadyCondition reports the current health of Aether in all Clusters. It includes problems that
// do not block the rollout, such as a single failed node.
func clustersReadyCondition(f *fleet) metav1.Condition {
	const conditionType = v1alpha1.ClustersReadyCondition
	var broken, skipped []string
	var q quoter
	for _, m := range f.allMembers() {
		switch running := m.isReady(); {
		case m.unavailableCause != "" && (m.state == stateUnavailable || !running):
			skipped = append(skipped, fmt.Sprintf("%s (%s)", m.cluster.Name, m.unavailableCause))
		case !m.leaving && !running:
			broken = append(broken, m.describeProgress(&q))
		}
	}

	parts := appendClusterList(nil, "Aether is not Ready in ", broken)
	parts = appendClusterList(parts, "Aether cannot currently be updated in ", skipped)
	switch message := strings.Join(parts, "; "); {
	case len(broken) > 0:
		return newCondition(conditionType, metav1.ConditionFalse, v1alpha1.ClustersNotReadyReason, "%s", message)
	case len(skipped) > 0:
		return newCondition(conditionType, metav1.ConditionFalse, v1alpha1.WaitingForClustersReason, "%s", message)
	default:
		return newCondition(conditionType, metav1.ConditionTrue, v1alpha1.ClustersReadyReason, "")
	}
}

// readyCondition computes Ready, which GitOps tools wait for. It is True when the spec is rolled out to
// every selected Cluster that is available. Other problems, or an empty selection, appear only in the
// message.
//
// Ready stays True if an identically configured AetherAddon manages a selected Cluster. Otherwise,
// renaming an AetherAddon could deadlock: a tool may wait for the new object to be Ready before it deletes
// the old one.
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

	parts = appendClusterList(parts, "Aether stays installed in these Clusters, which another AetherAddon is taking over: ", f.handovers)
	if slices.ContainsFunc(f.leaving, func(m *member) bool { return m.state == stateUnavailable }) {
		parts = append(parts, "set spec.deletionPolicy to Orphan to stop waiting for unavailable Clusters and leave Aether installed")
	}
	return newCondition(v1alpha1.ReadyCondition, metav1.ConditionFalse, v1alpha1.DeletingReason, "%s", strings.Join(parts, "; "))
}

// describeLeaving returns the name and status of each Cluster from which Aether is being removed.
func (f *fleet) describeLeaving() []string {
	all := make([]string, 0, len(f.leaving))
	var q quoter
	for _, m := range f.leaving {
		detail := m.unavailableCause
		if detail == "" && m.isRemoving() {
			detail = q.quote(conditions.GetMessage(m.installation, v1alpha1.ReadyCondition))
		}
		if detail != "" {
			detail = " (" + detail + ")"
		}
		all = append(all, m.cluster.Name+detail)
	}
	return all
}

// pendingRemovalNote returns a message suffix that counts the Clusters in which uninstalling has not
// started, and explains how to keep Aether in them. It returns "" if there are none.
func (f *fleet) pendingRemovalNote() string {
	waiting := 0
	for _, m := range f.leaving {
		isQueued := m.state == stateAwaitingRemoval || m.state == stateSuperseded
		if isQueued && !m.isRemoving() {
			waiting++
		}
	}

	if waiting == 0 {
		return ""
	}

	delay, cancelIf := fmt.Sprintf("because spec.rollout.maxClusters is %d", f.rolloutLimit()), "they are selected again"
	if !f.addon.DeletionTimestamp.IsZero() {
		cancelIf = "another AetherAddon selects them"
	}
	if !f.handoverDeadline.IsZero() {
		delay = "until " + f.handoverDeadline.UTC().Format(time.RFC3339)
	}
	return fmt.Sprintf("; removal from %d Cluster(s) is delayed %s, and is canceled if %s first", waiting, delay, cancelIf)
}

const (
	// quoteBudget is how many bytes of AetherInstallation messages an AetherAddon condition includes before it
	// starts to truncate them.
	quoteBudget = 2048
	// excerptLength is the length in bytes to which AetherInstallation messages are cut once quoteBudget is
	// used up.
	excerptLength = 300
)

// quoter shortens the AetherInstallation messages that one condition of the AetherAddon quotes. The
// first messages are kept whole, because the cause of a failure often comes last. Later ones are
// truncated, so that the condition has room to name several Clusters.
type quoter struct{ used int }

func (q *quoter) quote(message string) string {
	message = status.Shorten(message, max(quoteBudget-q.used, excerptLength))
	q.used += len(message)
	return message
}
