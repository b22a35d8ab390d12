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

package remotemachines

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/k0smotron"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// fixture is a scheduled pool with a terminating Machine that never got a host.
type fixture struct {
	cluster      *clusterv1.Cluster
	md           *clusterv1.MachineDeployment
	machine      *clusterv1.Machine
	remote, host *unstructured.Unstructured
	// beforeList runs between the read of the RemoteMachine and its patch.
	beforeList func(context.Context, client.Client) error
}

func newFixture() *fixture {
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "team", Name: name} }
	object := func(kind, name string, content map[string]any) *unstructured.Unstructured {
		obj := &unstructured.Unstructured{Object: content}
		obj.SetGroupVersionKind(schema.GroupVersionKind{Group: k0smotron.RemoteMachine.Group, Version: "v1beta2", Kind: kind})
		obj.SetNamespace("team")
		obj.SetName(name)
		return obj
	}
	f := &fixture{
		cluster: &clusterv1.Cluster{ObjectMeta: named("office")}, md: &clusterv1.MachineDeployment{ObjectMeta: named("night")},
		machine:    &clusterv1.Machine{ObjectMeta: named("night-1")},
		remote:     object("RemoteMachine", "night-1", map[string]any{"spec": map[string]any{"pool": "desks"}}),
		host:       object("PooledRemoteMachine", "desk", map[string]any{"status": map[string]any{"machineRef": map[string]any{"name": "day-1"}}}),
		beforeList: func(context.Context, client.Client) error { return nil },
	}
	f.md.Annotations = map[string]string{sizing.RecordAnnotation: "0 since 2026-12-17T08:00:00Z"}
	f.machine.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: f.md.Name}
	f.machine.Spec.ClusterName = f.cluster.Name
	f.machine.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{APIGroup: k0smotron.RemoteMachine.Group, Kind: "RemoteMachine", Name: "night-1"}
	for _, o := range []client.Object{f.machine, f.remote} {
		o.SetDeletionTimestamp(new(metav1.NewTime(time.Now().Add(-time.Minute))))
		o.SetFinalizers([]string{k0smotron.Finalizer, "example.com/other"})
	}
	return f
}

func set(obj *unstructured.Unstructured, value string, path ...string) {
	_ = unstructured.SetNestedField(obj.Object, value, path...) // This cannot fail, because the fixture has the parent maps.
}

func TestReconcileRemovesTheFinalizerOnlyIfNoHostWasTouched(t *testing.T) {
	for name, row := range map[string]struct {
		change  func(*fixture)
		removed bool
	}{
		"the pool had no free host":   {func(*fixture) {}, true},
		"a host is being provisioned": {func(f *fixture) { set(f.host, "night-1", "status", "machineRef", "name") }, false},
		"it has an address":           {func(f *fixture) { set(f.remote, "192.0.2.10", "spec", "address") }, false},
		"it has no pool":              {func(f *fixture) { set(f.remote, "", "spec", "pool") }, false},
		"it is not terminating":       {func(f *fixture) { f.remote.SetDeletionTimestamp(nil) }, false},
		"its deletion has just begun": {func(f *fixture) { f.remote.SetDeletionTimestamp(new(metav1.Now())) }, false},
		"the Machine had a host":      {func(f *fixture) { f.machine.Spec.ProviderID = "remote-machine://192.0.2.10:22" }, false},
		"the pool has no schedule":    {func(f *fixture) { f.md.Annotations = nil }, false},
		"the Cluster is paused":       {func(f *fixture) { f.cluster.Spec.Paused = new(true) }, false},
		"the manager may not list hosts": {func(f *fixture) {
			f.beforeList = func(context.Context, client.Client) error {
				return apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no role"))
			}
		}, false},
		"it gets an address after it was read": {func(f *fixture) {
			f.beforeList = func(ctx context.Context, c client.Client) error {
				patch := client.MergeFrom(f.remote.DeepCopy())
				set(f.remote, "192.0.2.10", "spec", "address")
				return c.Patch(ctx, f.remote, patch)
			}
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newFixture()
			row.change(f)
			scheme := runtime.NewScheme()
			g.Expect(errors.Join(clusterv1.AddToScheme(scheme), apiextensionsv1.AddToScheme(scheme))).To(Succeed())
			crd := &apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{
				Name: "remotemachines.infrastructure.cluster.x-k8s.io", Labels: map[string]string{"cluster.x-k8s.io/v1beta2": "v1beta2"},
			}}
			c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(crd, f.cluster, f.md, f.machine, f.remote, f.host).WithInterceptorFuncs(interceptor.Funcs{
				List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
					if err := f.beforeList(ctx, c); err != nil {
						return err
					}
					return c.List(ctx, list, options...)
				},
			}).Build()
			events := record.NewFakeRecorder(1)
			r := &Reconciler{Client: c, APIReader: c, Recorder: events}

			g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.machine)})).Error().NotTo(HaveOccurred())
			g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(f.remote), f.remote)).To(Succeed())
			g.Expect(f.remote.GetFinalizers()).To(ContainElement("example.com/other"))
			g.Expect(!slices.Contains(f.remote.GetFinalizers(), k0smotron.Finalizer)).To(Equal(row.removed))
			g.Expect(len(events.Events) > 0).To(Equal(row.removed))
		})
	}
}
