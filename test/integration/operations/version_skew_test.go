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
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations/terminal"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images/released"
)

// skew holds a sleeping pool and a sleeping ScheduledMachine, which a user reads with the plugins of this tree and of
// the latest release.
type skew struct {
	md      *clusterv1.MachineDeployment
	sp      *v1alpha1.ScheduledPool
	user    terminal.User
	plugins []string
}

func startSkew() *skew {
	GinkgoHelper()
	start(environment.Options{})
	asleep := func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = environment.NeverOpen() }
	closed := func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() }
	create(env.Client, environment.ScheduledMachine(clusterName, "desk", closed))
	return &skew{
		md:      create(env.Client, environment.MachineDeployment(clusterName, "office", templates, 0)),
		sp:      create(env.Client, environment.ScheduledPool(clusterName, "office", asleep)),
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

var _ = It("The plugins and managers of this and the latest release work together", func() {
	s := startSkew()
	s.publishProblem()

	By("replacing the verdict after a rollback")
	runManager(earlier)
	s.scale(0)
	s.expectRow(`md/office +OK`, "0")
	Eventually(expectations.Get(ctx, env.Client, s.sp)).Should(HaveField("Status.Verdict.Severity", v1alpha1.SeverityOK))
})
