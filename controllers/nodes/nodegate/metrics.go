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

package nodegate

import (
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// gateLabel holds a NodeGate's namespace/name. Prometheus setups commonly overwrite the labels "namespace" and
// "cluster", so these names are avoided.
const (
	gateLabel    = "nodegate"
	clusterLabel = "cluster_name"
)

var (
	nodesByState = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Namespace: "caap5spot", Name: "nodegate_nodes",
		Help: "Number of Nodes of a NodeGate by state: ready, gated (has the taint), dry_run (would have the taint), " +
			"unprotected (not tainted although the grace period has passed) or waiting (any other Node with an unready DaemonSet).",
	}, []string{gateLabel, clusterLabel, "state"})
	longestGated = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Namespace: "caap5spot", Name: "nodegate_longest_gated_seconds",
		Help: "Age of the oldest taint of a NodeGate in a Cluster. The value is 0 if no Node has the taint, and in a dry run. A Node counts only since it was last unreachable.",
	}, []string{gateLabel, clusterLabel})
	gateReady = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Namespace: "caap5spot", Name: "nodegate_ready",
		Help: "1 if the Ready condition of a NodeGate is True, and 0 otherwise.",
	}, []string{gateLabel})
	taintsAdded = prometheus.NewCounterVec(prometheus.CounterOpts{
		Namespace: "caap5spot", Name: "nodegate_taints_added_total",
		Help: "Number of times a NodeGate added its taint to a Node, by reason: NewNode, Reboot or AgentMissing.",
	}, []string{gateLabel, "reason"})
	decisionSeconds = prometheus.NewHistogram(prometheus.HistogramOpts{
		Namespace: "caap5spot", Name: "nodegate_decision_duration_seconds",
		Help:    "Time to evaluate one NodeGate for one Node, excluding the write to the Node.",
		Buckets: []float64{2e-6, 5e-6, 10e-6, 20e-6, 50e-6, 100e-6, 1e-3, 10e-3},
	})
)

func init() {
	metrics.Registry.MustRegister(nodesByState, longestGated, gateReady, taintsAdded, decisionSeconds)
}

// exportMetrics sets the metrics of a gate, and deletes those of the Clusters that it has left.
func (r *reporter) exportMetrics(g *v1alpha1.NodeGate, reports []*clusterReport) {
	name, clusters := client.ObjectKeyFromObject(g).String(), sets.New[string]()
	for _, c := range reports {
		clusters.Insert(c.cluster)
		gated, simulated, longest := c.gated, int32(0), c.longestGated
		if g.Spec.DryRun {
			gated, simulated, longest = 0, c.gated, 0
		}
		for state, n := range map[string]int32{"ready": c.ready, "waiting": c.waiting, "gated": gated, "dry_run": simulated, "unprotected": c.unprotected} {
			nodesByState.WithLabelValues(name, c.cluster, state).Set(float64(n))
		}
		longestGated.WithLabelValues(name, c.cluster).Set(longest.Seconds())
	}

	for cluster := range r.clusters.Difference(clusters) {
		deleteMetrics(prometheus.Labels{gateLabel: name, clusterLabel: cluster})
	}

	r.clusters = clusters
	ready := 0.0
	if conditions.IsTrue(g, v1alpha1.ReadyCondition) {
		ready = 1
	}

	gateReady.WithLabelValues(name).Set(ready)
	for _, reason := range gate.Reasons {
		taintsAdded.WithLabelValues(name, string(reason)) // Start the series at 0, so that rate() sees the first increment.
	}
}

// deleteMetrics deletes the series that have all of the given labels.
func deleteMetrics(match prometheus.Labels) {
	for _, vector := range []*prometheus.MetricVec{nodesByState.MetricVec, longestGated.MetricVec, gateReady.MetricVec, taintsAdded.MetricVec} {
		vector.DeletePartialMatch(match)
	}
}
