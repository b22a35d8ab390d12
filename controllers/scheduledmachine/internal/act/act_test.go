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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/desired"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// Cluster API sets providerID shortly before it marks the Machine as provisioned. An infrastructure object
// that is missing from the cache at that point must not be treated as deleted.
func TestRunKeepsMachineIfInfrastructureIsNotCachedYet(t *testing.T) {
	g := NewWithT(t)
	o := NewSnapshot(schedule.On, func(o *state.Snapshot) { o.Creation.Version = "v1.36.4" }, Running)
	o.Machine.Spec.ProviderID, o.Machine.Status = "host://1", clusterv1.MachineStatus{}
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{o.Children.Infrastructure.GroupVersionKind().GroupVersion(), o.Children.Bootstrap.GroupVersionKind().GroupVersion()})
	o.ScheduledMachine.Spec.Schedule = v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"0-23"}}
	o.Cluster.Namespace = o.ScheduledMachine.Namespace
	objects := []client.Object{o.ScheduledMachine, o.Cluster, o.Machine}
	for _, obj := range o.Children.All() {
		obj.SetNamespace(o.ScheduledMachine.Namespace)
		obj.SetOwnerReferences([]metav1.OwnerReference{desired.ChildOwner(o.ScheduledMachine)})
		mapper.Add(obj.GroupVersionKind(), meta.RESTScopeNamespace)
		objects = append(objects, obj)
	}
	c := fake.NewClientBuilder().WithScheme(NewScheme()).WithRESTMapper(mapper).WithObjects(objects...).Build()
	a := newActor(c, c)
	o.Children.Infrastructure = nil
	after, result := a.Run(t.Context(), o)
	g.Expect(result.Err).NotTo(HaveOccurred())
	g.Expect(result.Step).To(Equal(decide.Step{}))
	g.Expect(state.IsDeleting(after.Machine)).To(BeFalse())
}

// The finalizer must stay even if the remaining objects are not in the cache yet.
func TestRunKeepsFinalizerWhileObjectsExist(t *testing.T) {
	const infrastructure, bootstrap = "infrastructure.example.com/v1", "bootstrap.example.com/v1"
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker", UID: "1"}}
	sm.Spec.InfrastructureSpec = &v1alpha1.EmbeddedObject{APIVersion: infrastructure, Kind: "Host"}
	sm.Spec.BootstrapSpec = &v1alpha1.EmbeddedObject{APIVersion: bootstrap, Kind: "Config"} // A kind that is not served.
	sm.DeletionTimestamp, sm.Finalizers = ptr.To(metav1.Now()), []string{v1alpha1.ScheduledMachineFinalizer}
	owned := func(o client.Object, owner *v1alpha1.ScheduledMachine) client.Object {
		o.SetNamespace(sm.Namespace)
		o.SetName(sm.Name)
		o.SetOwnerReferences([]metav1.OwnerReference{{
			APIVersion: v1alpha1.GroupVersion.String(), Kind: "ScheduledMachine", Name: owner.Name, UID: owner.UID, Controller: ptr.To(true),
		}})
		return o
	}
	newHost := func() *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: map[string]any{"apiVersion": infrastructure, "kind": "Host"}}
	}
	earlier := sm.DeepCopy()
	earlier.UID = "0"

	host := schema.FromAPIVersionAndKind(infrastructure, "Host")
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{host.GroupVersion()})
	mapper.Add(host, meta.RESTScopeNamespace)
	for name, row := range map[string]struct {
		left []client.Object
		gone bool
	}{
		"no objects remain":  {nil, true},
		"its Machine":        {[]client.Object{owned(&clusterv1.Machine{}, sm)}, false},
		"its infrastructure": {[]client.Object{owned(newHost(), sm)}, false},
		"the objects of an earlier ScheduledMachine with this name": {[]client.Object{owned(&clusterv1.Machine{}, earlier), owned(newHost(), earlier)}, true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			a := newActor(
				fake.NewClientBuilder().WithScheme(NewScheme()).WithRESTMapper(mapper).WithObjects(sm).Build(),
				fake.NewClientBuilder().WithScheme(NewScheme()).WithRESTMapper(mapper).WithObjects(sm).WithObjects(row.left...).Build(),
			)
			known := &v1alpha1.ScheduledMachine{}
			g.Expect(a.Client.Get(t.Context(), client.ObjectKeyFromObject(sm), known)).To(Succeed())
			o, _ := a.Run(t.Context(), state.Evaluate(inputs.Objects{ScheduledMachine: known}, time.Now()))
			g.Expect(len(o.ScheduledMachine.Finalizers) == 0).To(Equal(row.gone))
		})
	}
}

// If the Machine has changed since the drain was attempted, it could have a Node that the drain did not find.
func TestAttemptDeletesADrainedMachineOnlyIfItIsUnchanged(t *testing.T) {
	for name, hasChanged := range map[string]bool{"the Machine is unchanged": false, "the Machine has changed": true} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			o := NewSnapshot(schedule.Gone, Running, Joined, DrainedByManager(shutdown.Drain{Started: Noon}))
			o.ScheduledMachine.Spec.KillSwitch = true
			o.Cluster.Namespace = o.ScheduledMachine.Namespace
			a := actorWith(o.ScheduledMachine, o.Cluster, o.Machine)
			a.Observer.Drainer = &closing.Drainer{}
			a.StoreFailure = func(_ context.Context, s state.Snapshot, _ *v1alpha1.FailedWindow) state.Snapshot { return s }
			if hasChanged {
				g.Expect(a.Client.Update(t.Context(), o.Machine.DeepCopy())).To(Succeed())
			}
			done := decide.Attempts{Drain: &closing.DrainReport{IsOver: true}}

			confirmed, _, err := a.attempt(t.Context(), o, decide.Step{Action: decide.DeleteMachine}, &done)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(confirmed.Freshness).To(Equal(state.Live))
			g.Expect(confirmed.Node.NeedsDrain).To(BeTrue())

			g.Expect(a.deleteMachine(t.Context(), confirmed, "", ptr.Deref(done.Drain, closing.DrainReport{}))).Error().NotTo(HaveOccurred())
			stored, err := object.Find[clusterv1.Machine](t.Context(), a.Client, client.ObjectKeyFromObject(o.Machine))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(stored != nil && stored.DeletionTimestamp.IsZero()).To(Equal(hasChanged))
		})
	}
}

func TestAttemptCreatesNothingAfterAnEditIfTheCacheLacksAStop(t *testing.T) {
	g := NewWithT(t)
	o := NewSnapshot(schedule.On)
	sm := o.ScheduledMachine
	sm.Spec.Schedule = v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"0-23"}}
	sm.Generation = 3
	sm.Status.ObservedGeneration = 2
	o.Cluster.Namespace = sm.Namespace

	live := fake.NewClientBuilder().WithScheme(NewScheme()).WithObjects(sm, o.Cluster).Build()
	a := newActor(fake.NewClientBuilder().WithScheme(NewScheme()).WithObjects(sm, o.Cluster).Build(), live)
	freshness := func() state.Freshness {
		after, _, err := a.attempt(t.Context(), o, decide.Step{Action: decide.Create}, &decide.Attempts{})
		g.Expect(err).NotTo(HaveOccurred())
		return after.Freshness
	}
	g.Expect(freshness()).To(Equal(state.Live))

	g.Expect(live.Create(t.Context(), &v1alpha1.ScheduleOverride{
		ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: inputs.OverrideKey(sm).Name},
		Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: metav1.NewTime(Noon.Add(time.Hour))},
	})).To(Succeed())
	g.Expect(freshness()).To(Equal(state.Outdated))
}
