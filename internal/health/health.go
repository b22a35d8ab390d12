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

// Package health judges conditions by one table of reasons. The manager publishes the result as a verdict, and
// sets the Stalled condition from it. Readers use the same functions to notice a verdict that is overdue.
package health

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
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
	// Problem means that the object is not in its wanted state, or that its next start will fail.
	Problem
)

func (h Health) String() string {
	return string(severities[h])
}

// MarshalText encodes the health as its name.
func (h Health) MarshalText() ([]byte, error) { return []byte(h.String()), nil }

// Because returns a finding with this health.
func (h Health) Because(reason, message string) Finding { return Finding{h, reason, message} }

// Finding is the most important fact about an object.
type Finding struct {
	Health  Health `json:"health"`
	Reason  string `json:"reason"`
	Message string `json:"message,omitempty"`
}

// NeedsAttention reports whether a user should read the message.
func (f Finding) NeedsAttention() bool { return f.Health >= Warning }

// Stalls reports whether the finding is a problem that only a user can end.
func (f Finding) Stalls() bool { return f.Health == Problem && rules[f.Reason].Stalls }

// Raise replaces an empty finding, or a better one.
func (f *Finding) Raise(other Finding) {
	if other.Health > f.Health || *f == (Finding{}) {
		*f = other
	}
}

// WithBlockedDrain keeps a refused eviction visible, whatever else the finding is about. HostNotDeleted already describes it.
func (f Finding) WithBlockedDrain(report string) Finding {
	switch {
	case f.Reason == v1alpha1.DrainBlockedReason || f.Reason == v1alpha1.HostNotDeletedReason:
		return f
	case f.NeedsAttention():
		return f.followedBy(report)
	default:
		return Of(v1alpha1.DrainBlockedReason, report)
	}
}

var rules = func() map[string]Rule {
	all := map[string]Rule{}
	for _, row := range Reasons {
		for _, name := range row.Names {
			all[name] = row.Rule
		}
	}
	return all
}()

// RuleOf returns the rule of a reason. It is zero for a reason of Cluster API or of a later release.
func RuleOf(reason string) Rule { return rules[reason] }

// IsKnown reports whether a reason has a rule.
func IsKnown(reason string) bool {
	_, found := rules[reason]
	return found
}

// Of returns a finding with the rank of its reason.
func Of(reason, message string) Finding { return Finding{rules[reason].Health, reason, message} }

// SurvivesOutage reports whether the finding is a problem that an unreachable Cluster cannot have caused. The outage
// replaces any other finding.
func (f Finding) SurvivesOutage() bool {
	rule := rules[f.Reason]
	return f.Health == Problem && rule.Health == Problem && !rule.Remote
}

// Judge returns the most important finding in the conditions of an object. measured may be nil.
func Judge(all []metav1.Condition, measured *v1alpha1.Outcome, now time.Time) Finding {
	var f Finding
	ready := meta.FindStatusCondition(all, v1alpha1.ReadyCondition)
	if ready != nil {
		f = JudgeReady(*ready, measured, now)
	}
	f.Raise(JudgeFaults(all))
	return f
}

// JudgeFaults is the part of [Judge] that covers the [Conditions].
func JudgeFaults(all []metav1.Condition) (f Finding) {
	for _, judged := range Conditions {
		c := meta.FindStatusCondition(all, judged.Type)
		if c == nil {
			continue
		}
		rule, known := rules[c.Reason]
		waitsForCluster := rule.Health == Progressing && rule.Elsewhere
		switch {
		case (c.Status == judged.Fault && known) || waitsForCluster:
			f.Raise(Finding{rule.Health, c.Reason, c.Message})
		case c.Status == judged.Fault || rule.Health >= Warning:
			f.Raise(Finding{Warning, c.Reason, c.Message})
		}
	}
	return f
}

// JudgeReady is the part of [Judge] that covers the Ready condition.
func JudgeReady(ready metav1.Condition, measured *v1alpha1.Outcome, now time.Time) Finding {
	rule := rules[ready.Reason]
	f := Finding{rule.Health, ready.Reason, ready.Message}
	lostNode := measured != nil && measured.NodeLost && ready.Reason != v1alpha1.NodeCordonedReason
	// An early start extends the deadline for Nodes, but not the time in which the manager must act.
	starting := outcome.IsStarting(measured) && ready.Reason != v1alpha1.PoolScalingPendingReason
	isDeleting := ready.Reason == v1alpha1.MachineDeletingReason || ready.Reason == v1alpha1.DrainBlockedReason
	isRemovingHost := isDeleting && ptr.Deref(measured, v1alpha1.Outcome{}).UnwantedHosts != nil
	hasOwnDeadline := starting || isRemovingHost
	inTime := hasOwnDeadline || rule.Delay == 0 || now.Sub(ready.LastTransitionTime.Time) < rule.Delay
	isTolerated := rule.Health == Warning || (rule.Health == Progressing && inTime)
	switch {
	case rule.DespiteReady:
	case ready.Status == metav1.ConditionTrue:
		f.Health = min(rule.Health, Warning)
	case isTolerated && !lostNode:
	case ready.Reason == v1alpha1.PoolScalingUpReason: // A Node was lost or is late, so nothing may be scaling.
		return Finding{Problem, v1alpha1.NodeMissingReason, ready.Message}
	case ready.Status == metav1.ConditionUnknown || rule.Health == Unknown:
		f.Health = Unknown
	default:
		f.Health = Problem
	}
	return f
}

// State returns the health, and the reason unless it adds nothing.
func (f Finding) State() string {
	switch {
	case f.NeedsAttention() || RuleOf(f.Reason).Suspended:
		return f.Health.String() + ": " + f.Reason
	case f.Health == Progressing:
		return f.Reason
	}
	return f.Health.String()
}
