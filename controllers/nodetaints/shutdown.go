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

package nodetaints

import (
	"context"
	"errors"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// shutdownSince is from when the grace counts of a Machine that goes once its Node is idle; zero: the
// Machine has none, or its ScheduledMachine does not ask for that.
func idleShutdownSince(objects inputs.Objects, now time.Time) time.Time {
	if objects.ScheduledMachine.Spec.ShutdownWhenIdle && objects.Machine.DeletionTimestamp.IsZero() {
		if plan, _ := objects.Plan(); plan.At(now).Wants == schedule.Off {
			return inputs.ShutdownSince(objects.ScheduledMachine)
		}
	}
	return time.Time{}
}

// close has no new Pod come to the Node of such a Machine, and says what works there. Whatever else
// status says of the Node stays as it is.
func (r *Reconciler) reconcileShutdown(ctx context.Context, req ctrl.Request, objects inputs.Objects) (ctrl.Result, error) {
	sm, now := objects.ScheduledMachine, r.Clock.Now()
	since := idleShutdownSince(objects, now)
	if since.IsZero() {
		return ctrl.Result{}, nil
	}
	d := &nodes.Declaration{Object: sm.DeepCopy(), Cluster: objects.Cluster, Machine: objects.Machine, Work: sm.Status.NodeWork}
	result, err := r.Nodes.Close(ctx, req, d, since, now)
	after := sm.DeepCopy()
	after.Status.NodeWork = d.Work
	return result, errors.Join(err, r.writeStatus(ctx, sm, after))
}
