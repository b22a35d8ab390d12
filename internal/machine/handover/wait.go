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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// Wait is what Cluster API waits for before it lets the provider delete the host of a Machine.
type Wait string

const (
	// None means that the Machine is not terminating.
	None Wait = "None"
	// ForPods means that Cluster API is evicting Pods.
	ForPods Wait = "ForPods"
	// PodsOverdue means that the drain should end.
	PodsOverdue Wait = "PodsOverdue"
	// ForVolumes means that Cluster API is waiting for the volumes of the Node to detach.
	ForVolumes Wait = "ForVolumes"
	// VolumesOverdue means that the wait for volumes should end.
	VolumesOverdue Wait = "VolumesOverdue"
	// Other covers all other steps of the deletion, such as hooks. They have no deadline.
	Other Wait = "Other"
)

// WaitOf returns the wait of a Machine, and the time at which it ends at the latest. That time is zero if there is no limit.
// now must be the real time, because Cluster API records when each wait starts.
func WaitOf(p shutdown.Policy, machine *clusterv1.Machine, now time.Time) (Wait, time.Time) {
	if machine.DeletionTimestamp.IsZero() {
		return None, time.Time{}
	}

	limit := func(started metav1.Time, timeout time.Duration, waiting, overdue Wait) (Wait, time.Time) {
		deadline := started.Add(timeout)
		switch {
		case started.IsZero() || timeout <= 0:
			return waiting, time.Time{}
		case now.Before(deadline):
			return waiting, deadline
		default:
			return overdue, time.Time{}
		}
	}

	deletion := ptr.Deref(machine.Status.Deletion, clusterv1.MachineDeletionStatus{})
	timeouts := p.TimeoutsOf(machine)
	switch conditions.GetReason(machine, clusterv1.MachineDeletingCondition) {
	case clusterv1.MachineDeletingDrainingNodeReason:
		return limit(deletion.NodeDrainStartTime, timeouts.Pods, ForPods, PodsOverdue)
	case clusterv1.MachineDeletingWaitingForVolumeDetachReason:
		return limit(deletion.WaitForNodeVolumeDetachStartTime, timeouts.Volumes, ForVolumes, VolumesOverdue)
	default:
		return Other, time.Time{}
	}
}
