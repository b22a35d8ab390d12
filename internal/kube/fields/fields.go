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

// Package fields reads metadata.managedFields to find the field managers that own a field.
package fields

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// Of returns the set of fields in one entry of metadata.managedFields. The set is empty if the entry
// cannot be parsed.
func Of(raw *metav1.FieldsV1) *fieldpath.Set {
	set := &fieldpath.Set{}
	if raw != nil {
		// The API server validates managedFields, so parsing is not expected to fail.
		_ = set.FromJSON(raw.GetRawReader())
	}
	return set
}

// Entries returns the entries of metadata.managedFields that own the field at a path, such as "spec", "replicas".
func Entries(o metav1.Object, path ...any) (owners []metav1.ManagedFieldsEntry) {
	field := fieldpath.MakePathOrDie(path...)
	for _, entry := range o.GetManagedFields() {
		if Of(entry.FieldsV1).Has(field) {
			owners = append(owners, entry)
		}
	}
	return owners
}

// Managers returns the field managers of the [Entries] for a path.
func Managers(o metav1.Object, path ...any) sets.Set[string] {
	managers := sets.New[string]()
	for _, entry := range Entries(o, path...) {
		managers.Insert(entry.Manager)
	}
	return managers
}

// EditedAt returns the time at which an object was created or its spec was last written.
func EditedAt(o metav1.Object) time.Time {
	spec := fieldpath.MakePathOrDie("spec")[0]
	return latest(o, func(entry metav1.ManagedFieldsEntry) bool { return !Of(entry.FieldsV1).WithPrefix(spec).Empty() })
}

// WrittenAt returns the time at which any part of an object was last written.
func WrittenAt(o metav1.Object) time.Time {
	return latest(o, func(metav1.ManagedFieldsEntry) bool { return true })
}

func latest(o metav1.Object, counts func(metav1.ManagedFieldsEntry) bool) time.Time {
	last := o.GetCreationTimestamp().Time
	for _, entry := range o.GetManagedFields() {
		if entry.Time != nil && entry.Time.After(last) && counts(entry) {
			last = entry.Time.Time
		}
	}
	return last
}
