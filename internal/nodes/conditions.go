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
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

func (d *Declaration) setCondition(conditionType string, conditionStatus metav1.ConditionStatus, reason, message string) {
	status.Set(d.Object, metav1.Condition{Type: conditionType, Status: conditionStatus, Reason: reason, Message: message})
}

// NoNode sets the conditions to report that there is no Node to taint. d.Cluster and d.Machine may be nil.
func (d *Declaration) NoNode(message string) {
	d.markNoNode(message)
	d.Seen = true
	d.held = false
	conditions.Delete(d.Object, v1alpha1.NodeHeldCondition)
}

// markNoNode sets NodeTainted to NoNodeYet and clears the status fields that describe the Node, except for the name
// in a running Machine's nodeRef. Unlike NoNode, it keeps the NodeHeld condition.
func (d *Declaration) markNoNode(message string) {
	d.NodeRef = nil
	d.Applied = nil
	hasRunningMachine := d.Machine != nil && d.Machine.DeletionTimestamp.IsZero()
	if hasRunningMachine && d.Machine.Status.NodeRef.IsDefined() {
		d.NodeRef = nodeReference(d.Machine.Status.NodeRef.Name, "")
	}
	d.setCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionUnknown, v1alpha1.NoNodeYetReason, message)
	d.setCondition(v1alpha1.TaintOwnershipConflictCondition, metav1.ConditionFalse, v1alpha1.NoConflictReason, "")
}

// NoNodeMessage applies both before and after the creation of a Machine, so that the creation causes no status write.
const NoNodeMessage = "Cluster API has not found a Node yet"

func (d *Declaration) whyNoNode() string {
	switch {
	case d.Machine.Status.NodeRef.IsDefined():
		return fmt.Sprintf("Node %s does not exist", d.Machine.Status.NodeRef.Name)
	case d.HoldUntilTainted:
		return fmt.Sprintf("%s. If the Node exists but has no providerID, check that the cloud controller manager tolerates the taint %s",
			NoNodeMessage, v1alpha1.PendingTaint)
	default:
		return NoNodeMessage
	}
}

// reportIfFailed sets NodeTainted if an operation on the workload cluster failed, and returns when to retry.
// An unreachable cluster makes it Unknown, with the reason NoNodeYet if the Machine has no nodeRef.
func (d *Declaration) reportIfFailed(result workload.Result) (ctrl.Result, error) {
	switch result.Outcome {
	case workload.Refused:
		d.setCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionFalse, v1alpha1.PatchFailedReason, result.Message)
	case workload.Unreachable:
		d.markUnreachable(result.Message)
	case workload.NotConnected: // The connection is untried or its Node cache is not current, so an earlier result stays.
		if !conditions.Has(d.Object, v1alpha1.NodeTaintedCondition) {
			d.markUnreachable(result.Message)
		}
	}
	return result.Requeue()
}

// markUnreachable reports that the workload cluster is unreachable. The last observed Node and taints stay
// in the status. A Machine without a Node keeps the reason
// NoNodeYet, because Cluster API cannot find a Node in an unreachable cluster.
func (d *Declaration) markUnreachable(message string) {
	if d.Machine != nil && !d.Machine.Status.NodeRef.IsDefined() {
		d.markNoNode(NoNodeMessage + ". " + message)
		d.Seen = false
		return
	}
	d.setCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionUnknown, v1alpha1.ClusterUnreachableReason, message)
}

func (d *Declaration) markInvalid() {
	d.setCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionFalse, v1alpha1.InvalidTaintsReason, d.Invalid.ToAggregate().Error())
}

// observeNode records the Node's reference, applied taints and ownership conflicts for the status. It does
// not set NodeTainted, so it can be used whether or not the planned taint changes were applied.
func (d *Declaration) observeNode(node *corev1.Node, plan taints.Plan) {
	d.NodeRef = nodeReference(node.Name, string(node.UID))
	d.Seen = true
	d.held = taints.IsHeld(node)
	d.heldForMachineTaints = d.awaitsMachineTaints(node)
	d.Cordoned = node.Spec.Unschedulable
	d.StartupTaint = workload.StartupTaint(node, d.Taints) // Another controller's taint. Declared taints do not count.

	d.Applied = recordedTaints(node)
	taints.SortAsDeclared(d.Applied, d.Taints)
	d.Applied = d.Applied[:min(len(d.Applied), taints.MaxTaints)] // The status holds no more.

	conflicts := d.lastingConflicts(plan)
	if len(conflicts) == 0 {
		d.setCondition(v1alpha1.TaintOwnershipConflictCondition, metav1.ConditionFalse, v1alpha1.NoConflictReason, "")
	} else {
		d.setCondition(v1alpha1.TaintOwnershipConflictCondition, metav1.ConditionTrue, v1alpha1.TaintOwnershipConflictReason, joinConflicts(conflicts))
	}
}

// lastingConflicts returns the conflicts to report. It omits those that end once Cluster API has propagated the Machine's taints.
func (d *Declaration) lastingConflicts(plan taints.Plan) []taints.Conflict {
	all := slices.Concat(plan.Conflicts, d.Clashes, d.contest.conflicts)
	return slices.DeleteFunc(all, func(c taints.Conflict) bool { return c.EndsWith(d.Copied) })
}

// recordedTaints returns the taints that the Node's applied-taints annotation lists, without invalid
// entries. Any user who can annotate the Node can add invalid entries, and the API server would reject a
// status that contains them.
func recordedTaints(node *corev1.Node) []v1alpha1.NodeTaint {
	record, _ := taints.DecodeRecord(node.Annotations[v1alpha1.AppliedTaintsAnnotation])
	return slices.DeleteFunc(record, func(taint v1alpha1.NodeTaint) bool {
		return len(taints.Validate([]v1alpha1.NodeTaint{taint}, nil)) > 0
	})
}

// reportNode updates the status, including NodeTainted, after the Node's taints were updated or the update
// was skipped.
func (d *Declaration) reportNode(node *corev1.Node, plan taints.Plan) {
	if !node.DeletionTimestamp.IsZero() {
		d.NoNode(fmt.Sprintf("Node %s is being deleted", node.Name))
		return
	}

	d.observeNode(node, plan)

	// A complete plan gives the Node every declared taint, but can still have a conflict about an undeclared one. The
	// plan knows neither the taints that are declared with two values, nor those that someone keeps removing.
	isUndisputed := len(d.Clashes) == 0 && len(d.contest.conflicts) == 0
	switch {
	case !util.IsNodeReady(node):
		d.setCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionFalse, v1alpha1.NodeNotReadyReason,
			fmt.Sprintf("Node %s is not Ready; the declared taints will be applied when it becomes Ready", node.Name))
	case plan.Complete() && isUndisputed:
		message := strings.Trim(d.AppliedMessage+". "+annotationProblem(node), ". ") // Either part can be empty.
		d.setCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionTrue, v1alpha1.TaintsAppliedReason, message)
	case len(d.lastingConflicts(plan)) == 0: // The plan's conflicts end once Cluster API has propagated the Machine's taints.
		d.setCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionUnknown, v1alpha1.TaintsNotObservedReason,
			fmt.Sprintf("Cluster API has not updated the taints of Node %s from the Machine's spec.taints yet", node.Name))
	default:
		message := joinConflicts(d.lastingConflicts(plan))
		if !plan.Complete() {
			message += fmt.Sprintf(". Change the declared taint, or remove the conflicting taint from Node %s or from the Machine's spec.taints", node.Name)
		}
		problem := annotationProblem(node)
		if problem != "" {
			message += ". " + problem
		}
		d.setCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionFalse, v1alpha1.TaintOwnershipConflictReason, message)
	}
}

// annotationProblem returns a message for users if the Node's applied-taints annotation cannot be parsed,
// and "" otherwise.
func annotationProblem(node *corev1.Node) string {
	_, err := taints.DecodeRecord(node.Annotations[v1alpha1.AppliedTaintsAnnotation])
	if err == nil {
		return ""
	}
	return fmt.Sprintf("The existing taints of Node %s are not managed because its ownership annotation is invalid. Fix the annotation, or the next taint change will replace it: %v", node.Name, err)
}

func nodeReference(name, uid string) *v1alpha1.NodeReference {
	return &v1alpha1.NodeReference{APIVersion: "v1", Kind: "Node", Name: name, UID: uid}
}

func joinConflicts(conflicts []taints.Conflict) string {
	texts := make([]string, 0, len(conflicts))
	for _, c := range conflicts {
		texts = append(texts, c.String())
	}
	return strings.Join(texts, "; ")
}

// EmitWarnings emits a Warning Event if a taint is in conflict, if the holdUntilTainted startup taint has
// been on the Node for too long, or if the Node registered without that taint. emit drops an Event if the
// condition's message has not changed.
func EmitWarnings[T status.Object](_, object T, emit status.EmitFunc) {
	if conditions.IsTrue(object, v1alpha1.TaintOwnershipConflictCondition) {
		emit(corev1.EventTypeWarning, v1alpha1.TaintConflictEvent, conditions.GetMessage(object, v1alpha1.TaintOwnershipConflictCondition))
	}
	held := conditions.Get(object, v1alpha1.NodeHeldCondition)
	if held != nil && held.Reason != v1alpha1.WaitingForTaintsReason {
		emit(corev1.EventTypeWarning, held.Reason, held.Message)
	}
}
