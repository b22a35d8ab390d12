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

package watchloop

import (
	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"
)

// Store applies the changes that lists and watches find, and passes each one to the handlers. It takes the place of
// an informer's queue, which costs two more goroutines for each kind in each workload cluster.
//
// It ignores the errors of Objects, which fails only for an object without metadata.
type Store struct {
	Objects  toolscache.Store
	Handlers []toolscache.ResourceEventHandler
}

// Replace stores the result of a list. It also reports the objects that were deleted while no watch was running.
func (s Store) Replace(all []any) {
	deleted := sets.New(s.Objects.ListKeys()...)
	for _, object := range all {
		key, _ := toolscache.MetaNamespaceKeyFunc(object)
		deleted.Delete(key)
		s.Set(object)
	}
	for key := range deleted {
		object, _, _ := s.Objects.GetByKey(key)
		s.Delete(object)
	}
}

// Set adds or updates an object.
func (s Store) Set(object any) {
	previous, existed, _ := s.Objects.Get(object)
	_ = s.Objects.Update(object)
	for _, handler := range s.Handlers {
		if existed {
			handler.OnUpdate(previous, object)
		} else {
			handler.OnAdd(object, false)
		}
	}
}

// Delete removes an object. The handlers get the version that they last saw.
func (s Store) Delete(object any) {
	previous, existed, _ := s.Objects.Get(object)
	if !existed {
		return
	}
	_ = s.Objects.Delete(previous)
	for _, handler := range s.Handlers {
		handler.OnDelete(previous)
	}
}
