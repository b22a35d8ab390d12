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
	"fmt"
	"slices"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// place is where a Cluster is in the rollout of a change.
type rolloutState int

const (
	// done: it was given the change, and Aether became Ready with it.
	stateUpToDate rolloutState = iota
	// underway: it was given the change, and Aether was not Ready with it yet; or Aether is
	// being removed from it.
	stateInProgress
	// halfway: it is in the middle of an earlier change.
	stateSuperseded
	// due: it has an earlier state of things, or nothing, and is well with that.
	stateAwaitingUpdate
	// unwanted: it has Aether, is well with that, and is to have it no more.
	stateAwaitingRemoval
	// away: it is in no state to be changed, such as one that cannot be reached.
	stateUnavailable
	// inherited: another AetherAddon has given it up, and nothing changes in it by taking it over.
	stateAwaitingTakeover
)

// begin picks the Clusters that are given the change now, where at most so many may be in
// the middle of one; all are in the order in which they have their turn. Those that an
// earlier change left in the middle come first: they hold a place anyway, and what is new may
// be what mends them. Those that are well and to lose Aether come last: a selector may be
// mistyped, and whoever mends it finds them as they were. What is inherited takes no place.
func selectBatch(all []*member, maxClusters int) (picked []*member) {
	free := maxClusters
	for _, m := range all {
		switch m.state {
		case stateInProgress:
			free--
		case stateAwaitingTakeover:
			picked = append(picked, m)
			free++
		}
	}
	for _, state := range []rolloutState{stateSuperseded, stateAwaitingUpdate, stateAwaitingRemoval} {
		for _, m := range all {
			if m.state == state && len(picked) < free {
				picked = append(picked, m)
			}
		}
	}
	return picked
}

// pending tells whether anything is to be done.
func (f *fleet) hasWork() bool { return f.canFinalize() || len(f.nextBatch()) > 0 }

// gone tells whether a deleted AetherAddon has nothing left to wait for.
func (f *fleet) canFinalize() bool {
	return !f.addon.DeletionTimestamp.IsZero() && len(f.leaving) == 0 && len(f.handovers) == 0
}

// all are the Clusters that this AetherAddon changes, those that are to lose Aether first: one
// that is given up holds a place no longer than it takes to say so.
func (f *fleet) allMembers() []*member { return slices.Concat(f.leaving, f.members) }

// next are the Clusters that are given a change now.
func (f *fleet) nextBatch() []*member { return selectBatch(f.allMembers(), f.rolloutLimit()) }

// budget is how many Clusters may be in the middle of a change: all of them where nothing
// changes in any, as it is with those that a deleted AetherAddon leaves Aether to.
func (f *fleet) rolloutLimit() int {
	switch {
	case !f.handoverDeadline.IsZero():
		return 0
	case !f.addon.DeletionTimestamp.IsZero() && f.addon.Spec.DeletionPolicy == v1alpha1.DeletionPolicyOrphan:
		return len(f.leaving)
	}
	return max(int(f.addon.Spec.Rollout.MaxClusters), 1)
}

// member is a Cluster that is to have Aether, or to have it no more.
type member struct {
	cluster      *clusterv1.Cluster
	installation *v1alpha1.AetherInstallation // nil: there is none yet
	// wanted is what that should say.
	desired v1alpha1.AetherInstallationSpec
	// leaving: what is wanted is no AetherInstallation.
	leaving bool
	state   rolloutState
	// why it is away.
	unavailableCause string
}

func newMember(cluster *clusterv1.Cluster, installation *v1alpha1.AetherInstallation, desired v1alpha1.AetherInstallationSpec) *member {
	m := &member{cluster: cluster, installation: installation, desired: desired}
	m.unavailableCause = m.findUnavailableCause(true)
	switch {
	case installation != nil && installation.Spec.AddonName != desired.AddonName:
		m.state = stateAwaitingTakeover
	case m.hasDesiredSpec() && m.becameReady():
		m.state = stateUpToDate
	case m.unavailableCause != "":
		m.state = stateUnavailable
	case m.hasDesiredSpec() || m.isRemoving():
		m.state = stateInProgress
	case installation != nil && !m.becameReady():
		m.state = stateSuperseded
	default:
		m.state = stateAwaitingUpdate
	}
	return m
}

// newLeaver is a Cluster that is to lose Aether.
func newLeavingMember(cluster *clusterv1.Cluster, installation *v1alpha1.AetherInstallation, addon *v1alpha1.AetherAddon) *member {
	const orphan = v1alpha1.DeletionPolicyOrphan
	m := &member{cluster: cluster, installation: installation, leaving: true}
	// No connection is needed to a Cluster that Aether stays in, never came to, or goes with.
	m.unavailableCause = m.findUnavailableCause(addon.Spec.DeletionPolicy != orphan && cluster.DeletionTimestamp.IsZero() &&
		controllerutil.ContainsFinalizer(installation, v1alpha1.AetherInstallationFinalizer))
	// One that is being deleted is told to leave Aether where it is: so a person gives Clusters up
	// that do not answer. Never the reverse: who says Orphan to one AetherInstallation gives up
	// that Cluster.
	needsOrphanPolicy := addon.Spec.DeletionPolicy == orphan && installation.Spec.DeletionPolicy != orphan
	switch {
	case m.unavailableCause != "":
		m.state = stateUnavailable
	case m.isRemoving() && !needsOrphanPolicy:
		m.state = stateInProgress
	case m.isRemoving() || !m.becameReady():
		m.state = stateSuperseded
	default:
		m.state = stateAwaitingRemoval
	}
	return m
}

// hold leaves a Cluster as it is, while there is nothing that it could be given.
func (m *member) suspendUpdates() {
	switch m.state {
	case stateSuperseded:
		m.state = stateInProgress
	case stateAwaitingUpdate:
		m.state = stateUnavailable
	}
}

// removing tells whether the AetherInstallation is being deleted. A Cluster that is selected
// has another one afterwards.
func (m *member) isRemoving() bool {
	return m.installation != nil && !m.installation.DeletionTimestamp.IsZero()
}

// updated tells whether the Cluster was given what the AetherAddon says now.
func (m *member) hasDesiredSpec() bool {
	return m.installation != nil && !m.isRemoving() && equality.Semantic.DeepEqual(m.installation.Spec, m.desired)
}

// settled tells whether Aether became Ready with what the Cluster was given last. That it
// broke later is no matter of the rollout: in a large fleet some node is always down.
func (m *member) becameReady() bool {
	i := m.installation
	return i.Status.ReadyGeneration == i.Generation || i.Annotations[v1alpha1.AetherReadyGenerationAnnotation] == strconv.FormatInt(i.Generation, 10)
}

// given is the Cluster's AetherInstallation with another spec. Where that says the same of how
// Aether runs, what was settled stays so, whatever broke since.
func (m *member) withSpec(spec v1alpha1.AetherInstallationSpec) *v1alpha1.AetherInstallation {
	installation, before := m.installation.DeepCopy(), m.installation.Spec
	installation.Spec = spec
	delete(installation.Annotations, v1alpha1.AetherReadyGenerationAnnotation)
	before.AddonName, before.DeletionPolicy = spec.AddonName, spec.DeletionPolicy
	if m.becameReady() && equality.Semantic.DeepEqual(before, spec) {
		metav1.SetMetaDataAnnotation(&installation.ObjectMeta, v1alpha1.AetherReadyGenerationAnnotation, strconv.FormatInt(installation.Generation+1, 10))
	}
	return installation
}

// running tells whether Aether is Ready there, with whatever it was given.
func (m *member) isReady() bool {
	return m.installation != nil && conditions.IsTrue(m.installation, v1alpha1.ReadyCondition)
}

// hindrance says what keeps the Cluster as it is, or nothing. The state of the workload cluster matters
// only where the change is one within it.
func (m *member) findUnavailableCause(needsConnection bool) string {
	i := m.installation
	switch {
	case ptr.Deref(m.cluster.Spec.Paused, false):
		return "it is paused"
	case i != nil && annotations.HasPaused(i):
		return "its AetherInstallation is paused"
	case !needsConnection:
		return ""
	case i != nil && conditions.GetReason(i, v1alpha1.AppliedCondition) == v1alpha1.ClusterUnreachableReason:
		return "it cannot be reached"
	case !isConnected(m.cluster):
		return "Cluster API has no connection to it"
	case m.isRemoving() && m.becameReady(): // It stays where nobody can take it off.
		return "only single nodes still have Aether"
	case !m.leaving && i != nil && !m.isReady() && ptr.Deref(i.Status.Agents.Desired, 1) == 0:
		// As outside the hours of all its machines: no change could prove right or wrong there.
		return "it has no node that Aether could come to"
	}
	return ""
}

// connected tells whether Cluster API reaches the workload cluster: not before it is
// provisioned.
func isConnected(cluster *clusterv1.Cluster) bool {
	return conditions.IsTrue(cluster, clusterv1.ClusterRemoteConnectionProbeCondition)
}

// state tells how Aether is in the Cluster, as its AetherInstallation reports.
func (m *member) describeProgress() string {
	if m.installation == nil {
		return fmt.Sprintf("%s (it waits for its turn)", m.cluster.Name)
	}
	ready := conditions.Get(m.installation, v1alpha1.ReadyCondition)
	switch {
	case ready != nil && ready.ObservedGeneration == m.installation.Generation && ready.Status != metav1.ConditionTrue:
		return fmt.Sprintf("%s (not Ready since %s: %s)", m.cluster.Name, ready.LastTransitionTime.UTC().Format(time.RFC3339), excerpt(ready.Message))
	case m.leaving || m.isRemoving():
		return fmt.Sprintf("%s (Aether is being removed from it)", m.cluster.Name)
	default:
		return fmt.Sprintf("%s (nothing reported yet)", m.cluster.Name)
	}
}
