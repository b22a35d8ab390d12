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

package preflight

import (
	"context"
	"hash/fnv"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
)

// A successful check is repeated once before each window, and at least once a day. In between, the templates and
// Secrets are polled, with one read for all ScheduledMachines that use them.
const (
	// maxResultAge is the longest time for which a successful check is trusted.
	maxResultAge = 24 * time.Hour
	// minLeadTime and leadTimeSpread specify how long before a window the check is repeated: 2 to 3 hours.
	minLeadTime, leadTimeSpread = 2 * time.Hour, time.Hour
	// restartDelay and restartSpread specify how long after a restart the check is repeated at the latest: 10 to 15 minutes.
	restartDelay, restartSpread = 10 * time.Minute, 5 * time.Minute
)

// polling divides time into periods that are the same for all ScheduledMachines. Each polls once, within maxDelay after
// a period begins, and accepts any shared read from that period. A change is noticed within the sum of both durations.
type polling struct{ period, maxDelay time.Duration }

var (
	usualPolling    = polling{period: 55 * time.Minute, maxDelay: 5 * time.Minute}
	lastHourPolling = polling{period: 9 * time.Minute, maxDelay: time.Minute}
)

// polling returns the faster polling in the last hour before a window.
func (s Subject) polling() polling {
	if !s.NextWindow.IsZero() && s.NextWindow.Sub(s.Now) <= time.Hour {
		return lastHourPolling
	}
	return usualPolling
}

// freshness accepts the reads of the current period, including one at its first instant.
func (p polling) freshness(now time.Time) memo.Freshness {
	elapsed := now.Sub(now.Truncate(p.period))
	return memo.Freshness{MaxAge: elapsed + time.Nanosecond, Now: now}
}

// nextPoll returns the next time at which to poll the inputs of a successful check, or to repeat that check.
func (s Subject) nextPoll(checked time.Time) time.Time {
	p := s.polling()
	inNextPeriod := s.Now.Truncate(p.period).Add(p.period + s.delayOf(p))
	inLastHour := s.NextWindow.Add(-time.Hour + s.delayOf(lastHourPolling))
	return instants.Next(s.Now, inNextPeriod, inLastHour, s.expiryOf(checked))
}

// delayOf is at least half of maxDelay, so that a transition at the start of a period goes before the polls.
func (s Subject) delayOf(p polling) time.Duration {
	return p.maxDelay - s.spreadOver(p.maxDelay/2)
}

// spreadOver returns a duration below the limit that is fixed for each ScheduledMachine, so that not all are checked at once.
func (s Subject) spreadOver(limit time.Duration) time.Duration {
	hash := fnv.New32a()
	_, _ = hash.Write([]byte(s.ScheduledMachine.UID)) // Writing to a hash never fails.
	return time.Duration(hash.Sum32()) * time.Second % limit
}

// expiryOf returns the time at which a successful check must be repeated.
func (s Subject) expiryOf(checked time.Time) time.Time {
	lead := minLeadTime + s.spreadOver(leadTimeSpread)
	beforeWindow := s.NextWindow.Add(-lead)
	if beforeWindow.After(checked) && beforeWindow.Sub(checked) < maxResultAge {
		return beforeWindow
	}
	return checked.Add(maxResultAge)
}

// templateVersions identifies the templates that a check has seen. The value is empty for an embedded object.
type templateVersions = providers.Pair[string]

// hasSameInputs reports whether the objects can still be built, and from the same templates.
func (s Subject) hasSameInputs(ctx context.Context, checked templateVersions) bool {
	objects := s.WithRecentReads().Objects
	for _, c := range s.Sources.All() {
		_, template, err := objects.Build(ctx, s.ScheduledMachine, c)
		if err != nil || providers.TemplateVersion(template) != checked.Get(c.Role) {
			return false
		}
	}
	return true
}
