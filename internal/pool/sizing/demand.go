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

package sizing

import (
	"slices"

	"k8s.io/utils/ptr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// WantedNodes returns the number of Nodes without which the pool is not Ready. This is the scheduled minimum, so
// that Ready does not change whenever the autoscaler adds a Node. If the minimum is zero, the first Node that the
// autoscaler requests also counts.
func (d Decision) WantedNodes() int32 {
	wanted := max(d.Wanted.Min, min(d.in.State.Replicas, d.Wanted.Max, 1))
	if d.Waiting && d.Target.Own {
		return min(wanted, d.Replicas)
	}
	return wanted
}

// DueNodes returns the wanted Nodes without those that only an early start asks for.
func (d Decision) DueNodes() int32 {
	sources, early := slices.Clone(d.Target.Sources), false
	for i := range sources {
		if state := &sources[i].State; !state.Opens.IsZero() {
			state.Wants = schedule.Off
			early = true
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

// Baseline is what would run without schedules. Metrics, status and the preview compute savings against it.
type Baseline struct {
	// Size is the range within which the autoscaler would scale the pool.
	Size Size
	// Hosts is the minimum of that range, or the pool's own replicas if it returns to them.
	Hosts int32
}

// Baseline returns the largest size of the schedules, or the pool's own size if it returns to that. A schedule without
// an outside size only adds Machines, and hibernation only removes them, so their sizes do not count.
func (g Goal) Baseline() (b Baseline) {
	if g.Target.precedence != bothSizes {
		b = Baseline{Size: g.Own.Size(), Hosts: g.Own.Replicas}
	}
	for _, s := range g.Target.Sources {
		if !s.usesOwnSize() {
			scheduled := Largest(s.Outside, *s.Inside)
			b = Baseline{Size: Largest(b.Size, scheduled), Hosts: max(b.Hosts, scheduled.Min)}
		}
	}
	return b
}

// AllowsSurplus reports whether the pool may exceed its limit, because its schedules are settling or the manager
// has started a grace period that has not expired.
func (d Decision) AllowsSurplus() bool {
	stored := ptr.Deref(d.in.State.GracePeriod, GracePeriod{})
	return d.Waiting || d.in.Now.Before(stored.Start.Add(d.Policy().GracePeriod))
}

// IsSwitchedOff reports whether the pool has schedules, and all of them are disabled, with any value of whenDisabled.
func (d Decision) IsSwitchedOff() bool {
	isEnabled := func(s Source) bool { return !s.IsDisabled() && s.State.Reason != v1alpha1.StoppedWhileDisabledReason }
	return len(d.in.Sources) > 0 && !slices.ContainsFunc(d.in.Sources, isEnabled)
}

// HasBegunToStop reports whether the pool is switched off with whenDisabled: Stop, and the manager has recorded the last
// edit of its schedules. That edit has ended the earlier failures, and the shutdown can cause a new one.
func (d Decision) HasBegunToStop() bool {
	isRecorded := slices.EqualFunc(d.in.State.seen.Schedules, d.Target.schedules(), func(a, b seenSchedule) bool { return a.Revision == b.Revision })
	stops := d.IsSwitchedOff() && len(d.Target.Sources) > 0
	return stops && isRecorded
}

// Schedules returns all schedules of the pool, including disabled and invalid ones.
func (d Decision) Schedules() []Source { return d.in.Sources }
