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
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/outcome"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = Describe("The status of a ScheduledPool", func() {
	const atSize = "True/" + v1alpha1.PoolAtSizeReason

	It("follows a SharedSchedule, its holidays, startEarly and overrides", func() {
		const name = "status-shared"
		// The manager does not measure the startup time of a pool whose Cluster is unreachable.
		Eventually(expectations.Condition(ctx, env.Client, workload.Cluster, clusterv1.ClusterRemoteConnectionProbeCondition)).Should(HavePrefix("True/"))
		sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(workload.Cluster.Name, name, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule, sp.Spec.StartEarly = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: name}}, v1alpha1.StartEarlyAuto
			sp.Spec.Inside.Replicas = ptr.To[int32](1)
		}))
		ready := expectations.Condition(ctx, env.Client, sp, v1alpha1.ReadyCondition)
		expectNodes := func(nodes int, reason string) {
			GinkgoHelper()
			Eventually(func(g Gomega) {
				current := expectations.Get(ctx, env.Client, sp)(g)
				g.Expect(conditions.GetReason(current, v1alpha1.ScheduleActiveCondition)).To(Equal(reason))
				g.Expect(environment.Condition(current, v1alpha1.ReadyCondition)).To(Equal(atSize), conditions.GetMessage(current, v1alpha1.ReadyCondition))
				g.Expect(current.Status.ReadyNodes).To(HaveValue(BeEquivalentTo(nodes)))
			}).Should(Succeed())
		}
		Eventually(ready).Should(Equal("False/" + v1alpha1.ScheduleNotFoundReason))
		starts := now.TransitionTime()
		opens := starts.Add(10 * time.Minute)
		hours := expectations.Create(ctx, env.Client, &v1alpha1.SharedSchedule{
			ObjectMeta: metav1.ObjectMeta{Namespace: sp.Namespace, Name: name}, Spec: environment.Window(opens, opens.Add(2*time.Hour)),
		})
		Eventually(ready).Should(Equal("False/" + v1alpha1.PoolNotFoundReason))
		md := expectations.Create(ctx, env.Client, environment.MachineDeployment(workload.Cluster.Name, name, "class", 0))
		expectNodes(0, v1alpha1.OutOfWindowReason)

		now.Jump(starts)
		expectNodes(1, v1alpha1.StartingEarlyReason)
		now.Jump(opens)
		expectNodes(1, v1alpha1.InWindowReason)
		Eventually(expectations.Get(ctx, env.Client, md)).Should(HaveField("Annotations", HaveKey(pool.LastStartsAnnotation)))

		By("stopping the pool, and declaring a holiday before the override expires")
		stop := expectations.Create(ctx, env.Client, environment.Override(sp, v1alpha1.OverrideStopped, now.TransitionTime()))
		expectNodes(0, v1alpha1.OverriddenOffReason)
		Expect(expectations.Get(ctx, env.Client, sp)(Default).Status.LastStarts).To(HaveLen(1))
		Eventually(expectations.Events(ctx, env.Client, sp, v1alpha1.OverriddenEvent)).Should(ContainElement(ContainSubstring("stopped by anna")))
		expectations.Edit(ctx, env.Client, hours, func(s *v1alpha1.SharedSchedule) {
			s.Spec.Exceptions = []v1alpha1.Exception{{
				From: opens.UTC().Format(time.DateOnly), To: opens.UTC().AddDate(0, 0, 1).Format(time.DateOnly), Active: ptr.To(false),
			}}
		})
		Eventually(expectations.Get(ctx, env.Client, sp)).Should(HaveField("Status.NextActivation.Time", BeTemporally(">", opens.Add(12*time.Hour))))
		now.Jump(stop.Spec.Until.Time)
		Eventually(expectations.Gone(ctx, env.Client, stop)).Should(BeTrue())
		expectNodes(0, v1alpha1.ForcedOffReason)

		By("starting all users of the SharedSchedule")
		expectations.Create(ctx, env.Client, environment.Override(hours, v1alpha1.OverrideStarted, now.TransitionTime()))
		expectNodes(1, v1alpha1.OverriddenOnReason)

		By("not counting a Node that is cordoned or gated")
		node := waitForNodes(md, 1)[0]
		setNode := func(cordoned bool, taint string) {
			expectations.Edit(ctx, workload.Client, expectations.NewNode(node), func(n *corev1.Node) {
				n.Spec.Unschedulable, n.Spec.Taints = cordoned, []corev1.Taint{environment.ParseTaint(taint)}
			})
		}
		message := expectations.Message(ctx, env.Client, sp, v1alpha1.ReadyCondition)
		setNode(true, "team=a:NoSchedule")
		Eventually(message).Should(ContainSubstring("is cordoned"))
		setNode(false, "example.com/cni-not-ready:NoSchedule")
		Eventually(message).Should(HaveSuffix("has the taint example.com/cni-not-ready"))
		Expect(ready(Default)).To(Equal("False/" + v1alpha1.PoolScalingUpReason))
		setNode(false, "team=a:NoSchedule")
		expectNodes(1, v1alpha1.OverriddenOnReason)

		By("removing the startup times with the last schedule")
		expectations.Delete(ctx, env.Client, sp)
		Eventually(expectations.Get(ctx, env.Client, md)).ShouldNot(HaveField("Annotations", HaveKey(pool.LastStartsAnnotation)))
	})

	It("is stalled with Cluster API's reason if the Nodes do not join", expectations.Periodic, func() {
		const name = "status-never-joins"
		Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{Simulated: infrav1.SimulatedMachine{JoinAfter: &metav1.Duration{Duration: time.Hour}}})).To(Succeed())
		expectations.Create(ctx, env.Client, environment.MachineDeployment(workload.Cluster.Name, name, name, 0))
		sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(workload.Cluster.Name, name))
		Eventually(expectations.Message(ctx, env.Client, sp, v1alpha1.ReadyCondition)).Should(ContainSubstring("Waiting for a Node"))
		Expect(expectations.Condition(ctx, env.Client, sp, v1alpha1.ReadyCondition)(Default)).To(Equal("False/" + v1alpha1.PoolScalingUpReason))

		now.Jump(now.Now().Add(outcome.ProgressDeadline))
		Eventually(expectations.Condition(ctx, env.Client, sp, v1alpha1.StalledCondition)).Should(Equal("True/" + v1alpha1.NodeMissingReason))
		Eventually(expectations.Events(ctx, env.Client, sp, v1alpha1.NodeMissingReason)).Should(ConsistOf(ContainSubstring("0 of 2 Nodes are Ready: Machine " + name)))
	})
})
