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
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/drain"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
)

func joined(o *observed) { o.machine.Status.NodeRef.Name = "node" }

func drainedByManager(progress shutdown.Drain) change {
	return func(o *observed) {
		o.drainsNode = true
		progress.SetOn(&o.machine.ObjectMeta)
	}
}

func annotated(value string, keys ...string) change {
	return func(o *observed) {
		for _, key := range keys {
			metav1.SetMetaDataAnnotation(&o.machine.ObjectMeta, key, value)
		}
	}
}

func TestMustDrain(t *testing.T) {
	skips := []string{clusterv1.ExcludeNodeDrainingAnnotation, clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation}
	reclaimSkips := annotated(v1alpha1.EmergencyReclaimEvent, skips...)
	unknownNode := func(o *observed) { o.machine.Spec.ProviderID = "host://1" }
	deletingCluster := func(o *observed) { o.cluster.DeletionTimestamp = &metav1.Time{Time: noon} }
	withControlPlaneMachine := func(o *observed) { o.cluster.Name = "managed" }
	controlPlane := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{
		Namespace: "team", Name: "control-plane",
		Labels: map[string]string{clusterv1.ClusterNameLabel: "managed", clusterv1.MachineControlPlaneLabel: ""},
	}}
	for name, row := range map[string]struct {
		o    observed
		want bool
	}{
		"the grace period has ended":          {newObserved(schedule.Off, running, joined, gracePeriodExpired), true},
		"the ScheduledMachine is deleted":     {newObserved(schedule.Gone, running, joined, deleted), true},
		"a health check has marked it":        {newObserved(schedule.On, unhealthy, joined), true},
		"Cluster API has not found the Node":  {newObserved(schedule.Off, running, gracePeriodExpired, unknownNode, uncheckedNode), true},
		"a restore is in progress":            {newObserved(schedule.Off, running, gracePeriodExpired, unknownNode), false},
		"a reclaim has ended":                 {newObserved(schedule.Gone, running, joined, reclaimSkips), true},
		"the grace period is running":         {newObserved(schedule.Off, running, joined), false},
		"it has no host":                      {newObserved(schedule.Gone, provisioning), false},
		"it is excluded from both steps":      {newObserved(schedule.Gone, running, joined, annotated("", skips...)), false},
		"it is reclaimed during its deletion": {newObserved(schedule.Gone, running, joined, deleted, reclaimSkips), false},
		"the Cluster is deleted":              {newObserved(schedule.Gone, running, joined, deleted, deletingCluster), false},
		"there is a control plane Machine":    {newObserved(schedule.Gone, running, joined, withControlPlaneMachine), false},
	} {
		t.Run(name, func(t *testing.T) {
			r := &Reconciler{Client: fake.NewClientBuilder().WithScheme(newScheme()).WithObjects(controlPlane.DeepCopy()).Build(), drainer: &drain.Drainer{}}
			NewWithT(t).Expect(r.mustDrain(t.Context(), row.o)).To(Equal(row.want))
		})
	}
}

func drainFinds(report drain.Report) change { return func(o *observed) { o.drainAttempt = &report } }

func TestDrainFirst(t *testing.T) {
	started := drainedByManager(shutdown.Drain{Started: noon})
	overdue := drainedByManager(shutdown.Drain{Started: noon.Add(-time.Hour)})
	ended := drainedByManager(shutdown.Drain{Started: noon.Add(-time.Hour), Ended: noon.Add(-29 * time.Minute)})
	expired := drainedByManager(shutdown.Drain{Started: noon.Add(-time.Hour), Ended: noon.Add(-30 * time.Minute)})
	unreachable := drainFinds(drain.Report{})
	blocked := drainFinds(drain.Report{VolumesAreDetached: true})
	stopping := drainFinds(drain.Report{VolumesAreDetached: true, IsEvicting: true})
	for name, row := range map[string]struct {
		changes []change
		want    action
	}{
		"evicts once more after both timeouts":           {[]change{expired}, actionDrain},
		"waits for the connection after both timeouts":   {[]change{expired, drainFinds(drain.Report{Postponed: true})}, actionNone},
		"waits for a blocked Pod":                        {[]change{started, blocked}, actionNone},
		"gives up on that Pod after the drain timeout":   {[]change{overdue, blocked}, actionDeleteMachine},
		"gives up on that Pod when the others have gone": {[]change{ended, blocked}, actionDeleteMachine},
		"waits for an unreachable cluster":               {[]change{ended, unreachable}, actionNone},
		"gives up on that cluster after both timeouts":   {[]change{expired, unreachable}, actionDeleteMachine},
		"waits for a stopping Pod":                       {[]change{ended, stopping}, actionNone},
		"gives up on that Pod after both timeouts":       {[]change{expired, stopping}, actionDeleteMachine},
		"starts again if the clock was set back":         {[]change{drainedByManager(shutdown.Drain{Started: noon.Add(time.Hour)})}, actionStartDrain},
		"leaves the Node of a paused Machine alone":      {[]change{started, annotated("", clusterv1.PausedAnnotation)}, actionNone},
	} {
		t.Run(name, func(t *testing.T) {
			o := newObserved(schedule.Gone, append([]change{running, joined}, row.changes...)...)
			NewWithT(t).Expect(o.drainFirst(step{action: actionDeleteMachine}).action).To(Equal(row.want))
		})
	}
}

// After a rollback, the manager evicts no Pod once the end is stored, and waits for volumes from that time.
func TestDrainAfterAttemptHasAnEndOnlyIfThePodsAreGoneOrOutOfTime(t *testing.T) {
	recent := noon.Add(-time.Minute)
	old := noon.Add(-time.Hour)
	for name, row := range map[string]struct {
		stored shutdown.Drain
		report drain.Report
		want   shutdown.Drain
	}{
		"a Pod is stopping":         {shutdown.Drain{Started: recent}, drain.Report{IsEvicting: true}, shutdown.Drain{Started: recent}},
		"only volumes remain":       {shutdown.Drain{Started: recent}, drain.Report{PodsAreGone: true}, shutdown.Drain{Started: recent, Ended: noon}},
		"a Pod has appeared":        {shutdown.Drain{Started: recent, Ended: recent}, drain.Report{}, shutdown.Drain{Started: recent}},
		"the timeout has expired":   {shutdown.Drain{Started: old}, drain.Report{}, shutdown.Drain{Started: old, Ended: noon}},
		"a Node has joined":         {shutdown.Drain{Started: old, Ended: old}, drain.Report{NodeCreated: recent}, shutdown.Drain{Started: noon}},
		"the Node's clock is ahead": {shutdown.Drain{Started: recent}, drain.Report{NodeCreated: noon.Add(time.Hour)}, shutdown.Drain{Started: recent}},
	} {
		t.Run(name, func(t *testing.T) {
			o := newObserved(schedule.Gone, running, joined, drainedByManager(row.stored), drainFinds(row.report))
			NewWithT(t).Expect(o.drainAfterAttempt()).To(Equal(row.want))
		})
	}
}

func TestPostponedDrainKeepsTheReportedObstacle(t *testing.T) {
	o := newObserved(schedule.Gone, running, joined, drainedByManager(shutdown.Drain{Started: noon}), drainFinds(drain.Report{Postponed: true}))
	reported := newCondition(v1alpha1.MachineReadyCondition, metav1.ConditionFalse, v1alpha1.MachineDeletingReason, "Pod jobs/build remains")
	o.sm.Status.Conditions = []metav1.Condition{reported}
	NewWithT(t).Expect(newStatusBuilder(o, o.waitForDrain(), nil).machineReadyCondition()).To(Equal(reported))
}

func TestDeleteMachineWarnsOnlyIfPodsRemain(t *testing.T) {
	for obstacle, podsAreGone := range map[string]bool{"Pod jobs/build: cannot evict pod": false, "Still attached: data": true} {
		t.Run(obstacle, func(t *testing.T) {
			g := NewWithT(t)
			o := newObserved(schedule.Gone, running, joined, drainedByManager(shutdown.Drain{Started: noon.Add(-time.Hour)}),
				drainFinds(drain.Report{PodsAreGone: podsAreGone, Obstacle: obstacle}))
			recorder := record.NewFakeRecorder(2)
			r := &Reconciler{Client: fake.NewClientBuilder().WithScheme(newScheme()).Build(), Recorder: recorder, expectations: newExpectations()}
			g.Expect(r.Client.Create(t.Context(), o.machine)).To(Succeed())

			g.Expect(r.deleteMachine(t.Context(), o, "killSwitch is set")).Error().NotTo(HaveOccurred())
			g.Expect(recorder.Events).To(Receive(HavePrefix("Normal MachineDeleted")))
			if !podsAreGone {
				g.Expect(recorder.Events).To(Receive(MatchRegexp(`^Warning DrainTimedOut The drain of Machine worker timed out after 5m0s.*Pod jobs/build`)))
			}
			g.Expect(recorder.Events).NotTo(Receive())
		})
	}
}

func TestDeleteLastNodeKeepsTheNodeOfAnOrphanedMachine(t *testing.T) {
	for name, orphans := range map[string]bool{"the Machine was deleted": false, "the Machine is orphaned": true} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			o := newObserved(schedule.Gone, deleted)
			o.sm.Status.NodeRef = &v1alpha1.NodeReference{Name: "node", UID: "3"}
			if orphans {
				o.sm.Finalizers = append(o.sm.Finalizers, metav1.FinalizerOrphanDependents)
			}
			isKept := true
			r := &Reconciler{Client: fake.NewClientBuilder().WithScheme(newScheme()).Build(), drainer: &drain.Drainer{}}
			r.DeletePredecessorNodes = func(context.Context, *v1alpha1.ScheduledMachine) error {
				isKept = false
				return nil
			}
			g.Expect(r.deleteLastNode(t.Context(), o)).To(Succeed())
			g.Expect(isKept).To(Equal(orphans))
		})
	}
}
