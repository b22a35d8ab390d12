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

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// runningGate is the state of one NodeGate in one workload cluster.
type runningGate struct {
	// object is shared with the manager's cache and must not be modified.
	object *v1alpha1.NodeGate
	policy gate.Policy
	paused bool

	// synced is true if all watches that the gate needs have synced. Until then, the gate decides nothing.
	synced     bool
	daemonSets []requiredDaemonSet
	// notFound has a message for each entry of spec.daemonSets that matches no DaemonSet.
	notFound []string
	// notTolerated explains why the gate must not taint any Node, or is empty.
	notTolerated string

	store gate.Store
	// writes has an entry for each Node whose taint the gate has changed.
	writes map[types.UID]nodeWrites
}

// requiredDaemonSet is a DaemonSet that matches an entry of spec.daemonSets.
type requiredDaemonSet struct {
	*appsv1.DaemonSet
	csiDriver string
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

// policyOf returns the settings of a gate in a Cluster. The CRD sets the defaults.
func policyOf(s selection, cluster string) gate.Policy {
	return gate.Policy{Key: s.key(), GracePeriod: s.Spec.GracePeriod.Duration, MaxGated: *s.Spec.MaxGated, Since: s.listed[cluster]}
}

// view returns the Node as the gate sees it. In a dry run, the Node has the taint only if the gate would have added it.
func (g *runningGate) view(node *corev1.Node) *corev1.Node {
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
	g.store.Observe(g.policy.Key, g.view(node), now)
}

// matchDaemonSets finds the gate's DaemonSets among all DaemonSets of the cluster.
func (g *runningGate) matchDaemonSets(all []*appsv1.DaemonSet) {
	g.daemonSets, g.notFound = nil, nil
	for i, entry := range g.object.Spec.DaemonSets {
		before := len(g.daemonSets)
		for _, ds := range all {
			if gate.MatchesDaemonSet(entry, ds) {
				g.daemonSets = append(g.daemonSets, requiredDaemonSet{ds, entry.CSIDriver})
			}
		}
		if len(g.daemonSets) == before {
			g.notFound = append(g.notFound, notFoundMessage(i, entry, all))
		}
	}
}
