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

package closing

import (
	"context"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// permitDeletion returns the report of the attempt. It permits the deletion of the Machine if nothing remains on the Node, or if
// the timeouts have expired. The owner then calls [shutdown.SetSkipsAfterOwnDrain], so that Cluster API does not drain again.
func (a *attempt) permitDeletion(ctx context.Context, result workload.Result) DrainReport {
	report := a.judge(a.found)
	report.LostWork = a.memory.losses.report(ctx, a.Machine)
	if result.Outcome == workload.Done && !report.IsOver {
		report.RetryAfter = a.retryAfter(report.Progress)
	}
	return report
}

// judge applies the timeouts to what an attempt has found.
func (r DrainRequest) judge(found findings) DrainReport {
	report := found.DrainReport
	report.Progress = shutdown.DrainOf(r.Machine)
	if !report.IsOver && !report.Postponed {
		report.Progress = r.progressAfter(found)
		report.IsOver = shutdown.HasPassed(r.Timeouts.Deadline(report.Progress), r.Now) && !found.deletions.awaitRecord
	}

	report.TimesOut = r.Timeouts.Deadline(report.Progress)
	if report.IsOver {
		report.Loss = report.Progress.Loss(r.Timeouts, r.Machine, r.remainsOf(found), found.running.Names)
	}
	return report
}

// maxFailureBytes limits the error of a deletion, so that the names of the lost Pods still fit into a verdict.
const maxFailureBytes = 300

// remainsOf returns what stays on a host that is deleted after this attempt.
func (r DrainRequest) remainsOf(found findings) shutdown.Remains {
	if found.IsOver {
		return shutdown.Remains{}
	}

	remains := shutdown.Remains{Pods: !found.podsAreGone && !found.running.AllHaveFinished, Volumes: found.hasVolumes, Report: found.Obstacle, WaitsEndedAt: r.Now}
	if found.deletions.failure != nil {
		remains.DeletionFailure = status.Shorten(status.Message(found.deletions.failure.Error()), maxFailureBytes)
	}
	return remains
}
