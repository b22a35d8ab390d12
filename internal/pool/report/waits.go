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

package report

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
)

// wait is progress of one pool that must end within a time limit.
type wait struct {
	reason string
	since  time.Time
	// elapsed is the time from since to the current status.
	elapsed time.Duration
	// afterAnotherPool is true if Ready already had the reason because of another pool, so that its time does not apply.
	afterAnotherPool bool
}

// waits times the progress of each pool, because the Ready condition has the time of only one reason. A restart of the
// manager starts the timers again.
type waits struct {
	previous, current map[string]wait
}

// nextStatus forgets the pools that were not waiting in the last status.
func (w *waits) nextStatus() {
	w.previous = w.current
	w.current = map[string]wait{}
}

// measure returns the wait for the progress in ready. It is zero for any other state. afterAnotherPool applies to a new wait.
func (w *waits) measure(pool string, ready metav1.Condition, afterAnotherPool bool, now time.Time) wait {
	rule := health.RuleOf(ready.Reason)
	isTimed := ready.Status != metav1.ConditionTrue && rule.Health == health.Progressing && rule.Delay > 0
	if !isTimed {
		return wait{}
	}

	running := w.previous[pool]
	if running.reason != ready.Reason {
		running = wait{reason: ready.Reason, since: now, afterAnotherPool: afterAnotherPool}
	}

	running.elapsed = now.Sub(running.since)
	w.current[pool] = running
	return running
}

// deadlines returns the times at which the current waits have lasted too long.
func (w *waits) deadlines() (times []time.Time) {
	for _, running := range w.current {
		times = append(times, running.since.Add(health.RuleOf(running.reason).Delay))
	}
	return times
}
