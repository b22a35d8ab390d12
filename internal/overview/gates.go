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

package overview

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// maxGateProblems is the length at which status.problems of a NodeGate is cut off.
const maxGateProblems = 20

// addGate adds one item for each Cluster of a NodeGate, or a single one if it has none.
func (b *builder) addGate(g *v1alpha1.NodeGate) {
	overall := reported{conditions: g.Status.Conditions, generation: g.Generation, observedGeneration: g.Status.ObservedGeneration}.judge(b.Now)
	var clusters []string
	for key, cluster := range b.clusters {
		if gate.AffectsCluster(g, cluster) {
			clusters = append(clusters, key.Name)
		}
	}
	located := slices.ContainsFunc(g.Status.Problems, func(p v1alpha1.NodeGateProblem) bool {
		return p.Reason == overall.Reason && slices.Contains(clusters, p.Cluster)
	})
	if len(clusters) == 0 {
		clusters = []string{""}
	}
	for _, cluster := range clusters {
		item := newItem("NodeGate", g, cluster)
		if item.Finding = overall; located && len(g.Status.Problems) < maxGateProblems {
			item.Finding = Finding{Health: OK, Reason: v1alpha1.GateActiveReason}
		}
		for _, p := range g.Status.Problems {
			if p.Cluster == cluster {
				item.raise(judgeGateProblem(p, overall, g.Spec.DryRun))
			}
		}
		b.add(item, g.Labels)
	}
}

// judgeGateProblem rates a gated Node as a Warning from the start, because the status does not report how long it has waited.
func judgeGateProblem(p v1alpha1.NodeGateProblem, overall Finding, dryRun bool) Finding {
	f := Finding{Warning, p.Reason, p.Message}
	if p.Node != "" {
		f.Message = "Node " + p.Node + ": " + p.Message
	}
	switch {
	case p.Reason == overall.Reason:
		f.Health = overall.Health
	case p.Reason == v1alpha1.GateNodeGatedReason && dryRun, slices.Contains(transitionalReasons, p.Reason):
		f.Health = Progressing
	case !slices.Contains([]string{v1alpha1.GateNodeGatedReason, v1alpha1.GateNeverReadyReason, v1alpha1.GateTaintKeptReason, v1alpha1.GatePausedReason}, p.Reason):
		f.Health = Problem
	}
	return f
}

func (b *builder) addAether() {
	add := func(kind string, o client.Object, cluster string, all []metav1.Condition, observed int64) {
		item := newItem(kind, o, cluster)
		item.Finding = reported{conditions: all, generation: o.GetGeneration(), observedGeneration: observed}.judge(b.Now)
		b.add(item, o.GetLabels())
	}
	for _, o := range b.addons.Items {
		add("AetherAddon", &o, "", o.Status.Conditions, o.Status.ObservedGeneration)
	}
	for _, o := range b.installations.Items {
		add("AetherInstallation", &o, o.Spec.ClusterName, o.Status.Conditions, o.Status.ObservedGeneration)
	}
}
