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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// expectNextSize updates the status, and checks the fields behind the columns NEXT CHANGE and TO.
func (f *fixture) expectNextSize(size string, at time.Time) {
	f.update()
	f.g.Expect(f.sp.Status.NextSize).To(Equal(size))
	f.g.Expect(f.sp.Status.NextSizeTime.Time).To(BeTemporally("==", at))
}

func TestNextSizeIsTheEndOfABookingThatOutlastsTheWindow(t *testing.T) {
	f := newFleet(t, 1)
	f.book(0, 13*time.Hour)
	f.expectNextSize("0", evening.Add(3*time.Hour))
	f.g.Expect(f.sp.Status.NextChange.Time).To(BeTemporally("==", evening))
}

func TestNextSizeIsTheEndOfABookingAtNight(t *testing.T) {
	f := newFleet(t, 1)
	f.closeWindow()
	f.book(0, 41*time.Minute)
	f.expectNextSize("0", evening.Add(41*time.Minute))
}

func TestNextSizeIsTheEndOfAnOverride(t *testing.T) {
	f := newFixture(t)
	until := evening.Add(2 * time.Hour)
	f.others = append(f.others, &v1alpha1.ScheduleOverride{
		ObjectMeta: named("office" + v1alpha1.ScheduledPoolOverrideSuffix),
		Spec:       v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStarted, Until: metav1.NewTime(until)},
	})
	f.expectNextSize("0", until)
}

func TestNextSizeOfAFleetIsTheSumAfterTheFirstChange(t *testing.T) {
	f := newFleet(t, maxListedPools+2)
	for i := range f.pools {
		f.set(i, 2, 2)
	}
	f.book(0, 13*time.Hour)
	f.expectNextSize("2", evening)

	f.closeWindow()
	f.others = f.others[:len(f.others)-1] // The Booking is cancelled.
	f.expectNextSize("204", morning.Add(24*time.Hour))
}

func TestNextSizeHasTheBoundsOfTheAutoscaler(t *testing.T) {
	f := newFixture(t)
	f.sp.Spec.Inside = &v1alpha1.PoolSize{Min: new(int32(2)), Max: new(int32(20))}
	f.now = evening
	f.apply("0", 0)
	f.expectNextSize("2-20", morning.Add(24*time.Hour))
}

func TestNextSizeIsAbsentWhileTheScheduleIsDisabled(t *testing.T) {
	f := newFixture(t)
	f.expectNextSize("0", evening)
	f.sp.Spec.Schedule.Enabled = new(false)
	f.expectNextSize("", time.Time{})
}

func TestNextSizeIsAbsentDuringAPause(t *testing.T) {
	f := newFixture(t)
	f.expectNextSize("0", evening)
	f.sp.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
	seen, err := f.observer().Observe(t.Context(), f.client(), f.sp, f.now)
	f.g.Expect(err).NotTo(HaveOccurred())
	ComputePausedStatus(seen, f.now)
	f.g.Expect(f.sp.Status.NextSize).To(BeEmpty())
	f.g.Expect(f.sp.Status.NextSizeTime).To(BeZero())
}
