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
	"cmp"
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
)

var (
	scheduledMachines = prometheus.NewDesc("caap5spot_scheduledmachines",
		"Number of ScheduledMachines by phase.", []string{"phase"}, nil)
	nextTransition = prometheus.NewDesc("caap5spot_next_edge_timestamp_seconds",
		"Unix time at which the next schedule becomes active (edge label 'activation') or inactive (edge label 'cleanup'). Absent if no transition is planned. A time in the past means that the transition is overdue.", []string{"edge"}, nil)
	upcomingTransitions = prometheus.NewDesc("caap5spot_upcoming_edges",
		"Number of ScheduledMachines and pools whose schedule is about to become active (edge label 'activation') or inactive (edge label 'cleanup'). The 'within' label specifies how far ahead the count looks.", []string{"edge", "within"}, nil)
	taintConflicts = prometheus.NewDesc("caap5spot_taint_conflicts",
		"Number of ScheduledMachines with a taint conflict: another user or controller set a declared taint to a different value on the Node, or keeps removing it.", nil, nil)
	longestConflict = prometheus.NewDesc("caap5spot_longest_taint_conflict_seconds",
		"Age of the oldest unresolved taint conflict of any ScheduledMachine, or 0 if there is none.", nil, nil)
)

var phases = []v1alpha1.Phase{
	v1alpha1.PhasePending, v1alpha1.PhaseActive, v1alpha1.PhaseShuttingDown, v1alpha1.PhaseInactive,
	v1alpha1.PhaseDisabled, v1alpha1.PhaseTerminated, v1alpha1.PhaseError,
}

// horizons are the look-ahead periods for which upcoming schedule transitions are counted.
var horizons = []struct {
	name string
	time.Duration
}{{"1h", time.Hour}, {"24h", 24 * time.Hour}}

func scheduledMachineMetrics(all []v1alpha1.ScheduledMachine, usages []*usage, now time.Time) []prometheus.Metric {
	inPhase := map[v1alpha1.Phase]int{}
	conflicts, longest := 0, time.Duration(0)
	var activations, cleanups []time.Time
	for i := range all {
		sm := &all[i]
		inPhase[cmp.Or(sm.Status.Phase, v1alpha1.PhasePending)]++
		if c := conditions.Get(sm, v1alpha1.TaintOwnershipConflictCondition); c != nil && c.Status == metav1.ConditionTrue {
			conflicts++
			longest = max(longest, now.Sub(c.LastTransitionTime.Time))
		}
		activation, cleanup := diagnosis.AnnouncedEdges(sm)
		activations, cleanups = append(activations, activation), append(cleanups, cleanup)
	}

	for _, u := range usages {
		if u.isPool() && !u.suspended && !u.paused {
			activations, cleanups = append(activations, u.activation), append(cleanups, u.cleanup)
		}
	}

	metrics := append(gaugesByState(scheduledMachines, inPhase, phases), gauge(taintConflicts, float64(conflicts)), gauge(longestConflict, longest.Seconds()))
	metrics = append(metrics, transitionMetrics(lateness.Activation, activations, now)...)
	return append(metrics, transitionMetrics(lateness.Cleanup, cleanups, now)...)
}

func transitionMetrics(edge string, all []time.Time, now time.Time) []prometheus.Metric {
	all = slices.DeleteFunc(all, time.Time.IsZero)
	slices.SortFunc(all, time.Time.Compare)
	var metrics []prometheus.Metric
	if len(all) > 0 {
		metrics = append(metrics, gauge(nextTransition, float64(all[0].Unix()), edge))
	}

	for _, horizon := range horizons {
		count, _ := slices.BinarySearchFunc(all, now.Add(horizon.Duration), time.Time.Compare)
		metrics = append(metrics, gauge(upcomingTransitions, float64(count), edge, horizon.name))
	}
	return metrics
}
