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

package guide_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/expectations/terminal"
)

var _ = It("The recipes start and stop the demo's pool, with the documented Role for overrides", expectations.Periodic, func() {
	const recipes = "docs/how-to/recipes.md"
	expectations.StartManager(env, environment.ManagerOptions{})
	workers := expectations.Create(ctx, env.Client, environment.MachineDeployment("workload-1", "workers", "demo", 1))
	saveManifests(recipes)
	admin.Follows(recipes, "Find what is left to save")
	admin.Follows(recipes, "Before you begin")
	DeferCleanup(func() { admin.Runs("kubectl delete sp/workers md/workers") })

	saveManifests("docs/security.md")
	admin.Runs("kubectl apply -f overrides-role.yaml")
	admin.Runs("kubectl create rolebinding operators --role=schedule-overrides --group=operators")
	operator := terminal.LogIn(ctx, env.Management, directory, "operator", "operators")
	Eventually(operator.Tries).WithArguments("kubectl auth can-i create scheduleoverrides").Should(Equal("yes\n"))
	operator.Follows(recipes, "Start or stop a pool by hand")

	By("turning a running pool off for a week, and returning to its schedule")
	size := expectations.PoolSize(ctx, env.Client, workers)
	operator.Runs("kubectl 5spot start sp/workers --for 1h")
	Eventually(size).Should(Equal("2"))
	scripts, err := doctest.Scripts(recipes, "Turn everything off for a week")
	Expect(err).NotTo(HaveOccurred())
	Expect(scripts).To(HaveLen(2))
	operator.Runs(scripts[0])
	Eventually(size).Should(Equal("0"))
	operator.Runs(scripts[1])
	Expect(operator.Runs("kubectl get scheduleoverrides -o name")).To(BeEmpty())

	admin.Follows(recipes, "Let running jobs finish")
	Expect(expectations.Get(ctx, env.Client, &v1alpha1.ScheduledPool{ObjectMeta: named("workers")})(Default).Spec.ShutdownWhenIdle).To(BeTrue())
})
