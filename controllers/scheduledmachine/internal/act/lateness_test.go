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
	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/desired"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// The time taken to create the bootstrap and infrastructure objects counts as lateness.
func TestLatenessIncludesChildCreation(t *testing.T) {
	g := NewWithT(t)
	o := NewSnapshot(schedule.On, WithChildren)
	o.LastTransition, o.ScheduledMachine.Status.NextActivation = Noon, TimeOrNil(Noon)
	a := actorWith()
	a.Clock = clocktesting.NewFakePassiveClock(Noon.Add(40 * time.Second))
	before := secondsLate(g, lateness.Activation)
	g.Expect(a.createMachine(t.Context(), o, desired.NewMachine(o), causeFor(o, o.Message))).Error().NotTo(HaveOccurred())
	g.Expect(secondsLate(g, lateness.Activation) - before).To(BeNumerically("~", 40, 0.001))
}

func TestLatenessCoversTheStartAndTheEndOfAGracePeriod(t *testing.T) {
	closed, tomorrow := Noon.Add(-time.Hour), Noon.Add(23*time.Hour)
	started := func(o *state.Snapshot) { shutdown.Start{Time: closed}.SetOn(&o.Machine.ObjectMeta) }
	edited := func(o *state.Snapshot) { o.ScheduledMachine.Generation++ }
	for name, row := range map[string]struct {
		announced time.Time
		changes   []Change
		late      time.Duration
	}{
		"the grace period starts late":             {closed, nil, time.Hour},
		"several windows ended in the meantime":    {closed.Add(-24 * time.Hour), nil, time.Hour},
		"an override has expired and was deleted":  {Noon.Add(-time.Minute), nil, time.Minute},
		"a Machine without a grace period is late": {closed, []Change{GracePeriodExpired}, time.Hour},
		"the grace period ends late":               {tomorrow, []Change{started}, 55 * time.Minute},
		"an edit or an override closed the window": {tomorrow, nil, 0},
		"an edit shortened a running grace period": {tomorrow, []Change{started, edited}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			o := NewSnapshot(schedule.Off, Running)
			o.LastTransition = closed
			o.ScheduledMachine.Status.ObservedGeneration = o.ScheduledMachine.Generation
			o.ScheduledMachine.Status.NextCleanup = TimeOrNil(row.announced)
			for _, c := range row.changes {
				c(&o)
			}
			a := actorWith(o.Machine)
			before := secondsLate(g, lateness.Cleanup)
			next := decide.Next(o, decide.Attempts{})
			g.Expect(next.Action).To(BeElementOf(decide.RecordShutdown, decide.DeleteMachine))
			g.Expect(a.perform(t.Context(), o, next, &decide.Attempts{})).Error().NotTo(HaveOccurred())
			g.Expect(secondsLate(g, lateness.Cleanup) - before).To(BeNumerically("~", row.late.Seconds(), 0.001))
		})
	}
}

// secondsLate returns the sum of the lateness histogram for one value of the edge label.
func secondsLate(g Gomega, edge string) float64 {
	metric := &dto.Metric{}
	g.Expect(lateness.Seconds.WithLabelValues(edge).(prometheus.Metric).Write(metric)).To(Succeed())
	return metric.GetHistogram().GetSampleSum()
}
