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

package sequences

import (
	"slices"
	"time"

	"pgregory.net/rapid"
)

// generateBlockedDrains returns a sequence in which a pool closes while a disruption budget blocks its drains, and users
// and faults then interfere.
func generateBlockedDrains(t *rapid.T) *Sequence {
	g := generator{newSequence(rapid.Int32Range(2, 4).Draw(t, "replicas"), anyBounds.Draw(t, "bounds")), true}
	s := spec{hours: allHours[0], outside: rapid.SampledFrom([]Size{exactly(1), exactly(0), between(0, 2)}).Draw(t, "outside")}
	s.inside = rapid.SampledFrom([]Size{exactly(4), {}, between(3, 5)}).Draw(t, "inside")
	s.grace = rapid.SampledFrom([]time.Duration{0, gracePeriod}).Draw(t, "grace period")
	s.whenIdle = s.grace > 0 && rapid.Bool().Draw(t, "when idle")
	s.drain = rapid.SampledFrom([]time.Duration{0, 0, longDrainTimeout}).Draw(t, "drain timeout")
	g.apply(write{0, s})
	g.wait(time.Hour)

	for range rapid.IntRange(1, 2).Draw(t, "nights") {
		g.blockDrains(t)
		g.waitUntilHour(s.hours.to)
		g.wait(gracePeriod + 5*time.Minute)
		for range rapid.IntRange(1, 3).Draw(t, "actions") {
			g.actDuringDrain(t)
			g.wait(rapid.SampledFrom([]time.Duration{2 * time.Minute, 20 * time.Second, time.Hour}).Draw(t, "wait"))
		}
	}
	g.waitUntilHour(s.hours.from)
	g.wait(g.restTime())
	return g.Sequence
}

func (s *Sequence) waitUntilHour(hour int) {
	const day = 24 * time.Hour
	now := s.setup().Now
	s.wait((now.Truncate(day).Add(time.Duration(hour)*time.Hour).Sub(now) + day) % day)
}

// blockDrains protects the Pods of all Nodes, or of one Node that is sure to be chosen if a user marks it.
func (g generator) blockDrains(t *rapid.T) {
	switch node := rapid.IntRange(0, 3).Draw(t, "Node"); {
	case g.setup().drainsBlocked:
	case sometimes.Draw(t, "one Node"):
		g.onNode(protectNode, node)
		if rapid.Bool().Draw(t, "marked") {
			g.onNode(markNode, node)
		}
	default:
		g.toggleBudget()
	}
}

func (g generator) actDuringDrain(t *rapid.T) {
	uncordon := func() { g.do("uncordon all Nodes").event = uncordonNodes }
	steps := []func(){
		func() { g.scale(anyCount.Draw(t, "replicas")) },
		func() { g.actOnNodes(t) },
		func() { g.onNode(markNode, rapid.IntRange(0, 3).Draw(t, "Node")) },
		uncordon,
		func() { g.editGracePeriod(t) },
		func() { g.do("start a rollout").event = rollOut },
		func() { g.do("fail the manager's next write").event = failWrite },
		g.toggleBudget,
		func() { g.editTimeoutWhileManagerIsDown(t) },
		func() { // The manager returns in the next window.
			g.toggleManager()
			g.waitUntilHour(g.setup().schedules[0].hours.from + 1)
			uncordon()
			g.toggleManager()
		},
		func() { // The manager stops between the end of its drains and the scale-down.
			a := g.do("allow drains, but reject each scale-down")
			a.drainsBlocked, a.event = false, failScaleDowns
			g.toggleManager()
			uncordon()
			g.toggleBudget()
			g.toggleManager()
		},
	}
	steps[rapid.IntRange(0, len(steps)-1).Draw(t, "action")]()
}

func (g generator) editGracePeriod(t *rapid.T) {
	s := g.setup().schedules[0]
	s.grace = rapid.SampledFrom([]time.Duration{4 * time.Hour, 5 * time.Minute}).Draw(t, "grace period")
	g.apply(write{0, s})
}

// editTimeoutWhileManagerIsDown starts the manager again after the earlier timeout has passed.
func (g generator) editTimeoutWhileManagerIsDown(t *rapid.T) {
	s := g.setup().schedules[0]
	outage := s.drain + time.Minute
	s.drain = rapid.SampledFrom([]time.Duration{10 * time.Hour, drainTimeout, longDrainTimeout}).Draw(t, "drain timeout")

	g.toggleManager()
	g.apply(write{0, s})
	g.wait(outage)
	g.toggleManager()
}

// noEvictionWithoutASurplus checks that the manager evicts Pods only while the pool is larger than its schedules want.
func noEvictionWithoutASurplus(c change) string {
	w := c.now.wish()
	hasWoken := w.own && !w.raised && c.before.wish().ceiling.Set
	if c.now.askedForEviction && (hasWoken || w.explicit && c.startingReplicas() <= w.size.Max) {
		return "the manager evicted a Pod although the schedules want all Nodes"
	}
	return ""
}

// noEvictionForACancelledDrain checks that a scale-up and a longer grace period end the evictions.
func noEvictionForACancelledDrain(h *history) string {
	onlyDrained := h.before.drainingNodes() > 0 && h.before.keptReplicas() <= h.wish.size.Max && !h.before.wish().frozen
	isScaledUp := h.now.scale.Set && h.startingReplicas() > h.before.Replicas
	switch {
	case h.now.askedForEviction && onlyDrained && isScaledUp && h.isSettled() && h.now.Now.Sub(h.tooLargeSince) >= h.longestGrace:
		return "the manager evicted a Pod after a scale-up"
	case h.now.askedBusyPod && !h.tooLargeSince.IsZero() && h.now.Now.Sub(h.tooLargeSince) < h.now.longest().grace:
		return "the manager evicted the Pod of a busy Node during its grace period"
	}
	return ""
}

// protectedPodsKeepTheirMachines applies while no schedule has ever had a drain timeout.
func protectedPodsKeepTheirMachines(c change) string {
	othersHadScaledDown := len(c.before.running()) > int(c.before.Replicas)
	losesPod := c.now.killedPod || slices.ContainsFunc(c.removed(), c.now.isBlocked)
	if c.shrank() && c.onlyScheduleRemoved() && !othersHadScaledDown && losesPod {
		return "the manager let a Machine go whose Node runs a protected Pod"
	}
	return ""
}

// noDeletionBeforeTheTimeout compares the deletions of Pods with the timeouts that the schedules have now. It applies while no
// schedule has ever been deleted or disabled, because the timeout of such a schedule remains.
func noDeletionBeforeTheTimeout(c change) string {
	shortest := forever
	for _, one := range c.now.enabled() {
		if one.drain > 0 {
			shortest = min(shortest, one.drain)
		}
	}

	if slices.ContainsFunc(c.now.deletedPodsAfter, func(drained time.Duration) bool { return drained < shortest }) {
		return "the manager deleted a Pod before the present drain timeout had passed"
	}
	return ""
}

// lostSchedule reports whether the action has deleted or disabled a schedule.
func (c change) lostSchedule() bool {
	remaining := c.now.enabled()
	for slot, one := range c.before.enabled() {
		if one.exists() && !remaining[slot].exists() {
			return true
		}
	}
	return false
}
