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

package simulated

import (
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
)

// life is the state of a machine. Its methods compute the next action and its time, without side effects.
type life struct {
	// lookedUp is true once the machine has checked for an existing Node.
	lookedUp bool
	// node is the UID of the registered or adopted Node, or empty.
	node types.UID
	// joined is when the Node was registered.
	joined time.Time
	// deleted is true if the Node was deleted while the machine was running.
	deleted bool
	// forced is the readiness that SetReady requested. If it is nil, readyAfter decides.
	forced *bool
	// shown is the readiness in the Node's status.
	shown bool
	// turned is when shown last changed.
	turned time.Time
	// beat is the time of the last heartbeat.
	beat time.Time
	// leased is true once the Node's Lease has been written.
	leased bool

	// removed is when the machine was removed. collect is the earliest time at which its Node may be deleted.
	removed, collect time.Time
}

// action is what a machine does next.
type action string

const (
	rest     action = "rest"
	seek     action = "seek"
	register action = "register"
	report   action = "report"
)

// next returns the action that is due. If none is due, it returns rest and the time until the next action, which is
// negative if there will be none. start is when the machine was created.
func (l *life) next(now, start time.Time, s *settings) (action, time.Duration) {
	switch {
	case l.deleted:
		return rest, -1
	case l.node == "":
		wait := start.Add(s.joinAfter).Sub(now)
		switch {
		case wait <= 0:
			return register, 0
		case !l.lookedUp:
			return seek, 0
		}
		return rest, wait
	case l.ready(now, s) != l.shown || !l.leased:
		return report, 0
	}
	wait := l.beat.Add(s.heartbeatInterval).Sub(now)
	if wait <= 0 {
		return report, 0
	}
	if turns := l.joined.Add(s.readyAfter).Sub(now); l.forced == nil && !l.shown && turns < wait {
		wait = turns
	}
	return rest, wait
}

// ready reports whether the Node should be Ready at the given time.
func (l *life) ready(now time.Time, s *settings) bool {
	return ptr.Deref(l.forced, !now.Before(l.joined.Add(s.readyAfter)))
}
