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
	"strings"
	"testing"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func expectValid(t *testing.T, spec v1alpha1.Schedule) {
	t.Helper()
	if _, errs := NewPlan(Inputs{Own: spec}, root); len(errs) > 0 {
		t.Errorf("%+v was refused: %v", spec, errs.ToAggregate())
	}
}

// expectInvalid expects exactly one error, for the field at and containing advice. The plan must keep existing Machines.
func expectInvalid(t *testing.T, spec v1alpha1.Schedule, at, advice string) {
	t.Helper()
	plan, errs := NewPlan(Inputs{Own: spec}, root)
	if len(errs) != 1 {
		t.Fatalf("%+v: expected one error, got %v", spec, errs)
	}
	if errs[0].Field != at {
		t.Errorf("the error is at %s, expected %s: %v", errs[0].Field, at, errs[0])
	}
	if !strings.Contains(errs[0].Detail, advice) {
		t.Errorf("the advice %q lacks %q", errs[0].Detail, advice)
	}
	if is := plan.At(time.Now()); is.Wants != Keep {
		t.Errorf("unexpected state of an invalid plan: %+v", is)
	}
}

func expectReasonAndMessage(t testing.TB, p *Plan, instant, reason, message string) {
	t.Helper()
	if is := p.At(at(t, instant)); is.Reason != reason || is.Message != message {
		t.Errorf("got      %s: %s\nexpected %s: %s", is.Reason, is.Message, reason, message)
	}
}

const never = ""

func format(instant time.Time, ok bool) string {
	if !ok {
		return never
	}
	return instant.Format(time.RFC3339Nano)
}

func expectNext(t testing.TB, s *Plan, after, expected string) {
	t.Helper()
	if got := format(s.Next(at(t, after))); got != expected {
		t.Errorf("Next(%s): got %q, expected %q", after, got, expected)
	}
}

func expectPrevious(t testing.TB, s *Plan, upTo, expected string) {
	t.Helper()
	if got := format(s.Previous(at(t, upTo))); got != expected {
		t.Errorf("Previous(%s): got %q, expected %q", upTo, got, expected)
	}
}

func expectEdges(t testing.TB, s *Plan, after, activation, cleanup string) {
	t.Helper()
	on, off := s.Edges(at(t, after))
	if gotOn, gotOff := format(on, !on.IsZero()), format(off, !off.IsZero()); gotOn != activation || gotOff != cleanup {
		t.Errorf("Edges(%s): got %q, %q, expected %q, %q", after, gotOn, gotOff, activation, cleanup)
	}
}

// expectNoEdges expects no transition before or after the instant.
func expectNoEdges(t testing.TB, s *Plan, instant string) {
	t.Helper()
	expectNext(t, s, instant, never)
	expectPrevious(t, s, instant, never)
	expectEdges(t, s, instant, never, never)
}

// expectTimeline checks that edges are the transitions after from, by walking them with Next and then with Previous. The
// last edge may be the constant never, which means that no more transitions follow.
func expectTimeline(t testing.TB, s *Plan, from string, edges ...string) {
	t.Helper()
	instant := at(t, from)
	for _, expected := range edges {
		next, ok := s.Next(instant)
		if got := format(next, ok); got != expected {
			t.Fatalf("Next(%s): got %q, expected %q", instant.Format(time.RFC3339), got, expected)
		}
		instant = next
	}
	if edges[len(edges)-1] == never {
		edges = edges[:len(edges)-1]
	}
	for i := len(edges) - 1; i > 0; i-- {
		expectPrevious(t, s, edges[i], edges[i])
		justBefore := at(t, edges[i]).Add(-time.Nanosecond).Format(time.RFC3339Nano)
		expectPrevious(t, s, justBefore, edges[i-1])
	}
}
