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

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/infrastructure/api/infrastructure/v1beta2"
)

// poolSize is the number of Machines in the demo's MachineDeployment while its window is open.
const poolSize = 2

// growPool creates an empty MachineDeployment and a ScheduledPool for it, and opens the window.
func (s *scenario) growPool(ctx context.Context) error {
	if err := s.env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{Backend: s.backend}); err != nil {
		return fmt.Errorf("creating the templates: %w", err)
	}
	if err := s.env.Client.Create(ctx, environment.MachineDeployment("workload-1", name, name, 0)); err != nil {
		return fmt.Errorf("creating the MachineDeployment: %w", err)
	}
	opens := s.clock.TransitionTime().UTC()
	s.poolWindowEnd = opens.Add(time.Hour)
	if err := s.env.Client.Create(ctx, environment.ScheduledPool("workload-1", name, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule, sp.Spec.Inside.Replicas = environment.Window(opens, s.poolWindowEnd), ptr.To[int32](poolSize)
	})); err != nil {
		return fmt.Errorf("creating the ScheduledPool: %w", err)
	}
	s.printf("ScheduledPool %s created: its MachineDeployment has %d replicas from %s to %s UTC, and none at other times",
		name, poolSize, opens.Format("15:04"), s.poolWindowEnd.Format("15:04"))
	if err := s.showPoolAtSize(ctx, 0); err != nil {
		return err
	}
	s.clock.Jump(opens)
	s.printf("advancing the manager's clock to %s, the start of the window", opens.Format("15:04"))
	if err := s.showPoolAtSize(ctx, poolSize); err != nil {
		return err
	}
	return s.showKubectl(ctx, s.management, "5spot", "explain", "scheduledpool/"+name)
}

// shrinkPool closes the window.
func (s *scenario) shrinkPool(ctx context.Context) error {
	s.clock.Jump(s.poolWindowEnd)
	s.printf("advancing the manager's clock to %s, the end of the window", s.poolWindowEnd.Format("15:04"))
	if err := s.showPoolAtSize(ctx, 0); err != nil {
		return err
	}
	return s.resetClock(ctx)
}

// showFleet wakes the pool with a Booking, and prints the status.
func (s *scenario) showFleet(ctx context.Context) error {
	if err := s.showKubectl(ctx, s.management, "5spot", "book", "workload-1", "--schedule", "sp/"+name, "--for", "3h", "--wait", "--timeout", "5m"); err != nil {
		return err
	}
	status := []string{"5spot", "status", "--exit-code"}
	var out []byte
	if err := s.waitFor(ctx, "the status of all objects to be current and healthy", func() (bool, error) {
		var err error
		out, err = s.runKubectl(ctx, s.management, status...)
		return err == nil, nil
	}); err != nil {
		return fmt.Errorf("%w\nLast output of kubectl 5spot status:\n%s", err, out)
	}
	return s.showKubectl(ctx, s.management, status...)
}

// showPoolAtSize waits until the ScheduledPool and the workload cluster agree on the number of Nodes, and prints
// the ScheduledPool.
func (s *scenario) showPoolAtSize(ctx context.Context, size int32) error {
	if err := s.waitFor(ctx, fmt.Sprintf("the pool to have %d Nodes", size), func() (bool, error) {
		sp, nodes := &v1alpha1.ScheduledPool{}, &corev1.NodeList{}
		err := errors.Join(s.env.Client.Get(ctx, key, sp), s.workload.Client.List(ctx, nodes))
		return environment.Condition(sp, v1alpha1.ReadyCondition) == "True/"+v1alpha1.PoolAtSizeReason &&
			ptr.Equal(sp.Status.ReadyNodes, &size) && len(nodes.Items) == int(size), err
	}); err != nil {
		return err
	}
	s.printf("the workload cluster has %d Nodes", size)
	return s.showKubectl(ctx, s.management, "get", "scheduledpools")
}
