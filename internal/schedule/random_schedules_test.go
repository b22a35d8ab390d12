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
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

// TestRandomSchedulesMatchOracle compares random schedules with the oracle at single instants, mostly near transitions.
// Each check is cheap, so it tests 5,000 schedules. `make test-schedules` tests more, with new seeds.
func TestRandomSchedulesMatchOracle(t *testing.T) {
	n, began, lastLogged := 0, time.Now(), time.Now()
	property.CheckN(t, 5000, func(rt *rapid.T) {
		if n++; time.Since(lastLogged) > 10*time.Second {
			lastLogged = time.Now()
			t.Logf("%d schedules after %s", n, lastLogged.Sub(began).Round(time.Second))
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
