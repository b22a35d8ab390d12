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

// Package terminal runs documented commands as users of a management cluster.
package terminal

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// NewDirectory returns a temporary working directory that holds kubectl and the plugin.
func NewDirectory(ctx context.Context) string {
	GinkgoHelper()
	directory := GinkgoT().TempDir()
	bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Kubectl, binaries.Plugin)
	Expect(err).NotTo(HaveOccurred())
	for _, program := range []binaries.Name{binaries.Kubectl, binaries.Plugin} {
		Expect(os.Symlink(bin.Path(program), filepath.Join(directory, string(program)))).To(Succeed())
	}
	return directory
}

// User runs shell scripts with one user's credentials, in the suite's namespace.
type User struct {
	command func(script string) *exec.Cmd
}

// LogIn returns a User with credentials for the given user name and group. Its scripts run in directory, which must
// come from [NewDirectory].
func LogIn(ctx context.Context, cp *controlplane.ControlPlane, directory, name, group string) User {
	GinkgoHelper()
	cfg, err := cp.ConfigFor(name, group)
	Expect(err).NotTo(HaveOccurred())
	kubeconfig, err := cp.WriteKubeconfig(environment.Namespace+"-"+name, cfg)
	Expect(err).NotTo(HaveOccurred())
	user := User{command: func(script string) *exec.Cmd {
		cmd := exec.CommandContext(ctx, "timeout", "3m", "bash", "-euo", "pipefail", "-c", script)
		cmd.Dir = directory
		cmd.Env = append(os.Environ(), "PATH="+directory+":"+os.Getenv("PATH"), "KUBECONFIG="+kubeconfig, "KUBECACHEDIR="+directory)
		return cmd
	}}
	user.Runs("kubectl config set-context --current --namespace=" + environment.Namespace)
	return user
}

var progressLine = regexp.MustCompile(`(?m)^(  Waiting for (Cluster \S+|the management cluster) to answer|Processed \d+ of \d+ objects)\n`)

// WithoutProgress removes the lines of progress that the plugin prints only if the machine is busy.
func WithoutProgress(output []byte) string {
	return progressLine.ReplaceAllString(string(output), "")
}

// Tries runs a script, and returns its output as [WithoutProgress] does.
func (u User) Tries(script string) (string, error) {
	out, err := u.command(script).CombinedOutput()
	GinkgoWriter.Printf("$ %s\n%s\n", script, out)
	return WithoutProgress(out), err
}

// Runs expects a script to succeed, and returns its output.
func (u User) Runs(script string) string {
	GinkgoHelper()
	out, err := u.Tries(script)
	Expect(err).NotTo(HaveOccurred(), out)
	return out
}

// FailsToRun expects a script to fail, and returns its output.
func (u User) FailsToRun(script string) string {
	GinkgoHelper()
	out, err := u.Tries(script)
	Expect(err).To(HaveOccurred(), out)
	return out
}

// Follows runs the commands under a heading of a documentation page, and expects the output that the page shows.
func (u User) Follows(page, heading string) {
	GinkgoHelper()
	section, err := doctest.ReadSection(page, heading)
	Expect(err).NotTo(HaveOccurred())
	Expect(section.Commands).NotTo(BeEmpty())
	for _, command := range section.Commands {
		expectations.ExpectCommandOutput(command.Line, command.Pattern(), func() (string, error) { return u.Tries(command.Line) })
	}
}
