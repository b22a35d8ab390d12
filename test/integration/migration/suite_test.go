//go:build periodic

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

// Package migration_test follows the page on migrating from FINOS 5-Spot. It needs its own management cluster,
// because it replaces the ScheduledMachine CRD.
package migration_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

const page = "docs/how-to/migrate-from-5-spot.md"

var (
	ctx      context.Context
	env      *environment.Environment
	workload *environment.Workload
	now      = &environment.Clock{}
	// programs is the directory with kubectl and the plugin. workDir is the user's directory in the current spec.
	programs, workDir, kubeconfig string
)

func TestMigration(t *testing.T) { expectations.Run(t, "Migration from FINOS 5-Spot") }

var _ = BeforeSuite(func() {
	// Do not share the cluster. After a CRD changes, the garbage collector takes up to 30 seconds to discover it.
	ctx, env = expectations.Start(environment.Options{ControllerManager: true})
	bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Kubectl, binaries.Plugin)
	Expect(err).NotTo(HaveOccurred())
	programs = GinkgoT().TempDir()
	for _, program := range []binaries.Name{binaries.Kubectl, binaries.Plugin} {
		Expect(os.Symlink(bin.Path(program), filepath.Join(programs, string(program)))).To(Succeed())
	}
	workload, err = env.AddWorkload(ctx, "workload", controlplane.Options{})
	Expect(err).NotTo(HaveOccurred())
	kubeconfig, err = env.Management.WriteKubeconfig("person", env.Management.Config())
	Expect(err).NotTo(HaveOccurred())
})

// shell runs a command that must succeed, and returns its output.
func shell(line string) string {
	GinkgoHelper()
	cmd := exec.CommandContext(ctx, "bash", "-eo", "pipefail", "-c", line)
	cmd.Dir = workDir
	cmd.Env = append(os.Environ(), "PATH="+programs+":"+os.Getenv("PATH"), "KUBECONFIG="+kubeconfig, "KUBECACHEDIR="+filepath.Join(workDir, "cache"))
	out, err := cmd.CombinedOutput()
	GinkgoWriter.Printf("$ %s\n%s", line, out)
	Expect(err).NotTo(HaveOccurred(), "$ %s\n%s", line, out)
	return string(out)
}

// follow runs the commands of a section of the page, and repeats each one until it prints the documented output.
// For a clusterctl command, which would need real nodes, it calls the given function instead.
func follow(heading string, clusterctl func()) {
	GinkgoHelper()
	By(heading)
	section, err := doctest.ReadSection(page, heading)
	Expect(err).NotTo(HaveOccurred())
	Expect(section.Commands).NotTo(BeEmpty())
	for _, command := range section.Commands {
		if strings.HasPrefix(command.Line, "clusterctl ") {
			clusterctl()
			continue
		}
		Eventually(shell).WithArguments(command.Line).WithPolling(time.Second).Should(MatchRegexp(command.Pattern()))
	}
}
