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

package admission

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

const manager = "system:serviceaccount:caap5spot-system:caap5spot-manager"

// components holds the objects of the components manifest.
var components []*unstructured.Unstructured

// apply applies an object server-side, and returns the response.
func apply(ctx context.Context, object *unstructured.Unstructured) *unstructured.Unstructured {
	GinkgoHelper()
	applied := object.DeepCopy()
	Expect(admin.Apply(ctx, client.ApplyConfigurationFromUnstructured(applied), client.FieldOwner("test"), client.ForceOwnership)).To(Succeed(), object.GetName())
	return applied
}

// mayManager reports whether RBAC allows the manager an action.
func mayManager(ctx context.Context, verb, group, resource string) bool {
	GinkgoHelper()
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User:               manager,
		ResourceAttributes: &authorizationv1.ResourceAttributes{Verb: verb, Group: group, Resource: resource, Namespace: "default"},
	}}
	Expect(admin.Create(ctx, review)).To(Succeed())
	return review.Status.Allowed
}

var _ = Describe("The components", func() {
	It("do not change when applied again", func(ctx context.Context) {
		for _, object := range components {
			first := apply(ctx, object)
			// Compare generations, because controllers change the resourceVersion of some objects.
			Expect(apply(ctx, object).GetGeneration()).To(Equal(first.GetGeneration()), object.GetName())
		}
	})

	It("create the manager Pod under restricted Pod Security and a ResourceQuota", func(ctx context.Context) {
		expectations.Quota(ctx, admin, config.Namespace, "ample", expectations.LargeQuotaLimits())
		here := client.InNamespace(config.Namespace)
		Expect(admin.DeleteAllOf(ctx, &corev1.Pod{}, here, client.GracePeriodSeconds(0))).To(Succeed())
		Eventually(func(g Gomega) []corev1.Pod {
			pods := &corev1.PodList{}
			g.Expect(admin.List(ctx, pods, here)).To(Succeed())
			return pods.Items
		}).Should(ConsistOf(HaveField("Spec.ServiceAccountName", config.NamePrefix+"manager")))
	})

	It("grant the manager the permissions that it needs", func(ctx context.Context) {
		for _, verb := range []string{"get", "list", "watch", "create", "delete"} {
			Eventually(mayManager).WithContext(ctx).WithArguments(verb, "infrastructure.cluster.x-k8s.io", "dockermachines").Should(BeTrue(), verb)
			Eventually(mayManager).WithContext(ctx).WithArguments(verb, "bootstrap.cluster.x-k8s.io", "kubeadmconfigs").Should(BeTrue(), verb)
			Eventually(mayManager).WithContext(ctx).WithArguments(verb, "cluster.x-k8s.io", "machines").Should(BeTrue(), verb)
		}
		// OwnerReferencesPermissionEnforcement requires the delete permission to add an owner reference.
		for _, verb := range []string{"get", "patch", "delete"} {
			Eventually(mayManager).WithContext(ctx).WithArguments(verb, "5spot.finos.org", "scheduledmachines").Should(BeTrue(), verb)
			Eventually(mayManager).WithContext(ctx).WithArguments(verb, "infrastructure.cluster.x-k8s.io", "dockermachinetemplates").Should(BeTrue(), verb)
			Eventually(mayManager).WithContext(ctx).WithArguments(verb, "bootstrap.cluster.x-k8s.io", "kubeadmconfigtemplates").Should(BeTrue(), verb)
		}
		Eventually(mayManager).WithContext(ctx).WithArguments("watch", "5spot.finos.org", "scheduledmachines").Should(BeTrue())
		Eventually(mayManager).WithContext(ctx).WithArguments("patch", "5spot.finos.org", "scheduledmachines/status").Should(BeTrue())
		Eventually(mayManager).WithContext(ctx).WithArguments("watch", "cluster.x-k8s.io", "clusters").Should(BeTrue())
		Eventually(mayManager).WithContext(ctx).WithArguments("watch", "", "secrets").Should(BeTrue())
	})

	It("grant the manager no other permissions", func(ctx context.Context) {
		Expect(mayManager(ctx, "create", "", "secrets")).To(BeFalse())
		Expect(mayManager(ctx, "delete", "cluster.x-k8s.io", "clusters")).To(BeFalse())
		Expect(mayManager(ctx, "create", "rbac.authorization.k8s.io", "roles")).To(BeFalse())
		Expect(mayManager(ctx, "create", "apps", "deployments")).To(BeFalse())
		By("checking an unrelated kind in a provider's API group")
		Expect(mayManager(ctx, "create", "infrastructure.cluster.x-k8s.io", "dockerclusters")).To(BeFalse())
	})

	It("aggregate the providers' roles into the manager's role, but not Cluster API's own role", func(ctx context.Context) {
		role := func(name, provider string, rule rbacv1.PolicyRule) *rbacv1.ClusterRole {
			return &rbacv1.ClusterRole{
				ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{
					"cluster.x-k8s.io/aggregate-to-manager": "true",
					"cluster.x-k8s.io/provider":             provider,
				}},
				Rules: []rbacv1.PolicyRule{rule},
			}
		}
		Expect(admin.Create(ctx, role("capi-manager-role", "cluster-api", may("create", "", "secrets")))).To(Succeed())
		Expect(admin.Create(ctx, role("provider-role", "infrastructure-example", may("create", "example.com", "machines")))).To(Succeed())
		labelled := role("labelled-role", "", may("create", "example.org", "machines"))
		labelled.Labels = map[string]string{"5spot.finos.org/aggregate-to-manager": "true"}
		Expect(admin.Create(ctx, labelled)).To(Succeed())

		Eventually(mayManager).WithContext(ctx).WithArguments("create", "example.com", "machines").Should(BeTrue())
		Eventually(mayManager).WithContext(ctx).WithArguments("create", "example.org", "machines").Should(BeTrue())
		Expect(mayManager(ctx, "create", "", "secrets")).To(BeFalse())
	})
})
