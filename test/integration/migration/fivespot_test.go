//go:build periodic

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

package migration_test

import (
	"strings"
	"text/template"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
)

// schemalessCRD returns a CRD that stores any fields.
func schemalessCRD(group, version, kind string) *apiextensionsv1.CustomResourceDefinition {
	plural := strings.ToLower(kind) + "s"
	return &apiextensionsv1.CustomResourceDefinition{
		ObjectMeta: metav1.ObjectMeta{Name: plural + "." + group},
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: group, Scope: apiextensionsv1.NamespaceScoped, Names: apiextensionsv1.CustomResourceDefinitionNames{Kind: kind, Plural: plural},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
				Name: version, Served: true, Storage: true,
				Schema:       &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: new(true)}},
				Subresources: &apiextensionsv1.CustomResourceSubresources{Status: &apiextensionsv1.CustomResourceSubresourceStatus{}},
			}},
		},
	}
}

func applyTemplate(name, version string) {
	GinkgoHelper()
	var manifests strings.Builder
	Expect(template.Must(template.ParseFiles("testdata/5-spot.yaml.tmpl")).ExecuteTemplate(&manifests, name, version)).To(Succeed())
	shell("kubectl apply -f - <<'END'" + manifests.String() + "END")
}

// installFiveSpot replaces this provider's API with the given version of FINOS 5-Spot's.
func installFiveSpot(version string) {
	GinkgoHelper()
	for _, policy := range config.AdmissionPolicy() {
		Expect(client.IgnoreNotFound(env.Client.Delete(ctx, policy))).To(Succeed())
	}
	crd := schemalessCRD(v1alpha1.GroupVersion.Group, version, "ScheduledMachine")
	expectations.DeleteCRD(ctx, env.Client, crd.DeepCopy())
	Expect(crds.Install(ctx, env.Management.Config(), crd)).To(Succeed())
	if version == "v1beta1" {
		for _, kind := range []string{"TimeBasedSpotSchedule", "CapitalMarketsSchedule"} {
			Expect(crds.Install(ctx, env.Management.Config(), schemalessCRD("spotschedules.5spot.finos.org", "v1alpha1", kind))).To(Succeed())
		}
		applyTemplate("schedules", version)
	}
	applyTemplate("installation", version)
}

// runFiveSpotMachine creates a ScheduledMachine, and writes what FINOS 5-Spot's controller would write in its window.
func runFiveSpotMachine(version string) *clusterv1.Machine {
	GinkgoHelper()
	applyTemplate("scheduledmachine", version)
	applyTemplate("machine", version)
	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "desk-" + version}}
	patch := "kubectl patch scheduledmachine " + machine.Name + " --type=merge "
	DeferCleanup(func() {
		expectations.Delete(ctx, env.Client, machine)
		shell(patch + `-p '{"metadata":{"finalizers":null}}'`)
	})
	uid := shell(patch + `--subresource=status -p '{"status":{"phase":"Active","ready":true,"message":"Running"}}' -o jsonpath={.metadata.uid}`)
	Eventually(expectations.Get(ctx, env.Client, machine)).Should(HaveField("Status.Phase", "Running"))
	expectations.Edit(ctx, env.Client, machine, func(m *clusterv1.Machine) {
		m.OwnerReferences = append(m.OwnerReferences, metav1.OwnerReference{
			APIVersion: "5spot.finos.org/" + version, Kind: "ScheduledMachine", Name: m.Name, UID: types.UID(uid), Controller: new(true), BlockOwnerDeletion: new(true),
		})
	})
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: machine.Status.NodeRef.Name}}
	expectations.Edit(ctx, client.WithFieldOwner(workload.Client, "5spot-controller-node-taints"), node, func(n *corev1.Node) {
		n.Spec.Taints = []corev1.Taint{environment.ParseTaint("workload=batch:NoSchedule"), environment.ParseTaint("dedicated=ml:NoExecute")}
		metav1.SetMetaDataAnnotation(&n.ObjectMeta, v1alpha1.AppliedTaintsAnnotation, `[{"key":"workload","effect":"NoSchedule"},{"key":"dedicated","effect":"NoExecute"}]`)
	})
	return machine
}
