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

// rolloutState is the state of one Cluster in a rollout.
type rolloutState int

const (
	// stateUpToDate means that the Cluster has the desired spec and Aether became Ready with it.
	stateUpToDate rolloutState = iota
	// stateInProgress means that the Cluster has the desired spec but Aether has not become Ready with
	// it yet, or that Aether is being uninstalled.
	stateInProgress
	// stateSuperseded means that the Cluster has not finished an earlier change, and a newer one is waiting.
	stateSuperseded
	// stateAwaitingUpdate means that the Cluster became Ready with an older spec, or does not have Aether yet.
	stateAwaitingUpdate
	// stateAwaitingRemoval means that the Cluster is no longer selected, and uninstalling has not started.
	stateAwaitingRemoval
	// stateUnavailable means that the Cluster cannot be changed now, for example because it is unreachable.
	stateUnavailable
	// stateAwaitingTakeover means that another AetherAddon no longer selects the Cluster, and this AetherAddon
	// is about to adopt its AetherInstallation. Adopting it does not change the workload cluster.
	stateAwaitingTakeover
)

// selectBatch returns the Clusters to change now, so that at most maxClusters are in progress. Clusters
// with an unfinished earlier change come first, because the new change may fix them. They count as in progress
// only once they are picked. Removals from the other Clusters come last, which gives the user time to correct
// a mistyped selector. Otherwise, the input order is kept.
// Adopting a Cluster from another AetherAddon does not count toward the limit.
func selectBatch(all []*member, maxClusters int) (picked []*member) {
	free := maxClusters
	for _, m := range all {
		switch m.state {
		case stateInProgress:
			free--
		case stateAwaitingTakeover:
			picked = append(picked, m)
		}
	}

	for _, state := range []rolloutState{stateSuperseded, stateAwaitingUpdate, stateAwaitingRemoval} {
		for _, m := range all {
			if m.state == state && free > 0 {
				picked = append(picked, m)
				free--
			}
		}
	}
	return picked
}

// hasWork reports whether this reconcile has to write an AetherInstallation or remove the finalizer.
func (f *fleet) hasWork() bool { return f.canFinalize() || len(f.nextBatch()) > 0 }

// canFinalize reports whether the AetherAddon is being deleted and no longer manages any Cluster.
func (f *fleet) canFinalize() bool {
	managesClusters := len(f.leaving) > 0 || len(f.handovers) > 0
	return !f.addon.DeletionTimestamp.IsZero() && !managesClusters
}

// allMembers returns every Cluster that this AetherAddon manages. Clusters that are no longer selected
// come first, because with deletionPolicy Orphan they finish immediately and make room in the rollout for
// others.
func (f *fleet) allMembers() []*member { return slices.Concat(f.leaving, f.members) }

// nextBatch returns the Clusters to change in this reconcile.
func (f *fleet) nextBatch() []*member { return selectBatch(f.allMembers(), f.rolloutLimit()) }

// rolloutLimit returns how many Clusters may have a change in progress. A deleted AetherAddon with
// deletionPolicy Orphan releases all Clusters at once, because that changes no workload cluster.
func (f *fleet) rolloutLimit() int {
	switch {
	case !f.handoverDeadline.IsZero():
		return 0 // Remove nothing while another AetherAddon may still take the Clusters over.
	case !f.addon.DeletionTimestamp.IsZero() && f.addon.Spec.DeletionPolicy == v1alpha1.DeletionPolicyOrphan:
		return len(f.leaving)
	}
	return max(int(f.addon.Spec.Rollout.MaxClusters), 1)
}

// member is a Cluster that the AetherAddon manages, together with its rollout state.
type member struct {
	cluster      *clusterv1.Cluster
	installation *v1alpha1.AetherInstallation // nil if the Cluster has no AetherInstallation yet
	// desired is the spec that the Cluster's AetherInstallation should have.
	desired v1alpha1.AetherInstallationSpec
	// leaving is true if the Cluster's AetherInstallation should be deleted.
	leaving bool
	state   rolloutState
	// unavailableCause explains why the Cluster cannot be changed now. It is empty if the Cluster can be changed.
	unavailableCause string
}

// newMember returns the member for a selected Cluster, with the state by which selectBatch orders the rollout.
// installation may be nil.
func newMember(cluster *clusterv1.Cluster, installation *v1alpha1.AetherInstallation, desired v1alpha1.AetherInstallationSpec) *member {
	m := &member{cluster: cluster, installation: installation, desired: desired}
	m.unavailableCause = m.findUnavailableCause(true)
	switch {
	case installation != nil && installation.Spec.AddonName != desired.AddonName:
		m.state = stateAwaitingTakeover // A takeover changes only the AetherInstallation, so it needs no connection.
	case m.hasDesiredSpec() && m.becameReady(): // hasDesiredSpec is false for a terminating AetherInstallation.
		m.state = stateUpToDate // Having been Ready once with this spec is enough. A later failure does not block the rollout.
	case m.unavailableCause != "":
		m.state = stateUnavailable
	case m.hasDesiredSpec() || m.isRemoving():
		m.state = stateInProgress // A terminating AetherInstallation is recreated after its uninstall.
	case installation != nil && !m.becameReady():
		m.state = stateSuperseded // The previous spec never became Ready, and the new one may fix that.
	default: // The Cluster has no installation yet, or one that became Ready with an earlier spec.
		m.state = stateAwaitingUpdate
	}
	return m
}

// newLeavingMember returns the member for a Cluster whose AetherInstallation should be deleted.
func newLeavingMember(cluster *clusterv1.Cluster, installation *v1alpha1.AetherInstallation, addon *v1alpha1.AetherAddon) *member {
	const orphan = v1alpha1.DeletionPolicyOrphan
	m := &member{cluster: cluster, installation: installation, leaving: true}

	// No connection to the workload cluster is needed if deletionPolicy is Orphan, Aether was never installed,
	// or the Cluster itself is being deleted.
	wantsUninstall := addon.Spec.DeletionPolicy != orphan && cluster.DeletionTimestamp.IsZero()
	needsConnection := wantsUninstall && controllerutil.ContainsFinalizer(installation, v1alpha1.AetherInstallationFinalizer)
	m.unavailableCause = m.findUnavailableCause(needsConnection)

	// If the AetherAddon's deletionPolicy is Orphan, copy it even to a terminating AetherInstallation, so that
	// users can give up on uninstalling from unreachable Clusters. The Delete policy is not copied to a terminating
	// one, because it would overwrite an Orphan policy that a user set on that one AetherInstallation.
	needsOrphanPolicy := addon.Spec.DeletionPolicy == orphan && installation.Spec.DeletionPolicy != orphan
	switch {
	case m.unavailableCause != "":
		m.state = stateUnavailable
	case m.isRemoving() && !needsOrphanPolicy:
		m.state = stateInProgress
	case m.isRemoving() || !m.becameReady():
		m.state = stateSuperseded // It replaces an unfinished change, so it comes first in the rollout.
	default:
		m.state = stateAwaitingRemoval
	}
	return m
}

// suspendUpdates keeps the Cluster out of the next batch, except for a takeover. It is used while spec.patches is
// invalid. An unfinished earlier change then counts toward maxClusters.
func (m *member) suspendUpdates() {
	switch m.state {
	case stateSuperseded:
		m.state = stateInProgress
	case stateAwaitingUpdate:
		m.state = stateUnavailable
	}
}

// isRemoving reports whether the AetherInstallation is being deleted. If the Cluster is still selected,
// a new AetherInstallation is created afterwards.
func (m *member) isRemoving() bool {
	return m.installation != nil && !m.installation.DeletionTimestamp.IsZero()
}

// hasDesiredSpec reports whether the Cluster's AetherInstallation matches the AetherAddon's current spec.
func (m *member) hasDesiredSpec() bool {
	if m.installation == nil || m.isRemoving() {
		return false
	}
	return equality.Semantic.DeepEqual(m.installation.Spec, m.desired)
}

// becameReady reports whether Aether has been Ready at some point with the AetherInstallation's current
// spec. Later failures do not block the rollout, because in a large fleet some node is always down.
func (m *member) becameReady() bool {
	generation := m.installation.Generation
	if m.installation.Status.ReadyGeneration == generation {
		return true
	}
	return m.installation.Annotations[v1alpha1.AetherReadyGenerationAnnotation] == strconv.FormatInt(generation, 10)
}

// withSpec returns a copy of the AetherInstallation with the given spec. Changing only addonName or
// deletionPolicy does not affect the workload cluster. In that case, if the old generation became Ready,
// an annotation marks the new generation as Ready too, so that the rollout does not wait for it.
func (m *member) withSpec(spec v1alpha1.AetherInstallationSpec) *v1alpha1.AetherInstallation {
	installation := m.installation.DeepCopy()
	installation.Spec = spec
	delete(installation.Annotations, v1alpha1.AetherReadyGenerationAnnotation)

	before := m.installation.Spec
	before.AddonName = spec.AddonName
	before.DeletionPolicy = spec.DeletionPolicy
	sameInWorkloadCluster := equality.Semantic.DeepEqual(before, spec)
	if m.becameReady() && sameInWorkloadCluster {
		metav1.SetMetaDataAnnotation(&installation.ObjectMeta, v1alpha1.AetherReadyGenerationAnnotation, strconv.FormatInt(installation.Generation+1, 10))
	}
	return installation
}

// isReady reports whether the Cluster's AetherInstallation is Ready, even if its spec is outdated.
func (m *member) isReady() bool {
	return m.installation != nil && conditions.IsTrue(m.installation, v1alpha1.ReadyCondition)
}

// findUnavailableCause returns why the Cluster cannot be changed now, or "" if it can. The state of the
// workload cluster is checked only if needsConnection is true.
func (m *member) findUnavailableCause(needsConnection bool) string {
	switch {
	case ptr.Deref(m.cluster.Spec.Paused, false):
		return "the Cluster is paused"
	case m.installation != nil && annotations.HasPaused(m.installation):
		return "its AetherInstallation is paused"
	case !needsConnection:
		return ""
	}

	appliedReason := ""
	hasNoAgentNodes := false
	if m.installation != nil {
		appliedReason = conditions.GetReason(m.installation, v1alpha1.AppliedCondition)
		// A Cluster without Nodes is Ready only because the manager stands in for its guard.
		lacksGuard := conditions.GetReason(m.installation, v1alpha1.GuardReadyCondition) == v1alpha1.ManagerGuardsReason
		hasNoAgentNodes = (lacksGuard || !m.isReady()) && ptr.Deref(m.installation.Status.Agents.Desired, 1) == 0
	}

	switch {
	case appliedReason == v1alpha1.ClusterUnreachableReason:
		return "the workload cluster is unreachable"
	case !m.leaving && appliedReason == v1alpha1.UnsupportedClusterReason:
		return "Aether needs Kubernetes 1.30 or later"
	case !isConnected(m.cluster):
		return "Cluster API has no connection to the workload cluster"
	case m.isRemoving() && m.becameReady():
		// During a removal, becameReady means that the uninstall has finished on enough nodes. The remaining nodes
		// must not block other Clusters.
		return "the uninstall of Aether is still waiting for a few nodes"
	case !m.leaving && hasNoAgentNodes:
		// A Cluster may have no Nodes because all its Machines are outside their schedule. Skip the Cluster,
		// because the rollout cannot verify a change without a running agent.
		return "the Cluster has no Node that can run an agent"
	}
	return ""
}

// isConnected reports whether Cluster API can reach the workload cluster. It is false until the Cluster
// is provisioned.
func isConnected(cluster *clusterv1.Cluster) bool {
	return conditions.IsTrue(cluster, clusterv1.ClusterRemoteConnectionProbeCondition)
}

// describeProgress returns the Cluster's name and the status that its AetherInstallation reports. It is called only
// for a Cluster that is not Ready or that the rollout waits for. q shortens long messages.
func (m *member) describeProgress(q *quoter) string {
	if m.installation == nil {
		return fmt.Sprintf("%s (the rollout has not reached this Cluster yet)", m.cluster.Name)
	}

	ready := conditions.Get(m.installation, v1alpha1.ReadyCondition)
	isCurrent := ready != nil && ready.ObservedGeneration == m.installation.Generation
	switch {
	case isCurrent && ready.Status != metav1.ConditionTrue:
		return fmt.Sprintf("%s (not Ready since %s: %s)", m.cluster.Name, ready.LastTransitionTime.UTC().Format(time.RFC3339), q.quote(ready.Message))
	case m.leaving || m.isRemoving():
		return fmt.Sprintf("%s (Aether is being removed)", m.cluster.Name)
	default: // Ready is missing, or does not describe the current spec.
		return fmt.Sprintf("%s (its AetherInstallation has not reported a status yet)", m.cluster.Name)
	}
}
