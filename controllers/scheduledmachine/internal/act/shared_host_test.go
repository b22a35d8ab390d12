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

package act

import (
	"context"
	"fmt"
	"sync"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/observe"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

var remoteMachineKind = schema.GroupVersionKind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Kind: "RemoteMachine"}

var gcpMachineKind = remoteMachineKind.GroupVersion().WithKind("GCPMachine")

// onSharedHost returns the snapshot of a ScheduledMachine for the host 192.0.2.10. Its window has just opened.
func onSharedHost(namespace, name string) state.Snapshot {
	return onHost(namespace, name, "192.0.2.10")
}

func onHost(namespace, name, address string) state.Snapshot {
	return NewSnapshot(schedule.On, func(o *state.Snapshot) {
		o.ScheduledMachine.Namespace, o.ScheduledMachine.Name, o.ScheduledMachine.Spec.InfrastructureRef = namespace, name, nil
		o.ScheduledMachine.Spec.InfrastructureSpec = &v1alpha1.EmbeddedObject{
			APIVersion: remoteMachineKind.GroupVersion().String(), Kind: remoteMachineKind.Kind, Spec: runtime.RawExtension{Raw: []byte(`{"address": "` + address + `"}`)},
		}
	})
}

// withFrozenCache returns a new Actor whose cache has the given objects and never sees a write.
func withFrozenCache(objects ...client.Object) *Actor {
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{remoteMachineKind.GroupVersion()})
	mapper.Add(remoteMachineKind, meta.RESTScopeNamespace)
	mapper.Add(gcpMachineKind, meta.RESTScopeNamespace)
	build := func() client.WithWatch {
		scheme := NewScheme()
		for _, kind := range []schema.GroupVersionKind{remoteMachineKind, gcpMachineKind} {
			scheme.AddKnownTypeWithName(kind, &unstructured.Unstructured{})
			scheme.AddKnownTypeWithName(kind.GroupVersion().WithKind(kind.Kind+"List"), &unstructured.UnstructuredList{})
		}
		gcpMachine := &unstructured.Unstructured{}
		gcpMachine.SetGroupVersionKind(gcpMachineKind)
		return fake.NewClientBuilder().WithScheme(scheme).WithRESTMapper(mapper).WithObjects(objects...).
			WithIndex(gcpMachine, "metadata.name", func(o client.Object) []string { return []string{o.GetName()} }).Build()
	}
	live := build()
	cached := interceptor.NewClient(build(), interceptor.Funcs{
		Create: func(ctx context.Context, _ client.WithWatch, o client.Object, options ...client.CreateOption) error {
			return live.Create(ctx, o, options...)
		},
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			if isCRD := key.Namespace == ""; isCRD {
				o.SetLabels(map[string]string{clusterv1.GroupVersion.String(): "v1beta2"})
				return nil
			}
			return c.Get(ctx, key, o)
		},
	})
	return newActor(cached, live)
}

func TestCreateStartsExactlyOneMachine(t *testing.T) {
	for name, claimed := range map[string]bool{"all windows open at once": false, "all have a claim from before a restart": true} {
		t.Run(name, func(t *testing.T) {
			g, a, all := NewWithT(t), withFrozenCache(), make([]state.Snapshot, 20)
			errs := make([]error, len(all))
			for i := range all {
				all[i] = onSharedHost(fmt.Sprint("team-", i%2), fmt.Sprint("shift-", i))
				if claimed {
					all[i], errs[i] = a.createChild(t.Context(), all[i], all[i].Sources.Infrastructure)
				}
			}
			var workers sync.WaitGroup
			for i, o := range all {
				workers.Go(func() {
					_, errs[i] = startOrWait(t, a, o)
				})
			}
			workers.Wait()
			g.Expect(errs).To(HaveEach(Succeed()))
			machines := &clusterv1.MachineList{}
			g.Expect(a.Observer.Objects.APIReader.List(t.Context(), machines)).To(Succeed())
			g.Expect(machines.Items).To(HaveLen(1))
		})
	}
}

func TestCreateWaitsWhileAnotherNamespaceHasAVirtualMachineOfTheSameName(t *testing.T) {
	g, a := NewWithT(t), withFrozenCache()
	onGCP := func(namespace, name string) state.Snapshot {
		o := onSharedHost(namespace, name)
		o.ScheduledMachine.Spec.InfrastructureSpec.Kind = gcpMachineKind.Kind
		o.Sources = providers.Sources(o.ScheduledMachine.Spec)
		return o
	}
	g.Expect(startOrWait(t, a, onGCP("dev", "gpu-nights"))).To(BeEmpty())
	g.Expect(startOrWait(t, a, onGCP("prod", "gpu-nights"))).To(And(ContainSubstring("another namespace has a GCPMachine"), Not(ContainSubstring("dev"))))
	g.Expect(startOrWait(t, a, onGCP("prod", "prod-gpu-nights"))).To(BeEmpty())
}

func TestCreateNamesTheHolderOnlyInItsNamespace(t *testing.T) {
	day := onSharedHost("finance", "day")
	claim, _, err := (&observe.Observer{}).NextMachine(day).Child(t.Context(), providers.Client{}, day.Sources.Infrastructure)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	reclaim := &v1alpha1.ScheduleOverride{
		ObjectMeta: metav1.ObjectMeta{Namespace: "finance", Name: "day" + v1alpha1.ScheduledMachineOverrideSuffix},
		Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideReclaimed},
	}
	for want, holder := range map[string]client.Object{"RemoteMachine day uses": claim, "kubectl 5spot resume day -n finance": reclaim} {
		g, a := NewWithT(t), withFrozenCache(day.ScheduledMachine, holder)
		messageIn := func(namespace string) (string, error) {
			return startOrWait(t, a, onSharedHost(namespace, "night"))
		}
		g.Expect(messageIn("finance")).To(ContainSubstring(want))
		g.Expect(messageIn("sales")).To(And(ContainSubstring("another namespace"), Not(MatchRegexp("day|finance"))))

		a.Observer.Objects.APIReader = interceptor.NewClient(a.Observer.Objects.APIReader.(client.WithWatch), interceptor.Funcs{
			List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
				if (&client.ListOptions{}).ApplyOptions(options).Namespace == "" {
					return apierrors.NewForbidden(schema.GroupResource{}, "", nil)
				}
				return c.List(ctx, list, options...)
			},
		})
		g.Expect(messageIn("finance")).To(ContainSubstring(want), "with permissions for one namespace")
	}
}

// startOrWait runs all steps that create a Machine. It returns why the ScheduledMachine must wait, or "" if it need
// not.
func startOrWait(t *testing.T, a *Actor, o state.Snapshot) (_ string, err error) {
	var done decide.Attempts
	for err == nil && decide.Next(o, done).Action == decide.Create {
		o, err = a.create(t.Context(), o, &done)
	}
	return decide.Next(o, done).Message, err
}

func TestCreateProtectsTheReclaimedHostAfterASpecChange(t *testing.T) {
	g, day := NewWithT(t), onHost("finance", "day", "192.0.2.11")
	reclaim := &v1alpha1.ScheduleOverride{
		ObjectMeta: metav1.ObjectMeta{Namespace: "finance", Name: "day" + v1alpha1.ScheduledMachineOverrideSuffix},
		Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideReclaimed},
	}
	reclaim.Annotations = map[string]string{"5spot.finos.org/reclaimed-host": "192.0.2.10:22"}
	g.Expect(startOrWait(t, withFrozenCache(day.ScheduledMachine, reclaim), onSharedHost("finance", "night"))).To(ContainSubstring("kubectl 5spot resume day"))
	g.Expect(startOrWait(t, withFrozenCache(day.ScheduledMachine, reclaim), onHost("finance", "night", "192.0.2.11"))).To(BeEmpty(), "the new host was not reclaimed")
	g.Expect(startOrWait(t, withFrozenCache(reclaim), onSharedHost("finance", "night"))).To(BeEmpty(), "the ScheduledMachine was deleted")
}

func TestCreateFollowsAnAddressThatWasEditedInPlace(t *testing.T) {
	g, day := NewWithT(t), onHost("finance", "day", "192.0.2.11")
	claim, _, err := (&observe.Observer{}).NextMachine(day).Child(t.Context(), providers.Client{}, day.Sources.Infrastructure)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(unstructured.SetNestedField(claim.Object, "192.0.2.10", "spec", "address")).To(Succeed())
	g.Expect(startOrWait(t, withFrozenCache(claim), onSharedHost("finance", "night"))).To(ContainSubstring("RemoteMachine day uses"))
	g.Expect(startOrWait(t, withFrozenCache(claim), onHost("finance", "night", "192.0.2.11"))).To(BeEmpty(), "the previous host is free")
}
