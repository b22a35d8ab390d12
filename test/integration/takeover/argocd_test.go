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

package takeover_test

import (
	"os"
	"path/filepath"
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

var syncStatus = regexp.MustCompile(`(?m)^(Synced|OutOfSync)$`)

var _ = Describe("A pool in an Argo CD Application", expectations.Periodic, func() {
	DescribeTable("is in sync while it sleeps, and is resized at night, with the compare options of the guide", func(s *source) {
		guide, err := doctest.Read("docs/how-to/git-to-production.md")
		Expect(err).NotTo(HaveOccurred())
		dir := GinkgoT().TempDir()
		Expect(guide.Save(dir)).To(Succeed())
		documented := filepath.Join(dir, "application-patch.yaml")
		// autoSync syncs the Application, and returns the sync status that it had before.
		autoSync := func(application string) string {
			return syncStatus.FindString(run(gitOpsTool(binaries.ArgoCD), "-application", application, s.file()))
		}
		s.apply = func(*source) { autoSync(documented) }

		f := startFleet("argocd-"+s.name, s)
		f.sleep()
		Expect(autoSync(os.DevNull)).To(Equal("OutOfSync"), "with the default options")
		Expect(autoSync(documented)).To(Equal("Synced"))
		s.size = 2
		Expect(autoSync(documented)).To(Equal("OutOfSync"))
		Expect(autoSync(documented)).To(Equal("Synced"))
		f.haveSaved(Default)
		f.areAsleep(Default)
		f.wake()
		Expect(autoSync(documented)).To(Equal("Synced"))
	},
		Entry("for replicas that it applies on the client side", &source{name: "client"}),
		Entry("for bounds that it applies on the server side", &source{name: "server", bounds: true, syncOptions: "ServerSideApply=true"}),
	)
})
