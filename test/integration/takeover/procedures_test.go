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
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

var _ = DescribeTable("The steps before a rollback or an uninstall leave sleeping pools at their own size", func(name, commit string) {
	earlier, err := released.Manager(ctx, GinkgoWriter, commit)
	Expect(err).NotTo(HaveOccurred())
	f := startFleet(name,
		&source{name: "topology", apply: inTopology},
		&source{name: "flux", apply: withFlux, bounds: true},
		&source{name: "kubectl", apply: onClientSide},
		&source{name: "helm", apply: withoutForce},
	)
	f.sleep()
	f.applyAtNight(2)

	steps, err := doctest.Scripts("docs/operations/upgrade.md", "Stop using takeOver")
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return env.InstallTakeOverPolicy(ctx) })
	expectations.Shell(ctx, env.Management, cacheDir)(strings.Join(steps, "\n"))
	Eventually(f.haveOwnSize).Should(Succeed())
	for _, s := range f.pools {
		Expect(s.live(Default).GetAnnotations()).NotTo(HaveKey(ContainSubstring("5spot")))
	}

	restartManager(func() {
		By("running the earlier release, which finds the tools as the owners")
		process, err := env.StartManagerBinary(ctx, earlier, nil, environment.ShortSettlingFlag())
		Expect(err).NotTo(HaveOccurred())
		defer func() { Expect(process.Stop()).To(Succeed()) }()
		sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, f.pools[1].name), func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule = environment.NeverOpen()
		})
		Eventually(expectations.Message(ctx, env.Client, sp, v1alpha1.ReadyCondition)).Should(ContainSubstring("kustomize-controller applies the size"))
		f.haveOwnSize(Default)

		By("resizing without force")
		f.pools = f.pools[3:]
		f.apply(3)
		Eventually(f.haveOwnSize).Should(Succeed())
	})
},
	Entry("for the latest release", "rollback", released.Commit),
	Entry("for the last release without takeOver", expectations.Periodic, "far-rollback", released.FifthCommit),
)
