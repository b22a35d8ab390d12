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

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
)

// A successful check is repeated once before each window, and at least once a day. In between, the templates and
// Secrets are polled, with one read for all ScheduledMachines that use them.
const (
	// maxResultAge is the longest time for which a successful check is trusted.
	maxResultAge = 24 * time.Hour
	// minLeadTime and leadTimeSpread specify how long before a window the check is repeated: 2 to 3 hours.
	minLeadTime, leadTimeSpread = 2 * time.Hour, time.Hour
)

// polling specifies how often a ScheduledMachine looks at its inputs, and how old a shared read of them may be. A
// change is noticed within the sum of both.
type polling struct{ interval, maxAge time.Duration }

var (
	usualPolling    = polling{interval: 15 * time.Minute, maxAge: 45 * time.Minute}
	lastHourPolling = polling{interval: 5 * time.Minute, maxAge: 5 * time.Minute}
)

// polling returns the faster polling if the next usual poll would be in the last hour before a window.
func (s Subject) polling() polling {
	if !s.NextWindow.IsZero() && s.NextWindow.Sub(s.Now) <= time.Hour+usualPolling.interval {
		return lastHourPolling
	}
	return usualPolling
}

// nextPoll has jitter, so that ScheduledMachines that were created together are not checked together.
func (s Subject) nextPoll() time.Time {
	interval := s.polling().interval
	return s.Now.Add(interval - wait.Jitter(interval/10, 1))
}

// expiryOf returns the time at which a successful check must be repeated.
func (s Subject) expiryOf(checked time.Time) time.Time {
	hash := fnv.New32a()
	_, _ = hash.Write([]byte(s.ScheduledMachine.UID)) // Writing to a hash never fails.
	lead := minLeadTime + time.Duration(hash.Sum32())*time.Second%leadTimeSpread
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
	objects := s.ForStatus().Objects
	for _, c := range s.Sources.All() {
		_, template, err := objects.Build(ctx, s.ScheduledMachine, c)
		if err != nil || providers.TemplateVersion(template) != checked.Get(c.Role) {
			return false
		}
	}
	return true
}
