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

package clusterctl_test

import (
	"context"
	"fmt"
	"os"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/management"
)

// skippedCommands defines shell functions that skip two documented commands: `make cluster`, because the suite
// has already started the cluster, and kind, which needs a container engine.
const skippedCommands = `
make() { case "$1" in cluster) echo "skipped: make $*" ;; *) command make "$@" ;; esac; }
kind() { echo "skipped: kind $*"; }
`

// serveMachines runs the workload cluster that `make cluster` provides, until stop is called.
func serveMachines(on *management.Cluster) (stop func()) {
	serving, cancel := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- on.ServeMachines(serving, func() {}) }()
	stop = sync.OnceFunc(func() {
		cancel()
		Expect(<-ended).To(Succeed())
	})
	DeferCleanup(stop)
	return stop
}

// followLocalClusters installs the provider and adds a ScheduledMachine as docs/development/local-clusters.md and
// docs/kind.md describe, and compares the output with the documented output. The commands run in a copy of the repository.
// The README's install command needs GitHub, so test/integration/release runs it against a fake.
func followLocalClusters(on *management.Cluster) {
	GinkgoHelper()
	root, err := binaries.Repository()
	Expect(err).NotTo(HaveOccurred())
	copied := work.Path("checkout")
	Expect(os.Mkdir(copied, 0o755)).To(Succeed())
	run(on, "bash", "-c", fmt.Sprintf("tar -C %q --exclude=./bin --exclude=./.git -c . | tar -C %q -x", root, copied))
	var commands []doctest.Command
	for _, part := range []struct{ page, heading string }{
		{"docs/development/local-clusters.md", "Install without a container engine"},
		{"docs/kind.md", "1. Create the management cluster"},
		{"docs/kind.md", "3. Add a tainted Node"},
	} {
		section, err := doctest.ReadSection(part.page, part.heading)
		Expect(err).NotTo(HaveOccurred())
		Expect(section.Commands).NotTo(BeEmpty(), part.heading)
		Expect(section.Save(copied)).To(Succeed())
		commands = append(commands, section.Commands...)
	}
	Expect(commands).To(ContainElement(HaveField("Line", HavePrefix("clusterctl init --addon 5spot"))))
	for _, command := range commands {
		script := fmt.Sprintf("cd %q\n%s%s", copied, skippedCommands, command.Line)
		expectations.ExpectCommandOutput(command.Line, command.Pattern(), func() (string, error) { return try(on, "bash", "-c", script) })
	}
}
