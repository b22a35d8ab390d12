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

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

const (
	// statusInterval is how often a gate's status and metrics are computed. It is also the minimum time between
	// two status writes for the same generation.
	statusInterval = 10 * time.Second
	// settleInterval replaces statusInterval while a gate is starting or stopping in a Cluster.
	settleInterval = 250 * time.Millisecond
)

// notReadyReasons lists the problems that make Ready False, most important first.
var notReadyReasons = []string{
	v1alpha1.GateClusterNotWatchedReason, v1alpha1.GateRemovingTaintReason, v1alpha1.ClusterUnreachableReason, v1alpha1.GateSyncingReason, v1alpha1.GateKeyInUseReason,
	v1alpha1.GateNotToleratedReason, v1alpha1.GateDaemonSetNotFoundReason, v1alpha1.PatchFailedReason, v1alpha1.GateTaintConflictReason,
	v1alpha1.GateNoReadyPodsReason, v1alpha1.GateTimedOutReason, v1alpha1.GateLimitReachedReason, v1alpha1.GateAllNodesGatedReason,
}

// dryRunFindings lists the problems that the Ready message of a dry run repeats.
var dryRunFindings = []string{v1alpha1.GateTaintKeptReason, v1alpha1.GateBlocksDaemonSetsReason}

// problemOrder is the order of status.problems.
var problemOrder = slices.Concat(notReadyReasons, []string{v1alpha1.GatePausedReason}, dryRunFindings, []string{v1alpha1.GateNodeGatedReason, v1alpha1.GateNeverReadyReason})

// compareReasons orders the reasons of problems by importance.
func compareReasons(a, b string) int {
	if a == b {
		return 0
	}
	return slices.Index(problemOrder, a) - slices.Index(problemOrder, b)
}

// compareWaits puts the longest wait first, so that hosts that are off or starting do not push it out of the status.
func compareWaits(a, b metav1.Time) int {
	if a.IsZero() || b.IsZero() {
		return b.Compare(a.Time)
	}
	return a.Compare(b.Time)
}

// reporter remembers what was last reported for one NodeGate.
type reporter struct {
	writtenAt time.Time
	// unsettledSince is when the gate began to start or stop in a Cluster. It is zero if it is doing neither.
	unsettledSince time.Time
	// clusters holds the Clusters for which the gate has metrics.
	clusters sets.Set[string]
}

func (r *Reconciler) reporter(key client.ObjectKey) *reporter {
	found, _ := r.reporters.LoadOrStore(key, &reporter{})
	return found.(*reporter)
}

func (r *Reconciler) forgetReporter(key client.ObjectKey) {
	r.reporters.Delete(key)
	deleteMetrics(prometheus.Labels{gateLabel: key.String()})
}

// updateStatus updates a gate's status and metrics from the state in memory. It sends no request to a workload cluster.
func (r *Reconciler) updateStatus(ctx context.Context, g selection, clusters []clusterv1.Cluster) (ctrl.Result, error) {
	last, now := r.reporter(client.ObjectKeyFromObject(g)), r.Clock.Now()
	if remaining := last.writtenAt.Add(statusInterval).Sub(now); remaining > 0 && g.Status.ObservedGeneration == g.Generation {
		return ctrl.Result{RequeueAfter: remaining}, nil
	}

	all, err := r.listGates(ctx, g.Namespace)
	if err != nil {
		return ctrl.Result{}, err
	}

	var reports []*clusterReport
	for i := range clusters {
		if cluster := &clusters[i]; g.selects(cluster) || g.listed.has(cluster.Name) {
			reports = append(reports, r.reportCluster(ctx, g, all, cluster))
		}
	}

	updated := g.DeepCopy()
	setStatus(updated, reports)
	if last.isSettling(updated, now) {
		return ctrl.Result{RequeueAfter: settleInterval}, nil
	}

	result := status.SetStalled(updated, ctrl.Result{RequeueAfter: statusInterval})
	last.exportMetrics(updated, reports)
	if err := status.Write(ctx, status.Writer{Client: r.Client, Recorder: r.Recorder}, ownedStatus(reports), g.NodeGate, updated); err != nil {
		return ctrl.Result{}, err
	}
	if updated.ResourceVersion != g.ResourceVersion {
		last.writtenAt = now
	}
	return result, nil
}

// isSettling reports whether the gate has only just begun to start or stop in a Cluster. That usually takes less
// than a second, and reporting it would make Ready False after every restart of the manager.
func (r *reporter) isSettling(g *v1alpha1.NodeGate, now time.Time) bool {
	if !slices.ContainsFunc(g.Status.Problems, func(p v1alpha1.NodeGateProblem) bool {
		return p.Reason == v1alpha1.GateSyncingReason || p.Reason == v1alpha1.GateRemovingTaintReason
	}) {
		r.unsettledSince = time.Time{}
		return false
	}
	r.unsettledSince = cmp.Or(r.unsettledSince, now)
	return now.Sub(r.unsettledSince) < statusInterval
}

func ownedStatus(reports []*clusterReport) status.OwnedFields[*v1alpha1.NodeGate] {
	return status.OwnedFields[*v1alpha1.NodeGate]{
		Copy: func(from, to *v1alpha1.NodeGate) { to.Status = from.Status },
		Events: func(before, updated *v1alpha1.NodeGate, emit status.EmitFunc) {
			emitWarnings(before, updated, reports, emit)
		},
	}
}

func emitWarnings(before, updated *v1alpha1.NodeGate, reports []*clusterReport, emit status.EmitFunc) {
	ready := conditions.Get(updated, v1alpha1.ReadyCondition)
	if ready.Status == metav1.ConditionFalse && ready.Reason != v1alpha1.GateAllNodesGatedReason && ready.Reason != conditions.GetReason(before, v1alpha1.ReadyCondition) {
		emit(corev1.EventTypeWarning, ready.Reason, ready.Message)
	}
	for _, p := range updated.Status.Problems {
		tooLong := p.Reason == v1alpha1.GateAllNodesGatedReason &&
			slices.ContainsFunc(reports, func(r *clusterReport) bool { return r.cluster == p.Cluster && r.allGatedTooLong })
		if (p.Reason == v1alpha1.GateTaintKeptReason || tooLong) && !slices.Contains(before.Status.Problems, p) {
			emit(corev1.EventTypeWarning, p.Reason, "Cluster "+p.Cluster+": "+p.Message)
		}
	}
}

// setStatus sets a gate's counts, problems, and Ready and Paused conditions.
func setStatus(g *v1alpha1.NodeGate, reports []*clusterReport) {
	var nodes, gated, unprotected int32
	var problems []v1alpha1.NodeGateProblem
	for _, r := range reports {
		nodes, gated, unprotected = nodes+r.nodes(), gated+r.gated, unprotected+r.unprotected
		problems = append(problems, r.problems...)
	}

	slices.SortStableFunc(problems, func(a, b v1alpha1.NodeGateProblem) int {
		// Among problems with the same reason, those of whole Clusters come first.
		return cmp.Or(compareReasons(a.Reason, b.Reason), compareWaits(a.Since, b.Since), cmp.Compare(a.Node, b.Node))
	})
	problems = problems[:min(len(problems), maxProblems)]
	for i := range problems {
		problems[i].Message = status.Message(problems[i].Message)
	}

	g.Status = v1alpha1.NodeGateStatus{
		Conditions: g.Status.Conditions, ObservedGeneration: g.Generation, Problems: problems, ClusterStatuses: listClusters(reports),
		Clusters: new(int32(len(reports))), Nodes: &nodes, GatedNodes: &gated, UnprotectedNodes: &unprotected,
	}

	status.Set(g, readyCondition(g))
	paused := metav1.Condition{Type: v1alpha1.PausedCondition, Status: metav1.ConditionFalse, Reason: clusterv1.NotPausedReason}
	if annotations.HasPaused(g) {
		paused.Status = metav1.ConditionTrue
		paused.Reason = clusterv1.PausedReason
		paused.Message = "NodeGate has the " + clusterv1.PausedAnnotation + " annotation"
	}
	status.Set(g, paused)
}

// readyCondition derives Ready from the other fields of the status.
func readyCondition(g *v1alpha1.NodeGate) metav1.Condition {
	condition := func(value metav1.ConditionStatus, reason, message string) metav1.Condition {
		return metav1.Condition{Type: v1alpha1.ReadyCondition, Status: value, Reason: reason, Message: message}
	}
	switch s, invalid := g.Status, validateSelectors(g); {
	case invalid != nil && g.DeletionTimestamp.IsZero():
		return condition(metav1.ConditionFalse, v1alpha1.InvalidSelectorReason, invalid.Error())
	case len(s.Problems) > 0 && slices.Contains(notReadyReasons, s.Problems[0].Reason):
		first := s.Problems[0]
		subject := "Cluster " + first.Cluster
		if first.Node != "" {
			subject += ", Node " + first.Node
		}
		return condition(metav1.ConditionFalse, first.Reason, subject+": "+first.Message)
	case len(s.Problems) > 0 && s.Problems[0].Reason == v1alpha1.GatePausedReason:
		return condition(metav1.ConditionTrue, v1alpha1.GatePausedReason, "Cluster "+s.Problems[0].Cluster+": "+s.Problems[0].Message)
	case *s.Clusters == 0:
		return condition(metav1.ConditionTrue, v1alpha1.GateNoClustersReason, "spec.clusterSelector matches no Cluster in namespace "+g.Namespace)
	case g.Spec.DryRun:
		message := fmt.Sprintf("%d of %d Nodes would have the taint", *s.GatedNodes, *s.Nodes)
		if len(s.Problems) > 0 && slices.Contains(dryRunFindings, s.Problems[0].Reason) {
			message += ". Cluster " + s.Problems[0].Cluster + ": " + s.Problems[0].Message
		}
		return condition(metav1.ConditionTrue, v1alpha1.GateDryRunReason, message)
	default:
		return condition(metav1.ConditionTrue, v1alpha1.GateActiveReason, fmt.Sprintf("%d of %d Nodes have the taint", *s.GatedNodes, *s.Nodes))
	}
}
