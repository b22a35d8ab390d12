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

package handover

import (
	"cmp"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

// HostDeletion is the moment at which Cluster API stops waiting for the Pods and the volumes of a terminating Machine, and
// lets its provider delete the host.
type HostDeletion struct {
	Machine *clusterv1.Machine
	shutdown.Remains
	// Running names the Pods that stop with the host. It is empty if they are unknown.
	Running []string
}

// HostDeletionOf returns the [HostDeletion] of a Machine if a timeout has left Pods or volumes on its host, and otherwise nil. previous
// is the same Machine or an earlier version, which still shows what Cluster API waited for.
func HostDeletionOf(previous, machine *clusterv1.Machine, realNow time.Time) *HostDeletion {
	if machine == nil || machine.DeletionTimestamp.IsZero() {
		return nil
	}

	var ownTimeouts shutdown.Policy
	earlier := RemainsOf(ownTimeouts, previous, realNow)
	remains := RemainsOf(ownTimeouts, machine, realNow)
	remains.Pods = remains.Pods || earlier.Pods
	remains.Volumes = remains.Volumes || earlier.Volumes
	remains.Report = cmp.Or(remains.Report, earlier.Report)
	if Judge(ownTimeouts, machine, remains).Failure == nil {
		return nil
	}

	waited, timesOut := WaitOf(ownTimeouts, previous, time.Time{})
	if waited == ForPods && !annotations.HasPaused(previous) { // Cluster API writes the next step before the time at which the drain ended.
		remains.WaitsEndedAt = instants.Latest(remains.WaitsEndedAt, timesOut)
	}

	return &HostDeletion{Machine: machine, Remains: remains}
}
