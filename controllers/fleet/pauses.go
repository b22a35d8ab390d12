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
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

var pausedObjects = prometheus.NewDesc("caap5spot_paused_objects",
	"Number of objects that are paused, or whose Cluster or pool is paused. A MachineDeployment counts only if the ClusterClass variable is its only schedule.", []string{"kind"}, nil)

func pausedMetrics(s *snapshot, usages []*usage) []prometheus.Metric {
	counts, schedules := map[string]int{}, sets.New[types.UID]()
	for _, u := range usages {
		if !u.paused {
			continue
		}
		if len(u.Schedules) == 0 {
			counts[u.Kind]++
		}
		for _, sp := range u.Schedules {
			schedules.Insert(sp.UID)
		}
	}

	for i := range s.ScheduledPools {
		if sp := &s.ScheduledPools[i]; schedules.Has(sp.UID) || conditions.IsTrue(sp, v1alpha1.PausedCondition) {
			counts[poolKind]++
		}
	}

	for i := range s.Gates {
		if g := &s.Gates[i]; annotations.HasPaused(g) || conditions.GetReason(g, v1alpha1.ReadyCondition) == v1alpha1.GatePausedReason {
			counts[gateKind]++
		}
	}
	return gaugesByState(pausedObjects, counts, []string{machineKind, poolKind, variables.MachineDeployment, gateKind})
}
