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

package bookings_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
)

var (
	noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	dev  = client.ObjectKey{Namespace: "team", Name: "dev"}
)

// change modifies a Booking for a test case.
type change func(*v1alpha1.Booking)

// booking returns a Booking of the Cluster dev that was created at noon and ends two hours later.
func booking(name string, changes ...change) *v1alpha1.Booking {
	b := &v1alpha1.Booking{
		ObjectMeta: metav1.ObjectMeta{Namespace: dev.Namespace, Name: name, CreationTimestamp: metav1.NewTime(noon)},
		Spec:       v1alpha1.BookingSpec{ClusterName: dev.Name, Until: metav1.NewTime(noon.Add(2 * time.Hour))},
	}
	for _, c := range changes {
		c(b)
	}
	return b
}

func from(afterNoon time.Duration) change {
	return func(b *v1alpha1.Booking) { b.Spec.From = metav1.NewTime(noon.Add(afterNoon)) }
}

func until(afterNoon time.Duration) change {
	return func(b *v1alpha1.Booking) { b.Spec.Until = metav1.NewTime(noon.Add(afterNoon)) }
}

func ofMachine(name string) change {
	return func(b *v1alpha1.Booking) { b.Spec.ScheduledMachine = name }
}

func ready(status metav1.ConditionStatus, reason string) change {
	return func(b *v1alpha1.Booking) {
		b.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ReadyCondition, Status: status, Reason: reason}}
	}
}

var ended = ready(metav1.ConditionFalse, v1alpha1.BookingEndedReason)

func edited(b *v1alpha1.Booking)           { b.Generation++ }
func terminating(b *v1alpha1.Booking)      { b.DeletionTimestamp = new(metav1.NewTime(noon)) }
func ofOtherCluster(b *v1alpha1.Booking)   { b.Spec.ClusterName = "prod" }
func inOtherNamespace(b *v1alpha1.Booking) { b.Namespace = "other" }

func names(all []*v1alpha1.Booking) (found []string) {
	for _, b := range all {
		found = append(found, b.Name)
	}
	return found
}

// reader lists the Bookings of a namespace, or fails.
type reader struct {
	client.Reader
	all []*v1alpha1.Booking
	err error
}

func (r reader) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	namespace := (&client.ListOptions{}).ApplyOptions(options).Namespace
	result := list.(*v1alpha1.BookingList)
	for _, b := range r.all {
		if namespace == "" || b.Namespace == namespace {
			result.Items = append(result.Items, *b)
		}
	}
	return r.err
}

func TestReadReturnsTheOpenBookingsOfACluster(t *testing.T) {
	for name, row := range map[string]struct {
		all               []*v1alpha1.Booking
		accepted, invalid []string
	}{
		"sorted by start, then by name": {
			all:      []*v1alpha1.Booking{booking("a", from(time.Hour)), booking("c"), booking("b")},
			accepted: []string{"b", "c", "a"},
		},
		"a start before the creation gives no precedence": {
			all:      []*v1alpha1.Booking{booking("b", from(-time.Hour)), booking("a")},
			accepted: []string{"a", "b"},
		},
		"of a ScheduledMachine":       {all: []*v1alpha1.Booking{booking("a", ofMachine("gpu"))}, accepted: []string{"a"}},
		"of another Cluster":          {all: []*v1alpha1.Booking{booking("a", ofOtherCluster)}},
		"in another namespace":        {all: []*v1alpha1.Booking{booking("a", inOtherNamespace)}},
		"terminating":                 {all: []*v1alpha1.Booking{booking("a", terminating)}},
		"ended":                       {all: []*v1alpha1.Booking{booking("a", ended)}},
		"extended after it had ended": {all: []*v1alpha1.Booking{booking("a", ended, edited)}, accepted: []string{"a"}},
		"invalid": {
			all:      []*v1alpha1.Booking{booking("a", from(3*time.Hour)), booking("b")},
			accepted: []string{"b"}, invalid: []string{"a"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			set, err := bookings.Read(t.Context(), reader{all: row.all}, dev)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(names(set.Accepted)).To(Equal(row.accepted))
			g.Expect(names(set.Invalid)).To(Equal(row.invalid))
			g.Expect(set.BeyondLimit).To(BeEmpty())
		})
	}
}

func TestReadLeavesOutTheLastBookingThatIsNotInUse(t *testing.T) {
	upcoming := ready(metav1.ConditionFalse, v1alpha1.BookingUpcomingReason)
	for name, row := range map[string]struct {
		last        change
		beyondLimit []string
	}{
		"the last one is upcoming": {upcoming, []string{"last"}},
		"the last one is starting": {ready(metav1.ConditionFalse, v1alpha1.BookingStartingReason), []string{"job-0999"}},
		"the last one is Ready":    {ready(metav1.ConditionTrue, "NodesReady"), []string{"job-0999"}},
		"the last one has ended":   {ended, nil},
		"the last one is invalid":  {until(0), nil},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			all := []*v1alpha1.Booking{booking("last", from(time.Hour), row.last)}
			for i := range 1000 {
				all = append(all, booking(fmt.Sprintf("job-%04d", i), from(time.Minute), upcoming))
			}
			set, err := bookings.Read(t.Context(), reader{all: all}, dev)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(set.Accepted).To(HaveLen(1000))
			g.Expect(names(set.BeyondLimit)).To(Equal(row.beyondLimit))
		})
	}
}

func TestReadFailsUnlessBookingsAreNotInstalledOrDenied(t *testing.T) {
	resource := schema.GroupResource{Resource: "bookings"}
	for name, row := range map[string]struct {
		err   error
		fails bool
	}{
		"the CRD is not installed": {&meta.NoKindMatchError{}, false},
		"the CRD was deleted":      {apierrors.NewNotFound(resource, ""), false},
		"the request is denied":    {apierrors.NewForbidden(resource, "", errors.New("no Role")), false},
		"the request times out":    {context.DeadlineExceeded, true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			set, err := bookings.Read(t.Context(), reader{err: row.err}, dev)
			g.Expect(set).To(BeZero())
			g.Expect(err != nil).To(Equal(row.fails), "error: %v", err)
		})
	}
}

func TestOfMachineReturnsOnlyTheBookingsThatNameIt(t *testing.T) {
	sm := &v1alpha1.ScheduledMachine{
		ObjectMeta: metav1.ObjectMeta{Namespace: dev.Namespace, Name: "gpu"},
		Spec:       v1alpha1.ScheduledMachineSpec{ClusterName: dev.Name},
	}
	for name, row := range map[string]struct {
		second *v1alpha1.Booking
		want   []string
	}{
		"a second Booking of the ScheduledMachine": {booking("b", ofMachine("gpu")), []string{"a", "b"}},
		"a Booking of another ScheduledMachine":    {booking("b", ofMachine("arm")), []string{"a"}},
		"a Booking of the Cluster's pools":         {booking("b"), []string{"a"}},
		"a Booking that names another Cluster":     {booking("b", ofMachine("gpu"), ofOtherCluster), []string{"a"}},
		"an invalid Booking":                       {booking("b", ofMachine("gpu"), from(3*time.Hour)), []string{"a"}},
	} {
		t.Run(name, func(t *testing.T) {
			all := []*v1alpha1.Booking{booking("a", ofMachine("gpu")), row.second}
			NewWithT(t).Expect(bookings.OfMachine(t.Context(), reader{all: all}, sm)).To(WithTransform(names, Equal(row.want)))
		})
	}
}

func TestOfMachineLeavesOutABookingBeyondTheLimit(t *testing.T) {
	sm := &v1alpha1.ScheduledMachine{
		ObjectMeta: metav1.ObjectMeta{Namespace: dev.Namespace, Name: "gpu"},
		Spec:       v1alpha1.ScheduledMachineSpec{ClusterName: dev.Name},
	}
	all := []*v1alpha1.Booking{booking("first", ofMachine("gpu")), booking("last", ofMachine("gpu"), from(time.Hour))}
	for i := range bookings.Limit - 1 {
		all = append(all, booking(fmt.Sprintf("job-%04d", i), from(time.Minute)))
	}
	NewWithT(t).Expect(bookings.OfMachine(t.Context(), reader{all: all}, sm)).To(WithTransform(names, Equal([]string{"first"})))
}

func TestValidateNamesTheFieldAndItsProblem(t *testing.T) {
	const month = 31 * 24 * time.Hour
	ofPool := func(b *v1alpha1.Booking) { b.Spec.ScheduledPool = "peak" }
	withoutEnd := func(b *v1alpha1.Booking) { b.Spec.Until = metav1.Time{} }
	for name, row := range map[string]struct {
		booking *v1alpha1.Booking
		problem string
	}{
		"31 days from its creation":     {booking("a", until(month)), ""},
		"31 days from a later start":    {booking("a", from(time.Hour), until(month+time.Hour)), ""},
		"longer from its creation":      {booking("a", until(month+time.Second)), "spec.until: .*at most 31 days after the creation"},
		"longer from its start":         {booking("a", from(0), until(month+time.Second)), "spec.until: .*at most 31 days after from"},
		"no end":                        {booking("a", withoutEnd), "spec.until: .*must be a time"},
		"an end at its start":           {booking("a", from(time.Hour), until(time.Hour)), "spec.until: .*must be later than from"},
		"a pool and a ScheduledMachine": {booking("a", ofPool, ofMachine("gpu")), "spec.scheduledMachine: .*cannot be combined with scheduledPool"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			errs := bookings.Validate(row.booking)
			if row.problem == "" {
				g.Expect(errs).To(BeEmpty())
				return
			}
			g.Expect(errs).To(ConsistOf(MatchError(MatchRegexp(row.problem))))
		})
	}
}

func TestRemainingListsEachUnfinishedBookingOnce(t *testing.T) {
	all := []*v1alpha1.Booking{booking("later", from(90*time.Minute)), booking("running"), booking("over", until(time.Hour)), booking("running")}
	NewWithT(t).Expect(names(bookings.Remaining(all, noon.Add(time.Hour)))).To(Equal([]string{"running", "later"}))
}

func TestChangedAcceptsTheUpdatesThatAffectASchedule(t *testing.T) {
	for name, row := range map[string]struct {
		update   change
		accepted bool
	}{
		"an edit":              {edited, true},
		"the end":              {ended, true},
		"a deletion":           {terminating, true},
		"a replacement":        {func(b *v1alpha1.Booking) { b.UID = "new" }, true},
		"a report of progress": {ready(metav1.ConditionFalse, v1alpha1.BookingStartingReason), false},
	} {
		t.Run(name, func(t *testing.T) {
			update := event.UpdateEvent{ObjectOld: booking("a"), ObjectNew: booking("a", row.update)}
			NewWithT(t).Expect(bookings.Changed().Update(update)).To(Equal(row.accepted))
		})
	}
}
