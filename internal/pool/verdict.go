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
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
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
	severity, message, _ := strings.Cut(c.Message, ": ")
	return health.FindingOf(v1alpha1.Verdict{Severity: v1alpha1.Severity(severity), Reason: c.Reason, Message: message}), true
}

// VerdictsOf returns the verdicts that a ScheduledPool has published, by the [Pool.String] of each pool.
func VerdictsOf(sp *v1alpha1.ScheduledPool) map[string]health.Finding {
	_, published := health.Published(sp)
	if !published {
		return nil
	}
	all := map[string]health.Finding{}
	for _, p := range sp.Status.PoolStatuses {
		f := health.FindingOf(p.Verdict)
		f.Message = cmp.Or(f.Message, p.Message)
		if p.Verdict.Severity != "" {
			all[p.Kind+" "+p.Name] = f
		}
	}
	for _, group := range sp.Status.OmittedPoolGroups {
		if group.Verdict.Severity == "" {
			continue
		}
		f := health.FindingOf(group.Verdict)
		if f.IsFailedWindow() && group.LastFailedWindow != nil { // The verdict on a group has no details.
			f.Message = health.OfFailedWindow(*group.LastFailedWindow).Message
		}
		for _, name := range group.Names {
			all[group.Kind+" "+name] = f
		}
	}
	return all
}
