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
	"errors"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// part is what this controller alone says in status; the Paused condition is written by Cluster API's
// helper, the rest by the nodetaints controller. News is what a person has to mend, and that somebody
// overrides the schedule.
var ownedStatus = status.OwnedFields[*v1alpha1.ScheduledMachine]{
	Conditions: []string{
		v1alpha1.ReadyCondition,
		v1alpha1.StalledCondition,
		v1alpha1.ScheduleActiveCondition,
		v1alpha1.ScheduleValidCondition,
		v1alpha1.ObjectsValidCondition,
		v1alpha1.MachineReadyCondition,
		v1alpha1.MachineUpToDateCondition,
	},
	Copy: func(from, to *v1alpha1.ScheduledMachine) {
		existing := to.Status
		to.Status = *from.Status.DeepCopy()
		to.Status.NodeRef, to.Status.AppliedNodeTaints, to.Status.NodeWork, to.Status.Conditions = existing.NodeRef, existing.AppliedNodeTaints, existing.NodeWork, existing.Conditions
	},
	Events: func(_, sm *v1alpha1.ScheduledMachine, emit status.EmitFunc) {
		if c := conditions.Get(sm, v1alpha1.ScheduleActiveCondition); c != nil && schedule.Overridden(c.Reason) {
			emit(corev1.EventTypeNormal, v1alpha1.OverriddenEvent, c.Message)
		}
		for _, t := range []string{v1alpha1.ScheduleValidCondition, v1alpha1.ScheduleActiveCondition, v1alpha1.MachineReadyCondition, v1alpha1.ObjectsValidCondition} {
			c := conditions.Get(sm, t)
			if c != nil && (c.Status == metav1.ConditionFalse && status.NeedsUserAction(c.Reason) || c.Reason == v1alpha1.TemplateWillGoReason) {
				emit(corev1.EventTypeWarning, c.Reason, c.Message)
			}
		}
	},
}

// report is what is told of a reconcile: in the end what it observed, which changes no more, and where
// it came to rest.
type statusBuilder struct {
	observed // Its sm is a copy, into which status is written.
	next     step
	// problem is what a person has to mend.
	problem *problem
	// turns is when status says something else though nothing has happened, and recheck when to ask
	// again for what ObjectsValid says; zero: never.
	refreshAt, preflightRetryAt time.Time
}

func newStatusBuilder(o observed, next step, err error) *statusBuilder {
	s := &statusBuilder{observed: o, next: next, problem: next.problem}
	s.sm = o.sm.DeepCopy()
	if s.currentObjectsValid() == nil { // That of another spec would be read as if it spoke of this one.
		conditions.Delete(s.sm, v1alpha1.ObjectsValidCondition)
	}
	if s.problem == nil && err != nil && !apierrors.IsConflict(err) { // The retry of a write that lost a race follows at once.
		reason := v1alpha1.CreateFailedReason
		if s.want != schedule.On || next.action == actionDeleteMachine || next.action == actionDeleteChildren {
			reason = v1alpha1.DeleteFailedReason
		}
		s.problem = asProblem(reason, err)
	}
	return s
}

// nothingLeft tells whether no Machine and no object of ours exists, nor is to.
func (s *statusBuilder) isFullyShutDown() bool {
	return s.want != schedule.On && s.want != schedule.Keep && s.machine == nil && !s.next.waiting && s.problem == nil
}

// write writes the record of a shutdown, and then status, which may rest on it.
func (r *Reconciler) writeStatus(ctx context.Context, s *statusBuilder, before *v1alpha1.ScheduledMachine) error {
	if !equality.Semantic.DeepEqual(before.Annotations, s.sm.Annotations) {
		written, err := status.Metadata(ctx, r.Client, before, func(sm *v1alpha1.ScheduledMachine) { sm.Annotations = s.sm.Annotations })
		if !written {
			return err
		}
		r.emitShutdownEvent(ctx, s)
	}
	return status.Write(ctx, status.Writer{Client: r.Client, Live: r.APIReader, Cache: r.StatusCache, Recorder: r.Recorder}, ownedStatus, before, s.sm)
}

func (r *Reconciler) emitShutdownEvent(ctx context.Context, s *statusBuilder) {
	switch _, started := s.sm.Annotations[v1alpha1.ShutdownSinceAnnotation]; {
	case started:
		r.Recorder.Eventf(s.sm, corev1.EventTypeNormal, v1alpha1.ShutdownStartedEvent, "%s; %s", strings.TrimSuffix(s.message, "."), s.next.message)
		ctrl.LoggerFrom(ctx).Info("Shutdown started", "Machine", s.machine.Name, "deadline", s.next.requeueAt)
	case s.isScheduledToRun() && s.machine != nil && !isDeleting(s.machine):
		r.Recorder.Eventf(s.sm, corev1.EventTypeNormal, v1alpha1.ShutdownCancelledEvent, "The window opened again: Machine %s stays", s.machine.Name)
		ctrl.LoggerFrom(ctx).Info("Shutdown cancelled: the window opened again", "Machine", s.machine.Name)
	}
}

// problem is a reason of MachineReady or ObjectsValid, and a message that names the remedy. It is
// an error that a person has to mend.
type problem struct{ reason, message string }

func (p *problem) Error() string { return p.message }

// taken is the problem that an object has a name that we need, and is not ours.
func nameTaken(o client.Object) *problem {
	kind := o.GetObjectKind().GroupVersionKind().Kind
	if kind == "" {
		kind = "Machine" // Typed objects read through a client carry no kind.
	}
	return &problem{v1alpha1.NameTakenReason, fmt.Sprintf("%s %s exists and does not belong to this ScheduledMachine; it is left alone. "+
		"Delete it, or give the ScheduledMachine another name", kind, o.GetName())}
}

// asProblem returns the problem that an error is, or makes one of it, with the remedy where the
// manager lacks a right.
func asProblem(reason string, err error) *problem {
	var p *problem
	switch {
	case errors.As(err, &p):
		return p
	case apierrors.IsForbidden(err) && strings.Contains(err.Error(), " cannot "): // Quotas and webhooks forbid as well.
		return &problem{reason, fmt.Sprintf("%v. What the manager may not do is granted with a ClusterRole labelled "+
			"5spot.finos.org/aggregate-to-manager: \"true\"", err)}
	default:
		return &problem{reason, err.Error()}
	}
}

// say says in status what was read and done. served finds the version of a kind that is served.
func (s *statusBuilder) computeStatus(servedVersion func(schema.GroupKind) (schema.GroupVersionKind, error)) {
	st := &s.sm.Status
	st.ObservedGeneration = s.sm.Generation
	st.InSchedule = ptr.To(s.active)
	st.NextActivation, st.NextCleanup = timeOrNil(s.nextActivation), timeOrNil(s.nextCleanup)
	st.NextChange = timeOrNil(earliest(s.nextActivation, s.nextCleanup))
	s.setReferences(servedVersion)
	if s.cluster != nil {
		st.ClusterRef = clusterReference(s.sm)
	}
	st.Phase = s.phase()
	s.setCondition(s.scheduleValidCondition())
	s.setCondition(s.scheduleActiveCondition())
	s.setCondition(s.machineReadyCondition())
	s.setCondition(s.readyCondition())
	s.recordStart()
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

// writeReferences names the Machine and its children, or those made so far.
func (s *statusBuilder) setReferences(servedVersion func(schema.GroupKind) (schema.GroupVersionKind, error)) {
	st := &s.sm.Status
	var children childPair[*v1alpha1.ObjectReference]
	if s.machine == nil {
		st.MachineRef, st.ProviderID = nil, ""
		for _, c := range s.sources.all() {
			if obj := s.children.get(c.role); obj != nil {
				children.set(c.role, s.objectReference(obj.GroupVersionKind()))
			}
		}
	} else {
		st.MachineRef = s.objectReference(clusterv1.GroupVersion.WithKind("Machine"))
		st.LastScheduledTime = ptr.To(s.machine.CreationTimestamp)
		st.ProviderID = s.machine.Spec.ProviderID
		kinds := machineChildKinds(s.machine)
		for _, c := range s.sources.all() {
			if gvk, err := servedVersion(kinds.get(c.role)); err == nil { // Else the kind is not served any more.
				children.set(c.role, s.objectReference(gvk))
			}
		}
	}
	if children.infrastructure != nil || s.isFullyShutDown() {
		st.InfrastructureRef = children.infrastructure
	}
	if children.bootstrap != nil || s.isFullyShutDown() {
		st.BootstrapRef = children.bootstrap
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
	case s.reason == v1alpha1.KillSwitchReason:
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

// notFound tells whether the spec names a Cluster or a schedule that is not there.
func (s *statusBuilder) hasMissingReference() bool {
	return s.reason == v1alpha1.ClusterNotFoundReason || s.reason == v1alpha1.ScheduleNotFoundReason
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
		return newCondition(t, metav1.ConditionFalse, s.problem.reason, s.problem.message)
	case s.next.waiting:
		return newCondition(t, metav1.ConditionFalse, s.next.reason, s.next.message)
	case s.machine == nil:
		return newCondition(t, metav1.ConditionFalse, v1alpha1.NoMachineReason, s.message)
	case isDeleting(s.machine):
		return newCondition(t, metav1.ConditionFalse, v1alpha1.MachineDeletingReason, "")
	}
	ready := conditions.Get(s.machine, clusterv1.MachineReadyCondition)
	if ready == nil {
		return newCondition(t, metav1.ConditionUnknown, v1alpha1.MachineNotReadyReason, fmt.Sprintf("Machine %s reports no Ready condition yet", s.machine.Name))
	}
	if ready.Status == metav1.ConditionTrue {
		return newCondition(t, ready.Status, ready.Reason, ready.Message)
	}
	return newCondition(t, ready.Status, ready.Reason, s.withDiagnostics(ready.Message))
}
