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

package scheduledmachine

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
	"k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
)

// The time taken to create the bootstrap and infrastructure objects counts as lateness.
func TestLatenessIncludesChildCreation(t *testing.T) {
	g := NewWithT(t)
	o := newObserved(schedule.On, withChildren)
	o.lastTransition, o.sm.Status.NextActivation = noon, timeOrNil(noon)
	r := &Reconciler{
		Client: fake.NewClientBuilder().WithScheme(newScheme()).Build(), Recorder: record.NewFakeRecorder(1),
		Clock: clocktesting.NewFakePassiveClock(noon.Add(40 * time.Second)), expectations: newExpectations(),
	}
	before := secondsLate(g, lateness.Activation)
	g.Expect(r.createMachine(t.Context(), o, o.newMachine(), o.message)).Error().NotTo(HaveOccurred())
	g.Expect(secondsLate(g, lateness.Activation) - before).To(BeNumerically("~", 40, 0.001))
}

func TestActivationDueIsSetOnlyForAnAnnouncedWindow(t *testing.T) {
	edge, never := noon.Add(-time.Hour), time.Time{}
	for name, row := range map[string]struct{ announced, due time.Time }{
		"the window opened": {edge, edge},
		"several windows opened while the manager was down":                {edge.Add(-24 * time.Hour), edge},
		"an override ended, or the Machine was deleted, within the window": {edge.Add(24 * time.Hour), never},
		"it was created within its window":                                 {never, never},
	} {
		t.Run(name, func(t *testing.T) {
			o := newObserved(schedule.On)
			o.lastTransition = edge
			o.sm.Status.NextActivation = timeOrNil(row.announced)
			NewWithT(t).Expect(o.activationDue()).To(BeTemporally("==", row.due))
		})
	}
}

func TestLatenessCoversTheStartAndTheEndOfAGracePeriod(t *testing.T) {
	closed, tomorrow := noon.Add(-time.Hour), noon.Add(23*time.Hour)
	started := func(o *observed) { shutdown.Start{Time: closed}.SetOn(&o.machine.ObjectMeta) }
	edited := func(o *observed) { o.sm.Generation++ }
	for name, row := range map[string]struct {
		announced time.Time
		changes   []change
		late      time.Duration
	}{
		"the grace period starts late":             {closed, nil, time.Hour},
		"several windows ended in the meantime":    {closed.Add(-24 * time.Hour), nil, time.Hour},
		"an override has expired and was deleted":  {noon.Add(-time.Minute), nil, time.Minute},
		"a Machine without a grace period is late": {closed, []change{gracePeriodExpired}, time.Hour},
		"the grace period ends late":               {tomorrow, []change{started}, 55 * time.Minute},
		"an edit or an override closed the window": {tomorrow, nil, 0},
		"an edit shortened a running grace period": {tomorrow, []change{started, edited}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			o := newObserved(schedule.Off, running)
			o.lastTransition = closed
			o.sm.Status.ObservedGeneration = o.sm.Generation
			o.sm.Status.NextCleanup = timeOrNil(row.announced)
			for _, c := range row.changes {
				c(&o)
			}
			r := &Reconciler{
				Client: fake.NewClientBuilder().WithScheme(newScheme()).WithObjects(o.machine).Build(), Recorder: &record.FakeRecorder{},
				Clock: clocktesting.NewFakePassiveClock(noon), expectations: newExpectations(),
			}
			before := secondsLate(g, lateness.Cleanup)
			next := decide(o)
			g.Expect(next.action).To(BeElementOf(actionRecordShutdown, actionDeleteMachine))
			g.Expect(r.runStep(t.Context(), o, next)).Error().NotTo(HaveOccurred())
			g.Expect(secondsLate(g, lateness.Cleanup) - before).To(BeNumerically("~", row.late.Seconds(), 0.001))
		})
	}
}

// secondsLate returns the sum of all delays that were observed for an edge.
func secondsLate(g Gomega, edge string) float64 {
	metric := &dto.Metric{}
	g.Expect(lateness.Seconds.WithLabelValues(edge).(prometheus.Metric).Write(metric)).To(Succeed())
	return metric.GetHistogram().GetSampleSum()
}
