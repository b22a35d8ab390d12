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
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// reconcilePaused neither creates nor deletes a Machine. It requeues at the next transition, which changes the verdict.
func (r *Reconciler) reconcilePaused(ctx context.Context, o observed) (ctrl.Result, error) {
	machine := &clusterv1.Machine{}
	err := r.Client.Get(ctx, client.ObjectKeyFromObject(o.sm), machine)
	if client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, fmt.Errorf("reading Machine %s: %w", o.sm.Name, err)
	}
	if err == nil && ownsMachine(o.sm, machine) {
		o.machine = machine
	}
	retryAt, err := r.holdMachine(ctx, o)
	err = errors.Join(err, r.reportPause(ctx, o))
	return ctrl.Result{RequeueAfter: requeue.AfterReconcile(o.now, r.Clock.Now(), o.nextActivation, o.nextCleanup, retryAt)}, err
}

// isHeld reports whether the only pause is that of `kubectl 5spot pause`, and the Machine can stay.
func (o observed) isHeld() bool {
	onlyHolds := pause.Of(o.sm) != nil && !pause.Freezes(o.cluster, o.sm)
	return onlyHolds && o.cluster != nil && !isDeleting(o.sm)
}

// holdMachine treats the pause of `kubectl 5spot pause` like a disabled schedule, which cancels the grace period and the
// drain. The nodetaints controller then reopens the Node. holdMachine returns when to retry a postponed write, or zero.
func (r *Reconciler) holdMachine(ctx context.Context, o observed) (time.Time, error) {
	if !o.isHeld() {
		return time.Time{}, nil
	}
	o.desiredState = desiredState{want: schedule.Keep, reason: v1alpha1.DisabledReason}
	_, last, err := r.act(ctx, o)
	return last.requeueAt, err
}

// pausedStatus defines the part of the status that is updated during a pause.
var pausedStatus = status.OwnedFields[*v1alpha1.ScheduledMachine]{
	Conditions: []string{v1alpha1.ReadyCondition, v1alpha1.StalledCondition, v1alpha1.MachineReadyCondition},
	Copy: func(from, to *v1alpha1.ScheduledMachine) {
		to.Status.Verdict = from.Status.Verdict
		to.Status.Phase = from.Status.Phase
		to.Status.Outcome = from.Status.Outcome
		to.Status.LastFailedWindow = from.Status.LastFailedWindow
		to.Status.NextSize = ""
		to.Status.NextSizeTime = metav1.Time{}
	},
	Events: func(before, sm *v1alpha1.ScheduledMachine, emit status.EmitFunc) {
		if reportsShutdown(before) && !reportsShutdown(sm) {
			emit(corev1.EventTypeNormal, v1alpha1.ShutdownCancelledEvent, "Cancelled the shutdown of Machine "+sm.Name+". "+health.PauseCause(sm))
		}
	},
}

// reportPause updates the verdict. A Node that arrives during the pause is no longer missing, so that the pause counts
// neither as a failed window nor as the time of a start. Like any new Node, it ends an earlier failure.
func (r *Reconciler) reportPause(ctx context.Context, o observed) error {
	if !conditions.IsTrue(o.sm, v1alpha1.PausedCondition) || !conditions.Has(o.sm, v1alpha1.ReadyCondition) {
		return nil
	}
	s := newStatusBuilder(o, step{}, nil)
	keepsRunning := o.isHeld() && o.machine != nil && !shutdown.HasBegun(o.sm, o.machine)
	if keepsRunning && reportsShutdown(o.sm) {
		s.withdrawShutdown()
	}
	if o.hasUsableNode() && o.previousOutcome().MissingNodes != nil {
		s.sm.Status.Outcome = &v1alpha1.Outcome{WantedNodes: 1}
		s.sm.Status.LastFailedWindow = nil
		r.expectations.Delete(failureKey(o.sm.UID))
	}
	s.sm.Status.Verdict = status.VerdictOf(o.judgePause())
	return status.Write(ctx, status.Writer{Client: r.Client, Recorder: r.Recorder}, pausedStatus, o.sm, s.sm)
}

// reportsShutdown reports whether the status describes the removal of a Machine that the schedule no longer wants.
func reportsShutdown(sm *v1alpha1.ScheduledMachine) bool {
	measured := ptr.Deref(sm.Status.Outcome, v1alpha1.Outcome{})
	return sm.Status.Phase == v1alpha1.PhaseShuttingDown || measured.WantedNodes == 0 && measured.UnwantedHosts != nil
}

// withdrawShutdown removes a cancelled shutdown from the status. The next one gets a new deadline.
func (s *statusBuilder) withdrawShutdown() {
	s.want = schedule.Keep
	s.sm.Status.Phase = v1alpha1.PhaseActive
	s.sm.Status.Outcome = nil
	s.setCondition(s.machineReadyCondition())
	s.setCondition(s.readyCondition())
	status.Stall(s.sm, ctrl.Result{})
}

// judgePause returns the finding with the cause of the pause, and the change that it delays.
func (o observed) judgePause() health.Finding {
	cause := pause.Cause(o.cluster, "ScheduledMachine", o.sm)
	switch {
	case o.want == schedule.On && !o.hasUsableNode():
		return health.OfPause(cause, pause.DelaysStart)
	case o.want.Leaving() && o.machine != nil:
		return health.OfPause(cause, pause.DelaysStop)
	}
	return health.Of(v1alpha1.PausedCondition, health.OfPause(cause, pause.DelaysNothing).Message)
}
