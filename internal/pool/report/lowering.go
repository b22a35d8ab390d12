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

// A user can end a shortage by lowering the sizes, so that the pool has the Nodes of every window. The end of a window, a
// stop and a cancelled Booking are no such repair. Neither is lowering a size to 0 or beside a larger peak.
//
// Add no case to this file. Each guess whether an edit has repaired a failed window can hide a real failure. A Warning
// that outlasts an edit is no fault, because a test start or disabling the schedule ends it.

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

// knowsAllSizes reports whether the pool's schedules and its own size can be read. A pause hides neither.
func (p observedPool) knowsAllSizes() bool {
	isAtMostPaused := p.decision.Obstacle == nil || p.decision.IsPaused()
	return isAtMostPaused && !p.hasInvalidSchedule()
}
