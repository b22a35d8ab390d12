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
package variables

import (
	"encoding/json"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

const (
	// NodeTaints is the name of the variable that lists a pool's taints, in the format of a ScheduledMachine's
	// spec.nodeTaints.
	NodeTaints = "nodeTaints"
	// Schedule is the name of the variable whose value is a PoolSchedule.
	Schedule = "schedule"
	// HoldUntilTainted is the name of the boolean variable that makes a pool's Nodes register with
	// v1alpha1.PendingTaint. A patch in the ClusterClass adds the taint, and the manager removes it.
	HoldUntilTainted = "holdUntilTainted"
)

// PoolSchedule specifies how many Machines a pool has at which times.
type PoolSchedule struct {
	// Schedule has the same format as a ScheduledMachine's spec.schedule.
	v1alpha1.Schedule `json:",inline"`
	// Replicas specifies the size of the pool inside and outside the schedule's windows.
	Replicas Replicas `json:"replicas"`
}

// SharedScheduleUnsupported is the validation message for a pool's schedule that refers to a SharedSchedule.
const SharedScheduleUnsupported = "a pool's schedule cannot refer to SharedSchedules: remove ref and exceptionsFrom, and specify the days, windows and exceptions inline"

// Validate checks the replica counts and rejects references to SharedSchedules. It does not check days,
// windows or exceptions.
func (s PoolSchedule) Validate(path *field.Path) field.ErrorList {
	var errs field.ErrorList
	if s.Ref != nil || len(s.ExceptionsFrom) > 0 {
		errs = append(errs, field.Forbidden(path, SharedScheduleUnsupported))
	}
	return append(errs, s.Replicas.Validate(path.Child("replicas"))...)
}

// Replicas specifies a pool's number of Machines inside and outside the schedule's windows.
type Replicas struct {
	Inside  *int32 `json:"inside,omitempty"`
	Outside *int32 `json:"outside,omitempty"`
}

// Validate requires both counts, because treating a missing or misspelled count as 0 would delete all
// Machines of the pool. Setting both to 0 is valid and keeps the pool empty.
func (r Replicas) Validate(path *field.Path) field.ErrorList {
	var errs field.ErrorList
	for _, count := range []struct {
		name  string
		value *int32
	}{{"inside", r.Inside}, {"outside", r.Outside}} {
		switch countPath := path.Child(count.name); {
		case count.value == nil:
			errs = append(errs, field.Required(countPath, fmt.Sprintf("specify the number of Machines %s the schedule's windows, or 0 for none", count.name)))
		case *count.value < 0:
			errs = append(errs, field.Invalid(countPath, *count.value, "must be greater than or equal to 0"))
		}
	}
	return errs
}

// NodeTaintsOf returns the taints declared for a pool. declared is true if the variable is set, even to an
// empty list. It returns an error if the value is not a list of taints.
//
// A pool that sets only holdUntilTainted is treated as declaring an empty list, so that the manager still
// removes the pending taint from its Nodes.
func NodeTaintsOf(cluster *clusterv1.Cluster, pool Pool) (list []v1alpha1.NodeTaint, declared bool, err error) {
	declared, err = decodeVariable(cluster, pool, NodeTaints, &list)
	return list, declared || HoldsUntilTainted(cluster, pool), err
}

// HoldsUntilTainted reports whether the pool's holdUntilTainted variable is true. A non-boolean value counts
// as false, because the ClusterClass may define an unrelated variable with the same name.
func HoldsUntilTainted(cluster *clusterv1.Cluster, pool Pool) bool {
	var hold bool
	_, err := decodeVariable(cluster, pool, HoldUntilTainted, &hold)
	return err == nil && hold
}

// ScheduleOf returns a pool's schedule, or nil if the variable is not set. It returns an error if the value
// is not a PoolSchedule.
func ScheduleOf(cluster *clusterv1.Cluster, pool Pool) (*PoolSchedule, error) {
	schedule := &PoolSchedule{}
	if declared, err := decodeVariable(cluster, pool, Schedule, schedule); !declared || err != nil {
		return nil, err
	}
	return schedule, nil
}

func decodeVariable(cluster *clusterv1.Cluster, pool Pool, name string, into any) (declared bool, err error) {
	overrides, _ := pool.overrides(cluster)
	all := slices.Concat(overrides, cluster.Spec.Topology.Variables)
	first := slices.IndexFunc(all, func(v clusterv1.ClusterVariable) bool { return v.Name == name })
	if first < 0 {
		return false, nil
	}
	if err := json.Unmarshal(all[first].Value.Raw, into); err != nil {
		return true, fmt.Errorf("reading variable %s of %s: %w", name, pool, err)
	}
	return true, nil
}
