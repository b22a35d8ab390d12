//go:build e2e && periodic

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

package providers_test

import (
	"cmp"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/assertions"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const clusterName, poolName = "shop", "workers"

func inMemory(sm *v1alpha1.ScheduledMachine) {
	sm.Spec.Version = ""
	sm.Spec.BootstrapSpec = environment.Embedded("bootstrap.cluster.x-k8s.io/v1beta2", "KubeadmConfig", `{}`)
	sm.Spec.InfrastructureSpec = environment.Embedded("infrastructure.cluster.x-k8s.io/v1beta2", "DevMachine", `{"backend": {"inMemory": {}}}`)
}

// machines describes all Machines by their owner and version, such as "workers v1.34.0".
func machines(g Gomega) (all []string) {
	list := &clusterv1.MachineList{}
	g.Expect(env.Client.List(ctx, list, client.InNamespace(environment.Namespace))).To(Succeed())
	for _, m := range list.Items {
		owner := cmp.Or(m.Labels[clusterv1.ClusterTopologyMachineDeploymentNameLabel], m.Name)
		if util.IsControlPlaneMachine(&m) {
			owner = "control-plane"
		}
		if !conditions.IsTrue(&m, clusterv1.MachineReadyCondition) {
			owner = "unready " + owner
		}
		all = append(all, owner+" "+m.Spec.Version)
	}
	return all
}

func condition[T expectations.Conditioned](o T, conditionType string) func(Gomega) string {
	return expectations.Condition(ctx, env.Client, o, conditionType)
}

var _ = Describe("A Cluster with a KubeadmControlPlane", Ordered, func() {
	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: clusterName}}
	warns := environment.ScheduledMachine(clusterName, "warns", inMemory, func(sm *v1alpha1.ScheduledMachine) { sm.Spec.VersionSkewPolicy = v1alpha1.VersionSkewPolicyWarn })
	waits := environment.ScheduledMachine(clusterName, "waits", inMemory)
	sp := environment.ScheduledPool(clusterName, poolName, func(sp *v1alpha1.ScheduledPool) { sp.Spec.Inside.Replicas = new(int32(1)) })
	stopAll := func() {
		GinkgoHelper()
		for _, o := range []client.Object{warns, waits, sp} {
			Expect(env.Client.Create(ctx, environment.Override(o, v1alpha1.OverrideStopped, time.Now().Add(time.Hour)))).To(Succeed())
		}
		Eventually(machines).Should(ConsistOf(HavePrefix("control-plane ")))
	}
	resumeAll := func() { run("kubectl delete scheduleoverrides --all") }
	upgrade := func(version string) {
		expectations.EditTopology(ctx, env.Client, cluster, func(t *clusterv1.Topology) { t.Version = version })
	}
	expectReady := func(version, ofWarns string) {
		GinkgoHelper()
		Eventually(machines).Should(ConsistOf("control-plane "+version, "workers "+version, "waits "+version, "warns "+ofWarns))
		Eventually(condition(warns, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Eventually(condition(waits, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Eventually(condition(sp, v1alpha1.ReadyCondition)).Should(Equal("True/" + v1alpha1.PoolAtSizeReason))
	}

	It("gives its version to the schedules that are applied with it", func() {
		topology := &cluster.Spec.Topology
		topology.ClassRef.Name, topology.Version, topology.ControlPlane.Replicas = "in-memory", "v1.34.0", new(int32(1))
		topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: poolName, Class: "default-worker"}}
		for _, o := range []client.Object{cluster, warns, waits, sp} {
			Expect(env.Client.Create(ctx, o)).To(Succeed())
		}
		expectReady("v1.34.0", "v1.34.0")
		assertions.WaitForSchedules(ctx, env.Management.Config(), environment.Namespace)
	})

	It("is upgraded while its schedules are off, and they return at the new version", func() {
		stopAll()
		upgrade("v1.35.0")
		Eventually(machines).Should(ConsistOf("control-plane v1.35.0"))
		Eventually(expectations.MachineDeployment(ctx, env.Client, cluster, poolName)).Should(HaveField("Spec.Template.Spec.Version", "v1.35.0"))
		// New Machines get their version from the Cluster's status, which lags behind the control plane's Machines.
		Eventually(expectations.Get(ctx, env.Client, cluster)).Should(HaveField("Status.ControlPlane.Versions", ConsistOf(HaveField("Version", "v1.35.0"))))
		resumeAll()
		expectReady("v1.35.0", "v1.35.0")
	})

	It("applies versionSkewPolicy to a start during an upgrade, which a running Machine does not block", func() {
		stopAll()
		const hook = clusterv1.PreDrainDeleteHookAnnotationPrefix + "/test" // The hook keeps the upgrade from finishing.
		run("kubectl annotate machines --all " + hook + "=held")
		upgrade("v1.36.0")
		Eventually(machines).Should(ContainElement("control-plane v1.36.0"))
		resumeAll()
		Eventually(machines).Should(ContainElement("warns v1.35.0"))
		Eventually(expectations.Get(ctx, env.Client, warns)).Should(HaveField("Status.ProviderID", Not(BeEmpty())), "without a host, the upgrade would replace it")
		Eventually(condition(waits, v1alpha1.MachineReadyCondition)).Should(HaveSuffix(v1alpha1.ControlPlaneNotStableReason))
		Eventually(condition(sp, v1alpha1.ReadyCondition)).Should(Equal("False/" + sizing.ScalingBlockedReason))

		run("kubectl annotate machines --all " + hook + "-")
		expectReady("v1.36.0", "v1.35.0")
		Eventually(condition(warns, v1alpha1.MachineUpToDateCondition)).Should(HavePrefix("False/"))
	})

	It("rotates a generated template, about which a ScheduledMachine has warned", func() {
		ref := expectations.MachineDeployment(ctx, env.Client, cluster, poolName)(Default).Spec.Template.Spec.InfrastructureRef
		sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine(clusterName, "borrows", inMemory), func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.Schedule, sm.Spec.InfrastructureSpec = environment.NeverOpen(), nil
			sm.Spec.InfrastructureRef = &v1alpha1.TemplateReference{APIGroup: ref.APIGroup, Kind: ref.Kind, Name: ref.Name}
		})
		Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.ObjectsValidCondition)).Should(ContainSubstring(ref.Name))

		run(`kubectl get devmachinetemplate in-memory-default-worker-machinetemplate -o json |
			jq '.metadata = {name: "rotated"} | .spec.template.spec.backend.inMemory.vm.provisioning.startupDuration = "2s"' | kubectl create -f -
			kubectl patch clusterclass in-memory --type=json -p '[{"op": "replace", "path": "/spec/workers/machineDeployments/0/infrastructure/templateRef/name", "value": "rotated"}]'`)
		template := &metav1.PartialObjectMetadata{
			TypeMeta:   metav1.TypeMeta{APIVersion: ref.APIGroup + "/v1beta2", Kind: ref.Kind},
			ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: ref.Name},
		}
		Eventually(expectations.Gone(ctx, env.Client, template)).Should(BeTrue())
		expectations.Create(ctx, env.Client, environment.Override(sm, v1alpha1.OverrideStarted, time.Now().Add(time.Hour)))
		Eventually(condition(sm, v1alpha1.ObjectsValidCondition)).Should(Equal("False/" + v1alpha1.TemplateNotFoundReason))
	})

	It("is deleted with its Machines and ScheduledMachines", func() {
		expectations.Delete(ctx, env.Client, cluster)
		Expect(machines(Default)).To(BeEmpty())
		Eventually(expectations.Gone(ctx, env.Client, warns)).Should(BeTrue())
		Eventually(expectations.Gone(ctx, env.Client, waits)).Should(BeTrue())
	})
})
