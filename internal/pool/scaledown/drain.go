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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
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
func (l DrainLimit) Policy() shutdown.Policy {
	return shutdown.Policy{DrainTimeout: &l.Timeout.Duration}
}

// RemainsOf returns the Pods and volumes that remain on the host of a terminating Machine because its drain or its wait
// for volumes has timed out. now must be the real time.
func (l DrainLimit) RemainsOf(m *clusterv1.Machine, now time.Time) shutdown.Remains {
	remains := l.Policy().RemainsOf(m, now)
	recorded := ShutdownOf(m)
	if recorded.TimedOut == "" {
		return remains
	}
	remains.Pods = !recorded.OutlivedItsPods()
	if !remains.Volumes {
		remains.Report = recorded.TimedOut
	}
	return remains
}

// TimeoutOf returns the timeout of the limit or that of the Machine, whichever ends its drain first. Zero means no limit.
func (l DrainLimit) TimeoutOf(m *clusterv1.Machine) time.Duration {
	return shutdown.ShorterTimeout(l.Timeout.Duration, shutdown.OwnDrainTimeout(&m.Spec))
}

// DeletionTimeout returns how long the drain of a Machine and the wait for its volumes may take.
func DeletionTimeout(l DrainLimit, m *clusterv1.Machine) time.Duration {
	return l.TimeoutOf(m) + l.Policy().VolumeTimeout(m)
}

// CountRemaining returns the number of Machines that are not terminating.
func CountRemaining(machines []clusterv1.Machine) (count int32) {
	for i := range machines {
		if machines[i].DeletionTimestamp.IsZero() {
			count++
		}
	}
	return count
}
