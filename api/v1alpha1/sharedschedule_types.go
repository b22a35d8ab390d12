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

// Condition types of a SharedSchedule, in addition to Ready and Stalled.
const (
	// ExceptionsCurrentCondition reports whether a list of exceptions, such as holidays, covers at least the next
	// 30 days. It is absent if status.coversUntil is absent. It does not affect Ready.
	ExceptionsCurrentCondition = "ExceptionsCurrent"
)

// Reasons of ExceptionsCurrent on a SharedSchedule.
const (
	// ExceptionsCurrentReason: the exceptions cover at least the next 30 days.
	ExceptionsCurrentReason = "Current"
	// ExceptionsRunningOutReason: the exceptions run out within 30 days. Add later dates, or set spec.coversUntil.
	ExceptionsRunningOutReason = "ExceptionsRunningOut"
	// ExceptionsExpiredReason: the last day that the exceptions cover has passed, so later holidays are treated as
	// working days. Add later dates, or set spec.coversUntil.
	ExceptionsExpiredReason = "ExceptionsExpired"
	// ExceptionsUnusedReason: the exceptions run out or have run out, but no schedule uses them. Only status.verdict has this reason.
	ExceptionsUnusedReason = "ExceptionsUnused"
)

// SharedScheduleStatus reports the current state of the schedule to users and other tools.
// ScheduledMachines evaluate the spec directly and do not depend on this status.
type SharedScheduleStatus struct {
	// conditions contains Ready and Stalled. Ready is False if the spec is invalid (reason InvalidSpec) or
	// refers to a SharedSchedule that does not exist (reason ScheduleNotFound). Otherwise Ready is True, and
	// its reason explains why the schedule is active or inactive, such as InWindow or OutOfWindow. Stalled is
	// True if the problem reported by Ready needs user action. A list of exceptions also has ExceptionsCurrent.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// active reports whether the schedule is active now. It is absent if the schedule is not evaluated, for
	// example because it is disabled or invalid.
	// +optional
	Active *bool `json:"active,omitempty"`

	// nextActivation is the next time at which the schedule becomes active.
	// +optional
	NextActivation metav1.Time `json:"nextActivation,omitzero"`

	// nextCleanup is the next time at which the schedule becomes inactive.
	// +optional
	NextCleanup metav1.Time `json:"nextCleanup,omitzero"`

	// nextTransitionTime is the earlier of nextActivation and nextCleanup.
	// +optional
	NextTransitionTime metav1.Time `json:"nextTransitionTime,omitzero"`

	// observedGeneration is the generation of the spec that this status describes. It is -1 until the
	// controller has reconciled the object.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// users is the number of ScheduledMachines, ScheduledPools and other SharedSchedules that name this
	// SharedSchedule in ref or exceptionsFrom.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Users *int32 `json:"users,omitempty"`

	// coversUntil is the last day that the exceptions cover, as YYYY-MM-DD. It is spec.coversUntil or its default,
	// and is absent if there is neither.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	CoversUntil string `json:"coversUntil,omitempty"`

	// verdict is the most important fact about the SharedSchedule.
	// +optional
	Verdict Verdict `json:"verdict,omitzero"`
}

// SharedSchedule is a schedule that many ScheduledMachines and ScheduledPools can use. Each of them uses the whole
// schedule with schedule.ref, or imports only its exceptions, such as holidays, with
// schedule.exceptionsFrom.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=sharedschedules,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1alpha1"
// +kubebuilder:metadata:labels="clusterctl.cluster.x-k8s.io="
// +kubebuilder:metadata:labels="clusterctl.cluster.x-k8s.io/move="
// +kubebuilder:printcolumn:name="Severity",type=string,JSONPath=".status.verdict.severity"
// +kubebuilder:printcolumn:name="Verdict",type=string,JSONPath=".status.verdict.reason"
// +kubebuilder:printcolumn:name="Active",type=boolean,JSONPath=".status.active"
// +kubebuilder:printcolumn:name="Users",type=integer,JSONPath=".status.users"
// +kubebuilder:printcolumn:name="Covers Until",type=string,JSONPath=".status.coversUntil"
// +kubebuilder:printcolumn:name="Next Change",type=string,JSONPath=".status.nextTransitionTime"
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="Time Zone",type=string,priority=1,JSONPath=".spec.timezone"
// +kubebuilder:printcolumn:name="Ready",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].status"
// +kubebuilder:printcolumn:name="Why",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].message"
type SharedSchedule struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the schedule. It has the same fields as the schedule of a ScheduledMachine, except that ref is
	// not allowed.
	// +required
	// +kubebuilder:validation:XValidation:rule=`!has(self.ref)`,message=`a SharedSchedule cannot use ref: set daysOfWeek with hoursOfDay, or windows; to import the exceptions of another SharedSchedule, use exceptionsFrom`,fieldPath=.ref
	Spec Schedule `json:"spec,omitzero"`
	// status reports the current state of the schedule.
	// +optional
	// +kubebuilder:default={"observedGeneration":-1}
	Status SharedScheduleStatus `json:"status,omitzero"`
}

// GetConditions returns the conditions of the SharedSchedule.
func (s *SharedSchedule) GetConditions() []metav1.Condition {
	return s.Status.Conditions
}

// SetConditions replaces the conditions of the SharedSchedule.
func (s *SharedSchedule) SetConditions(conditions []metav1.Condition) {
	s.Status.Conditions = conditions
}

// SharedScheduleList is a list of SharedSchedules.
//
// +kubebuilder:object:root=true
type SharedScheduleList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list's metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty"`
	// items are the SharedSchedules.
	Items []SharedSchedule `json:"items"`
}
