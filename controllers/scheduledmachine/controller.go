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

package scheduledmachine

import (
	"cmp"
	"context"
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/predicates"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/k0smotron"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/throttle"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/drain"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/preflight"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/stuck"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

const controllerName = "scheduledmachine"

// Watch ScheduledMachines, and update their finalizer, annotations, owner references and status.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines/status,verbs=patch
// Delete a ScheduledMachine after its Cluster has been deleted. The OwnerReferencesPermissionEnforcement admission plugin, which OpenShift enables, also requires this permission to change owner references.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines,verbs=delete
// Set blockOwnerDeletion on owner references to a ScheduledMachine if OwnerReferencesPermissionEnforcement is enabled.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines/finalizers,verbs=update
// Watch ScheduleOverrides, record their ScheduledMachine, and delete them with it or when they expire.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduleoverrides,verbs=get;list;watch;patch;delete
// Watch the SharedSchedules that ScheduledMachines refer to.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=sharedschedules,verbs=get;list;watch
// Check whether the Cluster exists, is paused or is being deleted.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=get;list;watch
// Create and delete Machines on schedule, and keep their metadata up to date.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines,verbs=get;list;watch;create;patch;delete
// Read the Cluster API contract labels on the CRDs of bootstrap and infrastructure kinds. Only metadata is read.
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,verbs=get;list;watch
// Check that no unrelated Secret has the name that the bootstrap provider will use for bootstrap data.
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get
// Emit Events on ScheduledMachines.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch
// Wait for the previous Machine's Metal3DataClaim to be deleted before creating a Metal3Machine with the same name.
// +kubebuilder:rbac:groups=infrastructure.cluster.x-k8s.io,resources=metal3dataclaims,verbs=get

// Reconciler creates and deletes the Machine of a ScheduledMachine according to its schedule.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Cache is used to check whether the informer for a bootstrap or infrastructure kind has synced.
	Cache cache.Cache
	// APIReader reads directly from the API server. It is used when acting on stale data would be harmful.
	APIReader client.Reader
	// StatusCache is shared by the controllers that write the status of the same objects. It is optional.
	StatusCache *status.WriteCache
	// Recorder emits Events.
	Recorder record.EventRecorder
	// Clock provides the time at which schedules are evaluated. It is the real clock in production.
	Clock clock.PassiveClock
	// Answers reports whether a workload cluster is reachable now, and when it was last reached. If Answers is
	// nil, Machine deletions in unreachable clusters are not throttled.
	Answers func(ctx context.Context, cluster client.ObjectKey) (now bool, last time.Time)
	// DeletePredecessorNodes is called before the first Machine of a ScheduledMachine is created. It deletes the
	// Nodes that an earlier ScheduledMachine with the same name left behind. It is also called after the last Machine
	// of a terminating ScheduledMachine, if Cluster API does not delete that Machine's Node. It is optional.
	DeletePredecessorNodes func(context.Context, *v1alpha1.ScheduledMachine) error
	// Nodes gives access to workload clusters, to drain the Nodes that Cluster API would not drain. If it is nil,
	// such Nodes are not drained.
	Nodes *workload.Nodes
	// WatchFilterValue restricts the controller to objects whose cluster.x-k8s.io/watch-filter label has this
	// value. If it is empty, all objects are reconciled.
	WatchFilterValue string

	childWatcher  providers.Watcher
	sharedReads   providers.SharedReads
	confirmations memo.Requests
	drainer       *drain.Drainer
	expectations  expectations
	explainer     *stuck.Explainer
	preflight     preflight.Checker
	deletions     throttle.Deletions
	writes        throttle.Writes
	progress      status.Combiner

	removesFinalizers bool
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	mgr, err := availability.For(ctx, mgr, &r.Client)
	if err != nil {
		return err
	}
	log := ctrl.LoggerFrom(ctx).WithValues("controller", controllerName)
	filter := predicates.ResourceHasFilterLabel(mgr.GetScheme(), log, r.WatchFilterValue)
	// spec.priority is implemented as the priority in the work queue.
	options.UsePriorityQueue = ptr.To(true)
	r.expectations = newExpectations()
	r.removesFinalizers = k0smotron.HasFinalizerRemoval(ctx)
	r.explainer = stuck.NewExplainer(r.Client, mgr.GetAPIReader())
	r.writes.Workers = cmp.Or(options.MaxConcurrentReconciles, mgr.GetControllerOptions().MaxConcurrentReconciles)

	reconciler := overrides.DeletingOrphans(r, r.Client, mgr.GetAPIReader(), &v1alpha1.ScheduledMachine{})
	c, err := requeue.Build(ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		Watches(&v1alpha1.ScheduledMachine{}, enqueueByPriority, builder.WithPredicates(filter)).
		Watches(&v1alpha1.ScheduledMachine{}, handler.EnqueueRequestsFromMapFunc(preflight.SameHostName(r.Client)),
			builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&clusterv1.Machine{}, r.enqueueOwner(), builder.WithPredicates(r.expectations.clearOnMachineEvents(), ignoreResync)).
		Watches(&clusterv1.Machine{}, r.warnAboutDrainTimeouts()).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(index.ScheduledMachinesOf(r.Client)),
			builder.WithPredicates(filter, predicate.Or[client.Object](index.ClusterLifecycle(), preflight.ClusterChanged))).
		Watches(&v1alpha1.ScheduleOverride{}, handler.EnqueueRequestsFromMapFunc(overrides.MapToTarget(v1alpha1.ScheduledMachineOverrideSuffix))).
		Watches(&v1alpha1.ScheduleOverride{}, enqueueScheduleUsers(r.Client)).
		Watches(&v1alpha1.Booking{}, bookings.EnqueueMachine()).
		Watches(&v1alpha1.SharedSchedule{}, enqueueScheduleUsers(r.Client), builder.WithPredicates(predicate.GenerationChangedPredicate{})), reconciler)
	if err != nil {
		return err
	}
	r.childWatcher.Start = func(kind client.Object) error {
		return c.Watch(source.Kind(mgr.GetCache(), kind, r.enqueueOwner(), metadataChanged(), predicates.ResourceNotPaused(mgr.GetScheme(), log)))
	}
	if r.Nodes == nil {
		return nil
	}
	r.drainer = &drain.Drainer{Nodes: r.Nodes, APIReader: mgr.GetAPIReader()}
	return r.Nodes.Attach(c, r.writes.Workers)
}

// Reconcile creates, updates or deletes the Machine of one ScheduledMachine to match its schedule, and
// updates the status.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	sm := &v1alpha1.ScheduledMachine{}
	if err := r.Client.Get(ctx, req.NamespacedName, sm); err != nil || !index.Ours(sm, r.WatchFilterValue) {
		r.preflight.Forget(req.NamespacedName)
		r.writes.Forget(req.NamespacedName)
		r.progress.Forget(req.NamespacedName)
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx).WithValues("cluster", sm.Spec.ClusterName))

	o, err := r.observe(ctx, sm)
	switch {
	case err != nil:
		return ctrl.Result{Priority: requeuePriority(sm), RequeueAfter: requeue.AfterReconcile(o.now, r.Clock.Now(), o.nextActivation, o.nextCleanup)}, err
	case o.paused:
		// This also applies during a deletion. `clusterctl move` must not lead to a new finalizer or a deleted Machine
		// in the source cluster.
		return r.reconcilePaused(ctx, o)
	case o.awaitingCache:
		return o.resultForStatus(cacheRetry), nil
	}

	written, err := r.ensureMetadata(ctx, o)
	switch {
	case written:
		return ctrl.Result{}, nil // The watch event for the write triggers the next reconcile.
	case err != nil && o.want == schedule.On: // The failure blocks the creation of a Machine, but not its deletion.
		return r.report(ctx, o, step{}, err)
	}

	found := r.findFault(ctx, o)
	o = r.storeFailure(ctx, o, o.unseenLoss(found))
	o, last, actErr := r.act(ctx, o)
	o.fault = found
	return r.report(ctx, o, last, errors.Join(err, actErr))
}

// report writes the status for the last step and the error of a reconcile, and returns when to reconcile again.
func (r *Reconciler) report(ctx context.Context, o observed, last step, err error) (ctrl.Result, error) {
	switch {
	case isDeleting(o.sm) && len(o.sm.Finalizers) == 0:
		return ctrl.Result{}, err // The last finalizer was removed, so there is no status to write.
	case o.awaitingCache:
		return o.resultForStatus(cacheRetry), err
	case err == nil && last.postponed.IsBrief():
		return ctrl.Result{Priority: requeuePriority(o.sm), RequeueAfter: last.postponed.HangingFor}, nil
	}

	s := newStatusBuilder(o, last, err)
	r.setObjectsValid(ctx, s, err)
	r.setMachineUpToDate(ctx, s)
	r.explain(ctx, s)
	s.removalFailure = r.recallFailure(o)
	s.computeStatus(func(gk schema.GroupKind) (schema.GroupVersionKind, error) { return r.objects().ServedVersion(ctx, gk) })
	if delay := r.progress.Delay(o.sm, s.sm, o.realNow); delay > 0 {
		return o.resultForStatus(requeue.After(o.now, o.now.Add(delay), requeue.Next(o.now, s.nextRequeueTime()))), err
	}
	logDrainProgress(ctx, s, o.sm)
	err = errors.Join(err, r.writeStatus(ctx, s, o.sm), r.writeUpToDateCondition(ctx, s), r.reconcileOverride(ctx, s))
	return s.result(r.Clock.Now()), err
}
