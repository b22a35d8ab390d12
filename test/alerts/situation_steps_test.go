//go:build extended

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

package alerts_test

import (
	"encoding/json"
	"slices"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetmodel"
)

func (s *subject) now() time.Duration { return s.Clock.Since(fleetmodel.Monday) }

func (s *subject) within(from, length time.Duration) bool {
	return s.now() >= from && s.now() < from+length
}

func (s *subject) isBroken() bool { return s.within(trouble, repair-trouble) }

func mark(names sets.Set[string], name string, on bool) {
	names.Delete(name)
	if on {
		names.Insert(name)
	}
}

// markOldest adds the oldest Nodes to a set, or removes them from it.
func (s *subject) markOldest(count int, names sets.Set[string], on bool) {
	for _, m := range s.Running[:min(count, len(s.Running))] {
		mark(names, m.Name, on)
	}
}

// schedule replaces the windows and the early start before the first reconcile. The hosts get no grace period.
func (s *subject) schedule(startEarly string, windows ...v1alpha1.Window) {
	switch {
	case s.now() != recordingStart:
	case s.sm != nil:
		s.sm.Spec.Schedule.Windows, s.sm.Spec.StartEarly, s.sm.Spec.GracefulShutdownTimeout = windows, startEarly, "0s"
	case s.pool.Variable != nil:
		s.setVariable(windows, s.size, 0)
	default:
		spec := &s.pool.Schedule.Spec
		spec.Schedule.Windows, spec.StartEarly, spec.GracefulShutdownTimeout = windows, startEarly, "0s"
	}
}

func (s *subject) setVariable(windows []v1alpha1.Window, inside, outside int32) {
	value, err := json.Marshal(map[string]any{"windows": windows, "replicas": map[string]int32{"inside": inside, "outside": outside}})
	s.g.Expect(err).NotTo(HaveOccurred())
	s.pool.Variable.Value.Raw = value
	s.Apply(s.cluster)
}

// resize edits the sizes of a pool that has the default windows.
func (s *subject) resize(inside, outside int32) {
	if s.pool.Variable != nil {
		s.setVariable(fleetmodel.OfficeHours().Windows, inside, outside)
		return
	}
	s.pool.Schedule.Spec.Inside.Replicas = &inside
	s.pool.Schedule.Spec.Outside.Replicas = &outside
	s.Apply(s.pool.Schedule)
}

func window(from, until time.Duration) v1alpha1.Window {
	clock := func(d time.Duration) string { return fleetmodel.Monday.Add(d).Format("15:04") }
	return v1alpha1.Window{Days: []string{"mon-fri"}, Start: clock(from), End: clock(until)}
}

func startTwoHoursEarly(s *subject) {
	s.schedule("2h", window(10*hour, 18*hour))
	s.BootTime = 55 * minute
}

func useWindows(period, length time.Duration) func(*subject) {
	var windows []v1alpha1.Window
	for start := 8 * hour; start < 16*hour; start += period {
		windows = append(windows, window(start, start+length))
	}
	return func(s *subject) { s.schedule("", windows...) }
}

func startSlowlyAndReboot(s *subject) {
	s.schedule("", window(8*hour, 18*hour))
	s.BootTime = 19 * minute
	s.markOldest(1, s.NotReady, s.within(8*hour+30*minute, 19*minute))
}

func rebootAfterCordon(wait time.Duration) func(*subject) {
	return func(s *subject) {
		s.markOldest(1, s.Cordoned, s.within(trouble, wait+20*minute))
		s.markOldest(1, s.NotReady, s.within(trouble+wait, 15*minute))
	}
}

func deleteAfterCordon(wait time.Duration) func(*subject) {
	return func(s *subject) {
		leaveCordoned(1)(s)
		if s.now() == trouble+wait {
			s.Replace(s.Hosts)
		}
	}
}

func cordonAndPause(s *subject) {
	s.markOldest(1, s.Cordoned, s.within(trouble, 4*hour))
	s.cluster.Spec.Paused = new(s.within(trouble+5*minute, 4*hour))
}

func remediateOnce(s *subject) {
	s.markOldest(1, s.NotReady, s.within(trouble, 5*minute))
	if s.now() == trouble+5*minute {
		s.Replace(s.Hosts)
	}
}

// rebootInTurn takes 20 minutes for each Node, without a gap, for six hours.
func rebootInTurn(s *subject) {
	const turn = 20 * minute
	elapsed := s.now() - trouble
	isDown := elapsed%turn >= 5*minute && elapsed%turn < 15*minute
	for i, m := range s.Running {
		hasTurn := s.within(trouble, 6*hour) && int(elapsed/turn)%len(s.Running) == i
		mark(s.Cordoned, m.Name, hasTurn)
		mark(s.NotReady, m.Name, hasTurn && isDown)
	}
}

// rollOut replaces one Machine at a time, without a surge and without a gap.
func rollOut(bootTime time.Duration) func(*subject) {
	return func(s *subject) {
		s.BootTime = bootTime
		if s.now() == trouble {
			s.markOldest(int(s.size), s.Outdated, true)
		}
		if s.within(trouble, time.Duration(s.size)*bootTime) && (s.now()-trouble)%bootTime == 0 {
			s.Replace(s.Hosts)
		}
	}
}

// stickInRollout rolls out a template whose last host does not join. An old Node reboots meanwhile.
func stickInRollout(s *subject) {
	if s.now() == trouble {
		s.markOldest(int(s.size), s.Outdated, true)
		s.Replace(s.Hosts)
	}
	s.markOldest(1, s.NotReady, s.within(12*hour, 5*minute))
	if len(s.Running) == int(s.size) {
		mark(s.NotReady, s.Running[s.size-1].Name, s.isBroken())
	}
}

func scaleTo(replicas int32) func(*subject) {
	return func(s *subject) {
		if s.now() == trouble {
			s.ScaleByHand(s.pool, replicas)
		}
	}
}

func leaveCordoned(count int) func(*subject) {
	return func(s *subject) {
		if s.now() == trouble {
			s.markOldest(count, s.Cordoned, true)
		}
	}
}

func cordonInShortWindows(s *subject) {
	useWindows(3*hour, 70*minute)(s)
	s.markOldest(int(s.size), s.Cordoned, (s.now()-8*hour)%(3*hour) > 10*minute)
}

func joinCordoned(s *subject) { s.markOldest(int(s.size), s.Cordoned, s.now() < repair) }

// flap makes Nodes Ready for one minute in ten.
func flap(count int) func(*subject) {
	return func(s *subject) { s.markOldest(count, s.NotReady, s.isBroken() && s.now()%(10*minute) != 0) }
}

func flapUntilKillSwitch(s *subject) {
	flap(1)(s)
	if s.now() == 20*hour {
		s.sm.Spec.KillSwitch = true
		s.Apply(s.sm)
	}
}

func flapAndDie(s *subject) {
	flap(1)(s)
	s.JoinFails = s.isBroken() && s.now() > 14*hour
}

// remediateForever lets each host boot for 10 minutes and work for 1. It is replaced 5 minutes later.
func remediateForever(s *subject) {
	if len(s.Running) == 0 {
		return
	}
	age := s.Clock.Since(s.Running[0].CreationTimestamp.Time)
	s.markOldest(1, s.NotReady, s.isBroken() && age > 10*minute)
	if s.isBroken() && age >= 16*minute {
		s.Replace(s.Hosts)
	}
}

func deleteFollowedPool(returns time.Duration) func(*subject) {
	return func(s *subject) {
		s.CreateFails = s.now() < returns
		conditions.Delete(s.sm, v1alpha1.ObjectsValidCondition)
		if s.CreateFails {
			fleetmodel.SetCondition(s.sm, v1alpha1.ObjectsValidCondition, false, v1alpha1.PoolNotFoundReason)
		}
	}
}

func pauseUntilTrouble(s *subject) {
	s.cluster.Spec.Paused = new(s.now() > recordingStart && s.now() < trouble)
}

// raiseAndRevert asks for one more Node, which the provider rejects.
func raiseAndRevert(wait time.Duration) func(*subject) {
	return func(s *subject) {
		switch s.now() {
		case trouble:
			s.resize(s.size+1, 0)
		case trouble + minute:
			slices.Reverse(s.Running) // Cluster API deletes a failed Machine first.
			rejected := s.Running[0]
			s.NotReady.Insert(rejected.Name)
			rejected.Status.NodeRef.Name = ""
			s.g.Expect(json.Unmarshal([]byte(`{"v1beta1": {"failureMessage": "quota exceeded"}}`), &rejected.Status.Deprecated)).To(Succeed())
		case trouble + wait:
			s.resize(s.size, 0)
		}
	}
}

// cordonOvernight cordons a Node that the night does not need. The morning needs it, and one more.
func cordonOvernight(s *subject) {
	switch s.now() {
	case recordingStart:
		s.pool.Schedule.Spec.Inside = &v1alpha1.PoolSize{Min: &s.size, Max: new(s.size + 2)}
		s.pool.Schedule.Spec.Outside = v1alpha1.PoolSize{Min: new(int32(1)), Max: new(s.size - 1)}
	case 20 * hour:
		s.g.Expect(s.Running).To(HaveLen(int(s.size - 1)))
		s.markOldest(1, s.Cordoned, true)
	}
}

func flapAndPause(s *subject) {
	flap(1)(s)
	s.cluster.Spec.Paused = new(s.within(20*hour, 3*hour))
}

// flapConnection lets the Cluster answer for one minute in ten, in which the manager never restarts.
func flapConnection(s *subject) {
	mark(s.Unreachable, s.cluster.Name, s.isBroken() && s.now()%(10*minute) != 3*minute)
}

// flapWithGaps stops Prometheus once in the window, and once at night.
func flapWithGaps(s *subject) {
	flap(1)(s)
	if s.within(13*hour, 6*minute) || s.within(20*hour, 30*minute) {
		s.loseLastScrape(s.cluster.Name)
	}
}
