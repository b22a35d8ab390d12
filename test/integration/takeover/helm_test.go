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
	"strconv"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/binaries"
)

func helm(args ...string) {
	GinkgoHelper()
	program, err := binaries.EnsureHelm(ctx, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	run(program, append(args, "--wait", "--timeout=2m")...)
}

// withHelm installs or upgrades a release whose chart contains the pool.
func withHelm(s *source) {
	GinkgoHelper()
	chart := GinkgoT().TempDir()
	Expect(os.WriteFile(filepath.Join(chart, "Chart.yaml"), []byte("{apiVersion: v2, name: pool, version: 1.0.0}"), 0o600)).To(Succeed())
	Expect(os.CopyFS(filepath.Join(chart, "templates"), os.DirFS(filepath.Dir(s.file())))).To(Succeed())
	helm("upgrade", "--install", s.name, chart)
}

var _ = Describe("A pool in a Helm chart", expectations.Periodic, func() {
	It("is upgraded and rolled back at night, and resized by day, without --force-conflicts", func() {
		f := startFleet("helm", &source{name: "replicas", apply: withHelm}, &source{name: "bounds", apply: withHelm, bounds: true})
		f.sleep()
		f.applyAtNight(1)
		f.applyAtNight(2)
		f.applyAtNight(3)

		By("rolling back to the previous revision")
		for _, s := range f.pools {
			s.size--
			s.revision--
			helm("rollback", s.name, strconv.Itoa(s.revision))
		}
		f.haveSaved(Default)
		f.areAsleep(Default)
		f.wake()

		By("resizing by day")
		f.pools = f.pools[:1] // Only the autoscaler would raise the other pool to a new minimum.
		f.apply(3)
		Eventually(f.haveOwnSize).Should(Succeed())
	})
})
