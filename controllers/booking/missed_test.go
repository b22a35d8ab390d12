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

package booking

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
)

func TestReconcilerWarnsOnlyAboutABookingThatItNeverSawRunning(t *testing.T) {
	for name, row := range map[string]struct {
		created, from  time.Duration
		seen, isMissed bool
	}{
		"upcoming before the outage": {from: time.Hour, seen: true, isMissed: true},
		"created during the outage":  {isMissed: true},
		"running before the outage":  {seen: true},
		"restored after its end":     {created: 3 * time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.booking.CreationTimestamp = after(row.created)
			f.booking.Spec.From = after(row.from)
			f.start()
			if row.seen {
				f.reconcile()
			}
			f.clock.SetTime(evening.Add(3 * time.Hour))
			f.reconcile()
			f.reconcile()
			f.g.Expect(f.ready(f.booking)).To(HavePrefix("False/Ended"))
			f.g.Expect(f.booking.Status.Verdict.Severity == v1alpha1.SeverityWarning).To(Equal(row.isMissed))
			f.g.Expect(len(f.recorder.Events) == 1).To(Equal(row.isMissed))
			f.g.Expect(bookings.IndexKeys(f.booking) != nil).To(Equal(row.isMissed), "its schedules still read it")

			f.booking.Spec.Until = after(4 * time.Hour)
			f.booking.Generation++
			f.g.Expect(f.Update(f.ctx, f.booking)).To(Succeed())
			f.reconcile()
			f.g.Expect(f.ready(f.booking)).To(HavePrefix("True/"))
			f.g.Expect(f.booking.Status.Verdict.Severity).To(Equal(v1alpha1.SeverityOK))
		})
	}
}

func TestLifecycleReconcilerKeepsAMissedBookingForADayAfterItsReport(t *testing.T) {
	f := newFixture(t)
	f.start()
	r := &LifecycleReconciler{Client: f.Client, Clock: f.clock, apiReader: f.Client}
	key := client.ObjectKeyFromObject(f.booking)
	for _, elapsed := range []time.Duration{48 * time.Hour, 71 * time.Hour, 72 * time.Hour} {
		f.g.Expect(f.Get(f.ctx, key, f.booking)).To(Succeed())
		f.clock.SetTime(evening.Add(elapsed))
		f.g.Expect(r.Reconcile(f.ctx, ctrl.Request{NamespacedName: key})).Error().NotTo(HaveOccurred())
		f.reconcile()
	}
	f.g.Expect(f.Get(f.ctx, key, f.booking)).To(MatchError(ContainSubstring("not found")))
}
