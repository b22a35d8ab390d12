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
	"github.com/5spot/cluster-api-addon-provider-5spot/test/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/management"
)

// elsewhere has a shell pass over the commands of README.md that have no place in a test:
// two that run it, one that started the cluster, and one that needs a container engine.
const elsewhere = `
make() { case "$1" in demo | test | cluster) echo "not here: make $*" ;; *) command make "$@" ;; esac; }
kind() { echo "not here: kind $*"; }
`

// serveMachines has the Cluster there that make cluster brings, until it is stopped.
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

// followReadme runs the commands of README.md on a management cluster, in their order, in a
// copy of this repository, as a reader would, who then sees what it shows.
func followReadme(on *management.Cluster) {
	GinkgoHelper()
	root, err := binaries.Repository()
	Expect(err).NotTo(HaveOccurred())
	readme, err := doctest.Read("README.md")
	Expect(err).NotTo(HaveOccurred())
	copied := work.Path("readme")
	Expect(os.Mkdir(copied, 0o755)).To(Succeed())
	run(on, "bash", "-c", fmt.Sprintf("tar -C %q --exclude=./bin --exclude=./.git -c . | tar -C %q -x", root, copied))
	Expect(readme.Save(copied)).To(Succeed())
	Expect(readme.Commands).To(ContainElement(HaveField("Line", HavePrefix("clusterctl init --addon 5spot"))))
	for _, command := range readme.Commands {
		script := fmt.Sprintf("cd %q\n%s%s", copied, elsewhere, command.Line)
		expectations.Shows(command.Line, command.Pattern(), func() (string, error) { return try(on, "bash", "-c", script) })
	}
}
