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

package pool

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/sentences"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// VerdictCondition returns the ScheduleVerdict condition for a finding. Messages about progress change often, so only a
// finding that needs attention keeps its own.
func VerdictCondition(f health.Finding) metav1.Condition {
	c := metav1.Condition{Type: ScheduleVerdictCondition, Status: metav1.ConditionTrue, Reason: f.Reason}
	switch f.Health {
	case health.OK:
		f.Message = "The pool needs no attention"
	case health.Progressing:
		f.Message = "The size of the pool is changing"
	case health.Warning:
	case health.Unknown:
		c.Status = metav1.ConditionUnknown
	case health.Problem:
		c.Status = metav1.ConditionFalse
	}

	c.Message = f.Health.String() + ": " + f.Message
	return c
}

// Verdict returns the finding in the pool's ScheduleVerdict condition. It returns false if there is none for the
// current spec, because an earlier manager does not remove the condition.
func (p Pool) Verdict() (health.Finding, bool) {
	c := conditions.Get(p, ScheduleVerdictCondition)
	if c == nil || c.ObservedGeneration != p.GetGeneration() {
		return health.Finding{}, false
	}
	severity := p.severityOf(*c)
	return severity.Because(c.Reason, strings.TrimPrefix(c.Message, severity.String()+": ")), true
}

// severityOf returns the severity of a ScheduleVerdict condition. The status True covers OK, Progressing and Warning.
func (p Pool) severityOf(c metav1.Condition) health.Health {
	// Unless the schedule itself is disabled, it is the feature gate that disables it.
	isGateOff := c.Reason == v1alpha1.DisabledReason && conditions.GetReason(p, ReplicasScheduledCondition) != v1alpha1.DisabledReason

	switch {
	case c.Status == metav1.ConditionFalse:
		return health.Problem
	case c.Status == metav1.ConditionUnknown:
		return health.Unknown
	case isGateOff, !health.IsKnown(c.Reason):
		return health.Warning
	default:
		return min(health.RuleOf(c.Reason).Health, health.Warning)
	}
}

// FailureIn returns the failed window that a condition of the pool holds, or nil if that condition is not True.
func (p Pool) FailureIn(conditionType string) *v1alpha1.FailedWindow {
	c := conditions.Get(p, conditionType)
	if c == nil || c.Status != metav1.ConditionTrue {
		return nil
	}
	return status.NewFailedWindow(c.LastTransitionTime.Time, c.Reason, c.Message)
}

// FailureCondition returns the LastWindowFailed condition that holds a failed window.
func FailureCondition(failed v1alpha1.FailedWindow) metav1.Condition {
	return metav1.Condition{
		Type: LastWindowFailedCondition, Status: metav1.ConditionTrue, LastTransitionTime: failed.Time, Reason: failed.Reason, Message: failed.Message,
	}
}

// Risk judges the pool's ScheduleAtRisk condition. It is a problem if the next start will fail.
func (p Pool) Risk() health.Finding {
	return health.JudgeFaults([]metav1.Condition{ptr.Deref(conditions.Get(p, ScheduleAtRiskCondition), metav1.Condition{})})
}

// ObstacleTo explains why the manager does not apply a decision to the pool, or returns nil. In addition to
// [sizing.Decision.Obstacle], it covers the checks of the controller that scales pools. cluster may be nil.
func (p Pool) ObstacleTo(d sizing.Decision, cluster *clusterv1.Cluster) *sizing.Obstacle {
	paused := pause.Cause(cluster, p.Kind(), p)
	switch {
	case paused != "" && d.IsPaused():
		return &sizing.Obstacle{Reason: sizing.SchedulePausedReason, Message: sentences.Join(paused, d.Obstacle.Message)}
	case paused != "":
		return &sizing.Obstacle{Reason: sizing.SchedulePausedReason, Message: paused}
	case d.Obstacle == nil && d.WasPinned():
		return &sizing.Obstacle{Reason: sizing.ReplicasPinnedReason, Message: conditions.GetMessage(p, ReplicasScheduledCondition)}
	}
	return d.Obstacle
}
