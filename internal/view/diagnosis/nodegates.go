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

	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// checkGate reads the verdict on each Cluster, so that the problem of one neither hides nor spreads to another.
func (e *examiner) checkGate(g *v1alpha1.NodeGate) {
	whole := SubjectOf(g, "")
	elsewhere := e.judge(whole, g, g.Status.ObservedGeneration, time.Time{}, nil)
	overall := *elsewhere
	var found []Problem
	for _, entry := range gateEntries(g) {
		who := SubjectOf(g, entry.Name)
		v := e.verdict(who)
		v.Published = overall.Published && entry.Verdict.Severity != ""
		if v.Published {
			v.Finding = health.FindingOf(entry.Verdict)
		} else {
			v.Finding = health.JudgeGateIn(g, entry, e.Now)
		}
		if v.Reason == overall.Reason {
			v.Message = cmp.Or(v.Message, overall.Message)
		}
		if v.Health > health.OK && v.Health >= overall.Health { // This Cluster explains the verdict on the whole gate.
			elsewhere.Finding = health.JudgeGateIn(g, v1alpha1.NodeGateClusterStatus{}, e.Now)
			elsewhere.allowFor(overall.lagging)
		}
		if v.Published && e.PausedBy(who, g) == nil {
			v.allowFor(e.findingOf(e.findGateLag(g, entry)))
		}
		v.allowFor(overall.lagging)
		found = append(found, e.problemsOfGate(g, who, entry)...)
	}

	if conditions.GetReason(g, v1alpha1.ReadyCondition) == v1alpha1.InvalidSelectorReason {
		found = []Problem{{whole, nodeGateNotReady, v1alpha1.InvalidSelectorReason}}
	}
	e.report(whole, g, g.Status.ObservedGeneration, found)
}

func (e *examiner) problemsOfGate(g *v1alpha1.NodeGate, who Subject, entry v1alpha1.NodeGateClusterStatus) (found []Problem) {
	pausedBy := e.PausedBy(who, g)
	if pausedBy != nil && *pausedBy != who { // The gate's own pause is noted once for all Clusters.
		e.notePause(pausedBy)
	}

	for _, p := range health.GateProblems(g, entry) {
		// Nodes that stay gated have their own metric and alert.
		isGated := p.Reason == v1alpha1.GateNodeGatedReason || p.Reason == v1alpha1.GateAllNodesGatedReason
		routine := isGated || health.RuleOf(p.Reason).Health == health.Warning
		switch {
		case pausedBy != nil && health.KeepsNodeWaiting(g, p):
			e.blamePause(who, *pausedBy, health.OfPause(pause.Cause(e.Cluster(who.ClusterKey()), who.Kind, g), pause.KeepsNodeGated))
		case pausedBy == nil && !routine && !conditions.IsTrue(g, v1alpha1.ReadyCondition):
			found = append(found, Problem{who, nodeGateNotReady, p.Reason})
		}
	}
	return found
}

// gateEntries returns status.clusterStatuses, and an empty entry for each other Cluster that has a listed problem.
func gateEntries(g *v1alpha1.NodeGate) []v1alpha1.NodeGateClusterStatus {
	entries := slices.Clip(g.Status.ClusterStatuses)
	for _, p := range g.Status.Problems {
		if !slices.ContainsFunc(entries, func(entry v1alpha1.NodeGateClusterStatus) bool { return entry.Name == p.Cluster }) {
			entries = append(entries, v1alpha1.NodeGateClusterStatus{Name: p.Cluster})
		}
	}
	return entries
}
