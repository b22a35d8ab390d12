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

// Package lateness measures how late ScheduledMachines and pools follow their schedules.
package lateness

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
	ctrlmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
)

// Activation and Cleanup are the values of the edge label.
const (
	Activation = "activation"
	Cleanup    = "cleanup"
)

// Seconds is the histogram of all delays.
var Seconds = prometheus.NewHistogramVec(prometheus.HistogramOpts{
	Namespace: "caap5spot",
	Name:      "edge_lateness_seconds",
	Help:      "How many seconds late Machines are created or deleted, and pools are scaled. If the edge label is 'activation', this is the time from the scheduled start to the creation. If it is 'cleanup', this is the time from the scheduled end to the start of the grace period, or from the end of the grace period to the deletion.",
	Buckets:   []float64{0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300, 3600},
}, []string{"edge"})

func init() {
	ctrlmetrics.Registry.MustRegister(Seconds)
	// Start both series at zero, so that Prometheus sees the first observation as an increase.
	Seconds.WithLabelValues(Activation)
	Seconds.WithLabelValues(Cleanup)
}

// Observe records an action that was due at the given time. It does nothing if that time is zero.
func Observe(edge string, due, now time.Time) {
	if !due.IsZero() {
		Seconds.WithLabelValues(edge).Observe(max(now.Sub(due).Seconds(), 0))
	}
}
