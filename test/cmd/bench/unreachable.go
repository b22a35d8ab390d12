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
	"strings"
	"syscall"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// unreachableCluster closes many windows of a cluster that has just become unreachable. It measures how
// long new Machines of another cluster wait for Cluster API during that time.
func unreachableCluster(ctx context.Context, n int) (_ []row, err error) {
	// Restore Cluster API's default concurrency, which the harness lowers.
	env, _, err := startFleet(ctx, environment.Options{CoreArgs: []string{"--machine-concurrency=100"}})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	down, err := env.AddWorkload(ctx, "down", controlplane.Options{})
	if err != nil {
		return nil, err
	}
	if _, err := env.AddWorkload(ctx, "well", controlplane.Options{}); err != nil {
		return nil, err
	}
	closing := make([]*v1alpha1.ScheduledMachine, n)
	if err := each(n, "creating ScheduledMachines", func(i int) error {
		closing[i] = environment.ScheduledMachine("down", fmt.Sprintf("down-%d", i))
		closing[i].Spec.NodeDrainTimeout, closing[i].Spec.NodeVolumeDetachTimeout = "5s", "5s"
		return env.Client.Create(ctx, closing[i])
	}); err != nil {
		return nil, err
	}
	if err := untilRunning(ctx, env, "down", n, time.Second); err != nil {
		return nil, err
	}

	others := 0
	other := func(ctx context.Context) error {
		others++
		return env.Client.Create(ctx, environment.ScheduledMachine("well", fmt.Sprintf("well-%d", others)))
	}
	const baseline = 10
	if err := until(ctx, time.Second, "the baseline ScheduledMachines are created", func(ctx context.Context) (bool, error) {
		return others == baseline, other(ctx)
	}); err != nil {
		return nil, err
	}
	if err := syscall.Kill(down.Pids()[0], syscall.SIGSTOP); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, syscall.Kill(down.Pids()[0], syscall.SIGCONT)) }()
	began := time.Now()
	if err := each(n, "closing windows", func(i int) error {
		return environment.Edit(ctx, env.Client, closing[i], func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() })
	}); err != nil {
		return nil, err
	}
	if err := until(ctx, 2*time.Second, "all Machines are deleted", func(ctx context.Context) (bool, error) {
		left, err := machinesOf(ctx, env, "down")
		setActivity("%d of %d Machines are left", len(left), n)
		return len(left) == 0, errors.Join(err, other(ctx))
	}); err != nil {
		return nil, err
	}
	took := time.Since(began)

	waits, err := waits(env.Management)
	if err != nil {
		return nil, err
	}
	before, meanwhile := waits[:baseline], waits[baseline:]
	return []row{
		before.medianRow("Wait of a new Machine for Cluster API, before the outage"),
		meanwhile.medianRow("Wait of a new Machine for Cluster API, during another cluster's outage"),
		{"Time until the unreachable cluster's Machines are deleted", formatDuration(took), fmt.Sprintf("%d windows", n)},
	}, nil
}

// waits returns, for each Machine of the healthy cluster, the time from its creation to Cluster API's first status
// write, in the order of those writes.
func waits(management *controlplane.ControlPlane) (durations, error) {
	events, err := management.Audit(func(e controlplane.AuditEvent) bool {
		return e.Resource == "machines" && e.Write() && e.Code < 300 && strings.HasPrefix(e.Name, "well-")
	})
	if err != nil {
		return nil, err
	}
	var took durations
	made, seen := map[string]time.Time{}, sets.Set[string]{}
	for _, e := range events {
		switch {
		case e.Verb == "create":
			made[e.Name] = e.Answered
		case e.Subresource == "status" && !seen.Has(e.Name):
			seen.Insert(e.Name)
			took = append(took, e.Answered.Sub(made[e.Name]))
		}
	}
	return took, nil
}
