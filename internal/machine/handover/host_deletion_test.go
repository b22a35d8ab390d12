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
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func TestHostDeletionOfAnUpdateNeedsADrainThatTimedOut(t *testing.T) {
	const draining, drained = clusterv1.MachineDeletingDrainingNodeReason, clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason
	for name, row := range map[string]struct {
		before, after  string
		timeoutSeconds int32
		warns          bool
	}{
		"the drain timed out":        {draining, drained, 60, true},
		"the drain finished in time": {draining, drained, 61, false},
		"the drain continues":        {draining, draining, 60, false},
		"the drain ended earlier":    {drained, drained, 60, false},
		"the user chose not to wait": {draining, drained, 1, false},
		"there is no timeout":        {draining, drained, 0, false},
	} {
		machine := func(reason string) *clusterv1.Machine {
			m := terminating(reason, nil)
			m.Status.Deletion.WaitForNodeVolumeDetachStartTime = metav1.NewTime(noon)
			m.Spec.Deletion.NodeDrainTimeoutSeconds = &row.timeoutSeconds
			return m
		}
		NewWithT(t).Expect(HostDeletionOf(machine(row.before), machine(row.after), noon.Add(time.Minute)) != nil).To(Equal(row.warns), name)
	}
}
