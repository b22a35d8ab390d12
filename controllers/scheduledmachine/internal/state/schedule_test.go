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

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func TestActivationDueIsSetOnlyForAnAnnouncedWindow(t *testing.T) {
	edge, never := Noon.Add(-time.Hour), time.Time{}
	for name, row := range map[string]struct{ announced, due time.Time }{
		"the window opened": {edge, edge},
		"several windows opened while the manager was down":                {edge.Add(-24 * time.Hour), edge},
		"an override ended, or the Machine was deleted, within the window": {edge.Add(24 * time.Hour), never},
		"it was created within its window":                                 {never, never},
	} {
		t.Run(name, func(t *testing.T) {
			o := NewSnapshot(schedule.On)
			o.LastTransition = edge
			o.ScheduledMachine.Status.NextActivation = TimeOrNil(row.announced)
			NewWithT(t).Expect(o.ActivationDue()).To(BeTemporally("==", row.due))
		})
	}
}

func TestRequeueAtConvertsOnlyAFutureDeadline(t *testing.T) {
	g := NewWithT(t)
	clock := state.Clock{Now: Noon.Add(48 * time.Hour), RealNow: Noon}
	g.Expect(clock.RequeueAt(Noon.Add(time.Minute))).To(Equal(clock.Now.Add(time.Minute)))
	g.Expect(clock.RequeueAt(Noon)).To(BeZero())
	g.Expect(clock.RequeueAt(time.Time{})).To(BeZero())
}
