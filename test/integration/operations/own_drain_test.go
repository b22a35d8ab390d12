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
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure"
)

// importedCluster has no control plane, so the manager drains its Nodes.
const importedCluster = "imported"

// lentHost is a ScheduledMachine of importedCluster.
type lentHost struct {
	*v1alpha1.ScheduledMachine
	// obstacle is the part of the status that names the Pod or volume that blocks the drain.
	obstacle string
}

func lendHost(name string) *lentHost {
	GinkgoHelper()
	sm := create(env.Client, environment.ScheduledMachine(importedCluster, name, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.NodeDrainTimeout = "1h" }))
	Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	return &lentHost{ScheduledMachine: sm}
}

func lendHostWithProtectedPod(name string) *lentHost {
	GinkgoHelper()
	h := lendHost(name)
	protect(name)
	h.obstacle = "Pod default/" + name
	return h
}

func lendHostWithVolume(name string) *lentHost {
	GinkgoHelper()
	const volume = "scratch-disk"
	h := lendHost(name)
	expectations.SetVolumes(ctx, workload.Client, name, corev1.AttachedVolume{Name: volume})
	h.obstacle = volume
	return h
}

func (h *lentHost) node(g Gomega) *corev1.Node {
	return expectations.Get(ctx, workload.Client, expectations.NewNode(h.Name))(g)
}

func (h *lentHost) setSchedule(hours v1alpha1.Schedule) {
	GinkgoHelper()
	expectations.Edit(ctx, env.Client, h.ScheduledMachine, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule = hours })
}

// clearReportedObstacle removes the condition that names the obstacle, so that a spec can see the next manager's first
// attempt. Removing all conditions would look like a restore from a backup, which restarts the drain.
func (h *lentHost) clearReportedObstacle() {
	GinkgoHelper()
	sm := expectations.Get(ctx, env.Client, h.ScheduledMachine)(Default)
	conditions.Delete(sm, v1alpha1.MachineReadyCondition)
	Expect(env.Client.Status().Update(ctx, sm)).To(Succeed())
}

func (h *lentHost) drainStart(g Gomega) time.Time {
	return shutdown.DrainOf(expectations.Get(ctx, env.Client, machineNamed(h.Name))(g)).Started
}

func (h *lentHost) expectMachineKept() {
	GinkgoHelper()
	isDeletion := func(e controlplane.AuditEvent) bool { return e.Verb == "delete" }
	Expect(expectations.Writes(env.Management, isDeletion, "machines", client.ObjectKeyFromObject(h))).To(BeEmpty(), h.Name)
}

func (h *lentHost) expectBlockedDrain() {
	GinkgoHelper()
	Eventually(expectations.Message(ctx, env.Client, h.ScheduledMachine, v1alpha1.MachineReadyCondition)).Should(ContainSubstring(h.obstacle))
	Expect(h.node(Default).Spec.Unschedulable).To(BeTrue(), h.Name)
	h.expectMachineKept()
}

func (h *lentHost) expectCancelledDrain() {
	GinkgoHelper()
	Eventually(h.node).Should(And(HaveField("Spec.Unschedulable", false), HaveField("Annotations", Not(HaveKey(ContainSubstring("drain"))))))
	Eventually(expectations.Get(ctx, env.Client, machineNamed(h.Name))).Should(HaveField("Annotations", Not(HaveKey(ContainSubstring("drain")))))
	Eventually(condition(h.ScheduledMachine, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
	h.expectMachineKept()
}

// changeVersionDuringDrains lets one manager begin four drains. The other manager cancels two, and finishes two.
func changeVersionDuringDrains(prefix, from, to string) {
	runManager(from)
	evicting := lendHostWithProtectedPod(prefix + "evicting")
	detaching := lendHostWithVolume(prefix + "detaching")
	wantedMeanwhile := lendHostWithProtectedPod(prefix + "wanted-meanwhile")
	wantedLater := lendHostWithVolume(prefix + "wanted-later")
	started := map[*lentHost]time.Time{}
	for _, h := range []*lentHost{evicting, detaching, wantedMeanwhile, wantedLater} {
		h.setSchedule(environment.NeverOpen())
		h.expectBlockedDrain()
		started[h] = h.drainStart(Default)
	}

	By("changing the version to " + to)
	stopManager()
	for h := range started {
		h.clearReportedObstacle()
	}
	wantedMeanwhile.setSchedule(environment.AlwaysOpen())
	runManager(to)
	for _, h := range []*lentHost{evicting, detaching, wantedLater} {
		h.expectBlockedDrain()
		Expect(h.drainStart(Default)).To(And(Not(BeZero()), Equal(started[h])), "the timeouts of %s must not start again", h.Name)
	}

	By("cancelling drains")
	wantedMeanwhile.expectCancelledDrain()
	wantedLater.setSchedule(environment.AlwaysOpen())
	wantedLater.expectCancelledDrain()

	By("finishing drains")
	detaching.expectMachineKept()
	expectations.SetVolumes(ctx, workload.Client, detaching.Name)
	evicting.expectMachineKept()
	pod := expectations.NewPod(evicting.Name, evicting.Name)
	expectations.Delete(ctx, workload.Client, &policyv1.PodDisruptionBudget{ObjectMeta: metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Name}})
	Eventually(expectations.Gone(ctx, workload.Client, pod)).Should(BeTrue(), "only an eviction deletes Pods in this cluster")
	for _, h := range []*lentHost{evicting, detaching} {
		Eventually(expectations.Gone(ctx, env.Client, machineNamed(h.Name))).Should(BeTrue(), h.Name)
	}
}

var _ = It("An upgrade and a rollback during the manager's own drain remove no Machine early, and leave no cordon behind", func() {
	start(environment.Options{})
	must(infrastructure.NewCluster(ctx, env.Client, infrastructure.ClusterOptions{
		Namespace: environment.Namespace, Name: importedCluster, Kubeconfig: must(env.Management.Kubeconfig(workload.Config())), WithoutControlPlane: true,
	}))
	changeVersionDuringDrains("upgrade-", earlier, later)
	changeVersionDuringDrains("rollback-", later, earlier)
})
