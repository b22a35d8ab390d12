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

package report

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// nodeUsableTime returns the new status.nodeUsableTime, at which the Machine's Node first accepted Pods. No condition
// keeps that time, because NodeGated and NodeHeld are removed.
func nodeUsableTime(s state.Snapshot) *metav1.Time {
	if s.ScheduledMachine.Spec.StartEarly != v1alpha1.StartEarlyAuto {
		return nil
	}

	stored := s.ScheduledMachine.Status.NodeUsableTime
	hasBecomeUsable := hasUsableNode(s) && storedOutcome(s).MissingNodes != nil
	isFirstTime := hasBecomeUsable && !s.Machine.CreationTimestamp.Before(stored)
	if isFirstTime {
		return timeOrNil(s.RealNow.Truncate(time.Second))
	}
	return stored
}

// lastStarts returns the new status.lastStarts. It adds the Machine's startup time once the Machine is Ready and its Node
// accepts Pods. startEarly: auto uses these times to decide how early to create a Machine. Nothing is recorded
// until the schedule window opens. Otherwise, a fast startup could move the computed start time into the
// future, which would shut the new Machine down.
func lastStarts(s state.Snapshot, ready metav1.Condition, usable *metav1.Time) []v1alpha1.MachineStart {
	sm := s.ScheduledMachine
	isOpen := s.Want == schedule.On && s.Reason != v1alpha1.StartingEarlyReason
	recordsStarts := sm.Spec.StartEarly == v1alpha1.StartEarlyAuto && isOpen
	hasStartToRecord := recordsStarts && ready.Reason == v1alpha1.MachineReadyReason
	if !hasStartToRecord || !hasUsableNode(s) {
		return sm.Status.LastStarts
	}

	start := v1alpha1.MachineStart{Created: s.Machine.CreationTimestamp, Ready: machineReadiness(s).LastTransitionTime}
	recorded := slices.ContainsFunc(sm.Status.LastStarts, func(other v1alpha1.MachineStart) bool { return other.Created.Equal(&start.Created) })
	// Do not record a startup time for a Machine that clusterctl moved here while it was already running. Such a
	// Machine is Ready at generation 1. A Machine that booted here has a higher generation, because
	// spec.providerID is set after creation.
	if recorded || s.Machine.Generation == 1 {
		return sm.Status.LastStarts
	}

	tainted := conditions.Get(sm, v1alpha1.NodeTaintedCondition).LastTransitionTime
	switch {
	case start.Created.Before(usable):
		start.Ready = *usable
	case start.Ready.Before(&tainted):
		start.Ready = tainted
	}
	return inputs.AppendStart(slices.Clone(sm.Status.LastStarts), start)
}

// earlyStart returns how long before its window the Machine is created.
func earlyStart(s state.Snapshot) time.Duration {
	return inputs.EarlyStart(s.ScheduledMachine.Spec.StartEarly, s.ScheduledMachine.Status.LastStarts)
}
