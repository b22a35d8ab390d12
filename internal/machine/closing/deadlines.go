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
	"cmp"
	"slices"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// lastCallLead is how long before the deletion of the host the drain order ends. A slow Pod could otherwise keep those
// after it from getting any signal. The first Pods still have time for Kubernetes' default grace period and an unmount.
const lastCallLead = 15 * time.Second

// timeout returns the time at which the drain times out, or zero.
func (r DrainRequest) timeout() time.Time {
	return shutdown.Deadline(shutdown.DrainOf(r.Machine).Started, r.Timeouts.Pods)
}

// hasNewNode reports whether the Node has joined during the drain, which then starts again.
func (r DrainRequest) hasNewNode(found findings) bool {
	return found.nodeCreated.After(shutdown.DrainOf(r.Machine).Started) && !found.nodeCreated.After(r.Now)
}

func (r DrainRequest) hasTimedOut(found findings) bool {
	return shutdown.HasPassed(r.timeout(), r.Now) && !r.hasNewNode(found)
}

// isKeptByVolume reports whether the host waits for a volume. That includes a Node that cannot be checked, unless an
// earlier attempt has ended this wait.
func (r DrainRequest) isKeptByVolume(found findings) bool {
	stored := shutdown.DrainOf(r.Machine)
	mayHaveVolumes := found.hasVolumes || !found.volumesAreDetached && stored.Stop.Deadline.IsZero()
	deadline := shutdown.Deadline(cmp.Or(stored.Ended, r.Now), r.Timeouts.Volumes)
	return mayHaveVolumes && !shutdown.HasPassed(deadline, r.Now)
}

// stopDeadline returns the end of the last wait. That wait is skipped if the user has asked for that, or if no Pod can stop.
func (r DrainRequest) stopDeadline(found findings) time.Time {
	wait := shutdown.TimeToStop
	areAllForbidden := found.deletions.forbidden > 0 && found.deletions.forbidden == len(found.running.Names)
	if shutdown.SkipsWait(r.Timeouts.Pods) || found.isNodeUnreachable || areAllForbidden {
		wait = 0
	}
	return instants.Earliest(shutdown.DrainOf(r.Machine).Stop.Deadline, r.Now.Add(wait))
}

// progressAfter returns the progress of a drain after an attempt that has found Pods or volumes, or has failed.
func (r DrainRequest) progressAfter(found findings) shutdown.Drain {
	if r.hasNewNode(found) {
		return shutdown.Drain{Started: r.Now}
	}

	progress := shutdown.DrainOf(r.Machine)
	if !found.podsAreGone && !r.hasTimedOut(found) { // A Pod can arrive, and a user can extend the timeout.
		progress.Ended, progress.Stop.Deadline = time.Time{}, time.Time{}
		return progress
	}

	if !found.volumesAreDetached {
		progress.Ended = cmp.Or(progress.Ended, r.Now)
	}
	if len(found.deletions.givenUp) > 0 && !shutdown.SkipsWait(r.Timeouts.Pods) {
		progress.Stop.GivenUp = slices.Sorted(slices.Values(slices.Concat(progress.Stop.GivenUp, found.deletions.givenUp)))
		progress.Stop.GivenUpAt = cmp.Or(progress.Stop.GivenUpAt, r.Now)
		progress.Stop.Report = cmp.Or(progress.Stop.Report, found.podReport)
	}

	hasPods := !found.podsAreGone && len(found.running.Names) > 0
	hasOnlyGivenUp := found.deletions.awaitRecord && found.deletions.sent == 0 // The time to stop begins with the deletions.
	switch {
	case r.isKeptByVolume(found), found.podsAreGone && shutdown.SkipsWait(r.Timeouts.Volumes):
		progress.Stop.Deadline = time.Time{}
	case hasPods && !hasOnlyGivenUp:
		progress.Stop.Deadline = r.stopDeadline(found)
	}
	return progress
}
