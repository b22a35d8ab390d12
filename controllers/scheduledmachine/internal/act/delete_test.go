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

package act

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/tools/record"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestDeleteMachineEmitsTheLossOfItsDrainAndKeepsClusterAPIFromRepeatingIt(t *testing.T) {
	lost := shutdown.NewLoss(Noon, "Pod db/postgres", v1alpha1.VolumeDetachTimedOutReason, v1alpha1.DrainTimedOutReason)
	for name, row := range map[string]struct {
		attempt closing.DrainReport
		want    []string
		skips   bool
	}{
		"a Pod and its volume remain": {closing.DrainReport{IsOver: true, Loss: lost}, []string{`^Warning VolumeDetachTimedOut `, `^Warning DrainTimedOut .*Pod db/postgres`}, true},
		"nothing remains":             {closing.DrainReport{IsOver: true}, nil, true},
		"Cluster API drains":          {closing.DrainReport{IsOver: true, IsLeftToClusterAPI: true}, nil, false},
		"the manager has failed":      {closing.DrainReport{IsOver: true, IsLeftToClusterAPI: true, Handover: "no access"}, []string{`^Normal DrainLeftToClusterAPI no access`}, false},
		"there was no attempt":        {closing.DrainReport{}, nil, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			o := NewSnapshot(schedule.Gone, Running, Joined, DrainedByManager(shutdown.Drain{Started: Noon.Add(-time.Hour)}))
			recorder := record.NewFakeRecorder(3)
			a := actorWith(o.Machine)
			a.Recorder = recorder

			after, err := a.deleteMachine(t.Context(), o, "killSwitch is set", row.attempt)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(shutdown.SkipsAfterOwnDrain(after.Machine)).To(Equal(row.skips))
			g.Expect(recorder.Events).To(Receive(HavePrefix("Normal MachineDeleted")))
			for _, want := range row.want {
				g.Expect(recorder.Events).To(Receive(MatchRegexp(want)))
			}
			g.Expect(recorder.Events).NotTo(Receive())
		})
	}
}
