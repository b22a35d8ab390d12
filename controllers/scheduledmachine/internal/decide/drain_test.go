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
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/drain"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestDrainFirst(t *testing.T) {
	started := DrainedByManager(shutdown.Drain{Started: Noon})
	overdue := DrainedByManager(shutdown.Drain{Started: Noon.Add(-time.Hour)})
	ended := DrainedByManager(shutdown.Drain{Started: Noon.Add(-time.Hour), Ended: Noon.Add(-29 * time.Minute)})
	expired := DrainedByManager(shutdown.Drain{Started: Noon.Add(-time.Hour), Ended: Noon.Add(-30 * time.Minute)})
	unreachable := &drain.Report{}
	blocked := &drain.Report{VolumesAreDetached: true}
	stopping := &drain.Report{VolumesAreDetached: true, IsEvicting: true}
	for name, row := range map[string]struct {
		changes []Change
		attempt *drain.Report
		want    Action
	}{
		"evicts once more after both timeouts":                   {[]Change{expired}, nil, Drain},
		"waits for the connection after both timeouts":           {[]Change{expired}, &drain.Report{Postponed: true}, None},
		"waits for a blocked Pod":                                {[]Change{started}, blocked, None},
		"gives up on a blocked Pod after the drain timeout":      {[]Change{overdue}, blocked, DeleteMachine},
		"gives up on a blocked Pod once the others are gone":     {[]Change{ended}, blocked, DeleteMachine},
		"waits for an unreachable cluster":                       {[]Change{ended}, unreachable, None},
		"gives up on an unreachable cluster after both timeouts": {[]Change{expired}, unreachable, DeleteMachine},
		"waits for a stopping Pod":                               {[]Change{ended}, stopping, None},
		"gives up on a stopping Pod after both timeouts":         {[]Change{expired}, stopping, DeleteMachine},
		"waits for a blocked Pod without a timeout":              {[]Change{overdue, NoDrainTimeout}, blocked, None},
		"waits for an unreachable cluster without a timeout":     {[]Change{overdue, NoDrainTimeout}, unreachable, None},
		"waits for volumes without a timeout":                    {[]Change{expired, NoDrainTimeout}, &drain.Report{PodsAreGone: true}, None},
		"starts again if the clock was set back":                 {[]Change{DrainedByManager(shutdown.Drain{Started: Noon.Add(time.Hour)})}, nil, StartDrain},
		"leaves the Node of a paused Machine alone":              {[]Change{started, Annotated("", clusterv1.PausedAnnotation)}, nil, None},
	} {
		t.Run(name, func(t *testing.T) {
			o := NewSnapshot(schedule.Gone, append([]Change{Running, Joined}, row.changes...)...)
			NewWithT(t).Expect(drainFirst(o, Attempts{Drain: row.attempt}, Step{Action: DeleteMachine}).Action).To(Equal(row.want))
		})
	}
}

// The drain's end time must not be stored too early. After a rollback, the earlier release stops evicting Pods once it
// finds an end time, and counts the volume timeout from it.
func TestDrainAfterAttemptHasAnEndOnlyIfThePodsAreGoneOrOutOfTime(t *testing.T) {
	recent := Noon.Add(-time.Minute)
	old := Noon.Add(-time.Hour)
	for name, row := range map[string]struct {
		stored shutdown.Drain
		report drain.Report
		want   shutdown.Drain
	}{
		"a Pod is stopping":         {shutdown.Drain{Started: recent}, drain.Report{IsEvicting: true}, shutdown.Drain{Started: recent}},
		"only volumes remain":       {shutdown.Drain{Started: recent}, drain.Report{PodsAreGone: true}, shutdown.Drain{Started: recent, Ended: Noon}},
		"a Pod has appeared":        {shutdown.Drain{Started: recent, Ended: recent}, drain.Report{}, shutdown.Drain{Started: recent}},
		"the timeout has expired":   {shutdown.Drain{Started: old}, drain.Report{}, shutdown.Drain{Started: old, Ended: Noon}},
		"a Node has joined":         {shutdown.Drain{Started: old, Ended: old}, drain.Report{NodeCreated: recent}, shutdown.Drain{Started: Noon}},
		"the Node's clock is ahead": {shutdown.Drain{Started: recent}, drain.Report{NodeCreated: Noon.Add(time.Hour)}, shutdown.Drain{Started: recent}},
	} {
		t.Run(name, func(t *testing.T) {
			o := NewSnapshot(schedule.Gone, Running, Joined, DrainedByManager(row.stored))
			NewWithT(t).Expect(drainAfter(o, &row.report)).To(Equal(row.want))
		})
	}
}
