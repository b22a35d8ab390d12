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

package scheduledmachine

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// If the error varied, each status write would trigger an immediate retry.
func TestReadObjectsReturnsStableError(t *testing.T) {
	g := NewWithT(t)
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker"}}
	sm.Spec.KillSwitch = true
	sm.Spec.InfrastructureSpec = &v1alpha1.EmbeddedObject{APIVersion: "infrastructure.example.com/v1", Kind: "Host"}
	sm.Spec.BootstrapSpec = &v1alpha1.EmbeddedObject{APIVersion: "bootstrap.example.com/v1", Kind: "Config"}

	host := schema.FromAPIVersionAndKind(sm.Spec.InfrastructureSpec.APIVersion, "Host")
	config := schema.FromAPIVersionAndKind(sm.Spec.BootstrapSpec.APIVersion, "Config")
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{host.GroupVersion(), config.GroupVersion()})
	mapper.Add(host, meta.RESTScopeNamespace)
	mapper.Add(config, meta.RESTScopeNamespace)
	machinesOnly := interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
		if _, child := o.(*metav1.PartialObjectMetadata); child {
			return errors.New("it is forbidden")
		}
		return c.Get(ctx, key, o, opts...)
	}}
	r := &Reconciler{
		Client:    fake.NewClientBuilder().WithScheme(newScheme()).WithRESTMapper(mapper).Build(),
		APIReader: fake.NewClientBuilder().WithScheme(newScheme()).WithInterceptorFuncs(machinesOnly).Build(),
		Clock:     clock.RealClock{}, expectations: newExpectations(),
	}
	told := sets.Set[string]{}
	for range 20 {
		o, err := r.readObjects(t.Context(), evaluateSchedule(inputs.Objects{ScheduledMachine: sm}, noon), true)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(o.readErr).To(MatchError(ContainSubstring("forbidden")))
		told.Insert(o.readErr.Error())
	}
	g.Expect(told).To(HaveLen(1))
}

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

	metal3 := func(o *observed) {
		o.sm.Spec.InfrastructureRef = &v1alpha1.TemplateReference{APIGroup: infrastructure, Kind: "Metal3MachineTemplate", Name: "t"}
	}
	for _, row := range []struct {
		what string
		o    observed
		left client.Object
		says string
	}{
		{"no leftover", newObserved(schedule.On), nil, ""},
		{"its Secret", newObserved(schedule.On), secret, "Secret worker"},
		{"the Secret of the present object", newObserved(schedule.On, withChildren, func(o *observed) { o.children.Bootstrap.SetUID("gone") }), secret, ""},
		{"a restored Secret without owners", newObserved(schedule.On), restored, ""},
		{"its claim", newObserved(schedule.On, metal3), claimed, "Metal3DataClaim worker"},
		{"the claim of the present object", newObserved(schedule.On, metal3, withChildren), claimed, ""},
		{"a claim of another provider", newObserved(schedule.On), claimed, ""},
	} {
		t.Run(row.what, func(t *testing.T) {
			g := NewWithT(t)
			build := fake.NewClientBuilder().WithScheme(newScheme()).WithRESTMapper(mapper)
			if row.left != nil {
				build = build.WithObjects(row.left)
			}
			c := build.Build()
			left, err := (&Reconciler{Client: c, APIReader: c}).findLeftover(t.Context(), row.o)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(left).To(Equal(row.says))
		})
	}
	t.Run("a claim that the manager may not read", func(t *testing.T) {
		c := fake.NewClientBuilder().WithScheme(newScheme()).WithRESTMapper(mapper).WithObjects(claimed).WithInterceptorFuncs(interceptor.Funcs{
			Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
				if o.GetObjectKind().GroupVersionKind() == claim {
					return apierrors.NewForbidden(schema.GroupResource{}, key.Name, nil)
				}
				return c.Get(ctx, key, o, options...)
			},
		}).Build()
		NewWithT(t).Expect((&Reconciler{Client: c, APIReader: c}).findLeftover(t.Context(), newObserved(schedule.On, metal3))).To(BeEmpty())
	})
}

func TestMachineKeepsStartingEarlyAfterTheStatusIsLost(t *testing.T) {
	g, o := NewWithT(t), newObserved(schedule.On, func(o *observed) {
		o.sm.Spec.Schedule, o.sm.Spec.StartEarly = v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"12-17"}}, v1alpha1.StartEarlyAuto
		o.sm.Status.LastStarts = []v1alpha1.MachineStart{{Created: metav1.NewTime(noon), Ready: metav1.NewTime(noon.Add(40 * time.Minute))}}
		o.version = "v1.36.4"
	}, running)
	o.sm.Status = v1alpha1.ScheduledMachineStatus{}
	r := WithoutManager(&Reconciler{Client: fake.NewClientBuilder().WithScheme(newScheme()).WithObjects(o.machine).Build()})
	o, err := r.readObjects(t.Context(), evaluateSchedule(inputs.Objects{ScheduledMachine: o.sm, Cluster: o.cluster}, noon.Add(-30*time.Minute)), false)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(o.reason).To(Equal(v1alpha1.StartingEarlyReason))
}
