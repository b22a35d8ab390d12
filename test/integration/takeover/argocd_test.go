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

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/binaries"
)

var _ = Describe("A pool in an Argo CD Application", expectations.Periodic, func() {
	It("is in sync while it sleeps, and is resized at night, with the compare options of the guide", func() {
		guide, err := doctest.Read("docs/how-to/git-to-production.md")
		Expect(err).NotTo(HaveOccurred())
		dir := GinkgoT().TempDir()
		Expect(guide.Save(dir)).To(Succeed())
		documented := filepath.Join(dir, "application-patch.yaml")
		program := gitOpsTool(binaries.ArgoCD)
		autoSync := func(application string, s *source) string { return run(program, "-application", application, s.file()) }
		withArgoCD := func(s *source) { autoSync(documented, s) }

		f := startFleet("argocd",
			&source{name: "client-side", apply: withArgoCD},
			&source{name: "server-side", apply: withArgoCD, bounds: true, syncOptions: "ServerSideApply=true"},
		)
		f.sleep()
		for _, s := range f.pools {
			Expect(autoSync(os.DevNull, s)).To(HavePrefix("OutOfSync"), "with the default options")
			Expect(autoSync(documented, s)).To(HavePrefix("Synced"))
			s.size = 2
			Expect(autoSync(documented, s)).To(HavePrefix("OutOfSync"))
			Expect(autoSync(documented, s)).To(HavePrefix("Synced"))
		}
		f.haveSaved(Default)
		f.areAsleep(Default)
		f.wake()
		for _, s := range f.pools {
			Expect(autoSync(documented, s)).To(HavePrefix("Synced"))
		}
	})
})
