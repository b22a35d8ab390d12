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

package status

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/lru"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
)

// A program that embeds the controllers can have the CRDs of an earlier release, which drop the verdict and the fields
// that came with it. Every reconcile would send them again.

// maxPrunedObjects is more than a management cluster holds.
const maxPrunedObjects = 100_000

// pruned holds the UIDs of the objects whose last write came back without a verdict. Each other change still sends the
// verdict, so an upgrade of the CRDs needs no restart.
var pruned = lru.New(maxPrunedObjects)

// notePruning takes the object that the API server returned for a write with a verdict.
func notePruning(written Object) {
	if health.Stored(written).Severity == "" {
		pruned.Add(written.GetUID(), nil)
	} else {
		pruned.Remove(written.GetUID())
	}
}

func isPruned(o Object) bool {
	_, found := pruned.Get(o.GetUID())
	return found
}

func hasVerdict(o Object) bool {
	v := health.Stored(o)
	return v != nil && v.Severity != ""
}

// prunedLateFields is like [pruned] for the fields that came with a later release than the verdict. They are those that
// [withoutPrunedLateField] removes.
var prunedLateFields = lru.New(maxPrunedObjects)

// noteLatePruning takes the object that the API server returned for a write with a late field.
func noteLatePruning(written Object) {
	if hasLateField(written) {
		prunedLateFields.Remove(written.GetUID())
	} else {
		prunedLateFields.Add(written.GetUID(), nil)
	}
}

func hasLateField(o Object) bool {
	switch o := o.(type) {
	case *v1alpha1.ScheduledMachine:
		return o.Status.LastFailedWindow != nil || !o.Status.NextSizeTime.IsZero()
	case *v1alpha1.ScheduledPool:
		return len(o.Status.KnownHosts) > 0 || !o.Status.NextSizeTime.IsZero()
	default:
		return false
	}
}

// withoutPrunedLateField returns the object without a late field that its CRD would drop. The verdict must not depend on
// such a field: the other writers of the status cannot see it, and would revert the verdict in an endless loop.
func withoutPrunedLateField(o Object) Object {
	_, isDropped := prunedLateFields.Get(o.GetUID())
	if !isDropped || !hasLateField(o) {
		return o
	}
	o = o.DeepCopyObject().(Object)
	switch o := o.(type) {
	case *v1alpha1.ScheduledMachine:
		o.Status.LastFailedWindow = nil
		o.Status.NextSizeTime = metav1.Time{}
	case *v1alpha1.ScheduledPool:
		o.Status.KnownHosts = nil
		o.Status.NextSize = ""
		o.Status.NextSizeTime = metav1.Time{}
	}
	return o
}

// Differs reports whether writing the status of the updated object would change the stored one.
func Differs(stored, updated Object) bool {
	if !hasLateField(stored) {
		updated = withoutPrunedLateField(updated)
	}
	if isPruned(stored) && !hasVerdict(stored) {
		updated = withoutPrunedFields(updated)
	}
	if sm, isMachine := stored.(*v1alpha1.ScheduledMachine); isMachine {
		return !isSameStatus(sm.Status, updated.(*v1alpha1.ScheduledMachine).Status)
	}
	return !equality.Semantic.DeepEqual(stored, updated)
}

// isSameStatus compares the conditions without reflection, which would be the slowest part of a reconcile that changes nothing.
func isSameStatus(a, b v1alpha1.ScheduledMachineStatus) bool {
	hasSameConditions := slices.EqualFunc(a.Conditions, b.Conditions, isSameCondition)
	a.Conditions = nil
	b.Conditions = nil
	return hasSameConditions && equality.Semantic.DeepEqual(&a, &b)
}

func isSameCondition(a, b metav1.Condition) bool {
	isSameTime := a.LastTransitionTime.Equal(&b.LastTransitionTime)
	a.LastTransitionTime = b.LastTransitionTime
	return isSameTime && a == b
}

func withoutPrunedFields(o Object) Object {
	o = o.DeepCopyObject().(Object)
	*health.Stored(o) = v1alpha1.Verdict{}
	switch o := o.(type) {
	case *v1alpha1.ScheduledMachine:
		o.Status.NextSize = ""
		o.Status.Override = nil
	case *v1alpha1.ScheduledPool:
		o.Status.Override = nil
		for i := range o.Status.PoolStatuses {
			o.Status.PoolStatuses[i].Verdict = v1alpha1.Verdict{}
			o.Status.PoolStatuses[i].PoolSizes = v1alpha1.PoolSizes{}
		}
		for i := range o.Status.OmittedPoolGroups {
			o.Status.OmittedPoolGroups[i].Verdict = v1alpha1.Verdict{}
			o.Status.OmittedPoolGroups[i].PoolSizes = v1alpha1.PoolSizes{}
		}
	case *v1alpha1.NodeGate:
		for i := range o.Status.ClusterStatuses {
			o.Status.ClusterStatuses[i].Verdict = v1alpha1.Verdict{}
		}
	}
	return o
}
