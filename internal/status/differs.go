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

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// statusOf returns a pointer to the status. Converting the whole object would be several times slower.
func statusOf(o runtime.Object) any {
	return reflect.ValueOf(o).Elem().FieldByName("Status").Addr().Interface()
}

// Differs reports whether writing the status of the updated object would change the stored one.
func Differs(stored, updated Object) bool {
	sm, isMachine := stored.(*v1alpha1.ScheduledMachine)
	if isMachine {
		return !isSameStatus(sm.Status, updated.(*v1alpha1.ScheduledMachine).Status)
	}
	return !equality.Semantic.DeepEqual(statusOf(stored), statusOf(updated))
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
