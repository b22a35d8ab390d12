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

const scheduledMachinePage = "docs/api/scheduledmachine.md"

// followExample runs the commands of a section, and expects the page to show their whole output. An ellipsis
// replaces only text within one line, so that a new line in the output fails.
func followExample(heading string) {
	GinkgoHelper()
	section, err := doctest.ReadSection(scheduledMachinePage, heading)
	Expect(err).NotTo(HaveOccurred())
	Expect(section.Commands).NotTo(BeEmpty())

	for _, command := range section.Commands {
		pattern := strings.ReplaceAll(command.Pattern(), `[\s\S]*?`, `.*`)
		// If the test runs during the window, start prints one more line.
		pattern = strings.Replace(pattern, `from\s+now\s+.*`, `from\s+now\s+.*(\n  The override lasts 1h, .*)?`, 1)
		enter(command.Line, `^\s*`+pattern+`\s*$`)
	}
}

var _ = Describe("The page of ScheduledMachine shows the output of the commands that", func() {
	BeforeEach(func() {
		page, err := doctest.Read(scheduledMachinePage)
		Expect(err).NotTo(HaveOccurred())
		Expect(page.Save(directory)).To(Succeed())
	})

	It("start a host and turn it off", func() {
		DeferCleanup(func() { admin.Runs("kubectl delete scheduledmachine night-worker") })

		followExample("Try it in the demo")
		Expect(warningsAbout("night-worker")).To(BeEmpty())

		followExample("Turn a host off")
	})

	It("reserve a host with a label and taints", func() {
		DeferCleanup(func() { admin.Runs("kubectl delete scheduledmachine trainer") })

		followExample("Reserve a Machine with taints")
		Expect(warningsAbout("trainer")).To(BeEmpty())
	})
})
