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

// Timeouts limit a drain by the manager. Any Pod keeps the Machine until Pods expires. Afterwards, volumes, stopping Pods
// and a Node that cannot be checked keep it until Volumes expires. Zero means no limit.
type Timeouts struct {
	Pods, Volumes time.Duration
}

// Progress returns the starts of the timeouts that apply to what an attempt has found.
func (t Timeouts) Progress(stored shutdown.Drain, found Report, now time.Time) shutdown.Drain {
	hasJoinedSince := found.NodeCreated.After(stored.Started) && !found.NodeCreated.After(now)
	waitsForPods := !found.PodsAreGone && !shutdown.HasPassed(shutdown.Deadline(stored.Started, t.Pods), now)
	switch {
	case hasJoinedSince:
		return shutdown.Drain{Started: now}
	case waitsForPods:
		stored.Ended = time.Time{}
	case stored.Ended.IsZero() && found.NeedsMoreTime():
		stored.Ended = now
	}
	return stored
}

// Deadline returns the end of the timeout that is running, or zero if it has no limit. attempt may be nil.
func (t Timeouts) Deadline(progress shutdown.Drain, attempt *Report) time.Time {
	needsMoreTime := attempt == nil || attempt.NeedsMoreTime()
	if needsMoreTime && !progress.Ended.IsZero() {
		return shutdown.Deadline(progress.Ended, t.Volumes)
	}
	return shutdown.Deadline(progress.Started, t.Pods)
}

// Remains returns what stops with the host if the Machine is deleted now.
func (r Report) Remains(now time.Time) shutdown.Remains {
	return shutdown.Remains{Pods: !r.PodsAreGone && !r.Running.AllHaveFinished, Volumes: r.HasVolumes, Report: r.Obstacle, WaitsEndedAt: now}
}
