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

// Condition types of a ScheduledMachine that report a problem with a Node. They are absent if there is no
// such problem.
const (
	// NodeCordonedCondition is True if the Node of a running Machine is cordoned.
	NodeCordonedCondition = "NodeCordoned"
	// NodeGatedCondition is True if the Node of a running Machine has a startup taint, such as that of Aether or a
	// NodeGate. The Node counts as missing until the taint is removed.
	NodeGatedCondition = "NodeGated"
	// NodeLeftBehindCondition is True if an earlier Machine appears to have left a Node or a host behind.
	NodeLeftBehindCondition = "NodeLeftBehind"
	// IdleCheckFailedCondition is True if a shutdown cannot close or cordon the Node, or count its Pods. The Node then
	// counts as busy.
	IdleCheckFailedCondition = "IdleCheckFailed"
	// DrainBlockedCondition exists while Cluster API cannot evict a Pod in a drain that it will end by timeout. On a
	// ScheduledMachine, it also exists from the timeout of any drain until the host is deleted. Its time is
	// the start of that drain. If the Machine disappears while the manager is down, this condition shows that Pods may have stopped.
	DrainBlockedCondition = "DrainBlocked"
	// HostKeptCondition exists while a Machine runs whose overdue drain was cancelled by a window.
	HostKeptCondition = "HostKept"
)

// Reasons that report a missing Node or an unwanted host.
const (
	// NodeMissingReason: a Ready, schedulable Node is still missing at its deadline, which is normally 20 minutes
	// after the schedule first required it. The message gives the cause.
	NodeMissingReason = "NodeMissing"
	// HostNotDeletedReason: a host that should be deleted still exists 20 minutes after its drain and volume
	// detach timeouts. A wait without a limit counts as 0. The message describes what blocks the deletion.
	HostNotDeletedReason = "HostNotDeleted"
	// DrainBlockedReason: an eviction was refused, usually by a disruption budget, and the host is not overdue yet. The
	// message names the Pod. This is no warning. A pool has this reason only in its verdict.
	DrainBlockedReason = "DrainBlocked"
	// HostKeptReason: a window has cancelled a drain that was overdue, so the host has not stopped. The message names the Pod.
	// This is a warning, and lasts until a closing succeeds or a user runs the command in the message.
	HostKeptReason = "HostKept"
	// LastWindowFailedReason: the last window ended without the Nodes that it needed. The message gives the time and the
	// cause. This is a warning, and lasts until a Node is usable again.
	LastWindowFailedReason = "LastWindowFailed"
	// DrainTimedOutReason: the last window has failed, because Pods were still running after the timeout of a drain.
	DrainTimedOutReason = "DrainTimedOut"
	// VolumeDetachTimedOutReason: the last window has failed, because a host was deleted while a volume was still attached.
	VolumeDetachTimedOutReason = "VolumeDetachTimedOut"
	// StartupKeyDeclaredReason: nodeTaints has a key that ends in not-ready, which the manager does not apply. Move that
	// taint to the bootstrap configuration or to a NodeGate.
	StartupKeyDeclaredReason = "StartupKeyDeclared"
	// NodeCordonedReason: the Node is cordoned, so it accepts no new Pods.
	NodeCordonedReason = "NodeCordoned"
	// NodeHasStartupTaintReason: a taint whose key ends in not-ready, or the uninitialized taint of the cloud
	// controller manager, keeps new Pods off the Node.
	NodeHasStartupTaintReason = "StartupTaint"
	// NodeWithoutProviderIDReason: Cluster API did not delete a stopped Node with its Machine, usually because it has no providerID.
	// The manager's deletion has failed, or the Node may be in use for something else. Delete it if its host was reset or deleted.
	NodeWithoutProviderIDReason = "NodeWithoutProviderID"
	// IdleCheckFailedReason: the workload cluster is unreachable, or has rejected a request that the shutdown needs.
	IdleCheckFailedReason = "IdleCheckFailed"
	// RequestsBlockedReason: a request to the management cluster is postponed because similar requests for other
	// ScheduledMachines are hanging, usually in an admission webhook.
	RequestsBlockedReason = "RequestsBlocked"
)

// Reasons of Warning Events about a failed startup or drain.
const (
	// MachineReplacedEvent: a Machine that had failed to start was replaced.
	MachineReplacedEvent = "MachineReplaced"
	// DrainTimedOutEvent: a host is deleted after Pods have outlasted nodeDrainTimeout. The message lists these Pods if they
	// are known, and contains the last report of the drain.
	DrainTimedOutEvent = "DrainTimedOut"
)
