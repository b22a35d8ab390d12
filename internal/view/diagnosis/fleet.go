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

package diagnosis

import (
	"reflect"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// Subject identifies an object. ClusterName is empty if it belongs to no single Cluster.
type Subject struct{ Kind, Namespace, Name, ClusterName string }

// SubjectOf returns the subject of a typed object in a Cluster.
func SubjectOf(o client.Object, clusterName string) Subject {
	return Subject{reflect.TypeOf(o).Elem().Name(), o.GetNamespace(), o.GetName(), clusterName}
}

func clusterSubject(key client.ObjectKey) Subject {
	return Subject{"Cluster", key.Namespace, key.Name, key.Name}
}

func (s Subject) inAnyCluster() Subject { return Subject{s.Kind, s.Namespace, s.Name, ""} }

// ClusterKey returns the namespace and name of the subject's Cluster.
func (s Subject) ClusterKey() client.ObjectKey {
	return client.ObjectKey{Namespace: s.Namespace, Name: s.ClusterName}
}

// Fleet holds the objects to diagnose. They are not modified.
type Fleet struct {
	Now               time.Time
	ScheduledMachines []v1alpha1.ScheduledMachine
	ScheduledPools    []v1alpha1.ScheduledPool
	SharedSchedules   []v1alpha1.SharedSchedule
	Gates             []v1alpha1.NodeGate
	Addons            []v1alpha1.AetherAddon
	Installations     []v1alpha1.AetherInstallation
	// UnscheduledPools holds pools that have no [Hosts]. Bookings and Machines are optional.
	UnscheduledPools []pool.Pool
	Bookings         []v1alpha1.Booking
	Machines         []clusterv1.Machine
	Unreachable      sets.Set[client.ObjectKey]
	// Cluster and SharedSchedule resolve references. They return nil if the object does not exist.
	Cluster        func(client.ObjectKey) *clusterv1.Cluster
	SharedSchedule func(client.ObjectKey) *v1alpha1.SharedSchedule
}

// Hosts compares a ScheduledMachine or a pool with its current schedules. It reveals a stuck controller, and stands in
// for the report about a pool that has none.
type Hosts struct {
	Subject
	Object status.Object
	// LateEdge is the direction of a change on which the manager has not acted, or "".
	LateEdge string
	// LateSince is the time of that change. It is zero if it is unknown.
	LateSince time.Time
	// Behind is true if a start or a stop has not begun or finished.
	Behind bool
	// LacksNodes is true if a wanted Node is not Ready.
	LacksNodes bool

	// The remaining fields apply only to pools. Schedules holds the enabled ScheduledPools.
	Schedules                   []*v1alpha1.ScheduledPool
	HasSurplus, DeletionOverdue bool
	// RollingOut is the result of [pool.Pool.IsRollingOut]. It may be left false for a pool that lacks no Nodes.
	RollingOut bool
	// Excess describes the replicas above the scheduled size, and LastTransition is zero if it is unknown.
	Excess         string
	LastTransition time.Time
	// ReadyReplicas is Cluster API's count, against which the manager's count is checked. It may be nil.
	ReadyReplicas *int32
}

// PausedBy returns the Cluster, the object or the ScheduledPool whose pause affects an object, or nil.
func (f *Fleet) PausedBy(who Subject, o client.Object, schedules ...*v1alpha1.ScheduledPool) *Subject {
	cluster := f.Cluster(who.ClusterKey())
	if cluster != nil && ptr.Deref(cluster.Spec.Paused, false) {
		return new(SubjectOf(cluster, cluster.Name))
	}
	if annotations.HasPaused(o) {
		return new(who)
	}

	for _, sp := range schedules {
		if annotations.HasPaused(sp) {
			return new(SubjectOf(sp, sp.Spec.ClusterName))
		}
	}
	return nil
}

// hasOutlivedCluster tells an object whose Cluster was deleted from one that names a wrong Cluster.
func (f *Fleet) hasOutlivedCluster(who Subject, o client.Object) bool {
	cluster := f.Cluster(who.ClusterKey())
	if cluster != nil {
		return !cluster.DeletionTimestamp.IsZero()
	}

	switch o := o.(type) {
	case *v1alpha1.ScheduledMachine:
		return o.Status.LastScheduledTime != nil
	case *v1alpha1.ScheduledPool:
		return health.HasOutlivedPools(o)
	}
	return who.Kind == "AetherInstallation"
}

// IsNotApplied reports whether a pool does not get its size from the ScheduledPool.
func IsNotApplied(sp *v1alpha1.ScheduledPool) bool {
	rule := health.RuleOf(conditions.GetReason(sp, v1alpha1.ReadyCondition))
	if rule.Remote || conditions.IsTrue(sp, v1alpha1.PausedCondition) || health.HasOutlivedPools(sp) {
		return false
	}
	return rule.Stalls || conditions.IsUnknown(sp, v1alpha1.ReadyCondition)
}

// IsScalingRefused reports whether the manager has found that it cannot scale a pool.
func IsScalingRefused(p status.Object) bool {
	return status.NeedsUserAction(conditions.GetReason(p, pool.ReplicasScheduledCondition))
}
