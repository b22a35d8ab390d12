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
	// NodeGateFinalizer blocks the deletion of a NodeGate until its taint has been removed from all Nodes.
	NodeGateFinalizer = "5spot.finos.org/nodegate"

	// NodeGateClustersAnnotation lists the Clusters whose Nodes may have a NodeGate's taint, as
	// comma-separated name=time entries. The time is when the NodeGate first applied to the Cluster. The
	// list is an annotation because `clusterctl move` and backups do not preserve the status.
	NodeGateClustersAnnotation = "5spot.finos.org/gated-clusters"

	// NodeGateRecordAnnotationPrefix and a hash of the taint key form the Node annotation in which a
	// NodeGate records the Node's boot ID and how long the Node has waited. The manager reads it after a restart.
	NodeGateRecordAnnotationPrefix = "5spot.finos.org/gate-"

	// SkipGatesAnnotation exempts a Node from NodeGates. Users set it on the Node, to a comma-separated list of
	// NodeGate names.
	SkipGatesAnnotation = "5spot.finos.org/skip-gates"
)

// Reasons of a NodeGate's Ready condition.
const (
	// GateActiveReason: the NodeGate works in every selected Cluster.
	GateActiveReason = "Active"
	// GateDryRunReason: the NodeGate found no problem, but taints no Node because spec.dryRun is true.
	GateDryRunReason = "DryRun"
	// GateNoClustersReason: spec.clusterSelector matches no Cluster. Ready is True.
	GateNoClustersReason = "NoClustersSelected"
	// GateSyncingReason: the manager has not read the Nodes, DaemonSets and Pods of a Cluster yet. If a
	// request failed, the message quotes the error.
	GateSyncingReason = "Syncing"
	// GateDaemonSetNotFoundReason: an entry of spec.daemonSets matches no DaemonSet in a Cluster. No Node
	// is tainted for that entry, unless spec.nodeSelector selects it.
	GateDaemonSetNotFoundReason = "DaemonSetNotFound"
	// GateNotToleratedReason: the taint would block a Pod that is needed to remove it, so the NodeGate
	// keeps no Node of that Cluster tainted. The message names the missing toleration.
	GateNotToleratedReason = "NotTolerated"
	// GateKeyInUseReason: another NodeGate or an AetherInstallation manages the same taint key in a Cluster.
	GateKeyInUseReason = "TaintKeyInUse"
	// GateTaintConflictReason: another controller keeps adding the taint to a Node. The message names its
	// field manager. The taint is removed with exponential backoff.
	GateTaintConflictReason = "TaintConflict"
	// GateNoReadyPodsReason: a Node has waited for 10 minutes in which no comparable Node was ready. The NodeGate
	// has removed its taint from the Node, in case the taint is the cause. The message names the DaemonSets and
	// Pods that the taint kept off the Node.
	GateNoReadyPodsReason = "NoReadyPods"
	// GateTimedOutReason: a Node has waited for spec.timeout, so the NodeGate has removed its taint from the Node.
	GateTimedOutReason = "TimedOut"
	// GateClusterNotWatchedReason: a Cluster whose Nodes may have the taint has lost the label that the manager's
	// --watch-filter selects, so the taint is neither added nor removed.
	GateClusterNotWatchedReason = "ClusterNotWatched"
	// GateLimitReachedReason: a DaemonSet is unready on a Node, but the Node is not tainted because
	// spec.maxGated is reached.
	GateLimitReachedReason = "MaxGatedReached"
	// GateAllNodesGatedReason: every Node of a Cluster that should run the DaemonSets has the taint. This is
	// normal while a pool wakes, so the Warning Event waits for 5 minutes.
	GateAllNodesGatedReason = "AllNodesGated"
	// GateRemovingTaintReason: the NodeGate was deleted or no longer selects a Cluster, and its taint has
	// not been removed from that Cluster yet.
	GateRemovingTaintReason = "RemovingTaint"
)

// Reasons in a NodeGate's status.problems that do not make Ready False.
const (
	// GateNodeGatedReason: the Node has the taint, or would have it in a dry run. The message explains what
	// the Node waits for.
	GateNodeGatedReason = "Gated"
	// GateNeverReadyReason: the Node is not tainted because it is older than the NodeGate or a DaemonSet, and
	// the DaemonSets have not been ready on it since.
	GateNeverReadyReason = "NeverReady"
	// GateTaintKeptReason: Nodes have a taint with the NodeGate's key, which the NodeGate does not remove because
	// it is a dry run. The manager also emits a Warning Event.
	GateTaintKeptReason = "TaintKept"
	// GateBlocksDaemonSetsReason: a dry run has found DaemonSets that the taint would keep off new Nodes. They need
	// a toleration only if the gate's agents depend on them.
	GateBlocksDaemonSetsReason = "BlocksDaemonSets"
	// GatePausedReason: the NodeGate or the Cluster is paused, so the taint is neither added nor removed.
	GatePausedReason = "Paused"
)

// Reasons of a NodeGate's Events on a Node.
const (
	// NodeGatedEvent: the NodeGate added its taint because the Node is new, has rebooted or has an unready
	// DaemonSet.
	NodeGatedEvent = "NodeGated"
	// NodeUngatedEvent: the NodeGate removed its taint. The message gives the reason.
	NodeUngatedEvent = "NodeUngated"
	// NodeUnprotectedEvent: a DaemonSet is unready on the Node, but the NodeGate did not add its taint. The
	// message gives the reason.
	NodeUnprotectedEvent = "NodeUnprotected"
)

// Reasons of a Machine's NodeGated condition while it is not True.
const (
	// NodeNotGatedReason: the Node has passed all gates, or none applies to it. The condition is False.
	NodeNotGatedReason = "NotGated"
	// GatesPendingReason: the Node has not passed a gate, but is not known to be waiting behind its taint. For
	// example, the Cluster is unreachable or paused, or the deadline has released the Node. The condition is Unknown.
	GatesPendingReason = "GatesPending"
)
