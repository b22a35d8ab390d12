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

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
)

// timeZoneRules is an info metric with the version of the time zone database used to evaluate schedules.
var timeZoneRules = prometheus.NewGaugeVec(prometheus.GaugeOpts{
	Namespace: "caap5spot",
	Name:      "time_zone_rules_info",
	Help:      "Version of the IANA time zone database used to evaluate schedules. The value is always 1.",
}, []string{"version"})

func init() {
	metrics.Registry.MustRegister(timeZoneRules)
	timeZoneRules.WithLabelValues(timezone.Version()).Set(1)
}

// observeLateness records how late the manager has taken a step. It does nothing if due is zero.
func observeLateness(edge string, due, now time.Time) {
	if !due.IsZero() {
		lateness.Observe(edge, due, now)
	}
}

// activationDue returns the start of the window. It returns the zero time if status.nextActivation did not predict
// it, for example after a spec edit, an override or a manual deletion.
func (o observed) activationDue() time.Time {
	announced := o.sm.Status.NextActivation
	if announced == nil || announced.After(o.lastTransition) {
		return time.Time{}
	}
	return o.lastTransition
}

// unhandledWindowEnd returns the end of the last window, if status.nextCleanup predicted it and the grace period has
// yet to start. Otherwise it returns the zero time.
func (o observed) unhandledWindowEnd() time.Time {
	_, recorded := o.shutdownSince()
	announced := o.sm.Status.NextCleanup
	if o.want != schedule.Off || recorded || !o.hasArrived(announced) {
		return time.Time{}
	}
	if announced.After(o.lastTransition) {
		return announced.Time // An override has expired and was deleted.
	}
	return o.lastTransition
}

// deletionDue returns the end of the grace period. It returns the zero time if the deletion has another cause, such as
// an idle Node, or an edit that may have moved that end into the past.
func (o observed) deletionDue() time.Time {
	isEdited := o.sm.Status.ObservedGeneration != o.sm.Generation
	if isEdited || o.now.Before(o.gracePeriodEnd()) {
		return time.Time{}
	}
	return o.gracePeriodEnd()
}
