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

package scaling

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestUpdateMachinesSkipsOnlyTheOverdueStep(t *testing.T) {
	const drain, volumes = clusterv1.MachineDeletingDrainingNodeReason, clusterv1.MachineDeletingWaitingForVolumeDetachReason
	for name, row := range map[string]struct {
		step          string
		ago           time.Duration
		volumeSeconds *int32
		skips         []string
	}{
		"a drain within its timeout continues":          {drain, 9 * time.Minute, nil, nil},
		"an overdue drain ends, and volumes still wait": {drain, 11 * time.Minute, nil, []string{clusterv1.ExcludeNodeDrainingAnnotation}},
		"volumes get 30 minutes by default":             {volumes, 29 * time.Minute, nil, nil},
		"an overdue wait for volumes ends":              {volumes, 31 * time.Minute, nil, []string{clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation}},
		"volumes get the timeout of the pool":           {volumes, 59 * time.Minute, ptr.To[int32](3600), nil},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), NewFixture(1, Closed(nil, sizing.Exactly(0))).WithMachines("a")
			f.ClusterAPIDrains = true
			m := &f.Machines[0]
			f.Sources[0].DrainTimeout, m.Spec.Deletion.NodeVolumeDetachTimeoutSeconds = ptr.To(10*time.Minute), row.volumeSeconds
			f.Settle()
			SetDeleting(m, row.step, row.ago)
			events := record.NewFakeRecorder(2)
			o := f.Observe()
			r := confirmingReconciler(t, o, events)

			result, err := r.updateMachines(t.Context(), o, f.Step())

			g.Expect(errors.Join(err, r.Client.Get(t.Context(), client.ObjectKeyFromObject(m), m))).To(Succeed())
			g.Expect(slices.Collect(maps.Keys(m.Annotations))).To(ConsistOf(append(row.skips, shutdown.PoolAnnotation)))
			g.Expect(events.Events).To(HaveLen(len(row.skips)))
			g.Expect(result.RequeueAfter > 0).To(Equal(row.skips == nil))
		})
	}
}

func scaledAway(f *Fixture) []*clusterv1.Machine {
	return f.Observe().Current.ScaledAway(f.Machines)
}

func TestScaledAwayExcludesTheMachinesOfARollout(t *testing.T) {
	g, f := NewWithT(t), NewFixture(2, Closed(ptr.To(sizing.Exactly(2)), sizing.Exactly(1))).WithMachines("kept", "surplus")
	onlySurplus := HaveExactElements(HaveField("Name", "surplus"))
	f.Settle()
	SetDeleting(&f.Machines[1], clusterv1.MachineDeletingDrainingNodeReason, time.Minute)

	f.Now = Noon.Add(time.Minute)
	SetDeleting(&f.WithMachines("replacement").Machines[0], clusterv1.MachineDeletingDrainingNodeReason, 0)
	g.Expect(scaledAway(f)).To(onlySurplus, "a rollout replaces the other Machine")

	f.Transition(schedule.On)
	f.Settle()
	g.Expect(scaledAway(f)).To(onlySurplus, "the window opens during the drain")

	f.Machines = []clusterv1.Machine{f.Machines[0], f.Machines[2]}
	g.Expect(scaledAway(f)).To(BeEmpty(), "only the rollout remains")
}

func TestScaledAwayExcludesAMachineThatWasAlreadyTerminatingUnlessNoneRemain(t *testing.T) {
	for remaining, removed := range [][]string{{"a", "b", "c"}, {"b"}, nil} {
		g, f := NewWithT(t), NewFixture(3, Closed(ptr.To(sizing.Exactly(3)), sizing.Exactly(int32(remaining)))).WithMachines("a", "b", "c")
		names := func() (all []string) {
			for _, m := range scaledAway(f) {
				all = append(all, m.Name)
			}
			return all
		}
		SetDeleting(&f.Machines[0], clusterv1.MachineDeletingDrainingNodeReason, time.Hour)
		f.Settle()
		for i := range 2 - remaining {
			SetDeleting(&f.Machines[i+1], clusterv1.MachineDeletingDrainingNodeReason, 0)
		}
		g.Expect(names()).To(Equal(removed))
		g.Expect(f.MD.Annotations).To(HaveKeyWithValue(sizing.ScaleDownAnnotation, fmt.Sprint(remaining, " since 2026-12-17T12:00:00Z")), "the released format")

		f.Transition(schedule.On)
		f.Settle()
		g.Expect(names()).To(Equal(removed), "the window opens during the drains")

		f.Machines = f.Machines[1:]
		g.Expect(names()).To(ConsistOf(slices.DeleteFunc(removed, func(name string) bool { return name == "a" })), "the other deletion finishes")
	}
}

func TestScaledAwayExcludesAMachineThatWasCreatedLongAfterAScaleDownToZero(t *testing.T) {
	for later, count := range map[time.Duration]int{time.Second: 1, 3 * time.Hour: 0} {
		f := NewFixture(1, Closed(nil, sizing.Exactly(0))).WithMachines("old")
		f.Settle()
		f.Now, f.Machines = Noon.Add(later), nil
		SetDeleting(&f.WithMachines("new").Machines[0], clusterv1.MachineDeletingDrainingNodeReason, 0)
		NewWithT(t).Expect(scaledAway(f)).To(HaveLen(count))
	}
}

// confirmingReconciler returns a Reconciler whose API server has the Cluster and the first Machine of an observation.
// The schedules of a Fixture are not objects, so it replaces them with those that confirmInputs will read.
func confirmingReconciler(t *testing.T, o *decide.Observed, events record.EventRecorder) *Reconciler {
	c := NewClientBuilder().WithObjects(&o.Machines[0], o.Cluster).Build()
	r := withReaders(Reconciler{Client: c, Recorder: events})
	sources, err := r.readSources(t.Context(), c, o.Cluster, o.Pool, o.Now)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	o.Sources = sources
	return r
}

func annotationsAfterUpdate(t *testing.T, o *decide.Observed) map[string]string {
	g := NewWithT(t)
	m := &o.Machines[0]
	step := decide.Next(o, Noon)
	observed := *o
	r := confirmingReconciler(t, &observed, &record.FakeRecorder{})
	g.Expect(r.updateMachines(t.Context(), &observed, step)).Error().NotTo(HaveOccurred())
	g.Expect(r.Client.Get(t.Context(), client.ObjectKeyFromObject(m), m)).To(Succeed())
	return m.Annotations
}

func TestUpdateMachinesEndsAnOverdueDrainInAMachinePool(t *testing.T) {
	f := DrainingPool(new(time.Minute), clusterv1.MachineDeletingDrainingNodeReason, time.Hour)
	p := pool.Of(&clusterv1.MachinePool{ObjectMeta: f.MD.ObjectMeta})
	o := decide.Observe(f.Cluster, p, f.Machines, p.Input(f.Sources, f.Now))
	NewWithT(t).Expect(annotationsAfterUpdate(t, o)).To(HaveKey(clusterv1.ExcludeNodeDrainingAnnotation))
}

func TestUpdateMachinesRecordsTheLimitOnlyOnASlowDeletion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for ago, count := range map[time.Duration]int{0: 0, quickDeletion: 1} {
			f := DrainingPool(nil, clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason, ago)
			NewWithT(t).Expect(annotationsAfterUpdate(t, f.Observe())).To(HaveLen(count))
		}
	})
}

func TestDeletionTimeoutIncludesTheDrainTimeoutThatEndsFirst(t *testing.T) {
	for scheduled, want := range map[*time.Duration]time.Duration{nil: 2 * time.Hour, new(time.Hour): time.Hour + shutdown.DefaultVolumeTimeout} {
		g := NewWithT(t)
		f := DrainingPool(scheduled, clusterv1.MachineDeletingDrainingNodeReason, time.Minute)
		m := &f.Machines[0]
		m.Labels = map[string]string{clusterv1.MachineDeploymentNameLabel: f.MD.Name}
		m.Spec.Deletion.NodeDrainTimeoutSeconds = new(int32(7200))
		g.Expect(pool.Of(f.MD).ProgressOf(t.Context(), NewClientBuilder().Build(), []clusterv1.Machine{*m})).To(HaveField("DeletionTimeout", want))
	}
}

func TestDrainTimeoutIncludesTheTimeoutOfTheMachineTemplate(t *testing.T) {
	for _, step := range []string{clusterv1.MachineDeletingDrainingNodeReason, clusterv1.MachineDeletingWaitingForVolumeDetachReason} {
		for seconds, timedOut := range map[int32]bool{0: false, 3600: true, 7200: false} {
			f := DrainingPool(nil, step, time.Hour)
			f.Machines[0].Spec.Deletion.NodeDrainTimeoutSeconds = &seconds
			o := f.Observe()
			NewWithT(t).Expect(o.Failure(decide.Next(o, Noon), time.Now()) != nil).To(Equal(timedOut), "%s with a timeout of %d seconds", step, seconds)
		}
	}
}

func TestDrainTimeoutDuringAPauseIsOnlyThatOfTheMachineTemplate(t *testing.T) {
	for name, row := range map[string]struct {
		seconds            int32
		timedOut, requeues bool
	}{
		"no timeout":         {},
		"a running timeout":  {seconds: 7200, requeues: true},
		"an expired timeout": {seconds: 1800, timedOut: true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := DrainingPool(new(time.Minute), clusterv1.MachineDeletingDrainingNodeReason, time.Hour)
			f.Machines[0].Spec.Deletion.NodeDrainTimeoutSeconds = &row.seconds
			f.Sources[0].Paused = true
			o := f.Observe()
			d := decide.Next(o, Noon)

			g.Expect(o.Failure(d, time.Now()) != nil).To(Equal(row.timedOut))
			g.Expect(annotationsAfterUpdate(t, o)).To(BeEmpty())
			result, err := (&Reconciler{}).updateMachines(t.Context(), o, d)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(result.RequeueAfter > 0).To(Equal(row.requeues))
		})
	}
}
