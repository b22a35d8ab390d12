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

package state

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/annotations"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// HasNoNode reports whether the Machine's host is known not to have joined the cluster.
func (s Snapshot) HasNoNode() bool {
	return s.ScheduledMachine.Status.NodeRef == nil && capi.HasNoNode(s.Machine)
}

// SearchesForNode reports whether the idle wait needs the manager to find out if the host has joined. Cluster API reports
// a missing Node only if it has a control plane and a connection.
func (s Snapshot) SearchesForNode() bool {
	isShuttingDown := s.Machine != nil && s.Want == schedule.Off
	return isShuttingDown && s.ScheduledMachine.Spec.ShutdownWhenIdle && capi.IsNodeUnknown(s.Machine)
}

// DrainSkips returns the steps of a drain that the Machine is excluded from by Cluster API's annotations. The annotations
// of a reclaim can outlast it, so they count only for a terminating ScheduledMachine, whose reclaim has no override.
func (s Snapshot) DrainSkips() closing.Skips {
	if IsDeleting(s.ScheduledMachine) {
		return closing.SkipsOf(s.Machine)
	}
	return closing.SkipsOf(s.Machine, v1alpha1.EmergencyReclaimEvent)
}

// Timeouts returns the timeouts of the spec, or those that result from the nodeDrainTimeout of an override.
func (s Snapshot) Timeouts() shutdown.Timeouts {
	spec := s.ScheduledMachine.Spec
	override := schedule.OverrideInEffect(s.Now, s.Inputs.Override, s.Inputs.SharedOverride)
	spec.NodeDrainTimeout = cmp.Or(override.NodeDrainTimeout, spec.NodeDrainTimeout)
	return shutdown.TimeoutsOf(spec)
}

// IsOrphaning reports whether the user has deleted the ScheduledMachine with --cascade=orphan. The policy in
// config/admission/deletion.yaml keeps the garbage collector from removing that finalizer before this controller has seen it.
func (s Snapshot) IsOrphaning() bool {
	return IsDeleting(s.ScheduledMachine) && slices.Contains(s.ScheduledMachine.Finalizers, metav1.FinalizerOrphanDependents)
}

// CurrentDrain returns the stored drain if it belongs to the removal that is due, and otherwise the zero value. A drain
// starts again after a pause or a restore, because the Node may have received new Pods.
func (s Snapshot) CurrentDrain() shutdown.Drain {
	mayDrain := s.Node.NeedsDrain && !annotations.HasPaused(s.Machine)
	if !mayDrain || s.AwaitsShutdownRecord() {
		return shutdown.Drain{}
	}

	stored := shutdown.DrainOf(s.Machine)
	if stored.Started.Before(s.ResumedAt()) || stored.Started.After(s.DrainClock()) {
		return shutdown.Drain{}
	}
	return stored
}

// DrainClock returns the time to store for a step of the drain. It is never before [Snapshot.ResumedAt], which comes
// from the clock of the API server.
func (s Snapshot) DrainClock() time.Time {
	return instants.Latest(s.RealNow, s.ResumedAt())
}

// ResumedAt extends [shutdown.ResumedAt] to the Machine and its Cluster, which a restore can create later.
func (s Snapshot) ResumedAt() time.Time {
	starts := []time.Time{shutdown.ResumedAt(s.ScheduledMachine, s.RealNow), s.Machine.CreationTimestamp.Time, s.Cluster.CreationTimestamp.Time}
	return instants.Latest(starts...)
}
