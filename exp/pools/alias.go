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

// Package pools exports the controller that scales MachineDeployments and MachinePools on a schedule.
//
// Deprecated: Call controllers.Setup. This package is kept only for existing programs.
package pools

import (
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// Reconciler scales pools according to their schedules. By default, it follows only the schedule variable.
type Reconciler = scheduledpool.ScalingReconciler

const (
	// RecordAnnotation records on a pool the last scaling decision that was applied, such as "5 since
	// 2026-12-17T08:00:00Z". It is written in the same request as the replicas.
	RecordAnnotation = sizing.RecordAnnotation

	// FieldManager is the server-side apply field manager that writes replicas and RecordAnnotation.
	FieldManager = ownership.FieldManager
)

// The condition type, reasons and Event of a scheduled pool. docs/reference/conditions.md describes them.
const (
	ReplicasScheduledCondition = pool.ReplicasScheduledCondition
	ReplicasPinnedReason       = sizing.ReplicasPinnedReason
	InvalidScheduleReason      = sizing.InvalidScheduleReason
	ScaleFailedReason          = sizing.ScaleFailedReason
	ScaledEvent                = pool.ScaledEvent
)
