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

package scaledown

import (
	"slices"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// The scaler requests a drain with the stage Draining and the start of a [shutdown.Drain]. The drainer answers with a [shutdown.Attempt].

// Owners holds a pool and its ScheduledPools. A pause of any of them stops the pool's drains.
type Owners []shutdown.Owner

// IsPaused reports whether a Machine or one of its owners is paused, or has not reported the end of its pause yet.
func (owners Owners) IsPaused(m *clusterv1.Machine) bool {
	isPaused := func(o shutdown.Owner) bool {
		return pause.Forbids(pause.Lifecycle, nil, o) || conditions.IsTrue(o, clusterv1.PausedCondition)
	}
	return isPaused(m) || slices.ContainsFunc(owners, isPaused)
}

// Request returns the drain that is requested for a Machine, or the zero value. A request from before a pause or a restore
// does not count, because the Node may have received new Pods. A schedule that was added since does not matter.
func (owners Owners) Request(m *clusterv1.Machine) shutdown.Drain {
	stored := shutdown.DrainOf(m)
	hasResumedSince := func(o shutdown.Owner) bool { return stored.Started.Before(shutdown.ResumedAt(o, time.Time{})) }
	hasInterrupted := func(o shutdown.Owner) bool {
		return o.GetCreationTimestamp().Time.Before(stored.Started) && hasResumedSince(o)
	}
	if owners.IsPaused(m) || hasResumedSince(m) || slices.ContainsFunc(owners, hasInterrupted) {
		return shutdown.Drain{}
	}
	return stored
}

// NewRequest returns a drain that starts now, which must be the real time. It allows for an API server whose clock is ahead.
func (owners Owners) NewRequest(m *clusterv1.Machine, now time.Time) shutdown.Drain {
	start := instants.Latest(now, shutdown.ResumedAt(m, now))
	for _, o := range owners {
		start = instants.Latest(start, shutdown.ResumedAt(o, now))
	}
	return shutdown.Drain{Started: start}
}
