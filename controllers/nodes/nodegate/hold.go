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
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// PendingGates returns the names of the NodeGates that may still have to taint a new Node. The pending
// taint must stay until there are none, or a Pod could be scheduled between the two taints. r is nil
// if NodeGates are disabled.
func (r *Reconciler) PendingGates(ctx context.Context, cluster *clusterv1.Cluster, node *corev1.Node) ([]string, error) {
	if r == nil {
		return nil, nil
	}
	gates, err := r.listGatesIn(ctx, client.ObjectKeyFromObject(cluster))
	if err != nil {
		return nil, err
	}
	return r.gatedCluster(client.ObjectKeyFromObject(cluster)).pendingGates(gates, cluster, node), nil
}

// pendingGates implements PendingGates for the gates of the Cluster's namespace. c may be nil.
func (c *gatedCluster) pendingGates(gates []selection, cluster *clusterv1.Cluster, node *corev1.Node) (pending []string) {
	for key, g := range keyOwners(gates, cluster) {
		if !g.Spec.DryRun && !key.Tainted(node) && !c.needsNoTaint(g, node) {
			pending = append(pending, g.Name)
		}
	}
	slices.Sort(pending)
	return pending
}

// needsNoTaint reports whether a gate has seen the Node and has no taint to add to it. c may be nil.
func (c *gatedCluster) needsNoTaint(s selection, node *corev1.Node) bool {
	if c == nil {
		return false
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	g, cached := c.gateWithKey(s.key()), c.nodes[node.Name]
	if !g.runs(s) || c.watchError(g) != nil {
		return false
	}
	if cached == nil || cached.UID != node.UID || gate.IsOlder(cached.ResourceVersion, node.ResourceVersion) {
		return false
	}

	d := gate.Decide(c.input(g, cached))
	return d.AddReason == "" && d.Phase != gate.PhaseGivingWay
}

// Runs reports whether a NodeGate runs in the Cluster, or is about to. r is nil if NodeGates are disabled.
func (r *Reconciler) Runs(ctx context.Context, cluster *clusterv1.Cluster) (bool, error) {
	if r == nil {
		return false, nil
	}
	gates, err := r.listGatesIn(ctx, client.ObjectKeyFromObject(cluster))
	return len(keyOwners(gates, cluster)) > 0, err
}

// MissingAgents returns the DaemonSets that the NodeGates wait for on a Node, and that have no Pod there. It leaves out a
// gate that a comparable Node has passed, because the Pods that its agents need can run on that Node. r is nil if
// NodeGates are disabled.
func (r *Reconciler) MissingAgents(cluster client.ObjectKey, name string) []client.ObjectKey {
	if r == nil {
		return nil
	}
	return r.gatedCluster(cluster).missingAgents(name)
}

// missingAgents implements MissingAgents. c may be nil.
func (c *gatedCluster) missingAgents(name string) (missing []client.ObjectKey) {
	if c == nil {
		return nil
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	node := c.nodes[name]
	for _, g := range c.gates {
		if node == nil || !g.synced || g.object.Spec.DryRun {
			continue
		}

		in := c.input(g, node)
		for _, agent := range gate.Decide(in).WaitingFor {
			if len(agent.Pods) == 0 && !in.PeerReady {
				missing = append(missing, client.ObjectKeyFromObject(agent.DaemonSet))
			}
		}
	}
	return missing
}
