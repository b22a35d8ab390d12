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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/parent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

func overrideUntil(end time.Time) *v1alpha1.ScheduleOverride {
	return &v1alpha1.ScheduleOverride{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "worker.scheduledmachine"},
		Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStarted, Until: metav1.NewTime(end)},
	}
}

func TestReconcileOverrideDeletesExpiredOverride(t *testing.T) {
	changed := func(o *v1alpha1.ScheduleOverride) { o.Spec.Reason = "later" }
	for _, row := range []struct {
		name          string
		end           time.Time
		shuttingDown  bool
		meanwhile     func(*v1alpha1.ScheduleOverride)
		there, itsOwn bool
	}{
		{"expired", noon, false, nil, false, false},
		{"expired during a shutdown", noon, true, nil, true, true},
		{"expired but edited concurrently", noon, false, changed, true, false},
		{"in effect", noon.Add(time.Second), false, nil, true, true},
		{"in effect and edited concurrently", noon.Add(time.Second), false, changed, true, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			r := &Reconciler{Client: fake.NewClientBuilder().WithScheme(newScheme()).WithObjects(overrideUntil(row.end)).Build()}
			now := overrideUntil(row.end)
			g.Expect(r.Client.Get(t.Context(), client.ObjectKeyFromObject(now), now)).To(Succeed())
			s := newStatusBuilder(newObserved(schedule.On, running), step{}, nil)
			s.inputs.Override = now.DeepCopy()
			if row.shuttingDown {
				s.machine.Annotations = map[string]string{v1alpha1.ShutdownSinceAnnotation: noon.Format(time.RFC3339)}
			}
			if row.meanwhile != nil {
				row.meanwhile(now)
				g.Expect(r.Client.Update(t.Context(), now)).To(Succeed())
			}
			g.Expect(r.reconcileOverride(t.Context(), s)).To(Succeed())
			g.Expect(s.refreshAt.IsZero()).To(Equal(row.end.Equal(noon)), "the expiry need not be a transition")
			err := r.Client.Get(t.Context(), client.ObjectKeyFromObject(now), now)
			g.Expect(client.IgnoreNotFound(err)).To(Succeed())
			g.Expect(err == nil).To(Equal(row.there))
			g.Expect(err == nil && parent.IsRecorded(now, s.sm)).To(Equal(row.itsOwn))
		})
	}
}

// An override stopped the SharedSchedule for the last two minutes of its window.
func TestShutdownSinceSurvivesSharedOverrideExpiry(t *testing.T) {
	g, o, stopped, begun := NewWithT(t), newObserved(schedule.Off, running), overrideUntil(noon), noon.Add(-2*time.Minute)
	stopped.Spec.State = v1alpha1.OverrideStopped
	office := &v1alpha1.SharedSchedule{Spec: v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}, HoursOfDay: []string{"9-11"}}}
	o.sm.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "office"}}
	o.machine.Annotations = map[string]string{v1alpha1.ShutdownSinceAnnotation: begun.Format(time.RFC3339Nano)}
	o = evaluateSchedule(inputs.Objects{
		ScheduledMachine: o.sm, Cluster: o.cluster, Machine: o.machine, SharedOverride: stopped, Shared: schedule.Shared{{Namespace: "team", Name: "office"}: office},
	}, noon)
	since, recorded := o.shutdownSince()
	g.Expect(o.reason).To(Equal(v1alpha1.OutOfWindowReason))
	g.Expect(since).To(BeTemporally("==", begun))
	g.Expect(recorded).To(BeTrue())
}

func TestReconcileOverrideRequeuesAtSharedOverrideExpiry(t *testing.T) {
	g, s, end := NewWithT(t), newStatusBuilder(newObserved(schedule.On), step{}, nil), noon.Add(time.Second)
	s.inputs.SharedOverride = overrideUntil(end)
	g.Expect((&Reconciler{}).reconcileOverride(t.Context(), s)).To(Succeed())
	g.Expect(s.refreshAt).To(BeTemporally("==", end), "the expiry need not be a transition")
}
