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
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/preflight"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/stuck"
)

// ownedStatus defines the status fields and conditions that this controller writes. Cluster API's helper
// writes Paused, and the nodetaints controller writes the rest. Events are emitted for overrides and for
// problems that need user action.
var ownedStatus = status.OwnedFields[*v1alpha1.ScheduledMachine]{
	Conditions: []string{
		v1alpha1.ReadyCondition,
		v1alpha1.StalledCondition,
		v1alpha1.ScheduleActiveCondition,
		v1alpha1.ScheduleValidCondition,
		v1alpha1.ObjectsValidCondition,
		v1alpha1.MachineReadyCondition,
		v1alpha1.MachineUpToDateCondition,
		v1alpha1.NodeLeftBehindCondition,
		v1alpha1.ExceptionsCurrentCondition,
		shutdown.DrainBlockedCondition,
	},
	Copy: func(from, to *v1alpha1.ScheduledMachine) {
		existing := to.Status
		to.Status = *from.Status.DeepCopy()
		to.Status.LastNodeName = existing.LastNodeName
		to.Status.NodeRef, to.Status.AppliedNodeTaints, to.Status.NodeWork, to.Status.Conditions = existing.NodeRef, existing.AppliedNodeTaints, existing.NodeWork, existing.Conditions
		if judgesWindowAgain(existing, from.Status) {
			to.Status.LastFailedWindow = existing.LastFailedWindow
		}
	},
	Events: func(before, sm *v1alpha1.ScheduledMachine, emit status.EmitFunc) {
		if c := conditions.Get(sm, v1alpha1.ScheduleActiveCondition); c != nil && schedule.Overridden(c.Reason) {
			emit(corev1.EventTypeNormal, v1alpha1.OverriddenEvent, c.Message)
		}
		for _, t := range []string{v1alpha1.ScheduleValidCondition, v1alpha1.ScheduleActiveCondition, v1alpha1.MachineReadyCondition, v1alpha1.ObjectsValidCondition} {
			c := conditions.Get(sm, t)
			if c != nil && (c.Status == metav1.ConditionFalse && status.NeedsUserAction(c.Reason) || preflight.IsWarning(c) || c.Reason == v1alpha1.DeletionDeferredReason) {
				emit(corev1.EventTypeWarning, c.Reason, c.Message)
			}
		}
		for _, warning := range outcome.Warnings(before.Status.Outcome, sm.Status.Outcome) {
			message := warning.Message
			if ready := conditions.Get(sm, v1alpha1.ReadyCondition); ready.Reason == warning.Reason {
				message = ready.Message // Ready adds the cause and the remedy.
			}
			emit(corev1.EventTypeWarning, warning.Reason, message)
		}
		emitFailedWindow(before, sm, emit)
	},
}

func emitFailedWindow(before, sm *v1alpha1.ScheduledMachine, emit status.EmitFunc) {
	if hasNewFailedWindow(before.Status, sm.Status) {
		failed := health.OfFailedWindow(*sm.Status.LastFailedWindow)
		emit(corev1.EventTypeWarning, failed.Reason, failed.Message)
	}
}

// statusBuilder computes the status and the requeue time from the final observed state and the last step
// of a reconcile.
type statusBuilder struct {
	observed // observed.sm is a deep copy that receives the new status.
	next     step
	// problem is the failure to report in the MachineReady condition, if any.
	problem *status.Problem
	// explanation is the provider's account of a Machine that does not start or does not go away.
	explanation stuck.Explanation
	// removalFailure is a failure that was found when a Machine was removed, such as a drain timeout. It is usually nil.
	removalFailure *v1alpha1.FailedWindow
	// deletionRemedy is appended to the message about a deletion that does not end.
	deletionRemedy string
	// refreshAt is the next time at which the status changes without a watch event. preflightRetryAt is the
	// time of the next preflight check. Each is zero if not needed.
	refreshAt, preflightRetryAt time.Time
}

func newStatusBuilder(o observed, next step, err error) *statusBuilder {
	s := &statusBuilder{observed: o, next: next, problem: next.problem}
	s.sm = o.sm.DeepCopy()
	// Remove an ObjectsValid condition from an older generation, which users could mistake for a current
	// result.
	if preflight.Current(s.sm) == nil {
		conditions.Delete(s.sm, v1alpha1.ObjectsValidCondition)
	}
	// Conflicts are retried immediately and are not reported in status.
	if s.problem == nil && err != nil && !apierrors.IsConflict(err) {
		s.problem = status.AsProblem(failureReason(o, next), err)
	}
	return s
}

// failureReason returns the reason of MachineReady for a step that failed.
func failureReason(o observed, failed step) string {
	if o.want != schedule.On || failed.deletionCause != "" || failed.action == actionDeleteChildren {
		return v1alpha1.DeleteFailedReason
	}
	return v1alpha1.CreateFailedReason
}

// isFullyShutDown reports whether no Machine is scheduled, and the Machine and its objects have all been
// deleted.
func (s *statusBuilder) isFullyShutDown() bool {
	return s.want != schedule.On && s.want != schedule.Keep && s.machine == nil && !s.next.waiting && s.problem == nil
}

func (r *Reconciler) writeStatus(ctx context.Context, s *statusBuilder, before *v1alpha1.ScheduledMachine) error {
	return status.Write(ctx, r.statusWriter(), ownedStatus, before, s.sm)
}

func (r *Reconciler) statusWriter() status.Writer {
	return status.Writer{Client: r.Client, Live: r.APIReader, Cache: r.StatusCache, Recorder: r.Recorder}
}

// nameTaken returns the problem for an unrelated object that has a name the ScheduledMachine needs.
func nameTaken(o client.Object) *status.Problem {
	kind := o.GetObjectKind().GroupVersionKind().Kind
	if kind == "" {
		kind = "Machine" // The client leaves the kind empty on typed objects such as Machine.
	}
	return status.NewProblem(v1alpha1.NameTakenReason, fmt.Sprintf("%s %s exists and does not belong to this ScheduledMachine, so it will not be modified. "+
		"Delete it, or give the ScheduledMachine another name", kind, o.GetName()))
}

// computeStatus sets the status fields and conditions on s.sm. It uses servedVersion to look up the API
// versions for object references.
func (s *statusBuilder) computeStatus(servedVersion func(schema.GroupKind) (schema.GroupVersionKind, error)) {
	st := &s.sm.Status
	s.recordUsableNode()
	s.followBlockedDrain()
	measured := s.measureOutcome()
	st.LastFailedWindow = s.lastFailedWindow(measured)
	st.Outcome = measured
	if deadline := outcome.NextDeadline(st.Outcome); !deadline.IsZero() {
		s.scheduleRefresh(s.now.Add(deadline.Sub(s.realNow)))
	}
	st.ObservedGeneration = s.sm.Generation
	st.InSchedule = ptr.To(s.active)
	st.NextActivation, st.NextCleanup = timeOrNil(s.nextActivation), timeOrNil(s.nextCleanup)
	st.NextChange = timeOrNil(requeue.Earliest(s.nextActivation, s.nextCleanup))
	s.setReferences(servedVersion)
	if s.cluster != nil {
		st.ClusterRef = clusterReference(s.sm)
	}
	st.Phase = s.phase()
	s.setCondition(s.scheduleValidCondition())
	s.setCondition(s.scheduleActiveCondition())
	machineReady := s.machineReadyCondition()
	s.reportRestoredHost(machineReady)
	s.setCondition(machineReady)
	s.setCondition(s.readyCondition())
	s.recordStart()
	s.describeSchedule()
	if delay := status.Stall(s.sm, ctrl.Result{}).RequeueAfter; delay != 0 {
		s.scheduleRefresh(s.now.Add(delay))
	}
}

func timeOrNil(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return ptr.To(metav1.NewTime(t.UTC()))
}

// setReferences sets the status references to the Machine and its bootstrap and infrastructure objects, if
// they exist.
func (s *statusBuilder) setReferences(servedVersion func(schema.GroupKind) (schema.GroupVersionKind, error)) {
	st := &s.sm.Status
	var children providers.Pair[*v1alpha1.ObjectReference]
	isHostGone := s.machine == nil || s.machine.Spec.ProviderID != st.ProviderID
	if isHostGone && st.ProviderID != "" {
		st.LastProviderID = st.ProviderID
	}
	if s.machine == nil {
		st.MachineRef, st.ProviderID = nil, ""
		for _, c := range s.sources.All() {
			if obj := s.children.Get(c.Role); obj != nil {
				children.Set(c.Role, s.objectReference(obj.GroupVersionKind()))
			}
		}
	} else {
		st.MachineRef = s.objectReference(clusterv1.GroupVersion.WithKind("Machine"))
		st.LastScheduledTime = ptr.To(s.machine.CreationTimestamp)
		st.ProviderID = s.machine.Spec.ProviderID
		kinds := providers.KindsOf(s.machine)
		for _, c := range s.sources.All() {
			// Keep the previous reference if the kind is no longer served.
			if gvk, err := servedVersion(kinds.Get(c.Role)); err == nil {
				children.Set(c.Role, s.objectReference(gvk))
			}
		}
	}
	if children.Infrastructure != nil || s.isFullyShutDown() {
		st.InfrastructureRef = children.Infrastructure
	}
	if children.Bootstrap != nil || s.isFullyShutDown() {
		st.BootstrapRef = children.Bootstrap
	}
}

func (s *statusBuilder) objectReference(gvk schema.GroupVersionKind) *v1alpha1.ObjectReference {
	apiVersion, kind := gvk.ToAPIVersionAndKind()
	return &v1alpha1.ObjectReference{APIVersion: apiVersion, Kind: kind, Name: s.sm.Name, Namespace: s.sm.Namespace}
}

func (s *statusBuilder) phase() v1alpha1.Phase {
	switch {
	case s.problem != nil, s.reason == v1alpha1.InvalidSpecReason, len(s.specErrors) > 0 && s.want == schedule.Off, s.hasMissingReference():
		return v1alpha1.PhaseError
	case s.reason == v1alpha1.KillSwitchReason, s.reason == v1alpha1.ReclaimedReason:
		return v1alpha1.PhaseTerminated
	case s.want == schedule.Keep:
		return v1alpha1.PhaseDisabled
	case s.want == schedule.On && s.machine != nil && !isDeleting(s.machine):
		return v1alpha1.PhaseActive
	case s.want == schedule.On:
		return v1alpha1.PhasePending
	case s.machine != nil || s.next.waiting:
		return v1alpha1.PhaseShuttingDown
	default:
		return v1alpha1.PhaseInactive
	}
}

// hasMissingReference reports whether the spec refers to a Cluster or SharedSchedule that does not exist.
func (s *statusBuilder) hasMissingReference() bool {
	return s.reason == v1alpha1.ClusterNotFoundReason || s.missingSchedule() != ""
}

func (s *statusBuilder) setCondition(c metav1.Condition) {
	status.Set(s.sm, c)
}

func newCondition(conditionType string, conditionStatus metav1.ConditionStatus, reason, message string) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: conditionStatus, Reason: reason, Message: message}
}

func (s *statusBuilder) scheduleValidCondition() metav1.Condition {
	if len(s.specErrors) > 0 {
		return newCondition(v1alpha1.ScheduleValidCondition, metav1.ConditionFalse, v1alpha1.InvalidSpecReason, s.specErrors.ToAggregate().Error())
	}
	return newCondition(v1alpha1.ScheduleValidCondition, metav1.ConditionTrue, v1alpha1.ScheduleValidReason, "")
}

func (s *statusBuilder) scheduleActiveCondition() metav1.Condition {
	active := metav1.ConditionFalse
	switch {
	case s.want == schedule.On:
		active = metav1.ConditionTrue
	case s.reason == v1alpha1.InvalidSpecReason:
		active = metav1.ConditionUnknown
	}
	return newCondition(v1alpha1.ScheduleActiveCondition, active, s.reason, s.message)
}

func (s *statusBuilder) machineReadyCondition() metav1.Condition {
	const t = v1alpha1.MachineReadyCondition
	switch {
	case s.problem != nil:
		return newCondition(t, metav1.ConditionFalse, s.problem.Reason, s.problem.Message)
	case s.next.keepsCondition:
		return *conditions.Get(s.sm, t)
	case s.next.waiting:
		return newCondition(t, metav1.ConditionFalse, s.next.reason, s.withProviderError(s.next.message)+s.deletionRemedy)
	case s.machine == nil:
		return newCondition(t, metav1.ConditionFalse, v1alpha1.NoMachineReason, s.message)
	case isDeleting(s.machine):
		return newCondition(t, metav1.ConditionFalse, v1alpha1.MachineDeletingReason, "")
	}
	ready := s.machineReadiness()
	if ready == nil {
		return newCondition(t, metav1.ConditionUnknown, v1alpha1.MachineNotReadyReason, fmt.Sprintf("Machine %s has no Ready condition yet", s.machine.Name))
	}
	if ready.Status == metav1.ConditionTrue {
		return newCondition(t, ready.Status, ready.Reason, ready.Message)
	}
	return newCondition(t, ready.Status, ready.Reason, s.withDiagnostics(ready.Message))
}
