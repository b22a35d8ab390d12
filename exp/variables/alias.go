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

// Package variables reads this provider's topology variables from a ClusterClass-based Cluster. As with every
// Cluster API variable, a pool's override replaces the whole Cluster-wide value.
//
// Deprecated: This package is kept only for existing programs. It forwards to an internal package, and gets no new names.
package variables

import (
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// Names of the variables.
const (
	NodeTaints       = variables.NodeTaints
	Schedule         = variables.Schedule
	HoldUntilTainted = variables.HoldUntilTainted
)

// Values of Pool.Kind.
const (
	MachineDeployment = variables.MachineDeployment
	MachinePool       = variables.MachinePool
	ControlPlane      = variables.ControlPlane
)

// SharedScheduleUnsupported is the validation message for a pool's schedule that refers to a SharedSchedule.
const SharedScheduleUnsupported = variables.SharedScheduleUnsupported

// OwnAlone is an earlier wording of SharedScheduleUnsupported.
//
// Deprecated: Use SharedScheduleUnsupported.
const OwnAlone = "a pool's schedule takes nothing from SharedSchedules: write its own days, windows and exceptions in place of ref and exceptionsFrom"

type (
	// Pool identifies a part of a Cluster's topology that can override variables. The zero value selects the
	// Cluster-wide values.
	Pool = variables.Pool
	// PoolSchedule specifies how many Machines a pool has at which times.
	PoolSchedule = variables.PoolSchedule
	// Replicas specifies a pool's number of Machines inside and outside the schedule's windows.
	Replicas = variables.Replicas
)

// PoolOf returns the pool that a Machine, MachineDeployment or MachinePool belongs to. It returns false if the
// object is not part of a topology.
func PoolOf(o client.Object) (Pool, bool) { return variables.PoolOf(o) }

// NodeTaintsOf returns the taints declared for a pool. declared is true if the variable is set, even to an
// empty list, or if the pool sets holdUntilTainted.
func NodeTaintsOf(cluster *clusterv1.Cluster, pool Pool) (list []v1alpha1.NodeTaint, declared bool, err error) {
	return variables.NodeTaintsOf(cluster, pool)
}

// ScheduleOf returns a pool's schedule, or nil if the variable is not set.
func ScheduleOf(cluster *clusterv1.Cluster, pool Pool) (*PoolSchedule, error) {
	return variables.ScheduleOf(cluster, pool)
}
