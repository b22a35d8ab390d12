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
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// restTime is how long a window stays open, and how long the requests after its end are counted.
const restTime = 10 * time.Second

// costWorkload is a number of Machines that follow one SharedSchedule.
type costWorkload struct {
	unit   string
	create func(ctx context.Context, env *environment.Environment, n int, hours v1alpha1.Schedule) error
}

var (
	asScheduledMachines = costWorkload{"ScheduledMachines", func(ctx context.Context, env *environment.Environment, n int, hours v1alpha1.Schedule) error {
		return errors.Join(each(n, "creating ScheduledMachines", func(i int) error {
			sm := environment.ScheduledMachine("bench", fmt.Sprintf("host-%d", i), environment.Taints("bench=yes:NoSchedule"))
			sm.Spec.Schedule, sm.Spec.InfrastructureSpec.Spec.Raw = hours, []byte(`{"simulated":{"heartbeatInterval":"24h"}}`)
			return env.Client.Create(ctx, sm)
		}), untilAll(ctx, env, "ScheduledMachines have a status", func(sm *v1alpha1.ScheduledMachine) bool { return conditions.Has(sm, v1alpha1.NodeTaintedCondition) }))
	}}
	asOnePool = costWorkload{"Machines in one pool", func(ctx context.Context, env *environment.Environment, n int, hours v1alpha1.Schedule) error {
		host := infrav1.HostMachineSpec{Simulated: infrav1.SimulatedMachine{HeartbeatInterval: &metav1.Duration{Duration: 24 * time.Hour}}}
		sp := environment.ScheduledPool("bench", "pool", func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule, sp.Spec.Inside.Replicas = hours, new(int32(n)) })
		return errors.Join(env.AddMachineTemplates(ctx, sp.Name, host), env.Client.Create(ctx, environment.MachineDeployment("bench", sp.Name, sp.Name, 0)), env.Client.Create(ctx, sp))
	}}
)

// measure runs one window with a tenth of the Machines, and one with all of them.
func (w costWorkload) measure(ctx context.Context, n int) ([]row, error) {
	small, err := w.measureWindow(ctx, max(n/10, 1))
	if err != nil {
		return nil, err
	}
	large, err := w.measureWindow(ctx, n)
	return append(small, large...), err
}

func (w costWorkload) measureWindow(ctx context.Context, n int) (_ []row, err error) {
	env, manager, err := startFleet(ctx, environment.Options{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	shared := &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "hours"}, Spec: environment.NeverOpen()}
	_, err = env.AddWorkload(ctx, "bench", controlplane.Options{})
	if err := errors.Join(err, env.Client.Create(ctx, shared), w.create(ctx, env, n, v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: shared.Name}})); err != nil {
		return nil, err
	}

	var ours, theirs []process.Usage
	var began time.Time
	for phase, hours := range []v1alpha1.Schedule{shared.Spec, environment.AlwaysOpen(), environment.NeverOpen()} {
		if err := errors.Join(environment.Edit(ctx, env.Client, shared, func(s *v1alpha1.SharedSchedule) { s.Spec = hours }),
			untilRunning(ctx, env, "bench", n*(phase%2), 2*time.Second)); err != nil {
			return nil, err
		}
		setActivity("resting")
		select {
		case <-ctx.Done():
		case <-time.After(restTime):
		}
		own, err := process.UsageOf(manager.Pid())
		core, coreErr := process.UsageOf(env.Core.Process().Pid())
		if err := errors.Join(err, coreErr); err != nil {
			return nil, err
		}
		ours = append(ours, own)
		theirs = append(theirs, core)
		began = cmp.Or(began, time.Now())
	}
	requests, err := env.Management.Audit(func(e controlplane.AuditEvent) bool {
		return e.Received.After(began) && strings.Contains(e.User, config.Namespace)
	})
	compare := func(since int) string {
		own := ours[2].CPU - ours[since].CPU
		core := theirs[2].CPU - theirs[since].CPU
		return fmt.Sprintf("%s and %s (ratio %.2f)", formatDuration(own), formatDuration(core), own.Seconds()/core.Seconds())
	}
	sample := fmt.Sprintf("%d %s", n, w.unit)
	return []row{
		{"CPU time for a window: this provider and Cluster API", compare(0), sample},
		{"CPU time to close it: this provider and Cluster API", compare(1), sample},
		{"Peak memory: this provider and Cluster API", fmt.Sprintf("%d MiB and %d MiB", ours[2].Peak>>20, theirs[2].Peak>>20), sample},
		{"Requests per Machine", describeRequests(requests, n), sample},
	}, err
}

// describeRequests counts requests by verb. Status writes and Events have their own counts.
func describeRequests(requests []controlplane.AuditEvent, machines int) string {
	counts := map[string]int{}
	for _, e := range requests {
		if e.Resource == "events" {
			e.Verb = "Event"
		}
		counts[cmp.Or(e.Subresource, e.Verb)]++
	}
	var parts []string
	for _, verb := range slices.Sorted(maps.Keys(counts)) {
		parts = append(parts, fmt.Sprintf("%s %.2f", verb, float64(counts[verb])/float64(machines)))
	}
	return fmt.Sprintf("%.1f (%s)", float64(len(requests))/float64(machines), strings.Join(parts, ", "))
}
