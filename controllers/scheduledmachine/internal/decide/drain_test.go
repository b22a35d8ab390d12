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
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestDrainFirst(t *testing.T) {
	started := DrainedByManager(shutdown.Drain{Started: Noon})
	expired := DrainedByManager(shutdown.Drain{Started: Noon.Add(-time.Hour), Ended: Noon.Add(-30 * time.Minute)})
	for name, row := range map[string]struct {
		changes []Change
		attempt *closing.DrainReport
		want    Action
	}{
		"evicts once more after both timeouts":       {[]Change{expired}, nil, Drain},
		"waits while the drain continues":            {[]Change{started}, &closing.DrainReport{Progress: shutdown.Drain{Started: Noon}}, None},
		"stores the start of the wait for volumes":   {[]Change{started}, &closing.DrainReport{Progress: shutdown.Drain{Started: Noon, Ended: Noon}}, StoreDrain},
		"deletes the Machine when the drain is over": {[]Change{started}, &closing.DrainReport{IsOver: true}, DeleteMachine},
		"starts again if the clock was set back":     {[]Change{DrainedByManager(shutdown.Drain{Started: Noon.Add(time.Hour)})}, nil, StartDrain},
		"leaves the Node of a paused Machine alone":  {[]Change{started, Annotated("", clusterv1.PausedAnnotation)}, nil, None},
	} {
		t.Run(name, func(t *testing.T) {
			o := NewSnapshot(schedule.Gone, append([]Change{Running, Joined}, row.changes...)...)
			NewWithT(t).Expect(drainFirst(o, Attempts{Drain: row.attempt}, Step{Action: DeleteMachine}).Action).To(Equal(row.want))
		})
	}
}
