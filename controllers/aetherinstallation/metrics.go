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

package aetherinstallation

import (
	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

// writesTotal counts the writes to Aether objects in workload clusters. It does not increase in the
// steady state.
var writesTotal = prometheus.NewCounterVec(prometheus.CounterOpts{
	Namespace: "caap5spot",
	Name:      "aether_writes_total",
	Help:      "Number of writes to Aether objects in workload clusters, by reason: applied, corrected (drift), pruned (no longer needed) or removed (uninstall).",
}, []string{"reason"})

var bypassedPodsGauge = prometheus.NewGauge(prometheus.GaugeOpts{
	Namespace: "caap5spot",
	Name:      "aether_bypassed_pods",
	Help:      "Number of Pods in all workload clusters that run without Aether although they do not tolerate its startup taint.",
})

func init() {
	metrics.Registry.MustRegister(writesTotal, bypassedPodsGauge)
	for _, reason := range []string{"applied", "corrected", "pruned", "removed"} {
		writesTotal.WithLabelValues(reason) // Start at zero, so that rate() counts the first write.
	}
}
