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

package sizing

import (
	"slices"
	"time"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
)

// nodeDrainTimeout applies only to Machines that the schedule removed, so that rollouts and remediation still
// honor PodDisruptionBudgets. Cluster API chooses these Machines and does not record why it deletes one. The
// manager therefore notes which Machines existed at the scale-down, and how many of them remain. The others
// are the ones that are deleted first. Machines that were already terminating for another cause are excluded by name.
// A scale-down to zero excludes none, because no Node will come for their Pods.
//
// Later scaling makes that count too low, so it only serves until a Machine has its own [shutdown.DrainLimit].

// creationLag is how long Cluster API may still create Machines for the replicas from before a scale-down.
const creationLag = 5 * time.Second

// TrackScaleDown returns the record to store when the manager sets the replicas, or nil if none is needed. The record
// distinguishes the Machines that a scale-down removes from those that are deleted for other reasons. now must be the real time.
func (s State) TrackScaleDown(replicas int32, machines []clusterv1.Machine, now time.Time) *ScaleDown {
	draining := s.ScaledAway(machines)
	isDraining := len(draining) > 0
	hasGrownSince := s.ScaleDown != nil && replicas > s.ScaleDown.Remaining
	isRecordOutdated := hasGrownSince && !isDraining
	if replicas == s.Replicas && !isRecordOutdated {
		return s.ScaleDown
	}

	removesMachines := replicas < s.Replicas || isDraining
	if len(machines) == 0 || !removesMachines {
		return nil
	}

	newest := slices.MaxFunc(machines, func(a, b clusterv1.Machine) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	next := &ScaleDown{Remaining: replicas, CreatedUntil: newest.CreationTimestamp.Time}
	switch {
	case replicas == 0: // This also removes Machines that are too new to be in the cache.
		next.CreatedUntil = now.Truncate(time.Second)
	case replicas > s.Replicas: // A Machine from the last window is still draining, and takes the place of a new one.
		next.Remaining = scaledown.CountRemaining(machines)
	}

	for i := range machines {
		m := &machines[i]
		isDeletedByOthers := !m.DeletionTimestamp.IsZero() && !slices.Contains(draining, m)
		if isDeletedByOthers {
			next.Excluded = append(next.Excluded, m.Name)
		}
	}
	return next
}

// ScaledAway returns the terminating Machines that scheduled scale-downs removed.
func (s State) ScaledAway(machines []clusterv1.Machine) []*clusterv1.Machine {
	var recorded, candidates []*clusterv1.Machine
	unassigned := -int(ptr.Deref(s.ScaleDown, ScaleDown{}).Remaining)
	for i := range machines {
		m := &machines[i]
		terminating := !m.DeletionTimestamp.IsZero()
		switch {
		case terminating && shutdown.PoolRecordOf(m).DrainLimit != nil:
			recorded = append(recorded, m)
		case s.existedAtScaleDown(m):
			unassigned++
			if terminating {
				candidates = append(candidates, m)
			}
		}
	}

	slices.SortStableFunc(candidates, func(a, b *clusterv1.Machine) int { return a.DeletionTimestamp.Compare(b.DeletionTimestamp.Time) })
	return append(recorded, candidates[:min(max(unassigned, 0), len(candidates))]...)
}

func (s State) existedAtScaleDown(m *clusterv1.Machine) bool {
	if s.ScaleDown == nil {
		return false
	}
	if s.IsScaledToZero() {
		return !m.CreationTimestamp.After(s.ScaleDown.CreatedUntil.Add(creationLag))
	}
	return !m.CreationTimestamp.After(s.ScaleDown.CreatedUntil) && !slices.Contains(s.ScaleDown.Excluded, m.Name)
}
