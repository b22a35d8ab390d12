//go:build extended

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

// Package drains_test closes hosts that run many Pods, and compares the manager's report with the Pods that were lost.
package drains_test

import (
	"context"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
)

// Both Clusters have the same API server. Cluster API would drain the Nodes only of the first.
const withControlPlane, withoutControlPlane = "ordinary", "imported"

var (
	ctx      context.Context
	env      *environment.Environment
	workload *environment.Workload
	now      = &environment.Clock{}

	restartManager func(whileStopped ...func())
)

func TestDrains(t *testing.T) { expectations.Run(t, "Drains") }

var _ = BeforeSuite(func() {
	ctx, env = expectations.Start(environment.Options{ControllerManager: true})

	var err error
	workload, err = env.AddWorkload(ctx, withControlPlane, controlplane.Options{ExtraArgs: []string{"--disable-admission-plugins=PodSecurity,ServiceAccount"}})
	Expect(err).NotTo(HaveOccurred())
	kubeconfig, err := env.Management.Kubeconfig(workload.Config())
	Expect(err).NotTo(HaveOccurred())
	_, err = infrastructure.NewCluster(ctx, env.Client, infrastructure.ClusterOptions{
		Namespace: environment.Namespace, Name: withoutControlPlane, Kubeconfig: kubeconfig, WithoutControlPlane: true,
	})
	Expect(err).NotTo(HaveOccurred())

	restartManager = expectations.StartRestartableManager(env, environment.ManagerOptions{Clock: now})
	runQuickHooks()
})
