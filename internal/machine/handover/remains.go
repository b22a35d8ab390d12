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

package handover

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// RemainsOf returns what a terminating Machine shows about Cluster API's drain and wait for volumes. Cluster API does not
// check the Pods after the drain, so a caller that counts none must clear Pods. now must be the real time.
func RemainsOf(p shutdown.Policy, m *clusterv1.Machine, now time.Time) shutdown.Remains {
	steps := ptr.Deref(m.Status.Deletion, clusterv1.MachineDeletionStatus{})
	drainEnd := steps.WaitForNodeVolumeDetachStartTime.Time
	volumeDeadline := drainEnd.Add(p.VolumeTimeout(m))
	wait, _ := WaitOf(p, m, now)

	// Cluster API can be the first to notice the Machine's own timeouts. Its times have whole seconds.
	own := shutdown.OwnDrainTimeout(&m.Spec)
	hasDrainDeadline := own > 0 && !steps.NodeDrainStartTime.IsZero()
	drainWasEnded := hasDrainDeadline && !drainEnd.Before(steps.NodeDrainStartTime.Add(own))

	hadVolumeDeadline := wait == Other && p.VolumeTimeout(m) > 0
	isPastVolumeDeadline := hadVolumeDeadline && !now.Before(volumeDeadline)
	waitWasEnded := isPastVolumeDeadline && hasAttachedVolumes(m)

	r := shutdown.Remains{
		Pods:    wait == PodsOverdue || drainWasEnded,
		Volumes: wait == VolumesOverdue || waitWasEnded,
	}
	if wait != Other {
		r.Report = conditions.GetMessage(m, clusterv1.MachineDeletingCondition)
	}

	switch {
	case r.Volumes:
		r.WaitsEndedAt = volumeDeadline
	case wait == Other && !steps.NodeDrainStartTime.IsZero(): // The Machine does not record when its volumes detached.
		r.WaitsEndedAt = cmp.Or(drainEnd, steps.NodeDrainStartTime.Time)
	}

	return r
}

// hasAttachedVolumes reports whether Cluster API's last check found a volume. Only a v1beta1 condition keeps that result.
func hasAttachedVolumes(m *clusterv1.Machine) bool {
	return slices.ContainsFunc(m.GetV1Beta1Conditions(), func(c clusterv1.Condition) bool {
		return c.Type == clusterv1.VolumeDetachSucceededV1Beta1Condition && c.Status == corev1.ConditionFalse
	})
}

// RemainsInPool returns the Pods and volumes that remain on the host of a terminating Machine because its drain or its wait
// for volumes has timed out. now must be the real time.
func RemainsInPool(l shutdown.DrainLimit, m *clusterv1.Machine, now time.Time) shutdown.Remains {
	remains := RemainsOf(l.Policy(), m, now)
	recorded := shutdown.PoolRecordOf(m)
	if recorded.TimedOut == "" {
		return remains
	}
	remains.Pods = !recorded.OutlivedItsPods()
	if !remains.Volumes {
		remains.Report = recorded.TimedOut
	}
	return remains
}

// Judge is like [shutdown.LossOf] for a caller that has not listed the Pods.
func Judge(p shutdown.Policy, m *clusterv1.Machine, r shutdown.Remains) shutdown.Loss {
	return shutdown.LossOf(p.TimeoutsOf(m), m, r, nil)
}
