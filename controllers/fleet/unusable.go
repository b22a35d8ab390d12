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

package fleet

import (
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
)

var objectUnusable = prometheus.NewDesc("caap5spot_object_unusable_ratio",
	"Share of the due Nodes of a ScheduledMachine or scheduled pool that are unusable or unreachable. It is 0 if the schedule is switched off. Absent between windows, during a pause, and while a problem of the object or its schedules explains the shortage.",
	[]string{"kind", "object_namespace", "name", "cluster_name"}, nil)

// shortage sums up the objects of one series.
type shortage struct {
	due, unusable int32
	// isScheduled is false if all schedules are switched off.
	isScheduled bool
}

// unusableMetrics returns the shortages that no problem explains. A series is absent while nothing can be judged, so that
// its alert neither starts nor ends then.
func unusableMetrics(all []*usage, explained sets.Set[diagnosis.Subject], omitNames bool) (metrics []prometheus.Metric) {
	shortages := map[diagnosis.Subject]shortage{}
	for _, u := range all {
		key := u.Subject
		if omitNames {
			key.Name = ""
		}
		shortages[key] = shortages[key].with(u, explained)
	}

	for who, s := range shortages {
		if s.due > 0 || !s.isScheduled {
			metrics = append(metrics, gauge(objectUnusable, float64(s.unusable)/float64(max(s.due, 1)), labelsOf(who)...))
		}
	}
	return metrics
}

// with adds an object. It leaves out a user's scaling of a pool, and the cordon with which the replacement of a
// ScheduledMachine's host begins.
func (s shortage) with(u *usage, explained sets.Set[diagnosis.Subject]) shortage {
	due := u.due
	usable := u.ready + u.cordoned
	if u.isPool() {
		due = min(u.due, u.requested)
		usable = u.ready
	}

	isHeldUp := u.paused || u.sharedMissing
	isExplained := usable < due && (u.suspended || explained.Has(u.Subject))
	if !isHeldUp && !isExplained {
		s.due += due
		s.unusable += max(due-usable, 0)
	}

	s.isScheduled = s.isScheduled || isHeldUp || u.wanted > 0 || u.nextSize != nil
	return s
}
