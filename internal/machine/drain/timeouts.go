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

package drain

import (
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// judge applies the timeouts to what an attempt has found.
func (r Request) judge(found findings) Report {
	report := found.Report
	report.Progress = shutdown.DrainOf(r.Machine)
	if report.IsOver || report.Postponed {
		report.TimesOut = r.Timeouts.Deadline(report.Progress)
		return report
	}

	started := report.Progress.Started
	hasJoinedSince := found.nodeCreated.After(started) && !found.nodeCreated.After(r.Now)
	waitsForPods := !found.podsAreGone && !shutdown.HasPassed(shutdown.Deadline(started, r.Timeouts.Pods), r.Now)
	waitsForStoppingPods := found.isEvicting && !shutdown.SkipsWait(r.Timeouts.Pods)
	needsMoreTime := waitsForStoppingPods || !found.volumesAreDetached // That includes a Node that could not be checked.
	switch {
	case hasJoinedSince:
		report.Progress = shutdown.Drain{Started: r.Now}
	case waitsForPods || !needsMoreTime:
		report.Progress.Ended = time.Time{}
	case report.Progress.Ended.IsZero():
		report.Progress.Ended = r.Now
	}

	report.TimesOut = r.Timeouts.Deadline(report.Progress)
	report.IsOver = shutdown.HasPassed(report.TimesOut, r.Now)
	if report.IsOver {
		remains := shutdown.Remains{Pods: !found.podsAreGone && !found.running.AllHaveFinished, Volumes: found.hasVolumes, Report: report.Obstacle, WaitsEndedAt: r.Now}
		report.Loss = shutdown.LossOf(r.Timeouts, r.Machine, remains, found.running.Names)
	}
	return report
}
