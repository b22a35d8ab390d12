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

// Severity ranks the state of an object.
// +kubebuilder:validation:Enum=OK;Progressing;Warning;Unknown;Problem
type Severity string

// The severities, from best to worst.
const (
	// SeverityOK means that the object is in its wanted state.
	SeverityOK Severity = "OK"
	// SeverityProgressing means that a normal startup, shutdown or rollout is under way.
	SeverityProgressing Severity = "Progressing"
	// SeverityWarning means that the object is paused, or may not work as intended.
	SeverityWarning Severity = "Warning"
	// SeverityUnknown means that the manager cannot observe the object, for example during an outage.
	SeverityUnknown Severity = "Unknown"
	// SeverityProblem means that the object is not in its wanted state, or that its next start will fail.
	SeverityProblem Severity = "Problem"
)

// Verdict is the most important fact about an object, as judged by the manager. Unlike the Ready condition, it also
// covers faults that affect only the next start.
type Verdict struct {
	// severity is OK, Progressing, Warning, Unknown or Problem, from best to worst.
	// +required
	Severity Severity `json:"severity,omitempty"`

	// reason names the fact, such as NodeMissing.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason,omitempty"`

	// message explains the reason. In an entry of poolStatuses, it is absent if the entry has the same message.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`

	// basis is a checksum of the conditions, and is set only in status.verdict. If it does not match them, all
	// verdicts of the object are outdated. It is the 32-bit FNV-1a hash
	// of the type, status and reason of each condition, as 8 hexadecimal digits.
	// +optional
	// +kubebuilder:validation:MaxLength=8
	Basis string `json:"basis,omitempty"`
}

// ActiveOverride describes the ScheduleOverride that replaces a schedule now.
type ActiveOverride struct {
	// state is Started, Stopped or Reclaimed.
	// +required
	State OverrideState `json:"state,omitempty"`

	// until is the time at which the schedule applies again. It can be absent if state is Reclaimed.
	// +optional
	Until metav1.Time `json:"until,omitzero"`

	// by is the user who requested the override.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	By string `json:"by,omitempty"`

	// reason is that user's explanation.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reason string `json:"reason,omitempty"`
}
