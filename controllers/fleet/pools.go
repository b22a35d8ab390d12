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
	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
)

var (
	scheduledPools = prometheus.NewDesc("caap5spot_scheduledpools",
		"Number of ScheduledPools by state: Ready, NotReady, Paused, or NotApplied if the schedule is not being applied to the pools.", []string{"state"}, nil)
	poolReplicas = prometheus.NewDesc("caap5spot_pool_replicas",
		"Number of desired and ready replicas in all MachineDeployments and MachinePools that have a schedule.", []string{"state"}, nil)
	poolExcess = prometheus.NewDesc("caap5spot_pool_excess_replicas",
		"Number of replicas by which a user or another controller has scaled a pool above its scheduled size. Other pools have no series.",
		[]string{"kind", "object_namespace", "name", "cluster_name"}, nil)
)

// Values of the state label of caap5spot_scheduledpools.
const poolReady, poolNotReady, poolPaused, poolNotApplied = "Ready", "NotReady", "Paused", "NotApplied"

func scheduledPoolMetrics(all []v1alpha1.ScheduledPool) []prometheus.Metric {
	counts := map[string]int{}
	for i := range all {
		counts[scheduledPoolState(&all[i])]++
	}
	return gaugesByState(scheduledPools, counts, []string{poolReady, poolNotReady, poolPaused, poolNotApplied})
}

func scheduledPoolState(sp *v1alpha1.ScheduledPool) string {
	switch {
	case conditions.IsTrue(sp, v1alpha1.PausedCondition):
		return poolPaused
	case conditions.IsTrue(sp, v1alpha1.ReadyCondition):
		return poolReady
	case diagnosis.IsNotApplied(sp):
		return poolNotApplied
	default:
		return poolNotReady
	}
}

// poolReplicaMetrics reads the pools instead of the status of ScheduledPools, so that a pool with several schedules
// is counted once.
func poolReplicaMetrics(all []*usage) (metrics []prometheus.Metric) {
	var desired, ready float64
	for _, u := range all {
		if p, ok := u.Object.(pool.Pool); ok {
			desired, ready = desired+float64(p.Replicas()), ready+float64(u.readyReplicas)
		}
		if u.excess > 0 {
			metrics = append(metrics, gauge(poolExcess, float64(u.excess), labelsOf(u.Subject)...))
		}
	}
	return append(metrics, gauge(poolReplicas, desired, "desired"), gauge(poolReplicas, ready, "ready"))
}

// readyReplicas returns Cluster API's count, which includes cordoned and gated Nodes. Cluster API stops updating it
// for a MachinePool without Machines, so such a pool is counted like in the status of its ScheduledPool.
func readyReplicas(p pool.Pool, progress pool.Progress) int32 {
	if progress.WithoutMachines {
		return progress.ReadyNodes
	}
	return p.ReadyReplicas()
}
