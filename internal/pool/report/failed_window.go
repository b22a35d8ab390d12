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

package report

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// reactionTime is how long after the opening of a window the manager may first count its missing Nodes.
const reactionTime = time.Minute

// cause is the last explanation of a pool's missing Nodes. It lives in memory, because the Machines may be gone when the
// status finds that their window has ended, and the status has no message for an omitted pool.
type cause struct {
	message        string
	quotesProvider bool
}

// nextCause returns the cause to keep after a report.
func (p observedPool) nextCause(report v1alpha1.PoolStatus) cause {
	var last cause
	if hasMissingNodes(p.previous.Outcome) { // The new status may not be stored, and the next one then needs the cause again.
		last = p.cause
	}
	switch {
	case !hasMissingNodes(p.measured), p.wantsFewerNodes():
		return last
	case last.quotesProvider && !p.QuotesProvider: // The provider has not reported on a replacement yet.
		return last
	case report.Reason == v1alpha1.NodeMissingReason, report.Reason == v1alpha1.PoolScalingUpReason:
		return cause{p.WithProviderHint(describeMissingNodes(p)), p.QuotesProvider}
	}
	return cause{message: report.Message}
}

// lastFailedWindow returns the latest failure that no later window has made up for, or nil. The pool must have been measured.
func (p observedPool) lastFailedWindow(now time.Time) *v1alpha1.FailedWindow {
	failed := p.previous.LastFailedWindow
	switch {
	case p.hasNodesOfNewWindow():
		failed = nil
	case p.wantsFewerNodes() && p.hasMissedWindow(now):
		failed = p.describeMissedWindow()
	}
	// Only the controller that scales the pool is sure to see the Machines of a rollout before they are deleted.
	interrupted := p.FailureIn(pool.RolloutInterruptedCondition)
	if interrupted != nil && (failed == nil || failed.Time.Before(&interrupted.Time)) {
		return interrupted
	}
	return failed
}

// hasNodesOfNewWindow reports whether the pool has its Nodes, and the last transition of its schedules opened a window.
// The few Nodes that remain after a window has closed do not show that the next one can succeed.
func (p observedPool) hasNodesOfNewWindow() bool {
	sources := p.decision.Target.Sources
	wanted := p.decision.WantedNodes()
	if len(sources) == 0 || wanted == 0 || p.ReadyNodes < wanted || p.UnreadNodes {
		return false
	}
	insideOf := func(s pool.Source) int32 { return ptr.Deref(s.Inside, pool.Size{}).Min }
	latest := slices.MaxFunc(sources, func(a, b pool.Source) int {
		return cmp.Or(a.State.Since.Compare(b.State.Since), cmp.Compare(insideOf(a), insideOf(b)))
	})
	return latest.State.Wants == schedule.On
}

// wantsFewerNodes reports whether a window has ended since the previous report, on schedule or because of a user.
func (p observedPool) wantsFewerNodes() bool {
	return p.previous.Outcome != nil && p.decision.WantedNodes() < p.previous.Outcome.WantedNodes
}

// hasMissedWindow reports whether the pool had the time to get the Nodes of the previous report, and never had them all.
func (p observedPool) hasMissedWindow(now time.Time) bool {
	last := p.previous.Outcome
	// If the manager was down at the deadline, only the pool itself shows that the Nodes did not arrive meanwhile.
	var scheduledEnd time.Time
	isStillShort := p.Replicas() >= last.WantedNodes && p.ReadyNodes < last.WantedNodes
	if isStillShort && !p.previous.NextChange.After(now) {
		scheduledEnd = p.previous.NextChange.Time
	}
	if !outcome.HasFailed(last, scheduledEnd) {
		return false
	}
	return !last.NodeLost || p.hasOpenedBetween(last.MissingNodes.Since.Add(-reactionTime), now)
}

// hasOpenedBetween reports whether a window of the pool opened between two times.
func (p observedPool) hasOpenedBetween(from, to time.Time) bool {
	return slices.ContainsFunc(p.decision.Target.Sources, func(s pool.Source) bool {
		opening, _ := s.Plan().Edges(from)
		return !opening.IsZero() && opening.Before(to)
	})
}

// EmitFailedWindow emits a Warning if a pool has a failed window other than the one that was stored before. Both may be nil.
func EmitFailedWindow(poolName string, before, after *v1alpha1.FailedWindow, emit status.EmitFunc) {
	if after == nil || before != nil && before.Time.Equal(&after.Time) {
		return
	}
	warning := pool.JudgeFailure(*after)
	emit(corev1.EventTypeWarning, warning.Reason, poolName+": "+warning.Message)
}

// emitFailedWindows emits a Warning for each pool with a new failed window, so that the log names all of them.
func emitFailedWindows(before, after v1alpha1.ScheduledPoolStatus, emit status.EmitFunc) {
	stored := map[string]*v1alpha1.FailedWindow{}
	for _, p := range slices.Concat(before.PoolStatuses, ungroupPools(before.OmittedPoolGroups)) {
		stored[p.Kind+" "+p.Name] = p.LastFailedWindow
	}
	for _, p := range slices.Concat(after.PoolStatuses, ungroupPools(after.OmittedPoolGroups)) {
		name := p.Kind + " " + p.Name
		EmitFailedWindow(name, stored[name], p.LastFailedWindow, emit)
	}
}

func (p observedPool) describeMissedWindow() *v1alpha1.FailedWindow {
	reason := p.previous.Reason
	if health.RuleOf(reason).Health != health.Problem {
		reason = v1alpha1.NodeMissingReason
	}
	message := cmp.Or(p.cause.message, p.previous.Message, "Nodes were still missing when it ended")
	return status.NewFailedWindow(p.previous.Outcome.MissingNodes.Since.Time, reason, message)
}
