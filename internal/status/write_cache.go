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

package status

import (
	"time"

	"k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// lag is for how long a cache may not show a write that was answered. On a busy machine it is seconds.
	lag = 10 * time.Second
	// remembered is of how many objects the last answer is known: as many as are written in some seconds.
	remembered = 300
)

// Memory reads from the API server, and knows what that answered to the last writes of all who have it for
// [Writer.Live]. What a reconcile finds out before its cache shows such a write is mostly the same: it would be
// written again, refused, and read.
type Memory struct {
	client.Reader
	answers *cache.LRUExpireCache
}

// Remember makes a Memory of what reads from the API server.
func Remember(live client.Reader) *Memory {
	return &Memory{Reader: live, answers: cache.NewLRUExpireCache(remembered)}
}

// note remembers what the API server answered to a write.
func note(live client.Reader, answer Object) {
	if m, ok := live.(*Memory); ok {
		answer = answer.DeepCopyObject().(Object)
		answer.SetManagedFields(nil) // Nobody reads them, and they are half of it.
		m.answers.Add(answer.GetUID(), answer, lag)
	}
}

// later is what the API server answered since an object was read, if that is known.
func later[T Object](live client.Reader, read T) (answer T, known bool) {
	m, ok := live.(*Memory)
	if !ok {
		return answer, false
	}
	last, _ := m.answers.Get(read.GetUID())
	if answer, known = last.(T); known {
		order, err := resourceversion.CompareResourceVersion(answer.GetResourceVersion(), read.GetResourceVersion())
		known = err == nil && order > 0
	}
	return answer, known
}
