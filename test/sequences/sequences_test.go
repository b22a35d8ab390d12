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

package sequences

import (
	"cmp"
	"flag"
	"fmt"
	"runtime/debug"
	"testing"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"pgregory.net/rapid"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

// sequenceCount is the number of sequences for each test. The build tag extended raises it.
var sequenceCount = 50

var failedWindowChecks = flag.Bool("failed-window-checks", false, "run only the checks of how the status reports failed windows")

func TestMain(m *testing.M) {
	utilruntime.Must(flag.Set("rapid.steps", "5"))
	debug.SetGCPercent(800) // The live heap is so small that the garbage collector would otherwise run all the time.
	m.Run()
}

// verify runs a sequence on the model and checks the guarantees.
func verify(t *testing.T, report rapid.TB, s *Sequence) Trace {
	report.Helper()
	trace, err := s.Run(t)
	if err != nil {
		report.Fatalf("%v, after these steps:\n%s", err, trace)
	}

	switch {
	case *failedWindowChecks:
		err = checkFailedWindows(trace)
	case *property.BasicChecks:
		err = trace.checkBasics()
	default:
		err = cmp.Or(trace.Check(), checkFailedWindows(trace), compareWithoutBookings(t, s, trace))
	}

	if err != nil {
		report.Fatal(err)
	}
	return trace
}

// checkFailedWindows has its own nightly search, because a violation means a wrong report instead of a wrong removal.
func checkFailedWindows(trace Trace) error {
	return cmp.Or(noSilentLoss(trace), noNeedlessFailure(trace))
}

// compareWithoutBookings runs a sequence again without its Bookings, and checks its trace against that run.
func compareWithoutBookings(t *testing.T, s *Sequence, trace Trace) error {
	regular, hasBookings := s.withoutBookings()
	if !hasBookings {
		return nil
	}

	regularTrace, err := regular.Run(t)
	if err != nil {
		return fmt.Errorf("without Bookings: %w, after these steps:\n%s", err, regularTrace)
	}
	return trace.checkAgainst(regularTrace)
}

func TestSequences(t *testing.T) {
	property.CheckSequences(t, sequenceCount, func(rt *rapid.T) { verify(t, rt, generate(rt, true).Sequence) })
}

func TestSequencesWithTakeOver(t *testing.T) {
	property.CheckSequences(t, sequenceCount, func(rt *rapid.T) { verify(t, rt, generateWithTakeOver(rt)) })
}

func TestSequencesDuringBlockedDrains(t *testing.T) {
	property.CheckSequences(t, sequenceCount/5, func(rt *rapid.T) { verify(t, rt, generateBlockedDrains(rt)) })
}
