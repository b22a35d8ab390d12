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

package gate

import (
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

// wait is what a NodeGate tracks about a Node during one boot. The zero value describes a Node that has just started.
type wait struct {
	// finished is true once the Node has been ready in this boot, or has had nothing to wait for.
	finished bool
	// expired is true from the release at the deadline until the Node is ready.
	expired bool
	// unobserved is true if the Node started before the manager watched it. restored is true if the Node had a
	// record at that time.
	unobserved, restored bool
	// since is the time from which the deadline counts, or zero if it does not count. pausedAt is set while
	// the Node is unreachable. When the Node returns, since moves forward by the length of the pause.
	since, pausedAt time.Time
	// firstHeartbeat is the kubelet's time when it reported a reboot. Older conditions of the Node and its Pods are outdated.
	firstHeartbeat time.Time
	// BlockedPods names the Pods that the taint kept from being scheduled when the deadline passed.
	BlockedPods string
}

// Waited returns how much of its deadline the Node has used.
func (w wait) Waited(now time.Time) time.Duration {
	switch {
	case w.since.IsZero():
		return 0
	case w.pausedAt.IsZero():
		return now.Sub(w.since)
	default:
		return w.pausedAt.Sub(w.since)
	}
}

// trackWait updates whether the Node is starting, and the progress of its deadline, at which a NodeGate releases it
// without Ready agents. Unless the user has set a timeout, the deadline only serves to end a deadlock: an agent
// depends on another Pod, such as its operator, and the taint keeps that Pod off every Node.
func (in Input) trackWait(s *NodeState, agents []Agent) {
	// Remember which requirements the Node has met, so that adding one does not taint a working Node.
	lacksReadyWith := s.EverReady && s.readyWith == ""
	if s.AgentReady || lacksReadyWith {
		s.readyWith = in.Requirements
	}

	// Count the gate itself and each of its DaemonSets. hasBecomeTargeted looks for an increase.
	s.targetedBy = 0
	if s.Eligible {
		s.targetedBy = 1 + len(agents)
	}

	w := &s.Startup.wait
	if s.AgentReady {
		*w = wait{finished: true}
		return
	}

	startedRecently := in.Now.Before(s.Startup.At.Add(in.Deadline()))
	if !s.Eligible || in.NotTolerated {
		// The gate does not hold this Node, so its deadline is discarded.
		mayStillBeStarting := s.Eligible && startedRecently
		*w = wait{finished: w.finished || !mayStillBeStarting, firstHeartbeat: w.firstHeartbeat}
		return
	}

	// Without an earlier evaluation or a record, only the ages of the start and the taint show how far the Node is.
	hasNoHistory := !in.State.evaluated && !w.restored
	switch {
	case hasNoHistory:
		w.finished = !startedRecently
	case startedRecently && in.hasBecomeTargeted(*s):
		w.finished = false // A label that arrives soon after the start is a part of the start.
	}

	if hasNoHistory && !s.GatedSince.IsZero() {
		w.since = instants.Latest(s.Startup.At, s.GatedSince)
	}

	dependsOnPeers := in.Timeout == 0
	if dependsOnPeers && in.PeerReady {
		// Whatever the agent needs can run on the peer, so there is no deadlock. The clock is reset instead of paused,
		// so that short outages of the peers do not add up.
		w.since = time.Time{}
		w.pausedAt = time.Time{}
		return
	}

	w.runClock(in.Now, IsUnreachable(in.Node))
	if dependsOnPeers && in.PeersUnknown {
		return // A ready peer may still be found, so the deadline must not expire yet.
	}

	overdue := w.pausedAt.IsZero() && w.Waited(in.Now) >= in.Deadline()
	w.expired = w.expired || overdue
}

// hasBecomeTargeted reports whether the gate, or one more of its DaemonSets, has begun to apply to the Node since the
// previous evaluation. A requirement that the gate itself has gained does not count.
func (in Input) hasBecomeTargeted(s NodeState) bool {
	if !in.State.evaluated && s.EverReady {
		return false // The Node's record does not say what applied to it when it was ready.
	}
	return s.targetedBy > in.State.targetedBy && !in.hasNewRequirement(s)
}

// runClock starts, pauses or resumes the deadline. The length of a pause does not count as waiting.
func (w *wait) runClock(now time.Time, paused bool) {
	if w.since.IsZero() || w.since.After(now) {
		w.since = now
	}
	switch {
	case paused && w.pausedAt.IsZero():
		w.pausedAt = now
	case !paused && !w.pausedAt.IsZero():
		w.since = now.Add(-w.Waited(now))
		w.pausedAt = time.Time{}
	}
}

// untilDeadline returns when to check a Node's deadline again, or zero if it is not running.
func (in Input) untilDeadline(s Startup) time.Duration {
	clockRuns := !s.since.IsZero() && s.pausedAt.IsZero()
	if !clockRuns || s.expired {
		return 0
	}
	return max(in.Deadline()-s.Waited(in.Now), 0)
}

// hasNewRequirement reports whether the gate has gained a DaemonSet or condition since the Node was last ready.
func (in Input) hasNewRequirement(s NodeState) bool {
	return s.readyWith != "" && !in.Requirements.isSubsetOf(s.readyWith)
}
