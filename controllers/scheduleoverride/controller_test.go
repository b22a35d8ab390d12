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

package scheduleoverride

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestReconcileWarnsAboutAndExpiresOverridesWithoutTarget(t *testing.T) {
	now, scheme := time.Date(2026, 12, 21, 12, 0, 0, 0, time.UTC), runtime.NewScheme()
	NewWithT(t).Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	for _, row := range []struct {
		name            string
		until           time.Time
		filter          string
		requeue         time.Duration
		warned, deleted bool
	}{
		{name: "typo.scheduledmachine", until: now.Add(time.Minute), requeue: time.Minute, warned: true},
		{name: "office.scheduledpool", until: now.Add(time.Hour), requeue: recheckInterval, warned: true},
		{name: "endless.scheduledmachine", requeue: recheckInterval, warned: true},
		{name: "expired.sharedschedule", until: now, deleted: true},
		{name: "office.scheduledmachine", until: now, requeue: recheckInterval},
		{name: "filtered.scheduledmachine", until: now, filter: "other"},
		{name: "office.futurekind", until: now},
	} {
		t.Run(row.name, func(t *testing.T) {
			g, recorder := NewWithT(t), record.NewFakeRecorder(1)
			override := &v1alpha1.ScheduleOverride{ObjectMeta: metav1.ObjectMeta{Namespace: "a", Name: row.name}, Spec: v1alpha1.ScheduleOverrideSpec{Until: metav1.NewTime(row.until)}}
			c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(override, &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "a", Name: "office"}}).Build()
			r := &Reconciler{Client: c, Recorder: recorder, Clock: clocktesting.NewFakePassiveClock(now), WatchFilterValue: row.filter}
			key := client.ObjectKeyFromObject(override)
			g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: key})).To(Equal(ctrl.Result{RequeueAfter: row.requeue}))
			g.Expect(len(recorder.Events) > 0).To(Equal(row.warned))
			g.Expect(apierrors.IsNotFound(c.Get(t.Context(), key, override))).To(Equal(row.deleted))
		})
	}
}

func TestReconcileEndsAStopWithTheDrainOnlyAfterThePoolHasSeenIt(t *testing.T) {
	until, scheme := metav1.NewTime(time.Date(2026, 12, 21, 23, 0, 0, 0, time.UTC)), runtime.NewScheme()
	NewWithT(t).Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	own, shared := &v1alpha1.ActiveOverride{Until: until}, &v1alpha1.ActiveOverride{Until: metav1.NewTime(until.Add(time.Hour))}

	for name, row := range map[string]struct {
		active, ready string
		shown         *v1alpha1.ActiveOverride
		deleted       bool
	}{
		"the status predates the stop":      {v1alpha1.OutOfWindowReason, v1alpha1.PoolAboveSizeReason, nil, false},
		"the status shows an earlier stop":  {v1alpha1.OverriddenOffReason, v1alpha1.PoolAboveSizeReason, shared, false},
		"the Nodes are being drained":       {v1alpha1.OverriddenOffReason, v1alpha1.PoolScalingDownReason, own, false},
		"the drain has ended":               {v1alpha1.OverriddenOffReason, v1alpha1.PoolAtSizeReason, own, true},
		"a disabled schedule shows no stop": {v1alpha1.StoppedWhileDisabledReason, v1alpha1.PoolAtSizeReason, nil, true},
	} {
		t.Run(name, func(t *testing.T) {
			sp := &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: "office"}, Status: v1alpha1.ScheduledPoolStatus{
				Override:   row.shown,
				Conditions: []metav1.Condition{{Type: v1alpha1.ScheduleActiveCondition, Reason: row.active}, {Type: v1alpha1.ReadyCondition, Reason: row.ready}},
			}}
			stop := &v1alpha1.ScheduleOverride{
				ObjectMeta: metav1.ObjectMeta{Name: "office.scheduledpool"},
				Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: until, EndsWithDrain: true},
			}
			r := &Reconciler{Client: fake.NewClientBuilder().WithScheme(scheme).WithObjects(sp, stop).Build()}

			g, key := NewWithT(t), client.ObjectKeyFromObject(stop)
			g.Expect(r.Reconcile(t.Context(), ctrl.Request{NamespacedName: key})).Error().NotTo(HaveOccurred())
			g.Expect(apierrors.IsNotFound(r.Client.Get(t.Context(), key, stop))).To(Equal(row.deleted))
		})
	}
}
