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

package guard

import (
	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

var (
	taintsAdded = prometheus.NewCounterVec(prometheus.CounterOpts{
		Namespace: "aether",
		Name:      "guard_taints_added_total",
		Help:      "Number of times the guard added the startup taint to a Node, by reason: NewNode, Reboot or AgentMissing.",
	}, []string{"reason"})
	gatedNodes = prometheus.NewDesc("aether_guard_gated_nodes",
		"Number of Nodes that have the startup taint.", nil, nil)
	longestGated = prometheus.NewDesc("aether_guard_longest_gated_seconds",
		"Age in seconds of the oldest startup taint on any Node, or 0 if no Node has the taint. A Node counts only since it was last unreachable.", nil, nil)
	heldOpenNodes = prometheus.NewDesc("aether_guard_held_open_nodes",
		"Number of Nodes that have no Ready agent but were not tainted, by reason: MaxClosed (the maxClosed limit is reached) "+
			"or NeverServed (the Node has never had a Ready agent).", []string{"reason"}, nil)
)

func init() {
	metrics.Registry.MustRegister(taintsAdded)
	for _, label := range gate.Reasons {
		taintsAdded.WithLabelValues(string(label)) // Start the series at 0, so that rate() sees the first increment.
	}
}

// Describe implements prometheus.Collector.
func (r *Reconciler) Describe(descs chan<- *prometheus.Desc) {
	descs <- gatedNodes
	descs <- longestGated
	descs <- heldOpenNodes
}

// Collect implements prometheus.Collector. Every guard replica, leader or not, reports the gauges once it
// has evaluated all Nodes.
//
// A startup taint's age is measured from its timeAdded field, or from the Node's creation if the kubelet
// registered the Node with the taint. Otherwise it is measured from when this replica first saw the taint.
func (r *Reconciler) Collect(metrics chan<- prometheus.Metric) {
	if !r.replica.Store.Initialized.Load() {
		return
	}
	nodes, longest, held := r.replica.Store.GatedStats(r.Clock.Now())
	metrics <- prometheus.MustNewConstMetric(gatedNodes, prometheus.GaugeValue, float64(nodes))
	metrics <- prometheus.MustNewConstMetric(longestGated, prometheus.GaugeValue, longest.Seconds())
	for _, label := range []gate.Phase{gate.PhaseLimitReached, gate.PhaseNeverReady} {
		metrics <- prometheus.MustNewConstMetric(heldOpenNodes, prometheus.GaugeValue, float64(held[label]), string(label))
	}
}
