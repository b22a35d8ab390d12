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

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// The window of a ScheduledMachine or a pool fails in three ways: it ends without its Nodes ([HasFailed]), it passes
// without the manager ([Announcement.MissedWindow]), or its host is deleted with Pods or volumes, which package shutdown judges.

// HasFailed reports whether a window that ends with this outcome has failed: Nodes are missing, and their deadline has
// passed, a Machine was replaced, or the provider reports an error. A start that was only interrupted has not failed.
// scheduledEnd is zero if the window was cut short. Otherwise it also reveals a deadline that passed while the manager
// was down.
func HasFailed(last *v1alpha1.Outcome, scheduledEnd time.Time, providerFails bool) bool {
	if last == nil || last.MissingNodes == nil {
		return false
	}
	missedDeadline := last.MissingNodes.Overdue || !scheduledEnd.Before(last.MissingNodes.Deadline.Time)
	return missedDeadline || last.Replacements > 0 || providerFails
}

// DescribesMissingNodes reports whether a failed window is about the Nodes that an outcome lacks. Both may be nil.
func DescribesMissingNodes(failed *v1alpha1.FailedWindow, o *v1alpha1.Outcome) bool {
	return failed != nil && o != nil && o.MissingNodes != nil && failed.Time.Equal(&o.MissingNodes.Since)
}

// MissedWindowMessage is the cause of a failure that [Announcement.MissedWindow] has found.
const MissedWindowMessage = "The manager did not run during the window, so its Nodes were missing: check the manager's Pod and its log"

// LostNodeMessage is the cause of a failure that only a Machine shows, because the status was not updated in time.
const LostNodeMessage = "A Node was overdue when the window ended, and the manager did not run or was paused: check the host's logs and the manager's Pod"

// Announcement is the next size that an object stores. A running manager replaces it at its time.
type Announcement struct {
	Time     time.Time
	Min, Max int32
	// Since is the time since which the object has been scheduled. An earlier Time fell into a pause, or is from a backup.
	Since time.Time
}

// WasMissed reports whether the manager did not run at the announced time.
func (a Announcement) WasMissed(now time.Time) bool {
	return a.Time.After(a.Since) && now.Sub(a.Time) >= reportTime
}

// Demand returns the number of Nodes that a schedule wants at a time, and its next transition or the zero time.
type Demand func(time.Time) (nodes int32, until time.Time)

// MissedWindow returns the start of the first window since the announced time that has ended, and that wanted more than
// the Nodes that were already started. It returns the zero time if there is none.
func (a Announcement) MissedWindow(started int32, demand Demand, now time.Time) time.Time {
	if !a.WasMissed(now) {
		return time.Time{}
	}

	start := a.Time
	wanted, until := demand(start)
	isNewWindow := wanted > a.Max && a.Min <= started
	if wanted < a.Min || isNewWindow { // A user has edited or overridden the schedule, so its past is unknown.
		return time.Time{}
	}

	for !until.IsZero() && !until.After(now) {
		next, nextUntil := demand(until)
		if wanted > max(next, started) {
			return start
		}
		if next != wanted {
			start = until
		}
		wanted = next
		until = nextUntil
	}
	return time.Time{}
}
