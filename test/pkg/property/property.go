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

// Package property runs property tests with fixed seeds, so that a commit always gets the same result.
// The flag -rapid.seed=0 selects new seeds instead.
package property

import (
	"flag"
	"strconv"

	"pgregory.net/rapid"
)

func init() {
	setFlag("rapid.seed", "1")
	setFlag("rapid.nofailfile", "true") // Do not save failing inputs, which later runs would replay.
}

// Check tests a property with 100 inputs, or as many as -rapid.checks specifies.
func Check(t rapid.TB, holds func(*rapid.T)) {
	t.Helper()
	rapid.Check(t, holds)
}

// CheckN is like [Check], but uses the given number of inputs unless -rapid.checks is passed. With the same seed, a
// longer run starts with the inputs of a shorter one. The test must not be parallel, because CheckN changes rapid's
// global flag.
func CheckN(t rapid.TB, inputs int, holds func(*rapid.T)) {
	t.Helper()
	const name = "rapid.checks"
	if !wasPassed(name) {
		setFlag(name, strconv.Itoa(inputs))
		defer setFlag(name, flag.Lookup(name).DefValue)
	}
	Check(t, holds)
}

func wasPassed(name string) (passed bool) {
	flag.Visit(func(f *flag.Flag) { passed = passed || f.Name == name })
	return passed
}

// setFlag is like [flag.Set], but the flag does not count as passed.
func setFlag(name, value string) {
	if err := flag.Lookup(name).Value.Set(value); err != nil {
		panic(err)
	}
}
