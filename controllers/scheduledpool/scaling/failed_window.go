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

package scaling

import (
	"context"
	"slices"
	"time"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// recordFailedWindow stores the condition before the write that scales the pool or gives up on a drain. It returns false if the
// pool was stale, or if the condition of an earlier failure was removed. An error must not delay the schedule.
func (r *Reconciler) recordFailedWindow(ctx context.Context, o *decide.Observed, d decide.Step) (proceed bool) {
	now := time.Now()
	c := o.Failure(d, now)
	switch isRecorded, err := r.recordLosses(ctx, o, o.Losses(d, c, now)); {
	case err != nil:
		ctrl.LoggerFrom(ctx).Error(err, "Failed to store the Machines with losses on the pool")
	case !isRecorded: // The pool was stale.
		return false
	}

	hasFailed := c != nil
	stored := conditions.Get(o.Pool, pool.WindowFailedCondition)
	isStored := hasFailed && stored != nil && c.Status == stored.Status && c.Message == stored.Message
	if c == stored || isStored {
		return true
	}

	version := o.Pool.GetResourceVersion()
	err := r.recordCondition(ctx, o, pool.WindowFailedCondition, c)
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to update the pool's condition WindowFailed")
		return true
	}
	return hasFailed && o.Pool.GetResourceVersion() != version
}

// recordLosses writes the annotation if it differs. It updates the observed pool, so that the next write does not conflict with this one.
func (r *Reconciler) recordLosses(ctx context.Context, o *decide.Observed, losses pool.Losses) (isRecorded bool, _ error) {
	if slices.Equal(losses.Machines, o.Pool.Losses().Machines) {
		return true, nil
	}
	return status.Metadata(ctx, client.WithFieldOwner(r.Client, v1alpha1.FieldManager), o.Pool.Object, func(p status.Object) { losses.SetOn(p) })
}

// skipsInterruptedDrains reports whether Cluster API deletes a host without a drain, although the manager's had not ended.
// If the control plane cannot be read, only the Machine shows that.
func (r *Reconciler) skipsInterruptedDrains(ctx context.Context, o *decide.Observed) bool {
	interrupted := o.InterruptedDrains()
	if len(interrupted) == 0 {
		return false
	}

	drains, err := r.clusterAPI().Drains(ctx, o.Cluster)
	if err != nil {
		return slices.ContainsFunc(interrupted, hasSkippedDrain)
	}
	return !drains
}

func hasSkippedDrain(m decide.Member) bool {
	steps := ptr.Deref(m.Machine.Status.Deletion, clusterv1.MachineDeletionStatus{})
	laterSteps := []string{
		clusterv1.MachineDeletingWaitingForPreTerminateHookReason, clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason,
		clusterv1.MachineDeletingWaitingForBootstrapDeletionReason, clusterv1.MachineDeletingDeletionCompletedReason,
	}
	return steps.NodeDrainStartTime.IsZero() && slices.Contains(laterSteps, conditions.GetReason(m.Machine, clusterv1.MachineDeletingCondition))
}
