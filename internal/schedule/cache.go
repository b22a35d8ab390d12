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

package schedule

import (
	"crypto/sha256"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/lru"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
)

const (
	// minRulesToCache is the number of windows and recurring exceptions from which a schedule is cached. Smaller
	// schedules take a few milliseconds at worst, and a fleet of them would evict the expensive ones.
	minRulesToCache = 32
	// maxCachedSchedules bounds the memory of the cache. The largest schedule takes about 1 MiB.
	maxCachedSchedules = 64
)

// compiledSchedules maps the hash of a schedule's inputs to its compiledSchedule, which includes the months that its
// calendar has computed.
var compiledSchedules = lru.New(maxCachedSchedules)

// resolveCached is like resolve, but reuses the result for an expensive schedule. It compares content instead of
// resource versions, so objects with equal schedules share one entry.
func resolveCached(in Inputs, path *field.Path) compiledSchedule {
	specs := in.specs()
	if countRecurringRules(specs) < minRulesToCache {
		return resolve(in, path)
	}

	key := sha256.Sum256([]byte(codec.Encode([]any{specs, in.Namespace, path.String()})))
	if cached, found := compiledSchedules.Get(key); found {
		return cached.(compiledSchedule)
	}

	result := resolve(in, path)
	if result.timeline.calendar != nil {
		compiledSchedules.Add(key, result)
	}
	return result
}

// specs returns the object's own schedule, followed by one item for each direct or indirect reference. The item for a
// missing SharedSchedule is nil.
func (in Inputs) specs() []*v1alpha1.Schedule {
	keys := References(in.Own, in.Namespace)
	if shared := in.referenced(); shared != nil {
		keys = append(keys, References(shared.Spec, shared.Namespace)...)
	}

	specs := make([]*v1alpha1.Schedule, 1+len(keys))
	specs[0] = &in.Own
	for i, key := range keys {
		if shared := in.Shared[key]; shared != nil {
			specs[1+i] = &shared.Spec
		}
	}
	return specs
}

func countRecurringRules(specs []*v1alpha1.Schedule) (count int) {
	for _, spec := range specs {
		if spec == nil {
			continue
		}
		count += len(spec.Windows)
		for i := range spec.Exceptions {
			if spec.Exceptions[i].Repeat != nil {
				count++
			}
		}
	}
	return count
}
