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

package pool

// Condition types of a MachineDeployment or MachinePool that has a schedule.
const (
	// ReplicasScheduledCondition reports whether a schedule controls the size of the pool. If it is True, it
	// has the reason Settling, GracePeriod or a reason of the ScheduleActive condition of a ScheduledMachine.
	ReplicasScheduledCondition = "ReplicasScheduled"
	// ScheduleAtRiskCondition is True if the configuration of the pool can keep a schedule transition from
	// having its effect. The message lists all such problems. Otherwise the condition is absent.
	ScheduleAtRiskCondition = "ScheduleAtRisk"
	// ScheduleVerdictCondition holds the verdict on a pool that has ClusterClass variables or the pending taint, but no
	// ScheduledPool. Its message starts with the severity, and it is False for a Problem. Without the schedule variable, it
	// exists only while taints fail or a Node is held too long.
	// While the feature gate ScheduledPools is off, that variable causes the Warning Disabled.
	ScheduleVerdictCondition = "ScheduleVerdict"
	// LastWindowFailedCondition holds the time and the cause of a failed window for a pool that has the schedule variable
	// but no ScheduledPool. It is absent once a new Node completes the pool.
	LastWindowFailedCondition = "LastWindowFailed"
	// RolloutInterruptedCondition exists from the start of a MachineDeployment's rollout until a new Machine is available.
	// It turns True if the pool is scaled to zero before then, which counts as a failed window. A rollout that is less than
	// 20 minutes old, and has neither an error nor an overdue gate, does not count.
	RolloutInterruptedCondition = "RolloutInterrupted"
	// WindowFailedCondition holds a failed window that only the removed Machines or the previous size showed: a host was
	// deleted with Pods or volumes, or Nodes were missing while the manager was down. It is Unknown between the timeout
	// of a drain and the deletion of the host. It exists until a new Machine is Ready.
	WindowFailedCondition = "WindowFailed"
)

// Reasons of ScheduleAtRisk. Each is also emitted as a Warning Event.
const (
	// ClientSideApplyReason: the size of the pool is set in a manifest that kubectl or Argo CD applies on the
	// client side, so the next apply resets it.
	ClientSideApplyReason = "ClientSideApply"
	// PoolVersionSkewReason: the Kubernetes version of the pool does not fit its control plane, so a preflight check
	// of Cluster API will block the next scale-up.
	PoolVersionSkewReason = "PoolVersionSkew"
	// RolloutGatedReason: during a rollout, a Node of the new template stayed gated for longer than a start takes, and none
	// has passed. If the pool is then scaled to zero, this becomes the reason of its failed window.
	RolloutGatedReason = "RolloutGated"
	// ControlPlaneNotStableReason: the upgrade of a Cluster with a ClusterClass has not reached the pool yet, so new
	// Machines wait. It ends without user action.
	ControlPlaneNotStableReason = "ControlPlaneNotStable"
	// NoDrainTimeoutReason: the pool is scaled to zero without a drain timeout, so a PodDisruptionBudget can
	// keep a terminating Machine until the next window.
	NoDrainTimeoutReason = "NoDrainTimeout"
	// AutoscalerConflictReason: the schedule variable sets the replicas of a pool that the cluster-autoscaler
	// also scales.
	AutoscalerConflictReason = "AutoscalerConflict"
	// ScaleFromZeroReason: the window opens with zero replicas, and neither the pool nor its infrastructure
	// template has capacity data for the cluster-autoscaler.
	ScaleFromZeroReason = "ScaleFromZero"
	// CapacityUnknownReason: the window opens with zero replicas, the pool has no capacity data for the
	// cluster-autoscaler, and its infrastructure template cannot be read.
	CapacityUnknownReason = "CapacityUnknown"
	// NoSizeToRestoreReason: the saved size of a pool is missing, invalid or rejected by the API server, or its own autoscaler bounds are invalid.
	// Or the own size of a pool was lost, because the pool was replaced, or lost its last schedule while that had raised it.
	NoSizeToRestoreReason = "NoSizeToRestore"
	// HibernationSupersededReason: a schedule without inside has no effect, because another one has both sizes.
	HibernationSupersededReason = "HibernationSuperseded"
	// PoolTemplateMissingReason: a template of the pool does not exist, so Cluster API cannot create Machines.
	PoolTemplateMissingReason = "PoolTemplateMissing"
	// ProviderLimitReason: a scheduled size is outside the limits of a MachinePool's infrastructure object.
	ProviderLimitReason = "ProviderLimit"
	// ProviderSkipsDrainReason: Cluster API drains no Node of a MachinePool, because the Cluster has neither control plane
	// Machines nor an externally managed control plane. Or nodeDrainTimeout or shutdownWhenIdle is set, but the provider of the MachinePool
	// terminates instances without a drain.
	ProviderSkipsDrainReason = "ProviderSkipsDrain"
	// ManagerOnPoolReason: the manager runs on a Node of a pool that is scaled to zero.
	ManagerOnPoolReason = "ManagerOnPool"
	// NoticeIncompleteReason: a Node may be removed without the taints of shutdownNotice.
	NoticeIncompleteReason = "NoticeIncomplete"
	// NoticeTooLongReason: shutdownNotice covers a whole window.
	NoticeTooLongReason = "NoticeTooLong"
)

// The limits of one ScheduledPool.
const (
	// NotWatchedReason: the manager's --watch-filter excludes a pool or its Cluster. Label them, or give each shard its
	// own ScheduledPool. Ready is False.
	NotWatchedReason = "PoolNotWatched"
	// PoolsReportedCondition is False while the status cannot name all pools. Otherwise it is absent.
	PoolsReportedCondition = "PoolsReported"
	// TooManyPoolsReason: the ScheduledPool matches more than 2,100 pools. All of them are scaled, but the status has
	// only totals for the rest. Divide the pools among several ScheduledPools.
	TooManyPoolsReason = "TooManyPools"
)

// Reasons of other Events on a MachineDeployment or MachinePool.
const (
	// ScaledEvent: the schedule changed the replicas or the autoscaler bounds.
	ScaledEvent = "ScaledBySchedule"
	// RolloutInterruptedEvent: the pool was scaled to zero during a rollout, so all Machines of the next window
	// will use the new template.
	RolloutInterruptedEvent = "RolloutInterrupted"
	// LeftEmptyEvent: the pool lost its last schedule while it had no replicas and none to return to, so nothing will scale it up.
	LeftEmptyEvent = "LeftEmpty"
	// AboveMaximumEvent: the pool got its own autoscaler bounds back, and keeps replicas above their maximum.
	AboveMaximumEvent = "AboveMaximum"
	// VolumeDetachTimedOutEvent: a Machine that the schedule removed is deleted although volumes are still attached.
	VolumeDetachTimedOutEvent = "VolumeDetachTimedOut"
)
