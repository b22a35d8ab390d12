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

// Package providers_test runs schedules with providers that this project did not write: Cluster API's in-memory
// infrastructure provider, its kubeadm providers and its ClusterClass. It also runs two of Cluster API's own e2e specs.
// The in-memory API server has no server-side apply, scheduler or kubelet, so other suites cover taints and drains.
package providers_test

import (
	"context"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/apt"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/capi"
)

// moduleVariable holds the directory of Cluster API's test module. It is set only inside the network namespace.
const moduleVariable = "CLUSTER_API_TEST_MODULE"

var (
	ctx context.Context
	env *environment.Environment
	run func(script string)
)

// TestProviders fetches everything that needs the network, and then runs itself in a new network namespace.
func TestProviders(t *testing.T) {
	if os.Getenv(moduleVariable) != "" {
		expectations.Run(t, "Cluster API's own providers")
		return
	}
	g := NewWithT(t)
	g.Expect(binaries.Ensure(t.Context(), os.Stderr, binaries.All()...)).Error().NotTo(HaveOccurred())
	for program, debianPackage := range map[string]string{"ip": "iproute2", "jq": "jq"} {
		if _, err := exec.LookPath(program); err != nil {
			g.Expect(apt.Get(t.Context(), "", "install", "--yes", debianPackage)).To(Succeed())
		}
	}
	pins, err := binaries.ModuleDir()
	g.Expect(err).NotTo(HaveOccurred())
	module, err := release.Dev.Find(t.Context(), pins)
	g.Expect(err).NotTo(HaveOccurred())
	args := slices.DeleteFunc(slices.Clone(os.Args), func(arg string) bool { return strings.HasPrefix(arg, "-test.testlogfile") })
	cmd := exec.CommandContext(t.Context(), "unshare", append([]string{"--net", "sh", "-c", `ip link set lo up && exec "$@"`, "sh"}, args...)...)
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), moduleVariable+"="+module.Dir, "GOPROXY=off"), os.Stdout, os.Stderr
	g.Expect(cmd.Run()).To(Succeed())
}

var _ = BeforeSuite(func() {
	SetDefaultEventuallyTimeout(5 * time.Minute)
	SetDefaultEventuallyPollingInterval(250 * time.Millisecond)
	topology := map[string]bool{"ClusterTopology": true}
	ctx, env = expectations.Start(environment.Options{ControllerManager: true, Kubeadm: true, CoreFeatureGates: topology})
	stopLater := func(m *capi.Manager, err error) {
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(m.Stop)
	}
	options := capi.Options{FeatureGates: topology, Lean: true, Out: GinkgoWriter}
	stopLater(capi.StartControlPlane(ctx, env.Management, options))
	stopLater(capi.StartInMemory(ctx, env.Management, options))
	run = expectations.Shell(ctx, env.Management, GinkgoT().TempDir())
	run("kubectl apply -f - <<'EOF'\n" + inMemoryClass() + "\nEOF")
	// Cluster API's e2e framework sees only the kinds that have this label, which clusterctl init adds.
	run("kubectl label customresourcedefinitions --all clusterctl.cluster.x-k8s.io=")
	expectations.StartManager(env, environment.ManagerOptions{})
})

var _ = AfterEach(func() {
	if CurrentSpecReport().Failed() {
		run("kubectl get clusters,kubeadmcontrolplanes,machinedeployments,machines,scheduledmachines,scheduledpools --all-namespaces -o wide")
	}
})
