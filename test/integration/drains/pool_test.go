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

package drains_test

import (
	"maps"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("A pool in a Cluster without a control plane", func() {
	var (
		md            *clusterv1.MachineDeployment
		sp            *v1alpha1.ScheduledPool
		idle, busy    host
		web, database *corev1.Pod
	)

	// start runs two hosts. One has a Pod that can leave, and the other a protected Pod.
	start := func(name, drainTimeout string) {
		GinkgoHelper()
		Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{})).To(Succeed())
		md = expectations.Create(ctx, env.Client, environment.MachineDeployment(withoutControlPlane, name, name, 2))
		sp = expectations.Create(ctx, env.Client, environment.ScheduledPool(withoutControlPlane, name, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule = environment.AlwaysOpen()
			sp.Spec.Inside.Replicas = new(int32(2))
			sp.Spec.NodeDrainTimeout = drainTimeout
		}))

		names := slices.Sorted(maps.Keys(expectations.WaitForMachines(ctx, env.Client, md, 2)))
		for _, name := range names {
			Eventually(expectations.Get(ctx, workload.Client, expectations.NewNode(name))).Should(Not(BeNil()))
			Eventually(expectations.Get(ctx, env.Client, &clusterv1.Machine{ObjectMeta: host(name).key()})).Should(HaveField("Spec.ProviderID", Not(BeEmpty())))
		}
		idle, busy = host(names[0]), host(names[1])
		web = expectations.RunPod(ctx, workload.Client, idle.pod("web"))
		database = busy.pod("database")
		expectations.BlockDrain(ctx, workload.Client, database)
	}
	stop := func() *v1alpha1.ScheduleOverride {
		return expectations.Create(ctx, env.Client, environment.Override(sp, v1alpha1.OverrideStopped, now.Now().Add(24*time.Hour)))
	}
	replicas := func(g Gomega) int32 { return *expectations.Get(ctx, env.Client, md)(g).Spec.Replicas }
	isCordoned := func(g Gomega) bool {
		return expectations.Get(ctx, workload.Client, expectations.NewNode(string(busy)))(g).Spec.Unschedulable
	}
	expectBlockedDrain := func() {
		GinkgoHelper()
		Eventually(expectations.Gone(ctx, workload.Client, web)).Should(BeTrue(), "only an eviction deletes Pods in this cluster")
		Eventually(replicas).Should(BeEquivalentTo(1))
		Eventually(expectations.Message(ctx, env.Client, sp, v1alpha1.ReadyCondition)).Should(ContainSubstring("disruption budget " + database.Name))
		Expect(isCordoned(Default)).To(BeTrue())
		Expect(expectations.Get(ctx, env.Client, &clusterv1.Machine{ObjectMeta: busy.key()})(Default).DeletionTimestamp).To(BeNil())
	}

	It("counts its Ready Nodes, although Cluster API reports no Machine as Ready", func() {
		start("counted", shortTimeout)
		Eventually(expectations.Message(ctx, env.Client, sp, v1alpha1.ReadyCondition)).Should(HavePrefix("2 of 2 Nodes are Ready"))

		booking := &v1alpha1.Booking{ObjectMeta: metav1.ObjectMeta{Namespace: sp.Namespace, Name: sp.Name}}
		booking.Spec = v1alpha1.BookingSpec{ClusterName: withoutControlPlane, ScheduledPool: sp.Name, By: "anna", Until: metav1.NewTime(now.Now().Add(time.Hour))}
		expectations.Create(ctx, env.Client, booking)
		Eventually(expectations.Condition(ctx, env.Client, booking, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.BookingNodesReadyReason))
	})

	It("keeps and reports a host whose drain is blocked, and ends its shrink once the budget is gone", func() {
		start("blocked", "0s")
		stop()
		expectBlockedDrain()
		// The jump would also make the deletion of the other host overdue, and the only Event would then name that host.
		Eventually(expectations.Gone(ctx, env.Client, &clusterv1.Machine{ObjectMeta: idle.key()})).Should(BeTrue())
		Eventually(expectations.Get(ctx, env.Client, sp)).Should(HaveField("Status.Outcome.UnwantedHosts.Count", int32(1)))

		DeferCleanup(now.Reset) // Otherwise, each fault in a later spec is overdue at once.
		now.Jump(now.Now().Add(21 * time.Minute))
		Eventually(expectations.Condition(ctx, env.Client, sp, v1alpha1.ReadyCondition)).Should(Equal("False/" + v1alpha1.HostNotDeletedReason))
		Eventually(expectations.Events(ctx, env.Client, sp, v1alpha1.HostNotDeletedReason)).Should(ContainElement(And(
			ContainSubstring("Pod default/"+database.Name), ContainSubstring("--drain-timeout"))))

		expectations.Delete(ctx, workload.Client, &policyv1.PodDisruptionBudget{ObjectMeta: metav1.ObjectMeta{Namespace: database.Namespace, Name: database.Name}})
		Eventually(replicas).Should(BeZero())
		Expect(expectations.Gone(ctx, workload.Client, database)(Default)).To(BeTrue())
		Eventually(expectations.Condition(ctx, env.Client, sp, v1alpha1.ReadyCondition)).Should(HavePrefix("True/"))
		Expect(expectations.Events(ctx, env.Client, md, v1alpha1.DrainTimedOutEvent)(Default)).To(BeEmpty())
	})

	It("lets its Node accept Pods again if the window opens during the drain", func() {
		start("reopened", "1h")
		override := stop()
		expectBlockedDrain()

		expectations.Delete(ctx, env.Client, override)
		Eventually(isCordoned).Should(BeFalse())
		Eventually(replicas).Should(BeEquivalentTo(2))
		Eventually(expectations.Get(ctx, env.Client, &clusterv1.Machine{ObjectMeta: busy.key()})).Should(And(
			HaveField("DeletionTimestamp", BeNil()), HaveField("Annotations", Not(HaveKey(ContainSubstring("drain"))))))
	})

	It("names the lost Pod if someone else deletes a host during its drain", func() {
		start("interrupted", "0s")
		stop()
		expectBlockedDrain()

		expectations.Delete(ctx, env.Client, &clusterv1.Machine{ObjectMeta: busy.key()}) // As a rollout does.
		Eventually(replicas).Should(BeZero())
		Eventually(expectations.Get(ctx, env.Client, sp)).Should(HaveField("Status.Verdict", And(
			HaveField("Reason", v1alpha1.DrainTimedOutReason), HaveField("Message", ContainSubstring("default/"+database.Name)))))
	})

	It("deletes a host when the user's timeout expires, and names its lost Pod", func() {
		start("timed-out", shortTimeout)
		stop()
		Eventually(replicas).Should(BeZero())
		Eventually(expectations.Events(ctx, env.Client, md, v1alpha1.DrainTimedOutEvent)).Should(ConsistOf(ContainSubstring("Still running (1): default/" + database.Name)))
		Eventually(expectations.Get(ctx, env.Client, sp)).Should(HaveField("Status.PoolStatuses", ConsistOf(
			HaveField("LastFailedWindow", HaveValue(HaveField("Reason", v1alpha1.DrainTimedOutReason))))))
	})
})
