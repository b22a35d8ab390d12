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

package forecast

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// Hours is the running time of a pool's Machines within the calendar, under all its schedules.
type Hours struct {
	Used HourRange `json:"machineHours"`
	// AlwaysOn is the running time if no schedule turned Machines off, and Saved is the difference.
	AlwaysOn HourRange `json:"unscheduledMachineHours"`
	Saved    HourRange `json:"savedMachineHours"`
}

// newHours compares equal loads: an idle pool stays at its minimum with or without its schedules, and a busy one at
// its maximum.
func newHours(used, alwaysOn HourRange) Hours {
	round := func(a, b float64) HourRange { return HourRange{Min: roundHours(min(a, b)), Max: roundHours(max(a, b))} }
	return Hours{Used: round(used.Min, used.Max), AlwaysOn: round(alwaysOn.Min, alwaysOn.Max), Saved: round(alwaysOn.Min-used.Min, alwaysOn.Max-used.Max)}
}

func sumHours(all []Hours, divisor float64) Hours {
	var used, alwaysOn HourRange
	for _, h := range all {
		used.Min += h.Used.Min / divisor
		used.Max += h.Used.Max / divisor
		alwaysOn.Min += h.AlwaysOn.Min / divisor
		alwaysOn.Max += h.AlwaysOn.Max / divisor
	}
	return newHours(used, alwaysOn)
}

func (p *Preview) constantHours(size sizing.Size) HourRange {
	length := p.To.Sub(p.From).Hours()
	return HourRange{Min: float64(size.Min) * length, Max: float64(size.Max) * length}
}

func (p *Preview) hoursOf(c PoolChange) Hours {
	d := c.decision
	if d.Obstacle != nil {
		kept := p.constantHours(sizing.SizeOf(c.keptSize()))
		return newHours(kept, kept)
	}
	used := HourRange{Min: d.MachineHours(p.From, p.To, c.lowestLoad()), Max: d.MachineHours(p.From, p.To, sizing.AtMaximum)}
	baseline := HourRange{Min: d.BaselineHours(p.From, p.To, c.lowestLoad()), Max: d.BaselineHours(p.From, p.To, sizing.AtMaximum)}
	return newHours(used, baseline)
}

// keptSize returns the size of a pool that does not follow its schedules.
func (c PoolChange) keptSize() v1alpha1.PoolSize {
	if isPinned(c.decision) {
		return c.Resulting
	}
	return c.Current
}

const machinePoolKind = "MachinePool"

func (c PoolChange) lowestLoad() sizing.Load {
	if c.Kind == machinePoolKind { // shutdownWhenIdle has no effect on it.
		return sizing.AtMinimum
	}
	return sizing.Idle
}

// combineHibernationSavings recomputes the time saved for each Machine if a pool has several schedules or Bookings.
// The result is the average of the pools that hibernate.
func (p *Preview) combineHibernationSavings(pools []PoolChange) {
	hasSeveral := func(c PoolChange) bool {
		return len(c.decision.Target.Sources)+len(c.decision.Target.Superseded)+len(c.decision.Bookings()) > 1
	}

	if p.Pool.Inside != nil || !slices.ContainsFunc(pools, hasSeveral) {
		return
	}

	var all []Hours
	for _, c := range pools {
		if c.decision.Target.Hibernates {
			used := HourRange{Min: p.hoursOfLastMachine(c.decision, c.lowestLoad()), Max: p.hoursOfLastMachine(c.decision, sizing.AtMinimum)}
			all = append(all, newHours(used, p.constantHours(sizing.Exactly(1))))
		}
	}
	if p.Pool.SavedHoursPerMachine = nil; len(all) > 0 {
		p.Pool.SavedHoursPerMachine = new(sumHours(all, float64(len(all))).Saved)
	}
}

// hoursOfLastMachine returns the running time that one more Machine adds to a hibernating pool that is larger than
// every scheduled size.
func (p *Preview) hoursOfLastMachine(d sizing.Decision, load sizing.Load) float64 {
	const large = 1 << 20
	d.Own = sizing.State{Replicas: large}
	without := d.MachineHours(p.From, p.To, load)
	d.Own.Replicas++
	return d.MachineHours(p.From, p.To, load) - without
}

// SeeManifests computes the machine-hours without a cluster. It includes those of the other ScheduledPools that name
// their pools in the same way. If the result depends on the pool's own size, it computes only the time saved for each Machine.
func (p *Preview) SeeManifests(objects inputs.PoolObjects, others []*v1alpha1.ScheduledPool) {
	sp, evaluator := objects.ScheduledPool, schedules.Evaluator{Now: p.planInputs.Since}
	plan, _ := schedule.NewPlan(p.planInputs, nil) // The schedule has already been validated.
	sources := []sizing.Source{evaluator.Add(objects, plan, nil)}
	for _, other := range others {
		if other.Namespace == sp.Namespace && other.Name != sp.Name && other.Spec.ClusterName == sp.Spec.ClusterName && poolTarget(other.Spec) == p.Pool.Target {
			objects := inputs.PoolObjects{ScheduledPool: other, Shared: objects.Shared}
			plan, errs := objects.Plan()
			sources = append(sources, evaluator.Add(objects, plan, errs))
		}
	}

	for i, s := range sources {
		sources[i] = s.WithBookings(objects.ClusterBookings, evaluator.Now)
	}

	c := PoolChange{decision: sizing.Decide(sizing.Input{Sources: sources, Now: evaluator.Now})}
	c.decision.Obstacle = nil // Like the calendar, the result shows the schedule as if it were in effect.
	if sp.Spec.MachinePool != "" {
		c.Kind = machinePoolKind
	}

	p.combineHibernationSavings([]PoolChange{c})
	if t := c.decision.Target; t.Own || t.Hibernates {
		return
	}

	c.Hours = p.hoursOf(c)
	p.Pool.setHours([]PoolChange{c})
}

// hoursBasis holds the pools and the names of the schedules from which machine-hours result.
type hoursBasis struct {
	pools     []PoolChange
	schedules []string
}

func (s *PoolSizes) hoursBasis() hoursBasis {
	if s == nil || s.basis == nil {
		return hoursBasis{}
	}
	return *s.basis
}

// setHours sets the machine-hours to the average of the pools.
func (s *PoolSizes) setHours(pools []PoolChange) {
	basis := &hoursBasis{pools: pools}
	s.basis = basis
	if len(pools) == 0 {
		s.MachineHours = nil
		s.UnscheduledMachineHours = nil
		s.SavedMachineHours = nil
		return
	}

	var all []Hours
	for _, c := range pools {
		all = append(all, c.Hours)
		for _, source := range slices.Concat(c.decision.Target.Sources, c.decision.Target.Superseded) {
			basis.schedules = append(basis.schedules, source.String())
		}
	}

	average := sumHours(all, float64(len(all)))
	s.MachineHours = &average.Used
	s.UnscheduledMachineHours = &average.AlwaysOn
	s.SavedMachineHours = &average.Saved
	basis.schedules = slices.Compact(slices.Sorted(slices.Values(basis.schedules)))
}

// Total returns a line with the machine-hours of all previews, which counts each pool once. Further lines have the
// money, and count the pools that cannot follow their schedules. It returns "" if they have fewer than two results.
func Total(previews []*Preview) string {
	all, results := distinctHours(previews)
	if results < 2 {
		return ""
	}

	total := sumHours(all, 1)
	text := fmt.Sprintf("Total machine-hours: %s, compared with %s if always on. Saved: %s", total.Used, total.AlwaysOn, total.Saved)
	priced := slices.IndexFunc(previews, func(p *Preview) bool { return p.Money != nil })
	if priced >= 0 && len(previews) > 1 { // A single preview already ends with the money of all its pools.
		text += "\n" + total.at(previews[priced].Money.Price).String()
	}
	return text + describePinned(previews)
}

// describePinned returns a line that counts the pools whose size the manager would leave to another tool, or "".
func describePinned(previews []*Preview) string {
	pinned := sets.New[[3]string]()
	lacksTakeOver := false
	for _, p := range previews {
		for _, c := range p.Pools {
			if isPinned(c.decision) {
				pinned.Insert([3]string{p.Namespace, c.Kind, c.Name})
				lacksTakeOver = lacksTakeOver || !c.decision.TakesOver()
			}
		}
	}

	if pinned.Len() == 0 {
		return ""
	}

	remedy := "The line of each pool has the remedy."
	if lacksTakeOver {
		remedy = "If that tool is Helm, a GitOps tool or a ClusterClass, set takeOver: true in the ScheduledPool."
	}
	return fmt.Sprintf("\nPools that save nothing, because another tool sets their size: %d. %s", pinned.Len(), remedy)
}

// distinctHours returns the hours of each ScheduledMachine and each pool. results counts a pool once for each preview.
func distinctHours(previews []*Preview) (all []Hours, results int) {
	counted := map[[4]string]bool{}
	for _, p := range previews {
		if len(p.Creates) > 0 {
			used := HourRange{Min: p.Totals.OnHours, Max: p.Totals.OnHours}
			if p.WhenIdle {
				used.Min -= p.Totals.GraceHours
			}
			all, results = append(all, newHours(used, p.constantHours(sizing.Exactly(1)))), results+1
		}
		for _, c := range p.Pool.hoursBasis().pools {
			results++
			if key := [4]string{p.Namespace, cmp.Or(c.Cluster, p.Cluster), c.Kind, cmp.Or(c.Name, p.Pool.Target)}; !counted[key] {
				all, counted[key] = append(all, c.Hours), true
			}
		}
	}
	return all, results
}
