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

package sharedschedule

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fakeindex"
)

func TestComputeStatusReportsScheduleState(t *testing.T) {
	noon := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	edge, again := noon.Add(time.Hour), noon.Add(23*time.Hour)
	daily := func(start, end string) v1alpha1.Schedule {
		return v1alpha1.Schedule{Windows: []v1alpha1.Window{{Days: []string{"mon-sun"}, Start: start, End: end}}}
	}
	open := daily("11:00", "13:00")
	disabled, wrong, lacking := open, open, open
	disabled.Enabled, wrong.Timezone = ptr.To(false), "Berlin"
	lacking.ExceptionsFrom = []v1alpha1.ScheduleReference{{Name: "holidays"}}
	for _, row := range []struct {
		name                      string
		spec                      v1alpha1.Schedule
		active                    *bool
		activation, cleanup, next time.Time
		ready, message            string
	}{
		{"active", open, ptr.To(true), again, edge, edge, "True/InWindow", "Active until Tue 2026-12-01 13:00 UTC"},
		{"inactive", daily("13:00", "11:00"), ptr.To(false), edge, again, edge, "True/OutOfWindow", "Inactive until Tue 2026-12-01 13:00 UTC"},
		{"disabled", disabled, nil, time.Time{}, time.Time{}, time.Time{}, "True/Disabled", "spec.enabled is false"},
		{"invalid", wrong, nil, time.Time{}, time.Time{}, time.Time{}, "False/InvalidSpec", "spec.timezone: "},
		{"a referenced SharedSchedule is missing", lacking, nil, time.Time{}, time.Time{}, time.Time{}, "False/ScheduleNotFound", "There is no SharedSchedule holidays in namespace team"},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			s := &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Generation: 2}, Spec: row.spec}
			s.Status.Active = ptr.To(true)
			computeStatus(inputs.SharedObjects{SharedSchedule: s}, noon)
			ready := s.Status.Conditions[0]
			g.Expect(fmt.Sprintf("%s/%s", ready.Status, ready.Reason)).To(Equal(row.ready))
			g.Expect(ready.Message).To(HavePrefix(row.message))
			s.Status.Conditions = nil
			g.Expect(s.Status).To(Equal(v1alpha1.SharedScheduleStatus{
				Active: row.active, NextActivation: metav1.NewTime(row.activation), NextCleanup: metav1.NewTime(row.cleanup),
				NextTransitionTime: metav1.NewTime(row.next), ObservedGeneration: 2,
			}))
		})
	}
}

func TestReconcileKeepsAnExpiredOverrideForTheLongestGracePeriod(t *testing.T) {
	g, end := NewWithT(t), time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	scheme := runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	s := &v1alpha1.SharedSchedule{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "office", UID: "1"},
		Spec:       v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"0-23"}}, // Always active, so only the override causes a transition.
	}
	override := &v1alpha1.ScheduleOverride{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "office.sharedschedule"},
		Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStarted, Until: metav1.NewTime(end)},
	}
	c := fakeindex.NewClientBuilder(scheme).WithObjects(s, override).WithStatusSubresource(s).Build()
	for _, row := range []struct {
		after, again time.Duration
		exists       bool
		reason       string
	}{
		{-time.Hour, time.Hour, true, v1alpha1.OverriddenOnReason},
		{0, 24 * time.Hour, true, v1alpha1.InWindowReason},
		{24 * time.Hour, 0, false, v1alpha1.InWindowReason},
	} {
		r := &Reconciler{Client: c, Recorder: record.NewFakeRecorder(1), Clock: clocktesting.NewFakePassiveClock(end.Add(row.after))}
		g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(s)})).To(Equal(ctrl.Result{RequeueAfter: row.again}))
		g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(s), s)).To(Succeed())
		g.Expect(s.Status.Conditions).To(ConsistOf(HaveField("Reason", row.reason)))
		err := c.Get(t.Context(), client.ObjectKeyFromObject(override), override)
		g.Expect(client.IgnoreNotFound(err)).To(Succeed())
		g.Expect(err == nil).To(Equal(row.exists))
	}
}

func TestReconcileWarnsOnceBeforeAndAfterAListRunsOut(t *testing.T) {
	const day = 24 * time.Hour
	g, end := NewWithT(t), time.Date(2027, 12, 27, 0, 0, 0, 0, time.UTC)
	scheme := runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	s := &v1alpha1.SharedSchedule{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "holidays", UID: "1"},
		Spec:       v1alpha1.Schedule{Exceptions: []v1alpha1.Exception{{From: "2027-12-26", Active: new(false)}}},
	}
	c, recorder := fakeindex.NewClientBuilder(scheme).WithObjects(s).WithStatusSubresource(s).Build(), record.NewFakeRecorder(10)
	for _, row := range []struct {
		left, requeue time.Duration
		reason        string
		events        int
	}{
		{40 * day, 10 * day, v1alpha1.ExceptionsCurrentReason, 0},
		{30 * day, 30 * day, v1alpha1.ExceptionsRunningOutReason, 1},
		{day, day, v1alpha1.ExceptionsRunningOutReason, 1},
		{0, 0, v1alpha1.ExceptionsExpiredReason, 2},
	} {
		r := &Reconciler{Client: c, Recorder: recorder, Clock: clocktesting.NewFakePassiveClock(end.Add(-row.left))}
		g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(s)})).To(Equal(ctrl.Result{RequeueAfter: row.requeue}))
		g.Expect(c.Get(t.Context(), client.ObjectKeyFromObject(s), s)).To(Succeed())
		g.Expect(s.Status.CoversUntil).To(Equal("2027-12-26"))
		g.Expect(s.Status.Conditions).To(ContainElement(HaveField("Reason", row.reason)))
		g.Expect(recorder.Events).To(HaveLen(row.events))
	}
}

func TestComputeStatusReportsAMissingListDuringAnOverride(t *testing.T) {
	g, now := NewWithT(t), time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	s := &v1alpha1.SharedSchedule{Spec: v1alpha1.Schedule{ExceptionsFrom: []v1alpha1.ScheduleReference{{Name: "holidays"}}}}
	override := &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStarted, Until: metav1.NewTime(now.Add(time.Hour))}}
	computeStatus(inputs.SharedObjects{SharedSchedule: s, Override: override}, now)
	g.Expect(s.Status.Active).To(HaveValue(BeTrue()))
	g.Expect(s.Status.Conditions).To(ConsistOf(And(HaveField("Status", metav1.ConditionFalse), HaveField("Reason", v1alpha1.ScheduleNotFoundReason))))
}
