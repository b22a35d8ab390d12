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

// Package scheduledpool contains the controllers that run MachineDeployments and MachinePools on a schedule.
// Programs that embed them should call controllers.Setup, which also adds the indexes that they need.
package scheduledpool

import (
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/internal/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/internal/pooltaints"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/internal/scaling"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/internal/status"
)

// ScalingReconciler sets the size of each pool, and chooses its surplus Machines.
type ScalingReconciler = scaling.Reconciler

// StatusReconciler writes the status of ScheduledPools.
type StatusReconciler = status.Reconciler

// NodesReconciler taints the surplus Nodes of a pool, and counts their Pods.
type NodesReconciler = nodes.Reconciler

// TaintsReconciler stores the merged taints of its ScheduledPools on each pool.
type TaintsReconciler = pooltaints.Reconciler
