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

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// The name of a ScheduleOverride is the name of its target followed by one of these suffixes.
const (
	ScheduledMachineOverrideSuffix = ".scheduledmachine"
	SharedScheduleOverrideSuffix   = ".sharedschedule"
)

// OverrideState is the state that a ScheduleOverride enforces regardless of the schedule.
// +kubebuilder:validation:Enum=Started;Stopped;Reclaimed
type OverrideState string

// The states of a ScheduleOverride. They are not named On and Off because YAML parses those words as
// booleans.
const (
	// OverrideStarted creates the Machine and keeps it running.
	OverrideStarted OverrideState = "Started"
	// OverrideStopped drains the Node after its grace period, deletes the Machine, and prevents the creation of a new one.
	OverrideStopped OverrideState = "Stopped"
	// OverrideReclaimed deletes the Machine of a ScheduledMachine without a grace period and prevents the creation
	// of a new one. If spec.killIfCommands is set, the Node is not drained.
	OverrideReclaimed OverrideState = "Reclaimed"
)

// ScheduleOverrideSpec defines the state to enforce and when the override expires.
// +kubebuilder:validation:XValidation:rule=`has(self.until) || has(self.state) && self.state == 'Reclaimed'`,message=`until is required: set it to the time at which the override expires, such as 2026-12-21T21:00:00Z`,fieldPath=.until
// +kubebuilder:validation:XValidation:rule=`!has(self.nodeDrainTimeout) || has(self.state) && self.state == 'Stopped'`,message=`nodeDrainTimeout needs the state Stopped: remove the field, or change the state`,fieldPath=.nodeDrainTimeout
type ScheduleOverrideSpec struct {
	// state is Started to run the Machine, or Stopped to shut it down.
	// The manager sets Reclaimed after an emergency reclaim of a ScheduledMachine.
	// +required
	State OverrideState `json:"state,omitempty"`

	// until is the time at which the override expires and the schedule applies again. This field is required
	// unless state is Reclaimed. Expired overrides are deleted.
	// +optional
	Until metav1.Time `json:"until,omitzero"`

	// nodeDrainTimeout replaces the field of that name in the target until the override expires. It counts from the start of
	// the drain, and needs the state Stopped. The value is a duration from 1s to 24h, such as 10m.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$') && self != '' && duration(self) >= duration('1s') && duration(self) <= duration('24h')`,message=`must be a duration from 1s to 24h in hours, minutes and seconds, such as 10m`
	NodeDrainTimeout string `json:"nodeDrainTimeout,omitempty"`

	// endsWithDrain makes the manager delete the override as soon as its target has no Machine left to remove, so that Bookings
	// apply again. `kubectl 5spot stop` sets it if it only limits a drain, or only removes Machines above the scheduled size.
	// It applies only with the state Stopped.
	// +optional
	EndsWithDrain bool `json:"endsWithDrain,omitempty"`

	// by is the user who requested the override. It must be the caller or a user the caller may impersonate.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	By string `json:"by,omitempty"`

	// reason is a human-readable explanation of why the schedule is overridden.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reason string `json:"reason,omitempty"`
}

// ScheduleOverride starts or stops a ScheduledMachine or ScheduledPool until a given time, regardless of its
// schedule. An override of a SharedSchedule applies to every object that names that schedule in ref and has no
// override of its own. The name selects the target, such as batch.scheduledmachine or
// office-hours.sharedschedule, so each target has at most one override. The commands `kubectl 5spot start`
// and `kubectl 5spot stop` create ScheduleOverrides. An override is deleted and moved with its target.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:path=scheduleoverrides,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1alpha1"
// +kubebuilder:metadata:labels="clusterctl.cluster.x-k8s.io="
// +kubebuilder:metadata:labels="clusterctl.cluster.x-k8s.io/move="
// +kubebuilder:printcolumn:name="State",type=string,JSONPath=".spec.state"
// +kubebuilder:printcolumn:name="By",type=string,JSONPath=".spec.by"
// +kubebuilder:printcolumn:name="Until",type=string,JSONPath=".spec.until"
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="Reason",type=string,priority=1,JSONPath=".spec.reason"
type ScheduleOverride struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec defines the state to enforce and when the override expires.
	// +required
	Spec ScheduleOverrideSpec `json:"spec,omitzero"`
}

// ScheduleOverrideList is a list of ScheduleOverrides.
//
// +kubebuilder:object:root=true
type ScheduleOverrideList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list's metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty"`
	// items are the ScheduleOverrides.
	Items []ScheduleOverride `json:"items"`
}
