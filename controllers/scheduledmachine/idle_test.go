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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestDecideWithShutdownWhenIdle(t *testing.T) {
	since := noon.Add(-time.Minute)
	asked := func(o *observed) {
		o.sm.Spec.ShutdownWhenIdle = true
		o.machine.Status.NodeRef.Name = "worker"
		o.machine.Annotations = map[string]string{v1alpha1.ShutdownSinceAnnotation: since.Format(time.RFC3339Nano)}
	}
	found := func(pods int32, shutdown time.Time) change {
		return func(o *observed) {
			o.sm.Status.NodeWork = &v1alpha1.NodeWork{ShutdownSince: metav1.NewTime(shutdown), Pods: &pods, Example: "jobs/a"}
		}
	}
	withoutNodeRef := func(providerID, nodeReady string) change {
		return func(o *observed) {
			o.machine.Status.NodeRef.Name, o.machine.Spec.ProviderID = "", providerID
			o.machine.Status.Conditions = []metav1.Condition{{Type: "NodeReady", Message: nodeReady}}
		}
	}
	const deletes = "Waiting for Cluster API to drain and delete Machine worker"
	const waits = "Machine worker will be deleted when its Node becomes idle or at 2026-12-01T12:04:00Z, whichever comes first. The Machine is kept if the window opens again. Shutdown started at 2026-12-01T11:59:00Z and is waiting "
	for _, row := range []struct {
		name string
		o    observed
		does action
		says string
	}{
		{"shutdownWhenIdle is false", newObserved(schedule.Off, running, shutdownRecorded, found(0, noon)), actionNone, "Machine worker will be deleted at 2026-12-01T12:05:00Z unless the window opens again"},
		{"the Pods are not counted yet", newObserved(schedule.Off, running, asked), actionNone, waits + "for the Pods on the Node to be counted"},
		{"one Pod runs", newObserved(schedule.Off, running, asked, found(1, since)), actionNone, waits + "for Pod jobs/a"},
		{"several Pods run", newObserved(schedule.Off, running, asked, found(3, since)), actionNone, waits + "for Pod jobs/a and 2 more"},
		{"the count is from an earlier shutdown", newObserved(schedule.Off, running, asked, found(0, since.Add(-24*time.Hour))), actionNone, waits + "for the Pods on the Node to be counted"},
		{"the Node is idle", newObserved(schedule.Off, running, asked, found(0, since)), actionDeleteMachine, deletes},
		{"there is no host", newObserved(schedule.Off, running, asked, withoutNodeRef("", "")), actionDeleteMachine, deletes},
		{"the host has not joined", newObserved(schedule.Off, running, asked, withoutNodeRef("host://1", "Waiting for a Node with spec.providerID host://1 to exist")), actionDeleteMachine, deletes},
		{"the status was lost in a move", newObserved(schedule.Off, running, asked, withoutNodeRef("host://1", "")), actionNone, waits + "for the Pods on the Node to be counted"},
		{"the Node is idle in an open window", newObserved(schedule.On, running, asked, found(0, since)), actionRecordShutdown, ""},
		{"the workload cluster refuses the check", newObserved(schedule.Off, running, asked, func(o *observed) {
			conditions.Set(o.sm, newCondition(v1alpha1.IdleCheckFailedCondition, metav1.ConditionTrue, v1alpha1.IdleCheckFailedReason, "Forbidden"))
		}), actionNone, waits + "for the Pods on the Node to be counted. Forbidden"},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			next := decide(row.o)
			g.Expect(next.action).To(Equal(row.does))
			g.Expect(next.message).To(Equal(row.says))
		})
	}
}
