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

package status

import (
	"context"
	"errors"
	"sync"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/queue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints/registration"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

const variablesControllerName = "poolverdicts"

// Set the ScheduleVerdict and LastWindowFailed conditions of a pool that has ClusterClass variables or the pending taint, but no ScheduledPool.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machinedeployments/status;machinepools/status,verbs=patch

// variablesReconciler sets the ScheduleVerdict condition of the pools that no ScheduledPool reports on. A request names
// a Cluster, because the variables are part of it.
type variablesReconciler struct {
	parent           *Reconciler
	whyUnschedulable report.WhyUnschedulableFunc
	readNode         report.ReadNodeFunc
	// histories maps each Cluster to the history of its pools, because the conditions cannot hold running deadlines.
	histories sync.Map
}

// poolHistories maps the kind and name of a pool to its history.
type poolHistories map[string]report.History

func (r *Reconciler) setupVariables(mgr ctrl.Manager, options controller.Options) error {
	nodes := &workload.Nodes{Clusters: r.Nodes.Clusters, NodeChanged: workload.SchedulabilityChanged()}
	nodes.Clusters.Controller = variablesControllerName
	nodes.Requests = func(cluster client.ObjectKey) handler.MapFunc {
		return func(context.Context, client.Object) []reconcile.Request {
			return []reconcile.Request{{NamespacedName: cluster}}
		}
	}

	ofMember := enqueueClusterOfMember(r.Client)
	watches := ctrl.NewControllerManagedBy(mgr).
		Named(variablesControllerName).
		WithOptions(options).
		For(&clusterv1.Cluster{}, builder.WithPredicates(predicate.Or[client.Object](index.ClusterLifecycle(), connectionChanged, predicate.GenerationChangedPredicate{}))).
		Watches(&v1alpha1.Booking{}, bookings.EnqueueForCluster(workload.SameName), builder.WithPredicates(bookings.Changed())).
		Watches(&clusterv1.MachineDeployment{}, ofMember).
		Watches(&clusterv1.MachinePool{}, ofMember).
		Watches(&clusterv1.Machine{}, ofMember)
	return nodes.Build(watches, &variablesReconciler{parent: r, whyUnschedulable: nodes.WhyUnschedulable, readNode: nodes.Cached}, workload.SameName, options.MaxConcurrentReconciles)
}

// enqueueClusterOfMember enqueues the Cluster of a pool or a Machine after batchDelay, if the Cluster has a topology
// or the member has the pending taint.
func enqueueClusterOfMember(c client.Reader) handler.EventHandler {
	return queue.EnqueueAfter(batchDelay, func(ctx context.Context, member client.Object) []reconcile.Request {
		cluster := client.ObjectKey{Namespace: member.GetNamespace(), Name: member.GetLabels()[clusterv1.ClusterNameLabel]}
		if cluster.Name == "" {
			return nil
		}
		if !hasPendingTaint(member) && !index.MayHaveTopology(ctx, c, cluster.Namespace, cluster.Name) {
			return nil
		}
		return []reconcile.Request{{NamespacedName: cluster}}
	})
}

// hasPendingTaint reports whether a pool or a Machine lists the pending taint in Cluster API's field taints.
func hasPendingTaint(member client.Object) bool {
	if machine, isMachine := member.(*clusterv1.Machine); isMachine {
		return registration.IsInMachineTaints(machine.Spec.Taints)
	}
	return registration.IsInMachineTaints(pool.Of(member).MachineSpec().Taints)
}

// Reconcile updates the condition of each pool of one Cluster.
func (r *variablesReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	c := r.parent.Client
	cluster, err := inputs.ReadCluster(ctx, c, req.Namespace, req.Name)
	if err != nil {
		return ctrl.Result{}, err
	}
	if cluster == nil || !cluster.DeletionTimestamp.IsZero() {
		r.histories.Delete(req.NamespacedName)
		return ctrl.Result{}, nil
	}

	pools, err := r.poolsOf(ctx, cluster)
	if err != nil {
		return ctrl.Result{}, err
	}

	now := r.parent.Clock.Now()
	reader := report.Reader{
		Evaluator: &schedules.Evaluator{Reader: pool.Indexed(c), Now: now}, VariableEnabled: r.parent.VariableEnabled, Explainer: r.parent.explainer,
		KnownOutage: r.parent.KnownOutage,
	}

	stored, _ := r.histories.Load(req.NamespacedName)
	previous, _ := stored.(poolHistories)
	current := poolHistories{}
	var result ctrl.Result
	var errs []error
	for _, p := range pools {
		last, known := previous[p.String()]
		if !known {
			last.Last.Outcome = restoreOutcome(p)
			last.Last.LastFailedWindow = p.FailureIn(pool.LastWindowFailedCondition)
		}
		current[p.String()] = last
		var found report.VariableReport
		if hasVariables(cluster, p) || hasPendingTaint(p.Object) {
			nodes := &report.NodeReader{Read: r.whyUnschedulable, Awaits: r.parent.AwaitsNodes}
			reader.WhyUnschedulable = nodes.WhyUnschedulable
			reader.ReadNode = r.readNode
			found, err = reader.ReadVariables(ctx, p, cluster, last)
			if err != nil {
				errs = append(errs, availability.Ignore(err))
				continue
			}
			if nodes.Missed {
				continue
			}
		}
		current[p.String()] = found.History
		result = util.LowestNonZeroResult(result, ctrl.Result{RequeueAfter: requeue.After(now, found.NextChange)})
		errs = append(errs, writeVerdict(ctx, status.Writer{Client: c, Recorder: r.parent.Recorder}, p, found))
	}

	r.histories.Store(req.NamespacedName, current)
	return result, errors.Join(errs...)
}

// poolsOf returns the pools of a Cluster that this manager reconciles. They share memory with the cache.
func (r *variablesReconciler) poolsOf(ctx context.Context, cluster *clusterv1.Cluster) (all []pool.Pool, err error) {
	for _, list := range []client.ObjectList{&clusterv1.MachineDeploymentList{}, &clusterv1.MachinePoolList{}} {
		err := schedules.ListInCluster(ctx, pool.Indexed(r.parent.Client), list, client.ObjectKeyFromObject(cluster))
		if availability.Ignore(err) != nil {
			return nil, err
		}

		for _, o := range object.ItemsOf(list) {
			if index.Ours(o, r.parent.WatchFilterValue) && o.GetDeletionTimestamp().IsZero() {
				all = append(all, pool.Of(o))
			}
		}
	}
	return all, nil
}

// hasVariables reports whether the schedule or the nodeTaints variable is set for a pool, even to an invalid value.
func hasVariables(cluster *clusterv1.Cluster, p pool.Pool) bool {
	ref, inTopology := variables.PoolOf(p.Object)
	if !inTopology || !cluster.Spec.Topology.IsDefined() {
		return false
	}
	_, hasTaints, taintsErr := variables.NodeTaintsOf(cluster, ref)
	spec, scheduleErr := variables.ScheduleOf(cluster, ref)
	return hasTaints || spec != nil || errors.Join(taintsErr, scheduleErr) != nil
}

// restoreOutcome keeps a missed deadline across a restart of the manager. It returns nil if the pool reports none.
func restoreOutcome(p pool.Pool) *v1alpha1.Outcome {
	c := conditions.Get(p, pool.ScheduleVerdictCondition)
	if c == nil {
		return nil
	}

	overdue := &v1alpha1.Deviation{Count: 1, Since: metav1.NewTime(c.LastTransitionTime.Add(-outcome.ProgressDeadline)), Overdue: true}
	switch c.Reason {
	case v1alpha1.NodeMissingReason:
		return &v1alpha1.Outcome{WantedNodes: 1, MissingNodes: overdue}
	case v1alpha1.HostNotDeletedReason:
		return &v1alpha1.Outcome{UnwantedHosts: overdue}
	}
	return nil
}

// writeVerdict sets the conditions, or removes those that have nothing to report.
func writeVerdict(ctx context.Context, writer status.Writer, p pool.Pool, found report.VariableReport) error {
	failed := found.Last.LastFailedWindow
	hasConditions := conditions.Has(p, pool.ScheduleVerdictCondition) || conditions.Has(p, pool.LastWindowFailedCondition)
	if found.Reason == "" && failed == nil && !hasConditions {
		return nil
	}

	updated := p.DeepCopyObject().(status.Object)
	if found.Reason == "" {
		conditions.Delete(updated, pool.ScheduleVerdictCondition)
	} else {
		status.Set(updated, pool.VerdictCondition(found.Finding))
	}
	return status.Write(ctx, writer, ownedVerdict(failed), p.Object, updated)
}

// ownedVerdict returns the part of a pool's status that this controller writes. It replaces LastWindowFailed, because
// an update of that condition would keep the time of an earlier failure.
func ownedVerdict(failed *v1alpha1.FailedWindow) status.OwnedFields[status.Object] {
	return status.OwnedFields[status.Object]{
		Conditions: []string{pool.ScheduleVerdictCondition},
		Copy: func(_, to status.Object) {
			if equality.Semantic.DeepEqual(failed, pool.Of(to).FailureIn(pool.LastWindowFailedCondition)) {
				return
			}
			conditions.Delete(to, pool.LastWindowFailedCondition)
			if failed != nil {
				status.Set(to, pool.FailureCondition(*failed))
			}
		},
		Events: func(before, updated status.Object, emit status.EmitFunc) {
			p := pool.Of(updated)
			report.EmitFailedWindow(p.String(), pool.Of(before).FailureIn(pool.LastWindowFailedCondition), p.FailureIn(pool.LastWindowFailedCondition), emit)
		},
	}
}
