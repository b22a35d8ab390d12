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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/report"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/index"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// unresolvedFailure returns the failure of a ScheduledMachine until it has ended, and otherwise nil.
func (r *Reconciler) unresolvedFailure(s state.Snapshot) *v1alpha1.FailedWindow {
	if report.EndsFailure(s) {
		r.observer.Losses.End(s.ScheduledMachine.UID)
	}
	return r.observer.Losses.Failure(s.ScheduledMachine.UID)
}

// storeFailure writes a failure, which may be nil, whose evidence the deletion of the Machine would destroy. It returns
// the snapshot with the new status. An error must not delay the schedule, so the failure is also passed to the next status.
func (r *Reconciler) storeFailure(ctx context.Context, s state.Snapshot, failed *v1alpha1.FailedWindow) state.Snapshot {
	if failed == nil {
		return s
	}
	before := s.ScheduledMachine
	r.observer.Losses.Keep(before.UID, failed)
	s.ScheduledMachine = before.DeepCopy()
	if err := status.Write(ctx, r.statusWriter(), report.FailureFields(failed), before, s.ScheduledMachine); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to store the failed window")
	}
	return s
}

// reportShutdownLoss emits and stores the failure of a shutdown whose host Cluster API is deleting, if there is one.
func (r *Reconciler) reportShutdownLoss(ctx context.Context, s state.Snapshot) state.Snapshot {
	loss := r.observer.Shutdown(ctx, s)
	loss.Emit(r.Recorder, s.ScheduledMachine)
	return r.storeFailure(ctx, s, loss.Failure)
}

// watchHostDeletions returns a handler for Machines that notices a host that is deleted with Pods or volumes. A reconcile
// could miss that moment: Cluster API overwrites their list, and may remove the Machine immediately afterwards.
func (r *Reconciler) watchHostDeletions() handler.EventHandler {
	return handler.Funcs{UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q queue) {
		deletion := handover.HostDeletionOf(e.ObjectOld.(*clusterv1.Machine), e.ObjectNew.(*clusterv1.Machine), time.Now())
		if deletion == nil {
			return
		}
		sm := &v1alpha1.ScheduledMachine{}
		hasOwner := r.Client.Get(ctx, client.ObjectKeyFromObject(e.ObjectOld), sm) == nil && metav1.IsControlledBy(e.ObjectOld, sm)
		if hasOwner && index.Ours(sm, r.WatchFilterValue) {
			r.observer.Losses.Note(sm.UID, deletion)
			enqueueScheduledMachine(q, sm)
		}
	}}
}
