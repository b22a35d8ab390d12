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

// Package sharedschedule tells in the status of SharedSchedules what they say now, once at each edge and
// edit, for people and for others' programs. ScheduledMachines go by the spec, so that no edge of theirs
// waits for this.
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
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/overrides"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

const controllerName = "sharedschedule"

// A SharedSchedule is read with those whose exceptions it takes.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=sharedschedules,verbs=get;list;watch
// Its status says whether it is on, and until when.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=sharedschedules/status,verbs=patch
// An override takes its place until it ends, and is deleted a day later. One that was written by hand gets its SharedSchedule for an owner.
// +kubebuilder:rbac:groups=5spot.finos.org,resources=scheduleoverrides,verbs=get;list;watch;patch;delete
// What is wrong with it is told by Events, too.
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Reconciler writes the status of SharedSchedules.
type Reconciler struct {
	// Client reads through the manager's cache.
	Client client.Client
	// Recorder takes the Events.
	Recorder record.EventRecorder
	// Clock is asked for the time; the real clock in production.
	Clock clock.PassiveClock
	// WatchFilterValue limits the controller to objects with that value of the
	// label cluster.x-k8s.io/watch-filter; empty means all.
	WatchFilterValue string
}

// SetupWithManager registers the controller with the manager.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	log := ctrl.LoggerFrom(ctx).WithValues("controller", controllerName)
	return ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		For(&v1alpha1.SharedSchedule{}, builder.WithPredicates(predicates.ResourceHasFilterLabel(mgr.GetScheme(), log, r.WatchFilterValue))).
		Watches(&v1alpha1.ScheduleOverride{}, handler.EnqueueRequestsFromMapFunc(overrides.Of(v1alpha1.SharedScheduleOverrideSuffix))).
		Watches(&v1alpha1.SharedSchedule{}, handler.EnqueueRequestsFromMapFunc(r.takers), builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Complete(r)
}

// takers maps a SharedSchedule to those that take exceptions from it.
func (r *Reconciler) takers(ctx context.Context, o client.Object) []reconcile.Request {
	list := &v1alpha1.SharedScheduleList{}
	if err := index.TakingFrom(ctx, r.Client, client.ObjectKeyFromObject(o), list); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Telling SharedSchedules of another's exceptions")
	}
	var requests []reconcile.Request
	for i := range list.Items {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&list.Items[i])})
	}
	return requests
}

// Reconcile says what one SharedSchedule says now, and wakes at its next edge.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	s := &v1alpha1.SharedSchedule{}
	if err := r.Client.Get(ctx, req.NamespacedName, s); err != nil || !index.Ours(s, r.WatchFilterValue) {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	of, err := inputs.ReadSharedSchedule(ctx, r.Client, s)
	if err != nil {
		return ctrl.Result{}, err
	}
	before, now := s.DeepCopy(), r.Clock.Now()
	say(of, now)
	result := status.Stall(s, at(s.Status.NextTransitionTime.Time, now))
	err = status.Write(ctx, status.Writer{Client: r.Client, Recorder: r.Recorder}, part, before, s)
	if of.Override != nil {
		// It stays for as long as a Machine may shut down that it stopped, or had run: it says since when.
		end := of.Override.Spec.Until.Time
		gone := end.Add(inputs.MaxTimeout)
		for _, due := range []time.Time{end, gone} {
			result = util.LowestNonZeroResult(result, at(due, now))
		}
		err = errors.Join(err, overrides.Tend(ctx, r.Client, of.Override, s, !gone.After(now)))
	}
	return result, err
}

// at brings the next reconcile at an instant, unless that has passed, or is zero.
func at(next, now time.Time) ctrl.Result { return ctrl.Result{RequeueAfter: max(next.Sub(now), 0)} }

// say says in its status what a SharedSchedule asks for.
func say(of inputs.SharedObjects, now time.Time) {
	plan, errs := of.Plan()
	is, s := plan.At(now), of.SharedSchedule
	activation, cleanup := plan.Edges(now)
	s.Status = v1alpha1.SharedScheduleStatus{
		Conditions:     s.Status.Conditions,
		NextActivation: metav1.NewTime(activation), NextCleanup: metav1.NewTime(cleanup), NextTransitionTime: metav1.NewTime(is.Until),
		ObservedGeneration: s.Generation,
	}
	if schedule.Decides(is.Reason) {
		s.Status.Active = new(is.Wants == schedule.On)
	}
	ready := metav1.Condition{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionTrue, Reason: is.Reason, Message: is.Message}
	if len(errs) > 0 { // Also while it is not enabled.
		ready.Reason, ready.Message = v1alpha1.InvalidSpecReason, errs.ToAggregate().Error()
	}
	if status.NeedsUserAction(ready.Reason) {
		ready.Status = metav1.ConditionFalse
	}
	status.Set(s, ready)
}

// part is all of the status. News is what a person has to mend, and that somebody overrides it.
var part = status.OwnedFields[*v1alpha1.SharedSchedule]{
	Copy: func(from, to *v1alpha1.SharedSchedule) { to.Status = *from.Status.DeepCopy() },
	Events: func(_, now *v1alpha1.SharedSchedule, tell status.EmitFunc) {
		switch c := conditions.Get(now, v1alpha1.ReadyCondition); {
		case c.Status == metav1.ConditionFalse:
			tell(corev1.EventTypeWarning, c.Reason, c.Message)
		case schedule.Overridden(c.Reason):
			tell(corev1.EventTypeNormal, v1alpha1.OverriddenEvent, c.Message)
		}
	},
}
