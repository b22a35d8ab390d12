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
	"os"
	"os/exec"
	"path/filepath"
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/apt"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

var readOnlyCommand = regexp.MustCompile(`^kubectl (--kubeconfig \S+ )?(get|describe|auth can-i|5spot explain|5spot nodes|5spot status)\b`)

// ExpectCommandOutput runs a command from the documentation and expects its output to match the pattern. It
// retries read-only commands, because a test can get ahead of the controllers.
func ExpectCommandOutput(command, pattern string, run func() (string, error)) {
	GinkgoHelper()
	check := func(g Gomega) {
		out, err := run()
		g.Expect(err).NotTo(HaveOccurred(), "$ %s\n%s", command, out)
		g.Expect(out).To(MatchRegexp(pattern), "$ %s", command)
	}
	if readOnlyCommand.MatchString(command) {
		Eventually(check).Should(Succeed())
	} else {
		check(Default)
	}
}

// Shell returns a function that runs a script from the documentation as an administrator of a cluster, and expects
// it to succeed. All scripts run in dir, with kubectl and jq on the PATH.
func Shell(ctx context.Context, cp *controlplane.ControlPlane, dir string) func(script string) {
	GinkgoHelper()
	bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Kubectl)
	Expect(err).NotTo(HaveOccurred())
	if _, err := exec.LookPath("jq"); err != nil {
		Expect(apt.Get(ctx, "", "install", "--yes", "jq")).To(Succeed())
	}
	kubeconfig, err := cp.WriteKubeconfig("shell.kubeconfig", cp.Config())
	Expect(err).NotTo(HaveOccurred())
	return func(script string) {
		GinkgoHelper()
		cmd := exec.CommandContext(ctx, "timeout", "3m", "bash", "-e", "-o", "pipefail", "-c", script)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "KUBECONFIG="+kubeconfig, "KUBECACHEDIR="+dir,
			"PATH="+filepath.Dir(bin.Path(binaries.Kubectl))+":"+filepath.Dir(bin.Path(binaries.Clusterctl))+":"+os.Getenv("PATH"))
		out, err := cmd.CombinedOutput()
		GinkgoWriter.Printf("$ %s\n%s", script, out)
		Expect(err).NotTo(HaveOccurred(), "$ %s\n%s", script, out)
	}
}
