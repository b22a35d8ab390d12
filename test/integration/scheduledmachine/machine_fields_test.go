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

package scheduledmachine_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = Describe("A ScheduledMachine", func() {
	It("sets the failure domain, readiness fields and UpToDate condition of its Machine", expectations.Periodic, func() {
		c := register("machine-fields")
		workersUpToDate := func(g Gomega) string {
			// Cluster API does not reconcile a Cluster when only a worker Machine changes.
			expectations.Edit(ctx, env.Client, c, func(c *clusterv1.Cluster) { metav1.SetMetaDataLabel(&c.ObjectMeta, "reconcile", rand.String(5)) })
			return conditions.GetReason(expectations.Get(ctx, env.Client, c)(g), clusterv1.ClusterWorkerMachinesUpToDateCondition)
		}
		sm := create("machine-fields", inCluster(c.Name), func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.FailureDomain, sm.Spec.MinReadySeconds = "zone-a", ptr.To[int32](30)
			sm.Spec.ReadinessGates = []v1alpha1.MachineReadinessGate{{ConditionType: "DriverInstalled"}}
		})
		Eventually(condition(sm, v1alpha1.NodeTaintedCondition)).Should(HavePrefix("True/"))
		Eventually(message(sm, v1alpha1.MachineReadyCondition)).Should(ContainSubstring("DriverInstalled"))
		Expect(machine(sm)(Default).Spec).To(And(HaveField("FailureDomain", "zone-a"), HaveField("MinReadySeconds", HaveValue(BeEquivalentTo(30)))))
		Eventually(workersUpToDate).WithPolling(time.Second).Should(Equal("UpToDate"))

		edit(sm, func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.FailureDomain, sm.Spec.MinReadySeconds, sm.Spec.ReadinessGates = "zone-b", nil, nil
		})
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Expect(machine(sm)(Default).Spec).To(And(HaveField("FailureDomain", "zone-a"), HaveField("MinReadySeconds", BeNil())))
		Eventually(message(sm, v1alpha1.MachineUpToDateCondition)).Should(ContainSubstring("spec.failureDomain"))
		Eventually(workersUpToDate).WithPolling(time.Second).Should(Equal("NotUpToDate"))

		By("not writing the Machine or its status again")
		Eventually(func() int {
			before := expectations.Writes(env.Management, expectations.ByManager, "machines", client.ObjectKeyFromObject(sm))
			expectNoMoreWrites(sm)
			return len(expectations.Writes(env.Management, expectations.ByManager, "machines", client.ObjectKeyFromObject(sm))) - len(before)
		}).Should(BeZero())
	})

	It("replaces a Machine without a host after an edit", expectations.Periodic, func() {
		sm := create("no-host", hostSpec(`{"backend":"kubelet"}`)) // This suite does not run the kubelet backend, so the Machine gets no host.
		Eventually(condition(sm, v1alpha1.MachineReadyCondition)).Should(Equal("False/NotReady"))
		edit(sm, hostSpec(`{}`))
		collected(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Expect(events(sm, v1alpha1.MachineDeletedEvent)(Default)).To(ConsistOf(ContainSubstring("before it had a host")))
	})

	It("creates no infrastructure while the bootstrap object is rejected", func() {
		sm := create("bootstrap-rejected", func(sm *v1alpha1.ScheduledMachine) { sm.Spec.BootstrapSpec.Spec.Raw = []byte(`{"nodeLabels":"text"}`) })
		Eventually(condition(sm, v1alpha1.MachineReadyCondition)).Should(Equal("False/CreateFailed"))
		Expect(existingKinds(sm)(Default)).To(BeEmpty())
		edit(sm, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.BootstrapSpec.Spec.Raw = []byte(`{}`) })
		waitForPhase(sm, v1alpha1.PhaseActive)
	})

	It("keeps the grace period although each sync applies an exported shutdown-since annotation", expectations.Periodic, func() {
		exported := func(sm *v1alpha1.ScheduledMachine) {
			metav1.SetMetaDataAnnotation(&sm.ObjectMeta, v1alpha1.ShutdownSinceAnnotation, "2020-01-05T18:00:00Z")
		}
		sm := createReady("exported", exported, grace("10m"))
		edit(sm, exported)
		expectations.Create(ctx, env.Client, environment.Override(sm, v1alpha1.OverrideStopped, now.Now().Add(8*time.Hour)))
		Eventually(condition(sm, v1alpha1.MachineReadyCondition)).Should(Equal("False/ShuttingDown"))
		deadline := message(sm, v1alpha1.MachineReadyCondition)(Default)

		now.Jump(minutes(now.Now(), 5))
		edit(sm, exported)
		expectNoMoreWrites(sm)
		Expect(message(sm, v1alpha1.MachineReadyCondition)(Default)).To(Equal(deadline))
		now.Jump(minutes(now.Now(), 5))
		waitForPhase(sm, v1alpha1.PhaseInactive)
	})

	It("leaves its Machine running after --cascade=orphan, even if the garbage collector acts first", expectations.Periodic, func() {
		sm := createReady("orphaned")
		uid := machine(sm)(Default).UID
		edit(sm, paused(true))
		Eventually(condition(sm, v1alpha1.PausedCondition)).Should(HavePrefix("True/"))
		Expect(env.Client.Delete(ctx, sm, client.PropagationPolicy(metav1.DeletePropagationOrphan))).To(Succeed())
		collected(machine(sm)).Should(WithTransform(owners, Equal([]string{"Cluster/" + cluster})))
		expectNoMoreWrites(sm)
		Expect(sm.Finalizers).To(ContainElement(metav1.FinalizerOrphanDependents))
		edit(sm, paused(false))
		collected(expectations.Gone(ctx, env.Client, sm)).Should(BeTrue())

		By("creating a ScheduledMachine of the same name, which adopts the Machine")
		Expect(machine(createReady(sm.Name))(Default).UID).To(Equal(uid))
	})
})
