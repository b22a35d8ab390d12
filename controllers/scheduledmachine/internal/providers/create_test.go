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

package providers

import (
	"context"
	"net/http"
	"testing"

	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestCreateOmitsRejectedEmptySpec(t *testing.T) {
	spec := field.NewPath("spec")
	for name, row := range map[string]struct {
		rejection *field.Error // rejection is the API server's error for an object that has a spec.
		created   bool
	}{
		"the kind rejects an empty spec": {field.Invalid(spec, map[string]any{}, "spec in body should have at least 1 properties"), true},
		"the kind requires a field":      {field.Required(spec.Child("backend"), ""), false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			obj, err := fromEmbedded(&v1alpha1.EmbeddedObject{APIVersion: "example.com/v1", Kind: "Config", Spec: runtime.RawExtension{Raw: []byte(`{}`)}})
			g.Expect(err).NotTo(HaveOccurred())
			obj.SetName("worker")
			c := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
				Create: func(_ context.Context, _ client.WithWatch, o client.Object, _ ...client.CreateOption) error {
					if _, has := o.(*unstructured.Unstructured).Object["spec"]; has {
						return apierrors.NewInvalid(o.GetObjectKind().GroupVersionKind().GroupKind(), o.GetName(), field.ErrorList{row.rejection})
					}
					return nil
				},
			}).Build()
			err = (Client{Client: c}).Create(t.Context(), obj)
			g.Expect(err == nil).To(Equal(row.created), "%v", err)
		})
	}
}

func TestCreateSuggestsServedVersion(t *testing.T) {
	g, kind := NewWithT(t), schema.GroupKind{Group: "infrastructure.cluster.x-k8s.io", Kind: "HostMachine"}
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{{Group: kind.Group, Version: "v1beta2"}})
	mapper.Add(kind.WithVersion("v1beta2"), meta.RESTScopeNamespace)
	mapping := interceptor.Funcs{Create: func(_ context.Context, _ client.WithWatch, o client.Object, _ ...client.CreateOption) error {
		_, err := mapper.RESTMapping(kind, o.GetObjectKind().GroupVersionKind().Version)
		return err
	}}
	r := Client{Client: fake.NewClientBuilder().WithRESTMapper(mapper).WithInterceptorFuncs(mapping).Build()}
	obj := &unstructured.Unstructured{}
	obj.SetGroupVersionKind(kind.WithVersion("v1beta2"))
	g.Expect(r.Create(t.Context(), obj)).To(Succeed())
	obj.SetGroupVersionKind(kind.WithVersion("v1"))
	g.Expect(r.Create(t.Context(), obj)).To(MatchError(
		`no matches for kind "HostMachine" in version "infrastructure.cluster.x-k8s.io/v1": use apiVersion infrastructure.cluster.x-k8s.io/v1beta2 and update the fields to match`))
}

func TestCreateSuggestsServedVersionAfterAnUpgradeHasRemovedTheCachedOne(t *testing.T) {
	g := NewWithT(t)
	kind := schema.GroupKind{Group: "bootstrap.cluster.x-k8s.io", Kind: "KubeadmConfig"}
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{{Group: kind.Group, Version: "v1beta1"}})
	mapper.Add(kind.WithVersion("v1beta1"), meta.RESTScopeNamespace)

	scheme := runtime.NewScheme()
	g.Expect(apiextensionsv1.AddToScheme(scheme)).To(Succeed())
	crd := &apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{
		Name: "kubeadmconfigs." + kind.Group, Labels: map[string]string{"cluster.x-k8s.io/v1beta2": "v1beta2"},
	}}
	notFound := apierrors.NewGenericServerResponse(http.StatusNotFound, "post", schema.GroupResource{Group: kind.Group, Resource: "kubeadmconfigs"}, "", "", 0, true)
	fails := interceptor.Funcs{Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error { return notFound }}
	r := Client{Client: fake.NewClientBuilder().WithScheme(scheme).WithRESTMapper(mapper).WithObjects(crd).WithInterceptorFuncs(fails).Build()}

	obj := &unstructured.Unstructured{}
	obj.SetGroupVersionKind(kind.WithVersion("v1beta1"))
	g.Expect(r.Create(t.Context(), obj)).To(MatchError(notFound.Error() + ": use apiVersion bootstrap.cluster.x-k8s.io/v1beta2 and update the fields to match"))

	obj.SetGroupVersionKind(kind.WithVersion("v1beta2"))
	g.Expect(r.Create(t.Context(), obj)).To(MatchError(notFound.Error()), "the version is not the cause")
}

func TestBuildHoldsEachSupportedKindButChangesOnlyTheHashOfKubeadm(t *testing.T) {
	for kind, hashSuffix := range map[string]string{"KubeadmConfig": "-hold", "K0sWorkerConfig": "", "RKE2Config": "", "KThreesConfig": ""} {
		t.Run(kind, func(t *testing.T) {
			g := NewWithT(t)
			build := func(hold bool, taints ...v1alpha1.NodeTaint) *unstructured.Unstructured {
				sm := &v1alpha1.ScheduledMachine{}
				sm.Spec.BootstrapSpec = &v1alpha1.EmbeddedObject{APIVersion: "bootstrap.cluster.x-k8s.io/v1beta2", Kind: kind}
				sm.Spec.HoldUntilTainted = hold
				sm.Spec.NodeTaints = taints
				obj, _, err := Client{}.Build(t.Context(), sm, Sources(sm.Spec).Bootstrap)
				g.Expect(err).NotTo(HaveOccurred())
				return obj
			}
			held := build(true)
			plain := build(false)
			onlyTainted := build(false, v1alpha1.NodeTaint{Key: "workload", Effect: "NoSchedule"})

			g.Expect(held.MarshalJSON()).To(ContainSubstring(v1alpha1.PendingTaint))
			g.Expect(plain.Object).NotTo(HaveKey("spec"))
			g.Expect(onlyTainted.Object).NotTo(HaveKey("spec"))
			g.Expect(HashOf(held).String()).To(Equal(HashOf(plain).String() + hashSuffix))
		})
	}
}
