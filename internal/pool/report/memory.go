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

package report

import (
	"time"

	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// decided is the decision about one version of a pool, with the facts that follow from it alone.
type decided struct {
	resourceVersion string
	decision        sizing.Decision
	// scheduledSizes is nil until they are first needed. They take several more decisions.
	scheduledSizes *v1alpha1.PoolSizes
}

// memory carries decisions from one status of a ScheduledPool to the next, because few of a fleet's pools change in
// between. Machines and Nodes are always read again. A nil memory keeps nothing.
type memory struct {
	previous, current map[types.UID]*decided
}

// nextStatus forgets the pools that the last status did not cover.
func (m *memory) nextStatus() {
	m.previous = m.current
	m.current = make(map[types.UID]*decided, len(m.previous))
}

// reuseOrDecide returns the earlier decision about a pool if that still holds, and otherwise a new one.
func (m *memory) reuseOrDecide(p pool.Pool, sources []sizing.Source, now time.Time) *decided {
	if m == nil {
		return &decided{decision: sizing.Decide(p.Input(sources, now))}
	}

	known := m.previous[p.GetUID()]
	if known != nil && known.resourceVersion == p.GetResourceVersion() {
		decision, holds := known.decision.Reuse(sources, now)
		if holds {
			known.decision = decision
			m.current[p.GetUID()] = known
			return known
		}
	}

	fresh := &decided{resourceVersion: p.GetResourceVersion(), decision: sizing.Decide(p.Input(sources, now))}
	if p.GetUID() != "" && p.Has(fresh.decision.State) {
		m.current[p.GetUID()] = fresh
	}
	return fresh
}
