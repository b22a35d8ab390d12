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

package nodes

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// reportCordon updates the NodeCordoned condition, unless the state of the Node is unknown.
func reportCordon(sm *v1alpha1.ScheduledMachine, node report.Report) {
	switch {
	case node.Shutdown.Outcome == workload.Waiting: // The manager's own cordon may be about to go.
	case node.Cordoned:
		status.Set(sm, metav1.Condition{
			Type: v1alpha1.NodeCordonedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.NodeCordonedReason,
			Message: fmt.Sprintf("Node %[1]s is cordoned, so it accepts no new Pods. Unless it is under maintenance, run `kubectl uncordon %[1]s` in the workload cluster", node.NodeRef.Name),
		})
	case node.Seen:
		conditions.Delete(sm, v1alpha1.NodeCordonedCondition)
	}
}

// reportStartupTaint updates the NodeGated condition, unless the state of the Node is unknown.
func reportStartupTaint(sm *v1alpha1.ScheduledMachine, node report.Report) {
	switch {
	case node.StartupTaint != "":
		suspect := "the conditions and DaemonSet Pods of that Node"
		if node.StartupTaint == taints.CloudTaint {
			suspect = "the cloud controller manager"
		}
		status.Set(sm, metav1.Condition{
			Type: v1alpha1.NodeGatedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.NodeHasStartupTaintReason,
			Message: fmt.Sprintf("The startup taint %s keeps new Pods off Node %s. If the taint stays, check %s", node.StartupTaint, node.NodeRef.Name, suspect),
		})
	case node.Seen:
		conditions.Delete(sm, v1alpha1.NodeGatedCondition)
	}
}

// emitWarnings emits the Warning Events for the conditions that this controller owns.
func emitWarnings(before, sm *v1alpha1.ScheduledMachine, emit status.EmitFunc) {
	report.EmitWarnings(before, sm, emit)
	for _, t := range []string{v1alpha1.NodeLeftBehindCondition, v1alpha1.IdleCheckFailedCondition} {
		c := conditions.Get(sm, t)
		if c != nil {
			emit(corev1.EventTypeWarning, c.Reason, c.Message)
		}
	}
}
