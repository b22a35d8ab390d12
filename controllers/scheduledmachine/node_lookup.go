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

package scheduledmachine

import (
	"slices"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
)

// mayWaitForNode reports whether the Machine is removed on schedule or with its ScheduledMachine, and nothing makes
// that urgent. Without a control plane, Cluster API never reports a missing Node, and the manager finds the Node itself.
func (o observed) mayWaitForNode() bool {
	if capi.HasNoControlPlane(o.cluster) {
		return false
	}
	isUrgent := o.sm.Spec.KillSwitch || schedule.Reclaimed(o.inputs.Override, o.now)
	clusterStays := o.cluster != nil && !isDeleting(o.cluster)
	return o.want == schedule.Off || isDeleting(o.sm) && clusterStays && !isUrgent
}

// awaitsNodeLookup reports whether a deletion must wait, because Cluster API would skip the drain.
func (o observed) awaitsNodeLookup() bool {
	return o.mayWaitForNode() && capi.IsNodeUnknown(o.machine) && o.realNow.Before(o.nodeLookupDeadline())
}

// nodeLookupDeadline returns the real time until which a deletion waits for Cluster API to find the Node. A restored
// grace period can have ended long ago, so the drain timeout does not start before the restore has finished.
func (o observed) nodeLookupDeadline() time.Time {
	due := o.toRealTime(o.gracePeriodEnd())
	if isDeleting(o.sm) {
		due = o.sm.DeletionTimestamp.Time
	}
	return slices.MaxFunc([]time.Time{due, o.resumedAt()}, time.Time.Compare).Add(*shutdown.ForMachine(o.sm.Spec).DrainTimeout)
}

// resumedAt extends [shutdown.ResumedAt] to the Machine and its Cluster, which a restore can create later.
func (o observed) resumedAt() time.Time {
	starts := []time.Time{shutdown.ResumedAt(o.sm, o.realNow), o.machine.CreationTimestamp.Time, o.cluster.CreationTimestamp.Time}
	return slices.MaxFunc(starts, time.Time.Compare)
}

func (o observed) waitForNodeLookup() step {
	deadline := o.nodeLookupDeadline()
	next := waitFor(v1alpha1.WaitingForShutdownGraceReason, "Machine %s cannot be drained, because Cluster API has not found its Node yet: "+
		"check the connection to Cluster %s. The Machine will be deleted without a drain at %s, when spec.nodeDrainTimeout expires",
		o.machine.Name, o.cluster.Name, deadline.UTC().Format(time.RFC3339))
	next.requeueAt = o.now.Add(deadline.Sub(o.realNow))
	return next
}

// describeSkippedDrain returns a message if a deletion has waited for its Node in vain, and "" otherwise.
func (o observed) describeSkippedDrain() string {
	if !o.mayWaitForNode() || !capi.IsNodeUnknown(o.machine) || o.drainsNode {
		return ""
	}
	return "Cluster API did not find the Node of Machine " + o.machine.Name +
		" in time, so its host may be deleted without a drain. To wait longer, increase spec.nodeDrainTimeout"
}
