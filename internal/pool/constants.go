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
	// has the reason GracePeriod or a reason of the ScheduleActive condition of a ScheduledMachine.
	ReplicasScheduledCondition = "ReplicasScheduled"
	// ScheduleAtRiskCondition is True if the configuration of the pool can keep a schedule transition from
	// having its effect. The message lists all such problems. Otherwise the condition is absent.
	ScheduleAtRiskCondition = "ScheduleAtRisk"
)

// Reasons of ReplicasScheduled.
const (
	// GracePeriodReason: the pool is larger than its scheduled size, and gracefulShutdownTimeout has not
	// expired yet.
	GracePeriodReason = "GracePeriod"
	// ReplicasPinnedReason: the Cluster's topology, a GitOps tool or an external autoscaler sets the size of
	// the pool, so the schedule is not applied. The message names the owner and the line to change.
	ReplicasPinnedReason = "ReplicasPinned"
	// InvalidScheduleReason: a schedule of the pool is invalid or refers to a missing SharedSchedule, so the
	// size is left unchanged.
	InvalidScheduleReason = "InvalidSchedule"
	// SchedulePausedReason: a ScheduledPool that matches the pool is paused, so the size is left unchanged.
	SchedulePausedReason = "SchedulePaused"
	// ScaleFailedReason: the pool could not be scaled. The message contains the error.
	ScaleFailedReason = "ScaleFailed"
	// ScalingBlockedReason: the schedule variable has set the replicas, but Cluster API cannot create or drain
	// a Machine. A ScheduledPool reports such problems in its own Ready condition.
	ScalingBlockedReason = "ScalingBlocked"
)

// Reasons of ScheduleAtRisk. Each is also emitted as a Warning Event.
const (
	// ClientSideApplyReason: the size of the pool is set in a manifest that kubectl or Argo CD applies on the
	// client side, so the next apply resets it.
	ClientSideApplyReason = "ClientSideApply"
	// PoolVersionSkewReason: the pool does not have the Kubernetes version of its Cluster, so a preflight check
	// of Cluster API will block the next scale-up.
	PoolVersionSkewReason = "PoolVersionSkew"
	// NoDrainTimeoutReason: the pool is scaled to zero without a drain timeout, so a PodDisruptionBudget can
	// keep a terminating Machine until the next window.
	NoDrainTimeoutReason = "NoDrainTimeout"
	// AutoscalerConflictReason: the schedule variable sets the replicas of a pool that the cluster-autoscaler
	// also scales.
	AutoscalerConflictReason = "AutoscalerConflict"
	// ScaleFromZeroReason: the window opens with zero replicas, and the pool has no capacity annotations for
	// the cluster-autoscaler.
	ScaleFromZeroReason = "ScaleFromZero"
)

// Reasons of other Events on a MachineDeployment or MachinePool.
const (
	// ScaledEvent: the schedule changed the replicas or the autoscaler bounds.
	ScaledEvent = "ScaledBySchedule"
	// RolloutInterruptedEvent: the pool was scaled to zero during a rollout, so all Machines of the next window
	// will use the new template.
	RolloutInterruptedEvent = "RolloutInterrupted"
)

// Annotations in which the manager keeps the state of a pool. They are written in the same request as the
// size, so they survive a crash, and `clusterctl move` copies them.
const (
	// RecordAnnotation holds the last scheduled size that was applied and the time of its transition, such as
	// "2-20 since 2026-12-17T08:00:00Z".
	RecordAnnotation = "5spot.finos.org/scheduled-replicas"
	// SavedReplicasAnnotation holds the replicas to which a hibernated pool returns.
	SavedReplicasAnnotation = "5spot.finos.org/saved-replicas"
	// SavedBoundsAnnotation holds the autoscaler bounds from before a schedule changed them, such as
	// {"min":"1","max":"4"}. It is {} if there were none.
	SavedBoundsAnnotation = "5spot.finos.org/saved-bounds"
	// GracePeriodAnnotation is present during the grace period. It holds a [Record] of the replicas that the
	// manager last wrote and the start of the period.
	GracePeriodAnnotation = "5spot.finos.org/grace-period"
	// ScaleDownAnnotation identifies the Machines to which nodeDrainTimeout applies. It holds a [Record] of
	// how many Machines remain after the last scale-down, and the creation time of the newest one before it.
	ScaleDownAnnotation = "5spot.finos.org/scale-down"
)
