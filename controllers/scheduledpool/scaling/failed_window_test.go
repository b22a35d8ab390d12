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
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/decide"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledpool/scaling/testdata/fixtures"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

func TestFailureOfAPoolWithOnlyTheVariableIsFoundAfterAnOutage(t *testing.T) {
	const lost, missed = "^A Node was overdue", "^The manager did not run.*2026-12-18T08:00:00Z"
	const midday, evening = 0, 7 * time.Hour
	condition := func(conditionType string, is metav1.ConditionStatus, since time.Duration) metav1.Condition {
		return metav1.Condition{Type: conditionType, Status: is, LastTransitionTime: metav1.NewTime(Noon.Add(since))}
	}
	failsAt := func(since time.Duration) func(*Fixture) {
		return func(f *Fixture) {
			conditions.Set(&f.Machines[0], condition(clusterv1.MachineReadyCondition, metav1.ConditionFalse, since))
		}
	}
	for name, row := range map[string]struct {
		down   time.Duration
		change func(*Fixture)
		want   string
	}{
		"the Node keeps running":      {midday, func(*Fixture) {}, "^$"},
		"the Node is lost":            {midday, failsAt(time.Hour), lost},
		"the Node has only just died": {midday, failsAt(31 * time.Hour), "^$"},
		"the pool sleeps":             {evening, func(*Fixture) {}, missed},
		"the pool is restored":        {evening, func(f *Fixture) { f.MD.CreationTimestamp.Time = f.Now }, "^$"},
		"the Cluster was paused": {evening, func(f *Fixture) {
			conditions.Set(f.MD, condition(clusterv1.PausedCondition, metav1.ConditionFalse, 30*time.Hour))
		}, "^$"},
	} {
		t.Run(name, func(t *testing.T) {
			f := NewFixture(1).WithMachines("a")
			f.InTopology(`{"daysOfWeek": ["mon-sun"], "hoursOfDay": ["8-17"], "replicas": {"inside": 1, "outside": 0}}`)
			conditions.Set(&f.Machines[0], condition(clusterv1.MachineReadyCondition, metav1.ConditionTrue, 0))
			f.Now = Noon.Add(row.down)
			f.Settle()
			conditions.Set(f.MD, condition(pool.ReplicasScheduledCondition, metav1.ConditionTrue, 0))

			f.Now = Noon.Add(31 * time.Hour)
			row.change(f)
			o := f.Observe()
			failed := ptr.Deref(o.Failure(decide.Next(o, f.Now), f.Now), metav1.Condition{})
			NewWithT(t).Expect(failed.Message).To(MatchRegexp(row.want))
		})
	}
}

func TestFailureIncludesABlockedDrainWhoseMachineIsGoneAfterItsDeadline(t *testing.T) {
	g := NewWithT(t)
	f := DrainingPool(nil, clusterv1.MachineDeletingDrainingNodeReason, 0)
	m := &f.Machines[0]
	m.Spec.Deletion.NodeDrainTimeoutSeconds = new(int32(600))
	f.MD.Spec.Template.Spec.Deletion = m.Spec.Deletion
	failureAfter := func(d time.Duration) *metav1.Condition {
		o := f.Observe()
		return o.Failure(decide.Next(o, Noon), m.DeletionTimestamp.Add(d))
	}
	g.Expect(handover.BlockedDrain(f.MD, scaledAway(f))).To(BeNil())
	m.Status.Conditions[0].Message = "Pod jobs/build: cannot evict pod"
	conditions.Set(f.MD, *handover.BlockedDrain(f.MD, scaledAway(f)))

	m.Status.Conditions[0].Reason = clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason
	m.Status.Deletion.WaitForNodeVolumeDetachStartTime.Time = m.DeletionTimestamp.Add(time.Minute)
	g.Expect(failureAfter(time.Hour)).To(BeNil(), "the Machine shows that its drain ended in time")
	f.Machines = nil
	g.Expect(failureAfter(9 * time.Minute)).To(BeNil())
	g.Expect(failureAfter(time.Hour)).To(HaveField("Message", MatchRegexp("may have stopped.*Machine a: Pod jobs/build")))
}

// storeFailure updates the WindowFailed condition twice, as two reconciles would. It returns the status followed by the
// reason, or "" if the condition is absent.
func storeFailure(f *Fixture) string {
	for range 2 {
		o := f.Observe()
		step := decide.Next(o, f.Now)
		c := o.Failure(step, time.Now())
		o.Losses(step, c, time.Now()).SetOn(f.MD)
		if c == nil {
			conditions.Delete(f.MD, pool.WindowFailedCondition)
		} else {
			conditions.Set(f.MD, *c)
		}
	}
	c := ptr.Deref(conditions.Get(f.MD, pool.WindowFailedCondition), metav1.Condition{})
	return string(c.Status) + c.Reason
}

func TestFailureJudgesATimedOutDrainWhenTheHostIsDeleted(t *testing.T) {
	const (
		waiting  = clusterv1.MachineDeletingWaitingForVolumeDetachReason
		deleting = clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason

		pending     = "Unknown" + v1alpha1.DrainTimedOutReason
		lostPods    = "True" + v1alpha1.DrainTimedOutReason
		lostVolumes = "True" + v1alpha1.VolumeDetachTimedOutReason
	)
	type state struct {
		step string
		ago  time.Duration
		pods *int32
		// want is the condition in this state.
		want string
	}
	for name, row := range map[string]struct {
		states []state
		// want is the condition after the Machine is gone.
		want string
	}{
		"the Machine is gone at once": {nil, lostPods},
		"the host has no volume":      {[]state{{deleting, 0, nil, lostPods}}, lostPods},
		"the job finishes":            {[]state{{waiting, 0, new(int32(1)), pending}, {waiting, 0, new(int32(0)), ""}, {deleting, 0, new(int32(0)), ""}}, ""},
		"a Pod outlasts the volumes":  {[]state{{waiting, 0, new(int32(1)), pending}, {deleting, 0, new(int32(1)), lostPods}}, lostPods},
		"a volume outlasts the Pods":  {[]state{{waiting, 0, new(int32(0)), ""}, {waiting, time.Hour, new(int32(0)), lostVolumes}}, lostVolumes},
		"a volume is lost after Pods": {[]state{{deleting, 0, nil, lostPods}, {waiting, time.Hour, nil, lostVolumes}}, lostVolumes},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := DrainingPool(new(10*time.Minute), clusterv1.MachineDeletingDrainingNodeReason, time.Hour)
			m := &f.Machines[0]
			m.Status.Conditions[0].Message = "Pod jobs/build: cannot evict pod"
			g.Expect(storeFailure(f)).To(Equal(pending))
			annotationsAfterUpdate(t, f.Observe())
			for _, s := range row.states {
				SetDeleting(m, s.step, s.ago)
				counted := shutdown.PoolRecordOf(m)
				counted.Pods = s.pods
				counted.SetOn(&m.ObjectMeta)
				m.ResourceVersion = ""
				annotationsAfterUpdate(t, f.Observe())
				g.Expect(storeFailure(f)).To(Equal(s.want), "in the step %s", s.step)
			}
			f.Machines = nil
			g.Expect(storeFailure(f)).To(Equal(row.want))
			if row.want == lostPods {
				g.Expect(conditions.GetMessage(f.MD, pool.WindowFailedCondition)).To(ContainSubstring("Pod jobs/build"))
			}
		})
	}
}

func TestFailureReportsALostVolumeBesideTheTimedOutDrainOfAnotherMachine(t *testing.T) {
	for volume := range 2 {
		f := DrainingPool(new(10*time.Minute), clusterv1.MachineDeletingDrainingNodeReason, time.Hour)
		annotationsAfterUpdate(t, f.Observe())
		f.Machines = append(f.Machines, *f.Machines[0].DeepCopy())
		f.Machines[1].Name = "other"
		SetDeleting(&f.Machines[volume], clusterv1.MachineDeletingWaitingForVolumeDetachReason, time.Hour)
		SetDeleting(&f.Machines[1-volume], clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason, 0)
		NewWithT(t).Expect(storeFailure(f)).To(Equal("True" + v1alpha1.VolumeDetachTimedOutReason))
	}
}

func TestLostVolumeKeepsTheNamesOfTheMachinesThatLostPodsBefore(t *testing.T) {
	ofRelease := "The drain of Machine first timed out. " + strings.Repeat("team/db, ", 89) + "… Other Machines with losses (see the pool's Events): second"
	for name, row := range map[string]struct {
		message string
		losses  pool.Losses
		want    string
	}{
		"this release has stored them": {"Any words", pool.Losses{Machines: []string{"first", "second"}}, `^The volumes of Machine a .*: first, second, a$`},
		"v0.1.17 has stored them":      {ofRelease, pool.Losses{}, `^The volumes of Machine a .* first .* second .*: a$`},
	} {
		g := NewWithT(t)
		f := DrainingPool(new(10*time.Minute), clusterv1.MachineDeletingDrainingNodeReason, time.Hour)
		annotationsAfterUpdate(t, f.Observe())
		conditions.Set(f.MD, metav1.Condition{Type: pool.WindowFailedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.DrainTimedOutReason, Message: row.message})
		row.losses.SetOn(f.MD)

		SetDeleting(&f.Machines[0], clusterv1.MachineDeletingWaitingForVolumeDetachReason, time.Hour)
		g.Expect(storeFailure(f)).To(Equal("True"+v1alpha1.VolumeDetachTimedOutReason), name)
		g.Expect(pool.Of(f.MD).WindowFailure().Message).To(MatchRegexp("(?s)"+row.want), name)
	}

	md := &clusterv1.MachineDeployment{}
	conditions.Set(md, metav1.Condition{Type: pool.WindowFailedCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.DrainTimedOutReason, Message: ofRelease})
	pool.Losses{Machines: []string{"third"}, IsIncomplete: true}.SetOn(md)
	NewWithT(t).Expect(pool.Of(md).WindowFailure().Message).To(MatchRegexp(` first .* second .*: third$`), "so does another timeout")
}

func TestFailureEndsWhenAUserStopsThePoolButALaterOneIsStored(t *testing.T) {
	g := NewWithT(t)
	f := DrainingPool(new(10*time.Minute), clusterv1.MachineDeletingWaitingForVolumeDetachReason, time.Hour)
	const lostVolume = "True" + v1alpha1.VolumeDetachTimedOutReason
	g.Expect(storeFailure(f)).To(Equal(lostVolume))

	draining := f.Machines
	f.Machines = nil
	f.Sources[0].State.Reason = v1alpha1.StoppedWhileDisabledReason
	f.Sources[0].Revision = "disabled"
	g.Expect(storeFailure(f)).To(BeEmpty())

	f.Settle()
	f.Machines = draining
	g.Expect(storeFailure(f)).To(Equal(lostVolume))
	f.Machines = nil
	g.Expect(storeFailure(f)).To(Equal(lostVolume))
}

func TestFailureOfAMachinePoolWithoutMachinesEndsWithTheNextStart(t *testing.T) {
	for replicas, stays := range map[int32]bool{0: true, 3: false} {
		f := NewFixture(0, Closed(nil, sizing.Exactly(0)))
		mp := &clusterv1.MachinePool{ObjectMeta: f.MD.ObjectMeta, Spec: clusterv1.MachinePoolSpec{Replicas: &replicas}}
		conditions.Set(mp, trueSince(pool.WindowFailedCondition, Noon))
		p := pool.Of(mp)
		o := decide.Observe(f.Cluster, p, nil, p.Input(f.Sources, f.Now))
		NewWithT(t).Expect(o.Failure(decide.Next(o, Noon), Noon) != nil).To(Equal(stays), "with %d replicas", replicas)
	}
}
