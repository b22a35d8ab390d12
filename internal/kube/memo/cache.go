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

// Package memo lets callers share the results of slow reads.
//
// singleflight would also share a read that began before the call, and such a read cannot confirm a deletion.
package memo

import (
	"sync"
	"time"
)

// Cache remembers a result for each key, including an error. It is safe for concurrent use, and the zero value is
// ready to use.
type Cache[K comparable, V any] struct {
	mu      sync.Mutex
	since   time.Time
	results map[K]func() (V, error)
}

// Get returns the result for a key, and calls read if there is none. Concurrent callers with the same key wait for
// one read, and those with other keys do not wait. The result is shared, so it must not be modified.
func (c *Cache[K, V]) Get(key K, read func() (V, error)) (V, error) {
	return c.resultOf(key, read)()
}

func (c *Cache[K, V]) resultOf(key K, read func() (V, error)) func() (V, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.results == nil {
		c.results = map[K]func() (V, error){}
	}
	if c.results[key] == nil {
		c.results[key] = sync.OnceValues(read)
	}
	return c.results[key]
}

// Forget makes the next Get of a key read again.
func (c *Cache[K, V]) Forget(key K) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.results, key)
}

// Expire forgets all results if it last did so at least maxAge ago. Call it before Get to limit the age of the result.
func (c *Cache[K, V]) Expire(now time.Time, maxAge time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now.Sub(c.since).Abs() >= maxAge {
		c.since = now
		c.results = nil
	}
}
