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

package status

import (
	"cmp"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// maxVerdictBytes keeps the message of a verdict within the limit of the CRDs.
const maxVerdictBytes = 1000

// VerdictOf converts a finding for a status.
func VerdictOf(f health.Finding) v1alpha1.Verdict {
	return v1alpha1.Verdict{Severity: v1alpha1.Severity(f.Health.String()), Reason: f.Reason, Message: Shorten(Message(f.Message), maxVerdictBytes)}
}

// NewFailedWindow returns the record of a failure in the form in which the API server stores it.
func NewFailedWindow(began time.Time, reason, message string) *v1alpha1.FailedWindow {
	return &v1alpha1.FailedWindow{Time: metav1.NewTime(began.UTC().Truncate(time.Second)), Reason: reason, Message: Shorten(Message(message), maxVerdictBytes)}
}

// Publish sets status.verdict from the rest of the status, and the verdict on each Cluster of a NodeGate. [Write] calls
// it, so the verdict covers the conditions of all controllers. It ignores an object without a Ready condition.
func Publish(o Object, now time.Time) {
	stored := health.Stored(o)
	if stored == nil || !conditions.Has(o, v1alpha1.ReadyCondition) {
		return
	}

	f := health.JudgeObject(o, now)
	switch o := o.(type) {
	case *v1alpha1.ScheduledPool:
		f = summarizePools(o, f)
	case *v1alpha1.NodeGate:
		f.Raise(publishClusters(o, now))
	case *v1alpha1.ScheduledMachine:
		// Only the controller knows what a pause delays, because the conditions are not updated.
		paused := health.FindingOf(*stored)
		isPaused := paused.IsPause() && conditions.IsTrue(o, v1alpha1.PausedCondition)
		failureComesFirst := paused.Health == health.Warning && f.IsFailedWindow()
		if isPaused && !failureComesFirst {
			paused.Raise(f)
			f = paused
		}
	}

	*stored = VerdictOf(f)
	stored.Basis = health.Basis(o.GetConditions())
}

// summarizePools returns the worst verdict on the pools. Each covers what the conditions report about its pool, so the
// finding from the conditions applies only if there is no pool, or adds the other affected pools to the message.
func summarizePools(sp *v1alpha1.ScheduledPool, fromConditions health.Finding) health.Finding {
	var worst health.Finding
	raise := func(v v1alpha1.Verdict, kind, name, entryMessage string) {
		f := health.FindingOf(v)
		if f.Health <= worst.Health && worst.Reason != "" {
			return
		}
		f.Message = cmp.Or(f.Message, entryMessage)
		if f.Message != "" && !strings.Contains(f.Message, kind+" "+name) {
			f.Message = kind + " " + name + ": " + f.Message
		}
		worst = f
	}

	for _, p := range sp.Status.PoolStatuses {
		raise(p.Verdict, p.Kind, p.Name, p.Message)
	}

	for _, group := range sp.Status.OmittedPoolGroups {
		raise(group.Verdict, group.Kind, JoinTruncated(group.Names), "")
	}

	isSame := worst.Health == fromConditions.Health && worst.Reason == fromConditions.Reason
	if worst.Reason == "" || isSame {
		return fromConditions
	}
	if conditions.IsFalse(sp, "PoolsReported") { // The entries cannot cover the pools that have none.
		worst.Raise(fromConditions)
	}
	if conditions.IsTrue(sp, v1alpha1.PausedCondition) {
		worst.Raise(health.OfPause(health.PauseCause(sp), pause.DelaysNothing))
	}
	return worst
}

// publishClusters sets the verdict on each Cluster of a gate, and returns the worst one.
func publishClusters(g *v1alpha1.NodeGate, now time.Time) (worst health.Finding) {
	for i := range g.Status.ClusterStatuses {
		entry := &g.Status.ClusterStatuses[i]
		f := health.JudgeGateIn(g, *entry, now)
		entry.Verdict = VerdictOf(f)
		worst.Raise(f.Health.Because(f.Reason, "Cluster "+entry.Name+": "+f.Message))
	}
	return worst
}

// HasCurrentVerdict reports whether a write would leave the verdict of an object unchanged.
func HasCurrentVerdict(o Object) bool {
	published := o.DeepCopyObject().(Object)
	Publish(published, time.Now())
	return *health.Stored(published) == *health.Stored(o)
}

// RequeueForVerdict requeues at the time at which progress becomes a problem, because no event marks it. Like the
// times of conditions, that time is on the real clock.
func RequeueForVerdict(o Object) ctrl.Result {
	end := health.ProgressEnds(o)
	if end.IsZero() {
		return ctrl.Result{}
	}
	return ctrl.Result{RequeueAfter: max(time.Until(end), 0)}
}
