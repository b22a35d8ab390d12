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
var part = status.OwnedFields[*v1alpha1.AetherAddon]{
	Copy: func(from, to *v1alpha1.AetherAddon) { to.Status = from.Status },
	Events: func(before, now *v1alpha1.AetherAddon, tell status.EmitFunc) {
		for _, t := range []string{v1alpha1.ClustersSelectedCondition, v1alpha1.RolledOutCondition} {
			switch reason := conditions.GetReason(now, t); reason {
			case v1alpha1.ClusterTakenReason, v1alpha1.InvalidSelectorReason, v1alpha1.InvalidPatchesReason:
				tell(corev1.EventTypeWarning, reason, conditions.GetMessage(now, t))
			case v1alpha1.RolledOutReason:
				if conditions.IsFalse(before, t) {
					tell(corev1.EventTypeNormal, v1alpha1.RolledOutEvent, conditions.GetMessage(now, t))
				}
			}
		}
	},
}

// tell says in status what was read and done.
func (f *fleet) tell(failed error) {
	addon := f.addon
	addon.Status.ObservedGeneration = addon.Generation
	if !addon.DeletionTimestamp.IsZero() {
		// Nothing is selected any more, nor rolled out.
		addon.Status.Clusters = ptr.To(int32(len(f.leaving) + len(f.heirs)))
		addon.Status.UpdatedClusters, addon.Status.ReadyClusters = nil, nil
		conditions.Delete(addon, v1alpha1.ClustersSelectedCondition)
		conditions.Delete(addon, v1alpha1.RolledOutCondition)
		conditions.Delete(addon, v1alpha1.ClustersReadyCondition)
		status.Set(addon, deleting(f, failed))
		return
	}
	if f.badSelector == nil {
		f.count(&addon.Status)
		status.Set(addon, clustersReady(f))
	}
	status.Set(addon, clustersSelected(f))
	status.Set(addon, rolledOut(f, failed))
	status.Set(addon, ready(f))
}

func (f *fleet) count(s *v1alpha1.AetherAddonStatus) {
	var updated, running int
	for _, m := range f.members {
		if m.updated() {
			updated++
		}
		if m.running() {
			running++
		}
	}
	s.Clusters = ptr.To(int32(len(f.members) + len(f.taken)))
	s.UpdatedClusters, s.ReadyClusters = ptr.To(int32(updated)), ptr.To(int32(running))
}

func condition(t string, is metav1.ConditionStatus, reason, format string, args ...any) metav1.Condition {
	return metav1.Condition{Type: t, Status: is, Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// say adds what there is to say of Clusters, where there are any.
func say(said []string, what string, clusters []string) []string {
	if len(clusters) > 0 {
		said = append(said, what+status.JoinTruncated(clusters))
	}
	return said
}

func clustersSelected(f *fleet) metav1.Condition {
	const t = v1alpha1.ClustersSelectedCondition
	switch {
	case f.badSelector != nil:
		return condition(t, metav1.ConditionFalse, v1alpha1.InvalidSelectorReason, "spec.clusterSelector: %v; nothing is changed until it is mended", f.badSelector)
	case len(f.taken) > 0:
		return condition(t, metav1.ConditionFalse, v1alpha1.ClusterTakenReason, "A Cluster has Aether by one AetherAddon alone: %s", status.JoinTruncated(f.taken))
	case len(f.leaving) > 0:
		return condition(t, metav1.ConditionTrue, v1alpha1.ClustersSelectedReason, "Aether is being removed from %s%s", status.JoinTruncated(f.leavers()), f.spared())
	case len(f.members) == 0:
		return condition(t, metav1.ConditionTrue, v1alpha1.ClustersSelectedReason, "No Cluster in namespace %s has the labels that spec.clusterSelector asks for", f.addon.Namespace)
	default:
		return condition(t, metav1.ConditionTrue, v1alpha1.ClustersSelectedReason, "")
	}
}

func rolledOut(f *fleet, failed error) metav1.Condition {
	const t = v1alpha1.RolledOutCondition
	var waiting, out []string
	has, waits := 0, false
	for _, m := range f.all() {
		switch m.place {
		case done:
			has++
		case underway, halfway:
			waiting = append(waiting, m.state())
		case due, unwanted, inherited:
			waits = true
		case away:
			out = append(out, fmt.Sprintf("%s (%s)", m.cluster.Name, m.why))
		}
	}
	said := []string{fmt.Sprintf("%d of %d Clusters have what spec says", has, len(f.members))}
	if len(f.leaving) > 0 {
		said = append(said, fmt.Sprintf("selected no more, and to lose Aether: %d", len(f.leaving)))
	}
	said = say(said, "waiting for ", waiting)
	if len(waiting) > 0 && waits {
		said = append(said, fmt.Sprintf("no other is begun before, as spec.rollout.maxClusters is %d", f.budget()))
	}
	said = say(said, "later, when they can be changed: ", out)
	message := strings.Join(said, "; ")
	switch {
	case f.badSelector != nil:
		return condition(t, metav1.ConditionFalse, v1alpha1.InvalidSelectorReason, "Nothing is changed until spec.clusterSelector is mended")
	case f.badPatch != nil:
		return condition(t, metav1.ConditionFalse, v1alpha1.InvalidPatchesReason, "Nothing is changed until this is mended: %v", f.badPatch)
	case failed != nil:
		return condition(t, metav1.ConditionFalse, v1alpha1.WriteFailedReason, "%v; %s", failed, message)
	case has == len(f.members) && len(f.leaving) == 0:
		return condition(t, metav1.ConditionTrue, v1alpha1.RolledOutReason, "%s", message)
	case len(out) > 0 && len(waiting) == 0 && !waits:
		return condition(t, metav1.ConditionFalse, v1alpha1.WaitingForClustersReason, "%s", message)
	default:
		return condition(t, metav1.ConditionFalse, v1alpha1.RollingOutReason, "%s", message)
	}
}

// clustersReady tells of trouble that is no matter of the rollout, such as that of single nodes.
func clustersReady(f *fleet) metav1.Condition {
	const t = v1alpha1.ClustersReadyCondition
	var broken, out []string
	for _, m := range f.all() {
		switch running := m.running(); {
		case m.why != "" && (m.place == away || !running):
			out = append(out, fmt.Sprintf("%s (%s)", m.cluster.Name, m.why))
		case !m.leaving && !running:
			broken = append(broken, m.state())
		}
	}
	said := say(nil, "Aether does not run everywhere in ", broken)
	said = say(said, "nothing can be changed in ", out)
	switch message := strings.Join(said, "; "); {
	case len(broken) > 0:
		return condition(t, metav1.ConditionFalse, v1alpha1.ClustersNotReadyReason, "%s", message)
	case len(out) > 0:
		return condition(t, metav1.ConditionFalse, v1alpha1.WaitingForClustersReason, "%s", message)
	default:
		return condition(t, metav1.ConditionTrue, v1alpha1.ClustersReadyReason, "")
	}
}

// ready is what tools wait for after they have applied an AetherAddon: each selected Cluster that
// can be changed has Aether as spec says. What else is wrong in a fleet is in its message, or that none is
// selected. A tool may wait for this before it deletes the old one of an AetherAddon that is renamed, which
// still has the Clusters.
func ready(f *fleet) metav1.Condition {
	const t = v1alpha1.ReadyCondition
	for _, part := range []string{v1alpha1.ClustersSelectedCondition, v1alpha1.RolledOutCondition} {
		c := conditions.Get(f.addon, part)
		if c.Status != metav1.ConditionTrue && c.Reason != v1alpha1.WaitingForClustersReason && (c.Reason != v1alpha1.ClusterTakenReason || f.disputed) {
			return condition(t, c.Status, c.Reason, "%s: %s", part, c.Message)
		}
	}
	return condition(t, metav1.ConditionTrue, v1alpha1.RolledOutReason, "%s",
		cmp.Or(conditions.GetMessage(f.addon, v1alpha1.ClustersReadyCondition), conditions.GetMessage(f.addon, v1alpha1.ClustersSelectedCondition)))
}

func deleting(f *fleet, failed error) metav1.Condition {
	var said []string
	if failed != nil {
		said = append(said, failed.Error())
	}
	if len(f.leaving) > 0 {
		said = append(said, "Aether is being removed from "+status.JoinTruncated(f.leavers())+f.spared())
	}
	said = say(said, "Aether stays, and is about to be taken over, in ", f.heirs)
	if slices.ContainsFunc(f.leaving, func(l *member) bool { return l.place == away }) {
		said = append(said, "set spec.deletionPolicy to Orphan to give up those that cannot be changed")
	}
	return condition(v1alpha1.ReadyCondition, metav1.ConditionFalse, v1alpha1.DeletingReason, "%s", strings.Join(said, "; "))
}

// leavers are the Clusters that Aether is being taken off, with what is known of each.
func (f *fleet) leavers() []string {
	all := make([]string, 0, len(f.leaving))
	for _, l := range f.leaving {
		why := l.why
		if why == "" && l.removing() {
			why = excerpt(conditions.GetMessage(l.installation, v1alpha1.ReadyCondition))
		}
		if why != "" {
			why = " (" + why + ")"
		}
		all = append(all, l.cluster.Name+why)
	}
	return all
}

// spared says of the Clusters that have not begun to lose Aether how long that is so.
func (f *fleet) spared() string {
	waiting := 0
	for _, l := range f.leaving {
		if l.place == unwanted {
			waiting++
		}
	}
	if waiting == 0 {
		return ""
	}
	turn, selected := fmt.Sprintf("for their turn, as spec.rollout.maxClusters is %d", f.budget()), "they are selected again"
	if !f.addon.DeletionTimestamp.IsZero() {
		selected = "another AetherAddon selects them"
	}
	if !f.reprieve.IsZero() {
		turn = "until " + f.reprieve.UTC().Format(time.RFC3339)
	}
	return fmt.Sprintf("; %d wait %s, and keep it if %s before", waiting, turn, selected)
}

// excerpt is the beginning of what an AetherInstallation says, where all is told.
func excerpt(message string) string { return status.Shorten(message, 300) }
