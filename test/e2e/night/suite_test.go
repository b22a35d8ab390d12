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

// Package night_test tests on real nodes that Aether guards a Cluster whose Nodes are all scheduled or tainted.
package night_test

import (
	"context"
	"os/exec"
	"path/filepath"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations/terminal"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

func TestNight(t *testing.T) { expectations.Run(t, "Aether beside schedules and taints") }

// enter runs documented commands in the terminal that the demo sets up, and expects their output.
func enter(ctx context.Context, env *environment.Environment, workload *environment.Workload, commands []doctest.Command) {
	GinkgoHelper()
	bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Kubectl, binaries.Plugin)
	Expect(err).NotTo(HaveOccurred())
	management, err := env.Management.WriteKubeconfig("management.kubeconfig", env.Management.Config())
	Expect(err).NotTo(HaveOccurred())
	ofWorkload, err := workload.WriteKubeconfig("workload.kubeconfig", workload.Config())
	Expect(err).NotTo(HaveOccurred())

	variables := []string{
		"KUBECONFIG=" + management,
		"WORKLOAD=" + ofWorkload,
		"HOME=" + GinkgoT().TempDir(),
		"PATH=" + filepath.Dir(bin.Path(binaries.Plugin)) + ":" + filepath.Dir(bin.Path(binaries.Kubectl)),
	}
	for _, command := range commands {
		expectations.ExpectCommandOutput(command.Line, command.Pattern(), func() (string, error) {
			shell := exec.CommandContext(ctx, "/bin/sh", "-c", command.Line)
			shell.Dir = "../../.."
			shell.Env = variables
			out, err := shell.CombinedOutput()
			return terminal.WithoutProgress(out), err
		})
	}
}
