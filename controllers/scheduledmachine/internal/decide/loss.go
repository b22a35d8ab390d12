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

package decide

import (
	"fmt"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/drain"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// LossOfDeletion returns a message if Pods remain, or may remain, when the manager deletes the Machine. Otherwise it
// returns "". attempt is the manager's own attempt to drain the Node, or nil.
func LossOfDeletion(s state.Snapshot, attempt *drain.Report) string {
	switch {
	case attempt != nil && !attempt.PodsAreGone && waitsForDrain(drainTimeout(s)):
		return status.Message(describeDrainTimeout("Machine "+s.Machine.Name, drainTimeout(s)) + " The last attempt reported: " + attempt.Obstacle)
	case needsNodeLookup(s) && !s.Node.NeedsDrain:
		return "Cluster API did not find the Node of Machine " + s.Machine.Name +
			" in time, so its host may be deleted without a drain. To wait longer, increase spec.nodeDrainTimeout"
	}
	return ""
}

// LossOfUpdate returns a message if an update of a Machine shows that Cluster API gave up on the drain,
// and "" otherwise.
func LossOfUpdate(before, after *clusterv1.Machine, now time.Time) string {
	const draining = clusterv1.MachineDeletingDrainingNodeReason
	stage := state.DeletionStageOf(before)
	hasEnded := stage.Reason == draining && conditions.GetReason(after, clusterv1.MachineDeletingCondition) != draining
	timeout := stage.TimesOut.Sub(stage.Started)
	if !hasEnded || now.Before(stage.TimesOut) || !waitsForDrain(timeout) {
		return ""
	}
	progress := conditions.GetMessage(before, clusterv1.MachineDeletingCondition)
	return status.Message(describeDrainTimeout("Node "+before.Status.NodeRef.Name, timeout) + " Cluster API last reported: " + progress)
}

// waitsForDrain reports false if there is no timeout, or if the user chose not to wait with a timeout of 0s.
func waitsForDrain(timeout time.Duration) bool { return timeout > time.Second }

func describeDrainTimeout(subject string, timeout time.Duration) string {
	return fmt.Sprintf("The drain of %s timed out after %s, so its host is deleted with the remaining Pods, regardless of PodDisruptionBudgets. "+
		"To wait longer, increase spec.nodeDrainTimeout.", subject, timeout)
}
