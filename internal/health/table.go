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

package health

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
)

// GatedLimit is how long a Node may be gated before that is a problem. The alert FiveSpotNodeGated has the same delay.
const GatedLimit = 10 * time.Minute

// Rule describes how to judge a reason.
type Rule struct {
	Health Health
	// Stalls is true if only a user can end the problem, so that it sets the Stalled condition.
	Stalls bool
	// Delay is how long a problem may last before Stalled is True, or how long progress may keep an object from being
	// Ready. Progress without a delay has no limit.
	Delay time.Duration
	// Remote is true if the reason describes the workload cluster. An outage can cause it, and pools are still scaled.
	Remote bool
	// Elsewhere is true if the object only waits for its Cluster, its Nodes or a rollout.
	Elsewhere bool
	// Frequent is true if the status changes often while Ready has the reason, so that its writes are combined.
	Frequent bool
	// Suspended is true if the reason explains why a healthy object has no effect.
	Suspended bool
	// DespiteReady is true if the reason is a problem even as the reason of a Ready condition that is True.
	DespiteReady bool
	// WhileDelaying replaces Health while the state delays a start or a stop.
	WhileDelaying Health
}

// Reasons has one rule for each reason that the manager reports in a status.
var Reasons = []struct {
	Rule
	Names []string
}{
	{Rule{Health: OK}, []string{
		"Accepted", "Active", "Adopted", "Applied", "Armed", "AtDesiredSize", "ClustersReady", "Current", "ForcedOffByException",
		"ForcedOnByException", "InWindow", "NextMachine", "NoClustersSelected", "NoConflict", "NoMachine", "NotChecked", "OutOfWindow",
		"OverriddenOff", "OverriddenOn", "Ready", "ReclaimAgentStarting", "Reclaimed", "RolledOut", "Running", "Selected", "StartingEarly",
		"UpToDate", "Valid",
	}},
	{Rule{Health: OK}, []string{"Booked", "Ended", "NodesReady", "Upcoming"}},
	{Rule{Health: OK}, []string{"ExceptionsUnused", "ManagerGuards", "NotGated"}},
	{Rule{Health: OK, Suspended: true}, []string{"ControlPlanePool", "Disabled", "DryRun", "KillSwitch", "StoppedWhileDisabled"}},

	{Rule{Health: Progressing, Delay: outcome.ProgressDeadline}, []string{
		"Deleting", "GracePeriod", "Removing", "RemovingTaint", "Settling", "StartupTaint", "Syncing", "WaitingForTaints",
	}},
	{Rule{Health: Progressing, Delay: outcome.ProgressDeadline, Frequent: true}, []string{
		"ClustersNotReady", "DrainBlocked", "ScalingDown", "ScalingPending", "ScalingUp", "ShuttingDown", "Starting", "TaintsNotObserved",
	}},
	{Rule{Health: Progressing, Delay: GatedLimit}, []string{"Gated"}},
	{Rule{Health: Progressing, Elsewhere: true}, []string{
		"AllNodesGated", "ClusterDeleting", "ControlPlaneNotStable", "WaitingForClusters", "WaitingForRollout",
	}},
	// A cordon is maintenance. Ready has another reason if the Node misses its deadline.
	{Rule{Health: Progressing}, []string{"NodeCordoned"}},
	{Rule{Health: Progressing, Frequent: true}, []string{"RollingOut"}},

	// Each of these raises an alert, so a user must be able to end it. Planned work belongs above.
	{Rule{Health: Warning}, []string{
		"AutoscalerConflict", "CapacityUnknown", "ClientSideApply", "ExceptionsRunningOut",
		"HibernationSuperseded", "IdleCheckFailed", "ManagerOnPool", "NeverReady", "NoDrainTimeout", "NoHostCleanup",
		"NodeWithoutProviderID", "NoticeIncomplete", "NoticeTooLong", "PendingTaintMissing", "ProviderLimit", "ProviderSkipsDrain",
		"ReclaimedHostReused", "TaintKept", "TemplateWillGo", "UnknownFailureDomain",
	}},
	{Rule{Health: Warning}, []string{"BlocksDaemonSets", "GatesPending"}},
	{Rule{Health: Warning}, []string{"TooManyPools"}},
	{Rule{Health: Warning}, []string{"StartupKeyDeclared"}},
	{Rule{Health: Warning}, []string{"DrainTimedOut", "HostKept", "LastWindowFailed", "VolumeDetachTimedOut"}},
	{Rule{Health: Warning}, []string{"EarlyPodsRemain", "PodsBypassed"}},
	// A user has asked for these, so they raise no alert. A pause raises one while it delays something.
	{Rule{Health: Warning}, []string{"Paused", "ScaledByOthers"}},
	{Rule{Health: Warning, WhileDelaying: Problem}, []string{"SchedulePaused"}},
	{Rule{Health: Unknown, Remote: true, Elsewhere: true}, []string{"ClusterUnreachable"}},

	{Rule{Health: Problem}, []string{
		"ClusterNotWatched", "DeletionDeferred", "PoolNotWatched", "RequestsBlocked", "ScalingBlocked",
	}},
	{Rule{Health: Problem, DespiteReady: true}, []string{"AboveScheduledSize"}},
	// These do not stall, because the object itself is valid, and its size is applied.
	{Rule{Health: Problem}, []string{"ExceptionsExpired", "ScaleFromZero"}},
	// It also occurs during an upgrade without a ClusterClass, which Helm or Flux would roll back if an object stalled.
	{Rule{Health: Problem}, []string{"PoolVersionSkew"}},
	// It does not stall, because it outlasts a repair of the agent until the next start.
	{Rule{Health: Problem}, []string{"RolloutGated"}},
	{Rule{Health: Problem, Remote: true}, []string{
		"BeingDeleted", "MaxGatedReached", "NoNodeYet", "NoReadyPods", "NodeHeldTooLong", "NodeNotReady", "NotInstalled", "NotReady",
		"ReclaimAgentNotReady", "ReclaimFailed", "TimedOut", "WaitingForPreviousMachine",
	}},
	{Rule{Health: Problem, Stalls: true}, []string{"InvalidPatches", "InvalidSelector", "InvalidSpec"}},
	{Rule{Health: Problem, Stalls: true, Remote: true}, []string{"HostNotDeleted", "InvalidTaints", "NodeMissing"}},
	// These can resolve themselves. For example, a GitOps tool may apply a template shortly after the object that refers to it.
	{Rule{Health: Problem, Stalls: true, Delay: time.Minute}, []string{
		"ClusterTaken", "CreateFailed", "DeleteFailed", "InvalidSchedule", "NameTaken", "NoSizeToRestore",
		"NodeWithoutMachine", "PoolNotFound", "PoolTemplateMissing", "ReplicasPinned", "SSHKeyNotFound", "ScaleFailed", "ScheduleNotFound",
		"TaintKeyInUse", "TemplateNotFound", "UnknownField", "UnsupportedCluster", "VersionMissing", "VersionSkew", "WriteFailed",
	}},
	{Rule{Health: Problem, Stalls: true, Delay: time.Minute, Remote: true}, []string{
		"ApplyFailed", "ChangedByOthers", "NodesLostAgent", "NodesWouldLoseAgent", "NotTolerated", "OwnedByOthers", "PatchFailed",
		"PodRejected", "TaintConflict", "TaintOwnershipConflict",
	}},
	{Rule{Health: Problem, Stalls: true, Delay: time.Minute, Elsewhere: true}, []string{"ClusterNotFound"}},
	{Rule{Health: Problem, Stalls: true, Delay: time.Minute}, []string{"NothingMatches", "TooManyBookings"}},
	// A new Cluster needs time to install its add-ons.
	{Rule{Health: Problem, Stalls: true, Delay: 10 * time.Minute, Remote: true}, []string{"DaemonSetNotFound"}},
}

// worstOfBooking limits the rank of a Booking's reasons. Its pools report their own problems, and the mistake of one
// user must not fail the checks of the whole fleet.
const worstOfBooking = Warning

// Conditions lists the conditions that can report a fault while Ready is True, with the status in which they do.
var Conditions = []struct {
	Type  string
	Fault metav1.ConditionStatus
}{
	{"ObjectsValid", metav1.ConditionFalse},
	{"ReplicasScheduled", metav1.ConditionFalse},
	{"TaintOwnershipConflict", metav1.ConditionTrue},
	{"Paused", metav1.ConditionTrue},
	{"NodeCordoned", metav1.ConditionTrue},
	{"NodeGated", metav1.ConditionTrue},
	{"NodeHeld", metav1.ConditionFalse},
	{"NodeLeftBehind", metav1.ConditionTrue},
	{"IdleCheckFailed", metav1.ConditionTrue},
	{"HostKept", metav1.ConditionTrue},
	{"ReclaimArmed", metav1.ConditionFalse},
	{"ScheduleAtRisk", metav1.ConditionTrue},
	{"PoolsReported", metav1.ConditionFalse},
	{"ExceptionsCurrent", metav1.ConditionFalse},
	{"PodsBypassed", metav1.ConditionTrue},
}
