//go:build e2e && periodic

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

// Package kubeadm_test tests ScheduledMachines that use Cluster API's kubeadm bootstrap provider and join as real
// nodes with `kubeadm join`.
package kubeadm_test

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

const cluster = "kubeadm"

var (
	env      *environment.Environment
	workload *environment.Workload
	now      = &environment.Clock{}
	ctx      context.Context
	// restartManager stops the manager, runs the given functions, and starts a new manager.
	restartManager func(whileStopped ...func())
)

func TestKubeadm(t *testing.T) { expectations.Run(t, "kubeadm join on real nodes") }

var _ = BeforeSuite(func(SpecContext) { // After Ctrl-C, Ginkgo waits only for functions that take a context.
	SetDefaultEventuallyPollingInterval(200 * time.Millisecond)
	ctx, env = expectations.Start(environment.Options{
		Nodes: true, Kubeadm: true, ControllerManager: true, CoreUnlimited: true, CoreFeatureGates: map[string]bool{"MachineTaintPropagation": true},
	})
	var err error
	workload, err = env.AddNodeWorkload(ctx, cluster, controlplane.Options{Audit: true})
	Expect(err).NotTo(HaveOccurred())
	restartManager = expectations.StartRestartableManager(env, environment.ManagerOptions{Clock: now})
})
