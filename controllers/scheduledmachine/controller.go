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
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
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
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/preflight"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/throttle"
)

const controllerName = "scheduledmachine"

// Watch ScheduledMachines, and update their finalizer, annotations, owner references and status.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines/status,verbs=patch
// Delete a ScheduledMachine after its Cluster has been deleted. The OwnerReferencesPermissionEnforcement admission plugin, which OpenShift enables, also requires this permission to change owner references.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines,verbs=delete
// Set blockOwnerDeletion on owner references to a ScheduledMachine if OwnerReferencesPermissionEnforcement is enabled.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines/finalizers,verbs=update
// Watch ScheduleOverrides, add the ScheduledMachine as the owner of manually created ones, and delete expired ones.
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
	// Nodes that an earlier ScheduledMachine with the same name left behind. It is optional.
	DeletePredecessorNodes func(context.Context, *v1alpha1.ScheduledMachine) error
	// WatchFilterValue restricts the controller to objects whose cluster.x-k8s.io/watch-filter label has this
	// value. If it is empty, all objects are reconciled.
	WatchFilterValue string

	childWatcher providers.Watcher
	queue        queue
	expectations expectations
	preflight    preflight.Checker
	deletions    throttle.Deletions
	writes       throttle.Writes
	// creationsInFlight is the number of reconciles that are currently creating a Machine.
	creationsInFlight atomic.Int32
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	log := ctrl.LoggerFrom(ctx).WithValues("controller", controllerName)
	filter := predicates.ResourceHasFilterLabel(mgr.GetScheme(), log, r.WatchFilterValue)
	// spec.priority is implemented as the priority in the work queue.
	options.UsePriorityQueue = ptr.To(true)
	r.expectations = newExpectations()
	r.writes.Workers = cmp.Or(options.MaxConcurrentReconciles, mgr.GetControllerOptions().MaxConcurrentReconciles)

	c, err := ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		Watches(&v1alpha1.ScheduledMachine{}, enqueueByPriority, builder.WithPredicates(filter)).
		Watches(&clusterv1.Machine{}, enqueueOwner(), builder.WithPredicates(r.expectations.clearOnMachineEvents())).
		Watches(&clusterv1.Machine{}, r.warnAboutDrainTimeouts()).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(index.ScheduledMachinesOf(r.Client)),
			builder.WithPredicates(filter, predicate.Or[client.Object](index.ClusterLifecycle(), preflight.ClusterChanged))).
		Watches(&v1alpha1.ScheduleOverride{}, handler.EnqueueRequestsFromMapFunc(overrides.MapToTarget(v1alpha1.ScheduledMachineOverrideSuffix))).
		Watches(&v1alpha1.ScheduleOverride{}, enqueueScheduleUsers(r.Client)).
		Watches(&v1alpha1.SharedSchedule{}, enqueueScheduleUsers(r.Client), builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		WatchesRawSource(source.Func(func(_ context.Context, q queue) error {
			r.queue = q
			return nil
		})).
		Build(r)
	if err != nil {
		return err
	}
	r.childWatcher.Start = func(kind client.Object) error {
		return c.Watch(source.Kind(mgr.GetCache(), kind, enqueueOwner(), predicates.ResourceIsChanged(mgr.GetScheme(), log), predicates.ResourceNotPaused(mgr.GetScheme(), log)))
	}
	return nil
}

// Reconcile creates, updates or deletes the Machine of one ScheduledMachine to match its schedule, and
// updates the status.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (_ ctrl.Result, reterr error) {
	sm := &v1alpha1.ScheduledMachine{}
	if err := r.Client.Get(ctx, req.NamespacedName, sm); err != nil || !index.Ours(sm, r.WatchFilterValue) {
		r.preflight.Forget(req.NamespacedName)
		r.writes.Forget(req.NamespacedName)
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	ctx = ctrl.LoggerInto(ctx, ctrl.LoggerFrom(ctx).WithValues("cluster", sm.Spec.ClusterName))
	o, err := r.observe(ctx, sm)
	s := &statusBuilder{observed: o}
	defer func() {
		if reterr != nil {
			r.requeueAfterError(req, s)
		}
	}()
	// Stop before any other write if the object is paused, even if it is being deleted. During `clusterctl
	// move`, the controller must not add a finalizer or delete a Machine in the source cluster.
	if err != nil || o.paused {
		return ctrl.Result{}, err
	}
	if o.awaitingCache {
		result := requeueSoon
		// A deletion, for example by killSwitch, must not be queued behind the creation of other Machines.
		if o.want != schedule.On {
			result.Priority = requeuePriority(sm)
		}
		return result, nil
	}
	written, err := r.ensureMetadata(ctx, o)
	if written {
		return ctrl.Result{}, nil // The watch event for the write triggers the next reconcile.
	}
	next := step{}
	// A failed metadata update blocks the creation of a Machine, but not its deletion.
	if err == nil || o.want != schedule.On {
		var stepErr error
		o, next, stepErr = r.runSteps(ctx, o)
		err = errors.Join(err, stepErr)
	}
	if err == nil && next.postponed.IsBrief() {
		return ctrl.Result{Priority: requeuePriority(sm), RequeueAfter: next.postponed.HangingFor}, nil
	}
	if isDeleting(o.sm) && len(o.sm.Finalizers) == 0 {
		return ctrl.Result{}, err // The last finalizer was removed, so there is no status to write.
	}
	o, retry, recordErr := r.recordShutdown(ctx, o, next)
	if retry {
		return ctrl.Result{Priority: requeuePriority(sm), RequeueAfter: requeueSoon.RequeueAfter}, nil
	}
	err = errors.Join(err, recordErr)
	s = newStatusBuilder(o, next, err)
	if err == nil && r.shouldDeferStatus(s) {
		return requeueSoon, nil
	}
	r.setObjectsValid(ctx, s, err)
	r.setMachineUpToDate(ctx, s)
	s.deletionRemedy = r.diagnoseDeletion(ctx, o)
	s.computeStatus(func(gk schema.GroupKind) (schema.GroupVersionKind, error) { return r.objects().ServedVersion(ctx, gk) })
	if err = errors.Join(err, r.writeStatus(ctx, s, o.sm), r.writeUpToDateCondition(ctx, s), r.reconcileOverride(ctx, s)); err != nil {
		return ctrl.Result{Priority: requeuePriority(sm)}, err
	}
	// The requeue time is computed last, because computeStatus can request an earlier reconcile.
	return ctrl.Result{Priority: requeuePriority(sm), RequeueAfter: s.requeueAfter(r.Clock.Now())}, nil
}

// ensureMetadata adds the finalizer and removes the Cluster owner reference that earlier releases set, in
// one request. The finalizer is only added once the Cluster exists, because nothing is created before
// then.
//
// The Cluster must not own the ScheduledMachine, because Argo CD does not prune objects that have an owner
// (see GetManagedLiveObjs in
// https://github.com/argoproj/gitops-engine/blob/b89b0871b414/pkg/cache/cluster.go). Instead, this function
// deletes the ScheduledMachine once its Cluster has been deleted. The move-hierarchy label on the CRD makes
// `clusterctl move` include the ScheduledMachine and the objects it owns.
func (r *Reconciler) ensureMetadata(ctx context.Context, o observed) (written bool, err error) {
	if isDeleting(o.sm) {
		return false, nil
	}
	if o.cluster == nil {
		return r.deleteIfClusterGone(ctx, o.sm)
	}
	clusterRecorded := hadCluster(o.sm) // Keep the Cluster as an owner until status.clusterRef records the Cluster.
	isLegacyOwner := func(owner metav1.OwnerReference) bool { return clusterRecorded && owner.UID == o.cluster.UID }
	if controllerutil.ContainsFinalizer(o.sm, v1alpha1.ScheduledMachineFinalizer) && !slices.ContainsFunc(o.sm.OwnerReferences, isLegacyOwner) {
		return false, nil
	}
	if _, err = status.Metadata(ctx, r.Client, o.sm.DeepCopy(), func(sm *v1alpha1.ScheduledMachine) {
		controllerutil.AddFinalizer(sm, v1alpha1.ScheduledMachineFinalizer)
		sm.OwnerReferences = slices.DeleteFunc(sm.OwnerReferences, isLegacyOwner)
	}); err != nil {
		return false, status.AsProblem(v1alpha1.CreateFailedReason, fmt.Errorf("updating the finalizers and owners of the ScheduledMachine: %w", err))
	}
	return true, nil
}

// hadCluster reports whether status records that the Cluster existed during the lifetime of this
// ScheduledMachine. A status that was copied by a move or restore has a different UID and does not count.
// Otherwise, a ScheduledMachine that is restored before its Cluster would be deleted.
func hadCluster(sm *v1alpha1.ScheduledMachine) bool {
	return ptr.Equal(sm.Status.ClusterRef, clusterReference(sm))
}

// clusterReference returns the value of status.clusterRef for a ScheduledMachine whose Cluster exists.
func clusterReference(sm *v1alpha1.ScheduledMachine) *v1alpha1.ClusterReference {
	return &v1alpha1.ClusterReference{Name: sm.Spec.ClusterName, ScheduledMachineUID: string(sm.UID)}
}

// runSteps repeatedly decides on the next step and runs it, until it has to wait or a step fails. It
// returns the updated observed state and the last step.
func (r *Reconciler) runSteps(ctx context.Context, o observed) (observed, step, error) {
	if o.want == schedule.On && o.machine == nil {
		r.creationsInFlight.Add(1)
		defer r.creationsInFlight.Add(-1)
	}
	done := sets.Set[action]{}
	for {
		next := decide(o)
		switch {
		case next.action == actionNone, done.Has(next.action):
			// Stop if an action is chosen a second time, so that a write without effect cannot cause an endless loop.
			return o, next, next.err
		case o.needsLiveRead(next.action) && !o.live:
			live, err := r.readObjects(ctx, o, true)
			if err != nil {
				return o, next, err
			}
			o = live
			continue
		case next.action == actionDeleteMachine:
			if slot := r.deletionSlot(ctx, o); time.Until(slot) > 0 {
				return o, waitForDeletionSlot(o, slot), nil
			}
		}
		if next.action != actionCreate { // actionCreate may repeat, because it creates a different object each time.
			done.Insert(next.action)
		}
		after, postponed, err := r.runLimitedStep(ctx, o, next)
		if postponed != nil {
			return o, postpone(o, next, postponed), nil
		}
		if err != nil {
			return o, next, err
		}
		o = after
	}
}

// runStep performs the action of one step and returns the updated observed state.
func (r *Reconciler) runStep(ctx context.Context, o observed, next step) (observed, error) {
	switch next.action {
	case actionCreate:
		if r.DeletePredecessorNodes != nil && o.machine == nil && o.sm.Status.LastScheduledTime == nil && o.children.Bootstrap == nil {
			if err := r.DeletePredecessorNodes(ctx, o.sm); err != nil {
				return o, err
			}
		}
		return r.createNext(ctx, o)
	case actionUpdateMachine:
		return r.updateMachine(ctx, o)
	case actionDeleteMachine:
		return r.deleteMachine(ctx, o, next.deletionCause)
	case actionDeleteChildren:
		return r.deleteChildren(ctx, o)
	default:
		return r.removeFinalizer(ctx, o)
	}
}
