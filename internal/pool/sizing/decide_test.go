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
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/utils/ptr"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

var morning = time.Date(2026, 12, 17, 8, 0, 0, 0, time.UTC)

// decideAndDrain decides for a pool whose Nodes the manager drains, which is the usual case. Each drain ends at once.
func decideAndDrain(in Input) Decision {
	in.ManagerDrains = true
	d := Decide(in)
	if d.IsDraining() {
		return d.WithoutIdleReplicas(d.ReplicasAfterDrain())
	}
	return d
}

func on(inside *Size) Source {
	return Source{Name: "on", Inside: inside, State: schedule.State{Wants: schedule.On}}
}

func off(inside *Size) Source {
	return Source{Name: "off", Inside: inside, State: schedule.State{Wants: schedule.Off}}
}

func TestDecideChoosesTheLargestSize(t *testing.T) {
	ten, three := ptr.To(Exactly(10)), ptr.To(Exactly(3))
	disabled := Source{Inside: ten, Outside: *ten, State: schedule.State{Reason: v1alpha1.DisabledReason}}
	for name, row := range map[string]struct {
		sources []Source
		want    string
	}{
		"office hours on a weekday":   {[]Source{on(ten), on(three)}, "10"},
		"a weekday evening":           {[]Source{off(ten), on(three)}, "3"},
		"the weekend":                 {[]Source{off(ten), off(three)}, "0"},
		"bounds and replicas":         {[]Source{on(&Size{Min: 1, Max: 20, Bounds: true}), on(three)}, "3-20"},
		"one of two hibernations":     {[]Source{off(nil), on(nil)}, "awake"},
		"hibernation yields at night": {[]Source{off(nil), on(three)}, "3"},
		"hibernation yields by day":   {[]Source{on(nil), off(three)}, "0"},
		"a disabled schedule":         {[]Source{disabled, on(nil)}, "awake"},
	} {
		NewWithT(t).Expect(decideAndDrain(Input{Sources: row.sources, Now: morning}).Applied.String()).To(Equal(row.want), name)
	}
}

func TestDecideUsesTheLongestTimeouts(t *testing.T) {
	g, in := NewWithT(t), Input{Now: morning, Sources: []Source{
		{Name: "a"},
		{Name: "b", Policy: shutdown.Policy{GracePeriod: time.Minute, DrainTimeout: ptr.To(time.Hour)}},
		{Name: "c", Policy: shutdown.Policy{GracePeriod: time.Hour, WhenIdle: true, DrainTimeout: ptr.To(time.Minute)}},
	}}
	g.Expect(decideAndDrain(in).Policy()).To(Equal(shutdown.Policy{GracePeriod: time.Hour, WhenIdle: true, DrainTimeout: ptr.To(time.Hour)}))
	in.Sources[0].DrainTimeout = new(time.Duration)
	g.Expect(decideAndDrain(in).Policy().DrainTimeout).To(HaveValue(BeZero()), "0s waits forever")
}

func TestDecideKeepsManualScalingAfterAnUpgradeUnlessATransitionWasMissed(t *testing.T) {
	for since, want := range map[time.Time]int32{morning: 8, {}: 8, morning.AddDate(0, 0, 1): 5} {
		source := on(ptr.To(Exactly(5)))
		source.State.Since = since
		d := decideAndDrain(Input{State: State{Replicas: 8, Applied: Applied{Sized, Exactly(5), morning}}, Sources: []Source{source}, Now: morning.AddDate(0, 0, 1)})
		NewWithT(t).Expect(d.Replicas).To(Equal(want))
	}
}

func TestAnnouncementGivesTheSizesTheTimeAndTheCause(t *testing.T) {
	source := off(nil)
	source.GracePeriod = time.Hour
	d := decideAndDrain(Input{State: State{Replicas: 3}, Sources: []Source{source}, Now: morning, SettlingTime: time.Minute})
	NewWithT(t).Expect(d.Announcement()).To(HavePrefix(
		"The size changes from 3 to 0 after a grace period of 1h0m0s that starts at 2026-12-17T08:01:00Z, because ScheduledPool off now applies"))
}

func TestDecideDoesNotExtendTheSettlingTimeIfTheClockIsSetBack(t *testing.T) {
	in := Input{State: State{Replicas: 3}, Sources: []Source{off(nil)}, Now: morning.Add(time.Hour), SettlingTime: time.Minute}
	in.State, in.Now = decideAndDrain(in).State, morning
	NewWithT(t).Expect(decideAndDrain(in).Until()).To(Equal(morning.Add(time.Minute)))
}

func TestDecideKeepsAnEarlyStartIfARestoreLosesTheLeadTime(t *testing.T) {
	g, in := NewWithT(t), Input{Sources: []Source{on(ptr.To(Exactly(3)))}, Now: morning.Add(-40 * time.Minute)}
	source := &in.Sources[0]
	source.State.Since = in.Now
	in.State, in.SettlingTime = decideAndDrain(in).State, time.Minute

	source.Revision, source.LearnsLeadTime = "restored", true
	source.State = schedule.State{Wants: schedule.Off, Reason: v1alpha1.OutOfWindowReason, Since: morning.Add(-14 * time.Hour), Until: morning.Add(-10 * time.Minute)}
	in.State, in.Now = decideAndDrain(in).State, source.State.Until.Add(-time.Second)
	g.Expect(decideAndDrain(in).Replicas).To(BeEquivalentTo(3))
}

func TestDecideKeepsTheMachineThatAnEarlierReleaseAddedToAParkedPool(t *testing.T) {
	g := NewWithT(t)
	source := off(nil)
	source.Outside = Exactly(1)
	state := decideAndDrain(Input{State: State{Replicas: 3}, Sources: []Source{source}, Now: morning}).State
	state.Saved.Replicas = new(int32(0))

	d := decideAndDrain(Input{State: state, Sources: []Source{source}, Now: morning})

	g.Expect(d.Annotations()).To(Equal(state.Annotations()))
	g.Expect(d.Replicas).To(BeEquivalentTo(1))
	g.Expect(d.Excess()).To(BeZero())
}
