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
)

// A user can end a shortage by lowering a size to the Nodes that the pool has. The end of a window, a stop and a
// cancelled Booking are no such repair.
//
// Add no case to this file. It guesses whether an edit has repaired a failed window, and each further guess can hide a
// real failure. A Warning that outlasts an edit is no fault, because a test start or disabling the schedule ends it.
// If these cases hide a failure in practice, replace them with one rule: a shortage ends once the pool has the Nodes of
// every window. With that rule, lowering a size to 0 or beside a larger peak would keep the Warning.

// isLargestSizeLowered reports whether, after a change, no window needs more Nodes than the pool has. No scheduled
// start would then end a failure.
func (p observedPool) isLargestSizeLowered() bool {
	if !p.knowsAllSizes() {
		return false
	}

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

// knowsAllSizes reports whether the pool's schedules and its own size can be read. A pause hides neither.
func (p observedPool) knowsAllSizes() bool {
	isAtMostPaused := p.decision.Obstacle == nil || p.decision.IsPaused()
	return isAtMostPaused && !p.hasInvalidSchedule()
}

// period identifies the time between two transitions of a pool by its active schedules. The times of the transitions
// cannot identify it, because an edit can close a window and keep the next transition. The zero value is unknown.
type period struct {
	isKnown         bool
	activeSchedules string
}

// currentPeriod returns an unknown period while a size cannot be read.
func (p observedPool) currentPeriod() period {
	if !p.knowsAllSizes() {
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
