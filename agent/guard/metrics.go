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
)

var (
	taintsAdded = prometheus.NewCounterVec(prometheus.CounterOpts{
		Namespace: "aether",
		Name:      "guard_taints_added_total",
		Help:      "Startup taints added to Nodes, by reason: NewNode, Reboot or AgentMissing.",
	}, []string{"reason"})
	gatedNodes = prometheus.NewDesc("aether_guard_gated_nodes",
		"Nodes that have the startup taint.", nil, nil)
	longestGated = prometheus.NewDesc("aether_guard_longest_gated_seconds",
		"Time for which a Node has had the startup taint, of the one that has had it longest; 0 where none has it.", nil, nil)
	heldOpenNodes = prometheus.NewDesc("aether_guard_held_open_nodes",
		"Nodes that stay open to Pods though their agent is missing, by reason: MaxClosed (as many are closed as may be), "+
			"NothingServes (on no Node does one serve) or NeverServed (none ever has on that Node).", []string{"reason"}, nil)
)

func init() {
	metrics.Registry.MustRegister(taintsAdded)
	for _, label := range []reason{reasonNewNode, reasonReboot, reasonAgentMissing} {
		taintsAdded.WithLabelValues(string(label)) // The first one is an increase, too.
	}
}

// Describe and Collect make a guard a collector, for the registry of its process.
func (r *Reconciler) Describe(descs chan<- *prometheus.Desc) {
	descs <- gatedNodes
	descs <- longestGated
	descs <- heldOpenNodes
}

// Collect tells of the Nodes that have the startup taint, whether this replica leads or
// not; nothing before it has seen the cluster. A Node that had the taint before this
// replica began counts from when the taint says that it was added, or from the Node's
// registration where the kubelet may have set it; where neither is known, from when this
// replica first saw it.
func (r *Reconciler) Collect(metrics chan<- prometheus.Metric) {
	if !r.store.initialized.Load() {
		return
	}
	nodes, first, held := r.store.gatedStats()
	longest := 0.0
	if nodes > 0 {
		// Clocks differ.
		longest = max(0, r.Clock.Since(first).Seconds())
	}
	metrics <- prometheus.MustNewConstMetric(gatedNodes, prometheus.GaugeValue, float64(nodes))
	metrics <- prometheus.MustNewConstMetric(longestGated, prometheus.GaugeValue, longest)
	for _, label := range []phase{phaseMaxClosed, phaseNothingServes, phaseNeverServed} {
		metrics <- prometheus.MustNewConstMetric(heldOpenNodes, prometheus.GaugeValue, float64(held[label]), string(label))
	}
}
