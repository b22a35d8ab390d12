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

package diagnosis

import (
	"fmt"
	"time"

	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// This file decides whether a verdict is current. The Headlamp plugin has the same rule.

// Allowance is how long the manager may take to act on a transition or an edit. It also covers the reader's clock.
const Allowance = time.Minute

// The reasons of a finding about an update that the manager owes, before and after the [Allowance].
const (
	PendingReason = "StatusPending"
	StaleReason   = "StatusOutOfDate"
)

// lag is an update that the manager owes. The zero value means that there is none.
type lag struct {
	since   time.Time
	message string
}

// findLag compares the status of an object with its spec, and with the times that it announces.
func (e *examiner) findLag(o status.Object, observedGeneration int64, nextChange time.Time, measured *v1alpha1.Outcome) (found lag) {
	_, isPublished := health.Published(o)
	switch {
	case !conditions.Has(o, v1alpha1.ReadyCondition):
		return lag{fields.EditedAt(o), "The object has no status yet"}
	case !isPublished:
		return lag{fields.EditedAt(o), "The status has no verdict, because a release before v0.1.5 wrote it"}
	case observedGeneration != o.GetGeneration():
		found = lag{fields.EditedAt(o), "The status describes an earlier spec"}
	}

	due := instants.Earliest(nextChange, outcome.NextDeadline(measured))
	hasPassed := !due.IsZero() && due.Before(e.Now)
	isEarliest := found.message == "" || due.Before(found.since)
	if hasPassed && isEarliest {
		return e.missed(due)
	}
	return found
}

// endOfProgress returns the time at which the manager had to replace a verdict, because a start or a wait has taken
// too long. It is zero if the verdict is as bad as the conditions are now.
func (e *examiner) endOfProgress(o status.Object, published health.Finding) time.Time {
	if !isOverdue(published, health.JudgeObject(o, e.Now)) {
		return time.Time{}
	}
	return health.ProgressEnds(o)
}

func isOverdue(published, current health.Finding) bool {
	return published.Health < health.Unknown && current.Health >= health.Unknown
}

// findGateLag is like [examiner.endOfProgress] for the gated Nodes of one Cluster.
func (e *examiner) findGateLag(g *v1alpha1.NodeGate, entry v1alpha1.NodeGateClusterStatus) lag {
	if entry.Since.IsZero() || !isOverdue(health.FindingOf(entry.Verdict), health.JudgeGateIn(g, entry, e.Now)) {
		return lag{}
	}
	return e.missed(entry.Since.Add(health.GatedLimit))
}

func (e *examiner) missed(due time.Time) lag {
	return lag{due, "The status should have changed at " + due.UTC().Format(time.RFC3339)}
}

// findCountLag reports a count of Ready Nodes that is above that of Cluster API. Either count may be the first to change.
func findCountLag(h *Hosts, sp *v1alpha1.ScheduledPool, reported int32) lag {
	if h.ReadyReplicas == nil || reported <= *h.ReadyReplicas {
		return lag{}
	}
	since := instants.Latest(fields.WrittenAt(h.Object), fields.WrittenAt(sp))
	return lag{since, fmt.Sprintf("ScheduledPool %s reports %d Ready Nodes, but Cluster API reports %d", sp.Name, reported, *h.ReadyReplicas)}
}

// findingOf returns Progressing during the [Allowance], and then Unknown. It is empty if there is no lag.
func (e *examiner) findingOf(l lag) health.Finding {
	switch {
	case l.message == "":
		return health.Finding{}
	case e.Now.Sub(l.since) <= Allowance:
		return health.Progressing.Because(PendingReason, "Waiting for the manager to update the status")
	}
	return health.Unknown.Because(StaleReason, l.message+". Check that the manager is running, and that it watches this object")
}

// allowFor replaces a verdict that is out of date. A verdict whose update is only pending stays if it is worse.
func (v *Verdict) allowFor(lagging health.Finding) {
	if lagging.Reason == StaleReason {
		v.Finding = lagging
		return
	}
	v.Raise(lagging)
}
