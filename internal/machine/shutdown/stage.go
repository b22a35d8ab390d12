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

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Stage is how far the closing of a Machine has progressed. A pool stores these values in its [PoolRecord].
type Stage string

// The stages, in the order of a closing. A Machine skips those that its settings do not ask for.
const (
	// Running means that no closing has begun.
	Running Stage = ""
	// Counting means that a pool has the Pods on the Node counted and judged, to find the Nodes whose drain costs the least.
	Counting Stage = "Counting"
	// Notified means that the Node has only the taints of shutdownNotice.
	Notified Stage = "Notified"
	// GracePeriod means that the Machine is no longer wanted, but runs as usual until its grace period ends.
	GracePeriod Stage = "GracePeriod"
	// WaitingForIdle is like GracePeriod, but the Node is tainted against new Pods, and its remaining Pods are counted.
	WaitingForIdle Stage = "Closing"
	// Draining means that the manager cordons and drains the Node.
	Draining Stage = "Draining"
	// Removing means that the Machine is being deleted, or is marked for its pool's next scale-down.
	Removing Stage = "Removing"
	// Reopening means that a pool keeps the Machine after all. First the taints are removed, and then the record.
	Reopening Stage = "Reopening"
)

// TimeToCount is how long a pool waits for the counts of the stage Counting before it chooses without them. No Node can be
// drained while its Cluster is unreachable, so this wait rarely delays a removal.
const TimeToCount = 5 * time.Minute

// StageOf returns the stage that is stored on a Machine. A ScheduledMachine stores only the starts of the grace period and of
// the drain, so its Machine counts as Running during a notice, and as in the GracePeriod while it waits for an idle Node.
func StageOf(machine *clusterv1.Machine) Stage {
	switch {
	case !machine.DeletionTimestamp.IsZero():
		return Removing
	case metav1.HasAnnotation(machine.ObjectMeta, PoolAnnotation):
		return PoolRecordOf(machine).Stage
	case !DrainOf(machine).Started.IsZero():
		return Draining
	case metav1.HasAnnotation(machine.ObjectMeta, v1alpha1.ShutdownSinceAnnotation):
		return GracePeriod
	default:
		return Running
	}
}

// HasBegunToDrain reports whether the stage is Draining, or the one that follows it.
func (s Stage) HasBegunToDrain() bool { return s == Draining || s == Removing }
