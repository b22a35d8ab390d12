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

package diagnosis

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
)

// maxGateProblems is the length at which status.problems of a NodeGate is cut off.
const maxGateProblems = 20

// checkGate judges each Cluster separately, so that the outage of one does not hide a problem in another.
func (e *examiner) checkGate(g *v1alpha1.NodeGate) {
	whole := SubjectOf(g, "")
	elsewhere := e.judge(whole, g, g.Status.ObservedGeneration, time.Time{}, nil)
	overall := elsewhere.Finding
	located := slices.ContainsFunc(g.Status.Problems, func(p v1alpha1.NodeGateProblem) bool { return p.Reason == overall.Reason })
	if located && len(g.Status.Problems) < maxGateProblems {
		elsewhere.Finding = health.OK.Because(v1alpha1.GateActiveReason, "")
	}
	var found []Problem
	for _, p := range g.Status.Problems {
		who := SubjectOf(g, p.Cluster)
		f := e.judgeGateProblem(p, overall)
		pause := e.PausedBy(who, g)
		waits := p.Reason == v1alpha1.GateNodeGatedReason && !g.Spec.DryRun || p.Reason == v1alpha1.GateRemovingTaintReason
		// Nodes that stay gated have their own metric and alert.
		routine := p.Reason == v1alpha1.GateNodeGatedReason || p.Reason == v1alpha1.GateAllNodesGatedReason || f.Health == health.Warning
		switch {
		case pause != nil && waits:
			e.blamePause(who, *pause)
		case pause == nil && !routine && !conditions.IsTrue(g, v1alpha1.ReadyCondition):
			found = append(found, Problem{who, nodeGateNotReady, p.Reason})
		}
		e.verdict(who).Raise(elsewhere.Finding)
		e.verdict(who).Raise(f)
	}
	if conditions.GetReason(g, v1alpha1.ReadyCondition) == v1alpha1.InvalidSelectorReason {
		found = []Problem{{whole, nodeGateNotReady, v1alpha1.InvalidSelectorReason}}
	}
	e.report(whole, g, g.Status.ObservedGeneration, found)
}

func (e *examiner) judgeGateProblem(p v1alpha1.NodeGateProblem, overall health.Finding) health.Finding {
	if p.Node != "" {
		p.Message = "Node " + p.Node + ": " + p.Message
	}
	if p.Reason == overall.Reason {
		return overall.Health.Because(p.Reason, p.Message)
	}
	since := cmp.Or(p.Since, metav1.NewTime(e.Now))
	return health.JudgeReady(metav1.Condition{Status: metav1.ConditionFalse, Reason: p.Reason, Message: p.Message, LastTransitionTime: since}, nil, e.Now)
}
