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
	"os"
	"strings"
	"time"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

// urgent is the name prefix of the ScheduledMachines with the highest priority.
const urgent = "urgent"

// openWindows measures how long it takes to create the Machines of many windows that open at the same
// time, with the current manager and with the latest release.
func openWindows(ctx context.Context, n int) ([]row, error) {
	binary, err := released.Manager(ctx, os.Stderr, released.Commit)
	if err != nil {
		return nil, err
	}
	first, last, err := timeOpening(ctx, n, "")
	if err != nil {
		return nil, err
	}
	_, baseline, err := timeOpening(ctx, n, binary)
	if err != nil {
		return nil, err
	}
	sample := fmt.Sprintf("%d windows", n)
	return []row{
		{"Time until all Machines exist", formatDuration(last), sample},
		{"Time until all Machines exist, with the manager of " + released.Version, formatDuration(baseline), sample},
		{"Time until the Machines with the highest priority exist", formatDuration(first), "20% of " + sample},
	}, nil
}

// timeOpening returns the time until the Machines with the highest priority exist, and until all exist. An empty
// binary selects the current manager.
func timeOpening(ctx context.Context, n int, binary string) (first, last time.Duration, err error) {
	env, _, err := startFleetWith(ctx, environment.Options{}, binary)
	if err != nil {
		return 0, 0, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	if _, err := env.AddWorkload(ctx, "bench", controlplane.Options{}); err != nil {
		return 0, 0, err
	}
	opensAt, err := prepareWindows(ctx, env, n, func(i int, sm *v1alpha1.ScheduledMachine) {
		if i%5 == 0 {
			sm.Name, sm.Spec.Priority = fmt.Sprintf("%s-%d", urgent, i), ptr.To[int32](255)
		}
	})
	if err != nil {
		return 0, 0, err
	}
	if err := until(ctx, time.Second, "all Machines exist", func(ctx context.Context) (bool, error) {
		if wait := time.Until(opensAt); wait > 0 {
			setActivity("the windows open in %.0f s", wait.Seconds())
			return false, nil
		}
		machines := &clusterv1.MachineList{}
		err := env.Client.List(ctx, machines, client.InNamespace(environment.Namespace))
		setActivity("%d of %d Machines exist", len(machines.Items), n)
		return len(machines.Items) == n, err
	}); err != nil {
		return 0, 0, err
	}
	created, err := env.Management.Audit(func(e controlplane.AuditEvent) bool {
		return e.Verb == "create" && !e.DryRun && e.Resource == "machines" && e.Code == 201
	})
	if err != nil {
		return 0, 0, err
	}
	for _, e := range created {
		took := e.Answered.Sub(opensAt)
		last = max(last, took)
		if strings.HasPrefix(e.Name, urgent) {
			first = max(first, took)
		}
	}
	return first, last, nil
}

var errOpenedEarly = errors.New("the windows opened before the manager had reconciled all ScheduledMachines; retry when this host is less busy")

// prepareWindows creates n ScheduledMachines and waits until they are reconciled. It returns the time at which
// their windows open.
func prepareWindows(ctx context.Context, env *environment.Environment, n int, change func(int, *v1alpha1.ScheduledMachine)) (time.Time, error) {
	// Leave the manager time to reconcile all ScheduledMachines before the windows open, even on a slow host.
	opensAt := time.Now().Add(30*time.Second + time.Duration(n)*100*time.Millisecond).Truncate(time.Minute).Add(time.Minute)
	err := each(n, "creating ScheduledMachines", func(i int) error {
		sm := environment.ScheduledMachine("bench", fmt.Sprintf("other-%d", i))
		sm.Spec.Schedule = environment.Window(opensAt, opensAt.Add(time.Hour))
		change(i, sm)
		return env.Client.Create(ctx, sm)
	})
	if err == nil {
		err = untilAll(ctx, env, "ScheduledMachines have a complete status", hasCompleteStatus)
	}
	if err == nil && !time.Now().Before(opensAt) {
		err = errOpenedEarly
	}
	return opensAt, err
}

func hasNextActivation(sm *v1alpha1.ScheduledMachine) bool { return sm.Status.NextActivation != nil }

// hasCompleteStatus reports whether the controllers have written the complete status of a new ScheduledMachine.
func hasCompleteStatus(sm *v1alpha1.ScheduledMachine) bool {
	return hasNextActivation(sm) && conditions.IsTrue(sm, v1alpha1.ObjectsValidCondition) && conditions.Has(sm, v1alpha1.NodeTaintedCondition)
}

// untilAll waits until all ScheduledMachines meet the condition.
func untilAll(ctx context.Context, env *environment.Environment, what string, condition func(*v1alpha1.ScheduledMachine) bool) error {
	return until(ctx, 2*time.Second, "all "+what, func(ctx context.Context) (bool, error) {
		all := &v1alpha1.ScheduledMachineList{}
		err := env.Client.List(ctx, all)
		n := 0
		for i := range all.Items {
			if condition(&all.Items[i]) {
				n++
			}
		}
		setActivity("%d of %d %s", n, len(all.Items), what)
		return n == len(all.Items), err
	})
}
