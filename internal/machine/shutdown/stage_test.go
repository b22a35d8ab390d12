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

package shutdown

import (
	"cmp"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

func TestPolicyReturnsStageAndDeadlineForBothKinds(t *testing.T) {
	busy, idle := Progress{Since: noon}, Progress{Since: noon, Idle: true}
	for name, row := range map[string]struct {
		grace      string
		whenIdle   bool
		progress   Progress
		minutes    time.Duration
		want, pool string // pool is the expected stage for a pool's Machine, if that differs from want.
	}{
		"no shutdown has started":               {grace: "1h", want: ""},
		"the default grace period":              {progress: busy, want: "GracePeriod until 12:05", pool: "Expired"},
		"a grace period of 0s":                  {grace: "0s", whenIdle: true, progress: busy, want: "Expired"},
		"an idle Node without shutdownWhenIdle": {grace: "1h", progress: idle, minutes: 59, want: "GracePeriod until 13:00"},
		"an idle Node with shutdownWhenIdle":    {grace: "1h", whenIdle: true, progress: idle, want: "Idle"},
		"a busy Node with shutdownWhenIdle":     {grace: "1h", whenIdle: true, progress: busy, want: "Closing until 13:00"},
		"a busy Node after the grace period":    {grace: "1h", whenIdle: true, progress: busy, minutes: 60, want: "Expired"},
	} {
		t.Run(name, func(t *testing.T) {
			describe := func(p Policy) string {
				stage, deadline := p.At(row.progress, noon.Add(row.minutes*time.Minute))
				if deadline.IsZero() {
					return string(stage)
				}
				return string(stage) + " until " + deadline.Format("15:04")
			}
			g := NewWithT(t)
			g.Expect(describe(ForMachine(v1alpha1.ScheduledMachineSpec{GracefulShutdownTimeout: row.grace, ShutdownWhenIdle: row.whenIdle}))).
				To(Equal(row.want), "ScheduledMachine")
			g.Expect(describe(ForPool(v1alpha1.ScheduledPoolSpec{GracefulShutdownTimeout: row.grace, ShutdownWhenIdle: row.whenIdle}))).
				To(Equal(cmp.Or(row.pool, row.want)), "ScheduledPool")
		})
	}
}
