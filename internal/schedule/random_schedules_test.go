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
	"flag"
	"math/rand/v2"
	"strconv"
	"testing"
	"time"

	"pgregory.net/rapid"
)

// TestRandomSchedulesMatchOracle holds random schedules against the oracle at single seconds, those around edges above all:
// it asks little of each, and so has thousands where the other properties have a hundred. Rapid's flags say how
// many and from which seed; `make test-schedules` has more.
func TestRandomSchedulesMatchOracle(t *testing.T) {
	preset(t, "rapid.checks", "5000")
	seed := preset(t, "rapid.seed", strconv.FormatUint(rand.Uint64(), 10))
	t.Logf("the seed is %s", seed)
	defer func() {
		if t.Failed() {
			t.Log("Rerun: go test ./internal/schedule -run '^TestRandomSchedulesMatchOracle$' # begins with the schedule that failed")
		}
	}()
	n, began, told := 0, time.Now(), time.Now()
	rapid.Check(t, func(rt *rapid.T) {
		if n++; time.Since(told) > 10*time.Second {
			told = time.Now()
			t.Logf("%d schedules after %s", n, told.Sub(began).Round(time.Second))
		}
		q := draw(rt, t)
		compare := func(instant time.Time) {
			expected, got := q.oracle.verdict(instant), q.At(instant)
			if got.Wants == On != expected.active || got.Reason != expected.reason {
				rt.Fatalf("%s, %s: got %+v, expected %+v", instant, instant.In(q.oracle.zone), got, expected)
			}
		}
		compare(q.instant)
		second := time.Unix(q.instant.Unix(), 0)
		for from, end := second.Add(-36*time.Hour), second.Add(60*time.Hour); from.Before(end); {
			next, ok := q.Next(from)
			if !ok || next.After(end) {
				next = end
			}
			compare(from)
			compare(time.Unix(rapid.Int64Range(from.Unix(), next.Unix()-1).Draw(rt, "between edges"), 0))
			compare(next.Add(-time.Second))
			from = next
		}
	})
}

// preset gives a flag a value for this test, unless somebody has, and returns what it has then.
func preset(t *testing.T, name, value string) string {
	t.Helper()
	f := flag.Lookup(name)
	if f.Value.String() == f.DefValue {
		t.Cleanup(func() { _ = f.Value.Set(f.DefValue) })
		if err := f.Value.Set(value); err != nil {
			t.Fatal(err)
		}
	}
	return f.Value.String()
}
