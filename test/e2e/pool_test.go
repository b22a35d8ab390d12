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

package e2e_test

import (
	"fmt"
	"net"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// nodesOfPool returns a function that lists the Node names of a MachineDeployment's Machines.
func nodesOfPool(name string) func(Gomega) []string {
	return func(g Gomega) []string {
		machines := &clusterv1.MachineList{}
		g.Expect(env.Client.List(ctx, machines, client.MatchingLabels{clusterv1.MachineDeploymentNameLabel: name})).To(Succeed())
		var nodes []string
		for i := range machines.Items {
			nodes = append(nodes, machines.Items[i].Status.NodeRef.Name)
		}
		slices.Sort(nodes)
		return nodes
	}
}

// finishPod makes the container of a Pod exit successfully.
func finishPod(pod *corev1.Pod) {
	GinkgoHelper()
	node, err := env.Kubelets.Node(client.ObjectKey{Namespace: environment.Namespace, Name: pod.Spec.NodeName})
	Expect(err).NotTo(HaveOccurred())
	connection, err := node.Dial(ctx, "tcp", net.JoinHostPort(pod.Status.PodIP, "8080"))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(connection.Close)
	// The container exits without a response, which an HTTP client would report as an error.
	Expect(fmt.Fprint(connection, "POST /exit?code=0 HTTP/1.0\r\n\r\n")).Error().NotTo(HaveOccurred())
}

var _ = Describe("A ScheduledPool", expectations.Periodic, func() {
	It("removes the idle Node first, lets a Job finish, reaches zero despite a PodDisruptionBudget, and reopens", func() {
		const name, grace = "office", time.Hour
		Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{Backend: infrav1.KubeletBackend})).To(Succeed())
		md := environment.MachineDeployment(cluster, name, name, 0)
		Expect(env.Client.Create(ctx, md)).To(Succeed())
		DeferCleanup(func() {
			Expect(env.Client.Delete(ctx, md)).To(Succeed())
			Eventually(nodesOfPool(name)).Should(BeEmpty())
		})
		closes := now.TransitionTime()
		reopens := closes.Add(3 * time.Hour)
		sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, name, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule = environment.Window(reopens, closes)
			sp.Spec.ShutdownWhenIdle, sp.Spec.GracefulShutdownTimeout, sp.Spec.NodeDrainTimeout = true, grace.String(), "5s"
		}))
		ready := expectations.Condition(ctx, env.Client, sp, v1alpha1.ReadyCondition)
		Eventually(ready).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
		Expect(nodesOfPool(name)(Default)).To(HaveLen(2))

		By("running a Job and a protected Pod on the Node that Cluster API would delete first")
		busy := nodesOfPool(name)(Default)[0]
		job := &batchv1.Job{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "report"},
			Spec: batchv1.JobSpec{BackoffLimit: ptr.To[int32](0), Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"app": "report"}},
				Spec:       podSpec(onNode(busy), func(spec *corev1.PodSpec) { spec.RestartPolicy = corev1.RestartPolicyNever }),
			}},
		}
		createIn(job)
		protected := createPod("protected", onNode(busy))
		createIn(&policyv1.PodDisruptionBudget{
			ObjectMeta: metav1.ObjectMeta{Namespace: protected.Namespace, Name: protected.Name},
			Spec:       policyv1.PodDisruptionBudgetSpec{MinAvailable: ptr.To(intstr.FromInt32(1)), Selector: &metav1.LabelSelector{MatchLabels: protected.Labels}},
		})
		Eventually(readyOn(job.Name, busy)).Should(Equal(1))
		Eventually(state(protected)).Should(Equal("ready on " + busy))

		By("closing the window")
		now.Jump(closes)
		Eventually(nodesOfPool(name)).Should(ConsistOf(busy))
		Eventually(ready).Should(Equal("True/" + v1alpha1.PoolScalingDownReason))
		waiting := createPod("next-morning")
		Expect(readyOn(job.Name, busy)()).To(Equal(1))
		finishPod(&podsOf(job.Name)[0])
		Eventually(expectations.Get(ctx, workload.Client, job)).Should(HaveField("Status.Succeeded", BeEquivalentTo(1)))

		By("ending the grace period")
		Expect(state(protected)()).To(Equal("ready on " + busy))
		now.Jump(closes.Add(grace))
		Eventually(nodesOfPool(name)).Should(BeEmpty())
		Eventually(ready).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
		Expect(state(waiting)()).To(Equal("unscheduled"))

		By("opening the next window")
		now.Jump(reopens)
		Eventually(expectations.Get(ctx, env.Client, sp)).Should(HaveField("Status.ReadyNodes", HaveValue(BeEquivalentTo(2))))
		Eventually(state(waiting)).Should(HavePrefix("ready on " + name))
		for _, node := range nodesOfPool(name)(Default) {
			Eventually(state(createPod("on-"+node, onNode(node)))).Should(Equal("ready on " + node))
		}
	})
})
