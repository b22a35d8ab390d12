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

package main

import (
	"context"
	"io"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations/terminal"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

func TestDemo(t *testing.T) { expectations.Run(t, "Demo") }

// startDemo runs the demo until the spec ends, and returns the export line that it prints.
func startDemo(o options) (export string) {
	GinkgoHelper()
	ctx, cancel := context.WithCancel(context.Background())
	DeferCleanup(cancel)
	_, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Plugin)
	Expect(err).NotTo(HaveOccurred())
	log, err := captureLogs(false)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(log.remove)

	output := gbytes.NewBuffer()
	t := newTimeline(io.MultiWriter(output, GinkgoWriter))
	ended := make(chan error, 1)
	go func() {
		defer func() { _ = output.Close() }() // A failed demo then ends the wait for its output.
		ended <- run(ctx, t, o, log)
	}()
	DeferCleanup(func() error {
		defer t.heartbeat.Stop()
		cancel()
		return <-ended
	})

	Eventually(output).Should(gbytes.Say("Press Ctrl-C"))
	return string(regexp.MustCompile(`(?m)^export .*`).Find(output.Contents()))
}

var _ = It("The demo without its tour has what the quick start and the guides need", func(ctx SpecContext) {
	export := startDemo(options{backend: infrav1.SimulatedBackend, skipTour: true})
	cache := GinkgoT().TempDir()
	enter := func(command, pattern string) {
		GinkgoHelper()
		expectations.ExpectCommandOutput(command, pattern, func() (string, error) {
			shell := exec.CommandContext(ctx, "timeout", "6m", "bash", "-euo", "pipefail", "-c", export+"\n"+command)
			shell.Dir = "../../.."
			shell.Env = append(shell.Environ(), "KUBECACHEDIR="+cache)
			out, err := shell.CombinedOutput()
			return terminal.WithoutProgress(out), err
		})
	}

	page, err := doctest.Read("docs/quick-start.md")
	Expect(err).NotTo(HaveOccurred())
	Expect(page.Commands[0].Line).To(Equal("make demo"))
	for _, command := range page.Commands[1:] {
		enter(command.Line, command.Pattern())
	}

	By("taking a host back")
	enter("kubectl apply -f examples/scheduledmachine-first.yaml", "created")
	enter("kubectl wait scheduledmachine/first --for=condition=NodeTainted --timeout=3m", "condition met")
	steps, err := doctest.Scripts("docs/api/scheduledmachine.md", "Turn a host off")
	Expect(err).NotTo(HaveOccurred())
	Expect(steps).To(HaveLen(3))
	for i, output := range []string{"patched", "has no Machine", "patched"} {
		enter(strings.ReplaceAll(steps[i], "NAME", "first"), output)
	}

	By("starting the pool of the guide to sleeping pools")
	enter("kubectl apply --server-side -f test/cmd/demo/builders.yaml", "applied")
	enter("kubectl get machinedeployment builders -o jsonpath={.status.readyReplicas}", "^3$")

	By("finding the pool of the conformance spec, and the clusters of the other guides")
	enter("kubectl get machinedeployment demo", "workload-1")
	enter("kubectl get secrets workload-2-kubeconfig workload-3-kubeconfig workload-4-kubeconfig", "workload-4")
})
