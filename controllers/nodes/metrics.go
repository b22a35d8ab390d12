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

package nodes

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// taintDelay measures how long a Node was Ready without its declared taints.
var taintDelay = prometheus.NewHistogram(prometheus.HistogramOpts{
	Namespace: "caap5spot",
	Name:      "node_taint_delay_seconds",
	Help:      "Seconds from a Node becoming Ready until its declared taints were applied. The Ready timestamp has a resolution of one second.",
	Buckets:   []float64{1, 2, 5, 10, 30, 60, 300, 3600},
})

func init() { metrics.Registry.MustRegister(taintDelay) }

// observeInitialTaintDelay records the time from the Node becoming Ready until now. node is the version before
// the write. Only the first taints of a Node count, and not a write after a spec change or drift.
//
// The status need not say that the taints are waiting: it can still be postponed, or report an outage.
func observeInitialTaintDelay(in decide.Input, node *corev1.Node, now time.Time) {
	joinedEarlier := conditions.GetReason(in.Object, v1alpha1.NodeTaintedCondition) == v1alpha1.TaintsNotObservedReason
	if taints.WasApplied(node) || decide.ReportsTainted(in.Object) || joinedEarlier {
		return
	}
	for _, c := range node.Status.Conditions {
		if c.Type == corev1.NodeReady {
			taintDelay.Observe(max(0, now.Sub(c.LastTransitionTime.Time).Seconds())) // Clock skew can make the delay negative.
		}
	}
}
