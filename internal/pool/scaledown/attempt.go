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

package scaledown

import (
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// Attempt is the result of one attempt of the manager to drain a Node.
type Attempt struct {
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
}

// CurrentDrain returns the manager's drain of a Machine, or the zero value. A drain from before a pause of the Machine or
// a restore does not count, because the Node may have received new Pods.
func CurrentDrain(m *clusterv1.Machine) shutdown.Drain {
	stored := shutdown.DrainOf(m)
	if conditions.IsTrue(m, clusterv1.PausedCondition) || stored.Started.Before(shutdown.ResumedAt(m, time.Time{})) {
		return shutdown.Drain{}
	}
	return stored
}
