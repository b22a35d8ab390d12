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

package outcome

import (
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

// reportTime is how long an overdue Node must be visible, so that Prometheus scrapes it.
const reportTime = time.Minute

// Window is the period in which Nodes are wanted. A time is zero if it is unknown.
type Window struct {
	// Start includes an early start.
	Start, End time.Time
	// StartedBy is the latest time at which a window with an unknown Start can have begun.
	StartedBy time.Time
	// Opens is the end of an early start that is in progress.
	Opens time.Time
	// LeadTime is the value of startEarly. Hosts need that long even if they could not start early, as for a Booking
	// that applies at once.
	LeadTime time.Duration

	// hasLostNode is true if a Node was usable in this window.
	hasLostNode bool
}

// deadline returns the time at which a Node that has been missing since the given time is overdue.
func (w Window) deadline(since time.Time) time.Time {
	if w.Start.IsZero() && !w.hasLostNode { // A manual start, or a Booking that applies at once, begins when its Node is first missing.
		w.Start = instants.Earliest(since, w.StartedBy)
	}
	allowed := ProgressDeadline
	if !w.Start.IsZero() && !w.End.IsZero() && w.End.Sub(w.Start) < ProgressDeadline+reportTime {
		// The usual deadline would never be reached.
		allowed = min(max(w.End.Sub(since)-reportTime, reportTime), allowed)
	}
	return since.Add(max(allowed, w.LeadTime, w.Opens.Sub(since)))
}
