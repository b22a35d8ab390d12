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

package schedule

import (
	"cmp"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// coverageNotice is how long before a list of exceptions runs out users are warned.
const coverageNotice = 30 * 24 * time.Hour

// Coverage describes how far a list of exceptions, such as holidays, reaches into the future.
type Coverage struct {
	// LastDay is the last day that the list covers, as YYYY-MM-DD.
	LastDay string
	// End is the end of that day in UTC.
	End time.Time
}

// CoverageOf returns the coverage of a SharedSchedule's exceptions. It returns nil if they cannot run out, or if the
// last date is invalid.
func CoverageOf(spec v1alpha1.Schedule) *Coverage {
	last := spec.CoversUntil
	if last == "" && hasOnlyExceptions(spec) {
		for _, e := range spec.Exceptions {
			if e.Repeat == nil {
				last = max(last, cmp.Or(e.To, e.From))
			}
		}
	}
	if last == "" {
		return nil
	}

	midnight, err := parseDate(last)
	if err != nil {
		return nil
	}
	return &Coverage{LastDay: last, End: time.Unix(midnight+secondsInDay, 0).UTC()}
}

func hasOnlyExceptions(spec v1alpha1.Schedule) bool {
	return len(spec.DaysOfWeek)+len(spec.Windows) == 0 && spec.Ref == nil && !spec.OnDemand
}

// At returns the reason and message of the ExceptionsCurrent condition at t, and the time at which they change. That
// time is zero after the list has run out.
func (c *Coverage) At(t time.Time) (reason, message string, until time.Time) {
	const remedy = "add later dates, or set coversUntil if the list is complete"
	switch notice := c.End.Add(-coverageNotice); {
	case t.Before(notice):
		return v1alpha1.ExceptionsCurrentReason, "The exceptions cover dates until " + c.LastDay, notice
	case t.Before(c.End):
		return v1alpha1.ExceptionsRunningOutReason, fmt.Sprintf("The exceptions run out on %s: %s", c.LastDay, remedy), c.End
	}
	return v1alpha1.ExceptionsExpiredReason, fmt.Sprintf("The exceptions ran out on %s: %s", c.LastDay, remedy), time.Time{}
}

// CoverageCondition returns the ExceptionsCurrent condition for a user of these SharedSchedules, or nil while none of
// them runs out. It also returns the time at which the result changes, which is zero if that is not within a year.
func (all Shared) CoverageCondition(t time.Time) (*metav1.Condition, time.Time) {
	var first *Coverage
	var name string
	for key, s := range all {
		if s == nil {
			continue
		}
		c := CoverageOf(s.Spec)
		if c == nil {
			continue
		}
		if first == nil || cmp.Or(c.End.Compare(first.End), cmp.Compare(key.String(), name)) < 0 {
			first = c
			name = key.String()
		}
	}

	if first == nil {
		return nil, time.Time{}
	}

	reason, message, until := first.At(t)
	if until.After(t.AddDate(1, 0, 0)) { // The time until 9999-12-31 does not fit in a time.Duration.
		until = time.Time{}
	}
	if reason == v1alpha1.ExceptionsCurrentReason {
		return nil, until
	}
	return &metav1.Condition{Type: v1alpha1.ExceptionsCurrentCondition, Status: metav1.ConditionFalse, Reason: reason, Message: "SharedSchedule " + name + ": " + message}, until
}
