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

package app

import (
	"os"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether/names"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/version"
)

const (
	namespace = "aether"
	subsystem = "agent"
)

var (
	reasserts = prometheus.NewCounter(prometheus.CounterOpts{
		Namespace: namespace, Subsystem: subsystem, Name: "conflist_reasserts_total",
		Help: "Number of times the agent restored aether-cni in the CNI configuration.",
	})
	cniDuration = prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Namespace: namespace, Subsystem: subsystem, Name: "cni_request_duration_seconds",
		Help: "Time the agent took to handle requests from the CNI plugin, in seconds, by CNI command.",
		// The buckets range from a typical request to the plugin's 10-second timeout.
		Buckets: []float64{.0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10},
	}, []string{"command"})
	cniFailures = prometheus.NewCounterVec(prometheus.CounterOpts{
		Namespace: namespace, Subsystem: subsystem, Name: "cni_failures_total",
		Help: "Number of failed requests from the CNI plugin, by CNI command and cause.",
	}, []string{"command", "cause"})
	buildInfo = prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Namespace: namespace, Subsystem: subsystem, Name: "build_info",
		Help:        "Always 1. The version label holds the agent's version.",
		ConstLabels: prometheus.Labels{"version": version.Get().Version},
	}, func() float64 { return 1 })
	managed = prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Namespace: namespace, Subsystem: subsystem, Name: "managed",
		Help: "1 if an AetherAddon has installed the agent, so that the manager stands in for a missing guard, otherwise 0.",
	}, func() float64 {
		if os.Getenv(names.ManagedVariable) == "true" {
			return 1
		}
		return 0
	})
)

func init() {
	metrics.Registry.MustRegister(reasserts, cniDuration, cniFailures, buildInfo, managed)
	for _, command := range []string{socket.Add, socket.Check, socket.Del, socket.GC, socket.Status} {
		cniDuration.WithLabelValues(command) // Start each series at zero, so that rate() counts the first request.
	}
}

// chainedGauge returns a gauge that checks the CNI configuration on every scrape.
func chainedGauge(chained func() bool) prometheus.Collector {
	return prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Namespace: namespace, Subsystem: subsystem, Name: "chained",
		Help: "1 if aether-cni is in the active CNI configuration, otherwise 0.",
	}, func() float64 {
		if chained() {
			return 1
		}
		return 0
	})
}

// observeCNICall records the duration and outcome of a CNI request in the metrics.
func observeCNICall(command string, took time.Duration, cause string) {
	cniDuration.WithLabelValues(command).Observe(took.Seconds())
	if cause != "" {
		cniFailures.WithLabelValues(command, cause).Inc()
	}
}
