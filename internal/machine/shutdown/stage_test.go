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

package shutdown

import (
	"cmp"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// terminating returns a Machine whose drain started at noon. Its wait for volumes starts nine minutes later.
func terminating(reason string, volumeSeconds *int32) Progress {
	m := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{DeletionTimestamp: &metav1.Time{Time: noon}}}
	m.Spec.Deletion.NodeVolumeDetachTimeoutSeconds = volumeSeconds
	m.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineDeletingCondition, Reason: reason}}
	m.Status.Deletion = &clusterv1.MachineDeletionStatus{
		NodeDrainStartTime: metav1.NewTime(noon), WaitForNodeVolumeDetachStartTime: metav1.NewTime(noon.Add(9 * time.Minute)),
	}
	return Progress{Machine: m}
}

func TestPolicyReturnsStageAndDeadlineForBothKinds(t *testing.T) {
	const volumes = clusterv1.MachineDeletingWaitingForVolumeDetachReason
	busy, idle, draining := Progress{Since: noon}, Progress{Since: noon, Idle: true}, terminating(clusterv1.MachineDeletingDrainingNodeReason, nil)
	for name, row := range map[string]struct {
		grace, drain string
		whenIdle     bool
		progress     Progress
		minutes      time.Duration
		want, pool   string // pool is the expected stage for a pool's Machine, if that differs from want.
	}{
		"no shutdown has started":               {grace: "1h", want: "Running"},
		"the default grace period":              {progress: busy, want: "GracePeriod until 12:05", pool: "Expired"},
		"a grace period of 0s":                  {grace: "0s", whenIdle: true, progress: busy, want: "Expired"},
		"an idle Node without shutdownWhenIdle": {grace: "1h", progress: idle, minutes: 59, want: "GracePeriod until 13:00"},
		"an idle Node with shutdownWhenIdle":    {grace: "1h", whenIdle: true, progress: idle, want: "Idle"},
		"a busy Node with shutdownWhenIdle":     {grace: "1h", whenIdle: true, progress: busy, want: "WaitingForIdle until 13:00"},
		"a busy Node after the grace period":    {grace: "1h", whenIdle: true, progress: busy, minutes: 60, want: "Expired"},
		"no drain timeout":                      {progress: draining, minutes: 99, want: "Draining"},
		"a drain timeout of 0s":                 {drain: "0s", progress: draining, minutes: 1, want: "Draining"},
		"a drain before its timeout":            {drain: "10m", progress: draining, minutes: 9, want: "Draining until 12:10"},
		"a drain at its timeout":                {drain: "10m", progress: draining, minutes: 10, want: "DrainOverdue"},
		"volumes after the drain timeout":       {drain: "10m", progress: terminating(volumes, nil), minutes: 11, want: "DetachingVolumes until 12:39"},
		"volumes at the default timeout":        {drain: "10m", progress: terminating(volumes, nil), minutes: 39, want: "VolumesOverdue"},
		"volumes without a drain timeout":       {progress: terminating(volumes, nil), minutes: 39, want: "DetachingVolumes"},
		"volumes with the Machine's timeout":    {drain: "10m", progress: terminating(volumes, ptr.To[int32](3600)), minutes: 39, want: "DetachingVolumes until 13:09"},
		"volumes that may take forever":         {drain: "10m", progress: terminating(volumes, ptr.To[int32](0)), minutes: 39, want: "DetachingVolumes"},
		"a hook never times out":                {drain: "10m", progress: terminating(clusterv1.MachineDeletingWaitingForPreDrainHookReason, nil), minutes: 99, want: "Terminating"},
	} {
		t.Run(name, func(t *testing.T) {
			describe := func(p Policy) string {
				stage, deadline := p.At(row.progress, noon.Add(row.minutes*time.Minute))
				if deadline.IsZero() {
					return string(stage)
				}
				return string(stage) + " until " + deadline.Format("15:04")
			}
			g := NewWithT(t)
			g.Expect(describe(ForMachine(v1alpha1.ScheduledMachineSpec{GracefulShutdownTimeout: row.grace, NodeDrainTimeout: row.drain, ShutdownWhenIdle: row.whenIdle}))).
				To(Equal(row.want), "ScheduledMachine")
			g.Expect(describe(ForPool(v1alpha1.ScheduledPoolSpec{GracefulShutdownTimeout: row.grace, NodeDrainTimeout: row.drain, ShutdownWhenIdle: row.whenIdle}))).
				To(Equal(cmp.Or(row.pool, row.want)), "ScheduledPool")
		})
	}
}
