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
	"net/http"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
)

// importCluster registers the workload cluster again as a Cluster without a control plane. It returns a change that
// sets a ScheduledMachine's clusterName to that Cluster.
func importCluster(name string, config *rest.Config) change {
	GinkgoHelper()
	kubeconfig, err := env.Management.Kubeconfig(config)
	Expect(err).NotTo(HaveOccurred())
	imported, err := infrastructure.NewCluster(ctx, env.Client, infrastructure.ClusterOptions{
		Namespace: environment.Namespace, Name: name, Kubeconfig: kubeconfig, WithoutControlPlane: true,
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(env.Client.Delete(ctx, imported)).To(Succeed()) })
	env.Kubelets.AddCluster(client.ObjectKeyFromObject(imported), workload.NodeCredentials)
	return func(sm *v1alpha1.ScheduledMachine) { sm.Spec.ClusterName = name }
}

func evictionsOf(pod *corev1.Pod) ([]controlplane.AuditEvent, error) {
	return workload.Audit(func(e controlplane.AuditEvent) bool {
		return e.Subresource == "eviction" && e.Name == pod.Name && e.Code < 300
	})
}

var _ = Describe("A Cluster without a control plane", func() {
	It("keeps a Machine while a disruption budget protects its Pod, and evicts the Pod when the budget allows", func() {
		imported := importCluster("imported", workload.Config())
		end := now.TransitionTime()
		sm := createTainted("lent", imported, environment.Taints(batch), schedule(environment.Window(end.Add(-time.Hour), end)),
			func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeDrainTimeout = "10m" })
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"), "a Ready and tainted Node counts as started")
		guarded := createPod("guarded-job", onNode(sm.Name), tolerates(batch))
		createIn(&policyv1.PodDisruptionBudget{
			ObjectMeta: metav1.ObjectMeta{Namespace: guarded.Namespace, Name: guarded.Name},
			Spec:       policyv1.PodDisruptionBudgetSpec{MinAvailable: new(intstr.FromInt32(1)), Selector: &metav1.LabelSelector{MatchLabels: guarded.Labels}},
		})
		Eventually(state(guarded)).Should(Equal("ready on lent"))
		log := follow(guarded)
		machine := machineUID(sm.Name)()

		By("closing the window")
		now.Jump(end)
		machineReady := func(sm *v1alpha1.ScheduledMachine) string {
			return conditions.GetMessage(sm, v1alpha1.MachineReadyCondition)
		}
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(WithTransform(machineReady,
			ContainSubstring("Pod default/guarded-job: cannot evict pod as it would violate the pod's disruption budget")))
		Expect(nodeOf(sm).Spec.Unschedulable).To(BeTrue())
		Expect(state(guarded)()).To(Equal("ready on lent"))
		Expect(machineUID(sm.Name)()).To(Equal(machine))

		By("satisfying the budget with a Pod on another Node")
		spare := createTainted("lent-spare", imported, environment.Taints(batch))
		createIn(&corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: guarded.Namespace, Name: "second-job", Labels: guarded.Labels},
			Spec:       podSpec(onNode(spare.Name), tolerates(batch)),
		})
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(expectations.HavePhase(v1alpha1.PhaseInactive))
		Expect(log.text()).To(ContainSubstring("received SIGTERM"))
		Expect(evictionsOf(guarded)).To(ConsistOf(Satisfy(expectations.ByManager)))

		By("waiting for the manager to delete the Node, which Cluster API leaves behind")
		Eventually(expectations.Gone(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: sm.Name}})).Should(BeTrue())
	})

	It("evicts a Pod before its host is deleted, after an outage that outlasts nodeDrainTimeout", expectations.Periodic, func() {
		const drainTimeout, timeToStop = 10 * time.Second, 5 * time.Second
		// Only the management cluster uses the proxy, so the kubelet and its Pod keep running during the outage.
		link, err := fault.New(workload.Config())
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(link.Close)
		end := now.TransitionTime()
		sm := createTainted("remote", importCluster("branch-office", link.Config()), environment.Taints(batch),
			schedule(environment.Window(end.Add(-time.Hour), end)),
			func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeDrainTimeout = drainTimeout.String() })
		job := createPod("remote-job", onNode(sm.Name), tolerates(batch), args("--linger="+timeToStop.String()))
		Eventually(state(job)).Should(Equal("ready on remote"))
		log := follow(job)
		machineDeletions := func() []controlplane.AuditEvent {
			isDeletion := func(e controlplane.AuditEvent) bool { return e.Verb == "delete" }
			return expectations.Writes(env.Management, isDeletion, "machines", client.ObjectKeyFromObject(sm))
		}

		By("closing the window during an outage")
		endOutage := link.OnRequest(func(*http.Request) fault.Action { return fault.Drop })
		DeferCleanup(endOutage)
		now.Jump(end)
		Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.MachineReadyCondition)).Should(ContainSubstring("draining"))
		Consistently(machineDeletions, 3*drainTimeout, time.Second).Should(BeEmpty())
		Expect(nodeOf(sm).Spec.Unschedulable).To(BeFalse(), "the manager cannot reach the Node")
		Expect(state(job)()).To(Equal("ready on remote"))

		By("ending the outage")
		endOutage()
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(expectations.HavePhase(v1alpha1.PhaseInactive))
		evictions, err := evictionsOf(job)
		Expect(err).NotTo(HaveOccurred())
		Expect(evictions).To(ConsistOf(Satisfy(expectations.ByManager)))
		Expect(log.between("received SIGTERM", "exiting")).To(BeNumerically(">=", timeToStop))
		Expect(machineDeletions()).To(HaveEach(HaveField("Received", BeTemporally(">", evictions[0].Received.Add(timeToStop)))))
		Eventually(expectations.Gone(ctx, workload.Client, expectations.NewNode(sm.Name))).Should(BeTrue())
	})
})
