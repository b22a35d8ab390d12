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

// Package move_test tests `clusterctl move` between two management clusters. test/e2e/clusterctl covers moves with
// real nodes and from the last release.
package move_test

//tier:periodic

import (
	"context"
	"os/exec"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/harness/controlplane"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/infrastructure/api/infrastructure/v1beta2"
)

func TestMove(t *testing.T) { expectations.Run(t, "clusterctl move") }

var _ = It("moves ScheduledMachines with their referenced and created objects, without creating or deleting a Machine", expectations.Periodic, func() {
	ctx, source := start(true)
	workload, err := source.AddWorkload(ctx, "moved", controlplane.Options{})
	Expect(err).NotTo(HaveOccurred())
	running := expectations.Create(ctx, source.Client, environment.ScheduledMachine("moved", "running", func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.StartEarly = v1alpha1.StartEarlyAuto
	}))
	shared := expectations.Create(ctx, source.Client, &v1alpha1.SharedSchedule{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "never"}, Spec: environment.NeverOpen(),
	})
	closed := expectations.Create(ctx, source.Client, environment.ScheduledMachine("moved", "closed", func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: shared.Name}}
	}))
	Eventually(ready(ctx, source, running)).Should(Equal("True/Ready"))
	Expect(running.Status.LastStarts).To(HaveLen(1))
	Eventually(ready(ctx, source, closed)).Should(Equal("True/OutOfWindow"))
	expectations.Create(ctx, source.Client, environment.Override(running, v1alpha1.OverrideStarted, time.Now().Add(time.Hour)))
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "running"}}
	Expect(workload.Client.Get(ctx, client.ObjectKeyFromObject(node), node)).To(Succeed())
	uid := node.UID
	Expect(source.AddMachineTemplates(ctx, "workers", infrav1.HostMachineSpec{})).To(Succeed())
	// Without the larger of its two schedules, this pool would lose a Machine.
	awake := expectations.Create(ctx, source.Client, environment.MachineDeployment("moved", "awake", "workers", 2))
	peak := expectations.Create(ctx, source.Client, environment.ScheduledPool("moved", awake.Name))
	expectations.Create(ctx, source.Client, environment.ScheduledPool("moved", awake.Name), func(sp *v1alpha1.ScheduledPool) {
		sp.Name, sp.Spec.Inside.Replicas = "a-base", new(int32(1))
	})
	// A move gives each Machine a new UID, so its name and the UID of its Node identify it.
	hosts := func(env *environment.Environment) map[string]types.UID {
		uids := expectations.WaitForMachines(ctx, env.Client, awake, 2)
		for name := range uids {
			uids[name] = expectations.Get(ctx, workload.Client, expectations.NewNode(name))(Default).UID
		}
		return uids
	}
	hibernated := expectations.Create(ctx, source.Client, environment.MachineDeployment("moved", "hibernated", "workers", 3), func(md *clusterv1.MachineDeployment) {
		md.Annotations = expectations.AutoscalerBounds(1, 5)
	})
	expectations.WaitForMachines(ctx, source.Client, hibernated, 3)
	hibernation := expectations.Create(ctx, source.Client, environment.ScheduledPool("moved", hibernated.Name, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule, sp.Spec.Inside = closed.Spec.Schedule, nil
	}))
	Eventually(expectations.PoolSize(ctx, source.Client, hibernated)).Should(Equal("0 in 0-0"))
	expectations.WaitForMachines(ctx, source.Client, hibernated, 0)
	hostsBefore := hosts(source)

	nodeGate := expectations.Create(ctx, source.Client, environment.NodeGate(expectations.Create(ctx, workload.Client, environment.DaemonSet("cni"))))
	Eventually(expectations.Condition(ctx, source.Client, nodeGate, v1alpha1.ReadyCondition)).ShouldNot(BeEmpty())
	gatedNodeTaints := expectations.NodeTaints(ctx, workload.Client, expectations.Create(ctx, workload.Client, expectations.NewNode("gated")).Name)
	Eventually(gatedNodeTaints).Should(HaveLen(1))

	ctx, target := start(false)
	clusterctl(ctx, "move", "--kubeconfig", kubeconfig(source), "--to-kubeconfig", kubeconfig(target), "--namespace", environment.Namespace)
	for _, sm := range []*v1alpha1.ScheduledMachine{running, closed} {
		Expect(expectations.Gone(ctx, source.Client, sm)(Default)).To(BeTrue(), sm.Name)
		Expect(expectations.ChildKinds(ctx, source.Client, sm)(Default)).To(BeEmpty(), sm.Name)
	}
	Eventually(ready(ctx, target, running)).Should(Equal("True/Ready"))
	Expect(running.Status.LastStarts).To(BeEmpty(), "it did not start there")
	Eventually(ready(ctx, target, closed)).Should(Equal("True/OutOfWindow"))
	Eventually(expectations.Condition(ctx, target.Client, running, v1alpha1.ScheduleActiveCondition)).Should(Equal("True/OverriddenOn"))
	Expect(workload.Client.Get(ctx, client.ObjectKeyFromObject(node), node)).To(Succeed())
	Expect(node.UID).To(Equal(uid))
	for _, e := range []*environment.Environment{source, target} {
		Expect(expectations.Writes(e.Management, expectations.ByManager, "machines", client.ObjectKeyFromObject(running))).NotTo(
			ContainElement(HaveField("Verb", "delete")))
	}

	Eventually(expectations.Condition(ctx, target.Client, peak, v1alpha1.ScheduleActiveCondition)).Should(Equal("True/InWindow"))
	Eventually(expectations.Condition(ctx, target.Client, awake, pool.ReplicasScheduledCondition)).Should(Equal("True/InWindow"))
	Expect(awake.Generation).To(BeEquivalentTo(1), "the move did not scale it")
	Expect(hosts(target)).To(Equal(hostsBefore))

	By("waking the pool that hibernated during the move")
	Eventually(expectations.Condition(ctx, target.Client, hibernated, pool.ReplicasScheduledCondition)).Should(Equal("True/OutOfWindow"))
	Expect(hibernated.Generation).To(BeEquivalentTo(1), "the move did not scale it")
	expectations.Create(ctx, target.Client, environment.Override(hibernation, v1alpha1.OverrideStarted, time.Now().Add(time.Hour)))
	Eventually(expectations.PoolSize(ctx, target.Client, hibernated)).Should(Equal("3 in 1-5"))

	By("deleting the moved NodeGate, which removes the taint that it added before the move")
	Expect(expectations.Gone(ctx, source.Client, nodeGate)(Default)).To(BeTrue())
	Expect(gatedNodeTaints(Default)).To(HaveLen(1))
	expectations.Delete(ctx, target.Client, expectations.Get(ctx, target.Client, nodeGate)(Default))
	Expect(gatedNodeTaints(Default)).To(BeEmpty())

	// The Cluster is still what ends them.
	Expect(target.Client.Delete(ctx, &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "moved"}})).To(Succeed())
	Eventually(expectations.Gone(ctx, target.Client, running)).Should(BeTrue())
	Eventually(expectations.Gone(ctx, target.Client, closed)).Should(BeTrue())
})

// start starts a management cluster that clusterctl takes for one of its own.
func start(shared bool) (context.Context, *environment.Environment) {
	GinkgoHelper()
	ctx, env := expectations.Start(environment.Options{Shared: shared, ControllerManager: true})
	all := &apiextensionsv1.CustomResourceDefinitionList{}
	Expect(env.Client.List(ctx, all)).To(Succeed())
	for i := range all.Items {
		expectations.Edit(ctx, env.Client, &all.Items[i], func(crd *apiextensionsv1.CustomResourceDefinition) {
			metav1.SetMetaDataLabel(&crd.ObjectMeta, clusterctlv1.ClusterctlLabel, "")
		})
	}
	expectations.StartManager(env, environment.ManagerOptions{})
	return ctx, env
}

func ready(ctx context.Context, env *environment.Environment, sm *v1alpha1.ScheduledMachine) func(Gomega) string {
	return expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)
}

func kubeconfig(env *environment.Environment) string {
	GinkgoHelper()
	path, err := env.Management.WriteKubeconfig("clusterctl.kubeconfig", env.Management.Config())
	Expect(err).NotTo(HaveOccurred())
	return path
}

func clusterctl(ctx context.Context, args ...string) {
	GinkgoHelper()
	bin, err := binaries.Ensure(ctx, GinkgoWriter, binaries.Clusterctl)
	Expect(err).NotTo(HaveOccurred())
	out, err := exec.CommandContext(ctx, bin.Path(binaries.Clusterctl), args...).CombinedOutput()
	GinkgoWriter.Printf("%s", out)
	Expect(err).NotTo(HaveOccurred(), "%s", out)
}
