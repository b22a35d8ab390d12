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

package overview

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

type withoutBookings struct{ client.Reader }

func (r withoutBookings) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	_, denied := list.(*v1alpha1.BookingList)
	if denied {
		return apierrors.NewForbidden(v1alpha1.GroupVersion.WithResource("bookings").GroupResource(), "", nil)
	}
	return r.Reader.List(ctx, list, options...)
}

func TestReportIsHealthyForAUserWhoMayNotListBookings(t *testing.T) {
	for _, row := range []struct {
		hour         int
		reason, want string
	}{
		{12, v1alpha1.InWindowReason, "OK"},
		{22, v1alpha1.BookedReason, "Warning: Booked"},
		{22, v1alpha1.StartingEarlyReason, "Warning: Booked"},
	} {
		g := NewWithT(t)
		hours := fleetfixture.Weekdays("08:00", "18:00")
		f := &office{Fleet: fleetfixture.Fleet{Now: time.Date(2026, 12, 21, row.hour, 0, 0, 0, time.UTC)}}
		f.cluster = f.Cluster("dev")
		f.md = f.Deployment("dev", "workers", 3)
		f.Schedule(f.md, "office", hours, 3)
		f.Book("dev", "late", 0, time.Hour)
		f.reconcile(t, 0)
		conditions.Set(f.md, metav1.Condition{Type: pool.ReplicasScheduledCondition, Status: metav1.ConditionTrue, Reason: row.reason})
		conditions.Set(f.Machine("dev", "batch", hours, true), metav1.Condition{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionTrue, Reason: row.reason})

		report, err := Read(t.Context(), withoutBookings{f.Client()}, Options{Now: f.Now})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(report.Items).To(And(HaveLen(2), HaveEach(HaveField("State()", row.want))), row.reason)
		g.Expect(report.Healthy).To(BeTrue(), row.reason)
	}
}
