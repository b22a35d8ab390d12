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
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
)

// A Machine can be gone a moment after its drain has ended, so the pool's DrainTimedOut condition is the only evidence.
// The status reports it as a failed window.

// recordDrainTimeout stores the condition before the write that gives up on a drain. It returns false if the pool was
// stale, or if the condition of an earlier timeout had to be removed first. A failure must not delay the schedule.
func (r *Reconciler) recordDrainTimeout(ctx context.Context, o *observed, d decision) (proceed bool) {
	c := o.drainTimeout(d, time.Now())
	hasTimedOut := c != nil
	if hasTimedOut == conditions.Has(o.pool, pool.DrainTimedOutCondition) {
		return true
	}
	version := o.pool.GetResourceVersion()
	err := r.recordCondition(ctx, o, pool.DrainTimedOutCondition, c)
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to update the pool's condition DrainTimedOut")
		return true
	}
	return hasTimedOut && o.pool.GetResourceVersion() != version
}

// drainTimeout returns the DrainTimedOut condition, or nil. It describes the first timeout since a Machine was started.
func (o *observed) drainTimeout(d decision, realNow time.Time) *metav1.Condition {
	c := conditions.Get(o.pool, pool.DrainTimedOutCondition)
	if c == nil && !d.IsFrozen() {
		at, message := o.findDrainTimeout(d, realNow)
		c = &metav1.Condition{
			Type: pool.DrainTimedOutCondition, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(at).Rfc3339Copy(),
			Reason: v1alpha1.DrainTimedOutEvent, Message: message,
		}
	}
	if c == nil || !o.isScheduled() || !c.LastTransitionTime.After(pool.NewestReady(o.machines)) {
		return nil
	}
	return c
}

// findDrainTimeout returns the zero time if no drain is being cut short.
func (o *observed) findDrainTimeout(d decision, realNow time.Time) (at time.Time, message string) {
	skipped := o.describeSkippedDrain(d)
	if skipped != "" {
		return realNow, skipped
	}
	for _, m := range o.current.ScaledAway(o.machines) {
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
