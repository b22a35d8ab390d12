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
	"time"

	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// cacheRetry is the requeue delay while the cache lacks a recent write, in case no watch event follows.
const cacheRetry = 500 * time.Millisecond

// report writes the status for the snapshot and the result with which the steps have ended, and returns when to
// reconcile again.
func (r *Reconciler) report(ctx context.Context, s state.Snapshot, fault report.Fault, result decide.Result) (ctrl.Result, error) {
	switch {
	case state.IsDeleting(s.ScheduledMachine) && len(s.ScheduledMachine.Finalizers) == 0:
		return ctrl.Result{}, result.Err // The last finalizer was removed, so there is no status to write.
	case s.Freshness == state.Outdated:
		return report.Later(s, cacheRetry), result.Err
	case result.Err == nil && result.Step.Postponed.IsBrief():
		return ctrl.Result{Priority: new(report.Priority(s.ScheduledMachine)), RequeueAfter: result.Step.Postponed.HangingFor}, nil
	}

	findings := r.observer.Findings(ctx, s, result)
	if report.NamesFinalizers(s) {
		findings.Undeleted = r.observer.Undeleted(ctx, s)
	}
	computed := report.Compute(report.Input{Snapshot: s, Fault: fault, Result: result, Findings: findings, RemovalFailure: r.recallFailure(s)})
	updated := computed.ScheduledMachine
	if delay := r.progress.Delay(s.ScheduledMachine, updated, s.RealNow); delay > 0 {
		return report.Later(s, requeue.After(s.Now, s.Now.Add(delay), requeue.Next(s.Now, computed.RequeueAt))), result.Err
	}
	hasNewMessage := conditions.GetMessage(s.ScheduledMachine, v1alpha1.MachineReadyCondition) != conditions.GetMessage(updated, v1alpha1.MachineReadyCondition)
	if hasNewMessage && result.Drain != nil && result.Drain.Obstacle != "" {
		ctrl.LoggerFrom(ctx).Info("The drain is not complete", "Machine", s.Machine.Name, "obstacle", result.Drain.Obstacle)
	}
	err := status.Write(ctx, r.statusWriter(), report.OwnedFields, s.ScheduledMachine, updated)
	err = errors.Join(result.Err, err, r.actor.FollowStatus(ctx, s, updated))
	return computed.Result(s.Now, r.Clock.Now()), err
}

// reportPause updates the verdict of a paused ScheduledMachine that has a status.
func (r *Reconciler) reportPause(ctx context.Context, s state.Snapshot) error {
	if !conditions.IsTrue(s.ScheduledMachine, v1alpha1.PausedCondition) || !conditions.Has(s.ScheduledMachine, v1alpha1.ReadyCondition) {
		return nil
	}
	updated, endsFailure := report.Paused(s)
	if endsFailure {
		r.failures.Delete(s.ScheduledMachine.UID)
	}
	return status.Write(ctx, status.Writer{Client: r.Client, Recorder: r.Recorder}, report.PausedFields, s.ScheduledMachine, updated)
}

func (r *Reconciler) statusWriter() status.Writer {
	return status.Writer{Client: r.Client, Live: r.APIReader, Cache: r.StatusCache, Recorder: r.Recorder}
}
