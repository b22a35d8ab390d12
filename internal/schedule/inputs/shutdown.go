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

package inputs

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// ShutdownSince returns the start of the grace period, which is stored in an annotation on the Machine. It returns
// the zero time if there is no Machine, or if the annotation is missing or invalid.
func (o Objects) ShutdownSince() time.Time {
	if o.Machine == nil {
		return time.Time{}
	}
	annotations := o.Machine.Annotations
	if o.HasLegacyShutdown() {
		annotations = o.ScheduledMachine.Annotations
	}
	since, _ := time.Parse(time.RFC3339Nano, annotations[v1alpha1.ShutdownSinceAnnotation])
	return since
}

// HasLegacyShutdown reports whether an earlier release started the shutdown, and stored its start on the
// ScheduledMachine. That annotation can also come from an exported manifest, so it only counts if the status confirms
// the shutdown or was lost in a move.
func (o Objects) HasLegacyShutdown() bool {
	sm := o.ScheduledMachine
	if !metav1.HasAnnotation(sm.ObjectMeta, v1alpha1.ShutdownSinceAnnotation) ||
		(o.Machine != nil && metav1.HasAnnotation(o.Machine.ObjectMeta, v1alpha1.ShutdownSinceAnnotation)) {
		return false
	}
	switch conditions.GetReason(sm, v1alpha1.MachineReadyCondition) {
	case "", v1alpha1.WaitingForShutdownGraceReason, v1alpha1.MachineDeletingReason:
		return !conditions.IsTrue(sm, v1alpha1.ScheduleActiveCondition)
	default:
		return false
	}
}

// Going reports whether the Machine or its ScheduledMachine is being deleted, or the grace period has started.
func (o Objects) Going() bool {
	return !o.Machine.DeletionTimestamp.IsZero() || !o.ScheduledMachine.DeletionTimestamp.IsZero() || !o.ShutdownSince().IsZero()
}
