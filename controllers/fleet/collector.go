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

// Package fleet exports the metrics that cover all of the provider's objects: counts, machine time and problems.
// The leader samples the manager's cache at a fixed interval, and a scrape returns the latest sample.
package fleet

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

const (
	// sampleInterval is how often the fleet is sampled. Sampling continues while Prometheus is down.
	sampleInterval = 10 * time.Second
	// maxGap is the longest time that one sample covers. The state of the fleet during a longer gap is unknown.
	maxGap = 30 * time.Second
)

// NodeReader reads the Nodes of workload clusters.
type NodeReader interface {
	// WhyUnschedulable explains why a Node accepts no Pods. known is false if the Node cannot be read.
	WhyUnschedulable(cluster client.ObjectKey, node string) (why string, known bool)
	// Cached returns the Node itself, which tells a cordon from a failure.
	Cached(cluster client.ObjectKey, name string) (node *corev1.Node, known bool)
	// Lookup finds Nodes by their name or provider ID.
	Lookup(cluster client.ObjectKey, keys []string) (nodes []corev1.Node, known bool)
}

// Collector is a Prometheus collector that measures the objects reconciled by the manager.
type Collector struct {
	// Reader reads the manager's cache.
	Reader client.Reader
	// Elected is closed when the manager becomes the leader. Until then the collector exports nothing, so that
	// sums across replicas are correct and absent metrics reveal a missing leader.
	Elected <-chan struct{}
	// Clusters reports whether workload clusters are reachable.
	Clusters workload.Clusters
	// WatchFilterValue limits the metrics to objects with this watch filter label. It must match the value that
	// the controllers use.
	WatchFilterValue string
	// Nodes finds the Nodes of pools that accept no Pods.
	Nodes NodeReader
	// Clock provides the time of a sample.
	Clock clock.PassiveClock
	// OmitObjectNames exports machine time, the unusable share and the next size by kind and Cluster, which bounds the number of series.
	OmitObjectNames bool

	sampling sync.Mutex
	latest   atomic.Pointer[sample]
}

// sample is the state of the fleet at one time. It is not modified after it has been stored.
type sample struct {
	at      time.Time
	gauges  []prometheus.Metric
	ledger  ledger
	demands demands
}

var _ prometheus.Collector = &Collector{}

// Describe implements prometheus.Collector.
func (c *Collector) Describe(descs chan<- *prometheus.Desc) {
	for _, desc := range []*prometheus.Desc{
		scheduledMachines, nextTransition, upcomingTransitions, taintConflicts, longestConflict, longestHold, clusters, installations, longestUnready,
		expiringSchedules, overdueSeconds, pausedObjects, scheduledPools, poolReplicas, poolExcess,
		objectMachines, objectSeconds, observedSeconds, objectProblem, objectUnusable, objectStalled, objectNextSize, filteredObjects,
	} {
		descs <- desc
	}
	machineSeconds.Describe(descs)
	wantedNodeSeconds.Describe(descs)
}

// Collect implements prometheus.Collector. It takes a sample if there is no recent one. If that fails, it exports
// nothing, because reporting an error would fail the whole scrape.
func (c *Collector) Collect(metrics chan<- prometheus.Metric) {
	select {
	case <-c.Elected:
	default:
		return
	}

	s := c.latest.Load()
	if s == nil || c.Clock.Now().Sub(s.at) >= maxGap {
		if s = c.takeSample(context.Background()); s == nil {
			return
		}
	}

	machineSeconds.Collect(metrics)
	wantedNodeSeconds.Collect(metrics)
	s.ledger.collect(metrics)
	for _, metric := range s.gauges {
		metrics <- metric
	}
}

// Start samples the fleet while the manager is the leader. It reads the current state instead of tracking
// transitions, because one missed transition would make a stopped Machine count as running, or the reverse.
func (c *Collector) Start(ctx context.Context) error {
	wait.NonSlidingUntilWithContext(ctx, func(ctx context.Context) { c.takeSample(ctx) }, sampleInterval)
	return nil
}

// takeSample measures the fleet, and adds the time since the previous sample to the counters. It returns nil if the
// cache cannot be read.
func (c *Collector) takeSample(ctx context.Context) *sample {
	c.sampling.Lock()
	defer c.sampling.Unlock()
	s, err := c.read(ctx)
	if err != nil {
		ctrl.Log.WithName("fleet").Error(err, "Failed to sample the fleet")
		return nil
	}

	previous := ptr.Deref(c.latest.Load(), sample{})
	elapsed := s.Now.Sub(previous.at)
	if elapsed < 0 || elapsed > maxGap || s.incomplete {
		elapsed = 0
	}

	usages, demands := c.measure(ctx, s, previous.demands)
	scheduled := scheduledObjects(s.ScheduledMachines, s.ScheduledPools)
	addUptime(s.ScheduledMachines, elapsed)
	addWantedNodeTime(usages, elapsed)
	next := &sample{at: s.Now, demands: demands, ledger: previous.ledger.after(elapsed, usages, c.OmitObjectNames), gauges: slices.Concat(
		scheduledMachineMetrics(s.ScheduledMachines, usages, s.Now), holdMetrics(s.ScheduledMachines, s.Machines, s.Now), outcomeMetrics(scheduled, s.Now),
		scheduledPoolMetrics(s.ScheduledPools), poolReplicaMetrics(usages), sharedScheduleMetrics(s.SharedSchedules),
		installationMetrics(s.Installations, s.Now), clusterMetrics(s.clusters), s.filterMetrics(), pausedMetrics(s, usages),
		problemMetrics(s, usages, c.OmitObjectNames), nextSizeMetrics(usages, c.OmitObjectNames),
	)}
	c.latest.Store(next)
	return next
}

// gaugesByState returns one gauge for each state, including states with a count of zero.
func gaugesByState[S ~string](desc *prometheus.Desc, counts map[S]int, states []S) []prometheus.Metric {
	return lists.Map(states, func(state S) prometheus.Metric { return gauge(desc, float64(counts[state]), string(state)) })
}

func gauge(desc *prometheus.Desc, value float64, labels ...string) prometheus.Metric {
	return prometheus.MustNewConstMetric(desc, prometheus.GaugeValue, value, labels...)
}
