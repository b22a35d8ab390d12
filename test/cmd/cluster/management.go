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

	"github.com/go-logr/logr"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/management"
)

// startManagement starts a management cluster that is ready for `clusterctl init`.
func startManagement(ctx context.Context, network *nodes.Network, failed func(error)) (*cluster, error) {
	// Discard controller logs. The controllers report problems in the status of their objects.
	ctrl.SetLogger(logr.Discard())
	klog.SetLogger(logr.Discard())
	fmt.Println("building the images of Cluster API and this provider")
	registry, err := management.ServeImages(ctx, network.Address(), os.Stdout, "")
	if err != nil {
		return nil, err
	}
	fmt.Println("starting the cluster")
	c, err := management.Start(ctx, management.Options{Name: "management", Network: network, Registry: registry, Out: os.Stdout, OnUnexpectedExit: failed})
	if err != nil {
		return nil, errors.Join(err, registry.Close())
	}
	stopMachines := serveMachines(ctx, c, failed)
	return &cluster{
		plane: c.ControlPlane, nodes: 1,
		nextSteps: "\nThen run `make local-repository` and continue with docs/development/local-clusters.md#install-without-a-container-engine.\n",
		stop: func() error {
			stopMachines()
			return errors.Join(c.Stop(), registry.Close())
		},
	}, nil
}

// serveMachines waits in the background until Cluster API is installed, then creates a workload Cluster and
// provisions its Machines. The returned function stops it.
func serveMachines(ctx context.Context, c *management.Cluster, failed func(error)) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		err := c.ServeMachines(ctx, func() {
			fmt.Printf("Cluster API is installed. Created Cluster %s, whose Machines run on this host. See docs/development/local-clusters.md to add a ScheduledMachine.\n", management.Workload)
		})
		if err != nil && ctx.Err() == nil {
			failed(fmt.Errorf("provisioning the Machines of Cluster %s: %w", management.Workload, err))
		}
	}()
	return func() {
		cancel()
		<-ended
	}
}
