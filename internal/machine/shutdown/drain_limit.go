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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// DrainLimit is the nodeDrainTimeout of one scale-down. It is recorded on each Machine whose deletion takes a while, so
// that later scaling, transitions and deleted schedules cannot change it.
type DrainLimit struct {
	// Timeout counts from the start of the drain. It is zero if the drain has no limit.
	Timeout metav1.Duration `json:"timeout"`
	// Schedules names the schedules from which the timeout was taken. Only an edit of these changes it.
	Schedules []string `json:"of,omitempty"`
}

// Policy returns the policy for the steps of a terminating Machine.
func (l DrainLimit) Policy() Policy {
	return Policy{DrainTimeout: &l.Timeout.Duration}
}

// TimeoutOf returns the timeout of the limit or that of the Machine, whichever ends its drain first. Zero means no limit.
func (l DrainLimit) TimeoutOf(m *clusterv1.Machine) time.Duration {
	return ShorterTimeout(l.Timeout.Duration, OwnDrainTimeout(&m.Spec))
}

// DeletionTimeout returns how long the drain of a Machine and the wait for its volumes may take.
func DeletionTimeout(l DrainLimit, m *clusterv1.Machine) time.Duration {
	return l.TimeoutOf(m) + l.Policy().VolumeTimeout(m)
}
