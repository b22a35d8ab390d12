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

package health

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

const unlistedProblem = "status.problems has no room for the details. Fix the listed problems first, or run `kubectl 5spot explain` for a Node"

// GateProblems returns the problems of a NodeGate in one Cluster. The entry of the Cluster supplies those that the
// bounded list in the status omits.
func GateProblems(g *v1alpha1.NodeGate, entry v1alpha1.NodeGateClusterStatus) []v1alpha1.NodeGateProblem {
	all := lists.Filter(g.Status.Problems, func(p v1alpha1.NodeGateProblem) bool { return p.Cluster == entry.Name })
	addIfOmitted := func(reason string, since metav1.Time) {
		if !slices.ContainsFunc(all, func(p v1alpha1.NodeGateProblem) bool { return p.Reason == reason }) {
			all = append(all, v1alpha1.NodeGateProblem{Cluster: entry.Name, Reason: reason, Since: since, Message: unlistedProblem})
		}
	}

	if entry.Reason != "" && entry.Reason != v1alpha1.GateNodeGatedReason {
		addIfOmitted(entry.Reason, metav1.Time{})
	}
	if entry.Reason == v1alpha1.GateNodeGatedReason || !entry.Since.IsZero() {
		addIfOmitted(v1alpha1.GateNodeGatedReason, entry.Since)
	}
	return all
}

// KeepsNodeWaiting reports whether a Node keeps the gate's taint for as long as the gate is paused.
func KeepsNodeWaiting(g *v1alpha1.NodeGate, p v1alpha1.NodeGateProblem) bool {
	isGated := p.Reason == v1alpha1.GateNodeGatedReason && !g.Spec.DryRun
	return isGated || p.Reason == v1alpha1.GateRemovingTaintReason
}

// JudgeGateIn returns the most important finding about a NodeGate in one Cluster.
func JudgeGateIn(g *v1alpha1.NodeGate, entry v1alpha1.NodeGateClusterStatus, now time.Time) Finding {
	ready := readyOf(g)
	f := Of(v1alpha1.GateActiveReason, "")
	switch {
	case ready.Reason == v1alpha1.InvalidSelectorReason:
		return JudgeReady(ready, nil, now)
	case g.Spec.DryRun:
		f = Of(v1alpha1.GateDryRunReason, "")
	}

	f.Raise(JudgeFaults(g.Status.Conditions))
	isPaused := conditions.IsTrue(g, v1alpha1.PausedCondition)
	nodeWaits := false
	for _, p := range GateProblems(g, entry) {
		f.Raise(judgeGateProblem(p, ready, now))
		isPaused = isPaused || p.Reason == v1alpha1.GatePausedReason
		nodeWaits = nodeWaits || KeepsNodeWaiting(g, p)
	}

	if isPaused && nodeWaits {
		return OfPause("The NodeGate or its Cluster is paused", pause.KeepsNodeGated)
	}
	return f
}

func judgeGateProblem(p v1alpha1.NodeGateProblem, ready metav1.Condition, now time.Time) Finding {
	c := metav1.Condition{Status: metav1.ConditionFalse, Reason: p.Reason, Message: p.Message, LastTransitionTime: cmp.Or(p.Since, metav1.NewTime(now))}
	if p.Node != "" {
		c.Message = "Node " + p.Node + ": " + p.Message
	}
	if p.Reason == ready.Reason {
		c.LastTransitionTime = ready.LastTransitionTime
	}
	return JudgeReady(c, nil, now)
}
