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

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// restTime is how long the measurement of a transition continues after all Machines have started or been deleted.
const restTime = 10 * time.Second

// costWorkload is a number of Machines that follow one SharedSchedule and share their templates.
type costWorkload struct {
	// name is used in the names of profiles, and unit in the results.
	name, unit string
	create     func(ctx context.Context, env *environment.Environment, n int, hours v1alpha1.Schedule) error
	// start is how long a host needs until its Node is Ready.
	start time.Duration
}

var (
	asScheduledMachines = costWorkload{name: "hosts", unit: "ScheduledMachines", create: createHosts}
	asOnePool           = costWorkload{name: "pool", unit: "Machines in one pool", create: createOnePool}
)

// notReadyTime returns the last part of a start, in which the Node has joined but is not Ready.
func (w costWorkload) notReadyTime() time.Duration { return w.start / 4 }

func (w costWorkload) describe(n int) string {
	if w.start == 0 {
		return fmt.Sprintf("%d %s", n, w.unit)
	}
	return fmt.Sprintf("%d %s that start in %s", n, w.unit, w.start)
}

func createHosts(ctx context.Context, env *environment.Environment, n int, hours v1alpha1.Schedule) error {
	if err := each(n, "creating ScheduledMachines", func(i int) error {
		sm := environment.ScheduledMachine("bench", fmt.Sprintf("host-%d", i), environment.Taints("bench=yes:NoSchedule"))
		sm.Spec.Schedule = hours
		sm.Spec.BootstrapSpec = nil
		sm.Spec.BootstrapRef = &v1alpha1.TemplateReference{APIGroup: hostbootstrapv1.GroupVersion.Group, Kind: "HostConfigTemplate", Name: "bench"}
		sm.Spec.InfrastructureSpec = nil
		sm.Spec.InfrastructureRef = &v1alpha1.TemplateReference{APIGroup: infrav1.GroupVersion.Group, Kind: "HostMachineTemplate", Name: "bench"}
		return env.Client.Create(ctx, sm)
	}); err != nil {
		return err
	}
	return untilAll(ctx, env, "ScheduledMachines have a status", func(sm *v1alpha1.ScheduledMachine) bool {
		return conditions.Has(sm, v1alpha1.NodeTaintedCondition) && conditions.IsTrue(sm, v1alpha1.ObjectsValidCondition)
	})
}

func createOnePool(ctx context.Context, env *environment.Environment, n int, hours v1alpha1.Schedule) error {
	sp := environment.ScheduledPool("bench", "pool")
	sp.Spec.Schedule = hours
	sp.Spec.Inside.Replicas = new(int32(n))
	return errors.Join(env.Client.Create(ctx, environment.MachineDeployment("bench", sp.Name, "bench", 0)), env.Client.Create(ctx, sp))
}

// setUp creates a Cluster and the objects for n Machines, and returns it with their SharedSchedule. hours must be inactive now.
func (w costWorkload) setUp(ctx context.Context, env *environment.Environment, n int, hours v1alpha1.Schedule) (*environment.Workload, *v1alpha1.SharedSchedule, error) {
	workload, err := env.AddWorkload(ctx, "bench", controlplane.Options{Audit: true})
	if err != nil {
		return nil, nil, err
	}
	shared := &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "hours"}, Spec: hours}
	host := infrav1.HostMachineSpec{Simulated: infrav1.SimulatedMachine{
		JoinAfter:         &metav1.Duration{Duration: w.start - w.notReadyTime()},
		ReadyAfter:        &metav1.Duration{Duration: w.notReadyTime()},
		HeartbeatInterval: &metav1.Duration{Duration: 24 * time.Hour},
	}}
	if err := errors.Join(env.Client.Create(ctx, shared), env.AddMachineTemplates(ctx, "bench", host)); err != nil {
		return nil, nil, err
	}
	if err := w.create(ctx, env, n, v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: shared.Name}}); err != nil {
		return nil, nil, err
	}
	return workload, shared, untilWritesStop(ctx, env)
}

// measureWindow opens and closes one window by editing the SharedSchedule.
func (w costWorkload) measureWindow(ctx context.Context, n int) (_ []row, err error) {
	reserved, err := ports.ReserveN(1)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, ports.Release(reserved...)) }()
	profiler := reserved[0].Address()

	env, manager, err := startFleetWith(ctx, environment.Options{}, "--profiler-address="+profiler)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	workload, shared, err := w.setUp(ctx, env, n, environment.NeverOpen())
	if err != nil {
		return nil, err
	}
	transition := func(phase string, hours v1alpha1.Schedule, machines int) (cost, error) {
		saveProfiles := startProfiles(ctx, profiler, w.profileName(n, phase))
		c, err := measureCost(env, workload, manager, func() error {
			if err := environment.Edit(ctx, env.Client, shared, func(s *v1alpha1.SharedSchedule) { s.Spec = hours }); err != nil {
				return err
			}
			return w.untilTransitionEnds(ctx, env, machines)
		})
		return c, errors.Join(err, saveProfiles())
	}
	opening, err := transition("opening", environment.AlwaysOpen(), n)
	if err != nil {
		return nil, err
	}
	closing, err := transition("closing", environment.NeverOpen(), 0)
	if err != nil {
		return nil, err
	}
	return windowRows(opening, closing, n, w.describe(n)), nil
}

// untilTransitionEnds waits until the given number of Machines is running and Ready, and then for the restTime.
func (w costWorkload) untilTransitionEnds(ctx context.Context, env *environment.Environment, machines int) error {
	if err := untilRunning(ctx, env, "bench", machines, 2*time.Second); err != nil {
		return err
	}
	if machines == 0 {
		return idleFor(ctx, restTime)
	}
	return idleFor(ctx, w.notReadyTime()+restTime) // A Machine is running as soon as its Node has joined.
}
