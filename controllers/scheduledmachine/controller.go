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

// Package scheduledmachine makes a Machine exist while its ScheduledMachine's
// window is open.
//
// What there is is read into one record (observe.go). From that a pure function says what to do now
// (decide.go): one write, which is done (create.go, update.go, going.go), and it is asked again, or one
// wait, which status tells (status.go). Spec, metadata, objects and the clock tell all; between
// reconciles nothing is remembered but which Machines were made or deleted a moment ago, before the
// cache shows it.
package scheduledmachine

import (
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
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

const controllerName = "scheduledmachine"

// The ScheduledMachine itself: read, finalizer and owner references, status.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines/status,verbs=patch
// It is deleted once its Cluster is gone. OwnerReferencesPermissionEnforcement, which OpenShift turns on, asks for this right as well of whoever changes owner references.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines,verbs=delete
// Owner references with blockOwnerDeletion to a ScheduledMachine, where OwnerReferencesPermissionEnforcement is on.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduledmachines/finalizers,verbs=update
// An override takes the schedule's place until it ends, and is deleted then. One that was written by hand gets its ScheduledMachine for an owner.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduleoverrides,verbs=get;list;watch;patch;delete
// A SharedSchedule says when the Machines of many exist.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=sharedschedules,verbs=get;list;watch
// The Cluster is read for existence, pause and deletion.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=get;list;watch
// Machines are what this controller makes, keeps labelled and deletes.
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines,verbs=get;list;watch;create;patch;delete
// The contract label of an embedded kind stands on its CRD; only metadata is read.
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,verbs=get;list;watch
// A Secret that has the name of the one that a bootstrap provider will write must not be somebody else's.
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get
// What happened is told by Events.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch
// A Metal3DataClaim bears the Metal3Machine's name, and outlives it by a moment.
// +kubebuilder:rbac:groups=infrastructure.cluster.x-k8s.io,resources=metal3dataclaims,verbs=get

// Reconciler makes a Machine exist while its ScheduledMachine's window is open.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Cache tells whether a kind's objects are known to it yet.
	Cache cache.Cache
	// APIReader reads from the API server, where a stale answer would do harm.
	APIReader client.Reader
	// StatusCache is shared by the controllers that write the status of the same objects. It is optional.
	StatusCache *status.WriteCache
	// Recorder takes the Events.
	Recorder record.EventRecorder
	// Clock is asked for the time; the real clock in production.
	Clock clock.PassiveClock
	// Answers asks a workload cluster whether it is there, and says when it last was. Where it is nil,
	// Machines go at once, also many of a cluster that does not answer.
	Answers func(ctx context.Context, cluster client.ObjectKey) (sm bool, last time.Time)
	// WatchFilterValue limits the controller to objects with that value of the
	// label cluster.x-k8s.io/watch-filter; empty means all.
	WatchFilterValue string

	childWatcher childWatcher
	queue        queue
	expectations expectations
	preflight    preflight
	throttle     deletionThrottle
	// making counts the Machines that are being made now.
	creationsInFlight atomic.Int32
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	log := ctrl.LoggerFrom(ctx).WithValues("controller", controllerName)
	filter := predicates.ResourceHasFilterLabel(mgr.GetScheme(), log, r.WatchFilterValue)
	// The priority of a ScheduledMachine is that of its place in the queue.
	options.UsePriorityQueue = ptr.To(true)
	r.expectations = newExpectations()

	c, err := ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		Watches(&v1alpha1.ScheduledMachine{}, enqueueByPriority, builder.WithPredicates(filter)).
		Watches(&clusterv1.Machine{}, enqueueOwner(), builder.WithPredicates(r.expectations.clearOnMachineEvents())).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(index.ScheduledMachinesOf(r.Client)),
			builder.WithPredicates(filter, index.ClusterLifecycle())).
		Watches(&v1alpha1.ScheduleOverride{}, handler.EnqueueRequestsFromMapFunc(overrides.Of(v1alpha1.ScheduledMachineOverrideSuffix))).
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
	r.childWatcher.controller, r.childWatcher.cache, r.childWatcher.scheme, r.childWatcher.log = c, mgr.GetCache(), mgr.GetScheme(), log
	return nil
}

// Reconcile brings one ScheduledMachine's Machine into the state that its
// schedule asks for now.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (_ ctrl.Result, reterr error) {
	sm := &v1alpha1.ScheduledMachine{}
	if err := r.Client.Get(ctx, req.NamespacedName, sm); err != nil || !index.Ours(sm, r.WatchFilterValue) {
		r.preflight.forget(req.NamespacedName)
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
	// Before anything else is written, deletion included: in the middle of
	// `clusterctl move` the source must neither gain a finalizer nor lose a Machine.
	if err != nil || o.paused {
		return ctrl.Result{}, err
	}
	if o.awaitingCache {
		result := requeueSoon
		if o.want != schedule.On { // A killSwitch must not wait behind others' Machines.
			result.Priority = requeuePriority(sm)
		}
		return result, nil
	}
	written, err := r.ensureMetadata(ctx, o)
	if written {
		return ctrl.Result{}, nil // What was written is an event that brings the next reconcile.
	}
	next := step{}
	if err == nil || o.want != schedule.On { // What is to go needs no owner.
		var stepErr error
		o, next, stepErr = r.runSteps(ctx, o)
		err = errors.Join(err, stepErr)
	}
	if isDeleting(o.sm) && len(o.sm.Finalizers) == 0 {
		return ctrl.Result{}, err // It is gone.
	}
	s = newStatusBuilder(o, next, err)
	s.updateShutdownAnnotation()
	if err == nil {
		if r.shouldDeferStatus(o.sm, s) {
			return requeueSoon, nil
		}
		r.runPreflight(ctx, s)
	}
	r.setMachineUpToDate(ctx, s)
	s.computeStatus(func(gk schema.GroupKind) (schema.GroupVersionKind, error) { return r.servedVersion(ctx, gk) })
	if err = errors.Join(err, r.writeStatus(ctx, s, o.sm), r.reconcileOverride(ctx, s)); err != nil {
		return ctrl.Result{Priority: requeuePriority(sm)}, err
	}
	// Not before status is known: what it says may turn with time.
	return ctrl.Result{Priority: requeuePriority(sm), RequeueAfter: s.requeueAfter(r.Clock.Now())}, nil
}

// A ScheduledMachine goes with its Cluster, and with `clusterctl move`, but does not have it as an
// owner: Argo CD would never prune it
// (https://github.com/argoproj/gitops-engine/blob/b89b0871b414/pkg/cache/cluster.go, GetManagedLiveObjs).
// clusterctl takes it along, with what it owns, for the label move-hierarchy of its CRD; the end of
// its Cluster is noticed here.

// ensureMetadata writes the finalizer, and takes the Cluster off the owners, where earlier versions
// put it, in one request. A ScheduledMachine that has not had its Cluster made nothing that would
// have to be cleaned up.
func (r *Reconciler) ensureMetadata(ctx context.Context, o observed) (written bool, err error) {
	if isDeleting(o.sm) {
		return false, nil
	}
	if o.cluster == nil {
		return r.deleteIfClusterGone(ctx, o.sm)
	}
	clusterRecorded := hadCluster(o.sm) // Status has it.
	isLegacyOwner := func(owner metav1.OwnerReference) bool { return clusterRecorded && owner.UID == o.cluster.UID }
	if controllerutil.ContainsFinalizer(o.sm, v1alpha1.ScheduledMachineFinalizer) && !slices.ContainsFunc(o.sm.OwnerReferences, isLegacyOwner) {
		return false, nil
	}
	if _, err = status.Metadata(ctx, r.Client, o.sm.DeepCopy(), func(sm *v1alpha1.ScheduledMachine) {
		controllerutil.AddFinalizer(sm, v1alpha1.ScheduledMachineFinalizer)
		sm.OwnerReferences = slices.DeleteFunc(sm.OwnerReferences, isLegacyOwner)
	}); err != nil {
		return false, asProblem(v1alpha1.CreateFailedReason, fmt.Errorf("writing finalizers and owners: %w", err))
	}
	return true, nil
}

// hadCluster tells whether status says of this very object that its Cluster was there. One that was
// moved or restored, with its status or without, may be there before its Cluster.
func hadCluster(sm *v1alpha1.ScheduledMachine) bool {
	return ptr.Equal(sm.Status.ClusterRef, clusterReference(sm))
}

// clusterReference is what status has of a Cluster that is there.
func clusterReference(sm *v1alpha1.ScheduledMachine) *v1alpha1.ClusterReference {
	return &v1alpha1.ClusterReference{Name: sm.Spec.ClusterName, ScheduledMachineUID: string(sm.UID)}
}

// act does what is to be done, step by step, until something has to be waited for. It returns what is
// there then, and the step at which it came to rest or failed.
func (r *Reconciler) runSteps(ctx context.Context, o observed) (observed, step, error) {
	if o.want == schedule.On && o.machine == nil {
		r.creationsInFlight.Add(1)
		defer r.creationsInFlight.Add(-1)
	}
	done := sets.Set[action]{}
	for {
		next := decide(o)
		switch {
		case next.action == actionNone, done.Has(next.action): // What has no effect is not done again and again.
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
		if next.action != actionCreate { // Each creates something else.
			done.Insert(next.action)
		}
		after, err := r.runStep(ctx, o, next)
		if err != nil {
			return o, next, err
		}
		o = after
	}
}

// do does one thing, and returns what is there now.
func (r *Reconciler) runStep(ctx context.Context, o observed, next step) (observed, error) {
	switch next.action {
	case actionCreate:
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
