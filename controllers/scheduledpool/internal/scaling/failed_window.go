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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
)

// A Machine can be gone a moment after its drain has ended or its pool has shrunk, so the pool's WindowFailed condition
// is the only evidence. The status reports it as a failed window.

// recordFailure stores the condition before the write that scales the pool or gives up on a drain. It returns false if the
// pool was stale, or if the condition of an earlier failure had to be removed first. An error must not delay the schedule.
func (r *Reconciler) recordFailure(ctx context.Context, o *observed, d decision) (proceed bool) {
	c := o.failure(d, time.Now())
	hasFailed := c != nil
	if hasFailed == conditions.Has(o.pool, pool.WindowFailedCondition) {
		return true
	}
	version := o.pool.GetResourceVersion()
	err := r.recordCondition(ctx, o, pool.WindowFailedCondition, c)
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to update the pool's condition WindowFailed")
		return true
	}
	return hasFailed && o.pool.GetResourceVersion() != version
}

// failure returns the WindowFailed condition, or nil. It describes the first failure since a Machine was started.
func (o *observed) failure(d decision, realNow time.Time) *metav1.Condition {
	c := conditions.Get(o.pool, pool.WindowFailedCondition)
	if c == nil && !d.IsFrozen() {
		at, reason, message := o.findFailure(d, realNow)
		c = &metav1.Condition{
			Type: pool.WindowFailedCondition, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(at).Rfc3339Copy(),
			Reason: reason, Message: message,
		}
	}
	if c == nil || !o.isScheduled() || !c.LastTransitionTime.After(pool.NewestReady(o.machines)) {
		return nil
	}
	return c
}

// findFailure returns the zero time if there is no new failure.
func (o *observed) findFailure(d decision, realNow time.Time) (at time.Time, reason, message string) {
	message = o.pool.UnseenFailure(o.scheduled, o.machines, o.now.Add(-o.scheduledFor(realNow)))
	if message != "" {
		return realNow, v1alpha1.NodeMissingReason, message
	}
	at, message = o.findDrainTimeout(d, realNow)
	return at, v1alpha1.DrainTimedOutEvent, message
}

// scheduledFor returns how long the pool has followed its schedules without a pause, a restore or another obstacle.
func (o *observed) scheduledFor(realNow time.Time) time.Duration {
	c := conditions.Get(o.pool, pool.ReplicasScheduledCondition)
	if c == nil || o.scheduled.Obstacle != nil || c.Status != metav1.ConditionTrue && c.Reason != pool.ScalingBlockedReason {
		return 0
	}
	return min(realNow.Sub(c.LastTransitionTime.Time), realNow.Sub(shutdown.ResumedAt(o.pool, realNow)))
}

// findDrainTimeout returns the zero time if no drain is being cut short, or may have been.
func (o *observed) findDrainTimeout(d decision, realNow time.Time) (at time.Time, message string) {
	skipped := o.describeSkippedDrain(d)
	if skipped != "" {
		return realNow, skipped
	}
	removed := o.current.ScaledAway(o.machines)
	ownTimeout := time.Duration(ptr.Deref(o.pool.MachineSpec().Deletion.NodeDrainTimeoutSeconds, 0)) * time.Second
	at, message = shutdown.UnseenTimeout(o.pool, removed, ownTimeout, realNow)
	for _, m := range removed {
		timedOut := o.drainLimit(d, m).TimedOutAt(m, realNow)
		if timedOut.After(at) {
			at = timedOut
			message = describeDrainTimeout(m) + ". " + conditions.GetMessage(m, clusterv1.MachineDeletingCondition)
		}
	}
	return at, message
}

func describeDrainTimeout(m *clusterv1.Machine) string {
	return "nodeDrainTimeout expired, so Machine " + m.Name + " is deleted with its remaining Pods"
}

// describeSkippedDrain returns a message if a scale-down has waited for a Node in vain, and "" otherwise.
func (o *observed) describeSkippedDrain(d decision) string {
	unknown := o.machineWithUnknownNode()
	if d.Replicas >= o.current.Replicas || unknown == "" {
		return ""
	}
	return "Cluster API did not find the Node of Machine " + unknown + " in time, so hosts may be deleted without a drain. To wait longer, increase nodeDrainTimeout"
}
