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

package forecast

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

func TestPoolKeepsSavedHoursPerMachineWhileItHibernates(t *testing.T) {
	monday := time.Date(2026, 12, 7, 0, 0, 0, 0, time.UTC)
	none, two := v1alpha1.PoolSize{Replicas: new(int32)}, &v1alpha1.PoolSize{Replicas: new(int32(2))}
	scheduled := func(days string, inside *v1alpha1.PoolSize, outside v1alpha1.PoolSize) *v1alpha1.ScheduledPool {
		return &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: days}, Spec: v1alpha1.ScheduledPoolSpec{
			ClusterName: "dev", MachineDeployment: "workers", Inside: inside, Outside: outside,
			Schedule: v1alpha1.Schedule{Windows: []v1alpha1.Window{{Days: []string{days}, Start: "08:00", End: "18:00"}}},
		}}
	}
	weekdays := scheduled("mon-fri", nil, none)
	see := func(g Gomega) *Preview {
		p, err := Pool(inputs.PoolObjects{ScheduledPool: weekdays}, nil, monday, "", 1)
		g.Expect(err).NotTo(HaveOccurred())
		return p
	}
	for name, row := range map[string]struct {
		other *v1alpha1.ScheduledPool
		want  *HourRange
	}{
		"a second hibernation schedule": {scheduled("sat", nil, none), &HourRange{Min: 108, Max: 108}},
		"a schedule that only raises":   {scheduled("sat", two, v1alpha1.PoolSize{}), &HourRange{Min: 118, Max: 118}},
		"a schedule with both sizes":    {scheduled("sat", two, none), nil},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			offline := see(g)
			offline.SeeManifests(inputs.PoolObjects{ScheduledPool: weekdays}, []*v1alpha1.ScheduledPool{row.other})
			g.Expect(offline.Pool.SavedHoursPerMachine).To(Equal(row.want))

			evaluator, workers := schedules.Evaluator{Now: monday}, pool.Of(&clusterv1.MachineDeployment{Spec: clusterv1.MachineDeploymentSpec{Replicas: new(int32(5))}})
			var sources []sizing.Source
			for _, objects := range []inputs.PoolObjects{{ScheduledPool: weekdays}, {ScheduledPool: row.other}} {
				plan, errs := objects.Plan()
				sources = append(sources, evaluator.Add(objects, plan, errs))
			}
			live := see(g)
			live.SeePools([]PoolChange{NewPoolChange(workers, nil, sizing.Decide(workers.Input(sources, monday)))}, nil, nil)
			g.Expect(live.Pool.SavedHoursPerMachine).To(Equal(row.want))
		})
	}
	t.Run("no matching pool", func(t *testing.T) {
		g := NewWithT(t)
		p := see(g)
		p.SeePools(nil, nil, func() []string { return nil })
		g.Expect(p.Pool.SavedHoursPerMachine).To(Equal(&HourRange{Min: 118, Max: 118}))
	})
}

func TestScheduleThatOnlyRaisesDoesNotChangeTheSavings(t *testing.T) {
	g := NewWithT(t)
	monday := time.Date(2027, 2, 8, 0, 0, 0, 0, time.UTC)
	scheduled := func(name string, hours v1alpha1.Schedule, inside int32, outside *int32) *v1alpha1.ScheduledPool {
		return &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: v1alpha1.ScheduledPoolSpec{
			ClusterName: "dev", MachineDeployment: "workers", Schedule: hours, Inside: &v1alpha1.PoolSize{Replicas: &inside}, Outside: v1alpha1.PoolSize{Replicas: outside},
		}}
	}
	saved := func(all ...*v1alpha1.ScheduledPool) float64 {
		evaluator := schedules.Evaluator{Now: monday}
		var sources []sizing.Source
		for _, sp := range all {
			objects := inputs.PoolObjects{ScheduledPool: sp}
			plan, errs := objects.Plan()
			sources = append(sources, evaluator.Add(objects, plan, errs))
		}
		p, err := Pool(inputs.PoolObjects{ScheduledPool: all[0]}, nil, monday, "", 1)
		g.Expect(err).NotTo(HaveOccurred())
		return p.hoursOf(PoolChange{decision: sizing.Decide(sizing.Input{State: sizing.State{Replicas: 1}, Sources: sources, Now: monday})}).Saved.Min
	}
	weekdays := v1alpha1.Schedule{Windows: []v1alpha1.Window{{Days: []string{"mon-fri"}, Start: "08:00", End: "18:00"}}}
	office := scheduled("office", weekdays, 3, new(int32))
	for _, hours := range []v1alpha1.Schedule{{OnDemand: true}, weekdays} {
		peak := scheduled("peak", hours, 50, nil)
		g.Expect(saved(peak)).To(BeZero())
		g.Expect(saved(office, peak)).To(Equal(354.0))
	}
	g.Expect(saved(scheduled("inverted", weekdays, 0, new(int32(3))))).To(Equal(150.0))
}

func TestTotalCountsThePoolsThatAnotherToolKeepsRunning(t *testing.T) {
	g := NewWithT(t)
	monday := time.Date(2027, 2, 8, 0, 0, 0, 0, time.UTC)
	objects := inputs.PoolObjects{ScheduledPool: &v1alpha1.ScheduledPool{ObjectMeta: metav1.ObjectMeta{Name: "nightly"}, Spec: v1alpha1.ScheduledPoolSpec{
		ClusterName: "dev", Selector: &metav1.LabelSelector{}, Outside: v1alpha1.PoolSize{Replicas: new(int32)},
		Schedule: v1alpha1.Schedule{Windows: []v1alpha1.Window{{Days: []string{"mon-fri"}, Start: "08:00", End: "18:00"}}},
	}}}
	plan, errs := objects.Plan()
	sources := []sizing.Source{(&schedules.Evaluator{Now: monday}).Add(objects, plan, errs)}
	changeOf := func(name string, managedFields ...metav1.ManagedFieldsEntry) PoolChange {
		p := pool.Of(&clusterv1.MachineDeployment{
			ObjectMeta: metav1.ObjectMeta{Name: name, ManagedFields: managedFields},
			Spec:       clusterv1.MachineDeploymentSpec{Replicas: new(int32(1))},
		})
		return NewPoolChange(p, nil, sizing.Decide(p.Input(sources, monday)))
	}
	helm := metav1.ManagedFieldsEntry{Manager: "helm", Operation: metav1.ManagedFieldsOperationApply, FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`)}
	p, err := Pool(objects, nil, monday, "", 1)
	g.Expect(err).NotTo(HaveOccurred())
	p.SeePools([]PoolChange{changeOf("by-hand"), changeOf("charted", helm)}, nil, nil)
	p.SeePrice(1)

	g.Expect(p.Pool.Lines()).To(ContainElement("Machine-hours saved (average of 2 pools): 59"))
	g.Expect(Total([]*Preview{p})).To(MatchRegexp(`^Total .* Saved: 118\nPools that save nothing, because another tool sets their size: 1\. .*takeOver: true.*$`))

	sources[0].TakeOver = true
	withoutPolicy := sizing.Decide(sizing.Input{Sources: sources, Now: monday})
	withoutPolicy.Obstacle = &sizing.Obstacle{Reason: sizing.ReplicasPinnedReason}
	p.SeePools([]PoolChange{changeOf("by-hand"), NewPoolChange(pool.Of(&clusterv1.MachineDeployment{}), nil, withoutPolicy)}, nil, nil)
	g.Expect(Total([]*Preview{p})).To(And(ContainSubstring("another tool sets their size: 1."), Not(ContainSubstring("set takeOver"))))
}
