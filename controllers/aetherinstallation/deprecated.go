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

package aetherinstallation

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// CacheOf returns an empty map. It used to restrict the ClusterCache to Aether's objects.
//
// Deprecated: Aether's objects are no longer read from the ClusterCache.
func CacheOf() map[client.Object]ctrlcache.ByObject { return map[client.Object]ctrlcache.ByObject{} }

// KeepOurFields is a cache transform that drops all managedFields entries except this controller's.
//
// Deprecated: Aether's objects are no longer read from the ClusterCache.
func KeepOurFields(in any) (any, error) {
	if o, err := meta.Accessor(in); err == nil && o.GetManagedFields() != nil {
		o.SetManagedFields(slices.DeleteFunc(slices.Clone(o.GetManagedFields()), func(entry metav1.ManagedFieldsEntry) bool { return !isAppliedEntry(entry) }))
	}
	return in, nil
}
