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
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// recordUsableNode sets status.nodeUsableTime when the Machine's Node first accepts Pods. No condition keeps that
// time, because NodeGated and NodeHeld are removed. It must run before status.outcome is updated.
func (s *statusBuilder) recordUsableNode() {
	switch st := &s.sm.Status; {
	case s.sm.Spec.StartEarly != v1alpha1.StartEarlyAuto:
		st.NodeUsableTime = nil
	case s.hasUsableNode() && s.previousOutcome().MissingNodes != nil && !s.hasUsableTime():
		st.NodeUsableTime = timeOrNil(s.realNow.Truncate(time.Second))
	}
}

// hasUsableTime reports whether status.nodeUsableTime belongs to the current Machine.
func (s *statusBuilder) hasUsableTime() bool {
	return s.machine.CreationTimestamp.Before(s.sm.Status.NodeUsableTime)
}

// recordStart adds the Machine's startup time to status.lastStarts once the Machine is Ready and its Node accepts
// Pods. startEarly: auto uses these times to decide how early to create a Machine. Nothing is recorded
// until the schedule window opens. Otherwise, a fast startup could move the computed start time into the
// future, which would shut the new Machine down.
func (s *statusBuilder) recordStart() {
	if s.sm.Spec.StartEarly != v1alpha1.StartEarlyAuto || s.want != schedule.On || s.reason == v1alpha1.StartingEarlyReason ||
		conditions.GetReason(s.sm, v1alpha1.ReadyCondition) != v1alpha1.MachineReadyReason || !s.hasUsableNode() {
		return
	}
	st := &s.sm.Status
	recorded := slices.ContainsFunc(st.LastStarts, func(start v1alpha1.MachineStart) bool {
		return start.Created.Equal(&s.machine.CreationTimestamp)
	})
	// Do not record a startup time for a Machine that clusterctl moved here while it was already running. Such a
	// Machine is Ready at generation 1. A Machine that booted here has a higher generation, because
	// spec.providerID is set after creation.
	if recorded || s.machine.Generation == 1 {
		return
	}
	start := v1alpha1.MachineStart{Created: s.machine.CreationTimestamp}
	for _, since := range []metav1.Time{
		s.machineReadiness().LastTransitionTime,
		conditions.Get(s.sm, v1alpha1.NodeTaintedCondition).LastTransitionTime,
	} {
		if start.Ready.Before(&since) {
			start.Ready = since
		}
	}
	if s.hasUsableTime() {
		start.Ready = *st.NodeUsableTime
	}
	st.LastStarts = inputs.AppendStart(st.LastStarts, start)
}

// earlyStart returns how long before its window the Machine is created.
func (o observed) earlyStart() time.Duration {
	return inputs.EarlyStart(o.sm.Spec.StartEarly, o.sm.Status.LastStarts)
}
