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

package scheduledmachine

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/timezone"
)

// edgeLateness is how long after an edge of a schedule the controller created
// (activation) or, the grace having passed, deleted (cleanup) the Machine.
var edgeLateness = prometheus.NewHistogramVec(prometheus.HistogramOpts{
	Namespace: "caap5spot",
	Name:      "edge_lateness_seconds",
	Help:      "Time from an edge of a schedule to the Machine's creation (activation), or from the end of the grace after it to its deletion (cleanup).",
	Buckets:   []float64{0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300, 3600},
}, []string{"edge"})

// timeZoneRules is 1 for the time zone rules that schedules are read by.
var timeZoneRules = prometheus.NewGaugeVec(prometheus.GaugeOpts{
	Namespace: "caap5spot",
	Name:      "time_zone_rules_info",
	Help:      "Always 1: the version of the IANA time zone database that schedules are read by.",
}, []string{"version"})

func init() {
	metrics.Registry.MustRegister(edgeLateness, timeZoneRules)
	timeZoneRules.WithLabelValues(timezone.Version()).Set(1)
	// The first one that is late shall be an increase.
	for _, edge := range []string{"activation", "cleanup"} {
		edgeLateness.WithLabelValues(edge)
	}
}

// edgeActedUpon observes the lateness of what was done just now, where an edge of the
// clock, not an edit, an override or a person, asked for it.
func observeLateness(edge string, o observed, now time.Time) {
	if due := o.scheduledActionTime(); !due.IsZero() {
		edgeLateness.WithLabelValues(edge).Observe(max(now.Sub(due).Seconds(), 0))
	}
}

// due is when the Machine was to be made, or deleted, by the last edge; zero: no edge asked for it. One
// that did was announced in status, or is what the grace counts from. Whose Node is idle goes before that
// is over.
func (o observed) scheduledActionTime() time.Time {
	if o.want == schedule.Off {
		if since, _ := o.shutdownSince(); !since.Equal(o.lastTransition) || o.now.Before(o.gracePeriodEnd()) {
			return time.Time{}
		}
		return o.gracePeriodEnd()
	}
	if announced := o.sm.Status.NextActivation; announced == nil || announced.After(o.lastTransition) {
		return time.Time{}
	}
	return o.lastTransition
}
