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

// ScheduledPoolOverrideSuffix follows the name of a ScheduledPool in the name of its ScheduleOverride.
const ScheduledPoolOverrideSuffix = ".scheduledpool"

// Reasons of Ready on a ScheduledPool. If the schedule cannot be evaluated, Ready has the reason of
// ScheduleActive.
const (
	// PoolAtSizeReason: every pool has its desired number of Ready Nodes, which can be zero. Ready is True.
	PoolAtSizeReason = "AtDesiredSize"
	// PoolScalingPendingReason: the current size of the schedule has not been written to a pool yet. Ready is
	// Unknown.
	PoolScalingPendingReason = "ScalingPending"
	// PoolScalingUpReason: a pool is waiting for Nodes. Ready is False until the pool has its scheduled
	// minimum, or one Node if that minimum is zero. After 20 minutes without them, the reason changes to
	// NodeMissing.
	PoolScalingUpReason = "ScalingUp"
	// PoolScalingDownReason: surplus Machines are in their grace period, or are being drained or deleted. Ready is True.
	PoolScalingDownReason = "ScalingDown"
	// PoolScaledByOthersReason: a user or another controller scaled a pool below its scheduled size. The pool
	// keeps that size until the next schedule transition. Ready is False, and the verdict is a Warning that raises no
	// alert. The removed Nodes fail no window.
	PoolScaledByOthersReason = "ScaledByOthers"
	// PoolAboveSizeReason: a user or another controller scaled a pool above its scheduled size. The pool keeps
	// that size until the next schedule transition. Ready is True.
	PoolAboveSizeReason = "AboveScheduledSize"
	// PoolSettlingReason: the schedules of a pool have changed, and its new size waits for the settling time. The
	// message gives the size, the time and the cause. Ready is True.
	PoolSettlingReason = "Settling"
	// PoolScalingBlockedReason: Cluster API cannot create the missing Machines, for example because a preflight
	// check fails or a terminating Machine still counts as a replica. The message gives the cause.
	PoolScalingBlockedReason = "ScalingBlocked"
	// PoolReplicasPinnedReason: the Cluster's topology or another tool owns the size of a pool, and takeOver or its
	// admission policy is missing. The message names the remedies.
	PoolReplicasPinnedReason = "ReplicasPinned"
	// PoolScaleFailedReason: the request to scale a pool, or to mark its surplus Machines, failed. The message contains the error.
	PoolScaleFailedReason = "ScaleFailed"
	// PoolInvalidScheduleReason: a pool does not shrink because another schedule that matches it is invalid.
	PoolInvalidScheduleReason = "InvalidSchedule"
	// PoolSchedulePausedReason: a pool has missed a transition because the pool, its Cluster or another
	// ScheduledPool that matches it is paused. A paused ScheduledPool also blocks a new value of a taint.
	PoolSchedulePausedReason = "SchedulePaused"
	// PoolNotFoundReason: no MachineDeployment or MachinePool of workers matches the ScheduledPool, or the
	// templatesFrom of a ScheduledMachine.
	PoolNotFoundReason = "PoolNotFound"
)

// NodeWithoutMachineReason means that a Ready Node, or the infrastructure object of a ScheduledMachine, has no Machine, for example
// after a restore, or because its host was not reset. Nothing deletes such a host. Drain the Node, reset or delete the host, and delete the Node.
const NodeWithoutMachineReason = "NodeWithoutMachine"
