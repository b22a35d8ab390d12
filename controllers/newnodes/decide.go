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

package newnodes

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/cluster-api/util"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

const (
	// newNodeAge is how long a Node counts as new. An older Node that is not Ready may have run Pods before.
	newNodeAge = 5 * time.Minute
	// maxReadyHold is how long a Ready Node waits for its taints. They never come to a Node that gets no provider ID, or
	// whose schedule is paused. The time starts when this manager first sees the Node Ready, so that an outage does not use it up.
	maxReadyHold = time.Minute
)

// situation holds what the controller knows about one Node.
type situation struct {
	node *corev1.Node
	now  time.Time
	// awaitsDeclared is true if the Node has yet to get its declared taints. The controller that adds them ends the hold.
	awaitsDeclared bool
	// awaitsAether is true if the Cluster has Aether, whose taint may have to replace the hold.
	awaitsAether bool
	// awaitsGates is true if a NodeGate has yet to taint a held Node, as after a restart of the manager.
	awaitsGates bool
	// mayHold is true if the taints were declared before the Node joined, and nothing is paused.
	mayHold bool
	// readySince is when this manager first saw the Node Ready, or zero.
	readySince time.Time
	// needed names a Pod or DaemonSet that the Node needs, and that the hold or a gate keeps out.
	needed string
}

// step is a change to a Node.
type step int

const (
	// stay changes nothing.
	stay step = iota
	// hold adds the automatic hold, and ends an opening.
	hold
	// open removes the automatic hold, and makes the NodeGates remove their taints.
	open
	// release removes the automatic hold, and ends an opening.
	release
)

// decide returns the next step for a Node. The first case that matches wins.
func decide(s situation) step {
	isHeld := taints.IsHeldAutomatically(s.node)
	switch {
	case isHeld && s.hasEnded():
		return release
	case s.needed != "":
		return open
	case isHeld:
		return stay
	case s.wantsHold():
		return hold
	case gate.IsOpen(s.node):
		return release
	default:
		return stay
	}
}

// hasEnded reports whether a hold has no further purpose, or has lasted too long.
func (s situation) hasEnded() bool {
	switch {
	case s.isOverdue():
		return true
	case s.awaitsDeclared:
		return false
	case isStarting(s.node) || !util.IsNodeReady(s.node):
		return !s.awaitsAether
	default:
		return !s.awaitsGates
	}
}

func (s situation) isOverdue() bool {
	return !s.readySince.IsZero() && s.now.Sub(s.readySince) >= maxReadyHold
}

// wantsHold reports whether a Node without the pending taint should get it, unless it has to be open.
func (s situation) wantsHold() bool {
	isStillNew := isNew(s.node, s.now) || gate.IsOpen(s.node)
	hasRunNoPods := isStillNew && isStarting(s.node) && !mayHaveAcceptedPods(s.node)
	return s.mayHold && hasRunNoPods && !taints.IsHeld(s.node) && !s.isOverdue()
}

// mayHaveAcceptedPods reports whether a starting Node has been Ready before. The kubelet sets all its conditions when it
// registers, so a later change of Ready alone shows that.
func mayHaveAcceptedPods(node *corev1.Node) bool {
	changedAt := map[corev1.NodeConditionType]time.Time{}
	for _, c := range node.Status.Conditions {
		changedAt[c.Type] = c.LastTransitionTime.Time
	}

	registered, isKnown := changedAt[corev1.NodeMemoryPressure]
	wasReady := isKnown && changedAt[corev1.NodeReady].Sub(registered) > time.Second
	return wasReady && !taints.HasCloudTaint(node)
}

func isNew(node *corev1.Node, now time.Time) bool {
	return now.Sub(node.CreationTimestamp.Time) < newNodeAge
}

// isStarting reports whether Kubernetes keeps Pods off a Node whose kubelet runs: it lacks its CNI, or waits for the cloud
// controller manager.
func isStarting(node *corev1.Node) bool {
	switch workload.Readiness(node) {
	case corev1.ConditionUnknown:
		return false
	case corev1.ConditionTrue:
		return taints.HasCloudTaint(node)
	default:
		return true
	}
}

// mayNeedStep is a cheap check that is false for almost all running Nodes.
func mayNeedStep(node *corev1.Node, now time.Time) bool {
	switch {
	case taints.IsHeldAutomatically(node) || gate.IsOpen(node):
		return true
	case isGated(node):
		return isStarting(node) || isNew(node, now)
	default:
		return isNew(node, now) && (isStarting(node) || gate.Aether.TaintedByGate(node))
	}
}

// mayGetHold reports whether a starting Node has neither the automatic hold nor its declared taints.
func mayGetHold(node *corev1.Node) bool {
	return !taints.IsHeldAutomatically(node) && !taints.WasApplied(node)
}

// isGated reports whether a NodeGate has tainted the Node.
func isGated(node *corev1.Node) bool {
	return slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return gate.IsTaintOfNodeGate(node, t) })
}
