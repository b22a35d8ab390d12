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

package quickstart_test

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

const sessions = "test/integration/quickstart/testdata/sessions.md"

// followExample saves the manifests of a page, runs the commands of a section of sessions, and expects their whole
// output. An ellipsis replaces only text within one line, so that a new line in the output fails.
func followExample(pageName, heading string) {
	GinkgoHelper()
	page, err := doctest.Read(pageName)
	Expect(err).NotTo(HaveOccurred())
	Expect(page.Save(directory)).To(Succeed())

	section, err := doctest.ReadSection(sessions, heading)
	Expect(err).NotTo(HaveOccurred())
	Expect(section.Save(directory)).To(Succeed())
	Expect(section.Commands).NotTo(BeEmpty())

	for _, command := range section.Commands {
		pattern := strings.ReplaceAll(command.Pattern(), `[\s\S]*?`, `.*`)
		// If the test runs during the window, start prints one more line. The progress of --wait depends on the timing.
		pattern = strings.Replace(pattern, `from\s+now\s+.*`, `from\s+now\s+.*(\n  The override lasts 1h, .*)?(\n  Waiting for .*)*`, 1)
		enter(command.Line, `^\s*`+pattern+`\s*$`)
	}
}

var _ = Describe("A ScheduledMachine gives the expected output for the commands that", func() {
	const page = "docs/api/scheduledmachine.md"

	It("start a host and turn it off", func() {
		DeferCleanup(func() { admin.Runs("kubectl delete scheduledmachine night-worker") })

		followExample(page, "Start a host")
		Expect(warningsAbout("night-worker")).To(BeEmpty())

		followExample(page, "Turn a host off")
	})

	It("reserve a host with a label and taints", func() {
		DeferCleanup(func() { admin.Runs("kubectl delete scheduledmachine trainer") })

		followExample(page, "Reserve a Machine with taints")
		Expect(warningsAbout("trainer")).To(BeEmpty())
	})
})

var _ = It("The manifest on the page of Node taints taints a pool, and the plugin lists that taint", func() {
	DeferCleanup(func() {
		admin.Runs("kubectl delete scheduledpool taints-only")
		// Other specs list all Nodes that the provider manages, so wait until this Node is no longer one of them.
		enter("kubectl get machines -l cluster.x-k8s.io/deployment-name=workers"+
			` -o jsonpath='{.items[*].status.conditions[?(@.type=="NodeTainted")].type}'`, `^$`)
	})

	followExample("docs/api/node-taints.md", "Check the taints of a pool")
})

var _ = It("A NodeGate gates a new host of the demo, and releases it once its condition is set", func() {
	DeferCleanup(func() { admin.Runs("kubectl delete scheduledmachine/first nodegate/driver") })

	followExample("docs/api/nodegate.md", "Gate and release a Node")
})
