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

package pool

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
)

// seen is the value of [SchedulesAnnotation]: what the manager knew about the schedules at its last write.
// Comparing it with the current schedules tells an edit from a transition or an override, even after a restart.
type seen struct {
	Schedules []seenSchedule `json:"schedules,omitempty"`
	Overrides []seenOverride `json:"overrides,omitempty"`
	// Next and Precedence describe the settled schedules.
	Precedence precedence     `json:"precedence,omitempty"`
	Next       nextTransition `json:"next,omitzero"`
	// Settling is set from a change to the schedules until they have settled.
	Settling settling `json:"settling,omitzero"`
	// Removed is the policy of deleted and disabled schedules. It applies to the scale-down that their removal causes.
	Removed storedPolicy `json:"removed,omitzero"`
	// Own is true if the applied size includes the pool's own size.
	Own bool `json:"own,omitempty"`
	// RaisedTo is the size up to which the replicas come from a schedule without an outside size.
	RaisedTo int32 `json:"raisedTo,omitempty"`
}

func (s seen) exists() bool { return len(s.Schedules) > 0 || s.Settling.inProgress() }

type seenSchedule struct {
	// Name is empty for the variable.
	Name     string `json:"name,omitempty"`
	Revision string `json:"revision,omitempty"`
	storedPolicy
}

// seenOverride identifies a ScheduleOverride by its content, which survives a restore.
type seenOverride struct {
	ID      string `json:"id"`
	Started bool   `json:"started,omitempty"`
	// Until is a Unix time.
	Until int64 `json:"until"`
}

type nextTransition struct {
	At  metav1.Time `json:"at"`
	Min int32       `json:"min,omitempty"`
	Max int32       `json:"max,omitempty"`
	Own bool        `json:"own,omitempty"`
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

// orLonger returns the longer grace period and the longer drain timeout, of which 0s is the longest. Of two
// equal grace periods, the one that does not end for idle Nodes is longer.
func (p storedPolicy) orLonger(other storedPolicy) storedPolicy {
	if other.GracePeriod.Duration > p.GracePeriod.Duration || other.GracePeriod == p.GracePeriod && !other.WhenIdle {
		p.GracePeriod, p.WhenIdle = other.GracePeriod, other.WhenIdle
	}
	if a, b := p.DrainTimeout, other.DrainTimeout; a == nil || b != nil && a.Duration != 0 && (b.Duration == 0 || b.Duration > a.Duration) {
		p.DrainTimeout = b
	}
	return p
}

// Policy returns the longest grace period and drain timeout of the pool's schedules.
func (s State) Policy() shutdown.Policy {
	longest := s.seen.Removed
	for _, one := range s.seen.Schedules {
		longest = longest.orLonger(one.storedPolicy)
	}
	p := shutdown.Policy{GracePeriod: longest.GracePeriod.Duration, WhenIdle: longest.WhenIdle}
	if longest.DrainTimeout != nil {
		p.DrainTimeout = new(longest.DrainTimeout.Duration)
	}
	return p
}

// schedules returns the entries to store. A superseded schedule still protects Pods, but ends no drain.
func (t Target) schedules() (all []seenSchedule) {
	for i, s := range slices.Concat(t.Sources, t.Superseded) {
		if i >= len(t.Sources) {
			s.DrainTimeout = nil
		}
		all = append(all, seenSchedule{s.Name, s.Revision, storePolicy(s.Policy)})
	}
	return all
}

func findSchedule(all []seenSchedule, name string) (seenSchedule, bool) {
	if i := slices.IndexFunc(all, func(s seenSchedule) bool { return s.Name == name }); i >= 0 {
		return all[i], true
	}
	return seenSchedule{}, false
}
