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
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// maxProblems is the maximum length of status.problems.
const maxProblems = 20

// clusterReport is the state of one gate in one Cluster.
type clusterReport struct {
	cluster string
	// Each Node that the gate applies to or that has the taint is in one of these counts.
	ready, waiting, gated, unprotected int32
	longestGated                       time.Duration
	allGatedTooLong                    bool
	problems                           []v1alpha1.NodeGateProblem
}

func (r *clusterReport) nodes() int32 { return r.ready + r.waiting + r.gated + r.unprotected }

// addProblem adds a problem that affects the whole Cluster.
func (r *clusterReport) addProblem(reason, message string) {
	r.problems = append(r.problems, v1alpha1.NodeGateProblem{Cluster: r.cluster, Reason: reason, Message: message})
}

// reportCluster returns the state of a gate in a Cluster that it selects or lists.
func (r *Reconciler) reportCluster(ctx context.Context, g selection, all []selection, cluster *clusterv1.Cluster) *clusterReport {
	key, report := client.ObjectKeyFromObject(cluster), &clusterReport{cluster: cluster.Name}
	const abandon = "To leave the taint on the Nodes, remove the Cluster from the annotation " + v1alpha1.NodeGateClustersAnnotation
	if !index.Ours(cluster, r.WatchFilterValue) {
		report.addProblem(v1alpha1.GateClusterNotWatchedReason, fmt.Sprintf(
			"The Cluster has lost the label %s=%s, so the taint %s is neither added nor removed. Restore the label. %s", clusterv1.WatchLabel, r.WatchFilterValue, g.key(), abandon))
		return report
	}

	c := r.gatedCluster(key)
	synced, syncErr := c.report(g, report)
	unreachable := ""
	if _, err := r.Clusters.Connection(ctx, key); err != nil && !r.Clusters.Untried(cluster) {
		unreachable = "The Cluster is unreachable, so the taint is neither added nor removed: " + r.Clusters.WhyUnreachable(ctx, key)
	}

	const paused = "The NodeGate or the Cluster is paused, so the taint is neither added nor removed"
	aetherConflict := r.findAetherConflict(ctx, g, key)
	switch owner, owned := keyOwners(all, cluster)[g.key()]; {
	case !g.selects(cluster):
		message := cmp.Or(unreachable, "The taint is being removed from all Nodes")
		if _, err := c.cleanupResult(g.UID); isPaused(cluster, g) {
			message = paused
		} else if err != nil && unreachable == "" {
			message = fmt.Sprintf("The taint could not be removed: %v", err)
		}
		report.addProblem(v1alpha1.GateRemovingTaintReason, message+". "+abandon)
	case isPaused(cluster, g):
		report.addProblem(v1alpha1.GatePausedReason, paused)
	case aetherConflict != "":
		report.addProblem(v1alpha1.GateKeyInUseReason, aetherConflict)
	case owned && owner.UID != g.UID:
		report.addProblem(v1alpha1.GateKeyInUseReason,
			fmt.Sprintf("NodeGate %s already manages the taint %s. Delete one of the two NodeGates, or change its clusterSelector", owner.Name, g.key()))
	case unreachable != "":
		// A Cluster that is still being created has no Nodes to protect.
		if g.listed.has(cluster.Name) || capi.ShouldAnswer(cluster) {
			report.addProblem(v1alpha1.ClusterUnreachableReason, unreachable)
		}
	case syncErr != nil:
		report.addProblem(v1alpha1.GateSyncingReason, fmt.Sprintf("The Cluster cannot be watched: %v", syncErr))
	case !synced:
		report.addProblem(v1alpha1.GateSyncingReason, "Waiting for the list of Nodes, DaemonSets and Pods")
	}
	return report
}

// report adds a gate's Nodes and problems to r. If the cluster is not watched, it adds the last known state. It
// returns whether the gate runs with its current spec, and the error of a failing watch. c may be nil.
func (c *gatedCluster) report(s selection, r *clusterReport) (synced bool, err error) {
	if c == nil {
		return false, nil
	}
	nodes, synced, err := c.snapshot(s, r)
	for _, n := range nodes {
		if pod, message := n.explain(); message != "" {
			r.problems = append(r.problems, v1alpha1.NodeGateProblem{Cluster: r.cluster, Node: n.node.Name, Pod: pod, Reason: n.reason, Since: n.since, Message: message})
		}
	}
	return synced, err
}

// snapshot implements the part of report that needs the lock. It returns the Node problems that the status can hold.
func (c *gatedCluster) snapshot(s selection, r *clusterReport) (nodes []nodeProblem, synced bool, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	g := c.gateWithKey(s.key())
	if g == nil || g.object.UID != s.UID {
		return nil, false, nil
	}

	for _, message := range g.notFound {
		r.addProblem(v1alpha1.GateDaemonSetNotFoundReason, message)
	}

	if g.notTolerated != "" {
		r.addProblem(v1alpha1.GateNotToleratedReason, g.notTolerated)
	}

	nodes = c.countNodes(g, r)
	if s.Spec.DryRun {
		c.reportKeptTaints(g, r)
		c.reportBlockedDaemonSets(g, r)
	} else if r.gated == r.nodes() {
		c.reportAllGated(g, r)
	}
	return nodes, g.runs(s), c.watchError(g)
}

// allGatedWarningAfter is how long all Nodes may be gated before a Warning is emitted. Every Node is gated for a
// while when a pool wakes.
const allGatedWarningAfter = 5 * time.Minute

const allGatedRemedy = "See status.problems for the Pods that they wait for"

// reportAllGated reports that every Node is gated, unless they are all off. The caller must hold the lock.
func (c *gatedCluster) reportAllGated(g *runningGate, r *clusterReport) {
	var waits []time.Duration
	for _, node := range c.nodes {
		if state, _ := g.store.Get(node); state.Eligible && !gate.IsUnreachable(node) {
			waits = append(waits, state.Startup.Waited(c.clock.Now()))
		}
	}
	switch {
	case len(waits) == 0:
	case slices.Min(waits) < allGatedWarningAfter:
		r.addProblem(v1alpha1.GateAllNodesGatedReason, "Every Node has the taint. "+allGatedRemedy)
	default:
		r.allGatedTooLong = true
		r.addProblem(v1alpha1.GateAllNodesGatedReason, fmt.Sprintf("Every Node has had the taint for more than %.0f minutes. %s", allGatedWarningAfter.Minutes(), allGatedRemedy))
	}
}

// reportKeptTaints reports the Nodes on which a dry run leaves a real taint. The caller must hold the lock.
func (c *gatedCluster) reportKeptTaints(g *runningGate, r *clusterReport) {
	var names []string
	for name, node := range c.nodes {
		if g.policy.Key.Tainted(node) && !g.policy.Key.TaintedByNodeGate(node) {
			names = append(names, name)
		}
	}
	if slices.Sort(names); len(names) > 0 {
		r.addProblem(v1alpha1.GateTaintKeptReason, fmt.Sprintf("These Nodes keep the taint %s, because a dry run does not remove it: %s. "+
			"Unless the agent removes it, set spec.dryRun to false, or remove it with kubectl taint", g.policy.Key, status.JoinTruncated(names)))
	}
}

// reportBlockedDaemonSets reports the DaemonSets that the taint would keep off new Nodes like the current ones. A dry
// run blocks none of them, so no Node waits long enough to show the problem. The caller must hold the lock.
func (c *gatedCluster) reportBlockedDaemonSets(g *runningGate, r *clusterReport) {
	var eligible []*corev1.Node
	for _, node := range c.nodes {
		if state, _ := g.store.Get(node); state.Eligible {
			eligible = append(eligible, node)
		}
	}
	if message := g.policy.Key.ExplainBlocked(g.clusterDaemonSets, eligible...); message != "" {
		r.addProblem(v1alpha1.GateBlocksDaemonSetsReason, message)
	}
}
