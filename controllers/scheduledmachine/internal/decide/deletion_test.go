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

package decide

import (
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/desired"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// The message names the deletion stage, its start and its timeout. After the timeout, the manager annotates the Machine
// so that Cluster API reconciles it even while backing off.
func TestNextReportsDeletionStage(t *testing.T) {
	const draining, detaching = clusterv1.MachineDeletingDrainingNodeReason, clusterv1.MachineDeletingWaitingForVolumeDetachReason
	for _, row := range []struct {
		o     state.Snapshot
		says  string
		due   time.Duration // due is zero if no requeue is needed.
		wakes string
	}{
		{NewSnapshot(schedule.Off, Terminating), "delete Machine worker", 0, ""},
		{NewSnapshot(schedule.Off, AtDeletionStage(draining)), "draining the Node (started 2026-12-01T12:00:00Z, times out 2026-12-01T12:05:00Z): * Pod x", 5 * time.Minute, ""},
		{NewSnapshot(schedule.Off, AtDeletionStage(draining), After(6*time.Minute)), "times out 2026-12-01T12:05:00Z): * Pod x", 0, draining},
		{NewSnapshot(schedule.On, AtDeletionStage(detaching)), "waiting for volumes to detach (started 2026-12-01T12:00:00Z, times out 2026-12-01T12:30:00Z): * Pod x", 30 * time.Minute, ""},
		{NewSnapshot(schedule.On, AtDeletionStage(detaching), After(time.Hour)), "times out 2026-12-01T12:30:00Z): * Pod x", 0, detaching},
		{NewSnapshot(schedule.Off, AtDeletionStage(clusterv1.MachineDeletingWaitingForPreDrainHookReason)), "waiting for a pre-drain hook (started 2026-12-01T12:00:00Z): * Pod x", 0, ""},
		{NewSnapshot(schedule.Off, AtDeletionStage(clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason)), "waiting for the infrastructure provider to delete the host: * Pod x", 0, ""},
		{NewSnapshot(schedule.Off, AtDeletionStage(clusterv1.MachineDeletingDeletingNodeReason)), "no longer incurs costs; waiting for the Node object to be deleted: * Pod x", 0, ""},
		{NewSnapshot(schedule.Off, AtDeletionStage(clusterv1.MachineDeletingDeletionCompletedReason), func(o *state.Snapshot) { o.Machine.Finalizers = []string{"example.com/mine"} }),
			"blocked by finalizers example.com/mine: * Pod x", 0, ""},
		{NewSnapshot(schedule.Off, AtDeletionStage(draining), After(time.Hour), func(o *state.Snapshot) { o.Machine.Annotations = map[string]string{clusterv1.PausedAnnotation: ""} }),
			"the Machine is paused; remove the annotation cluster.x-k8s.io/paused to continue: * Pod x", 0, ""},
	} {
		t.Run(row.says, func(t *testing.T) {
			g := NewWithT(t)
			next := Next(row.o, Attempts{})
			g.Expect(next.Message).To(HaveSuffix(row.says))
			if row.due == 0 {
				g.Expect(next.RequeueAt).To(BeZero())
			} else {
				g.Expect(next.RequeueAt).To(BeTemporally("~", Noon.Add(row.due), 35*time.Second))
			}
			g.Expect(next.Action == UpdateMachine).To(Equal(row.wakes != ""))
			g.Expect(desired.UpdatedMachine(row.o).Annotations[v1alpha1.BoundPassedAnnotation]).To(Equal(row.wakes))
		})
	}
}

func TestNextDefersADeletionThatCannotEnd(t *testing.T) {
	whenIdle := func(o *state.Snapshot) { o.ScheduledMachine.Spec.ShutdownWhenIdle = true }
	for name, o := range map[string]state.Snapshot{
		"outdated":               NewSnapshot(schedule.On, Provisioning, OutdatedInfrastructure, Checked()),
		"unhealthy":              NewSnapshot(schedule.On, Unhealthy),
		"idle":                   NewSnapshot(schedule.Off, whenIdle, Provisioning, ShutdownRecorded),
		"after the grace period": NewSnapshot(schedule.Off, GracePeriodExpired, Provisioning, ShutdownRecorded),
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(Next(o, Attempts{}).Action).To(Equal(DeleteMachine))

			o.Host.ObstacleErr = errors.New("no answer")
			g.Expect(Next(o, Attempts{})).To(Equal(Step{Err: o.Host.ObstacleErr}))

			o.Host.Obstacle, o.Host.ObstacleErr = &providers.Obstacle{Object: &unstructured.Unstructured{}}, nil
			g.Expect(Next(o, Attempts{}).Action).To(Equal(None))
			g.Expect(Next(o, Attempts{}).Reason).To(Equal(v1alpha1.DeletionDeferredReason))
			g.Expect(IsDeletionDue(o)).To(BeFalse())

			o.Want = schedule.Gone
			g.Expect(Next(o, Attempts{}).Action).To(Equal(DeleteMachine))
		})
	}
}
