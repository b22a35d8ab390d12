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
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// maxProblems is the maximum length of status.problems.
const maxProblems = 20

// clusterReport is the state of one gate in one Cluster.
type clusterReport struct {
	cluster string
	// Each Node that should run a DaemonSet or has the taint is in one of these counts.
	ready, waiting, gated, unprotected int32
	longestGated                       time.Duration
	problems                           []v1alpha1.NodeGateProblem
}

func (r *clusterReport) nodes() int32 { return r.ready + r.waiting + r.gated + r.unprotected }

// addProblem adds a problem that affects the whole Cluster.
func (r *clusterReport) addProblem(reason, message string) { r.addNodeProblem("", "", reason, message) }

func (r *clusterReport) addNodeProblem(node, pod, reason, message string) {
	r.problems = append(r.problems, v1alpha1.NodeGateProblem{Cluster: r.cluster, Node: node, Pod: pod, Reason: reason, Message: message})
}

// reportCluster returns the state of a gate in a Cluster that it selects or lists.
func (r *Reconciler) reportCluster(ctx context.Context, g selection, all []selection, cluster *clusterv1.Cluster) *clusterReport {
	key, report := client.ObjectKeyFromObject(cluster), &clusterReport{cluster: cluster.Name}
	w := r.workload(key)
	synced, syncErr := w.report(g, report)
	unreachable := ""
	if r.restConfig(ctx, key) == nil && !r.Clusters.Untried(ctx, cluster) {
		unreachable = "The Cluster is unreachable, so the taint is neither added nor removed: " + r.Clusters.WhyUnreachable(ctx, key)
	}
	const paused = "The NodeGate or the Cluster is paused, so the taint is neither added nor removed"
	switch owner, owned := keyOwners(all, cluster)[g.key()]; {
	case !g.selects(cluster):
		message := cmp.Or(unreachable, "The taint is being removed from all Nodes")
		if _, err := w.cleanupResult(g.UID); isPaused(cluster, g) {
			message = paused
		} else if err != nil && unreachable == "" {
			message = fmt.Sprintf("The taint could not be removed: %v", err)
		}
		report.addProblem(v1alpha1.GateRemovingTaintReason,
			message+". To leave the taint on the Nodes, remove the Cluster from the annotation "+v1alpha1.NodeGateClustersAnnotation)
	case isPaused(cluster, g):
		report.addProblem(v1alpha1.GatePausedReason, paused)
	case owned && owner.UID != g.UID:
		report.addProblem(v1alpha1.GateKeyInUseReason,
			fmt.Sprintf("NodeGate %s already manages the taint %s. Delete one of the two NodeGates, or change its clusterSelector", owner.Name, g.key()))
	case unreachable != "":
		// A Cluster that is still being created has no Nodes to protect.
		if g.listed.has(cluster.Name) || ptr.Deref(cluster.Status.Initialization.ControlPlaneInitialized, false) {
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
// returns whether the gate runs with its current spec, and the error of a failing watch. w may be nil.
func (w *gatedCluster) report(s selection, r *clusterReport) (synced bool, err error) {
	if w == nil {
		return false, nil
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	g := w.gateWithKey(s.key())
	if g == nil || g.object.UID != s.UID {
		return false, nil
	}
	for _, message := range g.notFound {
		r.addProblem(v1alpha1.GateDaemonSetNotFoundReason, message)
	}
	if g.notTolerated != "" {
		r.addProblem(v1alpha1.GateNotToleratedReason, g.notTolerated)
	}
	if _, outage := g.store.Summarize(g.policy, w.clock.Now()); outage && !g.paused {
		r.addProblem(v1alpha1.GateNoReadyPodsReason, "No Node is tainted because "+outageCause+
			". Check their Pods, and check that everything they depend on tolerates the taint")
	}
	for _, name := range slices.Sorted(maps.Keys(w.nodes)) {
		w.reportNode(g, w.nodes[name], r)
	}
	if r.gated > 0 && r.gated == r.nodes() && !s.Spec.DryRun {
		r.addProblem(v1alpha1.GateAllNodesGatedReason, "Every Node has the taint. See status.problems for the Pods that they wait for")
	}
	if w.conn == nil {
		return false, w.connectErr
	}
	for _, i := range w.conn.informersOf(g) {
		err = cmp.Or(err, i.err)
	}
	return g.synced && g.object.Generation == s.Generation, err
}

// unprotectedReasons maps the phases in which a Node is left untainted to the reason of its problem.
var unprotectedReasons = map[gate.Phase]string{
	gate.PhaseNotTolerated:  v1alpha1.GateNotToleratedReason,
	gate.PhaseClusterOutage: v1alpha1.GateNoReadyPodsReason,
	gate.PhaseNeverReady:    v1alpha1.GateNeverReadyReason,
	gate.PhaseLimitReached:  v1alpha1.GateLimitReachedReason,
}

// reportNode counts a Node and adds its problem to r. The caller must hold the lock.
func (w *gatedCluster) reportNode(g *runningGate, node *corev1.Node, r *clusterReport) {
	state, _ := g.store.Get(node)
	gated := !state.GatedSince.IsZero()
	switch {
	case gated:
		r.gated++
		r.longestGated = max(r.longestGated, w.clock.Since(state.GatedSince))
	case state.HeldOpenBy != "":
		r.unprotected++
	case state.AgentReady:
		r.ready++
	case state.Eligible:
		r.waiting++
	}
	switch writes := g.writes[node.UID]; {
	case writes.problem != "":
		r.addNodeProblem(node.Name, "", writes.problem, writes.message)
	case gated && r.gated > maxProblems:
	case gated && !g.synced:
		r.addNodeProblem(node.Name, "", v1alpha1.GateNodeGatedReason, "The Node had the taint when it was last read")
	case gated:
		in := w.input(g, node)
		d := gate.Decide(in)
		pod, cause := waitingFor(d)
		r.addNodeProblem(node.Name, pod, v1alpha1.GateNodeGatedReason, cmp.Or(cause, "The taint will be removed because "+whyNoTaint(in, d)))
	case state.HeldOpenBy != "" && g.synced:
		in := w.input(g, node)
		if d := gate.Decide(in); d.State.HeldOpenBy != "" {
			pod, _ := waitingFor(d)
			r.addNodeProblem(node.Name, pod, unprotectedReasons[d.Phase], unprotectedMessage(in, d))
		}
	}
}
