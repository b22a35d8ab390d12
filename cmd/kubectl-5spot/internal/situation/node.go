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

package situation

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/feature"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// Node explains why a Machine's Node does or does not have its declared taints. It also reports whether
// the Node still has the pending taint, which keeps Pods off a new Node until the declared taints
// are applied.
func Node(s Situation) Answer {
	a := explainNodeTaints(s)
	held := s.Node != nil && taints.IsHeld(s.Node)
	if held && !taints.IsHeldAutomatically(s.Node) && s.pauseFreezesTaints() {
		a.addReason("The Node keeps the pending taint, which blocks new Pods, while reconciliation is paused.")
	}

	// The condition NodeHeld=True is stale if the Node no longer has the pending taint. That happens,
	// for example, if a user removes the taint while reconciliation is paused.
	released := s.Node != nil && !held
	if c := conditions.Get(s.conditionSource(), v1alpha1.NodeHeldCondition); c != nil && (c.Status != metav1.ConditionTrue || !released) {
		a.addReason(describeCondition(c))
	}
	return a
}

// explainNodeTaints describes each taint of the Node, or why the Node is not available.
func explainNodeTaints(s Situation) Answer {
	tainted := conditions.Get(s.conditionSource(), v1alpha1.NodeTaintedCondition)
	switch {
	case s.NodeName() == "":
		a := Answer{Says: "There is no Node."}
		if s.mayHaveUnlinkedNode() {
			a.Says = "No Node is linked to the Machine."
		}
		switch {
		case tainted == nil || tainted.Reason != v1alpha1.NoNodeYetReason:
		case s.Machine == nil && tainted.Message == decide.NoNodeMessage:
			a.addReason("There is no Machine.")
		default:
			a.addReason(withPeriod(tainted.Message))
		}
		return a
	case s.Node == nil:
		a := Answer{Says: fmt.Sprintf("Node %s no longer exists.", s.NodeName())}
		if s.NodeProblem != nil {
			a = Answer{Says: fmt.Sprintf("Node %s could not be read.", s.NodeName())}
			a.addReason(withPeriod(s.NodeProblem.Error()))
		}
		if s.isShuttingDown() {
			a.addReason("The Machine is shutting down.")
		}
		if tainted != nil {
			a.addReason(describeCondition(tainted))
		}
		return a
	}

	declared := s.Declared()
	a := Answer{Says: taintSummary(s.Node, declared)}
	if !util.IsNodeReady(s.Node) {
		a.addReason("The Node is not Ready. Its taints are not changed until it becomes Ready.")
	}
	if s.taintsAreFrozen() {
		a.addReason("The Machine is shutting down, so the declared taints are no longer updated.")
	}

	switch {
	case s.isVariableUnprocessed(tainted, declared):
		a.addReason(featureGateHint(variables.NodeTaints, feature.TopologyTaints))
	case tainted != nil && tainted.Status == metav1.ConditionUnknown: // The plugin could read the Node, but the controller may be unable to.
		a.addReason(describeCondition(tainted))
	case tainted != nil && (tainted.Reason == v1alpha1.PatchFailedReason || tainted.Reason == v1alpha1.InvalidTaintsReason):
		a.addReason(withPeriod(tainted.Message))
	}

	for _, taint := range describeTaints(s.Node, declared, s.pauseFreezesTaints() || s.taintsAreFrozen()) {
		a.addReason(taint.Text)
	}

	for _, taint := range unrelatedTaints(s.Node, declared.Taints) {
		a.addReason(fmt.Sprintf("%s is also present: %s.", taints.Format(taint.NodeTaint), describeOwner(s.Node, taint, declared.copied)))
	}
	return a
}

// mayHaveUnlinkedNode reports whether there is a Machine, whose host can have joined without a providerID. It also reads the
// status of the ScheduledMachine, because the user may not be allowed to read the Machine.
func (s Situation) mayHaveUnlinkedNode() bool {
	return s.Machine != nil || decide.ReportsUnlinkedNode(s.ScheduledMachine)
}

// isVariableUnprocessed reports whether the NodeTainted condition, which may be nil, ignores the nodeTaints variable.
func (s Situation) isVariableUnprocessed(tainted *metav1.Condition, declared Declaration) bool {
	if tainted == nil {
		return s.Pool != nil && len(s.Pool.Taints) > 0
	}
	lacksInherited := slices.ContainsFunc(taints.For(s.Node, declared.Taints).Added, func(taint v1alpha1.NodeTaint) bool {
		return declared.inherits(taint) && slices.Contains(declared.from.Taints, taint)
	})
	return tainted.Status == metav1.ConditionTrue && lacksInherited
}

// pauseFreezesTaints reports whether there is a pause other than that of `kubectl 5spot pause`.
func (s Situation) pauseFreezesTaints() bool {
	if s.ScheduledMachine != nil && pause.Of(s.ScheduledMachine) != nil {
		return conditions.IsTrue(s.Machine, clusterv1.PausedCondition) // It also covers the Cluster.
	}
	return conditions.IsTrue(s.conditionSource(), v1alpha1.PausedCondition)
}

// taintsAreFrozen reports whether the controller has stopped updating the declared taints because the
// Machine is shutting down. During the grace period, the controller still applies them once if it has
// never done so, or if the Node still has the pending taint.
func (s Situation) taintsAreFrozen() bool {
	if !s.isShuttingDown() {
		return false
	}
	if s.isInPool() || !s.Machine.DeletionTimestamp.IsZero() || !s.ScheduledMachine.DeletionTimestamp.IsZero() {
		return true
	}
	return !taints.IsHeld(s.Node) && (taints.WasApplied(s.Node) || conditions.IsTrue(s.ScheduledMachine, v1alpha1.NodeTaintedCondition))
}

func describeCondition(c *metav1.Condition) string {
	return strings.TrimSpace(fmt.Sprintf("The controller reports %s=%s (%s). %s", c.Type, c.Status, c.Reason, withPeriod(c.Message)))
}

func taintSummary(node *corev1.Node, declared Declaration) string {
	if len(declared.Taints) == 0 {
		return fmt.Sprintf("Node %s has no declared taints.", node.Name)
	}
	plan := taints.For(node, declared.Taints)
	return fmt.Sprintf("Node %s has %d of %d declared taints.", node.Name, len(plan.Unchanged)+len(plan.Satisfied), len(declared.Taints))
}

func describeOwner(node *corev1.Node, taint taints.Owned, copied []v1alpha1.NodeTaint) string {
	if taint.Key == corev1.TaintNodeUnschedulable && shutdown.HasOwnCordon(node) {
		return "the manager has cordoned the Node for its shutdown, and restores that cordon if it is removed"
	}
	if taint.Key == corev1.TaintNodeUnschedulable {
		return "the Node is cordoned. Unless it is being drained or is under maintenance, run `kubectl uncordon` in the workload cluster"
	}
	if taint.Owner == taints.Admin && slices.Contains(copied, taint.NodeTaint) {
		return "Cluster API added it once, from the Machine template of the pool"
	}
	if taint.Owner != taints.Aether && taint.Key != corev1.TaintNodeNotReady && taints.IsStartupKey(taint.Key) {
		return "it looks like a startup taint, which a NodeGate or an agent removes when the agent is ready"
	}
	return ownerDescriptions[taint.Owner]
}

var ownerDescriptions = map[taints.Owner]string{
	taints.Admin:      "another user or controller set it, and 5-Spot never changes it",
	taints.ClusterAPI: "Cluster API manages it",
	taints.Aether:     "Aether uses it to keep new Pods off the Node until the Aether agent there is Ready",
	taints.System:     "Kubernetes sets and removes it",
}

// unrelatedTaints returns the taints on the Node that are neither declared nor owned by this provider.
func unrelatedTaints(node *corev1.Node, declared []v1alpha1.NodeTaint) []taints.Owned {
	return slices.DeleteFunc(taints.Owners(node), func(t taints.Owned) bool {
		return t.Owner == taints.Ours || taints.Index(declared, t.NodeTaint) >= 0
	})
}
