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

// Package requeue computes when a controller reconciles an object again, also after an error.
//
// controller-runtime ignores the delay of a result that has an error, so its backoff could close a window late.
package requeue

import (
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

// immediately is the delay for a deadline that has passed. A delay of zero would disable the requeue.
const immediately = time.Millisecond

// After returns the RequeueAfter for the earliest non-zero deadline, or zero if there is none. A deadline that
// has passed causes an immediate requeue. To ignore such deadlines, pass the result of [instants.Next].
func After(now time.Time, deadlines ...time.Time) time.Duration {
	first := instants.Earliest(deadlines...)
	if first.IsZero() {
		return 0
	}
	return max(first.Sub(now), immediately)
}

// AfterReconcile is like [After] for a reconcile that evaluated its object at an earlier time. A deadline that has
// passed since then is still new, so its requeue does not wait for the backoff after an error.
func AfterReconcile(evaluated, now time.Time, deadlines ...time.Time) time.Duration {
	if instants.Earliest(deadlines...).After(evaluated) {
		return max(After(now, deadlines...), 2*immediately)
	}
	return After(now, deadlines...)
}
