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

package report

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// nodeTainted returns the condition NodeTainted, or nil if the last one stays. The first case that matches wins.
func nodeTainted(in decide.Input, o Outcome) *metav1.Condition {
	d := o.Last
	conflicts := lastingConflicts(in, d)

	// A complete plan gives the Node every declared taint, but can still have a conflict about an undeclared one. The
	// plan knows neither the taints that are declared with two values, nor those that someone keeps removing.
	isUndisputed := len(in.Clashes) == 0 && len(d.Contest.Conflicts) == 0

	switch {
	case keepsUnlinkedNode(in, o):
		return nil
	case o.Result.Outcome == workload.Refused:
		return notTainted(v1alpha1.PatchFailedReason, o.Result.Message)
	case cannotJoin(in, o):
		return unknown(v1alpha1.NoNodeYetReason, decide.NoNodeMessage+". "+o.Result.Message)
	case isUnreachable(in, o):
		return unknown(v1alpha1.ClusterUnreachableReason, o.Result.Message)
	case d.Unlinked != nil: // [decide.ReportsUnlinkedNode] depends on the status False.
		return notTainted(v1alpha1.NoNodeYetReason, d.WhyMissing)
	case d.State == decide.Missing:
		return unknown(v1alpha1.NoNodeYetReason, d.WhyMissing)
	case d.State != decide.Settled: // The Node is unchecked, or lacks the changes of the plan.
		return nil
	case !util.IsNodeReady(d.Node):
		return notTainted(v1alpha1.NodeNotReadyReason, fmt.Sprintf("Node %s is not Ready; the declared taints will be applied when it becomes Ready", d.Node.Name))
	case d.Plan.Complete() && isUndisputed:
		message := strings.Trim(in.AppliedMessage+". "+annotationProblem(d.Node), ". ") // Either part can be empty.
		reason := v1alpha1.TaintsAppliedReason
		if in.HasStartupKey {
			reason = v1alpha1.StartupKeyDeclaredReason
		}
		return condition(v1alpha1.NodeTaintedCondition, metav1.ConditionTrue, reason, message)
	case len(conflicts) == 0: // The plan's conflicts end once Cluster API has propagated the Machine's taints.
		return unknown(v1alpha1.TaintsNotObservedReason, fmt.Sprintf("Cluster API has not updated the taints of Node %s from the Machine's spec.taints yet", d.Node.Name))
	default:
		return notTainted(v1alpha1.TaintOwnershipConflictReason, explainConflicts(d, conflicts))
	}
}

// keepsUnlinkedNode reports whether the status names a Node without a providerID, which this reconcile could not read.
// That Node can still have Pods. Any other status would make shutdownWhenIdle delete its host as one that has not joined.
func keepsUnlinkedNode(in decide.Input, o Outcome) bool {
	isUnread := o.Last.State == decide.NotTried || o.Last.State == decide.Unchecked
	return isUnread && lacksNodeRef(in) && decide.ReportsUnlinkedNode(in.Object)
}

// isUnreachable reports whether the status must report an unreachable cluster. While the manager is still connecting,
// an earlier result stays.
func isUnreachable(in decide.Input, o Outcome) bool {
	if o.Result.Outcome == workload.NotConnected {
		return !conditions.Has(in.Object, v1alpha1.NodeTaintedCondition)
	}
	return o.Result.Outcome == workload.Unreachable
}

// cannotJoin reports whether a Machine lacks a nodeRef, which Cluster API cannot set while the cluster is unreachable.
func cannotJoin(in decide.Input, o Outcome) bool {
	return lacksNodeRef(in) && isUnreachable(in, o)
}

func lacksNodeRef(in decide.Input) bool {
	return in.Machine != nil && !in.Machine.Status.NodeRef.IsDefined()
}

func explainConflicts(d decide.Decision, conflicts []taints.Conflict) string {
	message := joinConflicts(conflicts)
	if !d.Plan.Complete() {
		message += fmt.Sprintf(". Change the declared taint, or give the conflicting taint the declared value on Node %s or in the Machine's spec.taints", d.Node.Name)
	}

	problem := annotationProblem(d.Node)
	if problem != "" {
		message += ". " + problem
	}
	return message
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

// lastingConflicts returns the conflicts to report. It omits those that end once Cluster API has propagated the Machine's taints.
func lastingConflicts(in decide.Input, d decide.Decision) []taints.Conflict {
	all := slices.Concat(d.Plan.Conflicts, in.Clashes, d.Contest.Conflicts)
	return slices.DeleteFunc(all, func(c taints.Conflict) bool { return c.EndsWith(in.Copied) })
}

func ownershipConflict(conflicts []taints.Conflict) *metav1.Condition {
	if len(conflicts) == 0 {
		return condition(v1alpha1.TaintOwnershipConflictCondition, metav1.ConditionFalse, v1alpha1.NoConflictReason, "")
	}
	return condition(v1alpha1.TaintOwnershipConflictCondition, metav1.ConditionTrue, v1alpha1.TaintOwnershipConflictReason, joinConflicts(conflicts))
}

func joinConflicts(conflicts []taints.Conflict) string {
	texts := make([]string, 0, len(conflicts))
	for _, c := range conflicts {
		texts = append(texts, c.String())
	}
	return strings.Join(texts, "; ")
}

func notTainted(reason, message string) *metav1.Condition {
	return condition(v1alpha1.NodeTaintedCondition, metav1.ConditionFalse, reason, message)
}

func unknown(reason, message string) *metav1.Condition {
	return condition(v1alpha1.NodeTaintedCondition, metav1.ConditionUnknown, reason, message)
}

func condition(conditionType string, conditionStatus metav1.ConditionStatus, reason, message string) *metav1.Condition {
	return &metav1.Condition{Type: conditionType, Status: conditionStatus, Reason: reason, Message: status.Message(message)}
}
