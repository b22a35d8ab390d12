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

package closing

import (
	"slices"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// PollInterval is the longest interval between two attempts.
const PollInterval = 10 * time.Second

// Drainer drains the Nodes of ScheduledMachines and pools. It is safe for concurrent use with different Machines.
type Drainer struct {
	// Nodes limits how many workers each workload cluster can occupy.
	Nodes *workload.Nodes
	// ClusterAPI also lists the MachineDrainRules.
	handover.ClusterAPI

	reads   SharedReads
	rounds  memo.Expiring[drainKey, *round]
	watches memo.Reads[client.ObjectKey, *departures]
}

// DrainRequest describes one attempt. The start of the drain must be stored on the Machine, because that requests the cordon.
type DrainRequest struct {
	Cluster  *clusterv1.Cluster
	Machine  *clusterv1.Machine
	Skips    Skips
	Timeouts shutdown.Timeouts
	// Now is the real time.
	Now time.Time
	// Confirm asks the owner whether the drain is still due with these Timeouts, in each attempt that finds Pods. withoutCache is
	// true before the first eviction of a drain, after a restart of the manager, and before deletions.
	Confirm func(withoutCache bool) (bool, error)
}

// Skips specifies the parts of a drain from which a Machine is excluded. They count as done.
type Skips struct {
	Pods, Volumes bool
}

// SkipsOf reads Cluster API's annotations, except for those that the manager sets after its own drain, and those with
// one of the ignored values.
func SkipsOf(machine *clusterv1.Machine, ignored ...string) Skips {
	isExcludedBy := func(annotation string) bool {
		by, isSet := machine.Annotations[annotation]
		return isSet && by != shutdown.AfterOwnDrain && !slices.Contains(ignored, by)
	}
	return Skips{Pods: isExcludedBy(clusterv1.ExcludeNodeDrainingAnnotation), Volumes: isExcludedBy(clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation)}
}
