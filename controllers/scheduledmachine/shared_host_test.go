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
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

var remoteMachineKind = schema.GroupVersionKind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Kind: "RemoteMachine"}

// onSharedHost returns a ScheduledMachine whose window has just opened.
func onSharedHost(namespace, name string) observed { return onHost(namespace, name, "192.0.2.10") }

func onHost(namespace, name, address string) observed {
	return newObserved(schedule.On, func(o *observed) {
		o.sm.Namespace, o.sm.Name, o.sm.Spec.InfrastructureRef = namespace, name, nil
		o.sm.Spec.InfrastructureSpec = &v1alpha1.EmbeddedObject{
			APIVersion: remoteMachineKind.GroupVersion().String(), Kind: remoteMachineKind.Kind, Spec: runtime.RawExtension{Raw: []byte(`{"address": "` + address + `"}`)},
		}
	})
}

// withFrozenCache returns a new Reconciler whose cache has the given objects and never sees a write.
func withFrozenCache(objects ...client.Object) *Reconciler {
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{remoteMachineKind.GroupVersion()})
	mapper.Add(remoteMachineKind, meta.RESTScopeNamespace)
	build := func() client.WithWatch {
		scheme := newScheme()
		scheme.AddKnownTypeWithName(remoteMachineKind, &unstructured.Unstructured{})
		scheme.AddKnownTypeWithName(remoteMachineKind.GroupVersion().WithKind("RemoteMachineList"), &unstructured.UnstructuredList{})
		return fake.NewClientBuilder().WithScheme(scheme).WithRESTMapper(mapper).WithObjects(objects...).Build()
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
	return &Reconciler{Client: cached, APIReader: live, Recorder: &record.FakeRecorder{}, Clock: clock.RealClock{}, expectations: newExpectations()}
}

func TestCreateIfHostIsFreeStartsExactlyOneMachine(t *testing.T) {
	for name, claimed := range map[string]bool{"all windows open at once": false, "all have a claim from before a restart": true} {
		t.Run(name, func(t *testing.T) {
			g, r, all := NewWithT(t), withFrozenCache(), make([]observed, 20)
			errs := make([]error, len(all))
			for i := range all {
				all[i] = onSharedHost(fmt.Sprint("team-", i%2), fmt.Sprint("shift-", i))
				if claimed {
					all[i], errs[i] = r.createChild(t.Context(), all[i], all[i].sources.Infrastructure)
				}
			}
			var workers sync.WaitGroup
			for i, o := range all {
				workers.Go(func() {
					for errs[i] == nil && decide(o).action == actionCreate {
						o, errs[i] = r.createIfHostIsFree(t.Context(), o)
					}
				})
			}
			workers.Wait()
			g.Expect(errs).To(HaveEach(Succeed()))
			machines := &clusterv1.MachineList{}
			g.Expect(r.APIReader.List(t.Context(), machines)).To(Succeed())
			g.Expect(machines.Items).To(HaveLen(1))
		})
	}
}

func TestCreateIfHostIsFreeNamesTheHolderOnlyInItsNamespace(t *testing.T) {
	day := onSharedHost("finance", "day")
	claim, _, err := (&Reconciler{}).newChild(t.Context(), providers.Client{}, day, day.sources.Infrastructure)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	reclaim := &v1alpha1.ScheduleOverride{
		ObjectMeta: metav1.ObjectMeta{Namespace: "finance", Name: "day" + v1alpha1.ScheduledMachineOverrideSuffix},
		Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideReclaimed},
	}
	for want, holder := range map[string]client.Object{"RemoteMachine day uses": claim, "kubectl 5spot resume day -n finance": reclaim} {
		g, r := NewWithT(t), withFrozenCache(day.sm, holder)
		messageIn := func(namespace string) (string, error) {
			o, err := r.createIfHostIsFree(t.Context(), onSharedHost(namespace, "night"))
			return decide(o).message, err
		}
		g.Expect(messageIn("finance")).To(ContainSubstring(want))
		g.Expect(messageIn("sales")).To(And(ContainSubstring("another namespace"), Not(MatchRegexp("day|finance"))))

		r.APIReader = interceptor.NewClient(r.APIReader.(client.WithWatch), interceptor.Funcs{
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

// startOrWait takes all steps toward a new Machine, and returns why the ScheduledMachine waits, or "".
func startOrWait(t *testing.T, r *Reconciler, o observed) (_ string, err error) {
	for err == nil && decide(o).action == actionCreate {
		o, err = r.createIfHostIsFree(t.Context(), o)
	}
	return decide(o).message, err
}

func TestCreateIfHostIsFreeProtectsTheReclaimedHostAfterASpecChange(t *testing.T) {
	g, day := NewWithT(t), onHost("finance", "day", "192.0.2.11")
	reclaim := &v1alpha1.ScheduleOverride{
		ObjectMeta: metav1.ObjectMeta{Namespace: "finance", Name: "day" + v1alpha1.ScheduledMachineOverrideSuffix},
		Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideReclaimed},
	}
	reclaim.Annotations = map[string]string{"5spot.finos.org/reclaimed-host": "192.0.2.10:22"}
	g.Expect(startOrWait(t, withFrozenCache(day.sm, reclaim), onSharedHost("finance", "night"))).To(ContainSubstring("kubectl 5spot resume day"))
	g.Expect(startOrWait(t, withFrozenCache(day.sm, reclaim), onHost("finance", "night", "192.0.2.11"))).To(BeEmpty(), "the new host was not reclaimed")
	g.Expect(startOrWait(t, withFrozenCache(reclaim), onSharedHost("finance", "night"))).To(BeEmpty(), "the ScheduledMachine was deleted")
}

func TestCreateIfHostIsFreeFollowsAnAddressThatWasEditedInPlace(t *testing.T) {
	g, day := NewWithT(t), onHost("finance", "day", "192.0.2.11")
	claim, _, err := (&Reconciler{}).newChild(t.Context(), providers.Client{}, day, day.sources.Infrastructure)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(unstructured.SetNestedField(claim.Object, "192.0.2.10", "spec", "address")).To(Succeed())
	g.Expect(startOrWait(t, withFrozenCache(claim), onSharedHost("finance", "night"))).To(ContainSubstring("RemoteMachine day uses"))
	g.Expect(startOrWait(t, withFrozenCache(claim), onHost("finance", "night", "192.0.2.11"))).To(BeEmpty(), "the previous host is free")
}
