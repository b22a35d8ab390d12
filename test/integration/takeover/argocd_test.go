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
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// application is the path of a file with the settings of an Argo CD Application.
type application string

const defaultApplication application = os.DevNull

var syncStatus = regexp.MustCompile(`(?m)^(Synced|OutOfSync)$`)

// documentedApplication returns the settings of the guide.
func documentedApplication() application {
	GinkgoHelper()
	guide, err := doctest.Read("docs/how-to/git-to-production.md")
	Expect(err).NotTo(HaveOccurred())
	dir := GinkgoT().TempDir()
	Expect(guide.Save(dir)).To(Succeed())
	return application(filepath.Join(dir, "application-patch.yaml"))
}

// withoutSyncOptions returns an Application that compares in the same way, but applies on the client side.
func (a application) withoutSyncOptions() application {
	GinkgoHelper()
	data, err := os.ReadFile(string(a))
	Expect(err).NotTo(HaveOccurred())
	settings := &unstructured.Unstructured{}
	Expect(yaml.Unmarshal(data, &settings.Object)).To(Succeed())
	unstructured.RemoveNestedField(settings.Object, "spec", "syncPolicy", "syncOptions")
	return application(writeManifest(settings))
}

// autoSync syncs a manifest if it is OutOfSync, and returns the sync status that it had before.
func (a application) autoSync(manifest string) string {
	GinkgoHelper()
	return syncStatus.FindString(run(gitOpsTool(binaries.ArgoCD), "-application", string(a), "-automated", manifest))
}

// syncByHand syncs a manifest regardless of its sync status.
func (a application) syncByHand(manifest string) {
	GinkgoHelper()
	run(gitOpsTool(binaries.ArgoCD), "-application", string(a), manifest)
}

var _ = Describe("A pool in an Argo CD Application", expectations.Periodic, func() {
	DescribeTable("is in sync while it sleeps, and is resized at night, with the settings of the guide", func(s *source) {
		documented := documentedApplication()
		s.apply = func(*source) { documented.autoSync(s.file()) }

		f := startFleet("argocd-"+s.name, s)
		f.sleep()
		Expect(documented.autoSync(s.file())).To(Equal("Synced"))
		s.size = 2
		Expect(documented.autoSync(s.file())).To(Equal("OutOfSync"))
		Expect(documented.autoSync(s.file())).To(Equal("Synced"))
		f.haveSaved(Default)
		f.areAsleep(Default)
		f.wake()
		Expect(documented.autoSync(s.file())).To(Equal("Synced"))
	},
		Entry("for replicas", &source{name: "replicas"}),
		Entry("for bounds", &source{name: "bounds", bounds: true}),
	)

	It("is OutOfSync at night with the default settings, and keeps sleeping when it is switched to those of the guide", func() {
		s := &source{name: "pool", apply: func(s *source) { defaultApplication.autoSync(s.file()) }}
		f := startFleet("argocd-switch", s)
		f.sleep()
		Expect(defaultApplication.autoSync(s.file())).To(Equal("OutOfSync"))

		documented := documentedApplication()
		documented.syncByHand(s.file())
		Expect(documented.autoSync(s.file())).To(Equal("Synced"))
		f.haveSaved(Default)
		f.areAsleep(Default)
		f.wake()
	})
})
