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

package v1alpha1

const (
	// AetherAddonFinalizer blocks the deletion of an AetherAddon until each of its AetherInstallations has
	// been deleted or adopted by another AetherAddon.
	AetherAddonFinalizer = "5spot.finos.org/aetheraddon"

	// AetherInstallationFinalizer blocks the deletion of an AetherInstallation until Aether has been
	// uninstalled from the workload cluster. It is removed at once if deletionPolicy is Orphan.
	AetherInstallationFinalizer = "5spot.finos.org/aetherinstallation"
)

// Condition types of an AetherAddon. It also has the conditions Ready, Stalled and Paused.
const (
	// ClustersSelectedCondition reports whether spec.clusterSelector is valid and none of the selected
	// Clusters is managed by another AetherAddon.
	ClustersSelectedCondition = "ClustersSelected"
	// RolledOutCondition reports whether every selected Cluster has received the current spec and Aether
	// has become Ready with it. The message names the Clusters that the rollout is waiting for.
	RolledOutCondition = "RolledOut"
	// ClustersReadyCondition reports whether Aether is running on every Node of every selected Cluster,
	// and no Cluster is paused or unreachable. This is rarely true in a large fleet, so the Ready
	// condition does not depend on it.
	ClustersReadyCondition = "ClustersReady"
)

// Reasons of an AetherAddon's conditions.
const (
	// ClustersSelectedReason: the selector is valid, and this AetherAddon manages all selected Clusters.
	ClustersSelectedReason = "Selected"
	// InvalidSelectorReason: spec.clusterSelector is invalid. No Cluster is changed until it is fixed.
	InvalidSelectorReason = "InvalidSelector"
	// ClusterTakenReason: some selected Clusters are already managed by another AetherAddon, which
	// continues to manage them.
	ClusterTakenReason = "ClusterTaken"
	// RolledOutReason: the current spec has been rolled out to every selected Cluster.
	RolledOutReason = "RolledOut"
	// RollingOutReason: some Clusters are being updated.
	RollingOutReason = "RollingOut"
	// WaitingForClustersReason: the remaining Clusters cannot be updated now, for example because they are
	// paused or unreachable.
	WaitingForClustersReason = "WaitingForClusters"
	// InvalidPatchesReason: spec.patches cannot be applied to the manifests. No Cluster is changed until
	// the patches are fixed.
	InvalidPatchesReason = "InvalidPatches"
	// WriteFailedReason: the management cluster rejected a write to an AetherInstallation.
	WriteFailedReason = "WriteFailed"
	// ClustersNotReadyReason: Aether is not Ready in some Clusters. A single Node without a Ready agent is
	// enough to cause this.
	ClustersNotReadyReason = "ClustersNotReady"
	// ClustersReadyReason: Aether is running on every Node of every selected Cluster.
	ClustersReadyReason = "ClustersReady"
)

// Condition types of an AetherInstallation. It also has the conditions Ready, Stalled and Paused.
const (
	// AppliedCondition reports whether the objects in the workload cluster match the spec. While the
	// cluster is unreachable, the reason is ClusterUnreachable and the AetherAddon's rollout does not wait
	// for it.
	AppliedCondition = "Applied"
	// AgentsReadyCondition reports whether every Node that needs an agent has a Ready, up-to-date agent,
	// and an agent has attached a canary Pod to the network.
	AgentsReadyCondition = "AgentsReady"
	// GuardReadyCondition reports whether all replicas of the aether-guard Deployment are up to date and
	// Ready.
	GuardReadyCondition = "GuardReady"
)

// Reasons of Events on an AetherAddon.
const (
	// InstallingEvent names the Clusters in which the installation of Aether has started.
	InstallingEvent = "Installing"
	// UpdatingEvent names the Clusters that are being updated to the current spec.
	UpdatingEvent = "Updating"
	// RemovingEvent names a Cluster that is no longer selected.
	RemovingEvent = "Removing"
	// TakingOverEvent names the Clusters that were adopted from another AetherAddon. Aether keeps running
	// in them.
	TakingOverEvent = "TakingOver"
	// RolledOutEvent: the current spec has been rolled out to every selected Cluster.
	RolledOutEvent = "RolledOut"
	// ClusterTakenEvent names selected Clusters that are managed by another AetherAddon.
	ClusterTakenEvent = "ClusterTaken"
)

const (
	// AetherFieldManager is the field manager that applies Aether's objects in workload clusters.
	AetherFieldManager = "5spot-aether"

	// AetherUninstalledAnnotation is set on a terminating AetherInstallation once the CNI plugin has been
	// removed from all Nodes. Only the Kubernetes objects remain to be deleted after that.
	AetherUninstalledAnnotation = "5spot.finos.org/uninstalled"

	// AetherReadyGenerationAnnotation is set when the spec of an AetherInstallation that has been Ready
	// changes in a way that does not affect the workload cluster. Its value is the new generation. The
	// AetherAddon's rollout treats it like status.readyGeneration.
	AetherReadyGenerationAnnotation = "5spot.finos.org/ready-generation"
)

// Reasons of an AetherInstallation's conditions. InvalidPatches, ClusterUnreachable, ClusterNotFound
// and ClusterDeleting are used as well.
const (
	// AetherAppliedReason: the objects in the workload cluster match the spec.
	AetherAppliedReason = "Applied"
	// WaitingForRolloutReason: spec.release names a different release of this provider than the running
	// one. The workload cluster is not changed until the AetherAddon's rollout reaches it.
	WaitingForRolloutReason = "WaitingForRollout"
	// ApplyFailedReason: the workload cluster rejected a request. The message quotes the error.
	ApplyFailedReason = "ApplyFailed"
	// UnsupportedClusterReason: the workload cluster is older than Kubernetes 1.30, so Aether is not installed
	// in it. The rollout skips the Cluster until it is upgraded.
	UnsupportedClusterReason = "UnsupportedCluster"
	// NodesWouldLoseAgentReason: the spec was not applied because it would remove the agent from Nodes
	// that have the CNI plugin installed.
	NodesWouldLoseAgentReason = "NodesWouldLoseAgent"
	// BeingDeletedReason: another user or controller deleted one of Aether's objects, and the object is
	// still terminating. It is recreated once the deletion completes.
	BeingDeletedReason = "BeingDeleted"
	// ChangedByOthersReason: another field manager keeps changing fields of Aether's objects. The message
	// names the manager and the fields. They are restored with exponential backoff.
	ChangedByOthersReason = "ChangedByOthers"
	// OwnedByOthersReason: nothing is applied, because the workload cluster has another Aether agent, such as
	// that of the Aether service mesh, or another owner's object has a name that Aether needs. The message names
	// the object and its owner.
	OwnedByOthersReason = "OwnedByOthers"
	// RemovingReason: Aether is being uninstalled from the workload cluster.
	RemovingReason = "Removing"
	// RunningReason: all of Aether's Pods are up to date and Ready.
	RunningReason = "Running"
	// ManagerGuardsReason: no Node accepts a new Pod of the guard, because of taints or because the Nodes are gone. The manager
	// guards the Nodes instead. This needs no action: the AetherInstallation is Ready, and the rollout continues.
	ManagerGuardsReason = "ManagerGuards"
	// StartingReason: some of Aether's Pods are not Ready yet, or are no longer Ready.
	StartingReason = "Starting"
	// PodRejectedReason: the agents are Ready, but Aether failed to attach the canary Pod that tests them.
	// The message quotes the error. The rollout stops at this Cluster.
	PodRejectedReason = "PodRejected"
	// NodesLostAgentReason: some Nodes have the CNI plugin installed, but their taints or labels now
	// exclude them from the agent DaemonSet. New Pods cannot start there. The message names the Nodes.
	NodesLostAgentReason = "NodesLostAgent"
	// NotInstalledReason: the agent DaemonSet or the guard Deployment does not exist.
	NotInstalledReason = "NotInstalled"
)

// Reasons of Events on an AetherInstallation.
const (
	// InstalledEvent: Aether has become Ready with the current spec.
	InstalledEvent = "Installed"
	// DriftCorrectedEvent names an object that was restored after another user or controller changed or
	// deleted it.
	DriftCorrectedEvent = "DriftCorrected"
	// InstallationFailedEvent: installing, running or uninstalling Aether has failed and needs user
	// action. The Event repeats the message of the failed condition.
	InstallationFailedEvent = "Failed"
	// LeftOnNodesEvent: an uninstall may have left Aether's plugin on some Nodes. The Event names either CNI
	// configuration files that could not be edited, in which case Pods still start, or Nodes that were skipped
	// because a patch excludes them. If a skipped Node ever had an agent, it cannot start Pods. All Nodes are
	// skipped if another Aether agent has replaced this provider's.
	LeftOnNodesEvent = "LeftOnNodes"
	// RemovedEvent: Aether has been uninstalled from the workload cluster.
	RemovedEvent = "Removed"
)
