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
	"fmt"

	"golang.org/x/sync/errgroup"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// addPoolsOfTour creates the templates and the pools that the tour would leave behind for the quick start and the guides.
func (s *scenario) addPoolsOfTour(ctx context.Context) error {
	s.printf("skipping the tour: creating the pool workers with one Machine, and the empty pool %s", name)
	if err := s.env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{Backend: s.backend}); err != nil {
		return fmt.Errorf("creating the templates: %w", err)
	}

	for pool, replicas := range map[string]int32{"workers": 1, name: 0} {
		if err := s.env.Client.Create(ctx, environment.MachineDeployment("workload-1", pool, name, replicas)); err != nil {
			return fmt.Errorf("creating the pool %s: %w", pool, err)
		}
	}
	return nil
}

// prepareGuides adds the pool and the workload clusters that only the quick start and the guides use.
func (s *scenario) prepareGuides(ctx context.Context) error {
	// On real nodes, the tour ends with empty pools.
	if err := s.checkKubectl(ctx, "scale", "machinedeployment", "workers", "--replicas=1"); err != nil {
		return err
	}

	s.printf("creating the empty pool gpu, for the manifests of the README and the quick start")
	if err := s.env.AddEmptyPool(ctx, "workload-1", "gpu", infrav1.HostMachineSpec{Backend: s.backend}); err != nil {
		return fmt.Errorf("creating the pool gpu: %w", err)
	}

	var starts errgroup.Group
	for _, cluster := range []string{"workload-2", "workload-3", "workload-4"} {
		s.printf("starting an empty workload cluster, %s, for a Cluster that you apply", cluster)
		starts.Go(func() error { return s.env.AddVacantWorkload(ctx, cluster) })
	}
	return starts.Wait()
}
