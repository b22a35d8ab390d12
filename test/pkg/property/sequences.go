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

package property

import (
	"flag"
	"time"

	"pgregory.net/rapid"
)

// BasicChecks is true if sequence tests must skip the checks that keep their own model of the manager's state. With new
// seeds, a failure of those checks is about as likely to be a bug in the model as in the manager.
var BasicChecks = flag.Bool("basic-checks", false, "run only the checks of a sequence that need no copy of the manager's state")

var searchTime = flag.Duration("search-time", 0, "repeat each sequence test for this long; use it with -rapid.seed=0")

// CheckSequences is like [CheckN], but repeats the test until it fails or the time of the flag -search-time has passed.
func CheckSequences(t rapid.TB, count int, holds func(*rapid.T)) {
	t.Helper()
	end := time.Now().Add(*searchTime)
	CheckN(t, count, holds)
	for time.Now().Before(end) {
		CheckN(t, count, holds)
	}
}
