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
	"cmp"
	"time"

	"pgregory.net/rapid"
)

var (
	allHours = []hours{{8, 18}, {18, 22}, {6, 20}, {19, 21}}

	anyHours   = rapid.SampledFrom(allHours)
	anyInside  = rapid.SampledFrom([]Size{{}, exactly(3), exactly(1), exactly(4), between(2, 5), between(0, 3)})
	anyOutside = rapid.SampledFrom([]Size{exactly(0), exactly(1), {}, between(0, 2)})
	// anyCeiling is the outside size of a hibernation schedule. It can exceed the replicas and the bounds of a pool.
	anyCeiling = rapid.SampledFrom([]Size{exactly(2), exactly(4), between(2, 5)})
	anyBounds  = rapid.SampledFrom([]Size{{}, {}, between(1, 3), between(0, 4)})
	anyWait    = rapid.SampledFrom([]time.Duration{time.Hour, 20 * time.Second, 2 * time.Minute, 12 * time.Hour, 26 * time.Hour})
	anyGrace   = rapid.SampledFrom([]time.Duration{0, 4 * time.Hour, 0, gracePeriod, 5 * time.Minute})
	anyNotice  = rapid.SampledFrom([]time.Duration{0, notice, 0, 0, 45 * time.Minute})
	anyDrain   = rapid.SampledFrom([]time.Duration{drainTimeout, 0, longDrainTimeout})
	anyCount   = rapid.Int32Range(0, 5)
	sometimes  = rapid.SampledFrom([]bool{false, false, true})
)

// generator draws the steps of a sequence.
type generator struct {
	*Sequence
	// forModel adds the ClusterClass variable, and the faults that only the model can inject.
	forModel bool
}

// ForRealServers generates sequences that can be replayed on real servers.
func ForRealServers() *rapid.Generator[*Sequence] {
	return rapid.Custom(func(t *rapid.T) *Sequence { return generate(t, false).Sequence })
}

func generate(t *rapid.T, forModel bool) generator {
	g := generator{newSequence(rapid.Int32Range(1, 3).Draw(t, "replicas"), anyBounds.Draw(t, "bounds")), forModel}
	g.lazyStatus = forModel
	g.apply(write{0, g.spec(t, 0)})
	if forModel && sometimes.Draw(t, "blocked drains") {
		g.toggleBudget()
	}
	steps := map[string]func(*rapid.T){
		"change the schedules": g.changeSchedules,
		"try a change":         g.tryChange,
		"change the size":      g.changeSize,
		"advance the clock":    g.advanceClock,
		"override":             g.changeOverride,
		"book":                 g.changeBooking,
		"interrupt":            g.interrupt,
		"disturb":              g.disturb,
		"change the timeouts":  g.changeTimeouts,
	}
	if forModel {
		steps["act around a transition"] = g.actAroundTransition
	}
	t.Repeat(steps)
	g.do("preview the pool").event = predict
	g.wait(max(g.restTime(), 3*time.Hour))
	if forModel {
		g.waitForBookings()
	}
	return g
}

func (g generator) spec(t *rapid.T, slot int) spec {
	s := spec{hours: anyHours.Draw(t, "hours"), inside: anyInside.Draw(t, "inside"), outside: anyOutside.Draw(t, "outside")}
	if slot == variableSlot {
		return spec{hours: s.hours, inside: exactly(s.inside.Min), outside: exactly(s.outside.Min)}
	}
	if !s.inside.Set && !s.outside.Set {
		s.outside = exactly(0)
	}
	if g.forModel && !s.inside.Set && sometimes.Draw(t, "high ceiling") {
		s.outside = anyCeiling.Draw(t, "ceiling")
	}
	if s.shared = sometimes.Draw(t, "shared"); s.shared {
		s.hours = hours{}
	}
	return withTimeouts(t, s)
}

func withTimeouts(t *rapid.T, s spec) spec {
	s.grace = anyGrace.Draw(t, "grace period")
	s.whenIdle = s.grace > 0 && rapid.Bool().Draw(t, "when idle")
	s.notice = anyNotice.Draw(t, "notice")
	s.drain = anyDrain.Draw(t, "drain timeout")
	if s.outside == exactly(0) { // The API requires a timeout.
		s.drain = cmp.Or(s.drain, drainTimeout)
	}
	return s
}

func (g generator) changeTimeouts(t *rapid.T) {
	slot, exists := g.scheduledPool(t)
	if exists {
		g.apply(write{slot, withTimeouts(t, g.setup().schedules[slot])})
	}
}

// actAroundTransition draws actions shortly before and after a transition, while notices, grace periods and drains are
// running.
func (g generator) actAroundTransition(t *rapid.T) {
	transition := g.setup().nextTransition()
	for _, offset := range []time.Duration{-20 * time.Minute, 7 * time.Minute} {
		g.wait(transition.Add(offset).Sub(g.setup().Now))
		for range rapid.IntRange(1, 2).Draw(t, "actions") {
			g.actOnNodes(t)
		}
	}
}

func (g generator) actOnNodes(t *rapid.T) {
	e := rapid.SampledFrom([]event{protectNode, removeNode, failNode, addNode, repairNodes, gateNode, cordonNode, attachVolume}).Draw(t, "event")
	switch e {
	case addNode:
		g.do("the autoscaler adds a Node, if the bounds allow it").event = e
	case repairNodes:
		g.do("all Nodes recover").event = e
	default:
		g.onNode(e, rapid.IntRange(0, 4).Draw(t, "Node"))
	}
}

// batch draws writes to different objects: creations, edits, deletions or a rename.
func (g generator) batch(t *rapid.T) (batch []write) {
	current, order := g.setup().schedules, rapid.Permutation([]int{0, 1, 2}).Draw(t, "objects")
	if sometimes.Draw(t, "rename") {
		return []write{{order[0], current[order[1]]}, {order[1], current[order[0]]}}
	}
	if g.forModel {
		order[2] = variableSlot
	}
	for _, slot := range order[:rapid.IntRange(1, 3).Draw(t, "writes")] {
		s := current[slot]
		switch change := rapid.IntRange(0, 3).Draw(t, "change"); {
		case change == 0 || !s.exists():
			s = g.spec(t, slot)
		case change == 2:
			s.disabled = !s.disabled
		default:
			s = spec{}
		}
		batch = append(batch, write{slot, s})
	}
	return batch
}

func (g generator) changeSchedules(t *rapid.T) { g.apply(g.batch(t)...) }

// tryChange changes the schedules, and reverts the change after a while.
func (g generator) tryChange(t *rapid.T) {
	before, batch := g.setup().schedules, g.batch(t)
	g.apply(batch...)
	g.advanceClock(t)
	for _, w := range batch {
		g.apply(write{w.slot, before[w.slot]})
	}
}

func (g generator) changeSize(t *rapid.T) {
	n := anyCount.Draw(t, "replicas")
	if sometimes.Draw(t, "autoscaler") {
		g.do("raise the autoscaler's maximum to 9, if there is one").maximum = exactly(9)
	}
	g.scale(n)
}

func (g generator) advanceClock(t *rapid.T) {
	if rapid.Bool().Draw(t, "to a transition") {
		offset := rapid.SampledFrom([]time.Duration{time.Hour, 0, -2 * time.Second, -time.Hour}).Draw(t, "offset")
		g.wait(g.setup().nextTransition().Sub(g.setup().Now) + offset)
	} else {
		g.wait(anyWait.Draw(t, "wait"))
	}
}

// scheduledPool draws the slot of a ScheduledPool, and reports whether that ScheduledPool exists.
func (g generator) scheduledPool(t *rapid.T) (int, bool) {
	slot := rapid.IntRange(0, variableSlot-1).Draw(t, "ScheduledPool")
	return slot, g.setup().schedules[slot].exists()
}

func (g generator) changeOverride(t *rapid.T) {
	switch slot, exists := g.scheduledPool(t); {
	case g.setup().isOverridden(slot) && rapid.Bool().Draw(t, "resume"):
		g.do("resume %s", slotNames[slot]).overrides[slot] = override{}
	case exists:
		g.override(slot, rapid.Bool().Draw(t, "start"), rapid.SampledFrom([]time.Duration{2 * time.Hour, 15 * time.Hour}).Draw(t, "length"))
	}
}

// interrupt keeps the manager from scaling for a while, during which other steps can happen.
func (g generator) interrupt(t *rapid.T) {
	slot, _ := g.scheduledPool(t)
	toggles := []func(begin bool){
		func(bool) { g.toggleManager() },
		func(bool) { g.toggleClusterPause() },
		func(begin bool) {
			switch s := g.setup(); {
			case !s.schedules[slot].exists(), s.paused[slot] == begin:
			case begin && rapid.Bool().Draw(t, "by command"):
				g.pauseByCommand(slot)
			default:
				g.togglePause(slot)
			}
		},
		func(begin bool) {
			if begin {
				g.do("delete the SharedSchedule").sharedHours = hours{}
			} else {
				g.applyShared(t)
			}
		},
	}
	if g.forModel {
		toggles = append(toggles, func(bool) { g.toggleBookingPermission() }, func(bool) { g.toggleOverridePermission() })
	}
	toggle := toggles[rapid.IntRange(0, len(toggles)-1).Draw(t, "interruption")]
	toggle(true)
	for _, step := range []func(*rapid.T){g.changeOverride, g.changeBooking, g.advanceClock, g.changeSchedules} {
		if sometimes.Draw(t, "meanwhile") {
			step(t)
		}
	}
	toggle(false)
}

func (g generator) applyShared(t *rapid.T) {
	h := anyHours.Draw(t, "hours")
	g.do("apply the SharedSchedule: %s", h).sharedHours = h
}

func (g generator) disturb(t *rapid.T) {
	steps := []func(){
		g.restore,
		func() { g.applyShared(t) },
		func() {
			g.toggle("start a Pod on every Node", "finish all Pods", func(s *Setup) *bool { return &s.Busy })
		},
	}
	if g.forModel {
		steps = append(steps,
			func() { g.do("replace the pool with its manifest").event = replacePool },
			func() { g.restoreOldBackup(func() { g.advanceClock(t) }, anyWait.Draw(t, "disconnected")) },
			func() { g.actOnNodes(t) },
			g.makeControlPlane,
			func() { g.do("copy the pool").event = copyPool },
			func() { g.do("finish the Pod on one Node").event = finishPod },
			func() { g.do("start a rollout").event = rollOut },
			func() { g.do("fail the manager's next write").event = failWrite },
			func() { g.do("serve the manager a stale pool").event = readStale },
			g.toggleBudget,
			func() {
				g.toggle("keep new hosts from booting", "let hosts boot", func(s *Setup) *bool { return &s.noBoots })
			},
		)
	}
	steps[rapid.IntRange(0, len(steps)-1).Draw(t, "disturbance")]()
}
