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

package schedule

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestRequestAtReturnsTheUserWhoCausesTheState(t *testing.T) {
	hour := func(h int) metav1.Time { return metav1.NewTime(time.Date(2026, 12, 17, h, 0, 0, 0, time.UTC)) }
	overridden := func(state v1alpha1.OverrideState) *v1alpha1.ScheduleOverride {
		return &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: state, Until: hour(23), By: "bob", Reason: "repair"}}
	}
	anna := Request{User: "anna", Reason: "release"}
	bob := Request{User: "bob", Reason: "repair"}
	for name, row := range map[string]struct {
		hour     int
		override *v1alpha1.ScheduleOverride
		request  Request
		message  string
	}{
		"outside the windows":         {0, nil, Request{}, "outside the window"},
		"an early start of a Booking": {1, nil, anna, `(Booking tests by anna, "release")`},
		"a Booking":                   {2, nil, anna, "by anna"},
		"an early start of a window":  {7, nil, Request{}, "08:00 UTC."},
		"a Booking within a window":   {10, nil, Request{}, "in the window"},
		"a stop during a Booking":     {2, overridden(v1alpha1.OverrideStopped), bob, "stopped by bob"},
		"a start":                     {0, overridden(v1alpha1.OverrideStarted), bob, "started by bob"},
		"a reclaim":                   {10, overridden(v1alpha1.OverrideReclaimed), bob, "reclaimed"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			booking := func(from, until int) *v1alpha1.Booking {
				return &v1alpha1.Booking{
					ObjectMeta: metav1.ObjectMeta{Name: "tests"},
					Spec:       v1alpha1.BookingSpec{From: hour(from), Until: hour(until), By: anna.User, Reason: anna.Reason},
				}
			}
			plan, errs := NewPlan(Inputs{
				Own:      v1alpha1.Schedule{Windows: []v1alpha1.Window{{Days: []string{"mon-sun"}, Start: "08:00", End: "18:00"}}},
				Bookings: []*v1alpha1.Booking{booking(2, 3), booking(8, 11)}, Override: row.override, Early: time.Hour,
			}, field.NewPath("schedule"))
			g.Expect(errs).To(BeEmpty())
			state := plan.At(hour(row.hour).Time)
			g.Expect(plan.RequestAt(hour(row.hour).Time, state)).To(Equal(row.request))
			g.Expect(state.Message).To(ContainSubstring(row.message))
		})
	}
}
