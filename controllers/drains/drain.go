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
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// maxAttemptBytes limits the message that an attempt stores on its Machine.
const maxAttemptBytes = 2048

// drain answers the request for a drain with one attempt, and sets its progress and result in desired.
func (r *Reconciler) drain(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine, desired *metav1.ObjectMeta) (ctrl.Result, error) {
	p, request, err := r.readRequest(ctx, machine)
	if request.Started.IsZero() || err != nil { // After a pause, the scaler writes a new request.
		return ctrl.Result{RequeueAfter: closing.PollInterval}, err
	}

	state := shutdown.PoolRecordOf(machine)
	match, _ := r.Nodes.Find(machine) // The attempt reports an error.

	if state.Attempt.IsOver && !state.Attempt.Ends(request, match.Node) { // The Node is cordoned again only without this answer.
		state.Attempt = shutdown.Attempt{}
		state.SetOn(desired)
		return ctrl.Result{}, nil
	}

	report := closing.DrainReport{IsOver: true, Progress: request}
	if r.Nodes.MayHaveNode(machine) {
		report, err = r.attempt(ctx, cluster, machine, request)
		if err != nil {
			return ctrl.Result{}, err
		}
		report.EmitLostWork(r.Recorder, p.Object)
	}
	if report.Postponed {
		return ctrl.Result{RequeueAfter: report.RetryAfter}, nil
	}

	state.Attempt = attemptOf(report)
	state.Attempt.Request = report.Progress.Started.UTC()
	if match.Node == nil { // The first attempt after a restart fills the cache.
		match, _ = r.Nodes.Find(machine)
	}
	if report.IsOver && match.Node != nil && request.Cordon().IsOn(match.Node) {
		state.Attempt.CordonedNode = match.Node.Name
		state.Attempt.CordonOrigin = shutdown.OriginOfCordon(match.Node)
	}
	state.SetOn(desired)
	report.Progress.SetOn(desired)
	return ctrl.Result{RequeueAfter: cmp.Or(report.RetryAfter, closing.PollInterval)}, nil // A Pod that tolerates the cordon can still arrive.
}

// attempt drains the Node with the timeout that the schedules have now. The copy on the Machine can predate an edit.
func (r *Reconciler) attempt(ctx context.Context, cluster *clusterv1.Cluster, machine *clusterv1.Machine, request shutdown.Drain) (closing.DrainReport, error) {
	limit, err := r.Confirm(ctx, machine, false)
	if limit == nil {
		return closing.DrainReport{Postponed: true, RetryAfter: time.Second}, err
	}

	isDueWithSameTimeout := func(withoutCache bool) (bool, error) {
		present, err := r.Confirm(ctx, machine, withoutCache)
		return present != nil && present.Timeout == limit.Timeout, err
	}
	return r.Drainer.Drain(ctx, closing.DrainRequest{
		Cluster: cluster, Machine: machine, Skips: closing.SkipsOf(machine),
		Timeouts: limit.Policy().TimeoutsOf(machine),
		Now:      instants.Latest(time.Now(), request.Started), // Drains are timed in real time, as in Cluster API.
		Confirm:  isDueWithSameTimeout,
	}), nil
}

// readRequest returns the pool of a Machine, and the drain that the scaler has requested, or the zero value.
func (r *Reconciler) readRequest(ctx context.Context, machine *clusterv1.Machine) (pool.Pool, shutdown.Drain, error) {
	p, found, err := pool.OfMember(ctx, r.Client, machine)
	if !found {
		return p, shutdown.Drain{}, err
	}

	owners, err := schedules.DrainOwners(ctx, pool.Indexed(r.Client), p)
	return p, owners.Request(machine), err
}

// attemptOf returns the part of a report that is stored on the Machine.
func attemptOf(report closing.DrainReport) shutdown.Attempt {
	lost := report.Loss.Failure
	switch {
	case !report.IsOver:
		return shutdown.Attempt{IsRefused: report.IsRefused, Message: status.Shorten(report.Obstacle, maxAttemptBytes)}
	case lost == nil:
		return shutdown.Attempt{IsOver: true, IsLeftToClusterAPI: report.IsLeftToClusterAPI, Message: status.Shorten(report.Handover, maxAttemptBytes)}
	default:
		return shutdown.Attempt{
			IsOver: true, LossReason: lost.Reason, Message: status.Shorten(lost.Message, maxAttemptBytes),
			OtherLossReasons: report.Loss.Reasons[1:], EventMessage: report.Loss.EventMessage,
		}
	}
}
