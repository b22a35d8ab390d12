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
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/desired"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// A provider sets the provider ID on its own object long before the Machine shows it.
func TestNoChangeReplacesAMachineWhoseInfrastructureObjectHasAHost(t *testing.T) {
	for name, change := range map[string]func(o *state.Snapshot, template *unstructured.Unstructured){
		"an edit of the template": func(_ *state.Snapshot, template *unstructured.Unstructured) {
			template.Object["spec"] = map[string]any{"template": map[string]any{"spec": map[string]any{"image": "corrected"}}}
			template.SetGeneration(2)
		},
		"an edit of the spec": func(o *state.Snapshot, _ *unstructured.Unstructured) { OutdatedInfrastructure(o) },
	} {
		for providerID, isReplaced := range map[string]bool{"": true, "host://1": false} {
			t.Run(name+", with provider ID "+providerID, func(t *testing.T) {
				g := NewWithT(t)
				o := NewSnapshot(schedule.On, func(o *state.Snapshot) { o.ScheduledMachine.Spec.Version = "v1.36.4" }, Provisioning)
				source := o.Sources.Infrastructure
				template := &unstructured.Unstructured{}
				template.SetGroupVersionKind(schema.GroupVersionKind{Group: source.Template.APIGroup, Version: "v1", Kind: source.Template.Kind})
				template.SetNamespace(o.ScheduledMachine.Namespace)
				template.SetName(source.Template.Name)
				host := o.Children.Infrastructure
				host.SetNamespace(o.Machine.Namespace)
				host.SetOwnerReferences([]metav1.OwnerReference{desired.ChildOwner(o.ScheduledMachine)})
				providers.RecordTemplate(o.ScheduledMachine, host, template)
				g.Expect(unstructured.SetNestedField(host.Object, providerID, "spec", "providerID")).To(Succeed())
				change(&o, template)
				c := serveProviders(template, host)
				observer := newObserver(c, c)
				o.Freshness = state.Live
				o = observer.readForMachine(t.Context(), o)
				valid := observer.checkNextMachine(t.Context(), o, decide.Result{}).ObjectsValid
				g.Expect(valid).To(HaveField("Status", metav1.ConditionTrue), "%v", valid)
				Checked()(&o)

				o = observer.readForMachine(t.Context(), o)
				g.Expect(o.ReadErr).NotTo(HaveOccurred())
				g.Expect(decide.IsOutdatedAndUnprovisioned(o)).To(BeTrue())
				g.Expect(decide.IsDeletionDue(o)).To(Equal(isReplaced))
			})
		}
	}
}

func TestHostWithAProviderIDIsNotBootingIfItsProviderReportsAFailure(t *testing.T) {
	g := NewWithT(t)
	o := NewSnapshot(schedule.On, Provisioning)
	host := o.Children.Infrastructure
	host.SetNamespace(o.Machine.Namespace)
	g.Expect(unstructured.SetNestedField(host.Object, "host://1", "spec", "providerID")).To(Succeed())
	c := serveProviders(host)
	observer := newObserver(c, c)
	g.Expect(observer.isBooting(t.Context(), o)).To(BeTrue())

	o.Machine.Status.Deprecated = &clusterv1.MachineDeprecatedStatus{V1Beta1: &clusterv1.MachineV1Beta1DeprecatedStatus{FailureMessage: new("no such image")}}
	g.Expect(observer.isBooting(t.Context(), o)).To(BeFalse())

	o.Templates.HasCorrection = true
	g.Expect(observer.isBooting(t.Context(), o)).To(BeTrue(), "an edit of a shared template replaces no Machine with a provider ID")
}

// serveProviders returns a client with the given objects. It serves the kinds of ValidSpec, and accepts every creation.
func serveProviders(objects ...client.Object) client.Client {
	spec := ValidSpec()
	template := schema.GroupVersionKind{Group: spec.InfrastructureRef.APIGroup, Version: "v1", Kind: spec.InfrastructureRef.Kind}
	bootstrap := schema.FromAPIVersionAndKind(spec.BootstrapSpec.APIVersion, spec.BootstrapSpec.Kind)
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{template.GroupVersion(), bootstrap.GroupVersion()})
	for _, gvk := range []schema.GroupVersionKind{template, template.GroupVersion().WithKind("DockerMachine"), bootstrap} {
		mapper.Add(gvk, meta.RESTScopeNamespace)
	}
	return fake.NewClientBuilder().WithScheme(NewScheme()).WithRESTMapper(mapper).WithObjects(objects...).WithInterceptorFuncs(interceptor.Funcs{
		Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error { return nil },
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			if o.GetObjectKind().GroupVersionKind().Kind == "CustomResourceDefinition" {
				o.SetLabels(map[string]string{clusterv1.GroupVersion.String(): "v1"})
				return nil
			}
			return c.Get(ctx, key, o)
		},
	}).Build()
}
