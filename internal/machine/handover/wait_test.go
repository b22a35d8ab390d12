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

package handover

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// terminating returns a Machine whose drain started at noon. Its wait for volumes starts nine minutes later.
func terminating(reason string, volumeSeconds *int32) *clusterv1.Machine {
	m := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{DeletionTimestamp: &metav1.Time{Time: noon}}}
	m.Spec.Deletion.NodeVolumeDetachTimeoutSeconds = volumeSeconds
	m.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineDeletingCondition, Reason: reason}}
	m.Status.Deletion = &clusterv1.MachineDeletionStatus{
		NodeDrainStartTime: metav1.NewTime(noon), WaitForNodeVolumeDetachStartTime: metav1.NewTime(noon.Add(9 * time.Minute)),
	}
	return m
}

func TestWaitOfReturnsTheSameWaitAndDeadlineForBothKinds(t *testing.T) {
	const volumes = clusterv1.MachineDeletingWaitingForVolumeDetachReason
	draining := terminating(clusterv1.MachineDeletingDrainingNodeReason, nil)
	for name, row := range map[string]struct {
		drain   string
		machine *clusterv1.Machine
		minutes time.Duration
		want    string
	}{
		"the Machine is not terminating":     {drain: "10m", machine: &clusterv1.Machine{}, want: "None"},
		"no drain timeout":                   {machine: draining, minutes: 99, want: "ForPods"},
		"a drain timeout of 0s":              {drain: "0s", machine: draining, minutes: 1, want: "ForPods"},
		"a drain before its timeout":         {drain: "10m", machine: draining, minutes: 9, want: "ForPods until 12:10"},
		"a drain at its timeout":             {drain: "10m", machine: draining, minutes: 10, want: "PodsOverdue"},
		"volumes after the drain timeout":    {drain: "10m", machine: terminating(volumes, nil), minutes: 11, want: "ForVolumes until 12:39"},
		"volumes at the default timeout":     {drain: "10m", machine: terminating(volumes, nil), minutes: 39, want: "VolumesOverdue"},
		"volumes without a drain timeout":    {machine: terminating(volumes, nil), minutes: 39, want: "ForVolumes"},
		"volumes with the Machine's timeout": {drain: "10m", machine: terminating(volumes, ptr.To[int32](3600)), minutes: 39, want: "ForVolumes until 13:09"},
		"volumes that may take forever":      {drain: "10m", machine: terminating(volumes, ptr.To[int32](0)), minutes: 39, want: "ForVolumes"},
		"a hook never times out":             {drain: "10m", machine: terminating(clusterv1.MachineDeletingWaitingForPreDrainHookReason, nil), minutes: 99, want: "Other"},
	} {
		t.Run(name, func(t *testing.T) {
			describe := func(p shutdown.Policy) string {
				wait, deadline := WaitOf(p, row.machine, noon.Add(row.minutes*time.Minute))
				if deadline.IsZero() {
					return string(wait)
				}
				return string(wait) + " until " + deadline.Format("15:04")
			}

			g := NewWithT(t)
			g.Expect(describe(shutdown.ForMachine(v1alpha1.ScheduledMachineSpec{NodeDrainTimeout: row.drain}))).To(Equal(row.want), "ScheduledMachine")
			g.Expect(describe(shutdown.ForPool(v1alpha1.ScheduledPoolSpec{NodeDrainTimeout: row.drain}))).To(Equal(row.want), "ScheduledPool")
		})
	}
}
