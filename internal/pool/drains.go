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

package pool

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// addManagersDrains counts the Machines that the manager is draining as surplus, and describes the longest removal.
func (progress *Progress) addManagersDrains(machines []clusterv1.Machine) {
	var names []string
	for _, m := range drainingMachines(machines) {
		names = append(names, m.Name)
		state := shutdown.PoolRecordOf(m)
		started := shutdown.DrainOf(m).Started
		limit := ptr.Deref(state.DrainLimit, shutdown.DrainLimit{})
		progress.Surplus++
		progress.DeletionTimeout = max(progress.DeletionTimeout, shutdown.DeletionTimeout(limit, m))
		if state.Attempt.IsRefused {
			progress.RefusedDrain = cmp.Or(progress.RefusedDrain, describeManagersDrain(m, state.Attempt))
			progress.RefusalIsUnlimited = progress.RefusalIsUnlimited || limit.TimeoutOf(m) == 0
		}

		isLongest := progress.DeletingSince.IsZero() || !started.IsZero() && started.Before(progress.DeletingSince)
		if isLongest {
			progress.DeletingSince = started
			progress.Removal = describeManagersDrain(m, state.Attempt)
			progress.DrainIsUnlimited = limit.TimeoutOf(m) == 0 && !state.Attempt.IsOver
		}
	}

	if progress.RefusedDrain != "" && len(names) > 1 {
		progress.RefusedDrain = "Machines " + status.JoinTruncated(names) + " are still running, and " + progress.RefusedDrain
	}
}

func isClosing(m clusterv1.Machine) bool {
	stage := shutdown.PoolRecordOf(&m).Stage
	return m.DeletionTimestamp.IsZero() && (stage == shutdown.Counting || stage.HasBegunToDrain())
}

// describeClusterAPIsDrain describes a blocked drain of a terminating Machine, or returns "". That includes a Machine that
// someone else has removed, for example by scaling the pool down. A rollout alone is expected to wait for budgets.
func describeClusterAPIsDrain(removed, all []clusterv1.Machine, isRollingOut bool) string {
	blocked := BlockedDrain(removed)
	if blocked == "" && (!isRollingOut || len(drainingMachines(all)) > 0) {
		blocked = BlockedDrain(all)
	}
	if blocked == "" {
		return ""
	}
	return "Cluster API is draining a deleted Machine, and the next window cannot cancel that: " + blocked
}

// describeKeptHosts describes the first Machine by name that has missed its last closing, and counts the others.
func describeKeptHosts(machines []clusterv1.Machine) string {
	var warnings []string
	for i := range machines {
		if warning := shutdown.DescribeKept(&machines[i], IsOutdated(&machines[i])); warning != "" {
			warnings = append(warnings, warning)
		}
	}

	switch len(warnings) {
	case 0:
		return ""
	case 1:
		return warnings[0]
	default:
		return fmt.Sprintf("%d hosts were kept. %s", len(warnings), slices.Min(warnings))
	}
}

func describeManagersDrain(m *clusterv1.Machine, attempt shutdown.Attempt) string {
	switch {
	case annotations.HasPaused(m):
		return "Machine " + m.Name + " cannot be drained, because it has the annotation " + clusterv1.PausedAnnotation
	case attempt.IsOver:
		return "the drain of Machine " + m.Name + " has ended. It stays while a rollout or a delete-machine annotation could make Cluster API delete another Machine instead"
	default:
		return strings.TrimSuffix("the manager is draining the Node of Machine "+m.Name+describeDeadline(m)+": "+attempt.Message, ": ")
	}
}

// describeDeadline returns the end of the wait that a drain has reached, or "" if it has no limit.
func describeDeadline(m *clusterv1.Machine) string {
	limit := ptr.Deref(shutdown.PoolRecordOf(m).DrainLimit, shutdown.DrainLimit{})
	progress := shutdown.DrainOf(m)
	deadline := limit.Policy().TimeoutsOf(m).Deadline(progress)
	if progress.Started.IsZero() || deadline.IsZero() {
		return ""
	}
	return " (times out " + deadline.UTC().Format(time.RFC3339) + ")"
}

// drainingMachines returns the Machines in the stage Draining, sorted by name.
func drainingMachines(machines []clusterv1.Machine) (draining []*clusterv1.Machine) {
	for i := range machines {
		m := &machines[i]
		if shutdown.StageOf(m) == shutdown.Draining {
			draining = append(draining, m)
		}
	}

	slices.SortFunc(draining, func(a, b *clusterv1.Machine) int { return cmp.Compare(a.Name, b.Name) })
	return draining
}
