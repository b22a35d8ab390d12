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

// Package takeover_test schedules pools whose size a topology, Flux, kubectl, Helm or Argo CD keeps writing. It runs
// the admission policy of config/take-over in a real API server.
package takeover_test

import (
	"context"
	"os"
	"os/exec"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// cluster is the name of the Cluster, its ClusterClass and its templates.
const cluster = "fleet"

var (
	ctx        context.Context
	env        *environment.Environment
	workload   *environment.Workload
	now        = &environment.Clock{}
	kubeconfig string
	cacheDir   string

	restartManager func(whileStopped ...func())
)

func TestTakeOver(t *testing.T) { expectations.Run(t, "Pools that are taken over") }

var _ = BeforeSuite(func() {
	// This suite deletes the policy, so it cannot share a management cluster.
	ctx, env = expectations.Start(environment.Options{ControllerManager: true, CoreFeatureGates: map[string]bool{"ClusterTopology": true}})
	Expect(env.InstallTakeOverPolicy(ctx)).To(Succeed())
	_, err := env.AddClass(ctx, cluster)
	Expect(err).NotTo(HaveOccurred())
	workload, err = env.AddTopologyWorkload(ctx, cluster, cluster, controlplane.Options{})
	Expect(err).NotTo(HaveOccurred())
	kubeconfig, err = env.Management.WriteKubeconfig("tools.kubeconfig", env.Management.Config())
	Expect(err).NotTo(HaveOccurred())
	cacheDir = GinkgoT().TempDir()
	restartManager = expectations.StartRestartableManager(env, environment.ManagerOptions{Clock: now, PoolSettlingTime: environment.ShortSettlingTime})
})

// run runs a tool against the management cluster, and expects it to succeed.
func run(program string, args ...string) string {
	GinkgoHelper()
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+kubeconfig, "KUBECACHEDIR="+cacheDir, "HOME="+cacheDir)
	out, err := cmd.CombinedOutput()
	GinkgoWriter.Printf("$ %s\n%s", cmd, out)
	Expect(err).NotTo(HaveOccurred(), "$ %s\n%s", cmd, out)
	return string(out)
}
