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

package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// managerMemory measures memory while many windows are open. The Nodes send no heartbeats, because
// thousands of heartbeats would use all the CPU time of a small machine.
func managerMemory(ctx context.Context, n int) (_ []row, err error) {
	env, manager, err := startFleet(ctx, environment.Options{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	if _, err := env.AddWorkload(ctx, "bench", controlplane.Options{}); err != nil {
		return nil, err
	}
	began := time.Now()
	const batchSize = 250 // Larger batches overload a small host, so that requests time out and are retried.
	for made := 0; made < n; made = min(made+batchSize, n) {
		if err := each(min(batchSize, n-made), "creating ScheduledMachines", func(i int) error {
			sm := environment.ScheduledMachine("bench", fmt.Sprintf("open-%d", made+i), environment.Taints("bench=yes:NoSchedule"))
			sm.Spec.InfrastructureSpec.Spec.Raw = []byte(`{"simulated":{"heartbeatInterval":"24h"}}`)
			return env.Client.Create(ctx, sm)
		}); err != nil {
			return nil, err
		}
		// Poll slowly, because listing thousands of Machines loads the API server.
		if err := untilRunning(ctx, env, "bench", min(made+batchSize, n), 3*time.Second); err != nil {
			return nil, err
		}
	}
	took := time.Since(began)
	sample := fmt.Sprintf("%d ScheduledMachines", n)
	memory, err := peakMemory(env, manager, sample)
	return append(memory, row{"Time until all Machines are running", formatDuration(took), sample}), err
}
