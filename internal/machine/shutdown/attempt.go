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

package shutdown

import (
	"time"

	corev1 "k8s.io/api/core/v1"
)

// Attempt is the answer to a pool's request for a drain: the result of the manager's latest attempt.
type Attempt struct {
	// Request is the start of the drain that is answered.
	Request time.Time `json:"request,omitzero"`
	// CordonedNode names the Node if the drain is over and that had its cordon. Without the cordon, it can get new Pods.
	CordonedNode string `json:"cordonedNode,omitempty"`
	// CordonOrigin is the [OriginOfCordon] of that Node. It shows a cordon that was removed and set again while nobody watched.
	CordonOrigin string `json:"cordonOrigin,omitempty"`
	// IsOver is true if the Machine may be deleted, because its Node is drained or the timeouts have expired.
	IsOver bool `json:"over,omitempty"`
	// IsLeftToClusterAPI is true if it is over because Cluster API has to drain the Node.
	IsLeftToClusterAPI bool `json:"leftToClusterAPI,omitempty"`
	// IsRefused is true if a disruption budget, a webhook or an admission policy has refused an eviction.
	IsRefused bool `json:"refused,omitempty"`
	// LossReason is the reason of the failed window if Pods or volumes remain after the timeouts.
	LossReason string `json:"lossReason,omitempty"`
	// Message describes that loss, the failure that has left the drain to Cluster API, or else the Pods and volumes for
	// which the drain waits.
	Message string `json:"message,omitempty"`
	// OtherLossReasons and EventMessage complete the loss for its Events, which have more room than the status.
	OtherLossReasons []string `json:"otherLossReasons,omitempty"`
	EventMessage     string   `json:"eventMessage,omitempty"`
}

// IsZero reports whether there is no answer yet.
func (a Attempt) IsZero() bool { return !a.IsOver && !a.IsRefused && a.Message == "" }

// Ends reports whether the answer permits the removal of the Machine. node is the CordonedNode as it is now, or nil if that is unknown.
func (a Attempt) Ends(request Drain, node *corev1.Node) bool {
	keptCordon := a.CordonedNode == "" || node != nil && request.Cordon().IsOn(node) && OriginOfCordon(node) == a.CordonOrigin
	return a.IsOver && !request.Started.IsZero() && a.Request.Equal(request.Started) && keptCordon
}
