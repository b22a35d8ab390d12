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
	"cmp"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/sentences"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// HoldWarningAfter is how long a Node may have the pending taint before that is reported as a problem. A new Node needs
// some time to pull the images of its CNI and become Ready.
const HoldWarningAfter = 5 * time.Minute

// heldChange is the change of the condition NodeHeld. The zero value keeps the last condition.
type heldChange struct {
	set    *metav1.Condition
	remove bool
	// untilWarning is the time until the hold has lasted too long, or zero.
	untilWarning time.Duration
}

// nodeHeld returns the change of the condition NodeHeld. The first case that matches wins.
func nodeHeld(in decide.Input, o Outcome, r Report, now time.Time) heldChange {
	wasHeld := conditions.IsTrue(in.Object, v1alpha1.NodeHeldCondition)
	node := o.checkedNode()
	isHeld := node != nil && isKeptWaiting(node)
	isUnlinkedAndHeld := in.HoldUntilTainted && o.Last.Unlinked != nil && taints.IsHeldOnRequest(o.Last.Unlinked)

	switch {
	case isHeld || isUnlinkedAndHeld:
		return held(in, holdCause(in, o.Last, r), now)
	case o.Last.State == decide.Missing:
		return heldChange{remove: true}
	case wasHeld && !r.Seen: // A Node that could not be read is assumed to be unchanged.
		return held(in, holdCause(in, o.Last, r), now)
	default:
		return notHeld(in, o, r)
	}
}

// notHeld returns the change of the condition NodeHeld for a Node without the pending taint. The first case that matches wins.
func notHeld(in decide.Input, o Outcome, r Report) heldChange {
	last := conditions.Get(in.Object, v1alpha1.NodeHeldCondition)
	lastReason := conditions.GetReason(in.Object, v1alpha1.NodeHeldCondition)
	// A Node that the status already refers to may have joined before holdUntilTainted was set.
	missesHold := in.HoldUntilTainted && r.NeverHeld && !in.IsReported(o.First.Node)
	missedHoldEarlier := in.HoldUntilTainted && lastReason == v1alpha1.PendingTaintMissingReason
	lastMayApply := missedHoldEarlier || lastReason == v1alpha1.EarlyPodsRemainReason

	switch {
	case missesHold || (missedHoldEarlier && o.EarlyPods.IsKnown):
		missed := missedHold(in, o.First.Node)
		missed.Message = status.Message(sentences.Join(missed.Message, o.EarlyPods.Warning))
		return heldChange{set: missed}
	case o.EarlyPods.Warning != "":
		return heldChange{set: condition(v1alpha1.NodeHeldCondition, metav1.ConditionFalse, v1alpha1.EarlyPodsRemainReason, o.EarlyPods.Warning)}
	case o.EarlyPods.IsKnown || !lastMayApply:
		return heldChange{remove: true}
	case r.Seen: // The condition gets the current observedGeneration.
		return heldChange{set: last.DeepCopy()}
	default:
		return heldChange{}
	}
}

// isKeptWaiting reports whether the pending taint can be the reason why a Node is not usable. The automatic hold gives way
// to the Pods that a Node needs, so it is never the reason why a Node is not Ready.
func isKeptWaiting(node *corev1.Node) bool {
	return taints.IsHeldOnRequest(node) || (taints.IsHeld(node) && util.IsNodeReady(node))
}

// held reports that the pending taint keeps Pods off the Node. cause is empty if this reconcile has learned nothing new. The time
// is counted from the condition's lastTransitionTime, so a manager restart does not reset it.
func held(in decide.Input, cause string, now time.Time) heldChange {
	var last metav1.Condition
	remaining := HoldWarningAfter
	if conditions.IsTrue(in.Object, v1alpha1.NodeHeldCondition) {
		last = *conditions.Get(in.Object, v1alpha1.NodeHeldCondition)
		remaining -= now.Sub(last.LastTransitionTime.Time)
	}

	reason := v1alpha1.WaitingForTaintsReason
	summary := fmt.Sprintf("The taint %s keeps Pods off the Node", v1alpha1.PendingTaint)
	if remaining <= 0 {
		reason = v1alpha1.NodeHeldTooLongReason
		summary = fmt.Sprintf("The taint %s has kept Pods off the Node for more than %.0f minutes", v1alpha1.PendingTaint, HoldWarningAfter.Minutes())
	}

	message := sentences.Join(summary, cause)
	switch {
	case cause == "" && last.Reason == reason:
		message = last.Message
	case cause == "" && last.Message != "":
		message = sentences.Join(summary, "Last report: "+last.Message)
	}
	return heldChange{set: condition(v1alpha1.NodeHeldCondition, metav1.ConditionTrue, reason, message), untilWarning: max(remaining, 0)}
}

// holdCause explains why the pending taint has not been removed, or returns "" if the last report still applies. The first case
// that matches wins.
func holdCause(in decide.Input, d decide.Decision, r Report) string {
	tainted := cmp.Or(r.tainted, conditions.Get(in.Object, v1alpha1.NodeTaintedCondition), &metav1.Condition{})
	wasHeld := conditions.IsTrue(in.Object, v1alpha1.NodeHeldCondition)

	switch {
	case tainted.Reason == v1alpha1.NodeNotReadyReason:
		return tainted.Message + ". Check that the Pods that the Node needs to become Ready, such as those of the CNI, tolerate the pending taint"
	case tainted.Status != metav1.ConditionTrue: // NodeTainted already explains why a declared taint is missing.
		return tainted.Message
	case !r.Seen: // Only the Node shows what it waits for.
		return ""
	case in.WaitsForIdle(): // The other causes no longer matter.
		return decide.ShuttingDown
	case d.Hold.Cause != "":
		return d.Hold.Cause
	case d.State == decide.Due && wasHeld: // The write has failed, and the next one may end the hold.
		return ""
	default:
		return "Check that the Machine's spec.taints does not list the pending taint with propagation Always, which prevents its removal"
	}
}
