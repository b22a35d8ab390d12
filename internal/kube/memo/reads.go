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
	"context"
	"maps"
	"sync"
	"sync/atomic"
	"time"
)

// Freshness specifies which results of [Reads] a caller accepts. With the zero value, it accepts only a read that starts
// after its call, which is as current as a read of its own.
type Freshness struct {
	// MaxAge also accepts a successful read that is younger than this at the time Now.
	MaxAge time.Duration
	Now    time.Time
}

// Accepts reports whether a successful read of the given time is recent enough.
func (f Freshness) Accepts(readAt time.Time) bool { return f.Now.Sub(readAt).Abs() < f.MaxAge }

// Reads runs one read of a key at a time, and lets the callers that have waited for it share the next one. It is safe
// for concurrent use, and the zero value is ready to use.
type Reads[K comparable, V any] struct {
	// calls numbers the calls and the reads in the order in which they start.
	calls atomic.Uint64

	mu      sync.Mutex
	entries map[K]*entry[V]
	sweptAt time.Time
}

type entry[V any] struct {
	// users counts the calls in progress, and keptFor is the Freshness of the last one. Reads.mu protects both.
	users   int
	keptFor Freshness

	// turn is a lock for the remaining fields.
	turn   chan struct{}
	call   uint64
	readAt time.Time
	value  V
	err    error
}

// Get returns a result for the key that is fresh enough, and calls read if there is none. The result is shared, so it
// must not be modified.
func (r *Reads[K, V]) Get(ctx context.Context, key K, fresh Freshness, read func() (V, error)) (none V, _ error) {
	call := r.calls.Add(1)
	e := r.acquire(key, fresh)
	defer r.release(key, e, fresh)
	select {
	case e.turn <- struct{}{}:
		defer func() { <-e.turn }()
	case <-ctx.Done():
		return none, ctx.Err()
	}

	startedSinceCall := e.call > call
	isRecent := e.call > 0 && e.err == nil && fresh.Accepts(e.readAt)
	if startedSinceCall || isRecent {
		return e.value, e.err
	}

	started := r.calls.Add(1)
	e.value, e.err = read()
	e.call = started
	e.readAt = fresh.Now
	return e.value, e.err
}

// Forget makes later calls read the key again.
func (r *Reads[K, V]) Forget(key K) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.entries, key)
}

func (r *Reads[K, V]) acquire(key K, fresh Freshness) *entry[V] {
	r.mu.Lock()
	defer r.mu.Unlock()
	if fresh.MaxAge > 0 && !fresh.Accepts(r.sweptAt) {
		r.sweep(fresh.Now)
	}
	if r.entries == nil {
		r.entries = map[K]*entry[V]{}
	}
	if r.entries[key] == nil {
		r.entries[key] = &entry[V]{turn: make(chan struct{}, 1)}
	}

	r.entries[key].users++
	return r.entries[key]
}

// release drops a result that its last caller does not want to reuse.
func (r *Reads[K, V]) release(key K, e *entry[V], fresh Freshness) {
	r.mu.Lock()
	defer r.mu.Unlock()
	e.users--
	e.keptFor = fresh
	if e.users == 0 && fresh.MaxAge == 0 && r.entries[key] == e {
		delete(r.entries, key)
	}
}

// sweep drops the results that nobody has used for their MaxAge.
func (r *Reads[K, V]) sweep(now time.Time) {
	r.sweptAt = now
	maps.DeleteFunc(r.entries, func(_ K, e *entry[V]) bool { return e.users == 0 && !e.keptFor.Accepts(now) })
}
