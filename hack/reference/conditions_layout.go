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

package main

// section is a heading of the conditions reference, with an optional table of constants.
type section struct {
	// text is the heading and the introduction, in Markdown.
	text string
	// id is the key under which hack/compatibility compares the rows of the table with the latest release. It must not
	// change, even if the heading does. Tables that were split after a release share their id.
	id string
	// block names a constant. The table lists all constants of the const declaration that contains it.
	block string
	// add and omit name constants to add to the table or to remove from it.
	add, omit []string
}

// conditionSections is the layout of the conditions reference, by kind and then by condition.
var conditionSections = []section{{
	text: "# Conditions and Events\n\n" +
		"This page lists the conditions, condition reasons and Event reasons of each kind. `kubectl describe` shows them for\n" +
		"an object, and the [kubectl plugin](kubectl.md) summarizes them. A message gives the cause, and quotes any error.\n" +
		"To diagnose a problem by its symptom, see [Troubleshooting](../troubleshooting.md).",
}, {
	text: "## ScheduledMachine\n\n" +
		"A ScheduledMachine has the following conditions, and the sections below list their reasons. `Stalled` has the same\n" +
		"reason as `Ready`.",
	id:    "Condition types of a ScheduledMachine",
	block: "ReadyCondition",
	add:   []string{"NodeCordonedCondition", "NodeGatedCondition", "NodeLeftBehindCondition", "IdleCheckFailedCondition", "DrainBlockedCondition", "HostKeptCondition"},
}, {
	text: "### Ready\n\n" +
		"If no Machine is scheduled, `Ready` has the reason of `ScheduleActive`. If another condition reports a problem,\n" +
		"`Ready` has the reason of that condition. Otherwise it has one of these reasons.",
	id:    "Reasons of MachineReady",
	block: "MachineStartingReason",
	add:   []string{"WaitingForShutdownGraceReason", "DrainBlockedReason", "NodeMissingReason", "HostNotDeletedReason"},
}, {
	text:  "### ScheduleActive",
	id:    "Reasons of ScheduleActive and ScheduleValid",
	block: "InWindowReason",
	omit:  []string{"ScheduleValidReason"},
}, {
	text: "### ScheduleValid",
	id:   "Reasons of ScheduleActive and ScheduleValid",
	add:  []string{"ScheduleValidReason", "InvalidSpecReason"},
}, {
	text:  "### ObjectsValid",
	id:    "Reasons of ObjectsValid",
	block: "ObjectsAcceptedReason",
	add:   []string{"NameTakenReason", "CreateFailedReason", "TemplateNotFoundReason", "PoolNotFoundReason", "SSHKeyNotFoundReason", "VersionMissingReason"},
}, {
	text: "### MachineReady\n\n" +
		"If none of these reasons applies, the condition mirrors the Machine's `Ready` condition, including its reason.",
	id:    "Reasons of MachineReady",
	block: "NoMachineReason",
	add:   []string{"VersionSkewReason", "ControlPlaneNotStableReason", "PoolNotFoundReason", "RequestsBlockedReason", "NodeWithoutMachineReason"},
}, {
	text:  "### MachineUpToDate",
	id:    "Reasons of MachineUpToDate",
	block: "MachineUpToDateReason",
}, {
	text:  "### NodeTainted",
	id:    "Reasons of NodeTainted and TaintOwnershipConflict",
	block: "TaintsAppliedReason",
	add:   []string{"StartupKeyDeclaredReason"},
	omit:  []string{"NoConflictReason"},
}, {
	text: "### TaintOwnershipConflict",
	id:   "Reasons of NodeTainted and TaintOwnershipConflict",
	add:  []string{"TaintOwnershipConflictReason", "NoConflictReason"},
}, {
	text:  "### NodeHeld",
	id:    "Reasons of NodeHeld",
	block: "WaitingForTaintsReason",
}, {
	text: "### NodeCordoned, NodeGated and NodeLeftBehind",
	id:   "Reasons of NodeCordoned, NodeGated and NodeLeftBehind",
	add:  []string{"NodeCordonedReason", "NodeHasStartupTaintReason", "NodeWithoutProviderIDReason", "NodeWithoutMachineReason"},
}, {
	text: "### IdleCheckFailed",
	id:   "Reasons of IdleCheckFailed",
	add:  []string{"IdleCheckFailedReason"},
}, {
	text:  "### ReclaimArmed",
	id:    "Reasons of ReclaimArmed",
	block: "ReclaimArmedReason",
	add:   []string{"ClusterUnreachableReason"},
}, {
	text: "### Verdict\n\n" +
		"`status.verdict` has the reason of the most important condition, or one of these reasons, for which the manager also emits a Warning Event.",
	id:  "Reasons of the verdict of a ScheduledMachine",
	add: []string{"LastWindowFailedReason", "DrainTimedOutReason", "VolumeDetachTimedOutReason", "HostKeptReason"},
}, {
	text: "The verdict of a ScheduledMachine or a pool can also have this reason, without an Event.",
	id:   "Reasons of a verdict about declared taints",
	add:  []string{"StartupKeyDeclaredReason"},
}, {
	text: "### ScheduledMachine Events\n\n" +
		"A problem that needs user action also produces a Warning Event with the same reason as its condition.",
	id:    "Reasons of Events on a ScheduledMachine",
	block: "MachineCreatedEvent",
	omit:  []string{"TargetNotFoundEvent"},
	add:   []string{"MachineReplacedEvent", "DrainTimedOutEvent", "leftnodes.NodeDeletedEvent", "remotemachines.FinalizerRemovedEvent"},
}, {
	text: "## ScheduledPool\n\n" +
		"A ScheduledPool has the conditions `Ready`, `Stalled`, `Paused` and [`ScheduleActive`](#scheduleactive), and repeats the\n" +
		"`ScheduleAtRisk` condition of its pools. With `nodeTaints`, it also has [`NodeTainted`](#nodetainted) and `TaintOwnershipConflict`,\n" +
		"whose problems appear in `Ready`. Here, `NodeTainted` can also have the reason `TaintsNotObserved`, `Settling` or `SchedulePaused`.\n" +
		"A problem that needs user action also produces a Warning Event. `Ready`\n" +
		"has the reason `InvalidSpec`, `ScheduleNotFound`, `Disabled`, `ClusterNotFound` or `ClusterDeleting`, or one of these.",
	id:    "Reasons of Ready on a ScheduledPool",
	block: "PoolAtSizeReason",
	add:   []string{"NodeMissingReason", "HostNotDeletedReason", "NodeCordonedReason", "ClusterUnreachableReason", "pool.NotWatchedReason"},
}, {
	text:  "A ScheduledPool has the condition `NodeLeftBehind` only while one of these reasons applies.",
	id:    "Reasons of NodeLeftBehind on a ScheduledPool",
	block: "NodeWithoutMachineReason",
	add:   []string{"NodeWithoutProviderIDReason"},
}, {
	text: "A ScheduledPool that is past its [limit](../operations/configuration.md#sizing) has this condition and reason, and gets a Warning Event.",
	id:   "PoolsReported on a ScheduledPool",
	add:  []string{"pool.PoolsReportedCondition", "pool.TooManyPoolsReason"},
}, {
	text: "## SharedSchedule\n\n" +
		"A SharedSchedule has the conditions `Ready` and `Stalled`. If the schedule can be evaluated, `Ready` is True and\n" +
		"has one of the [reasons of ScheduleActive](#scheduleactive). `Ready` is False if the spec is invalid\n" +
		"(`InvalidSpec`) or refers to a missing SharedSchedule (`ScheduleNotFound`). In that case the manager emits a\n" +
		"Warning Event with the same reason and sets `Stalled`. It emits an `Overridden` Event when a ScheduleOverride takes\n" +
		"effect. A list of exceptions, such as holidays, has one more condition.",
	id:    "Additional conditions of a SharedSchedule",
	block: "ExceptionsCurrentCondition",
}, {
	text: "### ExceptionsCurrent\n\nIf this condition is False, the manager emits a Warning Event with the same reason.\n" +
		"The ScheduledMachines and ScheduledPools that use the list repeat the condition while it is False.",
	id:    "Reasons of ExceptionsCurrent",
	block: "ExceptionsCurrentReason",
}, {
	text: "## ScheduleOverride\n\nA ScheduleOverride has no conditions. The manager emits this Warning Event for it.",
	id:   "Reasons of Events on a ScheduleOverride",
	add:  []string{"TargetNotFoundEvent"},
}, {
	text: "## Booking\n\n" +
		"A Booking has the conditions `Ready` and `Stalled`, and `LastWindowFailed` if it began and ended while the manager was down.\n" +
		"If something outranks the Booking, `Ready` has the reason `SchedulePaused` or a\n" +
		"[reason of ScheduleActive](#scheduleactive), such as `OverriddenOff`. If a problem keeps the booked Nodes from starting, `Ready` has its reason.\n" +
		"Both cases produce a Warning Event. Otherwise the reason is `InvalidSpec`, `ClusterNotFound`, `ClusterDeleting` or one of these.",
	id:    "Reasons of Ready on a Booking",
	block: "BookingNodesReadyReason",
}, {
	text: "## NodeGate\n\n" +
		"A NodeGate has the conditions `Ready`, `Stalled` and `Paused`. `Ready` has one of these reasons, or `InvalidSelector`,\n" +
		"`ClusterUnreachable`, `PatchFailed` or `Paused`.",
	id:    "Reasons of a NodeGate's Ready condition",
	block: "GateActiveReason",
}, {
	text: "### NodeGate problems\n\n" +
		"An entry of `status.problems` has a reason of `Ready`, or one of these reasons, which do not make `Ready` False.",
	id:    "Reasons of a NodeGate's problems",
	block: "GateNodeGatedReason",
}, {
	text: "### NodeGate Events\n\n" +
		"The manager emits these Events for Nodes in the workload cluster. In a dry run, it emits them for the NodeGate\n" +
		"instead. A problem that makes `Ready` False also produces a Warning Event for the NodeGate.",
	id:    "Reasons of a NodeGate's Events on a Node",
	block: "NodeGatedEvent",
}, {
	text: "## AetherAddon\n\n" +
		"An AetherAddon has these conditions in addition to `Ready`, `Stalled` and `Paused`.",
	id:    "Condition types of an AetherAddon",
	block: "ClustersSelectedCondition",
}, {
	text: "### ClustersSelected",
	id:   "Reasons of an AetherAddon's conditions",
	add:  []string{"ClustersSelectedReason", "InvalidSelectorReason", "ClusterTakenReason"},
}, {
	text: "### RolledOut\n\n" +
		"A rollout [stops waiting for a few Nodes](api.md#rollout) only if at least half of the Cluster's Nodes have a Ready, updated agent.\n" +
		"Uninstalls come last, so a Cluster keeps Aether if you select it again before its uninstall starts.",
	id:  "Reasons of an AetherAddon's conditions",
	add: []string{"RolledOutReason", "RollingOutReason", "WaitingForClustersReason", "InvalidPatchesReason", "WriteFailedReason"},
}, {
	text: "### ClustersReady",
	id:   "Reasons of an AetherAddon's conditions",
	add:  []string{"ClustersReadyReason", "ClustersNotReadyReason"},
}, {
	text:  "### AetherAddon Events",
	id:    "Reasons of Events on an AetherAddon",
	block: "InstallingEvent",
}, {
	text: "## AetherInstallation\n\n" +
		"An AetherInstallation has these conditions in addition to `Ready`, `Stalled` and `Paused`.",
	id:    "Condition types of an AetherInstallation",
	block: "AppliedCondition",
	add:   []string{"aether.PodsBypassedCondition"},
}, {
	text: "### Applied\n\n" +
		"The reason can also be `InvalidPatches`, `ClusterUnreachable`, `ClusterNotFound` or `ClusterDeleting`.",
	id:    "Reasons of an AetherInstallation's conditions",
	block: "AetherAppliedReason",
	omit:  []string{"RunningReason", "ManagerGuardsReason", "StartingReason", "PodRejectedReason", "NodesLostAgentReason", "NotInstalledReason"},
}, {
	text: "### AgentsReady and GuardReady\n\n" +
		"On a Node with a `NoSchedule` taint that `spec.agent.tolerations` does not list, an existing agent keeps running but is not updated or replaced.",
	id:  "Reasons of an AetherInstallation's conditions",
	add: []string{"RunningReason", "ManagerGuardsReason", "StartingReason", "PodRejectedReason", "NodesLostAgentReason", "NotInstalledReason"},
}, {
	text: "### PodsBypassed",
	id:   "Reasons of an AetherInstallation's conditions",
	add:  []string{"aether.PodsBypassedReason"},
}, {
	text:  "### AetherInstallation Events",
	id:    "Reasons of Events on an AetherInstallation",
	block: "InstalledEvent",
}, {
	text: "## Machine\n\n" +
		"If a pool has declared taints, or lists the pending taint in its field taints, its Machines have the conditions\n" +
		"[NodeTainted](#nodetainted), [TaintOwnershipConflict](#taintownershipconflict) and [NodeHeld](#nodeheld).\n\n" +
		"In a Cluster with a NodeGate or Aether, Machines have the condition [NodeGated](../api/nodegate.md#stop-a-rollout-at-a-gated-node), with these reasons.",
	id:    "Reasons of NodeGated on a Machine",
	block: "NodeNotGatedReason",
	add:   []string{"NodeHasStartupTaintReason"},
}, {
	text: "## MachineDeployment\n\n" +
		"A MachineDeployment or MachinePool has these conditions if a ScheduledPool or the ClusterClass variable `schedule` applies to it.",
	id:    "Condition types of a MachineDeployment that has a schedule",
	block: "pool.ReplicasScheduledCondition",
	add:   []string{"DrainBlockedCondition"},
}, {
	text:  "### ReplicasScheduled",
	id:    "Reasons of ReplicasScheduled and of Events on a MachineDeployment",
	block: "sizing.ReplicasPinnedReason",
}, {
	text:  "### ScheduleAtRisk",
	id:    "Reasons of ScheduleAtRisk",
	block: "pool.ClientSideApplyReason",
}, {
	text: "### MachineDeployment Events\n\n" +
		"The manager also emits `ScaledBySchedule` and `AutoscalerTaintsFailed` for MachinePools.",
	id:    "Reasons of ReplicasScheduled and of Events on a MachineDeployment",
	block: "pool.ScaledEvent",
	add:   []string{"DrainTimedOutEvent", "pooltaints.AutoscalerTaintsFailedEvent", "remotemachines.FinalizerRemovedEvent"},
}, {
	text: "## ExtensionConfig\n\n" +
		"The manager emits these Events for the ExtensionConfig `5spot`.",
	id:    "Reasons of Events on an ExtensionConfig",
	block: "extension.RefusedEvent",
}, {
	text: "## ValidatingAdmissionPolicy\n\n" +
		"The manager emits this Event in the namespace `default`.",
	id:    "Reasons of Events on a ValidatingAdmissionPolicy",
	block: "policies.NotRetainedEvent",
}, {
	text: "## Node\n\n" +
		"Aether emits these Events for Nodes in the workload cluster.",
}, {
	text: "### Guard Events\n\n" +
		"The guard holds a Node open if the `maxClosed` limit that you have set is reached (`MaxClosed`), or if the Node is older than the installation\n" +
		"and has never had a Ready agent (`NeverServed`). It also opens a new Node for a webhook that must admit the agent's Pod.\n" +
		"When the manager [stands in for the guard](../api/aetheraddon.md#who-guards-the-nodes), it emits the same Events, from the source `5spot-guard`.",
	id:    "Reasons of the guard's Events on a Node",
	block: "replica.HeldOpenEvent",
}, {
	text:  "### Agent Events",
	id:    "Reasons of an agent's Events on its Node",
	block: "agent.AgentReadyEvent",
}}
