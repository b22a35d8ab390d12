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

// Package sharedschedule updates the status of SharedSchedules at every schedule transition and after every
// edit. The status is for users and external tools. ScheduledMachines evaluate the SharedSchedule's spec
// directly, so their transitions never wait for this controller.
package sharedschedule

import (
	"context"
	"errors"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/predicates"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/queue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

const controllerName = "sharedschedule"

// Read SharedSchedules, including those referenced in exceptionsFrom.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=sharedschedules,verbs=get;list;watch
// Report whether a SharedSchedule is active and when it changes next.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=sharedschedules/status,verbs=patch
// Read overrides of SharedSchedules, record their target, and delete them with it or a day after they expire.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduleoverrides,verbs=get;list;watch;patch;delete
// Emit Events when a SharedSchedule is invalid or overridden.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Reconciler writes the status of SharedSchedules.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Recorder emits Events on SharedSchedules.
	Recorder record.EventRecorder
	// Clock provides the time at which schedules are evaluated.
	Clock clock.PassiveClock
	// WatchFilterValue limits the controller to objects whose cluster.x-k8s.io/watch-filter label has this
	// value. If it is empty, all objects are reconciled.
	WatchFilterValue string
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	log := ctrl.LoggerFrom(ctx).WithValues("controller", controllerName)
	recount := queue.EnqueueAfter(recountDelay, referencedSchedules)
	return ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		For(&v1alpha1.SharedSchedule{}, builder.WithPredicates(predicates.ResourceHasFilterLabel(mgr.GetScheme(), log, r.WatchFilterValue))).
		Watches(&v1alpha1.ScheduleOverride{}, handler.EnqueueRequestsFromMapFunc(overrides.MapToTarget(v1alpha1.SharedScheduleOverrideSuffix))).
		Watches(&v1alpha1.SharedSchedule{}, handler.EnqueueRequestsFromMapFunc(r.dependentSchedules), builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&v1alpha1.SharedSchedule{}, recount, builder.WithPredicates(referencesChanged)).
		Watches(&v1alpha1.ScheduledMachine{}, recount, builder.WithPredicates(referencesChanged)).
		Watches(&v1alpha1.ScheduledPool{}, recount, builder.WithPredicates(referencesChanged)).
		Complete(overrides.DeletingOrphans(r, r.Client, mgr.GetAPIReader(), &v1alpha1.SharedSchedule{}))
}

// dependentSchedules maps a SharedSchedule to the SharedSchedules that list it in exceptionsFrom.
func (r *Reconciler) dependentSchedules(ctx context.Context, o client.Object) []reconcile.Request {
	list := &v1alpha1.SharedScheduleList{}
	if err := index.TakingFrom(ctx, r.Client, client.ObjectKeyFromObject(o), list); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list the SharedSchedules that import exceptions from a changed SharedSchedule")
	}
	return object.RequestsForItems(list.Items, nil)
}

// Reconcile updates the status of one SharedSchedule, and requeues at its next transition.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	s := &v1alpha1.SharedSchedule{}
	if err := r.Client.Get(ctx, req.NamespacedName, s); err != nil || !index.Ours(s, r.WatchFilterValue) {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	objects, err := inputs.ReadSharedSchedule(ctx, r.Client, s)
	if err != nil {
		return ctrl.Result{}, err
	}

	users, err := r.countUsers(ctx, req.NamespacedName)
	if err != nil {
		return ctrl.Result{}, err
	}

	before, now := s.DeepCopy(), r.Clock.Now()
	computeStatus(objects, now)
	s.Status.Users = &users

	coverageChanges := setCoverage(s, now)
	result := status.SetStalled(s, util.LowestNonZeroResult(requeueAt(s.Status.NextTransitionTime.Time, now), requeueAt(coverageChanges, now)))
	err = status.Write(ctx, status.Writer{Client: r.Client, Recorder: r.Recorder}, ownedStatus, before, s)
	if objects.Override != nil {
		// Keep an expired override for the longest possible grace period. Machines that it stopped or kept running
		// may still be shutting down, and their grace period is counted from the override's times.
		end := objects.Override.Spec.Until.Time
		deleteAt := end.Add(inputs.MaxTimeout)
		for _, due := range []time.Time{end, deleteAt} {
			result = util.LowestNonZeroResult(result, requeueAt(due, now))
		}
		err = errors.Join(err, overrides.Reconcile(ctx, r.Client, objects.Override, s, !deleteAt.After(now)))
	}
	return result, err
}

// requeueAt returns a result that requeues at next. It does not requeue if next is zero or in the past.
func requeueAt(next, now time.Time) ctrl.Result {
	return ctrl.Result{RequeueAfter: max(next.Sub(now), 0)}
}

// computeStatus evaluates the SharedSchedule at the given time and stores the result in its status.
func computeStatus(objects inputs.SharedObjects, now time.Time) {
	plan, errs := objects.Plan()
	state, s := plan.At(now), objects.SharedSchedule
	activation, cleanup := plan.Edges(now)
	s.Status = v1alpha1.SharedScheduleStatus{
		Conditions:     s.Status.Conditions,
		NextActivation: metav1.NewTime(activation), NextCleanup: metav1.NewTime(cleanup), NextTransitionTime: metav1.NewTime(state.Until),
		ObservedGeneration: s.Generation,
	}

	if schedule.IsScheduleReason(state.Reason) {
		s.Status.Active = new(state.Wants == schedule.On)
	}

	ready := metav1.Condition{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionTrue, Reason: state.Reason, Message: state.Message}
	if state.Missing != "" && schedule.Overridden(state.Reason) { // An override must not hide the problem.
		ready.Reason = v1alpha1.ScheduleNotFoundReason
		ready.Message = state.Missing
	}
	if len(errs) > 0 { // Report an invalid spec even if the schedule is disabled.
		ready.Reason = v1alpha1.InvalidSpecReason
		ready.Message = errs.ToAggregate().Error()
	}
	if status.NeedsUserAction(ready.Reason) {
		ready.Status = metav1.ConditionFalse
	}
	status.Set(s, ready)
}

// setCoverage reports how far the exceptions reach. It returns the time at which to report it again, or zero if the
// report will not change.
func setCoverage(s *v1alpha1.SharedSchedule, now time.Time) time.Time {
	coverage := schedule.CoverageOf(s.Spec)
	if coverage == nil {
		conditions.Delete(s, v1alpha1.ExceptionsCurrentCondition)
		return time.Time{}
	}

	reason, message, until := coverage.At(now)
	current := metav1.Condition{Type: v1alpha1.ExceptionsCurrentCondition, Status: metav1.ConditionFalse, Reason: reason, Message: message}
	if reason == v1alpha1.ExceptionsCurrentReason {
		current.Status = metav1.ConditionTrue
	}

	s.Status.CoversUntil = coverage.LastDay
	status.Set(s, current)
	if nextYear := now.AddDate(1, 0, 0); until.After(nextYear) {
		return nextYear // The time until 9999-12-31 does not fit in a time.Duration.
	}
	return until
}

// ownedStatus covers the whole status of a SharedSchedule. An Event is emitted when the schedule needs user
// action, is overridden or runs out of exceptions.
var ownedStatus = status.OwnedFields[*v1alpha1.SharedSchedule]{
	Copy: func(from, to *v1alpha1.SharedSchedule) { to.Status = *from.Status.DeepCopy() },
	Events: func(_, s *v1alpha1.SharedSchedule, emit status.EmitFunc) {
		if c := conditions.Get(s, v1alpha1.ExceptionsCurrentCondition); c != nil && c.Status == metav1.ConditionFalse {
			emit(corev1.EventTypeWarning, c.Reason, c.Message)
		}
		switch c := conditions.Get(s, v1alpha1.ReadyCondition); {
		case c.Status == metav1.ConditionFalse:
			emit(corev1.EventTypeWarning, c.Reason, c.Message)
		case schedule.Overridden(c.Reason):
			emit(corev1.EventTypeNormal, v1alpha1.OverriddenEvent, c.Message)
		}
	},
}
