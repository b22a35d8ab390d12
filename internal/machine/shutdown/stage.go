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

package shutdown

import (
	"cmp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
)

// Stage is how far the removal of a Machine has progressed.
type Stage string

// The stages of a Machine that is not terminating.
const (
	// Running means that no shutdown has started.
	Running Stage = "Running"
	// GracePeriod means that the Machine runs until the deadline.
	GracePeriod Stage = "GracePeriod"
	// WaitingForIdle means that the Node accepts no new Pods, and runs until it is idle or until the deadline.
	WaitingForIdle Stage = "WaitingForIdle"
	// Idle means that the Machine should be deleted before the end of its grace period.
	Idle Stage = "Idle"
	// Expired means that the Machine should be deleted because its grace period is over.
	Expired Stage = "Expired"
)

// The stages of a terminating Machine.
const (
	// Draining means that Cluster API is evicting Pods.
	Draining Stage = "Draining"
	// DrainOverdue means that the drain should end.
	DrainOverdue Stage = "DrainOverdue"
	// DetachingVolumes means that Cluster API is waiting for the volumes of the Node to detach.
	DetachingVolumes Stage = "DetachingVolumes"
	// VolumesOverdue means that the wait for volumes should end.
	VolumesOverdue Stage = "VolumesOverdue"
	// Terminating covers all other steps of the deletion, such as hooks. They have no deadline.
	Terminating Stage = "Terminating"
)

// Progress is what is known about one shutdown.
type Progress struct {
	// Since is the start of the grace period, or zero if it has not started. It starts when the manager first sees
	// that the Machine is no longer scheduled.
	Since time.Time
	// Idle is true if the Node is known to run no Pods that delay the shutdown.
	Idle bool
	// Machine is only needed for the stages of a terminating Machine.
	Machine *clusterv1.Machine
}

// At returns the stage of a shutdown, and the time at which that stage ends at the latest. The time is zero if
// there is no such limit. For a terminating Machine, now must be the real time, because Cluster API records
// when each step starts.
func (p Policy) At(progress Progress, now time.Time) (Stage, time.Time) {
	end := progress.Since.Add(p.GracePeriod)
	switch {
	case progress.Machine != nil && !progress.Machine.DeletionTimestamp.IsZero():
		return p.deletionAt(progress.Machine, now)
	case progress.Since.IsZero():
		return Running, time.Time{}
	case !now.Before(end):
		return Expired, time.Time{}
	case !p.WhenIdle:
		return GracePeriod, end
	case progress.Idle:
		return Idle, time.Time{}
	default:
		return WaitingForIdle, end
	}
}

func (p Policy) deletionAt(machine *clusterv1.Machine, now time.Time) (Stage, time.Time) {
	limit := func(started metav1.Time, timeout time.Duration, waiting, overdue Stage) (Stage, time.Time) {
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
	switch conditions.GetReason(machine, clusterv1.MachineDeletingCondition) {
	case clusterv1.MachineDeletingDrainingNodeReason:
		return limit(deletion.NodeDrainStartTime, p.drainTimeout(machine), Draining, DrainOverdue)
	case clusterv1.MachineDeletingWaitingForVolumeDetachReason:
		return limit(deletion.WaitForNodeVolumeDetachStartTime, p.VolumeTimeout(machine), DetachingVolumes, VolumesOverdue)
	default:
		return Terminating, time.Time{}
	}
}

// TimeoutsOf returns the timeouts that result from the policy and the Machine's own.
func (p Policy) TimeoutsOf(machine *clusterv1.Machine) Timeouts {
	return Timeouts{Pods: p.drainTimeout(machine), Volumes: p.VolumeTimeout(machine)}
}

// drainTimeout returns the timeout of the policy or that of the Machine, whichever ends a drain first. Zero means no limit.
func (p Policy) drainTimeout(machine *clusterv1.Machine) time.Duration {
	return ShorterTimeout(ptr.Deref(p.DrainTimeout, 0), OwnDrainTimeout(&machine.Spec))
}

// OwnDrainTimeout returns the timeout that Cluster API enforces, or zero.
func OwnDrainTimeout(spec *clusterv1.MachineSpec) time.Duration {
	return time.Duration(ptr.Deref(spec.Deletion.NodeDrainTimeoutSeconds, 0)) * time.Second
}

// ShorterTimeout returns the shorter of two timeouts, for which zero means no limit.
func ShorterTimeout(a, b time.Duration) time.Duration {
	return min(cmp.Or(a, b), cmp.Or(b, a))
}

// VolumeTimeout returns how long the volumes of a Machine may take to detach after the drain. Zero means
// forever. The Machine's own timeout always applies. Without one, the wait is limited if the drain is.
func (p Policy) VolumeTimeout(machine *clusterv1.Machine) time.Duration {
	own := machine.Spec.Deletion.NodeVolumeDetachTimeoutSeconds
	if own == nil {
		return p.defaultVolumeTimeout()
	}
	return time.Duration(*own) * time.Second
}
