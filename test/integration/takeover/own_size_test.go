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
	"fmt"
	"os"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/ownership"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

// emptyPool creates a pool without a schedule, for dry runs.
func emptyPool(name string) *clusterv1.MachineDeployment {
	GinkgoHelper()
	md := expectations.Create(ctx, env.Client, environment.MachineDeployment(cluster, name, cluster, 0))
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, md) }) // The next spec can reuse the name only once the pool is gone.
	return md
}

// firstPolicyRelease is the first release with the policy. clusterctl does not upgrade the policy, so it can outlast any release.
const firstPolicyRelease = "v0.1.5"

// useFirstPolicy installs the policy of firstPolicyRelease for one spec.
func useFirstPolicy() {
	GinkgoHelper()
	md := emptyPool("policy-probe")
	applies := func() (bool, error) { return ownership.PolicyApplies(ctx, env.Client, pool.Of(md)) }
	replacePolicy := func(install func()) {
		Expect(env.DeleteTakeOverPolicy(ctx)).To(Succeed())
		Eventually(applies).Should(BeFalse())
		install()
		Eventually(applies).Should(BeTrue())
	}
	sources := filepath.Join(GinkgoT().TempDir(), "sources")
	Expect(released.Unpack(ctx, firstPolicyRelease, sources)).To(Succeed())
	manifest, err := env.TakeOverManifestIn(sources)
	Expect(err).NotTo(HaveOccurred())
	file := filepath.Join(sources, "served-policy.yaml")
	Expect(os.WriteFile(file, manifest, 0o600)).To(Succeed())

	DeferCleanup(replacePolicy, func() { Expect(env.InstallTakeOverPolicy(ctx)).To(Succeed()) })
	replacePolicy(func() { kubectl("create", "-f", file) })
}

// limitReplicas installs a platform's own policy, which allows at most 2 replicas, for one spec.
func limitReplicas() {
	GinkgoHelper()
	const manifest = "testdata/replica-limit.yaml"
	md := emptyPool("limit-probe")
	scale := func() error {
		return environment.Edit(ctx, client.NewDryRunClient(env.Client), md.DeepCopy(), setReplicas(new(int32(3))))
	}
	kubectl("create", "-f", manifest)
	DeferCleanup(func() {
		kubectl("delete", "-f", manifest)
		Eventually(scale).Should(Succeed())
	})
	Eventually(scale).Should(MatchError(ContainSubstring("at most 2 replicas")))
}

func (f *fleet) risk() func(Gomega) string {
	return expectations.Message(ctx, env.Client, f.ScheduledPool, pool.ScheduleAtRiskCondition)
}

func (f *fleet) verdict(g Gomega) string {
	verdict := expectations.Get(ctx, env.Client, f.ScheduledPool)(g).Status.Verdict
	return fmt.Sprintf("%s/%s", verdict.Severity, verdict.Reason)
}

var _ = Describe("A saved size that cannot work", func() {
	problem := fmt.Sprintf("%s/%s", v1alpha1.SeverityProblem, pool.NoSizeToRestoreReason)

	DescribeTable("is reported at night if the API server would reject it", func(name string, prepare func()) {
		prepare()
		limitReplicas()
		f := startFleet(name, &source{name: "replicas", apply: withoutForce})
		f.sleep()

		f.applyAtNight(3)
		Eventually(f.risk()).Should(MatchRegexp("cannot return to its own size of 3.*at most 2 replicas"))
		Eventually(f.verdict).Should(Equal(problem))

		f.applyAtNight(2)
		Eventually(f.risk()).Should(BeEmpty())
		f.wake()
	},
		Entry("with the current policy", "limit", func() {}),
		Entry("with the first released policy", "released-limit", useFirstPolicy),
	)

	It("is reported until invalid bounds are corrected, at night or by day", func() {
		byNight := &source{name: "night", apply: withoutForce, bounds: true}
		byDay := &source{name: "day", apply: withoutForce, bounds: true}
		f := startFleet("invalid", byNight, byDay)
		annotatePool := func(s *source, key, value string) {
			kubectl("annotate", "--overwrite", "machinedeployment/"+s.name, key+"="+value)
		}
		f.sleep()

		By("storing the bounds that an earlier policy saved for an upgrade of Helm 3")
		for _, s := range f.pools {
			annotatePool(s, sizing.SavedBoundsAnnotation, `{"min":"1","max":"0"}`)
		}
		Eventually(f.risk()).Should(And(ContainSubstring(byNight.name), ContainSubstring(sizing.SavedBoundsAnnotation)))

		By("correcting one pool at night")
		annotatePool(byNight, sizing.SavedBoundsAnnotation, `{"min":"1","max":"2"}`)
		Eventually(f.risk()).ShouldNot(ContainSubstring(byNight.name))

		By("correcting the other pool after it has woken")
		now.Jump(f.morning)
		Eventually(f.risk()).Should(ContainSubstring(clusterv1.AutoscalerMaxSizeAnnotation))
		Eventually(f.ready()).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
		Eventually(f.verdict).Should(Equal(problem))
		annotatePool(byDay, clusterv1.AutoscalerMaxSizeAnnotation, "2")
		Eventually(f.risk()).Should(BeEmpty())
		Eventually(f.haveOwnSize).Should(Succeed())
	})
})
