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

// Package fleet exports metrics that aggregate over all of the provider's objects. Gauges are computed from
// the manager's cache at scrape time, so they need no bookkeeping, and the number of series does not grow
// with the number of healthy objects. Only the uptime of Machines and Nodes is accumulated in the background.
package fleet

import (
	"context"
	"fmt"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/access"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// cacheSyncTimeout limits how long a scrape waits for the cache to sync.
const cacheSyncTimeout = 5 * time.Second

// Collector is a Prometheus collector that counts the objects reconciled by the manager.
type Collector struct {
	// Reader reads the manager's cache.
	Reader client.Reader
	// Elected is closed when the manager becomes the leader. Until then the collector exports nothing, so that
	// sums across replicas are correct and absent metrics reveal a missing leader.
	Elected <-chan struct{}
	// Clusters reports whether workload clusters are reachable.
	Clusters access.Clusters
	// WatchFilterValue limits the metrics to objects with this watch filter label. It must match the value that
	// the controllers use.
	WatchFilterValue string
}

var _ prometheus.Collector = &Collector{}

// Describe implements prometheus.Collector.
func (c *Collector) Describe(descs chan<- *prometheus.Desc) {
	for _, desc := range []*prometheus.Desc{
		scheduledMachines, nextTransition, upcomingTransitions, taintConflicts, longestConflict, longestHold, clusters, installations, longestUnready,
		expiringSchedules,
		overdueSeconds, pausedObjects, scheduledPools, poolReplicas, poolExcess,
	} {
		descs <- desc
	}
	machineSeconds.Describe(descs)
	wantedNodeSeconds.Describe(descs)
}

// Collect implements prometheus.Collector. It omits metrics whose objects cannot be listed, because reporting
// an error would fail the whole scrape.
func (c *Collector) Collect(metrics chan<- prometheus.Metric) {
	select {
	case <-c.Elected:
	default:
		return
	}
	machineSeconds.Collect(metrics)
	wantedNodeSeconds.Collect(metrics)
	ctx, cancel := context.WithTimeout(context.Background(), cacheSyncTimeout)
	defer cancel()
	now := time.Now()
	scheduled, clusterList, installed := &v1alpha1.ScheduledMachineList{}, &clusterv1.ClusterList{}, &v1alpha1.AetherInstallationList{}
	machines, deployments, machinePools := &clusterv1.MachineList{}, &clusterv1.MachineDeploymentList{}, &clusterv1.MachinePoolList{}
	shared := &v1alpha1.SharedScheduleList{}
	for _, source := range []struct {
		list      client.ObjectList
		toMetrics func() []prometheus.Metric
	}{
		{scheduled, func() []prometheus.Metric { return scheduledMachineMetrics(scheduled.Items, now) }},
		{machines, func() []prometheus.Metric { return holdMetrics(scheduled.Items, machines.Items, now) }},
		{clusterList, func() []prometheus.Metric { return c.clusterMetrics(ctx, clusterList.Items, now) }},
		{installed, func() []prometheus.Metric { return installationMetrics(installed.Items, now) }},
		{deployments, func() []prometheus.Metric { return nil }}, // These are counted together with the MachinePools.
		{machinePools, func() []prometheus.Metric {
			all := poolsWithSchedules(deployments.Items, machinePools.Items)
			return append(poolReplicaMetrics(all), poolExcessMetrics(ctx, &pool.Evaluator{Reader: c.Reader, Now: now}, all)...)
		}},
		{shared, func() []prometheus.Metric { return sharedScheduleMetrics(shared.Items) }},
	} {
		if err := c.list(ctx, source.list); err != nil {
			ctrl.Log.WithName("fleet").Error(err, "Failed to list objects; their metrics are omitted from this scrape")
			continue
		}
		for _, metric := range source.toMetrics() {
			metrics <- metric
		}
	}
	pools := c.listPools(ctx)
	for _, metric := range append(outcomeMetrics(scheduledObjects(scheduled.Items, pools), now), scheduledPoolMetrics(pools)...) {
		metrics <- metric
	}
}

// list lists the objects that match the watch filter. The items are shared with the cache and must not be
// modified. The list of an unavailable kind is empty, which caap5spot_api_state reports.
func (c *Collector) list(ctx context.Context, list client.ObjectList) error {
	options := []client.ListOption{client.UnsafeDisableDeepCopy}
	if c.WatchFilterValue != "" {
		options = append(options, client.MatchingLabels{clusterv1.WatchLabel: c.WatchFilterValue})
	}
	if err := availability.Reader(c.Reader).List(ctx, list, options...); availability.Ignore(err) != nil {
		return fmt.Errorf("reading a %T from the cache: %w", list, err)
	}
	return nil
}

// gaugesByState returns one gauge for each state, including states with a count of zero.
func gaugesByState[S ~string](desc *prometheus.Desc, counts map[S]int, states []S) []prometheus.Metric {
	metrics := make([]prometheus.Metric, len(states))
	for i, state := range states {
		metrics[i] = gauge(desc, float64(counts[state]), string(state))
	}
	return metrics
}

func gauge(desc *prometheus.Desc, value float64, labels ...string) prometheus.Metric {
	return prometheus.MustNewConstMetric(desc, prometheus.GaugeValue, value, labels...)
}
