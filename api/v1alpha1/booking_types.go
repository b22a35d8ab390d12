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

// The format date-time accepts times that Go cannot decode, such as one with a lower-case z. A single such object
// would keep every client from listing Bookings. The rules on from and until reject it, because CEL parses the time.

// BookingSpec defines which Cluster is needed, and when.
// +kubebuilder:validation:XValidation:rule=`!has(self.from) || !has(self.until) || self.until > self.from`,message=`must be later than from`,fieldPath=.until
// +kubebuilder:validation:XValidation:rule=`!has(self.from) || !has(self.until) || self.until <= self.from + duration('744h')`,message=`must be at most 31 days after from: shorten the Booking, or change the schedule`,fieldPath=.until
// +kubebuilder:validation:XValidation:rule=`!has(self.scheduledPool) || !has(self.scheduledMachine)`,message=`cannot be combined with scheduledPool: create one Booking for each`,fieldPath=.scheduledMachine
type BookingSpec struct {
	// clusterName is the name of the Cluster, in the same namespace. By default, the Booking applies to each
	// schedule of this Cluster's pools that has an outside size. The field cannot be changed.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z0-9][A-Za-z0-9._-]*$')`,message=`must be the name of a Cluster: 1 to 63 letters, digits, '.', '_' or '-', beginning with a letter or digit`
	// +kubebuilder:validation:XValidation:rule=`self == oldSelf`,message=`cannot be changed: create another Booking for the other Cluster`
	ClusterName string `json:"clusterName,omitempty"`

	// scheduledPool limits the Booking to the ScheduledPool of this name. Its pools in other Clusters are not
	// booked. A ScheduledPool without an outside size is booked only by name.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ScheduledPool string `json:"scheduledPool,omitempty"`

	// scheduledMachine books the Cluster's ScheduledMachine of this name, instead of its pools. It cannot be
	// combined with scheduledPool.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ScheduledMachine string `json:"scheduledMachine,omitempty"`

	// from is the start of the Booking. By default, the Booking applies at once.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self >= timestamp('1970-01-01T00:00:00Z')`,message=`must be a time such as 2027-01-09T08:00:00Z`
	From metav1.Time `json:"from,omitzero"`

	// until is the end of the Booking. It must be at most 31 days after from or, without from, after the
	// creation of the Booking. The manager deletes the Booking a day after its end.
	// +required
	// +kubebuilder:validation:XValidation:rule=`self >= timestamp('1970-01-01T00:00:00Z')`,message=`must be a time such as 2027-01-09T14:00:00Z`
	Until metav1.Time `json:"until,omitzero"`

	// by is the user who holds the Booking. It must be the caller or a user the caller may impersonate. Only this
	// user and the administrators of the Cluster can change or delete the Booking.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	By string `json:"by,omitempty"`

	// reason explains to other users why the Cluster is needed.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reason string `json:"reason,omitempty"`
}

// BookingStatus is the observed state of a Booking.
type BookingStatus struct {
	// conditions describe the state in detail. The condition types are Ready and Stalled. Ready is True while the
	// Nodes that the Booking adds are usable, and each booked pool that wants Nodes has a usable one.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// observedGeneration is the generation of the spec that this status describes. It is -1 until the
	// controller has reconciled the object.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// verdict is the most important fact about the Booking. Its severity is at most Warning, because the pools
	// report their own problems, and one user's mistake is no problem of the fleet.
	// +optional
	Verdict Verdict `json:"verdict,omitzero"`
}

// Booking keeps the scheduled Nodes of one Cluster running for a period, as one more window of their schedules.
// Bookings only add hours, so any number of users can hold the same Cluster. The command `kubectl 5spot book`
// creates Bookings.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=bookings,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1alpha1"
// +kubebuilder:metadata:labels="clusterctl.cluster.x-k8s.io="
// +kubebuilder:metadata:labels="clusterctl.cluster.x-k8s.io/move="
// +kubebuilder:printcolumn:name="Cluster",type=string,JSONPath=".spec.clusterName"
// +kubebuilder:printcolumn:name="Severity",type=string,JSONPath=".status.verdict.severity"
// +kubebuilder:printcolumn:name="Verdict",type=string,JSONPath=".status.verdict.reason"
// +kubebuilder:printcolumn:name="By",type=string,JSONPath=".spec.by"
// +kubebuilder:printcolumn:name="Until",type=string,JSONPath=".spec.until"
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="From",type=string,priority=1,JSONPath=".spec.from"
// +kubebuilder:printcolumn:name="Purpose",type=string,priority=1,JSONPath=".spec.reason"
// +kubebuilder:printcolumn:name="Ready",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].status"
// +kubebuilder:printcolumn:name="Reason",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].reason"
// +kubebuilder:printcolumn:name="Why",type=string,priority=1,JSONPath=".status.conditions[?(@.type==\"Ready\")].message"
type Booking struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec defines which Cluster is needed, and when.
	// +required
	Spec BookingSpec `json:"spec,omitzero"`
	// status is the observed state of the Booking.
	// +optional
	// +kubebuilder:default={"observedGeneration":-1}
	Status BookingStatus `json:"status,omitzero"`
}

// GetConditions returns the conditions of the Booking.
func (b *Booking) GetConditions() []metav1.Condition {
	return b.Status.Conditions
}

// SetConditions replaces the conditions of the Booking.
func (b *Booking) SetConditions(conditions []metav1.Condition) {
	b.Status.Conditions = conditions
}

// BookingList is a list of Bookings.
//
// +kubebuilder:object:root=true
type BookingList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list's metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty"`
	// items are the Bookings.
	Items []Booking `json:"items"`
}
