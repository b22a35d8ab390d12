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
	"sigs.k8s.io/cluster-api/controllers/noderefutil"
	"sigs.k8s.io/cluster-api/util"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

const (
	// newNodeAge is how long a Node counts as new. An older Node that is not Ready may have run Pods before.
	newNodeAge = 5 * time.Minute
	// maxReadyHold is how long a Node that could accept Pods waits for its taints. They never come to a Node that gets no
	// provider ID, or whose schedule is paused.
	maxReadyHold = time.Minute
)

// situation holds what the controller knows about one Node.
type situation struct {
	node *corev1.Node
	now  time.Time
	// awaitsDeclared is true if the Node has yet to get its declared taints. The controller that adds them ends the hold.
	awaitsDeclared bool
	// aetherGivesWay is true if the Node waits for Aether's agent, and an opening keeps Aether's taint off it. A taint from
	// the registration stays.
	aetherGivesWay bool
	// awaitsGates is true if a NodeGate has yet to taint a held Node, as after a restart of the manager.
	awaitsGates bool
	// mayHold is true if the taints were declared before the Node joined, and nothing is paused.
	mayHold bool
	// milestones holds the times at which this manager first saw the steps of the Node's start.
	milestones
	// needed names a Pod or DaemonSet that the Node needs, and that the hold, Aether or a gate keeps out.
	needed string
}

// step is a change to a Node.
type step int

const (
	// stay changes nothing.
	stay step = iota
	// hold adds the automatic hold, and ends an opening.
	hold
	// open removes the automatic hold and Aether's taint, and makes the NodeGates remove their taints.
	open
	// release removes the automatic hold, ends an opening, and adds Aether's taint if the Node needs it.
	release
)

// decide returns the next step for a Node whose hold has not ended. The first case that matches wins.
func decide(s situation) step {
	switch {
	case s.needed != "":
		return open
	case taints.IsHeldAutomatically(s.node):
		return stay
	case s.wantsHold():
		return hold
	case gate.IsOpen(s.node):
		return release
	default:
		return stay
	}
}

// decideWithoutReads is like [decide] if DaemonSets or Pods cannot be read. The Node then gets no taint, and loses a hold
// that could block its start: at once if the kubeconfig forbids these reads, and otherwise a while after it is Ready.
func decideWithoutReads(s situation, isForbidden bool) step {
	mayBeBlocked := (isForbidden && !util.IsNodeReady(s.node)) || s.hasPassed(s.ready, maxReadyHold)
	if mayBeBlocked && taints.IsHeldAutomatically(s.node) {
		return release
	}
	return stay
}

// hasEnded reports whether a hold has no further purpose, or has lasted too long.
func (s situation) hasEnded() bool {
	return s.isOverdue() || (!s.awaitsDeclared && !s.awaitsGates)
}

// isOverdue is false while the cloud's taint keeps Pods off the Node, because a release would gain nothing.
func (s situation) isOverdue() bool { return s.hasPassed(s.initialized, maxReadyHold) }

func (s situation) hasPassed(since time.Time, d time.Duration) bool {
	return !since.IsZero() && s.now.Sub(since) >= d
}

// wantsHold reports whether a Node without the pending taint should get it, unless it has to be open.
func (s situation) wantsHold() bool {
	return s.mayHold && s.awaitsFirstPods() && !taints.IsHeld(s.node) && !s.isOverdue()
}

// awaitsFirstPods reports whether Kubernetes has kept ordinary Pods off the Node since it registered.
func (s situation) awaitsFirstPods() bool {
	isStillNew := isNew(s.node, s.now) || gate.IsOpen(s.node)
	return isStillNew && isStarting(s.node) && !mayHaveAcceptedPods(s.node)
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

// isRecent reports whether a Node is new, open, or has just become Ready. The Pod of an agent may be created only then.
func isRecent(node *corev1.Node, now time.Time) bool {
	becameReady := util.IsNodeReady(node) && now.Sub(noderefutil.GetReadyCondition(&node.Status).LastTransitionTime.Time) < newNodeAge
	return isNew(node, now) || gate.IsOpen(node) || becameReady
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
	case isGated(node) || gate.Aether.TaintedByGate(node):
		return isStarting(node) || isRecent(node, now)
	default:
		return isNew(node, now) && isStarting(node)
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
