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

package guide_test

import (
	"fmt"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations/terminal"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

var _ = It("A pause lets Pods start on Nodes that had a notice, and taints the hosts that join meanwhile", func() {
	const gpu = "nvidia.com/gpu=true:NoSchedule"
	now := &environment.Clock{}
	expectations.StartManager(env, environment.ManagerOptions{Clock: now})
	closes := time.Now().Add(time.Hour)
	hours := environment.Window(closes.Add(-5*time.Hour), closes)

	taintsOf := func(node string) func(Gomega) []string { // expectations.NodeTaints omits the taints of shutdown notices.
		return func(g Gomega) []string {
			return environment.TaintTexts(expectations.Get(ctx, workload.Client, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: node}})(g))
		}
	}
	// addHosts creates a ScheduledMachine and a pool, and returns the names of their Machines.
	addHosts := func(name, startError string) []string {
		Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{Simulated: infrav1.SimulatedMachine{StartError: startError}})).To(Succeed())
		md := expectations.Create(ctx, env.Client, environment.MachineDeployment("workload-1", name, name, 0))
		sm := environment.ScheduledMachine("workload-1", name, environment.Taints(gpu))
		sm.Spec.Schedule = hours
		sm.Spec.ShutdownNotice = []string{"2h"}
		sm.Spec.GracefulShutdownTimeout = "10m"
		if startError != "" {
			sm.Spec.InfrastructureSpec.Spec.Raw = fmt.Appendf(nil, `{"simulated": {"startError": %q}}`, startError)
		}
		expectations.Create(ctx, env.Client, sm)
		sp := expectations.Create(ctx, env.Client, environment.ScheduledPool("workload-1", name, func(sp *v1alpha1.ScheduledPool) {
			sp.Spec.Schedule = hours
			sp.Spec.ShutdownNotice = sm.Spec.ShutdownNotice
			sp.Spec.GracefulShutdownTimeout = sm.Spec.GracefulShutdownTimeout
			sp.Spec.NodeTaints = sm.Spec.NodeTaints
			sp.Spec.Inside.Replicas = new(int32(1))
		}))
		DeferCleanup(func() { admin.Runs("kubectl delete sm,sp,md " + name) })
		machines := &clusterv1.MachineList{}
		Eventually(func() ([]clusterv1.Machine, error) {
			err := env.Client.List(ctx, machines, client.InNamespace(md.Namespace), client.MatchingLabels{clusterv1.MachineDeploymentNameLabel: name})
			return machines.Items, err
		}).Should(HaveLen(1))
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(HaveField("Status.MachineRef", Not(BeNil())))
		Eventually(expectations.Get(ctx, env.Client, sp)).Should(HaveField("Status.PoolStatuses", HaveLen(1)))
		return []string{name, machines.Items[0].Name}
	}
	notified := addHosts("notified", "")
	booting := addHosts("booting", "not yet")
	DeferCleanup(func() { admin.Runs("kubectl 5spot unpause sm,sp --all") })

	var pods []*corev1.Pod
	for _, node := range notified {
		Eventually(taintsOf(node)).Should(ConsistOf(gpu, HavePrefix(v1alpha1.NoticeTaintPrefix)))
		pod := expectations.NewPod(node, "")
		pod.Spec.NodeSelector = map[string]string{corev1.LabelHostname: node}
		pod.Spec.Tolerations = []corev1.Toleration{{Key: "nvidia.com/gpu", Operator: corev1.TolerationOpExists}}
		pod.Spec.TerminationGracePeriodSeconds = new(int64(0)) // No kubelet confirms its deletion.
		pods = append(pods, expectations.Create(ctx, workload.Client, pod))
		Eventually(expectations.Get(ctx, workload.Client, pod)).Should(HaveField("Status.Conditions", ContainElement(HaveField("Reason", corev1.PodReasonUnschedulable))))
	}

	By("pausing the pools with only the example Role")
	admin.Runs("kubectl apply -f examples/roles/scheduledpools.yaml")
	admin.Runs("kubectl create rolebinding pool-owners --role=scheduledpools --group=pool-owners")
	team := terminal.LogIn(ctx, env.Management, directory, "pool-owner", "pool-owners")
	Eventually(team.Tries).WithArguments("kubectl auth can-i patch scheduledpools").Should(Equal("yes\n"))
	team.Runs("kubectl 5spot pause sp/notified sp/booting")
	admin.Runs("kubectl 5spot pause sm/notified sm/booting")
	for _, pod := range pods {
		Eventually(expectations.Get(ctx, workload.Client, pod)).Should(HaveField("Spec.NodeName", pod.Name))
	}
	for _, name := range booting {
		expectations.Edit(ctx, env.Client, &infrav1.HostMachine{ObjectMeta: named(name)}, func(h *infrav1.HostMachine) { h.Spec.Simulated.StartError = "" })
		Eventually(taintsOf(name)).Should(ConsistOf(gpu))
	}

	By("unpausing long after the window has closed")
	now.Jump(closes.Add(2 * time.Hour))
	Expect(team.Runs("kubectl 5spot unpause sp/notified sp/booting")).To(HavePrefix("Machines that the schedules will remove: "))
	admin.Runs("kubectl 5spot unpause sm/notified sm/booting")
	for _, name := range slices.Concat(notified, booting) {
		Eventually(taintsOf(name)).Should(ContainElement(HavePrefix(v1alpha1.NoticeTaintPrefix)))
		Expect(expectations.Get(ctx, env.Client, &clusterv1.Machine{ObjectMeta: named(name)})(Default).DeletionTimestamp).To(BeNil())
	}
	Eventually(expectations.Condition(ctx, env.Client, &v1alpha1.ScheduledPool{ObjectMeta: named("booting")}, v1alpha1.ScheduleActiveCondition)).Should(HavePrefix("False/"))
	Expect(admin.Runs("kubectl get sm,sp notified booting -o jsonpath={..lastFailedWindow}")).To(BeEmpty())
})
