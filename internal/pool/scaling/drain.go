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

package scaling

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// nodeDrainTimeout applies only to Machines that the schedule removed, so that rollouts and remediation still
// honor PodDisruptionBudgets. Cluster API chooses these Machines and does not record why it deletes one. The
// controller therefore notes which Machines existed at the scale-down, and how many of them remain. The others
// are the ones that are deleted first.

// trackScaleDown updates pool.ScaleDownAnnotation if the replicas change.
func (o *observed) trackScaleDown(desired *state) {
	remaining := desired.replicas
	switch {
	case desired.replicas == o.current.replicas:
		return
	case !o.target.HasScheduledPool(), len(o.machines) == 0, desired.replicas > o.current.replicas && len(o.scaledAway()) == 0:
		desired.remove(pool.ScaleDownAnnotation)
		return
	case desired.replicas > o.current.replicas:
		// A Machine from the last window is still draining, and would take the place of a new one.
		remaining = int32(len(o.machines) - len(o.scaledAway()))
	}
	newest := slices.MaxFunc(o.machines, func(a, b clusterv1.Machine) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	desired.annotations[pool.ScaleDownAnnotation] = pool.Record{Size: fmt.Sprint(remaining), Since: newest.CreationTimestamp.Time}.String()
}

// scaledAway returns the terminating Machines that the last scheduled scale-down removed.
func (o *observed) scaledAway() []*clusterv1.Machine {
	record := pool.ParseRecord(o.current.annotations[pool.ScaleDownAnnotation])
	remaining, valid := pool.ParseReplicas(record.Size)
	if !valid {
		return nil
	}
	var terminating []*clusterv1.Machine
	surplus := -int(remaining)
	for i := range o.machines {
		// A scale-down to zero also removes a Machine that was too new to be in the cache.
		m, removesAll := &o.machines[i], remaining == 0 && o.current.replicas == 0
		if m.CreationTimestamp.After(record.Since) && !removesAll {
			continue
		}
		surplus++
		if !m.DeletionTimestamp.IsZero() {
			terminating = append(terminating, m)
		}
	}
	slices.SortStableFunc(terminating, func(a, b *clusterv1.Machine) int { return a.DeletionTimestamp.Compare(b.DeletionTimestamp.Time) })
	return terminating[:min(max(surplus, 0), len(terminating))]
}

// overdueDrains returns the Machines whose nodeDrainTimeout has expired, and the times at which it expires for
// the others. now must be the real time, because Cluster API records the start of a drain.
func (o *observed) overdueDrains(now time.Time) (overdue []*clusterv1.Machine, deadlines []time.Time) {
	timeout, _ := o.target.DrainTimeout()
	if timeout == 0 || slices.ContainsFunc(o.sources, func(s pool.Source) bool { return s.Paused }) {
		return nil, nil
	}
	for _, m := range o.scaledAway() {
		deletion := ptr.Deref(m.Status.Deletion, clusterv1.MachineDeletionStatus{})
		started := cmp.Or(deletion.NodeDrainStartTime, deletion.WaitForNodeVolumeDetachStartTime)
		reason := conditions.GetReason(m, clusterv1.MachineDeletingCondition)
		isWaiting := reason == clusterv1.MachineDeletingDrainingNodeReason || reason == clusterv1.MachineDeletingWaitingForVolumeDetachReason
		switch deadline := started.Add(timeout); {
		case started.IsZero() || !isWaiting:
		case now.Before(deadline):
			deadlines = append(deadlines, deadline)
		default:
			overdue = append(overdue, m)
		}
	}
	return overdue, deadlines
}
