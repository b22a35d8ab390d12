//go:build e2e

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

// Package e2e_test tests the ScheduledMachine and ScheduledPool kinds with real kubelets, containerd and Pods, including
// Cluster API's drain.
package e2e_test

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// cluster is the Cluster that most Machines here belong to.
const cluster = "e2e"

var (
	env      *environment.Environment
	workload *environment.Workload
	now      = &environment.Clock{}
	ctx      context.Context
)

func TestE2E(t *testing.T) { expectations.Run(t, "ScheduledMachine on real nodes") }

var _ = BeforeSuite(func(setup SpecContext) {
	var begun func() bool
	ctx, begun = expectations.SuiteContext(setup)
	defer begun()
	SetDefaultConsistentlyDuration(3 * time.Second)

	var err error
	env, err = environment.Start(ctx, environment.Options{Nodes: true, ControllerManager: true, CoreLean: true, Out: GinkgoWriter})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(env.Stop()).To(Succeed()) })
	workload, err = env.AddNodeWorkload(ctx, cluster, controlplane.Options{
		Audit: true,
		// Detect an unreachable Node after two kubelet heartbeats, instead of the default of 50 seconds.
		ControllerManagerArgs: []string{"--node-monitor-grace-period=20s"},
	})
	Expect(err).NotTo(HaveOccurred())
	_, err = env.StartManager(environment.ManagerOptions{Clock: now})
	Expect(err).NotTo(HaveOccurred())
})
