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

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// Timeouts limit a drain. In the manager's, any Pod keeps the Machine until Pods expires. Afterwards, volumes and a Node
// that cannot be checked keep it until Volumes expires, and the remaining Pods for [TimeToStop]. Zero means no limit.
type Timeouts struct {
	Pods, Volumes time.Duration
}

// Deadline returns the end of the wait that a drain has reached, or zero if it has no limit.
func (t Timeouts) Deadline(progress Drain) time.Time {
	switch {
	case !progress.Stop.Deadline.IsZero():
		return progress.Stop.Deadline
	case !progress.Ended.IsZero():
		return Deadline(progress.Ended, t.Volumes)
	default:
		return Deadline(progress.Started, t.Pods)
	}
}

// LatestEnd returns the time by which a drain that starts at the given time is over, or zero if it has no limit.
func (t Timeouts) LatestEnd(start time.Time, hasVolumes bool) time.Time {
	if t.Pods == 0 || hasVolumes && t.Volumes == 0 {
		return time.Time{}
	}

	end := start.Add(t.Pods)
	if hasVolumes {
		end = end.Add(t.Volumes)
	}
	if !SkipsWait(t.Pods) {
		end = end.Add(TimeToStop)
	}
	return end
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
