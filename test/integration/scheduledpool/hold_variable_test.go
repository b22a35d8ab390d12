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
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	bootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
)

var _ = It("The holdUntilTainted variable removes the pending taint in one write, with or without nodeTaints", func() {
	class, err := env.AddClass(ctx, "hold-variable", environment.WithInlineVariables, withHoldVariable)
	Expect(err).NotTo(HaveOccurred())
	// A JSON patch cannot add a field to a template that has no spec.
	template := &bootstrapv1.HostConfigTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: class.Namespace, Name: class.Name}}
	expectations.Edit(ctx, env.Client, template, func(t *bootstrapv1.HostConfigTemplate) {
		t.Spec.Template.Spec.NodeLabels = map[string]string{"class": class.Name}
	})
	cluster, err := env.RegisterTopology(ctx, class.Name, class.Name, workload.Config(),
		expectations.Variable(variables.HoldUntilTainted, "true"),
		environment.Workers("untainted", 1), environment.Workers("batch", 1), override("batch", "batch:NoSchedule"))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { expectations.Delete(ctx, env.Client, cluster) })

	for pool, want := range map[string][]string{"untainted": {}, "batch": {"batch:NoSchedule"}} {
		Eventually(func(g Gomega) {
			machines := expectations.Machines(ctx, env.Client, cluster, pool)(g)
			g.Expect(machines).To(HaveLen(1))
			g.Expect(environment.Condition(&machines[0], v1alpha1.NodeTaintedCondition)).To(Equal("True/Applied"))
			node := machines[0].Status.NodeRef.Name
			g.Expect(expectations.NodeTaints(ctx, workload.Client, node)(g)).To(ConsistOf(want))
			g.Expect(expectations.Writes(workload.ControlPlane, expectations.ByManagerExceptForNewNodes, "nodes", client.ObjectKey{Name: node})).To(HaveLen(1))
		}).Should(Succeed(), pool)
	}
})

// withHoldVariable adds the host provider's equivalent of the variable and patch in the shipped ClusterClasses.
func withHoldVariable(class *clusterv1.ClusterClass) {
	class.Spec.Variables = append(class.Spec.Variables, clusterv1.ClusterClassVariable{
		Name: variables.HoldUntilTainted, Required: new(false),
		Schema: clusterv1.VariableSchema{OpenAPIV3Schema: clusterv1.JSONSchemaProps{Type: "boolean"}},
	})
	class.Spec.Patches = []clusterv1.ClusterClassPatch{{
		Name: variables.HoldUntilTainted, EnabledIf: "{{ if .holdUntilTainted }}true{{ end }}",
		Definitions: []clusterv1.PatchDefinition{{
			Selector: clusterv1.PatchSelector{
				APIVersion: bootstrapv1.GroupVersion.String(), Kind: "HostConfigTemplate",
				MatchResources: clusterv1.PatchSelectorMatch{
					MachineDeploymentClass: &clusterv1.PatchSelectorMatchMachineDeploymentClass{Names: []string{environment.WorkerClass}},
				},
			},
			JSONPatches: []clusterv1.JSONPatch{{
				Op: "add", Path: "/spec/template/spec/nodeTaints",
				Value: &apiextensionsv1.JSON{Raw: []byte(`[{"key":"` + v1alpha1.PendingTaint + `","effect":"NoSchedule"}]`)},
			}},
		}},
	}}
}
