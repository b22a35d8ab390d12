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
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/expectations/terminal"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/crds"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/images/released"
)

var _ = It("The plugins and managers of this and the latest release work together", func() {
	start(environment.Options{})
	md := create(env.Client, environment.MachineDeployment(clusterName, "office", templates, 0))
	asleep := func(sp *v1alpha1.ScheduledPool) { sp.Spec.Schedule = environment.NeverOpen() }
	sp := create(env.Client, environment.ScheduledPool(clusterName, "office", asleep))
	sm := create(env.Client, environment.ScheduledMachine(clusterName, "desk", func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = environment.NeverOpen() }))
	anna := terminal.LogIn(ctx, env.Management, terminal.NewDirectory(ctx), "anna", "system:masters")
	plugins := []string{"kubectl 5spot", must(released.Plugin(ctx, GinkgoWriter, released.Commit))}
	expectRow := func(row, exitCode string) {
		GinkgoHelper()
		for _, plugin := range plugins {
			Eventually(anna.Tries).WithArguments(plugin + " status --exit-code && echo exit 0 || echo exit $?").
				Should(And(MatchRegexp(row), MatchRegexp(`sm/desk +OK`), ContainSubstring("exit "+exitCode)))
		}
	}
	scale := func(replicas int32) {
		GinkgoHelper()
		expectations.Edit(ctx, env.Client, md, func(md *clusterv1.MachineDeployment) { md.Spec.Replicas = &replicas })
	}

	By("publishing a verdict that both plugins agree with")
	runManager(later)
	expectRow(`md/office +OK`, "0")
	waitUntilSettled(md)
	scale(1)
	Eventually(anna.Tries).WithArguments("kubectl get sp,sm").Should(MatchRegexp(`(?s) Problem +AboveScheduledSize\n.* OK +OutOfWindow\n`))
	expectRow(`md/office +Problem: AboveScheduledSize`, "2")

	By("ignoring the verdict that a rollback leaves behind")
	runManager(earlier)
	scale(0)
	expectRow(`md/office +OK`, "0")
	Expect(expectations.Get(ctx, env.Client, sp)(Default).Status.Verdict.Severity).To(Equal(v1alpha1.SeverityProblem))

	By("not repeating the verdict to the CRDs of that release")
	stopManager()
	sources := filepath.Join(dir, "earlier")
	Expect(released.Unpack(ctx, released.Commit, sources)).To(Succeed())
	Expect(crds.InstallFiles(ctx, env.Management.Config(), filepath.Join(sources, "config", "crd", "bases"))).To(Succeed())
	Eventually(expectations.Get(ctx, env.Client, sp)).Should(HaveField("Status.Verdict", BeZero()))
	clearConditions(sp, sm)
	runManager(later)
	expectRow(`md/office +OK`, "0")
	for resource, o := range map[string]client.Object{"scheduledpools": sp, "scheduledmachines": sm} {
		expectations.ExpectNoWrites(2*time.Second, func() []controlplane.AuditEvent {
			anna.Runs("kubectl annotate --overwrite " + resource + " " + o.GetName() + " touched=$RANDOM")
			return expectations.Writes(env.Management, expectations.ByManager, resource, client.ObjectKeyFromObject(o))
		})
	}
})
