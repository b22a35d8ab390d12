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
	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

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
