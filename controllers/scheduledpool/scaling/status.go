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
	"errors"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/risks"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// report writes the conditions of the pool. writeErr is the error from writing the pool or its Machines.
func (r *Reconciler) report(ctx context.Context, o *decide.Observed, d decide.Step, writeErr error) (result ctrl.Result, err error) {
	if writeErr != nil {
		d.Condition = decide.ReplicasScheduled(metav1.ConditionFalse, sizing.ScaleFailedReason, writeErr.Error())
	}

	realNow := time.Now()
	rollout, rolloutErr := r.checkRollout(ctx, o, realNow)
	risk := risks.Condition(ctx, o, r.lookups, rollout.gateRisk(o.Pool))
	var nextLookup time.Time
	if risks.NeedsPolling(o, risk) {
		nextLookup = realNow.Add(risks.LookupInterval)
	}

	result.RequeueAfter = requeue.After(realNow, nextLookup, rollout.recheckAt)
	scheduled, recheck, err := r.withOutcome(ctx, o, d.Condition)
	result = util.LowestNonZeroResult(result, ctrl.Result{RequeueAfter: recheck})
	logRequestChange(ctx, o, d, scheduled)
	_, statusErr := r.writeConditions(ctx, o, map[string]*metav1.Condition{
		pool.ReplicasScheduledCondition: scheduled, pool.ScheduleAtRiskCondition: risk, pool.RolloutInterruptedCondition: rollout.condition,
		pool.WindowFailedCondition: o.Failure(d, realNow), v1alpha1.DrainBlockedCondition: handover.BlockedDrain(o.Pool, o.Current.ScaledAway(o.Machines)),
	})
	return result, errors.Join(rolloutErr, err, statusErr)
}

// withOutcome turns a True ReplicasScheduled condition False if Cluster API cannot reach the size that the
// variable set. A ScheduledPool has its own status for this. It also returns when to check again, or zero.
func (r *Reconciler) withOutcome(ctx context.Context, o *decide.Observed, c *metav1.Condition) (*metav1.Condition, time.Duration, error) {
	isApplied := c != nil && c.Status == metav1.ConditionTrue && c.Reason != sizing.SettlingReason
	if !isApplied || o.Target.HasScheduledPool() {
		return c, 0, nil
	}

	progress, err := o.Pool.ProgressOf(ctx, r.reader(), o.Machines)
	progress.ExplainBlockedScaleUp(ctx, r.explainer)
	message, blocked := progress.Shortfall, progress.Blocked
	if !blocked && !o.Pool.IsRollingOut(o.Machines) { // A rollout is expected to wait for disruption budgets.
		message = pool.BlockedDrain(o.Machines)
		blocked = message != ""
	}
	if blocked {
		c = decide.ReplicasScheduled(metav1.ConditionFalse, sizing.ScalingBlockedReason, o.DescribeTarget()+". "+message)
	}
	return c, progress.RecheckAfter, err
}

// recordCondition writes one condition. It updates the observed pool, so that the next write does not conflict with this one.
func (r *Reconciler) recordCondition(ctx context.Context, o *decide.Observed, conditionType string, c *metav1.Condition) error {
	written, err := r.writeConditions(ctx, o, map[string]*metav1.Condition{conditionType: c})
	if err != nil {
		return err
	}
	o.Pool.SetResourceVersion(written.GetResourceVersion())
	o.Pool.SetConditions(written.GetConditions())
	return nil
}

// writeConditions sets conditions by their type, and removes those that are nil. It returns the updated pool.
func (r *Reconciler) writeConditions(ctx context.Context, o *decide.Observed, all map[string]*metav1.Condition) (status.Object, error) {
	updated := o.Pool.DeepCopyObject().(status.Object)
	failure := all[pool.WindowFailedCondition]
	if failure != nil && failure.Reason != conditions.GetReason(updated, pool.WindowFailedCondition) {
		conditions.Delete(updated, pool.WindowFailedCondition) // An update would keep the time of the earlier failure.
	}
	for conditionType, c := range all {
		status.SetOrDelete(updated, conditionType, c)
	}

	writer := status.Writer{Client: r.Client, Recorder: r.Recorder}
	return updated, status.Write(ctx, writer, ownedStatus, o.Pool.Object, updated)
}

// ownedStatus is the part of a pool's status that this controller writes. A Warning is emitted when a
// schedule is at risk, or cannot be applied although it is enabled and not paused.
var ownedStatus = status.OwnedFields[status.Object]{
	Conditions: []string{
		pool.ReplicasScheduledCondition, pool.ScheduleAtRiskCondition, pool.RolloutInterruptedCondition, pool.WindowFailedCondition, v1alpha1.DrainBlockedCondition,
	},
	Events: func(before, p status.Object, emit status.EmitFunc) {
		c := conditions.Get(p, pool.ReplicasScheduledCondition)
		isFalse := c != nil && c.Status == metav1.ConditionFalse
		if isFalse && health.RuleOf(c.Reason).Health == health.Problem {
			emit(corev1.EventTypeWarning, c.Reason, c.Message)
		}
		if c != nil && c.Reason == sizing.SettlingReason {
			emit(corev1.EventTypeNormal, c.Reason, c.Message)
		} else if conditions.GetReason(before, pool.ReplicasScheduledCondition) == sizing.SettlingReason {
			emit(corev1.EventTypeNormal, sizing.SettlingReason, "The announced change is no longer waiting. The size is "+pool.Of(p).State().Describe())
		}
		if risk := conditions.Get(p, pool.ScheduleAtRiskCondition); risk != nil {
			emit(corev1.EventTypeWarning, risk.Reason, risk.Message)
		}
	},
}
