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
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	bootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
)

// patchImageLabel gives a class one patch, which labels the Nodes of its pools with the name of an image.
func patchImageLabel(image string) func(*clusterv1.ClusterClass) {
	return func(class *clusterv1.ClusterClass) {
		class.Spec.Patches = []clusterv1.ClusterClassPatch{{Name: "image", Definitions: []clusterv1.PatchDefinition{{
			Selector: clusterv1.PatchSelector{
				APIVersion:     bootstrapv1.GroupVersion.String(),
				Kind:           "HostConfigTemplate",
				MatchResources: clusterv1.PatchSelectorMatch{MachineDeploymentClass: &clusterv1.PatchSelectorMatchMachineDeploymentClass{Names: []string{environment.WorkerClass}}},
			},
			JSONPatches: []clusterv1.JSONPatch{{Op: "add", Path: "/spec/template/spec/nodeLabels/image", Value: &apiextensionsv1.JSON{Raw: []byte(`"` + image + `"`)}}},
		}}}}
	}
}

var _ = It("A ScheduledMachine follows an empty pool through a change of the class, an upgrade and a move", func() {
	const name, poolName = "night", "gpu"
	options := environment.Options{ControllerManager: true, CoreFeatureGates: map[string]bool{"ClusterTopology": true}}
	_, target := expectations.Start(options)
	start(options)
	publish()
	run("cp -r bin/repository/addon-5spot .config/cluster-api/repository/")
	initialize(later)
	restartManager()
	class := must(env.AddClass(ctx, "patched", patchImageLabel("old")))
	labelled := func(p *clusterv1.MachineDeploymentTopology) {
		p.Metadata.Labels = map[string]string{poolLabel: poolName}
	}
	cluster := must(env.RegisterTopology(ctx, "from-class", class.Name, workload.Config(), environment.Workers(poolName, 0, labelled)))
	sm := create(env.Client, &v1alpha1.ScheduledMachine{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: name},
		Spec: v1alpha1.ScheduledMachineSpec{
			ClusterName: cluster.Name, TemplatesFrom: &v1alpha1.PoolReference{MachineDeployment: poolName, LabelsAndTaints: true}, // Labels need no feature gate.
			Schedule: environment.AlwaysOpen(), GracefulShutdownTimeout: "0s",
		},
	})
	// These functions read env on each call, because moveTo replaces it.
	machine := func(g Gomega) *clusterv1.Machine { return expectations.Get(ctx, env.Client, machineNamed(name))(g) }
	pool := func(g Gomega) *clusterv1.MachineDeployment {
		return expectations.MachineDeployment(ctx, env.Client, cluster, poolName)(g)
	}
	expectMachine := func(version, image string) {
		GinkgoHelper()
		Eventually(condition(sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
		Eventually(condition(sm, v1alpha1.ObjectsValidCondition)).Should(Equal("True/" + v1alpha1.ObjectsAcceptedReason))
		Expect(machine(Default).Spec.Version).To(Equal(version))
		Expect(nodes()).To(ConsistOf(HaveField("Labels", And(HaveKeyWithValue("image", image), HaveKeyWithValue(poolLabel, poolName)))))
	}
	expectPoolUntouched := func() {
		GinkgoHelper()
		Expect(pool(Default).Status.Replicas).To(HaveValue(BeZero()))
		Expect(metav1.GetControllerOf(machine(Default)).Kind).To(Equal("ScheduledMachine"))
		for _, resource := range []string{"machinedeployments", "hostconfigtemplates", "hostmachinetemplates"} {
			Expect(expectations.Writes(env.Management, expectations.ByManager, resource, client.ObjectKey{Namespace: sm.Namespace})).To(BeEmpty(), resource)
		}
	}
	expectMachine("v1.36.3", "old")
	first := machine(Default)
	oldTemplate := &bootstrapv1.HostConfigTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: pool(Default).Spec.Template.Spec.Bootstrap.ConfigRef.Name}}

	By("changing the class and the version, so that Cluster API rotates the templates")
	expectations.Edit(ctx, env.Client, class, patchImageLabel("new"))
	expectations.EditTopology(ctx, env.Client, cluster, func(t *clusterv1.Topology) { t.Version = "v1.37.0" })
	Eventually(expectations.Gone(ctx, env.Client, oldTemplate)).Should(BeTrue())
	Eventually(expectations.Message(ctx, env.Client, sm, v1alpha1.MachineUpToDateCondition)).Should(And(
		ContainSubstring("the version of MachineDeployment "+pool(Default).Name), ContainSubstring("the bootstrap template of MachineDeployment")))
	expectMachine("v1.36.3", "old")
	Expect(machine(Default).UID).To(Equal(first.UID))
	expectPoolUntouched()

	By("moving the Cluster")
	node := nodes()[0]
	moveTo(target)
	expectMachine("v1.36.3", "old")
	Expect(nodes()[0].UID).To(Equal(node.UID))
	Expect(machineCreationsAndDeletions()).To(HaveLen(1), "clusterctl creates the Machine")

	By("ending the window, and opening the next")
	run("kubectl 5spot stop " + name + " --for 1h --wait")
	run("kubectl 5spot resume " + name)
	Eventually(machine).Should(HaveField("Status.NodeRef.Name", name))
	expectMachine("v1.37.0", "new")
	Eventually(condition(sm, v1alpha1.MachineUpToDateCondition)).Should(Equal("True/" + v1alpha1.MachineUpToDateReason))
	Expect(sm.Generation).To(BeEquivalentTo(1))
	expectPoolUntouched()
})
