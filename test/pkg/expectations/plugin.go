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

package expectations

import (
	"context"
	"os/exec"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// RunPlugin runs kubectl 5spot against the management cluster, and returns its output.
func RunPlugin(ctx context.Context, env *environment.Environment, args ...string) []byte {
	GinkgoHelper()
	bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Plugin)
	Expect(err).NotTo(HaveOccurred())
	kubeconfig, err := env.Management.WriteKubeconfig("advice.kubeconfig", env.Management.Config())
	Expect(err).NotTo(HaveOccurred())

	output, err := exec.CommandContext(ctx, bin.Path(binaries.Plugin), append(args, "--kubeconfig", kubeconfig)...).CombinedOutput()
	Expect(err).NotTo(HaveOccurred(), string(output))
	return output
}

// Paste runs a command that the plugin has printed for a workload cluster, in a shell.
func Paste(ctx context.Context, cluster *environment.Workload, command string) {
	GinkgoHelper()
	bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Kubectl)
	Expect(err).NotTo(HaveOccurred())
	kubeconfig, err := cluster.WriteKubeconfig("remedy.kubeconfig", cluster.Config())
	Expect(err).NotTo(HaveOccurred())

	shell := exec.CommandContext(ctx, "/bin/sh", "-c", command)
	shell.Env = []string{"KUBECONFIG=" + kubeconfig, "HOME=" + GinkgoT().TempDir(), "PATH=" + filepath.Dir(bin.Path(binaries.Kubectl))}
	output, err := shell.CombinedOutput()
	Expect(err).NotTo(HaveOccurred(), "%s: %s", command, output)
}
