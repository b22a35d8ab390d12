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

package status

import (
	"context"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

var part = OwnedFields[*v1alpha1.ScheduledMachine]{
	Conditions: []string{v1alpha1.NodeTaintedCondition},
	Copy:       func(from, to *v1alpha1.ScheduledMachine) { to.Status.NodeRef = from.Status.NodeRef },
	Events: func(_, now *v1alpha1.ScheduledMachine, tell EmitFunc) {
		tell(corev1.EventTypeWarning, "New", conditions.GetMessage(now, v1alpha1.NodeTaintedCondition))
	},
}

// setUp returns a fake client, a counter of its writes, and the stored object.
func setUp(t *testing.T) (c client.Client, writes *int, sm *v1alpha1.ScheduledMachine) {
	t.Helper()
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	writes = new(int)
	sm = &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "batch", UID: "1", Generation: 1}}
	c = fake.NewClientBuilder().WithScheme(scheme).WithObjects(sm).WithStatusSubresource(sm).
		WithInterceptorFuncs(interceptor.Funcs{
			SubResourcePatch: func(ctx context.Context, c client.Client, sub string, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption) error {
				*writes++
				return c.SubResource(sub).Patch(ctx, o, p, opts...)
			},
		}).Build()
	if err := c.Get(t.Context(), client.ObjectKeyFromObject(sm), sm); err != nil {
		t.Fatal(err)
	}
	return c, writes, sm
}

// tainted returns a copy of the object with the status that the taint controller computes.
func tainted(read *v1alpha1.ScheduledMachine) *v1alpha1.ScheduledMachine {
	sm := read.DeepCopy()
	sm.Status.NodeRef = &v1alpha1.NodeReference{Name: "node"}
	conditions.Set(sm, metav1.Condition{Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.TaintsAppliedReason})
	return sm
}

// meanwhile simulates a status write by another controller.
func meanwhile(t *testing.T, c client.Client, read *v1alpha1.ScheduledMachine) {
	t.Helper()
	other := read.DeepCopy()
	conditions.Set(other, metav1.Condition{Type: v1alpha1.MachineReadyCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.MachineReadyReason})
	other.Status.Phase = v1alpha1.PhaseActive
	if err := c.Status().Update(t.Context(), other); err != nil {
		t.Fatal(err)
	}
}

func TestWriteSendsOneRequestOnlyIfOwnedFieldsChanged(t *testing.T) {
	g := NewWithT(t)
	c, writes, read := setUp(t)
	sm := tainted(read)
	sm.Status.Phase = v1alpha1.PhaseError // Another controller owns this field.
	w := Writer{Client: c, Recorder: record.NewFakeRecorder(1)}
	g.Expect(Write(t.Context(), w, part, read, sm)).To(Succeed())
	g.Expect(*writes).To(Equal(1))
	g.Expect(sm.Status.NodeRef.Name).To(Equal("node"))
	g.Expect(conditions.IsTrue(sm, v1alpha1.NodeTaintedCondition)).To(BeTrue())
	g.Expect(sm.Status.Phase).To(BeEmpty())
	g.Expect(Write(t.Context(), w, part, sm, sm.DeepCopy())).To(Succeed())
	g.Expect(*writes).To(Equal(1))
}

// A patch that contained unchanged fields, or replaced the whole status, could drop fields written by a later release.
func TestStatusPatchNamesOnlyTheChangedFieldsAndTheVersion(t *testing.T) {
	before := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Name: "batch", ResourceVersion: "7"}}
	before.Status.Phase = v1alpha1.PhaseActive
	before.Status.NextSize = "0"
	updated := before.DeepCopy()
	updated.Spec.KillSwitch = true
	updated.Status.NextSize = ""
	updated.Status.LastNodeName = "node"
	NewWithT(t).Expect(statusPatch{before}.Data(updated)).To(MatchJSON(`{"metadata": {"resourceVersion": "7"}, "status": {"nextSize": null, "lastNodeName": "node"}}`))
}

// kubectl wait checks the observedGeneration of a condition.
func TestWriteKeepsObservedGenerationOfUnchangedConditions(t *testing.T) {
	g := NewWithT(t)
	c, _, read := setUp(t)
	w := Writer{Client: c, Recorder: record.NewFakeRecorder(2)}
	g.Expect(Write(t.Context(), w, part, read.DeepCopy(), tainted(read))).To(Succeed())
	g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(read), read)).To(Succeed())
	read.Generation, read.Spec.KillSwitch = 2, true
	g.Expect(c.Update(t.Context(), read)).To(Succeed())

	sm := read.DeepCopy()
	sm.Status.NodeRef = nil
	g.Expect(Write(t.Context(), w, part, read, sm)).To(Succeed())
	g.Expect(sm.Status.NodeRef).To(BeNil())
	g.Expect(conditions.Get(sm, v1alpha1.NodeTaintedCondition).ObservedGeneration).To(BeEquivalentTo(1))
}

func TestWritePreservesConcurrentChanges(t *testing.T) {
	g := NewWithT(t)
	c, _, read := setUp(t)
	meanwhile(t, c, read)
	// After a conflict, Write retries only with a live reader. Otherwise, the next reconcile writes the status.
	for _, w := range []Writer{{Client: c}, {Client: c, Live: c, Recorder: record.NewFakeRecorder(1)}} {
		g.Expect(Write(t.Context(), w, part, read, tainted(read))).To(Succeed())
		now := &v1alpha1.ScheduledMachine{}
		g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(read), now)).To(Succeed())
		g.Expect(conditions.IsTrue(now, v1alpha1.NodeTaintedCondition)).To(Equal(w.Live != nil))
		g.Expect(conditions.IsTrue(now, v1alpha1.MachineReadyCondition)).To(BeTrue())
		g.Expect(now.Status.Phase).To(Equal(v1alpha1.PhaseActive))
	}
}

func TestWriteCacheAvoidsConflictsWithOwnWrites(t *testing.T) {
	g := NewWithT(t)
	c, writes, read := setUp(t)
	w := Writer{Client: c, Live: c, Cache: NewWriteCache(), Recorder: record.NewFakeRecorder(2)}
	for range 2 { // The same result is not written twice.
		g.Expect(Write(t.Context(), w, part, read, tainted(read))).To(Succeed())
		g.Expect(*writes).To(Equal(1))
	}
	phase := OwnedFields[*v1alpha1.ScheduledMachine]{Copy: func(from, to *v1alpha1.ScheduledMachine) { to.Status.Phase = from.Status.Phase }}
	sm := read.DeepCopy()
	sm.Status.Phase = v1alpha1.PhaseActive
	g.Expect(Write(t.Context(), w, phase, read, sm)).To(Succeed())
	g.Expect(*writes).To(Equal(2))
	g.Expect(conditions.IsTrue(sm, v1alpha1.NodeTaintedCondition)).To(BeTrue(), "another controller's condition is kept")

	meanwhile(t, c, sm)
	sm = tainted(read)
	sm.Status.NodeRef.Name = "another"
	g.Expect(Write(t.Context(), w, part, read, sm)).To(Succeed())
	g.Expect(*writes).To(Equal(4), "the cache does not know about other writers")
	g.Expect(conditions.IsTrue(sm, v1alpha1.MachineReadyCondition)).To(BeTrue())
}

func TestWriteDropsStatusOfAnEditedOrRecreatedObject(t *testing.T) {
	g := NewWithT(t)
	c, _, read := setUp(t)
	w := Writer{Client: c, Live: c}
	edited := read.DeepCopy()
	edited.Generation, edited.Spec.KillSwitch = 2, true
	g.Expect(c.Update(t.Context(), edited)).To(Succeed())
	g.Expect(Write(t.Context(), w, part, read, tainted(read))).To(Succeed())
	live := &v1alpha1.ScheduledMachine{}
	g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(read), live)).To(Succeed())
	g.Expect(live.Status.Conditions).To(BeEmpty())

	g.Expect(c.Delete(t.Context(), live)).To(Succeed())
	again := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "batch", UID: "2", Generation: 1}}
	g.Expect(c.Create(t.Context(), again)).To(Succeed())
	g.Expect(Write(t.Context(), w, part, read, tainted(read))).To(Succeed())
	g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(read), live)).To(Succeed())
	g.Expect(live.Status.Conditions).To(BeEmpty())
}

// A reconcile that directly follows another can read a stale object.
func TestWriteEmitsOneEventForRepeatedChanges(t *testing.T) {
	for _, row := range []struct {
		what, by   string
		wantEvents int
	}{
		{"a new message", "", 1},
		{"a message that another controller has reported", v1alpha1.MachineReadyCondition, 1},
		{"a message that this controller has reported", v1alpha1.NodeTaintedCondition, 0},
	} {
		t.Run(row.what, func(t *testing.T) {
			g := NewWithT(t)
			c, _, read := setUp(t)
			if row.by != "" {
				Set(read, metav1.Condition{Type: row.by, Status: metav1.ConditionFalse, Reason: "Before", Message: "all is lost"})
				g.Expect(c.Status().Update(t.Context(), read)).To(Succeed())
			}
			events := record.NewFakeRecorder(2)
			for range 2 {
				sm := tainted(read)
				conditions.Set(sm, metav1.Condition{Type: v1alpha1.NodeTaintedCondition, Status: metav1.ConditionFalse, Reason: "Now", Message: "all is lost"})
				g.Expect(Write(t.Context(), Writer{Client: c, Live: c, Recorder: events}, part, read, sm)).To(Succeed())
			}
			g.Expect(events.Events).To(HaveLen(row.wantEvents))
		})
	}
}

func TestMetadataIsNotWrittenAfterAConflict(t *testing.T) {
	g := NewWithT(t)
	c, _, read := setUp(t)
	stale := read.DeepCopy()
	add := func(finalizer string) func(*v1alpha1.ScheduledMachine) {
		return func(sm *v1alpha1.ScheduledMachine) { sm.Finalizers = append(sm.Finalizers, finalizer) }
	}
	g.Expect(Metadata(t.Context(), c, read, add("example.com/a"))).To(BeTrue())
	g.Expect(Metadata(t.Context(), c, read, add("example.com/b"))).To(BeTrue())
	g.Expect(Metadata(t.Context(), c, stale, add("example.com/c"))).To(BeFalse())
	g.Expect(stale.Finalizers).To(BeEmpty())
	g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(read), read)).To(Succeed())
	g.Expect(read.Finalizers).To(Equal([]string{"example.com/a", "example.com/b"}))
}
