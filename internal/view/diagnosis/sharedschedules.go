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
	"slices"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

func (e *examiner) checkSharedSchedule(s *v1alpha1.SharedSchedule) {
	who := SubjectOf(s, "")
	e.judge(who, s, s.Status.ObservedGeneration, s.Status.NextTransitionTime.Time, nil)
	exceptions := conditions.GetReason(s, v1alpha1.ExceptionsCurrentCondition)
	var found []Problem
	switch {
	case conditions.IsTrue(s, v1alpha1.StalledCondition):
		found = []Problem{e.blameSharedSchedule(s, e.stallOf(s, who))}
	case ptr.Deref(s.Status.Users, 0) > 0 && health.Of(exceptions, "").RunsOut():
		found = []Problem{{who, holidaysRunningOut, exceptions}}
	}
	e.report(who, s, s.Status.ObservedGeneration, found)
}

// blameExceptions notes a list of exceptions that runs out as the cause for its users. Their messages name the list.
func (e *examiner) blameExceptions() {
	for who, v := range e.verdicts {
		if who.Kind != "SharedSchedule" && v.RunsOut() {
			v.Cause = v.Message
		}
	}
}

// stallOf returns the problem of a stalled SharedSchedule, and notes it as the cause for an affected object.
func (e *examiner) stallOf(s *v1alpha1.SharedSchedule, affected Subject) Problem {
	c := conditions.Get(s, v1alpha1.StalledCondition)
	e.verdict(affected).Cause = fmt.Sprintf("SharedSchedule %s cannot be used: %s", client.ObjectKeyFromObject(s), c.Message)
	return Problem{SubjectOf(s, ""), stalled, c.Reason}
}

// blameSharedSchedule returns the problem of a missing or stalled SharedSchedule that the object uses, directly or
// indirectly, and notes it as the cause. If there is none, it returns the object's own problem.
func (e *examiner) blameSharedSchedule(o client.Object, own Problem) Problem {
	direct := schedule.References(inputs.ScheduleOf(o), o.GetNamespace())
	var indirect []client.ObjectKey
	for _, key := range direct {
		s := e.SharedSchedule(key)
		if s != nil {
			indirect = append(indirect, schedule.References(s.Spec, s.Namespace)...)
		}
	}

	for _, key := range slices.Concat(indirect, direct) {
		s := e.SharedSchedule(key)
		switch {
		case s == nil:
			e.verdict(own.Subject).Cause = fmt.Sprintf("SharedSchedule %s does not exist. Create it, or correct the references to it", key)
			return Problem{Subject{"SharedSchedule", key.Namespace, key.Name, ""}, scheduleMissing, ""}
		case conditions.IsTrue(s, v1alpha1.StalledCondition):
			return e.stallOf(s, own.Subject)
		}
	}
	return own
}
