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

package sizing

// Reasons of ReplicasScheduled.
const (
	// SettlingReason: the schedules have changed, and the new size waits for the settling time. The message
	// gives the size, the time and the cause, and is also emitted as an Event.
	SettlingReason = "Settling"
	// GracePeriodReason: the pool is larger than its scheduled size. Either gracefulShutdownTimeout has not
	// expired yet, or the manager is choosing or draining the surplus Nodes.
	GracePeriodReason = "GracePeriod"
	// ReplicasPinnedReason: the Cluster's topology, a GitOps tool or an external autoscaler sets the size of
	// the pool, so the schedule is not applied. The message names the remedies, such as the admission policy for takeOver.
	ReplicasPinnedReason = "ReplicasPinned"
	// InvalidScheduleReason: a schedule of the pool is invalid or refers to a missing SharedSchedule, so the
	// pool does not shrink. It still grows for its other schedules.
	InvalidScheduleReason = "InvalidSchedule"
	// SchedulePausedReason: the pool or one of its ScheduledPools is paused, so the size is left unchanged.
	SchedulePausedReason = "SchedulePaused"
	// ControlPlanePoolReason: the schedule variable is set for a pool whose Machines run the control plane or etcd.
	// Only workers are scheduled.
	ControlPlanePoolReason = "ControlPlanePool"
	// ScaleFailedReason: the pool could not be scaled. The message contains the error.
	ScaleFailedReason = "ScaleFailed"
	// ScalingBlockedReason: the schedule variable has set the replicas, but Cluster API cannot create or drain
	// a Machine. A ScheduledPool reports such problems in its own Ready condition.
	ScalingBlockedReason = "ScalingBlocked"
)
