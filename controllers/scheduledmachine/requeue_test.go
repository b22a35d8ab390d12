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
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

func TestShouldDeferStatus(t *testing.T) {
	now := time.Now()
	for _, row := range []struct {
		what   string
		making int32
		change func(s *statusBuilder)
		later  bool
	}{
		{"while others are made", 1, func(*statusBuilder) {}, true},
		{"while none is", 0, func(*statusBuilder) {}, false},
		{"in the reconcile that made it", 0, func(s *statusBuilder) { s.justCreated = true }, true},
		{"of an older Machine", 1, func(s *statusBuilder) { s.machine.CreationTimestamp = metav1.NewTime(now.Add(-time.Minute)) }, false},
		{"that it is to go", 1, func(s *statusBuilder) { s.want = schedule.Gone }, false},
		{"that it waits for something", 1, func(s *statusBuilder) { s.next = waitFor("Waiting", "for the previous Machine") }, false},
		{"what a person has to mend", 1, func(s *statusBuilder) { s.problem = status.NewProblem("Failed", "because") }, false},
		{"just before an edge", 1, func(s *statusBuilder) { s.nextCleanup = now.Add(time.Second) }, false},
		{"long before an edge", 1, func(s *statusBuilder) { s.nextCleanup = now.Add(time.Hour) }, true},
	} {
		t.Run(row.what, func(t *testing.T) {
			sm := &v1alpha1.ScheduledMachine{}
			s := newStatusBuilder(observed{sm: sm, desiredState: desiredState{want: schedule.On}, machine: &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{CreationTimestamp: metav1.NewTime(now)}}}, step{}, nil)
			row.change(s)
			r := &Reconciler{Clock: clocktesting.NewFakePassiveClock(now)}
			r.creationsInFlight.Store(row.making)
			NewWithT(t).Expect(r.shouldDeferStatus(s)).To(Equal(row.later))
		})
	}
}

func TestRequeueAfter(t *testing.T) {
	for _, row := range []struct {
		name string
		at   evaluation
		due  time.Time // of the step
		want time.Duration
	}{
		{"nothing is ever due", evaluation{}, time.Time{}, 0},
		{"the nearer edge", evaluation{nextActivation: noon.Add(time.Hour), nextCleanup: noon.Add(time.Minute)}, time.Time{}, time.Minute},
		{"the end of the grace", evaluation{nextActivation: noon.Add(time.Hour)}, noon.Add(time.Second), time.Second},
		{"due this very instant is not never", evaluation{nextCleanup: noon}, time.Time{}, time.Millisecond},
	} {
		t.Run(row.name, func(t *testing.T) {
			s := &statusBuilder{observed: observed{evaluation: row.at}, next: step{requeueAt: row.due}}
			NewWithT(t).Expect(s.requeueAfter(noon)).To(Equal(row.want))
		})
	}
}
