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
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// statusKinds are the kinds that `kubectl 5spot status` lists.
const statusKinds = "scheduledmachines,scheduledpools,sharedschedules,scheduleoverrides,bookings,nodegates,aetheraddons,aetherinstallations," +
	"clusters,machinedeployments,machinepools"

// fleetStatus compares `kubectl 5spot status` with `kubectl get -o json` for n objects.
func fleetStatus(ctx context.Context, n int) (_ []row, err error) {
	bin, err := binaries.Ensure(ctx, os.Stderr, binaries.Kubectl, binaries.Plugin)
	if err != nil {
		return nil, err
	}
	env, manager, err := startFleet(ctx, environment.Options{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	pools := max(n/10, 1)
	machines := max(n-2*pools, 1)
	if err := createStatusFleet(ctx, env, manager.Stop, machines, pools); err != nil {
		return nil, err
	}
	kubeconfig, err := env.Management.WriteKubeconfig("status", env.Management.Config())
	if err != nil {
		return nil, err
	}
	commands := []string{"get " + statusKinds + " -A -o json", "5spot status -A --exit-code", "5spot status -A -o html"}
	times := make([]durations, len(commands))
	for range 5 {
		for i, command := range commands {
			setActivity("running kubectl %s", command)
			cmd := exec.CommandContext(ctx, bin.Path(binaries.Kubectl), strings.Fields(command)...)
			cmd.Env = append(os.Environ(), "PATH="+filepath.Dir(bin.Path(binaries.Plugin)), "KUBECONFIG="+kubeconfig, "KUBECACHEDIR="+kubeconfig+".cache")
			began := time.Now()
			out, err := cmd.CombinedOutput()
			if times[i] = append(times[i], time.Since(began)); err != nil {
				return nil, fmt.Errorf("kubectl %s: %w\n%.1000s", command, err, out)
			}
			if found := bytes.Count(out, []byte("sm/")) + bytes.Count(out, []byte("md/")); i > 0 && found < machines+pools {
				return nil, fmt.Errorf("kubectl %s shows %d of %d objects", command, found, machines+pools)
			}
		}
	}
	return []row{
		times[1].medianRow("Time of `kubectl 5spot status`"),
		times[2].medianRow("Time of `kubectl 5spot status -o html`"),
		times[0].medianRow("Time of `kubectl get -o json` for the same kinds"),
		{"Ratio of `status` to `kubectl get`", fmt.Sprintf("%.2f", times[1].median().Seconds()/times[0].median().Seconds()),
			fmt.Sprintf("%d ScheduledMachines, and %d ScheduledPools with one MachineDeployment each", machines, pools)},
	}, nil
}

// createStatusFleet creates objects whose daily window is closed. The manager reconciles all pools and one
// ScheduledMachine. It is then stopped, and the other ScheduledMachines get a copy of that status, which is faster.
func createStatusFleet(ctx context.Context, env *environment.Environment, stopManager func() error, machines, pools int) error {
	opens := time.Now().UTC().Add(6 * time.Hour)
	hours := environment.Window(opens, opens.Add(10*time.Hour))
	newMachine := func(i int) *v1alpha1.ScheduledMachine {
		return environment.ScheduledMachine("bench", fmt.Sprint("machine-", i), func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = hours })
	}
	if _, err := env.AddWorkload(ctx, "bench", controlplane.Options{}); err != nil {
		return err
	}
	if err := createPools(ctx, env, pools, "bench"); err != nil {
		return err
	}
	first := newMachine(0)
	if err := errors.Join(env.Client.Create(ctx, first), each(pools, "creating ScheduledPools", func(i int) error {
		return env.Client.Create(ctx, environment.ScheduledPool("bench", poolName(i), func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = hours }))
	})); err != nil {
		return err
	}
	if err := errors.Join(untilWritesStop(ctx, env), stopManager(), env.Client.Get(ctx, client.ObjectKeyFromObject(first), first)); err != nil {
		return err
	}
	return each(machines-1, "creating ScheduledMachines", func(i int) error {
		sm := newMachine(i + 1)
		if err := env.Client.Create(ctx, sm); err != nil {
			return err
		}
		first.Status.DeepCopyInto(&sm.Status)
		return env.Client.Status().Update(ctx, sm)
	})
}
