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

package shutdown

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/labels"
)

// Lists lets the idle checks of all Nodes share one list of MachineDrainRules and one list of Namespaces in each
// poll interval. The zero value is ready to use.
type Lists struct {
	rules      recent[drainRules]
	namespaces recent[map[string]labels.Set]
}

// recent holds the results of successful reads for one poll interval.
type recent[T any] struct {
	mu     sync.Mutex
	since  time.Time
	values map[string]T
}

func (r *recent[T]) get(key string, now time.Time, read func() (T, error)) (T, error) {
	r.mu.Lock()
	if r.values == nil || now.Sub(r.since).Abs() >= idlePollInterval {
		r.since, r.values = now, map[string]T{}
	}
	values := r.values
	value, found := values[key]
	r.mu.Unlock() // A read from one cluster must not block the others.
	if found {
		return value, nil
	}
	value, err := read()
	if err == nil {
		r.mu.Lock()
		defer r.mu.Unlock()
		values[key] = value
	}
	return value, err
}
