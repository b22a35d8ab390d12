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

// Outcome compares the Nodes and hosts that exist with those that the schedule requires.
type Outcome struct {
	// wantedNodes is the number of Ready, schedulable Nodes that the schedule requires now. If a user has scaled a pool
	// below that number, it is the pool's replicas.
	// +optional
	// +kubebuilder:validation:Minimum=0
	WantedNodes int32 `json:"wantedNodes,omitempty"`

	// missingNodes is set while fewer than wantedNodes Nodes are Ready and schedulable. Its deadline is after 20
	// minutes. A start gets startEarly if that is longer. In a window of 2 to 20 minutes, the deadline is one minute
	// before the window closes. Nodes that were usable and are only cordoned are not missing.
	// +optional
	MissingNodes *Deviation `json:"missingNodes,omitempty"`

	// unwantedHosts is set while hosts that should be deleted still exist. A host in its grace period does not
	// count. Its deadline is 20 minutes after the drain and volume detach timeouts.
	// +optional
	UnwantedHosts *Deviation `json:"unwantedHosts,omitempty"`

	// nodeLost is true if a missing Node was Ready and schedulable earlier, so that this is not a normal startup.
	// It is false during a rollout.
	// +optional
	NodeLost bool `json:"nodeLost,omitempty"`

	// replacements is the number of Machines that were replaced because they had failed to start.
	// It is reset when no Node is missing.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Replacements int32 `json:"replacements,omitempty"`

	// providerReports is true if a message quotes the infrastructure provider about the missing Nodes or the unwanted hosts.
	// +optional
	ProviderReports bool `json:"providerReports,omitempty"`
}

// Deviation describes how long Nodes have been missing, or how long unwanted hosts have existed.
type Deviation struct {
	// count is the number of affected Nodes or hosts.
	// +required
	// +kubebuilder:validation:Minimum=1
	Count int32 `json:"count,omitempty"`

	// since is the time at which the deviation began. Replacing a Machine or restarting the manager does not
	// change it. During a rollout, each new Ready Node restarts the time for missing Nodes.
	// +required
	Since metav1.Time `json:"since,omitzero"`

	// deadline is the time by which a normal startup or deletion has finished.
	// +required
	Deadline metav1.Time `json:"deadline,omitzero"`

	// overdue is true after the deadline. The Ready condition is then False.
	// +optional
	Overdue bool `json:"overdue,omitempty"`
}

// FailedWindow describes a window that did not get the Nodes that the schedule required, or whose drain timed out.
type FailedWindow struct {
	// time is the time at which the failure began.
	// +required
	Time metav1.Time `json:"time,omitzero"`

	// reason names the last cause, such as NoNodeYet, NodeNotReady, DrainTimedOut or Reclaimed.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason,omitempty"`

	// message describes the last cause. It includes the provider's error, if there was one.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
}
