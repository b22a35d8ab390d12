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
	"runtime/debug"
	"testing"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"pgregory.net/rapid"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

// sequenceCount is the number of sequences for each test. The build tag extended raises it.
var sequenceCount = 50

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
	check := trace.Check
	if *property.BasicChecks {
		check = trace.checkBasics
	}
	if err := check(); err != nil {
		report.Fatal(err)
	}
	if err := cmp.Or(noSilentLoss(trace), noNeedlessFailure(trace)); err != nil {
		report.Fatal(err)
	}
	regular, hasBookings := s.withoutBookings()
	if !hasBookings || *property.BasicChecks {
		return trace
	}
	regularTrace, err := regular.Run(t)
	if err != nil {
		report.Fatalf("without Bookings: %v, after these steps:\n%s", err, regularTrace)
	}
	if err := trace.checkAgainst(regularTrace); err != nil {
		report.Fatal(err)
	}
	return trace
}

func TestSequences(t *testing.T) {
	property.CheckSequences(t, sequenceCount, func(rt *rapid.T) { verify(t, rt, generate(rt, true).Sequence) })
}

func TestSequencesWithTakeOver(t *testing.T) {
	property.CheckSequences(t, sequenceCount, func(rt *rapid.T) { verify(t, rt, generateWithTakeOver(rt)) })
}
