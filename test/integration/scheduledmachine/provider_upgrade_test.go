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

package scheduledmachine_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
)

// rackMachines returns the CRD of a fake infrastructure provider. It serves only the given version, which its contract
// label names.
func rackMachines(group, served string) *apiextensionsv1.CustomResourceDefinition {
	crd := &apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{
		Name: "rackmachines." + group, Labels: map[string]string{clusterv1.GroupVersion.Group + "/v1beta1": served},
	}}
	crd.Spec = apiextensionsv1.CustomResourceDefinitionSpec{
		Group: group, Scope: apiextensionsv1.NamespaceScoped,
		Names: apiextensionsv1.CustomResourceDefinitionNames{Plural: "rackmachines", Singular: "rackmachine", Kind: "RackMachine", ListKind: "RackMachineList"},
	}
	for _, version := range []string{"v1alpha1", "v1beta1"} {
		crd.Spec.Versions = append(crd.Spec.Versions, apiextensionsv1.CustomResourceDefinitionVersion{
			Name: version, Served: version == served, Storage: version == "v1beta1",
			Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{
				Type: "object", XPreserveUnknownFields: ptr.To(true),
			}},
		})
	}
	return crd
}

// grantManagerAccess gives the manager RBAC permissions for a provider's resource through an aggregated ClusterRole, as
// a user would.
func grantManagerAccess(resource, group string) {
	GinkgoHelper()
	expectations.Create(ctx, env.Client, &rbacv1.ClusterRole{
		ObjectMeta: metav1.ObjectMeta{Name: resource + "." + group, Labels: map[string]string{"5spot.finos.org/aggregate-to-manager": "true"}},
		Rules:      []rbacv1.PolicyRule{{APIGroups: []string{group}, Resources: []string{resource}, Verbs: []string{"get", "list", "watch", "create", "delete"}}},
	})
	rights, err := env.ManagerConfig()
	Expect(err).NotTo(HaveOccurred())
	review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{
		ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: environment.Namespace, Group: group, Resource: resource, Verb: "create"},
	}}
	Eventually(func(g Gomega) bool {
		g.Expect(expectations.Client(rights).Create(ctx, review)).To(Succeed())
		return review.Status.Allowed
	}).Should(BeTrue())
}

var _ = It("A running manager follows a provider upgrade that removes an API version", expectations.Periodic, func() {
	group := environment.Namespace + ".example.com"
	grantManagerAccess("rackmachines", group)
	rack := func(version string) change {
		return func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.InfrastructureSpec = environment.Embedded(group+"/"+version, "RackMachine", `{}`)
		}
	}
	before := create("upgrade-before", rack("v1alpha1"))

	By("installing the provider late, at first without its contract label")
	crd := rackMachines(group, "v1alpha1")
	contract := crd.Labels
	crd.Labels = nil
	// The manager does not watch CRDs, but retries within 30 seconds.
	later := func(g Gomega) string {
		now.Jump(now.Now().Add(30 * time.Second))
		return message(before, v1alpha1.MachineReadyCondition)(g)
	}
	Eventually(later).Should(And(ContainSubstring("spec.infrastructureSpec"), ContainSubstring(crd.Name), ContainSubstring("install its provider")))
	Expect(condition(before, v1alpha1.MachineReadyCondition)(Default)).To(Equal("False/CreateFailed"))
	expectations.Create(ctx, env.Client, crd)
	Eventually(later).Should(ContainSubstring(crd.Name + " has no contract label cluster.x-k8s.io/v1beta*"))
	expectations.Edit(ctx, env.Client, crd, func(crd *apiextensionsv1.CustomResourceDefinition) { crd.Labels = contract })
	Eventually(func(g Gomega) *clusterv1.Machine { later(g); return machine(before)(g) }).Should(HaveField("Spec.InfrastructureRef.Kind", "RackMachine"))

	// Wait until Cluster API has reconciled the RackMachine. If the version were removed while Cluster API starts its
	// watch, Cluster API would block for a minute.
	rackMachine := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: group + "/v1alpha1", Kind: "RackMachine"}}
	Eventually(func(g Gomega) []string {
		g.Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(before), rackMachine)).To(Succeed())
		return owners(rackMachine)
	}).Should(ContainElement("Machine/" + before.Name + "*"))

	By("upgrading the provider")
	after := rackMachines(group, "v1beta1")
	expectations.Edit(ctx, env.Client, crd, func(crd *apiextensionsv1.CustomResourceDefinition) {
		crd.Labels, crd.Spec.Versions = after.Labels, after.Spec.Versions
	})
	// The bootstrap template is missing at first, so the creation must also survive a retry in the new API version.
	template := &hostbootstrapv1.HostConfigTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "upgrade"}}
	sm := create("upgrade-after", rack("v1beta1"), func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.BootstrapSpec, sm.Spec.BootstrapRef = nil, &v1alpha1.TemplateReference{APIGroup: bootstrapGroup, Kind: "HostConfigTemplate", Name: template.Name}
	})
	Eventually(condition(sm, v1alpha1.MachineReadyCondition)).Should(Equal("False/TemplateNotFound"))
	expectations.Create(ctx, env.Client, template)
	Eventually(machine(sm)).Should(HaveField("Spec.InfrastructureRef.Kind", "RackMachine"))
	for _, sm := range []*v1alpha1.ScheduledMachine{before, sm} {
		Eventually(expectations.Get(ctx, env.Client, sm)).Should(HaveField("Status.InfrastructureRef.APIVersion", group+"/v1beta1"))
		edit(sm, killed(true))
		expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseTerminated)
		// Cluster API keeps watching the removed version, so it gets no more events for RackMachines. Edit the Machine to
		// trigger its reconcile.
		Eventually(func(g Gomega) []string {
			err := environment.Edit(ctx, env.Client, &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: sm.Name}},
				func(m *clusterv1.Machine) {
					metav1.SetMetaDataAnnotation(&m.ObjectMeta, "example.com/looked", time.Now().String())
				})
			g.Expect(client.IgnoreNotFound(err)).To(Succeed())
			return existingKinds(sm)(g)
		}).Should(BeEmpty())
	}
})
