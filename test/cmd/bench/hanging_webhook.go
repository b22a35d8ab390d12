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
	"slices"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

const (
	// hangingPerWorker is the number of ScheduledMachines per worker whose requests hang.
	hangingPerWorker = 5
	// killSwitches are set killSwitchInterval apart, so that they cover first attempts, timeouts and retries.
	killSwitches, killSwitchInterval = 10, 3 * time.Second
)

// killWhileWebhookHangs measures how long killSwitch takes to delete a Machine while a webhook hangs for many
// other ScheduledMachines.
func killWhileWebhookHangs(ctx context.Context, workers int) (_ []row, err error) {
	env, _, err := startFleetWith(ctx, environment.Options{}, "", fmt.Sprintf("--scheduledmachine-concurrency=%d", workers))
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	if _, err := env.AddWorkload(ctx, "bench", controlplane.Options{}); err != nil {
		return nil, err
	}
	n, matched := workers*hangingPerWorker, map[string]string{"webhook": "hanging"}
	opensAt, err := prepareWindows(ctx, env, n, func(_ int, sm *v1alpha1.ScheduledMachine) {
		sm.Spec.InfrastructureSpec.Metadata = &v1alpha1.EmbeddedMetadata{Labels: matched}
	})
	if err != nil {
		return nil, err
	}
	running := func(i int) *v1alpha1.ScheduledMachine {
		return environment.ScheduledMachine("bench", fmt.Sprintf("running-%d", i))
	}
	stop, err := env.StartHangingWebhook(ctx, matched)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, stop()) }()
	if err := each(killSwitches, "starting Machines", func(i int) error { return env.Client.Create(ctx, running(i)) }); err != nil {
		return nil, err
	}
	if err := untilRunning(ctx, env, "bench", killSwitches, time.Second); err != nil {
		return nil, err
	}
	if !time.Now().Before(opensAt) {
		return nil, errOpenedEarly
	}
	var took durations
	for i := range killSwitches {
		setActivity("waiting to set killSwitch %d of %d", i+1, killSwitches)
		d, err := timeKillSwitch(ctx, env, running(i), opensAt.Add(100*time.Millisecond+time.Duration(i)*killSwitchInterval))
		if err != nil {
			return nil, err
		}
		took = append(took, d)
	}
	sample := fmt.Sprintf("%d times, %d hanging objects, %d workers", killSwitches, n, workers)
	return []row{
		{"Median time from killSwitch to Machine deletion", formatDuration(took.median()), sample},
		{"Longest time from killSwitch to Machine deletion", formatDuration(slices.Max(took)), sample},
	}, nil
}

// timeKillSwitch sets killSwitch at the given time, and returns the time from that write until the Machine is
// terminating.
func timeKillSwitch(ctx context.Context, env *environment.Environment, sm *v1alpha1.ScheduledMachine, at time.Time) (time.Duration, error) {
	select {
	case <-ctx.Done():
		return 0, ctx.Err()
	case <-time.After(time.Until(at)):
	}
	if err := environment.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.KillSwitch = true }); err != nil {
		return 0, err
	}
	started := time.Now()
	err := until(ctx, 20*time.Millisecond, "the Machine is terminating", func(ctx context.Context) (bool, error) {
		machine := &clusterv1.Machine{}
		err := env.Client.Get(ctx, client.ObjectKeyFromObject(sm), machine)
		return err != nil || !machine.DeletionTimestamp.IsZero(), client.IgnoreNotFound(err)
	})
	return time.Since(started), err
}
