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

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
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

// holdMachine treats the pause of `kubectl 5spot pause` like a disabled schedule, which cancels the grace period and the
// drain. The nodetaints controller then reopens the Node. holdMachine returns when to retry a postponed write, or zero.
func (r *Reconciler) holdMachine(ctx context.Context, o observed) (time.Time, error) {
	onlyHolds := pause.Of(o.sm) != nil && !pause.Freezes(o.cluster, o.sm)
	if !onlyHolds || o.cluster == nil || isDeleting(o.sm) {
		return time.Time{}, nil
	}
	o.desiredState = desiredState{want: schedule.Keep, reason: v1alpha1.DisabledReason}
	_, last, err := r.act(ctx, o)
	return last.requeueAt, err
}

// reportPause updates the verdict. A Node that arrives during the pause is no longer missing, so that the pause counts
// neither as a failed window nor as the time of a start. Like any new Node, it ends an earlier failure.
func (r *Reconciler) reportPause(ctx context.Context, o observed) error {
	measured := o.sm.Status.Outcome
	failed := o.sm.Status.LastFailedWindow
	if o.hasUsableNode() && o.previousOutcome().MissingNodes != nil {
		measured = &v1alpha1.Outcome{WantedNodes: 1}
		failed = nil
		r.expectations.Delete(failureKey(o.sm.UID))
	}
	lacksNode := o.want == schedule.On && !o.hasUsableNode()
	keepsMachine := o.want.Leaving() && o.machine != nil
	return status.PublishPause(ctx, r.Client, o.sm, measured, failed, lacksNode || keepsMachine)
}
