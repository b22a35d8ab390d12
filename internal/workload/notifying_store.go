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

// notifyingStore applies the changes that a reflector finds, and passes each one to a handler. It takes the place of
// an informer's queue, which costs two more goroutines for each kind in each workload cluster.
type notifyingStore struct {
	objects toolscache.Indexer
	// trim returns the form in which an object is cached. It must also accept that form.
	trim    func(any) any
	handler toolscache.ResourceEventHandler
	// onReplace is called when the handler has received a complete list.
	onReplace func()
}

var (
	_ toolscache.ReflectorStore    = notifyingStore{}
	_ toolscache.TransformingStore = notifyingStore{}
)

// Transformer lets the reflector trim the objects of a streamed list as they arrive.
func (s notifyingStore) Transformer() toolscache.TransformFunc {
	return func(object any) (any, error) { return s.trim(object), nil }
}

func (s notifyingStore) Add(object any) error { return s.store(s.trim(object)) }

func (s notifyingStore) Update(object any) error { return s.store(s.trim(object)) }

func (s notifyingStore) Delete(object any) error { return s.remove(s.trim(object)) }

func (notifyingStore) Resync() error { return nil }

// Replace also reports the objects that were deleted while no watch was running.
func (s notifyingStore) Replace(all []any, _ string) error {
	deleted := sets.New(s.objects.ListKeys()...)
	for _, object := range all {
		cached := s.trim(object)
		key, err := toolscache.MetaNamespaceKeyFunc(cached)
		if err := errors.Join(err, s.store(cached)); err != nil {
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

func (s notifyingStore) store(cached any) error {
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
