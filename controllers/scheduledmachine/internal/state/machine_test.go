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

package state_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestDeletionStageSpreadsWakeUpsOverTheJitter(t *testing.T) {
	const clockSkewMargin, wakeJitter = 5 * time.Second, 30 * time.Second
	g := NewWithT(t)
	machine := NewSnapshot(schedule.Off, AtDeletionStage(clusterv1.MachineDeletingDrainingNodeReason)).Machine
	thirds := map[int]bool{}
	for range 100 {
		machine.UID += "a"
		stage := state.DeletionProgressOf(machine)
		thirds[int((stage.WakeAt.Sub(stage.TimesOut)-clockSkewMargin)*3/wakeJitter)] = true
	}
	g.Expect(thirds).To(Equal(map[int]bool{0: true, 1: true, 2: true}))
}
