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

package operations_test

import (
	"path/filepath"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations/terminal"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

// skew holds a sleeping pool and a sleeping ScheduledMachine, which a user reads with the plugins of this tree and of
// the latest release.
type skew struct {
	md      *clusterv1.MachineDeployment
	sp      *v1alpha1.ScheduledPool
	sm      *v1alpha1.ScheduledMachine
	user    terminal.User
	plugins []string
}

func startSkew() *skew {
	GinkgoHelper()
	start(environment.Options{})
	asleep := func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = environment.NeverOpen() }
	closed := func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() }
	return &skew{
		md:      create(env.Client, environment.MachineDeployment(clusterName, "office", templates, 0)),
		sp:      create(env.Client, environment.ScheduledPool(clusterName, "office", asleep)),
		sm:      create(env.Client, environment.ScheduledMachine(clusterName, "desk", closed)),
		user:    terminal.LogIn(ctx, env.Management, terminal.NewDirectory(ctx), "anna", "system:masters"),
		plugins: []string{"kubectl 5spot", must(released.Plugin(ctx, GinkgoWriter, released.Latest))},
	}
}

func (s *skew) expectRow(row, exitCode string) {
	GinkgoHelper()
	for _, plugin := range s.plugins {
		Eventually(s.user.Tries).WithArguments(plugin + " status --exit-code && echo exit 0 || echo exit $?").
			Should(And(MatchRegexp(row), MatchRegexp(`sm/desk +OK`), ContainSubstring("exit "+exitCode)))
	}
}

func (s *skew) scale(replicas int32) {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, s.md, func(md *clusterv1.MachineDeployment) { md.Spec.Replicas = &replicas })
}

// publishProblem scales the sleeping pool up, and waits until the manager of this tree and both plugins report the Problem.
func (s *skew) publishProblem() {
	GinkgoHelper()
	runManager(later)
	s.expectRow(`md/office +OK`, "0")
	waitUntilSettled(s.md)
	s.scale(1)
	Eventually(s.user.Tries).WithArguments("kubectl get sp,sm").Should(MatchRegexp(`(?s) Problem +AboveScheduledSize\s.* OK +OutOfWindow\s`))
	s.expectRow(`md/office +Problem: AboveScheduledSize`, "2")
}

// installCRDs stops the manager, and installs the CRDs of a release.
func installCRDs(version string) {
	GinkgoHelper()
	stopManager()
	sources := filepath.Join(dir, "earlier")
	Expect(released.Unpack(ctx, version, sources)).To(Succeed())
	Expect(crds.InstallFiles(ctx, env.Management.Config(), filepath.Join(sources, "config", "crd", "bases"))).To(Succeed())
}

// expectNoStatusLoop starts the manager of this tree, and expects it not to keep writing status fields that the CRDs prune.
func (s *skew) expectNoStatusLoop() {
	GinkgoHelper()
	clearConditions(s.sp, s.sm)
	runManager(later)
	s.expectRow(`md/office +OK`, "0")
	for resource, o := range map[string]client.Object{"scheduledpools": s.sp, "scheduledmachines": s.sm} {
		expectations.ExpectNoWrites(2*time.Second, func() []controlplane.AuditEvent {
			s.user.Runs("kubectl annotate --overwrite " + resource + " " + o.GetName() + " touched=$RANDOM")
			return expectations.Writes(env.Management, expectations.ByManager, resource, client.ObjectKeyFromObject(o))
		})
	}
}

var _ = It("The plugins and managers of this and the latest release work together", func() {
	s := startSkew()
	s.publishProblem()

	By("replacing the verdict after a rollback")
	runManager(earlier)
	s.scale(0)
	s.expectRow(`md/office +OK`, "0")
	Eventually(expectations.Get(ctx, env.Client, s.sp)).Should(HaveField("Status.Verdict.Severity", v1alpha1.SeverityOK))

	installCRDs(released.Latest)
	s.expectNoStatusLoop()
})

var _ = DescribeTable("The manager does not keep writing status fields that the CRDs prune", expectations.Periodic, func(version string) {
	s := startSkew()
	installCRDs(version)
	s.expectNoStatusLoop()
},
	Entry("with v0.1.5, which has no failed windows", "v0.1.5"),
	Entry("with v0.1.4, which has no verdicts", "v0.1.4"),
)
