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

package drains

import (
	"cmp"
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/drain"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/scaledown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// maxAttemptBytes limits the message that an attempt stores on its Machine.
const maxAttemptBytes = 2048

// drain makes one attempt to drain the Node, and sets its progress and result in desired. The start is stored before the
// first attempt.
func (r *Reconciler) drain(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine, desired *metav1.ObjectMeta) (ctrl.Result, error) {
	if conditions.IsTrue(machine, clusterv1.PausedCondition) { // The drain starts again when Cluster API has noticed the end of the pause.
		return ctrl.Result{}, nil
	}

	now := time.Now() // Not r.Clock, because drains are timed in real time, as in Cluster API.
	now = instants.Latest(now, shutdown.ResumedAt(machine, now))
	progress := scaledown.CurrentDrain(machine)
	isPaused, resumedAt, err := r.pauseOfPool(ctx, machine, progress.Started)
	if isPaused || err != nil { // The end of that pause does not change the Machine.
		return ctrl.Result{RequeueAfter: drain.PollInterval}, err
	}

	state := scaledown.ShutdownOf(machine)
	if progress.Started.IsZero() || progress.Started.Before(resumedAt) {
		shutdown.Drain{Started: instants.Latest(now, resumedAt)}.SetOn(desired)
		state.Attempt = scaledown.Attempt{}
		state.SetOn(desired)
		return ctrl.Result{}, nil
	}

	report := drain.Report{IsOver: true, Progress: progress}
	if r.Nodes.MayHaveNode(machine) {
		timeouts := ptr.Deref(state.DrainLimit, scaledown.DrainLimit{}).Policy().TimeoutsOf(machine)
		report = r.Drainer.Drain(ctx, drain.Request{Cluster: cluster, Machine: machine, Skips: drain.SkipsOf(machine), Timeouts: timeouts, Now: now})
	}
	if report.Postponed {
		return ctrl.Result{RequeueAfter: report.RetryAfter}, nil
	}

	state.Attempt = attemptOf(report)
	state.SetOn(desired)
	report.Progress.SetOn(desired)
	return ctrl.Result{RequeueAfter: cmp.Or(report.RetryAfter, drain.PollInterval)}, nil // A Pod that tolerates the cordon can still arrive.
}

// pauseOfPool reports whether the Machine's pool or one of its ScheduledPools is paused. Otherwise, it returns when the last
// pause of those ended that existed at the start of the drain.
func (r *Reconciler) pauseOfPool(ctx context.Context, machine *clusterv1.Machine, drainStart time.Time) (isPaused bool, resumedAt time.Time, err error) {
	p, found, err := pool.OfMember(ctx, r.Client, machine)
	if !found {
		return false, time.Time{}, err
	}

	scheduledPools, err := schedules.Schedules(ctx, pool.Indexed(r.Client), p)
	owners := []shutdown.Owner{p}
	for _, sp := range scheduledPools {
		owners = append(owners, sp)
	}

	for _, o := range owners {
		isPaused = isPaused || pause.Forbids(pause.Lifecycle, nil, o) || conditions.IsTrue(o, clusterv1.PausedCondition)
		if o.GetCreationTimestamp().Time.Before(drainStart) {
			resumedAt = instants.Latest(resumedAt, shutdown.ResumedAt(o, time.Time{}))
		}
	}
	return isPaused, resumedAt, availability.Ignore(err)
}

// attemptOf returns the part of a report that is stored on the Machine.
func attemptOf(report drain.Report) scaledown.Attempt {
	lost := report.Loss.Failure
	switch {
	case !report.IsOver:
		return scaledown.Attempt{IsRefused: report.IsRefused, Message: status.Shorten(report.Obstacle, maxAttemptBytes)}
	case lost == nil:
		return scaledown.Attempt{IsOver: true, IsLeftToClusterAPI: report.IsLeftToClusterAPI, Message: status.Shorten(report.Handover, maxAttemptBytes)}
	default:
		return scaledown.Attempt{IsOver: true, LossReason: lost.Reason, Message: status.Shorten(lost.Message, maxAttemptBytes)}
	}
}

// endFinishedDrain ends Cluster API's drain of a Node whose Pods have all finished. Before 1.15, Cluster API would keep
// waiting for those with the behavior WaitCompleted.
func (r *Reconciler) endFinishedDrain(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine) (ctrl.Result, error) {
	if !r.Drainer.FindRunning(ctx, cluster, machine).AllHaveFinished {
		return ctrl.Result{RequeueAfter: drain.PollInterval}, nil
	}

	_, err := status.Metadata(ctx, client.WithFieldOwner(r.Client, shutdown.AfterOwnDrain), machine, func(m *clusterv1.Machine) {
		shutdown.SkipDrain(&m.ObjectMeta, shutdown.AfterOwnDrain)
	})
	return ctrl.Result{}, err
}

// isDrainedByClusterAPI reports whether Cluster API is draining a Machine that a ScheduledMachine or a scheduled pool has removed.
func isDrainedByClusterAPI(machine *clusterv1.Machine) bool {
	isDraining := conditions.GetReason(machine, clusterv1.MachineDeletingCondition) == clusterv1.MachineDeletingDrainingNodeReason
	if !isDraining || metav1.HasAnnotation(machine.ObjectMeta, clusterv1.ExcludeNodeDrainingAnnotation) {
		return false
	}
	return !shutdown.DrainOf(machine).Started.IsZero() || scaledown.ShutdownOf(machine).DrainLimit != nil
}
