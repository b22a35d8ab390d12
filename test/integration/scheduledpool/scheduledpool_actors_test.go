//go:build integration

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

package scheduledpool_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const noticeTaint = v1alpha1.NoticeTaintPrefix + "10m"

func withNotice(sp *v1alpha1.ScheduledPool) { sp.Spec.ShutdownNotice = []string{"10m"} }

var _ = Describe("A ScheduledPool beside other actors", func() {
	addEmptyPool := func(name string) *clusterv1.MachineDeployment {
		return addDeployment(name, 0, func(md *clusterv1.MachineDeployment) {
			md.Annotations = map[string]string{capacityPrefix + "cpu": "4", capacityPrefix + "memory": "8Gi"}
		})
	}
	taintsOf := func(node string) func(Gomega) []string {
		return func(g Gomega) []string {
			return blockingTaints(expectations.Get(ctx, workload.Client, expectations.NewNode(node))(g))
		}
	}
	hasTaint := func(node, key string) {
		GinkgoHelper()
		Eventually(taintsOf(node)).Should(ContainElement(key))
	}

	It("lets the autoscaler create only one Machine for the jobs that wait during a notice, until an extension", func() {
		opening, closing := openWindow()
		md := addEmptyPool("waiting-jobs")
		sp := addSchedule(md.Name, opening, closing, sizes(between(0, 4), exactly(0)), withNotice)
		Eventually(size(md)).Should(Equal("0 in 0-4"))
		now.Jump(closing.Add(-10 * time.Minute))
		Eventually(size(md)).Should(Equal("0 in 0-1"))

		autoscaler := &fakeAutoscaler{pool: md, pods: 2, skipDrain: true}
		Eventually(autoscaler.run).Should(BeZero())
		hasTaint(waitForNodes(md, 1)[0], noticeTaint)
		Eventually(autoscaler.run).Should(Equal(1))
		Expect(size(md)(Default)).To(Equal("1 in 1-1"))

		expectations.Create(ctx, env.Client, environment.Override(sp, v1alpha1.OverrideStarted, closing.Add(time.Hour)))
		Eventually(taintsOf(poolNodes(md)(Default)[0])).Should(BeEmpty())
		Eventually(autoscaler.run).Should(Equal(2))
		Expect(size(md)(Default)).To(Equal("2 in 0-4"))
	})

	It("lets the autoscaler grow an empty pool only for Pods that tolerate the taints that it expects", expectations.Periodic, func() {
		opening, closing := openWindow()
		md := addEmptyPool("tolerations")
		sp := addSchedule(md.Name, opening, closing, sizes(between(0, 1), exactly(0)), withTaint("old", "1"))
		autoscaler := &fakeAutoscaler{pool: md, pods: 1, skipDrain: true}
		staysEmpty := func(taint string) {
			GinkgoHelper()
			Eventually(expectations.Get(ctx, env.Client, md)).Should(HaveField("Annotations", HaveKeyWithValue(capacityPrefix+"taints", taint+"=1:NoSchedule")))
			Eventually(size(md)).Should(Equal("0 in 0-1"))
			autoscaler.run(Default)
			Expect(size(md)(Default)).To(Equal("0 in 0-1"))
		}
		staysEmpty("old")
		autoscaler.tolerations = []string{"old"}
		Eventually(autoscaler.run).Should(BeZero())
		hasTaint(waitForNodes(md, 1)[0], "old")
		autoscaler.pods = 0
		Eventually(autoscaler.run).Should(BeZero())

		By("changing the taint while the autoscaler remembers the last Node")
		expectations.Edit(ctx, env.Client, sp, withTaint("new", "1"))
		autoscaler.pods = 1
		autoscaler.tolerations = []string{"new"}
		staysEmpty("new")
		autoscaler.lastNode = nil
		Eventually(autoscaler.run).Should(Equal(1))
	})

	It("warns a user who replaces the pool, keeps the taints, and reports the lost size", func() {
		opening, closing := openWindow()
		md := addDeployment("replaced", 1)
		addSchedule(md.Name, opening, closing, sizes(nil, exactly(0)), withTaint("ci", "yes"))
		node := waitForNodes(md, 1)[0]
		hasTaint(node, "ci")
		becomes(md, inWindow)

		user, warnings := expectations.ClientWithWarnings(env.Management.Config())
		replace := func(md *clusterv1.MachineDeployment) {
			md.Annotations = nil
			md.Spec.Replicas = nil
		}
		expectations.Edit(ctx, user, md, func(md *clusterv1.MachineDeployment) { md.Annotations["team"] = "ci" })
		expectations.Edit(ctx, client.NewDryRunClient(client.WithFieldOwner(user, v1alpha1.FieldManager)), md, replace)
		Expect(*warnings).To(BeEmpty())
		expectations.Edit(ctx, client.NewDryRunClient(user), md, replace)
		Expect(*warnings).To(ContainElement(ContainSubstring("Replace=true")))

		expectations.Edit(ctx, user, md, replace)
		Eventually(expectations.Message(ctx, env.Client, md, pool.ScheduleAtRiskCondition)).Should(ContainSubstring("own size is lost"))
		Eventually(expectations.Get(ctx, env.Client, md)).Should(HaveField("Annotations", HaveKey(pool.TaintsAnnotation)))
		hasTaint(node, "ci")
	})
})
