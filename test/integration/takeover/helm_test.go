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
	"strconv"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// helm is a version of Helm.
type helm string

// name returns the name of a fleet, which differs for each major version.
func (h helm) name(suffix string) string { return "helm" + string(h[:1]) + "-" + suffix }

func (h helm) run(args ...string) {
	GinkgoHelper()
	program, err := binaries.EnsureHelm(ctx, GinkgoWriter, string(h))
	Expect(err).NotTo(HaveOccurred())
	run(program, append(args, "--wait", "--timeout=2m")...)
}

// upgrade installs or upgrades a release whose chart contains the pool.
func (h helm) upgrade(s *source) {
	GinkgoHelper()
	h.upgradeTo(s.name, s.file())
}

// upgradeTo installs or upgrades a release whose chart contains the directory of a manifest.
func (h helm) upgradeTo(release, manifest string) {
	GinkgoHelper()
	chart := GinkgoT().TempDir()
	Expect(os.WriteFile(filepath.Join(chart, "Chart.yaml"), []byte("{apiVersion: v2, name: pool, version: 1.0.0}"), 0o600)).To(Succeed())
	Expect(os.CopyFS(filepath.Join(chart, "templates"), os.DirFS(filepath.Dir(manifest)))).To(Succeed())
	h.run("upgrade", "--install", release, chart)
}

var _ = Describe("A pool in a Helm chart", expectations.Periodic, func() {
	for _, version := range binaries.HelmVersions {
		Context("with Helm "+version, func() { describeChart(helm(version)) })
	}
})

func describeChart(h helm) {
	It("is upgraded and rolled back at night, and resized by day, without --force-conflicts", func() {
		f := startFleet(h.name("rollback"), &source{name: "replicas", apply: h.upgrade}, &source{name: "bounds", apply: h.upgrade, bounds: true})
		f.sleep()
		f.applyAtNight(1)
		f.applyAtNight(2)
		f.applyAtNight(3)

		By("rolling back to the previous revision")
		for _, s := range f.pools {
			s.size--
			s.revision--
			h.run("rollback", s.name, strconv.Itoa(s.revision))
		}
		f.haveSaved(Default)
		f.areAsleep(Default)
		f.wake()

		By("resizing by day")
		f.pools = f.pools[:1] // Only the autoscaler would raise the other pool to a new minimum.
		f.apply(3)
		Eventually(f.haveOwnSize).Should(Succeed())
	})

	It("wakes with both bounds of the chart if an upgrade at night changes only one", func() {
		autoscaled := &source{name: "autoscaled", apply: h.upgrade, bounds: true, maxSize: 4}
		f := startFleet(h.name("one-bound"), autoscaled)

		By("changing 1-4 to 2-4")
		f.sleep()
		f.applyAtNight(2)
		f.wake()

		By("changing 2-4 to 2-6")
		f.sleep()
		autoscaled.maxSize = 6
		f.applyAtNight(2)
		f.wake()
	})

	It("moves into the bounds if the chart turns on autoscaling by day", func() {
		small := &source{name: "small", apply: h.upgrade}
		large := &source{name: "large", apply: h.upgrade}
		f := startFleet(h.name("autoscaling"), small, large)
		autoscale := func(s *source, lower, upper int) {
			s.bounds = true
			s.size = lower
			s.maxSize = upper
			h.upgrade(s)
		}
		large.size = 3
		h.upgrade(large)
		Eventually(func(g Gomega) {
			f.haveOwnSize(g)
			for _, s := range f.pools {
				g.Expect(s.live(g).GetAnnotations()).To(HaveKeyWithValue(sizing.TakeOverAnnotation, sizing.HoldsNothing))
			}
		}).Should(Succeed())

		autoscale(small, 2, 4)
		autoscale(large, 0, 1)
		Eventually(func(g Gomega) {
			small.expectSize(g, 2, "2-4")
			large.expectSize(g, 1, "0-1")
		}).Should(Succeed())
		Eventually(f.ready()).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
	})
}
