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

package overview

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/requeue"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/timezone"
)

// Health ranks the state of an object, from best to worst.
type Health int

const (
	// OK means that the object is in its wanted state.
	OK Health = iota
	// Progressing means that a normal startup, shutdown or rollout is under way.
	Progressing
	// Warning means that the object is paused, or may not work as intended.
	Warning
	// Unknown means that the status is out of date, or that an input could not be read.
	Unknown
	// Problem means that the object is not in its wanted state.
	Problem
)

func (h Health) String() string {
	return [...]string{"OK", "Progressing", "Warning", "Unknown", "Problem"}[h]
}

// MarshalText encodes the health as its name.
func (h Health) MarshalText() ([]byte, error) { return []byte(h.String()), nil }

// The reasons of findings that no condition reports.
const (
	staleReason      = "StatusOutOfDate"
	unreadableReason = "Unreadable"
)

// Finding is the most important fact about an object.
type Finding struct {
	Health  Health `json:"health"`
	Reason  string `json:"reason"`
	Message string `json:"message,omitempty"`
}

// NeedsAttention reports whether a user should read the message.
func (f Finding) NeedsAttention() bool { return f.Health >= Warning }

// raise replaces an empty finding, or a better one.
func (f *Finding) raise(other Finding) {
	if other.Health > f.Health || f.Reason == "" {
		*f = other
	}
}

// transitionalReasons are the reasons of Ready that normally pass without user action.
var transitionalReasons = []string{
	v1alpha1.MachineStartingReason, v1alpha1.TaintsNotObservedReason, v1alpha1.WaitingForShutdownGraceReason, v1alpha1.MachineDeletingReason,
	v1alpha1.PoolScalingPendingReason, v1alpha1.PoolScalingUpReason, v1alpha1.PoolScalingDownReason, v1alpha1.PoolSettlingReason,
	v1alpha1.GateSyncingReason, v1alpha1.GateAllNodesGatedReason, v1alpha1.RollingOutReason,
}

// faults lists the conditions that report trouble while Ready can be True.
var faults = []struct {
	condition string
	status    metav1.ConditionStatus
	health    Health
}{
	{v1alpha1.ObjectsValidCondition, metav1.ConditionFalse, Problem},
	{v1alpha1.TaintOwnershipConflictCondition, metav1.ConditionTrue, Problem},
	{v1alpha1.PausedCondition, metav1.ConditionTrue, Warning},
	{v1alpha1.NodeCordonedCondition, metav1.ConditionTrue, Warning},
	{v1alpha1.NodeLeftBehindCondition, metav1.ConditionTrue, Warning},
	{v1alpha1.IdleCheckFailedCondition, metav1.ConditionTrue, Warning},
	{v1alpha1.ReclaimArmedCondition, metav1.ConditionFalse, Warning},
	{v1alpha1.ExceptionsCurrentCondition, metav1.ConditionFalse, Warning},
	{pool.ScheduleAtRiskCondition, metav1.ConditionTrue, Warning},
}

// reported is the status of an object of any kind.
type reported struct {
	conditions                     []metav1.Condition
	generation, observedGeneration int64
	// nextChange and outcome are zero for kinds that lack them.
	nextChange time.Time
	outcome    *v1alpha1.Outcome
	// missedChange is true if the status contradicts the schedule, for example after a new override.
	missedChange bool
}

// contradicts reports whether a schedule is in another state than its status says.
func contradicts(state schedule.State, active *bool) bool {
	return active != nil && schedule.IsScheduleReason(state.Reason) && *active != (state.Wants == schedule.On)
}

// judge returns the most important finding in the status.
func (s reported) judge(now time.Time) Finding {
	ready := meta.FindStatusCondition(s.conditions, v1alpha1.ReadyCondition)
	if cause := s.whyStale(ready, now); cause != "" {
		remedy := "Check that the manager is running and that it watches this object"
		if meta.IsStatusConditionTrue(s.conditions, v1alpha1.PausedCondition) {
			remedy = "Unpause the object or its Cluster"
		}
		return Finding{Unknown, staleReason, cause + ". " + remedy}
	}
	f := Finding{OK, ready.Reason, ready.Message}
	switch transitional := slices.Contains(transitionalReasons, ready.Reason); {
	case ready.Status == metav1.ConditionTrue && !transitional:
	case ready.Status == metav1.ConditionTrue,
		ready.Reason == v1alpha1.RollingOutReason,                                                          // It can take hours. An AetherInstallation reports its own failure.
		transitional && ready.Reason != v1alpha1.PoolScalingPendingReason && outcome.IsStarting(s.outcome), // An early start extends the deadline.
		transitional && now.Sub(ready.LastTransitionTime.Time) < outcome.ProgressDeadline && (s.outcome == nil || !s.outcome.NodeLost):
		f.Health = Progressing
	case ready.Reason == v1alpha1.PoolScalingUpReason: // A Node was lost or is late, so nothing may be scaling.
		f.Health, f.Reason = Problem, v1alpha1.NodeMissingReason
	case ready.Status == metav1.ConditionUnknown:
		f.Health = Unknown
	default:
		f.Health = Problem
	}
	f.raiseForFaults(s.conditions)
	return f
}

func (f *Finding) raiseForFaults(all []metav1.Condition) {
	for _, fault := range faults {
		if c := meta.FindStatusCondition(all, fault.condition); c != nil && c.Status == fault.status && c.Reason != v1alpha1.ReclaimAgentStartingReason {
			f.raise(Finding{fault.health, c.Reason, c.Message})
		}
	}
	if c := meta.FindStatusCondition(all, v1alpha1.ObjectsValidCondition); c != nil && c.Status == metav1.ConditionTrue && c.Reason != v1alpha1.ObjectsAcceptedReason {
		f.raise(Finding{Warning, c.Reason, c.Message})
	}
}

func (s reported) whyStale(ready *metav1.Condition, now time.Time) string {
	switch due := requeue.Earliest(s.nextChange, outcome.NextDeadline(s.outcome)); {
	case ready == nil:
		return "The object has no status yet"
	case s.observedGeneration != s.generation:
		return "The status describes an earlier spec"
	case !due.IsZero() && due.Before(now):
		return "The status should have changed at " + timezone.Format(due.In(now.Location()))
	case s.missedChange:
		return "The status does not reflect the current schedule and overrides"
	}
	return ""
}
