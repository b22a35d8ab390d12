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

package observe

import (
	"context"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// The Talos provider would reuse a leftover Secret for the next Machine, and Metal3 a leftover claim.
func TestFindLeftoverNamesObjectsOfThePreviousMachine(t *testing.T) {
	const infrastructure = "infrastructure.cluster.x-k8s.io"
	named := metav1.ObjectMeta{Namespace: "team", Name: "worker"}
	claim := schema.GroupVersionKind{Group: infrastructure, Version: "v1beta1", Kind: "Metal3DataClaim"}
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{claim.GroupVersion()})
	mapper.Add(claim, meta.RESTScopeNamespace)
	mapper.Add(schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"}, meta.RESTScopeRoot)
	claimed := &unstructured.Unstructured{}
	claimed.SetGroupVersionKind(claim)
	claimed.SetNamespace(named.Namespace)
	claimed.SetName(named.Name)
	secret := &corev1.Secret{ObjectMeta: named}
	secret.OwnerReferences = []metav1.OwnerReference{{APIVersion: "bootstrap.cluster.x-k8s.io/v1beta2", Kind: "KubeadmConfig", Name: "worker", UID: "gone"}}
	restored := &corev1.Secret{ObjectMeta: named, Type: "cluster.x-k8s.io/secret", Data: map[string][]byte{"value": nil}}
	restored.Labels = map[string]string{"cluster.x-k8s.io/cluster-name": "workload"}

	metal3 := func(o *state.Snapshot) {
		o.ScheduledMachine.Spec.InfrastructureRef = &v1alpha1.TemplateReference{APIGroup: infrastructure, Kind: "Metal3MachineTemplate", Name: "t"}
	}
	for _, row := range []struct {
		what string
		o    state.Snapshot
		left client.Object
		says string
	}{
		{"no leftover", NewSnapshot(schedule.On), nil, ""},
		{"its Secret", NewSnapshot(schedule.On), secret, "Secret worker"},
		{"the Secret of the present object", NewSnapshot(schedule.On, WithChildren, func(o *state.Snapshot) { o.Children.Bootstrap.SetUID("gone") }), secret, ""},
		{"a restored Secret without owners", NewSnapshot(schedule.On), restored, ""},
		{"its claim", NewSnapshot(schedule.On, metal3), claimed, "Metal3DataClaim worker"},
		{"the claim of the present object", NewSnapshot(schedule.On, metal3, WithChildren), claimed, ""},
		{"a claim of another provider", NewSnapshot(schedule.On), claimed, ""},
	} {
		t.Run(row.what, func(t *testing.T) {
			g := NewWithT(t)
			build := fake.NewClientBuilder().WithScheme(NewScheme()).WithRESTMapper(mapper)
			if row.left != nil {
				build = build.WithObjects(row.left)
			}
			c := build.Build()
			left, err := newObserver(c, c).findLeftover(t.Context(), row.o)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(left).To(Equal(row.says))
		})
	}
	t.Run("a claim that the manager may not read", func(t *testing.T) {
		c := fake.NewClientBuilder().WithScheme(NewScheme()).WithRESTMapper(mapper).WithObjects(claimed).WithInterceptorFuncs(interceptor.Funcs{
			Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
				if o.GetObjectKind().GroupVersionKind() == claim {
					return apierrors.NewForbidden(schema.GroupResource{}, key.Name, nil)
				}
				return c.Get(ctx, key, o, options...)
			},
		}).Build()
		NewWithT(t).Expect(newObserver(c, c).findLeftover(t.Context(), NewSnapshot(schedule.On, metal3))).Error().To(Satisfy(apierrors.IsForbidden))
	})
}

// The manager has no permission to read a kind such as AWSCluster, and that error would block the deletion of the
// ScheduledMachine.
func TestChildKindsOmitsTheKindOfACluster(t *testing.T) {
	s := NewSnapshot(schedule.Gone, func(o *state.Snapshot) { o.ScheduledMachine.Spec.InfrastructureRef.Kind = "AWSClusterTemplate" })
	NewWithT(t).Expect(childKinds(s)).To(ConsistOf(HaveField("Kind", "KubeadmConfig")))
}
