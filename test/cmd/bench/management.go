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
	"net/http"
	"os"
	"slices"
	"time"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

// These command-line options apply to the benchmarks that start a manager.
var (
	managerCommit string
	managerBinary string
	managerFlags  []string
	managerEnv    []string
)

// startFleet starts a management cluster, and the manager as a separate process with its default flags and RBAC
// permissions.
func startFleet(ctx context.Context, options environment.Options) (*environment.Environment, *process.Process, error) {
	return startFleetWith(ctx, options)
}

// startFleetWith is like startFleet, but passes flags to the manager.
func startFleetWith(ctx context.Context, options environment.Options, flags ...string) (*environment.Environment, *process.Process, error) {
	options.ControllerManager = true
	env, err := startManagement(ctx, options)
	if err != nil {
		return nil, nil, err
	}
	manager, err := startManager(ctx, env, flags...)
	if err != nil {
		return nil, nil, errors.Join(err, env.Stop())
	}
	return env, manager, nil
}

// startManagement starts a management cluster without this provider's manager.
func startManagement(ctx context.Context, options environment.Options) (*environment.Environment, error) {
	options.Out = os.Stderr
	options.Step = func(what string) { setActivity("starting %s", what) }
	return environment.Start(ctx, options)
}

// startManager starts the manager that the command line names, or the current one.
func startManager(ctx context.Context, env *environment.Environment, flags ...string) (_ *process.Process, err error) {
	flags = slices.Concat(flags, managerFlags)
	env.ManagerEnv = managerEnv
	binary := managerBinary
	if binary == "" && managerCommit != "" {
		if binary, err = released.ManagerOfCommit(ctx, os.Stderr, managerCommit); err != nil {
			return nil, err
		}
	}
	if binary != "" {
		return env.StartManagerBinary(ctx, binary, nil, flags...)
	}
	setActivity("compiling and starting the manager")
	return env.StartManagerProcess(ctx, nil, flags...)
}

// peakMemory returns one row each for the peak memory of this provider's manager and Cluster API's.
func peakMemory(env *environment.Environment, manager *process.Process, sample string) ([]row, error) {
	ours, theirs, err := usageOfManagers(env, manager)
	return []row{
		{"Peak memory of this provider's manager", fmt.Sprintf("%d MiB", ours.Peak>>20), sample},
		{"Peak memory of Cluster API's manager", fmt.Sprintf("%d MiB", theirs.Peak>>20), sample},
	}, err
}

// machinesOf lists the Machines of a Cluster.
func machinesOf(ctx context.Context, env *environment.Environment, cluster string) ([]clusterv1.Machine, error) {
	list := &clusterv1.MachineList{}
	err := env.Client.List(ctx, list, client.InNamespace(environment.Namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: cluster})
	return list.Items, err
}

// untilRunning waits until a Cluster has n Machines, all in the Running phase.
func untilRunning(ctx context.Context, env *environment.Environment, cluster string, n int, every time.Duration) error {
	return until(ctx, every, "all Machines are running", func(ctx context.Context) (bool, error) {
		all, err := machinesOf(ctx, env, cluster)
		run := 0
		for i := range all {
			if all[i].Status.Phase == string(clusterv1.MachinePhaseRunning) {
				run++
			}
		}
		setActivity("%d Machines are running, waiting for %d", run, n)
		return run == n && len(all) == n, err
	})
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

func scrapeManager(address string) (map[string]*dto.MetricFamily, error) {
	response, err := http.Get("http://" + address + "/metrics")
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }()
	parser := expfmt.NewTextParser(model.LegacyValidation)
	return parser.TextToMetricFamilies(response.Body)
}
