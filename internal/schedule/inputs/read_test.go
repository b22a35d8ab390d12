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

package inputs

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestPlanAppliesReasonsInOrderOfPrecedence(t *testing.T) {
	noon := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC) // A Tuesday.
	deletion := ptr.To(metav1.NewTime(noon))
	sm := func(changes ...func(*v1alpha1.ScheduledMachine)) *v1alpha1.ScheduledMachine {
		sm := &v1alpha1.ScheduledMachine{Spec: validSpec()}
		for _, change := range changes {
			change(sm)
		}
		return sm
	}
	closed := func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule.DaysOfWeek = []string{"sun"} }
	badTime := func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule.HoursOfDay = []string{"24"} }
	badVersion := func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Version = "latest" }
	badTimeout := func(sm *v1alpha1.ScheduledMachine) { sm.Spec.GracefulShutdownTimeout = "soon" }
	reservedTaint := func(sm *v1alpha1.ScheduledMachine) {
		sm.Spec.NodeTaints = []v1alpha1.NodeTaint{{Key: "node-restriction.kubernetes.io/pool", Effect: "NoSchedule"}}
	}
	disabled := func(sm *v1alpha1.ScheduledMachine) { sm.Spec.Schedule.Enabled = ptr.To(false) }
	killed := func(sm *v1alpha1.ScheduledMachine) { sm.Spec.KillSwitch = true }
	deleted := func(sm *v1alpha1.ScheduledMachine) { sm.DeletionTimestamp = deletion }
	cluster := &clusterv1.Cluster{}
	dying := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{DeletionTimestamp: deletion}}
	machine := &clusterv1.Machine{Spec: clusterv1.MachineSpec{ClusterName: "workload"}}
	elsewhere := &clusterv1.Machine{Spec: clusterv1.MachineSpec{ClusterName: "former"}}
	started := &v1alpha1.ScheduleOverride{Spec: v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStarted, Until: metav1.NewTime(noon.Add(time.Hour))}}

	of := func(sm *v1alpha1.ScheduledMachine, cluster *clusterv1.Cluster, machine *clusterv1.Machine, override *v1alpha1.ScheduleOverride) Objects {
		return Objects{ScheduledMachine: sm, Cluster: cluster, Machine: machine, Override: override}
	}

	for _, row := range []struct {
		name   string
		is     Objects
		wants  schedule.Wants
		reason string
		wrong  int
	}{
		{"window closed", of(sm(closed), cluster, machine, nil), schedule.Off, v1alpha1.OutOfWindowReason, 0},
		{"window open", of(sm(), cluster, machine, nil), schedule.On, v1alpha1.InWindowReason, 0},
		{"window closed, but started", of(sm(closed), cluster, machine, started), schedule.On, v1alpha1.OverriddenOnReason, 0},
		{"started, and no Cluster", of(sm(closed), nil, nil, started), schedule.Keep, v1alpha1.ClusterNotFoundReason, 0},
		{"started, and disabled", of(sm(disabled), cluster, machine, started), schedule.Keep, v1alpha1.DisabledReason, 0},
		{"started, and killed", of(sm(killed), cluster, machine, started), schedule.Gone, v1alpha1.KillSwitchReason, 0},
		{"no Cluster: nothing starts, nothing stops", of(sm(), nil, nil, nil), schedule.Keep, v1alpha1.ClusterNotFoundReason, 0},
		{"an invalid schedule, and no Cluster", of(sm(badTime), nil, nil, nil), schedule.Keep, v1alpha1.InvalidSpecReason, 1},
		{"another invalid field, and no Cluster", of(sm(badVersion), nil, nil, nil), schedule.Keep, v1alpha1.InvalidSpecReason, 1},
		{"an invalid taint prevents creation", of(sm(reservedTaint), cluster, nil, nil), schedule.Keep, v1alpha1.InvalidSpecReason, 1},
		{"an invalid taint prevents creation by an override", of(sm(reservedTaint, closed), cluster, nil, started), schedule.Keep, v1alpha1.InvalidSpecReason, 1},
		{"an invalid taint does not prevent shutdown", of(sm(reservedTaint, closed), cluster, machine, nil), schedule.Off, v1alpha1.OutOfWindowReason, 1},
		{"an invalid grace period prevents shutdown", of(sm(badTimeout, closed), cluster, machine, nil), schedule.Keep, v1alpha1.InvalidSpecReason, 1},
		{"clusterName differs from the Machine's", of(sm(closed), cluster, elsewhere, nil), schedule.Keep, v1alpha1.InvalidSpecReason, 1},
		{"disabled and invalid", of(sm(badTime, badVersion, disabled), nil, nil, nil), schedule.Keep, v1alpha1.DisabledReason, 2},
		{"Cluster being deleted, though disabled", of(sm(disabled), dying, machine, nil), schedule.WithCluster, v1alpha1.ClusterDeletingReason, 0},
		{"killSwitch, though invalid", of(sm(badTime, killed), dying, machine, nil), schedule.Gone, v1alpha1.KillSwitchReason, 1},
		{"killSwitch, though there is no Cluster", of(sm(disabled, killed), nil, nil, nil), schedule.Gone, v1alpha1.KillSwitchReason, 0},
		{"being deleted", of(sm(badTime, killed, deleted), nil, nil, nil), schedule.Gone, v1alpha1.DeletingReason, 1},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			plan, wrong := row.is.Plan()
			g.Expect(wrong).To(HaveLen(row.wrong))
			g.Expect(plan.At(noon)).To(And(HaveField("Wants", row.wants), HaveField("Reason", row.reason)))
			g.Expect(row.is.Leaving(noon)).To(Equal(row.wants.Leaving()))
		})
	}
	plan, _ := of(sm(killed), cluster, machine, nil).Plan()
	NewWithT(t).Expect(plan.Active(noon)).To(BeTrue(), "the schedule is still evaluated for the status")
}

func TestReadOverrideIgnoresOverrideOfDeletedOwner(t *testing.T) {
	sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "batch", UID: "1"}}
	override := func(name string, owners ...metav1.OwnerReference) *v1alpha1.ScheduleOverride {
		return &v1alpha1.ScheduleOverride{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: name, OwnerReferences: owners}}
	}
	of := func(uid types.UID) metav1.OwnerReference {
		return metav1.OwnerReference{Kind: "ScheduledMachine", Name: sm.Name, UID: uid}
	}
	scheme := runtime.NewScheme()
	NewWithT(t).Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	for _, row := range []struct {
		name   string
		stored *v1alpha1.ScheduleOverride
		its    bool
	}{
		{"owned by the object", override("batch.scheduledmachine", of("1")), true},
		{"without an owner", override("batch.scheduledmachine"), true},
		{"owned by an earlier object of the same name", override("batch.scheduledmachine", of("0")), false},
		{"another's", override("other.scheduledmachine"), false},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			found, err := ReadOverride(t.Context(), fake.NewClientBuilder().WithScheme(scheme).WithObjects(row.stored).Build(), sm)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(found != nil).To(Equal(row.its))
		})
	}
}
