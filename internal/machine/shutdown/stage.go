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

package shutdown

import "time"

// Stage is how far the closing of a Machine has progressed. A pool stores these values in its [PoolRecord].
type Stage string

// The stages, in the order of a closing. A Machine skips those that its settings do not ask for.
const (
	// Running means that no closing has begun.
	Running Stage = ""
	// Counting means that a pool has the Pods on the Node counted and judged, to find the Nodes whose drain costs the least.
	Counting Stage = "Counting"
	// Notified means that the Node has only the taints of shutdownNotice.
	Notified Stage = "Notified"
	// GracePeriod means that the Machine is no longer wanted, but runs as usual until its grace period ends.
	GracePeriod Stage = "GracePeriod"
	// WaitingForIdle is like GracePeriod, but the Node is tainted against new Pods, and its remaining Pods are counted.
	WaitingForIdle Stage = "Closing"
	// Draining means that the manager cordons and drains the Node.
	Draining Stage = "Draining"
	// Removing means that the Machine is being deleted, or is marked for its pool's next scale-down.
	Removing Stage = "Removing"
	// Reopening means that a pool keeps the Machine after all. First the taints are removed, and then the record.
	Reopening Stage = "Reopening"
	// Idle and Expired end a grace period.
	Idle    Stage = "Idle"
	Expired Stage = "Expired"
)

// Progress is what is known about one shutdown.
type Progress struct {
	// Since is the start of the grace period, or zero if it has not started. It starts when the manager first sees
	// that the Machine is no longer scheduled.
	Since time.Time
	// Idle is true if the Node is known to run no Pods that delay the shutdown.
	Idle bool
}

// At returns the stage of a shutdown, and the time at which that stage ends at the latest. The time is zero if
// there is no such limit.
func (p Policy) At(progress Progress, now time.Time) (Stage, time.Time) {
	end := progress.Since.Add(p.GracePeriod)
	switch {
	case progress.Since.IsZero():
		return Running, time.Time{}
	case !now.Before(end):
		return Expired, time.Time{}
	case !p.WhenIdle:
		return GracePeriod, end
	case progress.Idle:
		return Idle, time.Time{}
	default:
		return WaitingForIdle, end
	}
}
