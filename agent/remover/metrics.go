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

package remover

import (
	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

var (
	taintsRemoved = prometheus.NewCounter(prometheus.CounterOpts{
		Namespace: "aether",
		Subsystem: "agent",
		Name:      "taints_removed_total",
		Help:      "Number of times the agent removed the startup taint from its Node.",
	})
	gatedSeconds = prometheus.NewHistogram(prometheus.HistogramOpts{
		Namespace: "aether",
		Subsystem: "agent",
		Name:      "gated_seconds",
		Help:      "How long the Node had the startup taint, in seconds. Not recorded if the time the taint was added is unknown.",
		Buckets:   []float64{1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600},
	})
)

func init() {
	metrics.Registry.MustRegister(taintsRemoved, gatedSeconds)
}
