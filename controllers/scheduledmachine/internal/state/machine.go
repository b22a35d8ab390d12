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
	"fmt"
	"hash/fnv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
)

// IsProvisioned reports whether the provider has finished creating the Machine's host.
func IsProvisioned(machine *clusterv1.Machine) bool {
	return ptr.Deref(machine.Status.Initialization.InfrastructureProvisioned, false)
}

// NeverHadHost reports whether the Machine shows no host. The provider may already be booting one; see [Host.IsBooting].
func NeverHadHost(machine *clusterv1.Machine) bool {
	return !IsProvisioned(machine) && machine.Spec.ProviderID == "" && !machine.Status.NodeRef.IsDefined()
}

// LacksRequiredVersion reports whether the bootstrap provider is waiting for the Machine to get a version.
func LacksRequiredVersion(machine *clusterv1.Machine) bool {
	return machine.Spec.Version == "" && providers.RequiresMachineVersion(providers.KindsOf(machine).Bootstrap)
}

// DeletionProgress describes the step of a Machine's deletion that Cluster API or the manager is working on.
type DeletionProgress struct {
	// Reason is the reason of the Machine's Deleting condition.
	Reason      string
	Description string
	// Started and TimesOut are the start time and the deadline of the step. They are zero if unknown.
	Started, TimesOut time.Time
	// WakeAt is the time at which to annotate the Machine, so that Cluster API reconciles it and notices that
	// the drain or volume detach timeout has expired. While a workload cluster is unreachable, Cluster API backs
	// off for up to 17 minutes unless the Machine changes.
	WakeAt time.Time
}

// After a Machine's drain or volume detach timeout expires, the controller waits for clockSkewMargin plus up
// to wakeJitter before it prompts Cluster API to reconcile the Machine. The jitter is needed because each
// Machine of an unreachable cluster blocks a Cluster API worker for ten seconds, which delays the Machines
// of other clusters.
const clockSkewMargin, wakeJitter = 5 * time.Second, 30 * time.Second

// DeletionProgressOf derives the current step of a deletion from a Machine's status. The times in the result are
// based on the clock of the Cluster API manager.
func DeletionProgressOf(machine *clusterv1.Machine) DeletionProgress {
	if annotations.HasPaused(machine) {
		return DeletionProgress{Description: "the Machine is paused; remove the annotation " + clusterv1.PausedAnnotation + " to continue"}
	}

	deletion := ptr.Deref(machine.Status.Deletion, clusterv1.MachineDeletionStatus{})
	s := DeletionProgress{Reason: conditions.GetReason(machine, clusterv1.MachineDeletingCondition)}
	setTimeout := func(since metav1.Time, seconds *int32) {
		s.Started = since.Time
		if !since.IsZero() && ptr.Deref(seconds, 0) > 0 {
			s.TimesOut = since.Add(time.Duration(*seconds) * time.Second)
			hash := fnv.New32a()
			_, _ = hash.Write([]byte(machine.UID)) // Writing to a hash never fails.
			s.WakeAt = s.TimesOut.Add(clockSkewMargin + time.Duration(hash.Sum32())*time.Millisecond%wakeJitter)
		}
	}

	switch s.Reason {
	case clusterv1.MachineDeletingWaitingForPreDrainHookReason:
		s.Description = "waiting for a pre-drain hook"
		s.Started = deletion.WaitForPreDrainHookStartTime.Time
	case clusterv1.MachineDeletingDrainingNodeReason:
		s.Description = "draining the Node"
		setTimeout(deletion.NodeDrainStartTime, machine.Spec.Deletion.NodeDrainTimeoutSeconds)
	case clusterv1.MachineDeletingWaitingForVolumeDetachReason:
		s.Description = "waiting for volumes to detach"
		setTimeout(deletion.WaitForNodeVolumeDetachStartTime, machine.Spec.Deletion.NodeVolumeDetachTimeoutSeconds)
	case clusterv1.MachineDeletingWaitingForPreTerminateHookReason:
		s.Description = "waiting for a pre-terminate hook"
		s.Started = deletion.WaitForPreTerminateHookStartTime.Time
	case clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason:
		s.Description = "waiting for the infrastructure provider to delete the host"
	case clusterv1.MachineDeletingDeletingNodeReason:
		s.Description = "the host has been deleted and no longer incurs costs; waiting for the Node object to be deleted"
	case clusterv1.MachineDeletingDeletionCompletedReason:
		if !controllerutil.ContainsFinalizer(machine, clusterv1.MachineFinalizer) {
			s.Description = "blocked by finalizers " + strings.Join(machine.Finalizers, ", ")
		}
	}
	return s
}

func (s DeletionProgress) String() string {
	started, timesOut := s.Started.UTC().Format(time.RFC3339), s.TimesOut.UTC().Format(time.RFC3339)
	switch {
	case s.Started.IsZero():
		return s.Description
	case s.TimesOut.IsZero():
		return fmt.Sprintf("%s (started %s)", s.Description, started)
	default:
		return fmt.Sprintf("%s (started %s, times out %s)", s.Description, started, timesOut)
	}
}
