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

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// sleepingWithoutSavedSize returns the example pool as earlier releases stored it at night.
func sleepingWithoutSavedSize(g Gomega) State {
	s := State{Replicas: 10}
	for _, now := range []time.Time{today(12, 0), today(17, 0), today(18, 0), today(18, 30)} {
		s = decideAndDrain(examplePool(g, s, now)).State
	}

	stored := s.Annotations()
	delete(stored, SavedReplicasAnnotation)
	return ParseState("", s.Replicas, stored)
}

// replicasAfterRemoval returns the replicas of a pool when the loss of all its schedules has settled.
func replicasAfterRemoval(s State, now time.Time) int32 {
	in := Input{State: s, Now: now, SettlingTime: time.Minute}
	in.State = decideAndDrain(in).State
	in.Now = now.Add(time.Minute)
	return decideAndDrain(in).Replicas
}

func TestDecideWakesAPoolThatAnEarlierReleasePutToSleep(t *testing.T) {
	g := NewWithT(t)
	asleep := sleepingWithoutSavedSize(g)
	g.Expect(asleep.Replicas).To(BeEquivalentTo(2))
	g.Expect(replicasAfterRemoval(asleep, today(20, 0))).To(BeEquivalentTo(10), "the schedule was deleted during the upgrade")

	upgraded := decideAndDrain(examplePool(g, asleep, today(20, 0))).State
	g.Expect(upgraded.Replicas).To(BeEquivalentTo(2))
	g.Expect(upgraded.Saved.Replicas).To(HaveValue(BeEquivalentTo(10)))
	g.Expect(replicasAfterRemoval(upgraded, today(21, 0))).To(BeEquivalentTo(10))
	g.Expect(decideAndDrain(examplePool(g, upgraded, tomorrow(8, 0))).Replicas).To(BeEquivalentTo(10))
}

func TestDecideForgetsTheSizeOfAnOnDemandScheduleInTheNextRegularWindow(t *testing.T) {
	g := NewWithT(t)
	loadTest := Source{Name: "load-test", Inside: new(Exactly(50))}
	s := State{Replicas: 10}
	decide := func(now time.Time, wants schedule.Wants) {
		loadTest.State.Wants = wants
		in := examplePool(g, s, now)
		in.Sources = append(in.Sources, loadTest)
		in.SettlingTime = 0
		s = decideAndDrain(in).State
	}

	decide(today(20, 0), schedule.On)
	decide(today(21, 0), schedule.Off)
	decide(today(22, 0), schedule.Off)
	g.Expect(replicasAfterRemoval(s, today(23, 0))).To(BeEquivalentTo(50))

	decide(tomorrow(8, 0), schedule.Off)
	g.Expect(replicasAfterRemoval(s, tomorrow(9, 0))).To(BeEquivalentTo(10))
}

func TestOwnSizeOfAnAwakePoolIgnoresTheNextSizeOfADeletedSchedule(t *testing.T) {
	awake := State{
		Replicas: 1,
		Applied:  Applied{Mode: Awake},
		seen:     seen{Precedence: bothSizes, Next: nextTransition{Min: 3, Max: 3}}, // These stay until the deletion has settled.
	}
	NewWithT(t).Expect(awake.ownSize().Replicas).To(BeEquivalentTo(1))
}
