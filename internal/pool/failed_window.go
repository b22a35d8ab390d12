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
	"cmp"
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/stuck"
)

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

// NewestReady returns the creation time of the newest Machine that is Ready, or the zero time.
func NewestReady(machines []clusterv1.Machine) (created time.Time) {
	for i := range machines {
		if conditions.IsTrue(&machines[i], clusterv1.MachineReadyCondition) {
			created = requeue.Latest(created, machines[i].CreationTimestamp.Time)
		}
	}
	return created
}

// DemandAt returns the Nodes that the pool's current schedules want at another time, and their next transition.
// A schedule wants nothing before its creation.
func (d Decision) DemandAt(t time.Time) (nodes int32, until time.Time) {
	var sources []Source
	for _, s := range d.Target.Sources {
		if !s.created.After(t) {
			sources = append(sources, s.at(t))
		}
	}
	goal := wanted(d.Own, sources)
	return max(goal.Wanted.Min, min(goal.fewestReplicas(), 1)), goal.Target.Until
}

// UnseenFailure describes a window that ended without its Nodes while the manager was down, or returns "". The next write
// of the pool destroys the evidence. since is the time since which the pool has followed its schedules. nodesAt
// returns the number of its Nodes that were not overdue at a time.
func UnseenFailure(d Decision, since time.Time, nodesAt func(time.Time) int32) string {
	stored := d.in.State
	next := stored.seen.Next
	announced := outcome.Announcement{Time: next.At.Time, Min: next.Min, Max: next.Max, Since: requeue.Latest(since, stored.Applied.Since)}
	if !announced.WasMissed(d.in.Now) || stored.seen.Settling.inProgress() || !d.isScheduled() {
		return ""
	}
	if next.Own {
		announced.Max = anyReplicas
	}
	before := max(stored.appliedSize().Min, 1)
	after, _ := d.DemandAt(announced.Time)
	if after < before && nodesAt(announced.Time) < min(before, stored.Replicas) {
		return outcome.LostNodeMessage
	}
	opened := announced.MissedWindow(nodesAt(d.in.Now), d.DemandAt, d.in.Now)
	if opened.IsZero() {
		return ""
	}
	return outcome.MissedWindowMessage + ". The window opened at " + opened.UTC().Format(time.RFC3339)
}

// CountNodesAt returns the number of replicas whose Machines do not show that their Node was overdue at a time.
func CountNodesAt(p Pool, t time.Time, machines []clusterv1.Machine) (count int32) {
	if p.IsMachinePool() && len(machines) == 0 {
		return p.Replicas()
	}
	for i := range machines {
		since := unreadySince(&machines[i])
		if since.IsZero() || t.Sub(since) < outcome.ProgressDeadline {
			count++
		}
	}
	return min(count, p.Replicas())
}

// unreadySince returns the zero time for a Machine that is Ready.
func unreadySince(m *clusterv1.Machine) time.Time {
	ready := conditions.Get(m, clusterv1.MachineReadyCondition)
	switch {
	case ready == nil, !m.Status.NodeRef.IsDefined():
		return m.CreationTimestamp.Time
	case ready.Status != metav1.ConditionTrue:
		return ready.LastTransitionTime.Time
	}
	return ptr.Deref(m.DeletionTimestamp, metav1.Time{}).Time
}

// ExplainStart returns why Machines of the pool have not started, in the words of their provider if it has any.
// The cause is "" if they report none.
func (p Pool) ExplainStart(ctx context.Context, explainer *stuck.Explainer, machines []clusterv1.Machine) stuck.Explanation {
	explanation := explainer.Explain(ctx, oldestWithoutHost(p, machines))
	explanation.Cause = cmp.Or(explanation.Cause, unreadyMachine(machines))
	return explanation
}
