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

package decide

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// withNotices gives the shutdown notice to the Machines that the coming scale-downs remove. A Machine keeps its notice
// during its drain, and all keep theirs while the drains cannot start.
func (o *Observed) withNotices(d Step) Step {
	isDraining := func(m Member) bool { return d.Shutdowns[m.Machine.Name].Stage == shutdown.Draining }
	members := o.Members()
	awaitsDrains := d.IsDraining() && (!d.CountDeadline.IsZero() || !slices.ContainsFunc(members, isDraining))
	keepsAll := d.KeepsNotices() || awaitsDrains
	if !keepsAll {
		var wait countWait
		d.Shutdowns, wait = o.chooseNotified(d.Shutdowns, d.Removals)
		d.CountDeadline = instants.Earliest(d.CountDeadline, wait.deadline)
	}

	for _, m := range members {
		expired := d.Obstacle != nil && !m.Drain.After(o.Now) // The schedule was not repaired in time.
		if len(m.Notices) > 0 && !expired && (keepsAll || isDraining(m)) {
			d.Shutdowns[m.Machine.Name] = withNotice(d.Shutdowns[m.Machine.Name], m.Drain, m.Notices)
			d.NoticeExpiry = instants.Next(o.Now, d.NoticeExpiry, m.Drain)
		}
	}
	return d
}

// withNotice adds a notice to the stage that shutdownWhenIdle has chosen for a Machine, if any.
func withNotice(s shutdown.PoolRecord, drain time.Time, notices []string) shutdown.PoolRecord {
	s.Stage = cmp.Or(s.Stage, closing.Next(closing.Facts{Notices: notices}))
	s.Drain = drain.UTC().Truncate(time.Second)
	s.Notices = notices
	return s
}

// chooseNotified returns the planned stages with the notices of the removals added, or with the requests for the counts
// for which that choice waits.
func (o *Observed) chooseNotified(planned map[string]shutdown.PoolRecord, removals []sizing.ScaleDownNotice) (map[string]shutdown.PoolRecord, countWait) {
	if o.Pool.IsMachinePool() { // The provider chooses the instances, unless all of them are removed.
		removals = slices.DeleteFunc(slices.Clone(removals), func(r sizing.ScaleDownNotice) bool { return r.Remaining > 0 })
	}
	if len(removals) == 0 {
		return planned, countWait{}
	}

	var members []Member
	for _, m := range o.Members() {
		m.Stage = planned[m.Machine.Name].Stage
		m.Since = planned[m.Machine.Name].Since
		if !m.Stage.HasBegunToDrain() {
			members = append(members, m)
		}
	}

	o.sortByRank(members, forTaints)
	surplus := max(len(members)-int(removals[len(removals)-1].Remaining), 0)
	wait := o.waitBeforeTaints(members, surplus)
	assigned := assignRemovals(members[:surplus], len(members), removals)

	shutdowns := maps.Clone(planned)
	for _, m := range members {
		name := m.Machine.Name
		removal, isSurplus := assigned[name]
		switch {
		case wait.isRunning && m.ranksByPods():
			shutdowns[name] = m.countRequest(o.Now)
		case isSurplus:
			shutdowns[name] = withNotice(shutdowns[name], removal.Drain, removal.Notices)
		}
	}
	return shutdowns, wait
}

// assignRemovals returns the removal of each surplus Machine of a pool with the given number of Machines.
func assignRemovals(surplus []Member, machines int, removals []sizing.ScaleDownNotice) map[string]sizing.ScaleDownNotice {
	assigned := map[string]sizing.ScaleDownNotice{}
	surplus = slices.Clone(surplus)
	for _, r := range removals {
		// Jobs rely on the time that a Node was given, so a Node without a notice takes an earlier one if it can.
		order := func(m Member) int {
			return slices.Index([]bool{m.Stage == shutdown.WaitingForIdle, !m.Drain.IsZero() && !m.Drain.After(r.Drain), m.Drain.IsZero(), true}, true)
		}
		slices.SortStableFunc(surplus, func(a, b Member) int { return order(a) - order(b) })
		for machines-len(assigned) > int(r.Remaining) {
			assigned[surplus[0].Machine.Name] = r
			surplus = surplus[1:]
		}
	}
	return assigned
}
