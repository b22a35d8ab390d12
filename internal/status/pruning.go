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
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/lru"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
)

// A program that embeds the controllers can have the CRDs of an earlier release, which drop the newer status fields.
// Every reconcile would send them again.

// maxPrunedObjects is more than a management cluster holds.
const maxPrunedObjects = 100_000

// pruned maps the UID of an object to the paths of the status fields that its writes have lost. Each other change still
// sends these fields, so an upgrade of the CRDs needs no restart.
var pruned = lru.New(maxPrunedObjects)

func prunedFields(o Object) sets.Set[string] {
	value, _ := pruned.Get(o.GetUID())
	paths, _ := value.(sets.Set[string])
	return paths
}

// notePruning records the fields that a write has added and the API server has not returned. It keeps earlier losses,
// because each controller sends only its own fields.
func notePruning(before, sent, written Object) {
	isCAPIKind := health.Stored(written) == nil
	hasNoLosses := prunedFields(written).Len() == 0 && hasSameStatus(sent, written)
	if isCAPIKind || hasNoLosses {
		return
	}

	returned := statusFields(written)
	isCRDUpgraded := prunedFields(written).Intersection(returned).Len() > 0
	if isCRDUpgraded {
		pruned.Remove(written.GetUID())
	}

	lost := statusFields(sent).Difference(returned)
	if lost.Len() > 0 {
		lost = lost.Difference(statusFields(before)) // A patch omits the unchanged fields.
		pruned.Add(written.GetUID(), lost.Union(prunedFields(written)))
	}
}

// statusFields returns the paths of the status fields that are set.
func statusFields(o Object) sets.Set[string] {
	paths := sets.New[string]()
	content, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(statusOf(o)) // API types always convert.
	walkFields(content, "", func(_ map[string]any, _, path string) { paths.Insert(path) })
	return paths
}

// withoutPrunedFields returns the object as its CRD would store it. It does not modify o.
func withoutPrunedFields(o Object) Object {
	lost := prunedFields(o)
	if lost.Len() == 0 {
		return o
	}

	content, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(statusOf(o)) // API types always convert.
	walkFields(content, "", func(parent map[string]any, name, path string) {
		if lost.Has(path) {
			delete(parent, name)
		}
	})
	stored := o.DeepCopyObject().(Object)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(content, statusOf(stored)); err != nil {
		return o
	}
	return stored
}

// statusOf returns a pointer to the status. Converting the whole object would be several times slower.
func statusOf(o runtime.Object) any {
	return reflect.ValueOf(o).Elem().FieldByName("Status").Addr().Interface()
}

// walkFields visits each field that is not null. The items of a list share a path, such as ".poolStatuses.verdict".
func walkFields(value any, path string, visit func(parent map[string]any, name, path string)) {
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			walkFields(item, path, visit)
		}
	case map[string]any:
		for name, field := range value {
			if field != nil {
				fieldPath := path + "." + name
				visit(value, name, fieldPath)
				walkFields(field, fieldPath, visit)
			}
		}
	}
}

// Differs reports whether writing the status of the updated object would change the stored one.
func Differs(stored, updated Object) bool {
	return !hasSameStatus(stored, withoutPrunedFields(updated))
}

func hasSameStatus(a, b Object) bool {
	sm, isMachine := a.(*v1alpha1.ScheduledMachine)
	if isMachine {
		return isSameStatus(sm.Status, b.(*v1alpha1.ScheduledMachine).Status)
	}
	return equality.Semantic.DeepEqual(statusOf(a), statusOf(b))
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
