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

// Package declared computes the taints that ScheduledPools and the ClusterClass variable nodeTaints declare for the Nodes
// of a pool. The controllers for pools and for ScheduledMachines share it with the kubectl plugin.
package declared

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// Sources holds the objects that declare the taints of a pool.
type Sources struct {
	Cluster *clusterv1.Cluster
	// Member is the pool or one of its Machines. Its labels identify the pool in the Cluster's topology.
	Member client.Object
	// Pool has no object for a control plane, or if IsPoolUnknown is true.
	Pool pool.Pool
	// IsPoolUnknown is true if the pool is missing or unreadable.
	IsPoolUnknown bool
	// Schedules holds the ScheduledPools that match the pool.
	Schedules []*v1alpha1.ScheduledPool
	// IgnoreVariable is true if the feature gate TopologyTaints is off.
	IgnoreVariable bool
}

// Followed returns the sources of the pool that a ScheduledMachine follows. md is nil if it is missing or unreadable.
func Followed(cluster *clusterv1.Cluster, md *clusterv1.MachineDeployment) Sources {
	if md == nil {
		return Sources{IsPoolUnknown: true}
	}
	return Sources{Cluster: cluster, Member: md, Pool: pool.Of(md)}
}

// Taints holds the declared taints of a pool. Shutdown notices and the closing taint are not among them.
type Taints struct {
	// List holds the merged taints. If a ScheduledPool and the variable disagree, the ScheduledPool wins, and Clashes
	// has both values.
	List    []v1alpha1.NodeTaint
	Clashes []taints.Conflict
	Invalid field.ErrorList
	// Scheduled holds the taints that ScheduledPools have stored on the pool. It is nil if they declare nothing.
	Scheduled *pool.Taints
	// Unstored holds the taints that a ScheduledPool declares and the pool lacks, as after `kubectl replace`.
	Unstored []v1alpha1.NodeTaint
	// OfVariable holds the taints of the variable. HasVariable is also true for an empty list.
	OfVariable  []v1alpha1.NodeTaint
	HasVariable bool
	// Incomplete is the reason why List may lack any of the taints that a Node already has, or "".
	Incomplete string
	// Ignored holds the taints of an ignored variable.
	Ignored []v1alpha1.NodeTaint
}

// TaintsOf returns the taints that the Nodes of a pool should have.
func TaintsOf(s Sources) Taints {
	var t Taints
	if s.Member != nil {
		t.readVariable(s)
	}
	if s.Pool.Object != nil {
		t.readScheduledPools(s)
	}
	if s.IsPoolUnknown {
		t.Incomplete = "the Machine's pool is missing or unreadable"
	}

	t.List, t.Clashes = taints.Merge(t.Scheduled.All(), t.OfVariable)
	return t
}

func (t *Taints) readVariable(s Sources) {
	ref, inTopology := variables.PoolOf(s.Member)
	switch {
	case !inTopology || !s.Cluster.Spec.Topology.IsDefined():
	case !variables.HasPool(s.Cluster, ref): // Its override is gone, and the Cluster's taints could evict its Pods.
		t.Incomplete = "the Machine's pool is missing from the Cluster's topology"
	case s.IgnoreVariable:
		t.Ignored, _, _ = Variable(s.Cluster, ref)
	default:
		list, isSet, invalid := Variable(s.Cluster, ref)
		t.OfVariable = list
		t.HasVariable = isSet
		t.Invalid = invalid
	}
}

func (t *Taints) readScheduledPools(s Sources) {
	path := field.NewPath("annotation " + pool.TaintsAnnotation)
	stored, err := s.Pool.Taints()
	if err != nil {
		t.Invalid = append(t.Invalid, field.Invalid(path, field.OmitValueType{}, err.Error()))
	}

	for _, taint := range stored.All() { // The merged list may be longer than the limit for one object.
		t.Invalid = append(t.Invalid, taints.Validate([]v1alpha1.NodeTaint{taint}, path)...)
	}

	t.Scheduled = stored

	for _, sp := range s.Schedules {
		for _, taint := range taints.WithoutStartupKeys(sp.Spec.NodeTaints) {
			if sp.DeletionTimestamp.IsZero() && taints.Index(stored.All(), taint) < 0 {
				t.Unstored = append(t.Unstored, taint)
			}
		}
	}
	if stored == nil && len(t.Unstored) > 0 {
		t.Incomplete = "the pool lacks the annotation " + pool.TaintsAnnotation
	}
}

// ExplainUnstored returns the reason why a Node stays held while t has unstored taints. It names the first of them.
func ExplainUnstored(s Sources, t Taints) string {
	var names []string
	for _, sp := range s.Schedules {
		if sp.DeletionTimestamp.IsZero() && slices.Contains(sp.Spec.NodeTaints, t.Unstored[0]) {
			names = append(names, sp.Name)
		}
	}
	return fmt.Sprintf("%s lacks the taint %s of ScheduledPool %s. Check the status of that ScheduledPool", s.Pool, taints.Format(t.Unstored[0]), strings.Join(names, " or "))
}

// Variable returns the variable nodeTaints of a pool, whether the Cluster's variables enable taint management for the
// pool, and any validation errors.
func Variable(cluster *clusterv1.Cluster, ref variables.Pool) (list []v1alpha1.NodeTaint, isSet bool, invalid field.ErrorList) {
	path := field.NewPath("variable " + variables.NodeTaints + " of " + ref.String())
	list, isSet, err := variables.NodeTaintsOf(cluster, ref)
	if err != nil {
		return nil, true, field.ErrorList{field.Invalid(path, field.OmitValueType{}, "must be a list of taints, each with a key, an effect and an optional value: "+err.Error())}
	}
	return list, isSet, taints.Validate(list, path)
}

// PoolChanged accepts the events of a pool that can change its declared taints, or the manager that applies them.
var PoolChanged = predicate.Or(predicate.LabelChangedPredicate{}, predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	return e.ObjectOld.GetAnnotations()[pool.TaintsAnnotation] != e.ObjectNew.GetAnnotations()[pool.TaintsAnnotation]
}})

// Inherited returns the taints that a Cluster declares for all its Nodes, including the Nodes of
// ScheduledMachines that do not get the taints of a pool, and any validation errors.
func Inherited(cluster *clusterv1.Cluster) ([]v1alpha1.NodeTaint, field.ErrorList) {
	list, _, invalid := Variable(cluster, variables.Pool{})
	return list, invalid
}
