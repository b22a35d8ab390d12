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

package workload

import (
	"errors"

	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"
)

// notifyingStore applies the changes that lists and watches find, and passes each one to a handler. It takes the place of
// an informer's queue, which costs two more goroutines for each kind in each workload cluster.
type notifyingStore struct {
	objects toolscache.Indexer
	handler toolscache.ResourceEventHandler
	// onReplace is called when the handler has received a complete list.
	onReplace func()
}

// replace also reports the objects that were deleted while no watch was running.
func (s notifyingStore) replace(all []any) error {
	deleted := sets.New(s.objects.ListKeys()...)
	for _, cached := range all {
		key, err := toolscache.MetaNamespaceKeyFunc(cached)
		if err := errors.Join(err, s.set(cached)); err != nil {
			return err
		}
		deleted.Delete(key)
	}
	for key := range deleted {
		cached, _, err := s.objects.GetByKey(key)
		if err := errors.Join(err, s.remove(cached)); err != nil {
			return err
		}
	}
	s.onReplace()
	return nil
}

func (s notifyingStore) set(cached any) error {
	previous, existed, err := s.objects.Get(cached)
	if err := errors.Join(err, s.objects.Update(cached)); err != nil {
		return err
	}
	if existed {
		s.handler.OnUpdate(previous, cached)
	} else {
		s.handler.OnAdd(cached, false)
	}
	return nil
}

func (s notifyingStore) remove(cached any) error {
	if err := s.objects.Delete(cached); err != nil {
		return err
	}
	s.handler.OnDelete(cached)
	return nil
}
