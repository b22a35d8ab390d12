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

package pool

import (
	"slices"

	"k8s.io/utils/ptr"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// IsEmptyWhileAwake reports whether a hibernating pool has no size during its window.
func (d Decision) IsEmptyWhileAwake() bool { return d.IsAwake && d.Target.Hibernates && d.Limit() == 0 }

// WantedNodes returns the number of Nodes without which the pool is not Ready. This is the scheduled minimum, so
// that Ready does not change whenever the autoscaler adds a Node. If the minimum is zero, the first Node that the
// autoscaler requests also counts.
func (d Decision) WantedNodes() int32 {
	wanted := max(d.Wanted.Min, min(d.in.State.Replicas, d.Wanted.Max, 1))
	switch {
	case d.IsEmptyWhileAwake():
		return 1
	case d.Waiting && d.Target.Own:
		return min(wanted, d.Replicas)
	}
	return wanted
}

// DueNodes returns the wanted Nodes without those that only an early start asks for.
func (d Decision) DueNodes() int32 {
	sources, early := slices.Clone(d.Target.Sources), false
	for i := range sources {
		if state := &sources[i].State; !state.Opens.IsZero() {
			state.Wants, early = schedule.Off, true
		}
	}
	if !early {
		return d.WantedNodes()
	}
	t := combine(sources)
	if t.Own {
		t.Size = Largest(t.Size, d.Own.Size())
	}
	return min(d.WantedNodes(), t.Size.Min)
}

// Baseline returns the number of hosts that would run without schedules: the largest scheduled minimum, or the
// pool's own replicas if it returns to them.
func (d Decision) Baseline() (hosts int32) {
	if d.Target.precedence != bothSizes {
		hosts = d.Own.Replicas
	}
	for _, s := range d.Target.Sources {
		hosts = max(hosts, s.Outside.Min, ptr.Deref(s.Inside, Size{}).Min)
	}
	return hosts
}

// AllowsSurplus reports whether the pool may exceed its limit, because its schedules are settling or the manager
// has started a grace period that has not expired.
func (d Decision) AllowsSurplus() bool {
	stored := ptr.Deref(d.in.State.GracePeriod, GracePeriod{})
	return d.Waiting || d.in.Now.Before(stored.Start.Add(d.Policy().GracePeriod))
}

// Schedules returns all schedules of the pool, including disabled and invalid ones.
func (d Decision) Schedules() []Source { return d.in.Sources }
