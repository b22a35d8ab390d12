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

package nodetaints

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// leftNodeRecheck is how often a Node without a providerID is checked again. Polling is needed because Node
// events reach a ScheduledMachine only through its Machine.
const leftNodeRecheck = time.Minute

// reportCordon updates the NodeCordoned condition, unless the state of the Node is unknown.
func reportCordon(sm *v1alpha1.ScheduledMachine, d *nodes.Declaration) {
	switch {
	case d.Cordoned && d.NodeRef != nil:
		status.Set(sm, metav1.Condition{
			Type: v1alpha1.NodeCordonedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.NodeCordonedReason,
			Message: fmt.Sprintf("Node %[1]s is cordoned, so it accepts no new Pods. Unless it is under maintenance, run `kubectl uncordon %[1]s` in the workload cluster", d.NodeRef.Name),
		})
	case d.Seen:
		conditions.Delete(sm, v1alpha1.NodeCordonedCondition)
	}
}

// reportGate updates the NodeGated condition, unless the state of the Node is unknown.
func reportGate(sm *v1alpha1.ScheduledMachine, d *nodes.Declaration) {
	switch {
	case d.StartupTaint != "" && d.NodeRef != nil:
		status.Set(sm, metav1.Condition{
			Type: v1alpha1.NodeGatedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.NodeHasStartupTaintReason,
			Message: fmt.Sprintf("The startup taint %s keeps new Pods off Node %s. If the taint stays, check the conditions and DaemonSet Pods of that Node", d.StartupTaint, d.NodeRef.Name),
		})
	case d.Seen:
		conditions.Delete(sm, v1alpha1.NodeGatedCondition)
	}
}

// reportLeftNode updates the NodeLeftBehind condition. It returns the delay until the next check, or zero if
// none is needed.
func (r *Reconciler) reportLeftNode(ctx context.Context, sm *v1alpha1.ScheduledMachine, d *nodes.Declaration) time.Duration {
	if conditions.GetReason(sm, v1alpha1.NodeLeftBehindCondition) == v1alpha1.NodeWithoutMachineReason {
		return 0 // The scheduledmachine controller reports a restored host, which matters more.
	}
	name, known := "", true
	if d.Cluster != nil && sm.Status.LastScheduledTime != nil {
		name, known = r.Nodes.FindNodeWithoutProviderID(ctx, d)
	}
	switch {
	case name != "":
		status.Set(sm, metav1.Condition{
			Type: v1alpha1.NodeLeftBehindCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.NodeWithoutProviderIDReason,
			Message: fmt.Sprintf("Node %[1]s has no providerID and appears to belong to an earlier Machine. Cluster API cannot delete it, and it can keep a host of the same name from joining. "+
				"If its host no longer exists, run `kubectl delete node %[1]s` in the workload cluster", name),
		})
	case known:
		conditions.Delete(sm, v1alpha1.NodeLeftBehindCondition)
	}
	if conditions.Has(sm, v1alpha1.NodeLeftBehindCondition) {
		return leftNodeRecheck
	}
	return 0
}

// emitWarnings emits the Warning Events for the conditions that this controller owns.
func emitWarnings(before, sm *v1alpha1.ScheduledMachine, emit status.EmitFunc) {
	nodes.EmitWarnings(before, sm, emit)
	for _, t := range []string{v1alpha1.NodeLeftBehindCondition, v1alpha1.IdleCheckFailedCondition} {
		if c := conditions.Get(sm, t); c != nil {
			emit(corev1.EventTypeWarning, c.Reason, c.Message)
		}
	}
}
