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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestNextWithShutdownWhenIdle(t *testing.T) {
	since := Noon.Add(-time.Minute)
	asked := func(o *state.Snapshot) {
		o.ScheduledMachine.Spec.ShutdownWhenIdle = true
		o.Machine.Status.NodeRef.Name = "worker"
		o.Machine.Annotations = map[string]string{v1alpha1.ShutdownSinceAnnotation: since.Format(time.RFC3339Nano)}
	}
	found := func(pods int32, shutdown time.Time) Change {
		return func(o *state.Snapshot) {
			o.ScheduledMachine.Status.NodeWork = &v1alpha1.NodeWork{ShutdownSince: metav1.NewTime(shutdown), Pods: &pods, Example: "jobs/a"}
		}
	}
	withoutNodeRef := func(providerID, nodeReady string) Change {
		return func(o *state.Snapshot) {
			o.Machine.Status.NodeRef.Name, o.Machine.Spec.ProviderID = "", providerID
			o.Machine.Status.Conditions = []metav1.Condition{{Type: "NodeReady", Message: nodeReady}}
		}
	}
	unlinked := func(o *state.Snapshot) {
		withoutNodeRef("", "")(o)
		conditions.Set(o.ScheduledMachine, NewCondition(v1alpha1.NodeTaintedCondition, metav1.ConditionFalse, v1alpha1.NoNodeYetReason, "Node pc-7 has no providerID"))
	}
	const deletes = "Waiting for Cluster API to delete Machine worker"
	const waits = "Machine worker will be drained when its Node becomes idle or at 2026-12-01T12:04:00Z, whichever comes first. The Machine is kept if the window opens again. Shutdown started at 2026-12-01T11:59:00Z and is waiting "
	for _, row := range []struct {
		name string
		o    state.Snapshot
		does Action
		says string
	}{
		{"shutdownWhenIdle is false", NewSnapshot(schedule.Off, Running, ShutdownRecorded, found(0, Noon)), None, "Machine worker will be drained at 2026-12-01T12:05:00Z unless the window opens again"},
		{"the Pods are not counted yet", NewSnapshot(schedule.Off, Running, asked), None, waits + "for the Pods on the Node to be counted"},
		{"one Pod runs", NewSnapshot(schedule.Off, Running, asked, found(1, since)), None, waits + "for Pod jobs/a"},
		{"several Pods run", NewSnapshot(schedule.Off, Running, asked, found(3, since)), None, waits + "for Pod jobs/a and 2 more"},
		{"the count is from an earlier shutdown", NewSnapshot(schedule.Off, Running, asked, found(0, since.Add(-24*time.Hour))), None, waits + "for the Pods on the Node to be counted"},
		{"the Node is idle", NewSnapshot(schedule.Off, Running, asked, found(0, since)), DeleteMachine, deletes},
		{"there is no host", NewSnapshot(schedule.Off, Running, asked, withoutNodeRef("", "")), DeleteMachine, deletes},
		{"the host has not joined", NewSnapshot(schedule.Off, Running, asked, withoutNodeRef("host://1", "Waiting for a Node with spec.providerID host://1 to exist")), DeleteMachine, deletes},
		{"a Node without a provider ID is not counted yet", NewSnapshot(schedule.Off, Running, asked, unlinked), None, waits + "for the Pods on the Node to be counted"},
		{"a Node without a provider ID has a Pod", NewSnapshot(schedule.Off, Running, asked, unlinked, found(1, since)), None, waits + "for Pod jobs/a"},
		{"a Node without a provider ID is idle", NewSnapshot(schedule.Off, Running, asked, unlinked, found(0, since)), DeleteMachine, deletes},
		{"the status was lost in a move", NewSnapshot(schedule.Off, Running, asked, withoutNodeRef("host://1", "")), None, waits + "for the Pods on the Node to be counted"},
		{"the Node is idle in an open window", NewSnapshot(schedule.On, Running, asked, found(0, since)), RecordShutdown, ""},
		{"the workload cluster refuses the check", NewSnapshot(schedule.Off, Running, asked, func(o *state.Snapshot) {
			conditions.Set(o.ScheduledMachine, NewCondition(v1alpha1.IdleCheckFailedCondition, metav1.ConditionTrue, v1alpha1.IdleCheckFailedReason, "Forbidden"))
		}), None, waits + "for the Pods on the Node to be counted. Forbidden"},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			next := Next(row.o, Attempts{})
			g.Expect(next.Action).To(Equal(row.does))
			g.Expect(next.Message).To(Equal(row.says))
		})
	}
}
