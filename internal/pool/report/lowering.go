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
	"strings"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
)

// isRepairedByLowering reports whether a user has ended a shortage by lowering a size to the Nodes that the pool has.
// The end of a window, a stop and a cancelled Booking are no repair.
func (p observedPool) isRepairedByLowering() bool {
	if p.decision.Obstacle != nil { // The target lacks the sizes of an invalid schedule.
		return false
	}
	return p.isLargestSizeLowered() || p.isCurrentSizeLowered()
}

// isLargestSizeLowered reports whether, after a change, no window needs more Nodes than the pool has. No scheduled
// start would then end a failure.
func (p observedPool) isLargestSizeLowered() bool {
	largest := max(p.decision.Baseline().Size.Min, 1) // An empty pool shows no repair.
	for _, source := range p.decision.Target.Sources {
		if source.Inside != nil { // The baseline leaves out peaks.
			largest = max(largest, source.Inside.Min)
		}
	}

	wantedMore := hasMissingNodes(p.previous.Outcome) && p.previous.Outcome.WantedNodes > largest
	hasChanged := wantedMore || p.decision.LastEdit() != ""
	return hasChanged && p.workingNodes() >= largest
}

// isCurrentSizeLowered reports whether the pool lacked Nodes, and has those of a lower size for the same period.
// If the size was lowered while the manager was down, the earlier period is unknown, and the result is false.
func (p observedPool) isCurrentSizeLowered() bool {
	isLowered := hasMissingNodes(p.previous.Outcome) && p.wantsFewerNodesThanBefore()
	isSamePeriod := p.cause.period.isKnown && p.cause.period == p.currentPeriod()
	if !isLowered || !isSamePeriod {
		return false
	}

	needed := p.decision.WantedNodes()
	mayHaveNodes := p.decision.Target.Own || p.decision.Target.Size.Max > 0
	if mayHaveNodes { // A user or an autoscaler that empties the pool has repaired nothing.
		needed = max(needed, 1)
	}
	return p.workingNodes() >= needed
}

// hasEnoughNodesFor reports whether a failure was a shortage, and the pool has the Nodes that its current schedules
// want at the time of that failure. A lost Pod or volume stays lost.
func (p observedPool) hasEnoughNodesFor(failed v1alpha1.FailedWindow) bool {
	wasShortage := health.OfFailedWindow(failed).Reason == v1alpha1.LastWindowFailedReason
	wanted, _ := p.decision.DemandAt(failed.Time.Time)
	return wasShortage && p.workingNodes() >= wanted
}

// period identifies the time between two transitions of a pool by its active schedules. The times of the transitions
// cannot identify it, because an edit can close a window and keep the next transition. The zero value is unknown.
type period struct {
	isKnown         bool
	activeSchedules string
}

// currentPeriod returns an unknown period while a schedule is invalid or paused.
func (p observedPool) currentPeriod() period {
	if p.decision.Obstacle != nil {
		return period{}
	}

	var active []string
	for _, source := range p.decision.Schedules() {
		if source.IsActive() {
			active = append(active, source.String())
		}
	}

	slices.Sort(active)
	return period{isKnown: true, activeSchedules: strings.Join(active, ", ")}
}
