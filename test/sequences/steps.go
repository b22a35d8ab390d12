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
	"fmt"
	"slices"
	"time"
)

// Action is one change to the pool or its environment.
type Action struct {
	// Text describes the action. It is empty if the action only advances the clock.
	Text string
	// Setup is the state after the action.
	Setup
	// scale sets the replicas, and maximum raises the autoscaler's upper bound.
	scale, maximum Size
	// manifest is the size that a tool applies.
	manifest Size
	event    event
	// node is the index of the Node that an event affects. It counts from the oldest Node, and wraps around.
	node int
}

// event is a one-time effect of an action, such as a Node failure. Lasting settings are in Setup.
type event int

const (
	restore event = iota + 1
	failWrite
	readStale
	finishPod
	rollOut
	predict
	addNode
	removeNode
	failNode
	gateNode
	protectNode
	cordonNode
	attachVolume
	repairNodes
	replacePool
	copyPool
	dropStatus
	labelControlPlane
	applyManifest
	markNode
	uncordonNodes
	failScaleDowns
)

// Sequence is a pool and the actions that happen to it.
type Sequence struct {
	Replicas int32
	Bounds   Size
	Actions  []Action
	// lazyStatus delays the status of ScheduledPools while actions follow each other quickly, which saves most
	// reconciles.
	lazyStatus bool
	// withoutStatus skips the status of ScheduledPools, for a run in which only the sizes are compared.
	withoutStatus bool
}

func newSequence(replicas int32, bounds Size) *Sequence {
	first := Action{Text: "create the pool", Setup: Setup{Now: Start, sharedHours: allHours[0], Busy: true}}
	return &Sequence{Replicas: replicas, Bounds: bounds, Actions: []Action{first}}
}

func (s *Sequence) setup() Setup { return s.Actions[len(s.Actions)-1].Setup }

// do appends an action and returns it, for the caller to fill in.
func (s *Sequence) do(format string, args ...any) *Action {
	s.Actions = append(s.Actions, Action{Text: fmt.Sprintf(format, args...), Setup: s.setup()})
	return &s.Actions[len(s.Actions)-1]
}

// wait advances the clock, with one action for each transition on the way.
func (s *Sequence) wait(d time.Duration) {
	for end := s.setup().Now.Add(d); s.setup().Now.Before(end); {
		a := s.do("")
		a.Now = slices.MinFunc([]time.Time{a.nextTransition(), end}, time.Time.Compare)
	}
}

// write creates, edits or deletes the schedule in a slot.
type write struct {
	slot int
	spec spec
}

// apply writes one object at a time, as kubectl does.
func (s *Sequence) apply(batch ...write) {
	for _, w := range batch {
		switch {
		case w.spec == s.setup().schedules[w.slot]:
			continue
		case w.spec.exists():
			s.do("apply %s: %s", slotNames[w.slot], w.spec).schedules[w.slot] = w.spec
		default:
			a := s.do("delete %s", slotNames[w.slot])
			a.schedules[w.slot], a.overrides[w.slot], a.paused[w.slot] = spec{}, override{}, false
		}
		s.wait(3 * time.Second)
	}
}

func (s *Sequence) scale(replicas int32) { s.do("scale to %d", replicas).scale = exactly(replicas) }

func (s *Sequence) override(slot int, started bool, length time.Duration) {
	a := s.do("%s %s for %s", map[bool]string{true: "start", false: "stop"}[started], slotNames[slot], length)
	a.overrides[slot] = override{started, a.Now.Add(length)}
}

// toggle inverts a part of the setup.
func (s *Sequence) toggle(on, off string, part func(*Setup) *bool) {
	a := s.do("%s", off)
	if *part(&a.Setup) = !*part(&a.Setup); *part(&a.Setup) {
		a.Text = on
	}
}

func (s *Sequence) toggleClusterPause() {
	s.toggle("pause the Cluster", "unpause the Cluster", func(s *Setup) *bool { return &s.clusterPaused })
}

func (s *Sequence) pauseByCommand(slot int) {
	a := s.do("kubectl 5spot pause %s", slotNames[slot])
	a.paused[slot] = true
	a.byCommand[slot] = true
}

func (s *Sequence) togglePause(slot int) {
	s.toggle("pause "+slotNames[slot], "unpause "+slotNames[slot], func(s *Setup) *bool {
		s.byCommand[slot] = false
		return &s.paused[slot]
	})
}

func (s *Sequence) toggleBudget() {
	s.toggle("block drains with a disruption budget", "allow drains", func(s *Setup) *bool { return &s.drainsBlocked })
}

func (s *Sequence) toggleManager() {
	s.toggle("stop the manager", "start the manager", func(s *Setup) *bool { return &s.ManagerDown })
}

// makeControlPlane labels the pool as a control plane. If the pool has schedules, this simulates an upgrade from a
// release that still scheduled control planes.
func (s *Sequence) makeControlPlane() {
	a := s.do("label the pool's Machines as a control plane")
	a.event = labelControlPlane
	a.controlPlane = true
}

// restore recreates the ScheduledPools, overrides and Bookings while the Cluster is paused, as
// docs/operations/backup.md describes.
func (s *Sequence) restore() {
	s.toggleClusterPause()
	s.do("restore the schedules and overrides from an export").event = restore
	s.toggleClusterPause()
}

// restoreOldBackup simulates restoring a backup that was taken before passTime, so the objects show nothing of what
// happened during it. Afterwards, Cluster API cannot reach the workload cluster for the duration given by disconnected.
func (s *Sequence) restoreOldBackup(passTime func(), disconnected time.Duration) {
	s.toggleManager()
	s.toggleClusterPause()
	passTime()
	s.do("restore the schedules and overrides").event = restore
	a := s.do("restore the pool and its Machines without status")
	a.event = dropStatus
	a.disconnected = true
	s.toggleClusterPause()
	s.toggleManager()
	s.wait(disconnected)
	s.do("connect Cluster API to the workload cluster").disconnected = false
}

var nodeEvents = map[event]string{
	removeNode:   "the autoscaler removes Node %d, if the bounds allow it",
	failNode:     "Node %d fails",
	gateNode:     "Node %d is gated",
	cordonNode:   "cordon Node %d",
	markNode:     "mark the Machine of Node %d for deletion",
	attachVolume: "attach a volume that never detaches to Node %d",
	protectNode:  "block the drain of Node %d with a disruption budget",
}

func (s *Sequence) onNode(e event, node int) {
	a := s.do(nodeEvents[e], node)
	a.event = e
	a.node = node
}

// restTime returns the time that the pool may need to come to rest after the last action.
func (s *Sequence) restTime() time.Duration {
	var grace time.Duration
	for _, a := range s.Actions {
		grace = max(grace, a.longest().grace)
	}
	return restTime(grace)
}
