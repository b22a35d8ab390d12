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

package report

import (
	"context"
	"strconv"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
)

func TestObserverDecidesAPoolAgainOnlyIfAnInputHasChanged(t *testing.T) {
	override := &v1alpha1.ScheduleOverride{
		ObjectMeta: named("office" + v1alpha1.ScheduledPoolOverrideSuffix),
		Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: metav1.NewTime(evening)},
	}
	booking := &v1alpha1.Booking{
		ObjectMeta: named("night"),
		Spec:       v1alpha1.BookingSpec{ClusterName: "fleet", From: metav1.NewTime(evening.Add(time.Hour)), Until: metav1.NewTime(evening.Add(2 * time.Hour))},
	}
	for name, c := range map[string]struct {
		change func(*fixture)
		reused bool
	}{
		"an hour passes":     {func(f *fixture) { f.now = f.now.Add(time.Hour) }, true},
		"a Machine is lost":  {func(f *fixture) { f.machines = f.machines[:1] }, true},
		"the window closes":  {func(f *fixture) { f.now = evening }, false},
		"the clock is reset": {func(f *fixture) { f.now = f.now.Add(-time.Minute) }, false},
		"an override":        {func(f *fixture) { f.others = append(f.others, override) }, false},
		"a later Booking":    {func(f *fixture) { f.others = append(f.others, booking) }, false},
		"a pause":            {func(f *fixture) { f.sp.Annotations = map[string]string{"cluster.x-k8s.io/paused": ""} }, false},
		"the pool is scaled": {func(f *fixture) {
			f.md.Spec.Replicas = new(int32(5))
			f.md.ResourceVersion += "0"
		}, false},
		"the schedule is edited": {func(f *fixture) {
			f.sp.Spec.Outside.Replicas = new(int32(1))
			f.sp.Generation++
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.md.UID = "office"
			f.now = morning.Add(time.Hour)
			f.storeDecision()
			observer := f.newObserver()
			before, _ := f.observeWith(observer)
			c.change(f)
			after, remembered := f.observeWith(observer)
			_, fresh := f.observeWith(f.newObserver())
			f.g.Expect(after == before).To(Equal(c.reused))
			f.g.Expect(remembered).To(BeComparableTo(fresh))
			f.g.Expect(after.decision.Time()).To(Equal(f.now))
		})
	}
}

func TestObserverDoesNotRememberADecisionThatIsStillToBeApplied(t *testing.T) {
	f := newFixture(t)
	f.md.UID = "office"
	f.storeDecision()
	f.now = evening
	observer := f.newObserver()
	first, _ := f.observeWith(observer)
	second, _ := f.observeWith(observer)
	f.g.Expect(second).NotTo(BeIdenticalTo(first))
}

// storeDecision stores the decision on the pool, as the pool controller does.
func (f *fixture) storeDecision() {
	for version := range 2 {
		evaluator := schedules.Evaluator{Reader: f.client(), Now: f.now}
		d, err := evaluator.Decide(context.Background(), pool.Of(f.md))
		f.g.Expect(err).NotTo(HaveOccurred())
		f.md.Annotations = d.Annotations()
		f.md.ResourceVersion = strconv.Itoa(version + 1)
	}
}

// observeWith returns the decision about the fixture's pool, and the reports that follow from it.
func (f *fixture) observeWith(observer *Observer) (*decided, []v1alpha1.PoolStatus) {
	sp := f.sp.DeepCopy()
	seen, err := observer.Observe(context.Background(), f.client(), sp, f.now)
	f.g.Expect(err).NotTo(HaveOccurred())
	ComputeStatus(seen, f.now)
	return seen.pools[0].decided, sp.Status.PoolStatuses
}
