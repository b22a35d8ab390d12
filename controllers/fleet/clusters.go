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

package fleet

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var clusters = prometheus.NewDesc("caap5spot_clusters",
	"Number of workload clusters by connection state: up, down or pending. Pending means that the cluster is not provisioned or has not been probed yet.", []string{"connection"}, nil)

func (c *Collector) clusterMetrics(ctx context.Context, all []clusterv1.Cluster, now time.Time) []prometheus.Metric {
	counts := map[string]int{}
	for i := range all {
		// Skip Clusters that are being deleted, because their API server is expected to become unreachable.
		if all[i].DeletionTimestamp.IsZero() {
			counts[c.connectionState(ctx, client.ObjectKeyFromObject(&all[i]), now)]++
		}
	}
	return gaugesByState(clusters, counts, []string{"up", "down", "pending"})
}

func (c *Collector) connectionState(ctx context.Context, cluster client.ObjectKey, now time.Time) string {
	if c.Clusters.GetHealthCheckingState(ctx, cluster).LastProbeTime.IsZero() {
		return "pending"
	}
	if _, err := c.Clusters.GetClient(ctx, cluster); err != nil || c.Clusters.Silent(ctx, cluster, now) {
		return "down"
	}
	return "up"
}
