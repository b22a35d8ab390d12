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

package main

import (
	"context"
	"maps"
	"sync"
	"time"
)

// timeline holds the time at which each object first reached a state. It is safe for concurrent use.
type timeline struct {
	mu    sync.Mutex
	times map[string]time.Time
}

// note records the current time for an object, and reports whether that object is new.
func (t *timeline) note(name string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if _, found := t.times[name]; found {
		return false
	}

	if t.times == nil {
		t.times = map[string]time.Time{}
	}
	t.times[name] = time.Now()
	return true
}

func (t *timeline) all() map[string]time.Time {
	t.mu.Lock()
	defer t.mu.Unlock()
	return maps.Clone(t.times)
}

// since returns the time that each object needed from its own start.
func (t *timeline) since(start func(name string) time.Time) (d durations) {
	for name, reached := range t.all() {
		d = append(d, reached.Sub(start(name)))
	}
	return d
}

// untilReachedBy waits until n objects have reached the state.
func (t *timeline) untilReachedBy(ctx context.Context, n int, what string) error {
	return until(ctx, untilInterval, "all "+what, func(context.Context) (bool, error) {
		reached := len(t.all())
		setActivity("%d of %d %s", reached, n, what)
		return reached >= n, nil
	})
}
