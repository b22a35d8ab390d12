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

// Phase summarizes the lifecycle state of a ScheduledMachine.
// +kubebuilder:validation:Enum=Pending;Active;ShuttingDown;Inactive;Disabled;Terminated;Error
type Phase string

const (
	// PhasePending means that the Machine is being created, or that the schedule has not been evaluated yet.
	PhasePending Phase = "Pending"
	// PhaseActive means that the Machine exists, and that its window is open or a pause keeps it running.
	PhaseActive Phase = "Active"
	// PhaseShuttingDown means that the window has closed, and the Machine is in its grace period or is being
	// deleted.
	PhaseShuttingDown Phase = "ShuttingDown"
	// PhaseInactive means that the window is closed and there is no Machine.
	PhaseInactive Phase = "Inactive"
	// PhaseDisabled means that schedule.enabled is false. An existing Machine keeps running.
	PhaseDisabled Phase = "Disabled"
	// PhaseTerminated means that killSwitch is true, or that the host was reclaimed. The Machine has been deleted,
	// or is being drained or deleted.
	PhaseTerminated Phase = "Terminated"
	// PhaseError means that a problem needs user action. The phase changes automatically once the problem is
	// fixed.
	PhaseError Phase = "Error"
)

// ScheduledMachineStatus is the observed state of a ScheduledMachine.
type ScheduledMachineStatus struct {
	// conditions describe the state in detail. The condition types are Ready, Stalled, ScheduleActive,
	// ScheduleValid, ObjectsValid, MachineReady, MachineUpToDate, NodeTainted, NodeHeld, NodeCordoned,
	// NodeGated, NodeLeftBehind, IdleCheckFailed, DrainBlocked, ReclaimArmed, ExceptionsCurrent, TaintOwnershipConflict and Paused.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// phase summarizes the lifecycle state of the ScheduledMachine.
	// +optional
	Phase Phase `json:"phase,omitempty"`

	// inSchedule reports whether the schedule is active now.
	// +optional
	InSchedule *bool `json:"inSchedule,omitempty"`

	// nextActivation is the next time at which the schedule becomes active.
	// +optional
	NextActivation *metav1.Time `json:"nextActivation,omitempty"`

	// nextCleanup is the next time at which the schedule becomes inactive.
	// +optional
	NextCleanup *metav1.Time `json:"nextCleanup,omitempty"`

	// nextChange is the earlier of nextActivation and nextCleanup.
	// +optional
	NextChange *metav1.Time `json:"nextChange,omitempty"`

	// lastScheduledTime is the creation time of the most recent Machine.
	// +optional
	LastScheduledTime *metav1.Time `json:"lastScheduledTime,omitempty"`

	// clusterRef refers to the Cluster in spec.clusterName, and is set once the controller has found it. If
	// that Cluster is later deleted, the ScheduledMachine is deleted too.
	// +optional
	ClusterRef *ClusterReference `json:"clusterRef,omitempty"`

	// machineRef refers to the Machine while it exists.
	// +optional
	MachineRef *ObjectReference `json:"machineRef,omitempty"`

	// bootstrapRef refers to the bootstrap object while it exists.
	// +optional
	BootstrapRef *ObjectReference `json:"bootstrapRef,omitempty"`

	// infrastructureRef refers to the infrastructure object while it exists.
	// +optional
	InfrastructureRef *ObjectReference `json:"infrastructureRef,omitempty"`

	// nodeRef refers to the Machine's Node once it has registered.
	// +optional
	NodeRef *NodeReference `json:"nodeRef,omitempty"`

	// providerID is the ID that the infrastructure provider assigned to the Machine.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	ProviderID string `json:"providerID,omitempty"`

	// lastProviderID is the providerID of the previous Machine. It identifies a host that registers again after its
	// Machine was deleted.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	LastProviderID string `json:"lastProviderID,omitempty"`

	// lastNodeName is the name of the previous Machine's Node, or of its host if Cluster API found no Node. It
	// identifies a host that registers again under its own name, without a providerID.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	LastNodeName string `json:"lastNodeName,omitempty"`

	// appliedNodeTaints lists the taints that this provider has applied to the Node. It mirrors the Node's
	// 5spot.finos.org/applied-taints annotation, in the order of spec.nodeTaints.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	AppliedNodeTaints []NodeTaint `json:"appliedNodeTaints,omitempty"`

	// observedGeneration is the generation of the spec that this status describes. It is -1 until the
	// controller has reconciled the object.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// lastStarts records when each of the last five Machines was created and when it became Ready, oldest
	// first. Entries are added while spec.startEarly is auto, to estimate how long the next Machine will take
	// to start.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	LastStarts []MachineStart `json:"lastStarts,omitempty"`

	// nodeUsableTime is the time at which the Node of the latest Machine first accepted Pods. It is set only
	// with startEarly: auto, and is added to lastStarts when the window opens.
	// +optional
	NodeUsableTime *metav1.Time `json:"nodeUsableTime,omitempty"`
	// nodeWork reports the Pods that delay shutdown when shutdownWhenIdle is true. It is absent until the Pods
	// on the Node have been counted.
	// +optional
	NodeWork *NodeWork `json:"nodeWork,omitempty"`

	// outcome reports how long the scheduled Node has been missing, and how long an unwanted host has existed.
	// It is absent if no Node is scheduled and no host is due for deletion.
	// +optional
	Outcome *Outcome `json:"outcome,omitempty"`

	// lastFailedWindow has the time and the cause of the latest window that ended without a usable Node, or whose
	// drain timed out. It is set before the end of the window if a Machine has already failed. It is removed when a Node is
	// usable again, when a reclaimed host is resumed, or when a user sets killSwitch or disables the schedule.
	// +optional
	LastFailedWindow *FailedWindow `json:"lastFailedWindow,omitempty"`

	// verdict is the most important fact about the ScheduledMachine.
	// +optional
	Verdict Verdict `json:"verdict,omitzero"`

	// nextSize is the number of Machines from nextChange on, "0" or "1". It is absent if the schedule is not in effect.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	NextSize string `json:"nextSize,omitempty"`

	// nextSizeTime is the time at which nextSize applies. A grace period starts then. Unlike nextChange, it is absent if
	// the schedule is not in effect, for example while killSwitch is set.
	// +optional
	NextSizeTime metav1.Time `json:"nextSizeTime,omitzero"`

	// override is the ScheduleOverride that is in effect, either on this object or on its SharedSchedule.
	// +optional
	Override *ActiveOverride `json:"override,omitempty"`
}

// NodeWork describes the Pods that keep a Node from being idle.
type NodeWork struct {
	// shutdownSince is the time at which the Machine's shutdown began. It ties the Pod count to that shutdown,
	// so that a later shutdown does not use a stale count.
	// +required
	ShutdownSince metav1.Time `json:"shutdownSince,omitzero"`
	// pods is the number of Pods that delay the shutdown. The Machine is deleted when this number reaches
	// zero.
	// +required
	// +kubebuilder:validation:Minimum=0
	Pods *int32 `json:"pods,omitempty"`
	// example is one of the Pods that delay the shutdown, as namespace/name.
	// +optional
	// +kubebuilder:validation:MaxLength=317
	Example string `json:"example,omitempty"`
}

// ClusterReference refers to the Cluster that a ScheduledMachine belongs to.
type ClusterReference struct {
	// name of the Cluster.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
	// scheduledMachineUID is the UID of the ScheduledMachine at the time its Cluster was found. A
	// ScheduledMachine restored from a backup has a different UID, so it waits for a missing Cluster instead
	// of being deleted.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	ScheduledMachineUID string `json:"scheduledMachineUID,omitempty"`
}

// ObjectReference refers to an object in the ScheduledMachine's namespace.
type ObjectReference struct {
	// apiVersion of the object.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=317
	APIVersion string `json:"apiVersion,omitempty"`
	// kind of the object.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind,omitempty"`
	// name of the object.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
	// namespace of the object.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace,omitempty"`
}

// NodeReference refers to a Node in the workload cluster.
type NodeReference struct {
	// apiVersion of the Node. It is always v1.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=317
	APIVersion string `json:"apiVersion,omitempty"`
	// kind of the referenced object. It is always Node.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind,omitempty"`
	// name of the Node.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
	// uid of the Node. It distinguishes the Node from an earlier or later Node with the same name.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	UID string `json:"uid,omitempty"`
}

// MachineStart records how long a Machine took to start.
type MachineStart struct {
	// created is the creation time of the Machine.
	// +required
	Created metav1.Time `json:"created,omitzero"`
	// ready is the time at which the Machine was Ready and its Node accepted Pods.
	// +required
	Ready metav1.Time `json:"ready,omitzero"`
}
