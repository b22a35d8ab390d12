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

package nodegate

import (
	"testing"

	"pgregory.net/rapid"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/gatesequence"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

// sequenceCount is the number of sequences. The build tag extended raises it.
var sequenceCount = 100

// TestSequences searches for a sequence of events that violates a guarantee about gates or taints. Pass
// -rapid.seed=0 for a random seed.
func TestSequences(t *testing.T) {
	property.CheckSequences(t, sequenceCount, func(t *rapid.T) {
		choose := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "choice") }
		failOn := func(err error) {
			if err != nil {
				t.Fatal(err)
			}
		}
		failOn(gatesequence.Run(newSimulation(t), choose, func(step func() error) {
			t.Repeat(map[string]func(*rapid.T){"step": func(*rapid.T) { failOn(step()) }})
		}))
	})
}
