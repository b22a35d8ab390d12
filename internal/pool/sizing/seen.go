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
	"math"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// seen is the value of [SchedulesAnnotation]: what the manager knew about the schedules at its last write.
// Comparing it with the current schedules tells an edit from a transition or an override, even after a restart.
type seen struct {
	// Pool is the name of the pool, which tells it from a copy. Earlier releases omit it.
	Pool      string         `json:"pool,omitempty"`
	Schedules []seenSchedule `json:"schedules,omitempty"`
	Overrides []seenOverride `json:"overrides,omitempty"`
	// Next and Precedence describe the settled schedules.
	Precedence precedence     `json:"precedence,omitempty"`
	Next       nextTransition `json:"next,omitzero"`
	// Settling is set from a change to the schedules until they have settled.
	Settling settling `json:"settling,omitzero"`
	// Gone holds the deleted and disabled schedules. Their timeouts apply to the scale-down that their removal causes.
	Gone []seenSchedule `json:"gone,omitempty"`
	// Own is true if the applied size includes the pool's own size.
	Own bool `json:"own,omitempty"`
	// RaisedTo is the size up to which the replicas come from a schedule without an outside size.
	RaisedTo int32 `json:"raisedTo,omitempty"`
	// Manual is set until the scale-down after the last Booking.
	Manual manualSize `json:"manual,omitzero"`
	// LostSize holds the replicas that became the pool's own size when its stored state was removed.
	LostSize *int32 `json:"lostSize,omitempty"`

	// Surplus holds the running grace periods. Read it with [State.runningPeriods].
	Surplus []surplus `json:"surplus,omitempty"`
	// ManagerDrains holds [Input.ManagerDrains] for the readers that do not decide who drains.
	ManagerDrains bool `json:"managerDrains,omitempty"`
	// Drain applies to the Machines of [State.ScaleDown], until it is recorded on each of them.
	Drain *shutdown.DrainLimit `json:"drain,omitempty"`
}

func (s seen) exists() bool { return len(s.Schedules) > 0 || s.Settling.inProgress() }

type seenSchedule struct {
	// Name is empty for the variable.
	Name     string `json:"name,omitempty"`
	Revision string `json:"revision,omitempty"`
	storedPolicy
	Superseded bool `json:"superseded,omitempty"`
	// Asks is the number of replicas that the schedule allows, or anyReplicas. Asked is a higher number from before the
	// current scale-down, or zero.
	Asks  int32 `json:"asks,omitempty"`
	Asked int32 `json:"asked,omitempty"`
}

// anyReplicas is the number of replicas that an active schedule without an inside size allows.
const anyReplicas = math.MaxInt32

// withSchedules records the current schedules, and keeps what a scale-down must know about the earlier ones.
func (s seen) withSchedules(t Target, unsettled bool) seen {
	current := t.schedules()
	for i, one := range current {
		before, _ := findSchedule(s.Schedules, one.Name)
		if unsettled {
			current[i].storedPolicy = s.unsettledPolicy(one)
		}
		highest := max(before.Asks, before.Asked)
		if highest > one.Asks {
			current[i].Asked = highest
		}
	}

	for _, one := range missingFrom(current, s.Schedules) {
		earlier, _ := findSchedule(s.Gone, one.Name)
		gone := []seenSchedule{{
			Name:         one.Name,
			storedPolicy: one.orLonger(earlier.storedPolicy),
			Superseded:   one.Superseded,
			Asked:        max(one.Asks, one.Asked, earlier.Asked),
		}}
		s.Gone = slices.Concat(missingFrom(gone, s.Gone), gone)
	}

	s.Schedules = current
	return s
}

// unsettledPolicy returns the timeouts of a schedule until the schedules have settled. A shorter timeout waits for
// that, and so does a first limit for the drain.
func (s seen) unsettledPolicy(current seenSchedule) storedPolicy {
	before, found := findSchedule(slices.Concat(s.Schedules, s.Gone), current.Name)
	policy := current.orLonger(before.storedPolicy)
	hadNoLimit := found && !before.Superseded && before.DrainTimeout == nil
	if hadNoLimit && policy.DrainTimeout != nil {
		policy.DrainTimeout = &metav1.Duration{}
	}
	return policy
}

// seenOverride identifies a ScheduleOverride by its content, which survives a restore.
type seenOverride struct {
	ID      string `json:"id"`
	Started bool   `json:"started,omitempty"`
	// Until is a Unix time.
	Until int64 `json:"until"`
}

// nextTransition is the time and the size of the next transition of the settled schedules. During a Booking, a regular
// transition counts although it may keep the size. Earlier releases store the end of the Booking instead.
type nextTransition struct {
	At  metav1.Time `json:"at"`
	Min int32       `json:"min,omitempty"`
	Max int32       `json:"max,omitempty"`
	Own bool        `json:"own,omitempty"`
}

func (t Target) nextTransition() nextTransition {
	var at time.Time
	for _, s := range t.Sources {
		at = instants.Earliest(at, s.nextTransition())
	}
	if at.IsZero() {
		return nextTransition{}
	}
	then := t.afterTransition(at)
	return nextTransition{At: metav1.NewTime(at), Min: then.Size.Min, Max: then.Size.Max, Own: then.Own}
}

func (n nextTransition) size() Size { return Size{Min: n.Min, Max: n.Max} }

func (n nextTransition) hasPassed(now time.Time) bool {
	return !n.At.IsZero() && !now.Before(n.At.Time)
}

// hasJustPassed reports whether the transition was less than a minute ago. No window is shorter, so its size still applies.
func (n nextTransition) hasJustPassed(now time.Time) bool {
	return n.hasPassed(now) && now.Sub(n.At.Time) < time.Minute
}

// isCoveredBy reports whether the target is at least as large as this size.
func (n nextTransition) isCoveredBy(t Target) bool {
	return t.Own == n.Own && t.Size.Covers(n.size())
}

// isLatest reports whether the target results from this transition, and not from a later one.
func (n nextTransition) isLatest(t Target) bool {
	return n.isCoveredBy(t) && !slices.ContainsFunc(t.Sources, func(s Source) bool { return s.State.Since.After(n.At.Time) })
}

type settling struct {
	Until metav1.Time `json:"until"`
	// Cause describes the last change.
	Cause string `json:"cause,omitempty"`
	// Changed names the schedules that were added, edited or removed.
	Changed []string `json:"changed,omitempty"`
	// Due is true if the scheduled size must be applied at the end, even if it equals the applied size.
	Due bool `json:"due,omitempty"`
	// Transition is true if that size must also override manual scaling.
	Transition bool `json:"transition,omitempty"`
}

func (s settling) inProgress() bool { return !s.Until.IsZero() }

// storedPolicy is the stored form of a [shutdown.Policy].
type storedPolicy struct {
	GracePeriod  metav1.Duration  `json:"gracePeriod,omitzero"`
	WhenIdle     bool             `json:"whenIdle,omitempty"`
	DrainTimeout *metav1.Duration `json:"drainTimeout,omitempty"`
}

func storePolicy(p shutdown.Policy) storedPolicy {
	stored := storedPolicy{GracePeriod: metav1.Duration{Duration: p.GracePeriod}, WhenIdle: p.WhenIdle}
	if p.DrainTimeout != nil {
		stored.DrainTimeout = &metav1.Duration{Duration: *p.DrainTimeout}
	}
	return stored
}

// orLonger returns the longer grace period, and the longer of the drain timeouts that are set. Of two
// equal grace periods, the one that does not end for idle Nodes is longer.
func (p storedPolicy) orLonger(other storedPolicy) storedPolicy {
	winsTie := other.GracePeriod == p.GracePeriod && !other.WhenIdle
	if other.GracePeriod.Duration > p.GracePeriod.Duration || winsTie {
		p.GracePeriod = other.GracePeriod
		p.WhenIdle = other.WhenIdle
	}
	if p.DrainTimeout == nil {
		p.DrainTimeout = other.DrainTimeout
	} else if other.DrainTimeout != nil {
		p.DrainTimeout = &metav1.Duration{Duration: longerTimeout(p.drainTimeout(), other.drainTimeout())}
	}
	return p
}

// drainTimeout returns zero if the drain has no limit.
func (p storedPolicy) drainTimeout() time.Duration {
	return ptr.Deref(p.DrainTimeout, metav1.Duration{}).Duration
}

func longestPolicy(schedules []seenSchedule) (longest storedPolicy) {
	for _, one := range schedules {
		longest = longest.orLonger(one.storedPolicy)
	}
	return longest
}

// HasSchedule reports whether the manager has recorded a schedule on the pool. The name of the variable is empty.
func (s State) HasSchedule(name string) bool {
	_, found := findSchedule(s.seen.Schedules, name)
	return found
}

// Policy returns the longest grace period of the pool's schedules, and the drain timeout of a scale-down to zero.
func (s State) Policy() shutdown.Policy {
	longest := longestPolicy(s.seen.Schedules).orLonger(longestPolicy(s.seen.Gone))
	p := shutdown.Policy{GracePeriod: longest.GracePeriod.Duration, WhenIdle: longest.WhenIdle}
	if longest.DrainTimeout != nil {
		p.DrainTimeout = new(longest.DrainTimeout.Duration)
	}
	return p
}

// schedules returns the entries to store. A superseded schedule still protects Pods, but ends no drain.
func (t Target) schedules() (all []seenSchedule) {
	for _, s := range t.Sources {
		asks := s.size().Max
		if s.IsActive() && s.Inside == nil {
			asks = anyReplicas
		}
		all = append(all, seenSchedule{Name: s.Name, Revision: s.Revision, storedPolicy: storePolicy(s.Policy), Asks: asks})
	}

	for _, s := range t.Superseded {
		s.DrainTimeout = nil
		all = append(all, seenSchedule{Name: s.Name, Revision: s.Revision, storedPolicy: storePolicy(s.Policy), Superseded: true})
	}
	return all
}

// missingFrom returns the candidates whose names are not in the list.
func missingFrom(list, candidates []seenSchedule) []seenSchedule {
	return lists.Filter(candidates, func(one seenSchedule) bool {
		_, found := findSchedule(list, one.Name)
		return !found
	})
}

func findSchedule(all []seenSchedule, name string) (seenSchedule, bool) {
	if i := slices.IndexFunc(all, func(s seenSchedule) bool { return s.Name == name }); i >= 0 {
		return all[i], true
	}
	return seenSchedule{}, false
}
