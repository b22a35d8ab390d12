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

package pools

const (
	// RecordAnnotation records on a MachineDeployment the last scaling decision that was applied, such as "5
	// since 2026-12-17T08:00:00Z". It is written in the same request as the replicas.
	RecordAnnotation = "5spot.finos.org/scheduled-replicas"

	// FieldManager is the server-side apply field manager that writes replicas and RecordAnnotation.
	FieldManager = "5spot-pools"

	// topologyManager is the field manager of Cluster API's topology controller. It matches TopologyManagerName
	// in Cluster API's core/reconcilers/topology/cluster/structuredmerge package.
	topologyManager = "capi-topology"
)

// Condition types of a MachineDeployment that has a schedule.
const (
	// ReplicasScheduledCondition reports whether the schedule controls the MachineDeployment's replicas. If it
	// is True, it uses the same reasons as the ScheduleActive condition of a ScheduledMachine.
	ReplicasScheduledCondition = "ReplicasScheduled"
)

// Reasons of ReplicasScheduled and of Events on a MachineDeployment.
const (
	// ReplicasPinnedReason: the Cluster's topology sets replicas for the pool, so the schedule is not applied.
	ReplicasPinnedReason = "ReplicasPinned"
	// InvalidScheduleReason: the value of the schedule variable is invalid, so replicas are left unchanged.
	InvalidScheduleReason = "InvalidSchedule"
	// ScaleFailedReason: the request to scale the MachineDeployment failed. The message contains the error.
	ScaleFailedReason = "ScaleFailed"
	// ScaledEvent: the schedule changed the number of replicas.
	ScaledEvent = "ScaledBySchedule"
)
