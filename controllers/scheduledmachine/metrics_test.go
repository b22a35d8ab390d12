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

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/lateness"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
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
	seconds := func() float64 {
		is := &dto.Metric{}
		g.Expect(lateness.Seconds.WithLabelValues("activation").(prometheus.Metric).Write(is)).To(Succeed())
		return is.GetHistogram().GetSampleSum()
	}
	before := seconds()
	g.Expect(r.createMachine(t.Context(), o, o.newMachine(), o.message)).Error().NotTo(HaveOccurred())
	g.Expect(seconds() - before).To(BeNumerically("~", 40, 0.001))
}

// Lateness is only measured for transitions that the status predicted.
func TestLatenessIsMeasuredOnlyForAnnouncedTransitions(t *testing.T) {
	edge, never := noon.Add(-time.Hour), time.Time{}
	for _, row := range []struct {
		name      string
		want      schedule.Wants
		announced time.Time // the next activation, or the next cleanup
		due       time.Time
	}{
		{"the window opened", schedule.On, edge, edge},
		{"several windows opened while the manager was down", schedule.On, edge.Add(-24 * time.Hour), edge},
		{"an override ended, or the Machine was deleted, within the window", schedule.On, edge.Add(24 * time.Hour), never},
		{"it was created within its window", schedule.On, never, never},
		{"the window closed", schedule.Off, edge, edge.Add(time.Minute)},
		{"it was edited, or stopped", schedule.Off, edge.Add(24 * time.Hour), never},
	} {
		t.Run(row.name, func(t *testing.T) {
			o := newObserved(row.want, gracePeriodExpired)
			o.lastTransition, o.sm.Generation = edge, 7
			o.sm.Status.NextActivation, o.sm.Status.NextCleanup = timeOrNil(row.announced), timeOrNil(row.announced)
			NewWithT(t).Expect(o.scheduledActionTime()).To(BeTemporally("==", row.due))
		})
	}
}
