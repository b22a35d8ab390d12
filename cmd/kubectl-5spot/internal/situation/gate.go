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

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// Gate explains whether a NodeGate keeps Pods off a Node, and what it waits for. agents holds the gate's
// DaemonSets, and all holds every DaemonSet of the Cluster.
func Gate(g *v1alpha1.NodeGate, cluster string, node *corev1.Node, agents []gate.Agent, all []*appsv1.DaemonSet) Answer {
	tainted := gate.Key(g.Spec.Taint.Key).Tainted(node)
	a := Answer{Says: fmt.Sprintf("NodeGate %s does not keep Pods off Node %s of Cluster %s.", g.Name, node.Name, cluster)}
	if keyIsInUse(g, cluster) {
		a.addGateStatus(g, cluster, node.Name)
		return a
	}
	if tainted {
		a.Says = fmt.Sprintf("NodeGate %s keeps Pods off Node %s of Cluster %s with the taint %s.", g.Name, node.Name, cluster, g.Spec.Taint.Key)
	}

	policy, _ := gate.NodeGatePolicy(g) // The gate's Ready condition reports an invalid selector.
	awaited := slices.DeleteFunc(slices.Clone(agents), func(a gate.Agent) bool { return !policy.Key.WaitsFor(a, node) })
	switch exclusion := policy.Exclusion(node); {
	case exclusion != "":
		a.addReason("It does not apply, because " + exclusion + ".")
	case !policy.Applies(node, awaited):
		a.addReason("None of its DaemonSets runs on the Node.")
	default:
		a.addEvidence(policy, node, awaited, all)
	}

	if policy.Exclusion(node) == "" {
		for _, u := range policy.Key.FindUntolerated(agents, node) {
			a.addReason(withPeriod(u.String()))
		}
	}
	if taints.IsHeld(node) {
		a.addReason("The taint " + v1alpha1.PendingTaint + " keeps Pods off the Node, and no NodeGate removes it. " +
			"If it stays, see docs/troubleshooting.md#a-node-keeps-the-pending-taint.")
	}

	a.addGateStatus(g, cluster, node.Name)
	return a
}

// keyIsInUse reports whether another NodeGate or an AetherInstallation manages the gate's taint in a Cluster.
func keyIsInUse(g *v1alpha1.NodeGate, cluster string) bool {
	return slices.ContainsFunc(g.Status.Problems, func(p v1alpha1.NodeGateProblem) bool {
		return p.Cluster == cluster && p.Reason == v1alpha1.GateKeyInUseReason
	})
}

// addEvidence describes the Pods and Node conditions that a gate requires on one of its Nodes.
func (a *Answer) addEvidence(policy gate.Policy, node *corev1.Node, agents []gate.Agent, all []*appsv1.DaemonSet) {
	if len(agents) == 0 && !policy.ConditionsOnly {
		a.addReason(withPeriod(gate.UntargetedMessage))
	}

	for _, state := range agents {
		if _, message := state.Explain(); state.IsDown() {
			a.addReason(withPeriod(message))
		}
	}

	for _, required := range policy.Conditions {
		if !gate.HasCondition(node, required) {
			a.addReason(withPeriod(gate.ExplainCondition(node, required)))
		}
	}

	waitsForFirstStart := len(a.Because) > 0 && !policy.Key.WasReady(node)
	if blocked := policy.Key.ExplainBlocked(all, node); blocked != "" && waitsForFirstStart {
		a.addReason(withPeriod(blocked))
	}
	switch tainted := policy.Key.Tainted(node); {
	case len(a.Because) > 0 && tainted:
		a.addReason(describeDeadline(policy, node))
	case len(a.Because) > 0:
	case len(policy.Conditions) > 0 && tainted:
		a.addReason("The Node meets its requirements. The taint stays for minReadySeconds, and after a reboot until each condition " +
			"has a new heartbeat. If it stays longer, check that the manager is running.")
	case len(policy.Conditions) > 0:
		a.addReason("The Node meets its requirements.")
	case tainted:
		a.addReason("Its Pods are Ready. The taint stays for their minReadySeconds, and for up to 30 seconds after a reboot. " +
			"If it stays longer, check that the manager is running.")
	default:
		a.addReason("Its Pods are Ready.")
	}
}

func describeDeadline(policy gate.Policy, node *corev1.Node) string {
	switch {
	case gate.IsUnreachable(node):
		return "The Node is unreachable, so its deadline is paused."
	case policy.Timeout > 0:
		return fmt.Sprintf("The gate releases a Node that has waited for %s (spec.timeout).", policy.Timeout)
	default:
		return fmt.Sprintf("The gate releases the Node if no comparable Node is ready for %.0f minutes.", policy.Deadline().Minutes())
	}
}

// UnreadableGate explains a NodeGate from its status, because the workload cluster could not be read.
func UnreadableGate(g *v1alpha1.NodeGate, cluster, node string, problem error) Answer {
	a := Answer{Says: fmt.Sprintf("NodeGate %s applies to Cluster %s, in which Node %s could not be checked.", g.Name, cluster, node)}
	a.addReason(withPeriod(problem.Error()))
	a.addGateStatus(g, cluster, node)
	return a
}

// addGateStatus adds the problems that the controller reports for the Node or for its whole Cluster.
func (a *Answer) addGateStatus(g *v1alpha1.NodeGate, cluster, node string) {
	if g.Spec.DryRun {
		a.addReason("The NodeGate is a dry run, so it neither adds the taint nor removes one that others added.")
	}
	for _, p := range g.Status.Problems {
		isRepetition := strings.Contains(strings.Join(a.Because, " "), withPeriod(p.Message))
		if p.Cluster == cluster && (p.Node == "" || p.Node == node) && !isRepetition {
			a.addReason(fmt.Sprintf("The controller reports %s: %s", p.Reason, withPeriod(p.Message)))
		}
	}
}

// NodeGate explains the status of a NodeGate in all its Clusters.
func NodeGate(g *v1alpha1.NodeGate) Answer {
	st, ready := g.Status, conditions.Get(g, v1alpha1.ReadyCondition)
	summary := fmt.Sprintf("NodeGate %s applies to %s.", g.Name, status.Count(ptr.Deref(st.Clusters, 0), "Cluster"))
	a := explainReady(summary, ready, st.ObservedGeneration == g.Generation)
	if ready == nil {
		return a
	}

	a.addReason(fmt.Sprintf("Nodes: %d, of which %d are gated and %d are unprotected.",
		ptr.Deref(st.Nodes, 0), ptr.Deref(st.GatedNodes, 0), ptr.Deref(st.UnprotectedNodes, 0)))
	for _, p := range st.Problems {
		place := "Cluster " + p.Cluster
		if p.Node != "" {
			place = "Node " + p.Node + " of " + place
		}
		a.addReason(fmt.Sprintf("%s (%s): %s", place, p.Reason, withPeriod(p.Message)))
	}
	return a
}
