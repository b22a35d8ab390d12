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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestWithTimeoutsLimitsOnlyTheWaitsThatTheUserLimits(t *testing.T) {
	for _, row := range []struct {
		drain, volumes              string
		drainSeconds, volumeSeconds int32
	}{
		{"", "", 0, 0},
		{"0s", "", 0, 0},
		{"-5m", "", 0, 0},
		{"", "90s", 0, 90},
		{"5m", "", 300, 1800},
		{"5m", "0s", 300, 0},
		{"1s", "1s", 1, 1},
		{"24h", "24h", 86400, 86400},
	} {
		spec := v1alpha1.ScheduledMachineSpec{NodeDrainTimeout: row.drain, NodeVolumeDetachTimeout: row.volumes}
		NewWithT(t).Expect(TimeoutsOf(spec).SetOn(clusterv1.MachineDeletionSpec{})).To(Equal(clusterv1.MachineDeletionSpec{
			NodeDrainTimeoutSeconds: &row.drainSeconds, NodeVolumeDetachTimeoutSeconds: &row.volumeSeconds,
		}), "%+v", row)
	}
}

func TestOnlyAScheduledMachineHasAGracePeriodByDefault(t *testing.T) {
	g := NewWithT(t)
	g.Expect(ForMachine(v1alpha1.ScheduledMachineSpec{}).GracePeriod).To(Equal(5 * time.Minute))
	g.Expect(ForMachine(v1alpha1.ScheduledMachineSpec{GracefulShutdownTimeout: "0s"}).GracePeriod).To(BeZero())
	g.Expect(ForPool(v1alpha1.ScheduledPoolSpec{}).GracePeriod).To(BeZero())
}
