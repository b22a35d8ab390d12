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

// Package status reports the status of ScheduledPools and manages their ScheduleOverrides. On a pool, it
// stores only the startup times, and the verdict if there is no ScheduledPool. It changes only Nodes without a Machine.
// Package scaling sets the size, because several schedules can apply to one pool.
package status

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"k8s.io/client-go/tools/record"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/predicates"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/nodes/leftnodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/leftbehind"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/stuck"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

const controllerName = "scheduledpool"

// Read ScheduledPools and the SharedSchedules that they reference.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledpools;sharedschedules,verbs=get;list;watch
// Report whether the pools follow the schedule and have their Nodes.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledpools/status,verbs=patch
// Read overrides of ScheduledPools, record their target, and delete them with it or when they expire.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduleoverrides,verbs=get;list;watch;patch;delete
// Count the Nodes of a ScheduledPool, and find out why some are missing or have not been removed.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters;machinedeployments;machinepools;machinesets;machines,verbs=get;list;watch
// Emit Events when a ScheduledPool has a problem or is overridden.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Reconciler writes the status of ScheduledPools. The manager's cache must have the indexes of [index.Add] and
// [schedules.AddIndexes].
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Nodes reads the Nodes of workload clusters.
	Nodes *workload.Nodes
	// WhyUnschedulable reads one Node. SetupWithManager sets it to read through Nodes.
	WhyUnschedulable report.WhyUnschedulableFunc
	// ListNodes is set in the same way.
	ListNodes ListNodesFunc
	// ReadNode is set in the same way. ScheduledPools with nodeTaints need it. It also tells when a cordoned Node joined.
	ReadNode report.ReadNodeFunc
	// LookupNodes is set in the same way. Pools in a Cluster without a control plane need it.
	LookupNodes report.LookupNodesFunc
	// AwaitsNodes is set in the same way. It reports whether the unread Nodes of a Cluster are about to arrive.
	AwaitsNodes func(client.ObjectKey) bool
	// KnownOutage is set in the same way.
	KnownOutage report.KnownOutageFunc
	// Closer keeps new Pods off the Nodes without a Machine.
	Closer leftnodes.Closer
	// Recorder emits Events on ScheduledPools.
	Recorder record.EventRecorder
	// Clock provides the time at which schedules are evaluated.
	Clock clock.PassiveClock
	// WatchFilterValue limits the controller to objects whose cluster.x-k8s.io/watch-filter label has this
	// value. If it is empty, all objects are reconciled.
	WatchFilterValue string
	// VariableEnabled is true if the ClusterClass variable named schedule also affects the size of pools.
	VariableEnabled bool

	progress  status.Combiner
	explainer *stuck.Explainer
	hosts     leftbehind.HostMemory
	// nodeIndexes holds the index of the Nodes of each Cluster.
	nodeIndexes memo.Cache[client.ObjectKey, leftbehind.PoolIndex]
	// observers holds a [report.Observer] for each ScheduledPool.
	observers sync.Map
	// restEnds holds the time at which the pools of each ScheduledPool may be read again.
	restEnds sync.Map
	// startTimers holds a [report.StartTimer] for each ScheduledPool with startEarly set to auto.
	startTimers sync.Map
}

// ownedStatus covers the whole status of a ScheduledPool.
var ownedStatus = status.OwnedFields[*v1alpha1.ScheduledPool]{
	Copy:   func(from, to *v1alpha1.ScheduledPool) { to.Status = *from.Status.DeepCopy() },
	Events: report.EmitEvents,
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	if err := r.setupVariables(mgr, options); err != nil {
		return err
	}

	log := ctrl.LoggerFrom(ctx).WithValues("controller", controllerName)
	users := handler.EnqueueRequestsFromMapFunc(index.ScheduledPoolsUsing(r.Client))
	r.Nodes.Requests = r.requestsForNodesOf
	r.Nodes.NodeChanged = predicate.Or(workload.SchedulabilityChanged(), machineOfNodeChanged)
	r.AwaitsNodes = r.Nodes.Clusters.AwaitsNodes
	r.KnownOutage = r.Nodes.Clusters.KnownOutage
	r.explainer = stuck.NewExplainer(r.Client, mgr.GetAPIReader())
	r.ListNodes = r.Nodes.List
	r.ReadNode = r.Nodes.Cached
	r.LookupNodes = r.Nodes.Lookup
	r.WhyUnschedulable = r.Nodes.WhyUnschedulable
	watches := ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		For(&v1alpha1.ScheduledPool{}, builder.WithPredicates(predicates.ResourceHasFilterLabel(mgr.GetScheme(), log, r.WatchFilterValue))).
		Watches(&v1alpha1.ScheduleOverride{}, users).
		Watches(&v1alpha1.SharedSchedule{}, users, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(r.requestsForCluster),
			builder.WithPredicates(predicate.Or[client.Object](index.ClusterLifecycle(), connectionChanged, predicate.LabelChangedPredicate{}))).
		Watches(&v1alpha1.Booking{}, bookings.EnqueueForCluster(r.requestsForCluster), builder.WithPredicates(bookings.Changed())).
		Watches(&clusterv1.MachineDeployment{}, enqueueBatched(r.schedulesOfPool)).
		Watches(&clusterv1.MachinePool{}, enqueueBatched(r.schedulesOfPool)).
		Watches(&clusterv1.MachineSet{}, enqueueBatched(r.schedulesOfMember)).
		Watches(&clusterv1.Machine{}, enqueueBatched(r.schedulesOfMember), builder.WithPredicates(r.Closer.Deletions.Watch()))
	reconciler := overrides.DeletingOrphans(r, r.Client, mgr.GetAPIReader(), &v1alpha1.ScheduledPool{})
	return r.Nodes.Build(watches, reconciler, r.requestsForCluster, options.MaxConcurrentReconciles)
}

// Reconcile updates the status of one ScheduledPool. It requeues at the next time at which the status can
// change without an event.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	sp := &v1alpha1.ScheduledPool{}
	if err := r.Client.Get(ctx, req.NamespacedName, sp); err != nil || !index.Ours(sp, r.WatchFilterValue) || !sp.DeletionTimestamp.IsZero() {
		r.progress.Forget(req.NamespacedName)
		r.observers.Delete(req.NamespacedName)
		r.restEnds.Delete(req.NamespacedName)
		r.startTimers.Delete(req.NamespacedName)
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	rest := r.remainingRest(sp, time.Now())
	if rest > 0 {
		return ctrl.Result{RequeueAfter: rest}, nil
	}

	if sp.Spec.ClusterName != "" { // A selector can match the pools of several Clusters.
		ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx, "Cluster", klog.KRef(sp.Namespace, sp.Spec.ClusterName)))
	}

	now := r.Clock.Now()
	observer, _ := r.observers.LoadOrStore(req.NamespacedName, &report.Observer{
		VariableEnabled: r.VariableEnabled, WatchFilterValue: r.WatchFilterValue, KnownOutage: r.KnownOutage, LookupNodes: r.LookupNodes,
	})
	seen, err := observer.(*report.Observer).Observe(ctx, pool.Indexed(r.Client), sp, now)
	if err != nil {
		return ctrl.Result{}, err
	}
	r.restEnds.Store(req.NamespacedName, time.Now().Add(restAfter(seen.Count())))

	stop, err := status.Paused(ctx, r.Client, seen.Cluster, sp)
	if err != nil {
		return ctrl.Result{}, err
	}
	if stop {
		r.startTimers.Delete(req.NamespacedName)
		return r.reportPause(ctx, seen, now)
	}

	seen.ExcludeUnschedulable(r.WhyUnschedulable, r.ReadNode)
	seen.ConfirmTaints(r.ReadNode)
	knownHosts, err := r.findLeftNodes(ctx, seen)
	if err != nil {
		return ctrl.Result{}, err
	}

	closed, closeErr := r.closeLeftNodes(ctx, seen)
	seen.NoMachinePools = availability.Explain(r.Client, &clusterv1.MachinePool{})
	recheck := ctrl.Result{RequeueAfter: seen.ExplainMachines(ctx, r.explainer)}
	before := sp.DeepCopy()
	sp.Status.KnownHosts = knownHosts
	result := util.LowestNonZeroResult(report.ComputeStatus(seen, now), recheck)
	turnsReady := conditions.IsTrue(sp, v1alpha1.ReadyCondition) && !conditions.IsTrue(before, v1alpha1.ReadyCondition)
	if turnsReady && slices.ContainsFunc(seen.UnreadClusters(), r.AwaitsNodes) {
		return util.LowestNonZeroResult(result, closed), closeErr // The Nodes may be cordoned. Their arrival triggers the next reconcile.
	}

	result, err = status.WriteCombined(ctx, status.Writer{Client: r.Client, Recorder: r.Recorder}, &r.progress, ownedStatus, before, sp, result)
	if o := seen.Override; o != nil {
		err = errors.Join(err, overrides.Reconcile(ctx, r.Client, o, sp, !o.Spec.Until.After(now)))
	}
	return util.LowestNonZeroResult(result, closed), errors.Join(err, closeErr, r.recordStarts(ctx, seen, now))
}

// reportPause updates the part of a paused ScheduledPool's status that [report.ComputePausedStatus] computes.
func (r *Reconciler) reportPause(ctx context.Context, seen report.Observation, now time.Time) (ctrl.Result, error) {
	sp := seen.ScheduledPool
	if !conditions.IsTrue(sp, v1alpha1.PausedCondition) {
		return ctrl.Result{}, nil
	}
	before := sp.DeepCopy()
	next := report.ComputePausedStatus(seen, now)
	owned := status.OwnedFields[*v1alpha1.ScheduledPool]{Copy: ownedStatus.Copy}
	return ctrl.Result{RequeueAfter: requeue.After(now, next)}, status.Write(ctx, status.Writer{Client: r.Client}, owned, before, sp)
}
