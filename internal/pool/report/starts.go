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
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// StartTimer measures how long each pool of one ScheduledPool takes from the activation of the schedule until its Nodes
// accept Pods. It lives in memory, so a restart of the manager loses one measurement. The zero value is ready to use.
type StartTimer struct {
	pools map[string]timedStart
}

// timedStart is the last observation of a pool.
type timedStart struct {
	// MachineStart has no creation time unless a scale-up is running or waits to be stored.
	v1alpha1.MachineStart
	wasInactive bool
	readyNodes  int32
}

// FinishedStart is a measurement to store on a pool.
type FinishedStart struct {
	// Pool shares memory with the reader's cache.
	Pool pool.Pool
	// LastStarts is the new value of [pool.LastStartsAnnotation].
	LastStarts string
}

// Update advances the measurements, and returns those that can be stored now. It returns each of them again until
// [StartTimer.Forget] is called for its pool.
func (t *StartTimer) Update(seen Observation, now time.Time) (finished []FinishedStart) {
	sp := seen.ScheduledPool
	previous := t.pools
	t.pools = make(map[string]timedStart, len(seen.pools))
	for i := range seen.pools {
		p := &seen.pools[i]
		if !p.canBeTimed() {
			continue
		}
		start := previous[p.String()].next(p, p.isActiveFor(sp), now)
		t.pools[p.String()] = start
		canBeStored := p.WasScheduled() && !p.decision.DependsOnLeadTime()
		if canBeStored && !start.Ready.IsZero() {
			finished = append(finished, FinishedStart{Pool: p.Pool, LastStarts: p.LastStartsWith(start.MachineStart, sp)})
		}
	}
	return finished
}

// Forget drops the measurement of a pool.
func (t *StartTimer) Forget(p pool.Pool) {
	start := t.pools[p.String()]
	start.MachineStart = v1alpha1.MachineStart{}
	t.pools[p.String()] = start
}

// next returns the state of the measurement after another observation.
func (s timedStart) next(p *observedPool, active bool, now time.Time) timedStart {
	timestamp := metav1.NewTime(now.Truncate(time.Second))
	waiting := p.workingNodes() < p.decision.WantedNodes()
	running := !s.Created.IsZero() && s.Ready.IsZero()
	switch {
	case active && s.wasInactive && waiting:
		s.MachineStart = v1alpha1.MachineStart{Created: timestamp}
	case !running || (active && waiting):
	case active && p.ReadyNodes > s.readyNodes:
		s.Ready = timestamp
	default: // The wait ended without a new Node.
		s.MachineStart = v1alpha1.MachineStart{}
	}

	s.wasInactive = !active
	s.readyNodes = p.ReadyNodes
	return s
}

// canBeTimed reports whether the pool follows its schedules, and its Nodes can be counted.
func (p observedPool) canBeTimed() bool {
	isHindered := p.poolOrClusterPaused || p.unreachable || p.ObstacleTo(p.decision, nil) != nil
	return !isHindered
}

// isActiveFor reports whether a ScheduledPool is active for this pool, with its lead time and its Bookings.
func (p observedPool) isActiveFor(sp *v1alpha1.ScheduledPool) bool {
	return slices.ContainsFunc(p.decision.Target.Sources, func(s sizing.Source) bool {
		return s.Name == sp.Name && s.State.Wants == schedule.On
	})
}

// adoptSlowestStarts gives an inactive ScheduledPool the history of its slowest pool, so that it becomes active with the
// first of its pools. That history also applies to pools without their own, and to all pools after a rollback.
func adoptSlowestStarts(sp *v1alpha1.ScheduledPool, all []observedPool) {
	startsEarly := func(p observedPool) bool { return p.decision.DependsOnLeadTime() }
	if ptr.Deref(sp.Status.InSchedule, true) || slices.ContainsFunc(all, startsEarly) {
		return
	}

	var longest time.Duration
	for i := range all {
		history := all[i].LastStarts()
		leadTime := inputs.EarlyStart(v1alpha1.StartEarlyAuto, history)
		if len(history) > 0 && leadTime > longest {
			longest = leadTime
			sp.Status.LastStarts = history
		}
	}
}
