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
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
)

// newReportedOffice returns the office fixture with the status that the current manager publishes.
func newReportedOffice(t *testing.T) *office {
	hours := fleetfixture.Weekdays("08:00", "18:00")
	f := &office{Fleet: fleetfixture.Fleet{Now: time.Date(2026, 12, 21, 12, 0, 0, 0, time.UTC)}}
	f.cluster = f.Cluster("dev")
	f.sm = f.Machine("dev", "batch", hours, true)
	f.sm.Status.NextChange = new(metav1.NewTime(f.Now.Add(5 * time.Hour)))
	f.md = f.Deployment("dev", "workers", 3)
	f.sp = f.Schedule(f.md, "office", hours, 3)
	f.reconcile(t, 0)
	f.sp.Status.ReadyNodes = new(int32(3))
	f.sp.Status.NextChange = *f.sm.Status.NextChange
	f.sp.Status.PoolStatuses = []v1alpha1.PoolStatus{{
		Kind: "MachineDeployment", Name: "workers", ReadyNodes: 3, Ready: metav1.ConditionTrue, Reason: v1alpha1.PoolAtSizeReason,
		Verdict: v1alpha1.Verdict{Severity: v1alpha1.SeverityOK, Reason: v1alpha1.PoolAtSizeReason},
	}}
	status.Publish(f.sm, f.Now)
	status.Publish(f.sp, f.Now)
	return f
}

// withManagedFields restores the managedFields, which the fake client omits from a list.
type withManagedFields struct {
	client.Reader
	objects []client.Object
}

func (c withManagedFields) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	if err := c.Reader.List(ctx, list, options...); err != nil {
		return err
	}
	return meta.EachListItem(list, func(item runtime.Object) error {
		for _, o := range c.objects {
			if o.GetName() == item.(client.Object).GetName() {
				item.(client.Object).SetManagedFields(o.GetManagedFields())
			}
		}
		return nil
	})
}

// rows returns each item as "dev md/workers OK", and whether the fleet is healthy.
func (f *office) rows(t *testing.T) (rows []string, healthy bool) {
	c := f.Client()
	r, err := Read(t.Context(), withManagedFields{c, f.Objects}, Options{Now: f.Now})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	for _, item := range r.Items {
		rows = append(rows, fmt.Sprint(item.Cluster, " ", item.Ref(), " ", item.State()))
	}
	return rows, r.Healthy
}

func (f *office) editedAgo(o client.Object, age time.Duration) {
	entry := metav1.ManagedFieldsEntry{Manager: "kubectl", Operation: metav1.ManagedFieldsOperationUpdate, APIVersion: "v1", FieldsType: "FieldsV1"}
	entry.FieldsV1 = metav1.NewFieldsV1(`{"f:spec": {"f:clusterName": {}}}`)
	entry.Time = new(metav1.NewTime(f.Now.Add(-age)))
	o.SetManagedFields([]metav1.ManagedFieldsEntry{entry})
}

func TestReportShowsTheOutageOfAClusterWithoutAControlPlane(t *testing.T) {
	g, f := NewWithT(t), newReportedOffice(t)
	f.cluster.Status.Initialization = clusterv1.ClusterInitializationStatus{InfrastructureProvisioned: new(true)}
	f.cluster.Status.Conditions = []metav1.Condition{
		{Type: clusterv1.ClusterControlPlaneMachinesReadyCondition, Status: metav1.ConditionTrue, Reason: clusterv1.ClusterControlPlaneMachinesReadyNoReplicasReason},
		{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionFalse},
	}
	rows, healthy := f.rows(t)
	g.Expect(rows).To(ContainElement(HaveSuffix(v1alpha1.ClusterUnreachableReason)))
	g.Expect(healthy).To(BeFalse())
}

func TestReportAllowsTheManagerOneMinute(t *testing.T) {
	const pending, stale = " StatusPending", " Unknown: StatusOutOfDate"
	for _, row := range []struct {
		name     string
		change   func(f *office, age time.Duration)
		affected []string
	}{
		{"a transition", func(f *office, age time.Duration) { f.Now = f.Now.Add(5*time.Hour + age) }, []string{"md/workers", "sm/batch"}},
		{"an edit", func(f *office, age time.Duration) {
			f.sp.Generation++
			f.editedAgo(f.sp, age)
		}, []string{"md/workers"}},
		{"an override", func(f *office, age time.Duration) {
			for _, target := range []client.Object{f.sm, f.sp} {
				stop := f.Start(target, time.Hour)
				stop.Spec.State = v1alpha1.OverrideStopped
				stop.CreationTimestamp = metav1.NewTime(f.Now.Add(-age))
			}
		}, []string{"md/workers", "sm/batch"}},
		{"a count above that of Cluster API", func(f *office, age time.Duration) {
			f.md.Status.ReadyReplicas = new(int32(2))
			f.editedAgo(f.md, age)
		}, []string{"md/workers"}},
	} {
		for age, want := range map[time.Duration]string{59 * time.Second: pending, 61 * time.Second: stale} {
			t.Run(fmt.Sprint(row.name, " ", age, " ago"), func(t *testing.T) {
				g := NewWithT(t)
				f := newReportedOffice(t)
				row.change(f, age)
				rows, healthy := f.rows(t)
				for _, ref := range row.affected {
					g.Expect(rows).To(ContainElement("dev " + ref + want))
				}
				g.Expect(healthy).To(Equal(want == pending))
			})
		}
	}
}

func TestBookingWithoutStatusMakesItsPoolsUnknownAfterOneMinute(t *testing.T) {
	g := NewWithT(t)
	f := newReportedOffice(t)
	booking := f.Book("dev", "wake", 0, time.Hour)
	booking.Status.Conditions = nil
	booking.CreationTimestamp = metav1.NewTime(f.Now)
	rows, _ := f.rows(t)
	g.Expect(rows).To(ConsistOf("dev md/workers OK", "dev sm/batch OK"))
	f.Now = f.Now.Add(61 * time.Second)
	rows, healthy := f.rows(t)
	g.Expect(rows).To(ConsistOf("dev booking/wake Unknown: StatusOutOfDate", "dev md/workers Unknown: StatusOutOfDate", "dev sm/batch OK"))
	g.Expect(healthy).To(BeFalse())
}

func TestHolidayListIsAProblemOnlyIfItHasRunOutAndHasUsers(t *testing.T) {
	for _, row := range []struct {
		reason  string
		users   int32
		want    string
		healthy bool
	}{
		{v1alpha1.ExceptionsRunningOutReason, 1, "Warning: ExceptionsRunningOut", true},
		{v1alpha1.ExceptionsExpiredReason, 1, "Problem: ExceptionsExpired", false},
		{v1alpha1.ExceptionsExpiredReason, 0, "OK", true},
		{v1alpha1.ExceptionsRunningOutReason, 0, "OK", true},
	} {
		g := NewWithT(t)
		f := newReportedOffice(t)
		holidays := &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "holidays"}}
		holidays.Status.Users = &row.users
		holidays.Status.Conditions = f.Ready(metav1.ConditionTrue, v1alpha1.OutOfWindowReason, "")
		conditions.Set(holidays, metav1.Condition{Type: v1alpha1.ExceptionsCurrentCondition, Status: metav1.ConditionFalse, Reason: row.reason})
		status.Publish(holidays, f.Now)
		f.Objects = append(f.Objects, holidays)
		rows, healthy := f.rows(t)
		g.Expect(rows).To(ContainElement(" sharedschedule/holidays " + row.want))
		g.Expect(healthy).To(Equal(row.healthy), row.want)
	}
}

func TestReportPrintsTheVerdictOnAGroupedPool(t *testing.T) {
	f := newReportedOffice(t)
	f.sp.Status.PoolStatuses = nil
	f.sp.Status.Pools = new(int32(101))
	f.sp.Status.OmittedPoolGroups = []v1alpha1.PoolGroup{{
		Kind: "MachineDeployment", Names: []string{"workers"}, Verdict: status.VerdictOf(health.Of(v1alpha1.PoolScalingBlockedReason, "")),
	}}
	status.Publish(f.sp, f.Now)
	rows, _ := f.rows(t)
	NewWithT(t).Expect(rows).To(ConsistOf("dev md/workers Problem: ScalingBlocked", "dev sm/batch OK"))
}

func TestTextEndsWithTheFailedHostsOfALargeFleet(t *testing.T) {
	g := NewWithT(t)
	f := fleetfixture.Fleet{Now: time.Date(2026, 12, 21, 6, 0, 0, 0, time.UTC)}
	f.Cluster("dev")
	for i := range 300 {
		sm := f.Machine("dev", fmt.Sprint("pc-", i), fleetfixture.Weekdays("08:00", "18:00"), false)
		if i == 77 {
			sm.Status.LastFailedWindow = status.NewFailedWindow(f.Now.Add(-71*time.Hour), v1alpha1.NoNodeYetReason, "The host has not joined")
		}
		status.Publish(sm, f.Now)
	}
	report, err := Read(t.Context(), f.Client(), Options{Now: f.Now})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(report.Healthy).To(BeTrue())
	var text strings.Builder
	g.Expect(report.Text(&text, TextOptions{})).To(Succeed())
	g.Expect(text.String()).To(MatchRegexp(`\nNeeds attention\n.* sm/pc-77: .*2026-12-18 08:00 CET.*The host has not joined\n\n.*1 Warning, 299 OK.\n.*\n$`))
}

func TestReadTrustsTheManagersCountInAClusterWithoutAControlPlane(t *testing.T) {
	g := NewWithT(t)
	f := newReportedOffice(t)
	f.cluster.Spec.ControlPlaneRef = clusterv1.ContractVersionedObjectReference{}
	f.cluster.Status.Conditions = []metav1.Condition{
		{Type: clusterv1.ClusterControlPlaneMachinesReadyCondition, Reason: clusterv1.ClusterControlPlaneMachinesReadyNoReplicasReason},
	}
	f.md.Status.ReadyReplicas = new(int32(0))

	report, err := Read(t.Context(), f.Client(), Options{Now: f.Now})

	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(report.Items).To(ContainElement(And(HaveField("Name", "workers"), HaveField("Reason", v1alpha1.PoolAtSizeReason), HaveField("Nodes.Ready", int32(3)))))
}
