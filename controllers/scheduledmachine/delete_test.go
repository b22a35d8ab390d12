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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// atDeletionStage adds a terminating Machine whose current deletion stage started at noon.
func atDeletionStage(reason string) change {
	return func(o *observed) {
		terminating(o)
		begun := metav1.NewTime(noon)
		o.machine.Status.Deletion = &clusterv1.MachineDeletionStatus{
			NodeDrainStartTime: begun, WaitForNodeVolumeDetachStartTime: begun, WaitForPreDrainHookStartTime: begun,
		}
		o.machine.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineDeletingCondition, Status: metav1.ConditionTrue, Reason: reason, Message: "* Pod x"}}
	}
}

func after(d time.Duration) change { return func(o *observed) { o.realNow = o.realNow.Add(d) } }

func TestDeletionStageSpreadsWakeUpsOverTheJitter(t *testing.T) {
	g := NewWithT(t)
	machine := newObserved(schedule.Off, atDeletionStage(clusterv1.MachineDeletingDrainingNodeReason)).machine
	thirds := map[int]bool{}
	for range 100 {
		machine.UID += "a"
		stage := deletionStageOf(machine)
		thirds[int((stage.wakeAt.Sub(stage.timesOut)-clockSkewMargin)*3/wakeJitter)] = true
	}
	g.Expect(thirds).To(Equal(map[int]bool{0: true, 1: true, 2: true}))
}

// The message contains the stage, its start and its timeout. After the timeout, the Machine is annotated
// so that Cluster API reconciles it even while backing off.
func TestDecideReportsDeletionStage(t *testing.T) {
	const draining, detaching = clusterv1.MachineDeletingDrainingNodeReason, clusterv1.MachineDeletingWaitingForVolumeDetachReason
	for _, row := range []struct {
		o     observed
		says  string
		due   time.Duration // zero: events tell
		wakes string
	}{
		{newObserved(schedule.Off, terminating), "delete Machine worker", 0, ""},
		{newObserved(schedule.Off, atDeletionStage(draining)), "draining the Node (started 2026-12-01T12:00:00Z, times out 2026-12-01T12:05:00Z): * Pod x", 5 * time.Minute, ""},
		{newObserved(schedule.Off, atDeletionStage(draining), after(6*time.Minute)), "times out 2026-12-01T12:05:00Z): * Pod x", 0, draining},
		{newObserved(schedule.On, atDeletionStage(detaching)), "waiting for volumes to detach (started 2026-12-01T12:00:00Z, times out 2026-12-01T12:30:00Z): * Pod x", 30 * time.Minute, ""},
		{newObserved(schedule.On, atDeletionStage(detaching), after(time.Hour)), "times out 2026-12-01T12:30:00Z): * Pod x", 0, detaching},
		{newObserved(schedule.Off, atDeletionStage(clusterv1.MachineDeletingWaitingForPreDrainHookReason)), "waiting for a pre-drain hook (started 2026-12-01T12:00:00Z): * Pod x", 0, ""},
		{newObserved(schedule.Off, atDeletionStage(clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason)), "waiting for the infrastructure provider to delete the host: * Pod x", 0, ""},
		{newObserved(schedule.Off, atDeletionStage(clusterv1.MachineDeletingDeletingNodeReason)), "no longer incurs costs; waiting for the Node object to be deleted: * Pod x", 0, ""},
		{newObserved(schedule.Off, atDeletionStage(clusterv1.MachineDeletingDeletionCompletedReason), func(o *observed) { o.machine.Finalizers = []string{"example.com/mine"} }),
			"blocked by finalizers example.com/mine: * Pod x", 0, ""},
		{newObserved(schedule.Off, atDeletionStage(draining), after(time.Hour), func(o *observed) { o.machine.Annotations = map[string]string{clusterv1.PausedAnnotation: ""} }),
			"the Machine is paused; remove the annotation cluster.x-k8s.io/paused to continue: * Pod x", 0, ""},
	} {
		t.Run(row.says, func(t *testing.T) {
			g := NewWithT(t)
			next := decide(row.o)
			g.Expect(next.message).To(HaveSuffix(row.says))
			if row.due == 0 {
				g.Expect(next.requeueAt).To(BeZero())
			} else {
				g.Expect(next.requeueAt).To(BeTemporally("~", noon.Add(row.due), clockSkewMargin+wakeJitter))
			}
			g.Expect(next.action == actionUpdateMachine).To(Equal(row.wakes != ""))
			g.Expect(row.o.desiredMachine().Annotations[v1alpha1.BoundPassedAnnotation]).To(Equal(row.wakes))
		})
	}
}

func TestDecideReportsBlockingFinalizers(t *testing.T) {
	o := newObserved(schedule.Off, withChildren, func(o *observed) { o.children.Infrastructure.SetFinalizers([]string{"example.com/mine"}) })
	NewWithT(t).Expect(decide(o).message).To(Equal("Waiting for DockerMachine worker to be deleted: it has the finalizers example.com/mine"))
}

// The finalizer must stay even if the remaining objects are not in the cache yet.
func TestActKeepsFinalizerWhileObjectsExist(t *testing.T) {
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
			r := &Reconciler{
				Client:    fake.NewClientBuilder().WithScheme(newScheme()).WithRESTMapper(mapper).WithObjects(sm).Build(),
				APIReader: fake.NewClientBuilder().WithScheme(newScheme()).WithRESTMapper(mapper).WithObjects(sm).WithObjects(row.left...).Build(),
				Recorder:  record.NewFakeRecorder(1), Clock: clock.RealClock{}, expectations: newExpectations(),
			}
			known := &v1alpha1.ScheduledMachine{}
			g.Expect(r.Client.Get(t.Context(), client.ObjectKeyFromObject(sm), known)).To(Succeed())
			o, _, _ := r.act(t.Context(), evaluateSchedule(inputs.Objects{ScheduledMachine: known}, time.Now()))
			g.Expect(len(o.sm.Finalizers) == 0).To(Equal(row.gone))
		})
	}
}

// A move or restore can create a ScheduledMachine before its Cluster.
func TestDeleteIfClusterGone(t *testing.T) {
	for name, row := range map[string]struct {
		status  *v1alpha1.ClusterReference
		another bool // Cluster of that name, which the cache does not show yet.
		goes    bool
	}{
		"the Cluster was deleted":         {&v1alpha1.ClusterReference{Name: "prod", ScheduledMachineUID: "1"}, false, true},
		"the Cluster never existed":       {nil, false, false},
		"its status was restored with it": {&v1alpha1.ClusterReference{Name: "prod", ScheduledMachineUID: "0"}, false, false},
		"clusterName was changed":         {&v1alpha1.ClusterReference{Name: "test", ScheduledMachineUID: "1"}, false, false},
		"the Cluster was recreated":       {&v1alpha1.ClusterReference{Name: "prod", ScheduledMachineUID: "1"}, true, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker", UID: "1"}}
			sm.Spec.ClusterName, sm.Status.ClusterRef = "prod", row.status
			objects := []client.Object{sm}
			if row.another {
				objects = append(objects, &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "prod"}})
			}
			c := fake.NewClientBuilder().WithScheme(newScheme()).WithObjects(objects...).Build()
			g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(sm), sm)).To(Succeed())
			r := &Reconciler{Client: c, APIReader: c}
			_, err := r.ensureMetadata(t.Context(), observed{sm: sm})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(apierrors.IsNotFound(c.Get(t.Context(), client.ObjectKeyFromObject(sm), sm))).To(Equal(row.goes))
		})
	}
}
