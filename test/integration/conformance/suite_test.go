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

// Package conformance_test builds the modules in test/conformance, and runs them as a user does, against the host
// provider.
package conformance_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gexec"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/testcache"
)

const (
	clusterName = "dev"
	// runLabel is the label on the objects of a run.
	runLabel = "conformance.5spot.finos.org/run"
	// runTimeout limits a build, or a run of all steps.
	runTimeout = 10 * time.Minute
)

var (
	ctx      context.Context
	env      *environment.Environment
	workload *environment.Workload
	// root is the repository, and exampleSuite is the test binary of test/conformance/example.
	root, exampleSuite string
	kubeconfig         string
)

func TestConformance(t *testing.T) { expectations.Run(t, "Conformance") }

var _ = BeforeSuite(func() {
	var err error
	root, err = binaries.Repository()
	Expect(err).NotTo(HaveOccurred())
	build()
	ctx, env = expectations.Start(environment.Options{
		Shared: true, ControllerManager: true, CoreFeatureGates: map[string]bool{"ClusterTopology": true},
	})
	expectations.StartManager(env, environment.ManagerOptions{PoolSettlingTime: environment.ShortSettlingTime})
	workload, err = env.AddWorkload(ctx, clusterName, controlplane.Options{ControllerManager: true})
	Expect(err).NotTo(HaveOccurred())
	kubeconfig, err = env.Management.WriteKubeconfig("conformance.kubeconfig", env.Management.Config())
	Expect(err).NotTo(HaveOccurred())

	// The delay lets step 5 stop the pool before its Node joins.
	addTemplates("hosts", 2*time.Second)
	expectations.Create(ctx, env.Client, environment.MachineDeployment(clusterName, "empty", "hosts", 0))
})

func addTemplates(name string, joinAfter time.Duration) {
	GinkgoHelper()
	host := infrav1.HostMachineSpec{Simulated: infrav1.SimulatedMachine{JoinAfter: &metav1.Duration{Duration: joinAfter}}}
	Expect(env.AddMachineTemplates(ctx, name, host)).To(Succeed())
}

// build builds the command, and the example suite with only its own go.mod, as another provider would.
func build() {
	GinkgoHelper()
	Expect(testcache.DependOn(filepath.Join(root, "Makefile"), filepath.Join(root, "hack/make"), filepath.Join(root, "test/conformance"))).To(Succeed())

	Eventually(start("make", "conformance", "ARGS=--help"), runTimeout).Should(gexec.Exit(0))
	exampleSuite = filepath.Join(GinkgoT().TempDir(), "example.test")
	compiler := start("env", "GOWORK=off", "go", "-C", "test/conformance/example", "test", "-c", "-vet=off", "-ldflags=-s -w", "-o", exampleSuite)
	Eventually(compiler, runTimeout).Should(gexec.Exit(0))
}

// start runs a program in the repository, in its own process group. Its default kubeconfig is the management cluster.
func start(program string, args ...string) *gexec.Session {
	GinkgoHelper()
	cmd := exec.Command(program, args...)
	cmd.Dir = root
	cmd.Env = append(os.Environ(), "KUBECONFIG="+kubeconfig, "MAKEFLAGS=")
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	session, err := gexec.Start(cmd, GinkgoWriter, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() {
		if session.ExitCode() == -1 {
			signalGroup(session, syscall.SIGKILL)
		}
	})
	return session
}

// signalGroup sends a signal to the session's process group, as a terminal does.
func signalGroup(session *gexec.Session, signal syscall.Signal) {
	GinkgoHelper()
	Expect(syscall.Kill(-session.Command.Process.Pid, signal)).To(Succeed())
}

// startCommand runs the command with the templates of a pool. Flags in args override the flags that it sets.
func startCommand(pool string, args ...string) *gexec.Session {
	GinkgoHelper()
	flags := []string{"--kubeconfig", kubeconfig, "--namespace", environment.Namespace, "--machine-deployment", pool}
	return start(filepath.Join(root, "bin/conformance"), append(flags, args...)...)
}

func startMake(pool string) *gexec.Session {
	GinkgoHelper()
	return start("make", "conformance", "ARGS=--kubeconfig "+kubeconfig+" --namespace "+environment.Namespace+" --machine-deployment "+pool)
}

func startExample(pool string) *gexec.Session {
	GinkgoHelper()
	return start(exampleSuite, "-ginkgo.v", "-ginkgo.no-color",
		"-e2e.kubeconfig", kubeconfig, "-e2e.namespace", environment.Namespace, "-e2e.machine-deployment", pool)
}

// addPool creates a MachineDeployment that is deleted after the spec.
func addPool(name, templates string, replicas int32, change func(*clusterv1.MachineDeployment)) *clusterv1.MachineDeployment {
	GinkgoHelper()
	pool := environment.MachineDeployment(clusterName, name, templates, replicas)
	if change != nil {
		change(pool)
	}
	createForSpec(pool)
	return pool
}
