//go:build e2e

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

package nodegate_test

import (
	"context"
	"fmt"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
	bootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = It("A ScheduledPool with a NodeGate, Aether, the hold and a webhook that is down wakes from zero twice, and binds no Pod before its agents are ready", func() {
	ctx, env := expectations.Start(environment.Options{
		Nodes: true, Images: []string{agent.Name, agent.GuardName}, ControllerManager: true, CoreFeatureGates: map[string]bool{"ClusterTopology": true},
	})
	workload := addClusterWithHeldWorkers(ctx, env)
	now, morning := &environment.Clock{}, time.Now().Truncate(24*time.Hour).Add(33*time.Hour)
	now.Jump(morning)
	expectations.StartManager(env, environment.ManagerOptions{Clock: now})

	Expect(env.Client.Create(ctx, &v1alpha1.AetherAddon{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "aether"}})).To(Succeed())
	aether := &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name}}
	Eventually(expectations.Get(ctx, workload.Client, aether)).ShouldNot(BeNil())
	createNamespace(ctx, workload.Client, gateNamespace)
	storage := expectations.Create(ctx, workload.Client, environment.DaemonSet("storage"), readyAfter(0), func(ds *appsv1.DaemonSet) { ds.Namespace = gateNamespace })
	nodeGate := expectations.Create(ctx, env.Client, environment.NodeGate(storage))
	Eventually(expectations.Get(ctx, env.Client, nodeGate)).Should(HaveField("Finalizers", HaveLen(1)))

	expectations.EditTopology(ctx, env.Client, workload.Cluster, environment.Workers("workers", 0, expectations.WithoutReplicas))
	Expect(env.Client.Create(ctx, environment.ScheduledPool(workload.Cluster.Name, "workers", func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule = v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"9-16"}}
	}))).To(Succeed())
	nodes := func(g Gomega) []corev1.Node {
		list := &corev1.NodeList{}
		g.Expect(workload.Client.List(ctx, list)).To(Succeed())
		return list.Items
	}
	beAwake := And(HaveLen(2), HaveEach(HaveField("Spec.Taints", BeEmpty())))
	Eventually(nodes).Should(beAwake)
	addUnavailableWebhook(ctx, workload.Client)
	exemptWake(ctx, env, workload)

	// The gate's agent is fast on the first morning, so that its taint does not hide a missing Aether taint.
	for day, delay := range []int32{0, 15} {
		By("sleeping")
		now.Jump(morning.Add(12 * time.Hour))
		Eventually(nodes).Should(BeEmpty())
		expectations.Edit(ctx, workload.Client, storage, readyAfter(delay))
		var pending []*corev1.Pod
		for i := range 5 {
			pending = append(pending, expectations.Create(ctx, workload.Client, &corev1.Pod{
				ObjectMeta: metav1.ObjectMeta{Namespace: webhookNamespace, Name: fmt.Sprintf("day-%d-%d", day, i)},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "workload", Image: images.Workload}}},
			}))
		}
		Eventually(expectations.Condition(ctx, env.Client, nodeGate, v1alpha1.ReadyCondition)).Should(Equal("True/Active"))

		By("waking")
		morning = morning.Add(24 * time.Hour)
		now.Jump(morning)
		for _, pod := range pending {
			Eventually(expectations.Get(ctx, workload.Client, pod)).Should(HaveField("Status.Phase", corev1.PodRunning))
			expectBoundAfter(ctx, workload.Client, pod, aether, storage)
		}
		Eventually(nodes).Should(beAwake)
	}
})

// addClusterWithHeldWorkers adds a Cluster that sets holdUntilTainted and has no Nodes yet. Its workers run real
// kubelets, which register with the pending taint.
func addClusterWithHeldWorkers(ctx context.Context, env *environment.Environment) *environment.Workload {
	class, err := env.AddClass(ctx, "held", func(c *clusterv1.ClusterClass) {
		c.Spec.Variables = []clusterv1.ClusterClassVariable{{
			Name: variables.HoldUntilTainted, Required: new(false), Schema: clusterv1.VariableSchema{OpenAPIV3Schema: clusterv1.JSONSchemaProps{Type: "boolean"}},
		}}
	}, environment.WithInlineVariables)
	Expect(err).NotTo(HaveOccurred())
	template := metav1.ObjectMeta{Namespace: class.Namespace, Name: class.Name}
	expectations.Edit(ctx, env.Client, &bootstrapv1.HostConfigTemplate{ObjectMeta: template}, func(t *bootstrapv1.HostConfigTemplate) {
		t.Spec.Template.Spec.NodeTaints = []bootstrapv1.NodeTaint{{Key: v1alpha1.PendingTaint, Effect: "NoSchedule"}}
	})
	expectations.Edit(ctx, env.Client, &infrav1.HostMachineTemplate{ObjectMeta: template}, func(t *infrav1.HostMachineTemplate) {
		t.Spec.Template.Spec.Backend = infrav1.KubeletBackend
	})
	workload, err := env.AddTopologyWorkload(ctx, "sleeping", class.Name,
		controlplane.Options{Address: env.Kubelets.Network.Address(), ControllerManager: true, Scheduler: true}, expectations.Variable(variables.HoldUntilTainted, "true"))
	Expect(err).NotTo(HaveOccurred())
	env.Kubelets.AddCluster(client.ObjectKeyFromObject(workload.Cluster), workload.NodeCredentials)
	return workload
}

// readyAfter makes a DaemonSet run an agent that needs no CNI and is Ready after the given number of seconds.
func readyAfter(seconds int32) func(*appsv1.DaemonSet) {
	return func(ds *appsv1.DaemonSet) {
		pod := &ds.Spec.Template.Spec
		pod.HostNetwork = true
		pod.Containers = []corev1.Container{{Name: "agent", Image: images.Workload, Args: []string{"--listen=:18080"}, ReadinessProbe: &corev1.Probe{
			ProbeHandler: corev1.ProbeHandler{TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt32(18080)}}, InitialDelaySeconds: seconds, PeriodSeconds: 1,
		}}}
	}
}

// expectBoundAfter checks that each DaemonSet was Ready on the Pod's Node when the Pod was bound.
func expectBoundAfter(ctx context.Context, c client.Client, pod *corev1.Pod, daemonSets ...*appsv1.DaemonSet) {
	GinkgoHelper()
	bound := pod.Status.Conditions[slices.IndexFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == corev1.PodScheduled })]
	for _, ds := range daemonSets {
		agents := &corev1.PodList{}
		Expect(c.List(ctx, agents, client.MatchingLabels(ds.Spec.Selector.MatchLabels), client.MatchingFields{"spec.nodeName": pod.Spec.NodeName})).To(Succeed())
		Expect(agents.Items).To(HaveLen(1), ds.Name)
		Expect(gate.Readiness(&agents.Items[0])).To(And(
			HaveField("Status", corev1.ConditionTrue), HaveField("LastTransitionTime.Time", BeTemporally("<=", bound.LastTransitionTime.Time))), ds.Name)
	}
}
