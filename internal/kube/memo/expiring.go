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

package memo

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/cache"
)

// Expiring is a map whose entries expire on the real clock. It is safe for concurrent use, and the zero value is ready
// to use.
type Expiring[K comparable, V any] struct {
	once    sync.Once
	untyped *cache.Expiring
}

func (e *Expiring[K, V]) entries() *cache.Expiring {
	e.once.Do(func() { e.untyped = cache.NewExpiring() })
	return e.untyped
}

// Set stores a value for the given time.
func (e *Expiring[K, V]) Set(key K, value V, ttl time.Duration) { e.entries().Set(key, value, ttl) }

// Delete removes the value of a key.
func (e *Expiring[K, V]) Delete(key K) { e.entries().Delete(key) }

// Get returns the value of a key, and whether it has one.
func (e *Expiring[K, V]) Get(key K) (V, bool) {
	stored, _ := e.entries().Get(key)
	value, found := stored.(V)
	return value, found
}
