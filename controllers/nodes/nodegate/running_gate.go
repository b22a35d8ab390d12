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

package nodegate

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// runningGate is the state of one NodeGate in one workload cluster.
type runningGate struct {
	// object is shared with the manager's cache and must not be modified.
	object *v1alpha1.NodeGate
	policy gate.Policy
	// paused is also true while spec.nodeSelector is invalid, so that a typo neither gates nor releases Nodes.
	paused bool

	// synced is true if all watches that the gate needs have synced. Until then, the gate decides nothing.
	synced       bool
	daemonSets   []requiredDaemonSet
	requirements gate.Names
	// clusterDaemonSets holds all DaemonSets of the cluster. The gates share it.
	clusterDaemonSets []*appsv1.DaemonSet
	// notFound has a message for each entry of spec.daemonSets that matches no DaemonSet.
	notFound []string
	// notTolerated explains why the gate must not taint any Node, or is empty.
	notTolerated string

	store gate.Store
	// writes has an entry for each Node whose taint the gate has changed.
	writes map[types.UID]nodeWrites
	// blocked is the result of the last search for Pods that the taint blocks.
	blocked blockedPods
}

// requiredDaemonSet is a DaemonSet that matches an entry of spec.daemonSets.
type requiredDaemonSet struct {
	*appsv1.DaemonSet
	csiDriver string
	minReady  time.Duration
}

// nodeWrites records a gate's recent changes to one Node.
type nodeWrites struct {
	// simulatedAt is when a dry run would have added the taint. It is zero if the Node would not have the taint.
	simulatedAt time.Time
	// removals counts how often the gate removed the taint without having added it in between.
	removals  int
	removedAt time.Time
	// problem and message are set if the last change failed or is being delayed.
	problem, message string
}

// configure applies a NodeGate's settings for a Cluster, and observes the Cluster's Nodes with them.
func (g *runningGate) configure(s selection, cluster *clusterv1.Cluster, nodes map[string]*corev1.Node, now time.Time) {
	if g.object != nil && g.object.Spec.DryRun != s.Spec.DryRun {
		clear(g.writes)
		for _, node := range nodes {
			g.store.Update(node, (*gate.NodeState).ForgetTaint)
		}
	}

	policy, invalid := gate.NodeGatePolicy(s.NodeGate)
	policy.Since = s.listed[cluster.Name]
	g.object = s.NodeGate
	g.policy = policy
	g.paused = isPaused(cluster, s) || invalid != nil
	for _, node := range nodes {
		g.observe(node, now)
	}
}

// runs reports whether the gate has synced, and uses the current spec of a NodeGate. g may be nil.
func (g *runningGate) runs(s selection) bool {
	return g != nil && g.synced && g.object.UID == s.UID && g.object.Generation == s.Generation
}

// withDryRunApplied returns the Node unchanged unless the gate is a dry run. In a dry run, it returns a copy that has
// the taint only if the gate would have added it.
func (g *runningGate) withDryRunApplied(node *corev1.Node) *corev1.Node {
	if !g.object.Spec.DryRun {
		return node
	}
	simulated := *node
	simulated.Spec.Taints = slices.Clone(node.Spec.Taints)
	g.policy.Key.RemoveTaint(&simulated)
	if at := g.writes[node.UID].simulatedAt; !at.IsZero() {
		g.policy.Key.AddTaint(at)(&simulated)
	}
	return &simulated
}

func (g *runningGate) observe(node *corev1.Node, now time.Time) {
	g.store.Observe(g.policy.Key, g.withDryRunApplied(node), now)
}

// matchDaemonSets finds the gate's DaemonSets among all DaemonSets of the cluster.
func (g *runningGate) matchDaemonSets(all []*appsv1.DaemonSet) {
	g.daemonSets = nil
	g.notFound = nil
	g.clusterDaemonSets = all
	required := lists.Map(g.policy.Conditions, func(c v1alpha1.NodeGateCondition) string { return c.Type + "=" + string(c.Status) })

	for i, entry := range g.object.Spec.DaemonSets {
		before := len(g.daemonSets)
		for _, ds := range all {
			if gate.MatchesDaemonSet(entry, ds) {
				g.daemonSets = append(g.daemonSets, requiredDaemonSet{ds, entry.CSIDriver, time.Duration(max(entry.MinReadySeconds, ds.Spec.MinReadySeconds)) * time.Second})
				required = append(required, ds.Namespace+"/"+ds.Name)
			}
		}
		if len(g.daemonSets) == before {
			g.notFound = append(g.notFound, notFoundMessage(i, entry, all))
		}
	}
	g.requirements = gate.NewNames(required...)
}
