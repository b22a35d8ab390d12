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

package scheduledmachine

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
)

// measureOutcome returns the new status.outcome. It compares the observed state with the previous status, so
// it must run before other status fields are updated.
//
// The outcome uses the real clock, like Cluster API's timestamps. Hosts do not boot faster if a test or the
// demo skips ahead to a schedule transition.
func (o observed) measureOutcome() *v1alpha1.Outcome {
	var seen outcome.Observation
	if o.isScheduledToRun() {
		seen.WantedNodes, seen.MissingSince = 1, o.nodeMissingSince()
		seen.Window = outcome.Window{Start: o.toRealTime(o.lastTransition), Opens: o.toRealTime(o.windowOpens), End: o.toRealTime(o.nextCleanup)}
		seen.Window.LeadTime = o.earlyStart()
	}
	if o.hasUsableNode() {
		seen.ReadyNodes = 1
	}
	if o.replacedFailedMachine() {
		seen.Replacements = 1
	}
	if o.hasUnwantedHost() {
		seen.UnwantedHosts, seen.UnwantedSince, seen.DeletionTimeout = 1, o.hostUnwantedSince(), o.deletionTimeout()
	}
	return outcome.Measure(o.sm.Status.Outcome, seen, o.realNow)
}

func (o observed) previousOutcome() v1alpha1.Outcome {
	return ptr.Deref(o.sm.Status.Outcome, v1alpha1.Outcome{})
}

// hasUsableNode reports whether the Machine is Ready and its Node accepts Pods.
func (o observed) hasUsableNode() bool {
	if o.machine == nil || isDeleting(o.machine) || !o.isMachineReady() {
		return false
	}
	switch conditions.GetReason(o.sm, v1alpha1.NodeTaintedCondition) {
	case "", v1alpha1.NoNodeYetReason, v1alpha1.NodeNotReadyReason:
		return false
	}
	return !conditions.IsTrue(o.sm, v1alpha1.NodeCordonedCondition) && !conditions.IsTrue(o.sm, v1alpha1.NodeHeldCondition) &&
		!conditions.IsTrue(o.sm, v1alpha1.NodeGatedCondition)
}

// hasNewMachine reports whether the Machine was created after the previous status was computed.
func (o observed) hasNewMachine() bool {
	return o.machine != nil && !o.machine.CreationTimestamp.Equal(o.sm.Status.LastScheduledTime)
}

// replacedFailedMachine reports whether the Machine is new and its predecessor was created while the Node was
// already missing.
func (o observed) replacedFailedMachine() bool {
	missing, predecessor := o.previousOutcome().MissingNodes, o.sm.Status.LastScheduledTime
	return o.hasNewMachine() && missing != nil && predecessor != nil && !predecessor.Before(&missing.Since)
}

// nodeMissingSince dates a missing Node that the previous status does not report yet. The zero time means now.
func (o observed) nodeMissingSince() (since time.Time) {
	switch {
	case o.previousOutcome().WantedNodes == 0 && conditions.IsFalse(o.sm, v1alpha1.ScheduleActiveCondition):
		since = o.toRealTime(o.activationDue()) // The window has opened since the previous status.
	case o.machine == nil:
	case !o.machine.Status.NodeRef.IsDefined():
		since = o.machine.CreationTimestamp.Time
	case o.machineReadiness() != nil && !o.isMachineReady():
		since = o.machineReadiness().LastTransitionTime.Time
	}
	if o.hasNewMachine() && !o.machine.Status.NodeRef.IsDefined() {
		return requeue.Earliest(since, o.machine.CreationTimestamp.Time)
	}
	return since
}

// hasUnwantedHost reports whether a Machine, or a bootstrap or infrastructure object without a Machine, is due
// for deletion.
func (o observed) hasUnwantedHost() bool {
	switch {
	case o.keepsRestoredHost(), o.machine == nil && o.want == schedule.Keep:
		return false
	case o.machine == nil && o.readErr != nil: // A failed read must not restart the measurement.
		return o.previousOutcome().UnwantedHosts != nil
	case o.machine == nil:
		return len(o.obsoleteChildren()) > 0
	default:
		return isDeleting(o.machine) || o.want.Leaving() && decideRunning(o).action == actionDeleteMachine
	}
}

// hostUnwantedSince dates an unwanted host that the previous status does not report yet. The zero time means now.
func (o observed) hostUnwantedSince() (since time.Time) {
	if o.machine == nil {
		for _, obj := range o.obsoleteChildren() {
			if isDeleting(obj) {
				since = requeue.Earliest(since, obj.GetDeletionTimestamp().Time)
			}
		}
		return since
	}
	if o.want == schedule.Off && !o.wasDeletionDeferred() {
		since = o.toRealTime(o.deletionDue())
	}
	if isDeleting(o.machine) {
		since = requeue.Earliest(since, o.machine.DeletionTimestamp.Time)
	}
	return since
}

// deletionTimeout returns how long the drain and the wait for volumes may take.
func (o observed) deletionTimeout() time.Duration {
	switch previous := o.previousOutcome().UnwantedHosts; {
	case o.drainsNode, o.machine != nil && o.machine.Status.NodeRef.IsDefined():
		timeouts := shutdown.WithTimeouts(clusterv1.MachineDeletionSpec{}, o.sm.Spec)
		var seconds int32
		if !metav1.HasAnnotation(o.machine.ObjectMeta, clusterv1.ExcludeNodeDrainingAnnotation) {
			seconds += *timeouts.NodeDrainTimeoutSeconds
		}
		if !metav1.HasAnnotation(o.machine.ObjectMeta, clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation) {
			seconds += *timeouts.NodeVolumeDetachTimeoutSeconds
		}
		timeout := time.Duration(seconds) * time.Second
		if previous != nil { // A reclaim or a shorter timeout does not take back the time that was already allowed and spent.
			timeout = max(timeout, min(deletionTimeoutOf(previous), o.realNow.Sub(previous.Since.Time)))
		}
		return timeout
	case o.machine == nil && previous != nil: // Objects that outlast their Machine keep its deadline.
		return deletionTimeoutOf(previous)
	default:
		return 0
	}
}

// deletionTimeoutOf returns the deletion timeout that the deadline of unwanted hosts includes.
func deletionTimeoutOf(unwanted *v1alpha1.Deviation) time.Duration {
	return unwanted.Deadline.Sub(unwanted.Since.Time) - outcome.ProgressDeadline
}

// toRealTime converts a time on the schedule's clock to the real clock. It preserves the zero time.
func (e evaluation) toRealTime(t time.Time) time.Time {
	if t.IsZero() {
		return t
	}
	// Round the offset, because the two clocks were not read at the same instant.
	return t.Add(e.realNow.Sub(e.now).Round(time.Second))
}
