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

package sizing

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"pgregory.net/rapid"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

func TestUpgradeKeepsTheTimeoutsOfADeletedSchedule(t *testing.T) {
	g := NewWithT(t)
	state := ParseState("workers", 3, map[string]string{
		RecordAnnotation:      "0",
		GracePeriodAnnotation: "3 since 2026-12-17T08:00:00Z",
		SchedulesAnnotation:   `{"schedules":[{"name":"off","drainTimeout":"1m0s"}],"precedence":2,"removed":{"gracePeriod":"4h0m0s","drainTimeout":"1h0m0s"}}`,
	})
	in := Input{State: state, Sources: []Source{off(new(Exactly(3)))}, Now: morning.Add(time.Hour)}
	in.Sources[0].DrainTimeout = new(time.Minute)
	d := decideAndDrain(in)
	g.Expect(d.GraceEnd()).To(BeTemporally("==", morning.Add(4*time.Hour)))
	g.Expect(d.Annotations()[SchedulesAnnotation]).To(ContainSubstring(`"gone":[{"gracePeriod":"4h0m0s","drainTimeout":"1h0m0s"}]`), "a restart reads this field")

	d, _ = d.Next()
	d.ScaleDown = &ScaleDown{}
	g.Expect(d.Replicas).To(BeZero())
	g.Expect(d.DrainLimit(nil).Timeout.Duration).To(Equal(time.Hour))
	g.Expect(d.Annotations()[SchedulesAnnotation]).To(MatchRegexp(`"drain":\{"\w+":"1h0m0s"`), "a restart reads this field")
}

func TestRollbackReadsTheLatestOfSeveralGracePeriods(t *testing.T) {
	d := Decision{State: State{Replicas: 3}}
	for i, replicas := range []int32{2, 1} {
		source := on(new(Exactly(replicas)))
		source.GracePeriod = 4 * time.Hour
		d = decideAndDrain(Input{State: d.State, Sources: []Source{source}, Now: morning.Add(time.Duration(i) * time.Hour)})
	}
	g := NewWithT(t)
	g.Expect(d.DescribeGracePeriod()).To(HaveSuffix("12:00:00Z for the replicas above 2, and at 2026-12-17T13:00:00Z for the replicas above 1"))
	g.Expect(d.Annotations()).To(HaveKeyWithValue(GracePeriodAnnotation, "3 since 2026-12-17T09:00:00Z"))
}

func TestRollbackDoesNotReadAHeldMinimumAsThePoolsOwn(t *testing.T) {
	g := NewWithT(t)
	awake := State{Replicas: 3, Bounds: Bounds{"1", "4"}, Applied: Applied{Mode: Awake}}
	held := awake.heldAt(3, 3, morning, NoticeAnnotation)
	g.Expect(held.withoutHold()).To(Equal(awake))

	held.hold.Minimum = nil // Simulate a rollback to a release that does not know this field.
	g.Expect(decideAndDrain(Input{State: held, Sources: []Source{on(nil)}, Now: morning}).Bounds).To(Equal(awake.Bounds))
}

func TestStateIgnoresSchedulesWithATimeThatCannotBeEncoded(t *testing.T) {
	s := ParseState("p", 2, map[string]string{SchedulesAnnotation: `{"pool":"p","surplus":[{"start":"2027-01-01T00:00:00+24:00"}]}`})
	NewWithT(t).Expect(s.seen).To(BeZero())
}

func TestDecodedStateCanBeEncodedAgain(t *testing.T) {
	property.CheckN(t, 1000, func(t *rapid.T) {
		g := NewWithT(t)
		countSince := func() string {
			return property.JSON[int32](t) + sinceSeparator + strings.Trim(property.JSON[time.Time](t), `"`)
		}
		holdKey := rapid.SampledFrom([]string{OpeningAnnotation, NoticeAnnotation}).Draw(t, "hold")
		s := ParseState("on", 2, map[string]string{
			RecordAnnotation:        countSince(),
			GracePeriodAnnotation:   countSince(),
			ScaleDownAnnotation:     countSince(),
			SavedReplicasAnnotation: property.JSON[int32](t),
			SavedBoundsAnnotation:   property.JSON[Bounds](t, "1", "-1"),
			SchedulesAnnotation:     property.JSON[storedSeen](t, "on"),
			holdKey:                 property.JSON[hold](t),
		})

		for key, isDecoded := range map[string]bool{
			RecordAnnotation:        s.Applied != Applied{},
			GracePeriodAnnotation:   s.GracePeriod != nil,
			ScaleDownAnnotation:     s.ScaleDown != nil,
			SavedReplicasAnnotation: s.Saved.Replicas != nil,
			SavedBoundsAnnotation:   s.Saved.Bounds != nil,
			SchedulesAnnotation:     s.seen.exists() || s.seen.Pool != "",
			holdKey:                 !s.hold.Until.IsZero(),
		} {
			g.Expect(s.encode(key) != "").To(Equal(isDecoded), key)
		}

		for _, sources := range [][]Source{nil, {on(nil)}, {off(nil)}, {off(new(Exactly(3)))}} {
			g.Expect(func() { decideAndDrain(Input{State: s, Sources: sources, Now: morning}).Annotations() }).NotTo(Panic())
		}
	})
}
