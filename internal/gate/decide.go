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
	"slices"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
)

const (
	// DefaultGracePeriod is how long a Node may have no Ready agent before it is tainted. It gives a rolling
	// update time to pull an image and replace the agent. It is kept short, because Pods that are scheduled to
	// a Node without an agent cannot start.
	DefaultGracePeriod = 30 * time.Second
	// RecheckInterval is the requeue delay for a Node whose taint depends on the state of other Nodes.
	RecheckInterval = 10 * time.Second
	// MaxConflictDelay limits the backoff when another controller keeps undoing the manager's change of a taint.
	MaxConflictDelay = 5 * time.Minute
	// MinConflictDelay is the start of that backoff.
	MinConflictDelay = time.Second
	// ConflictThreshold is the number of repeated changes at which the conflict is reported.
	ConflictThreshold = 3
	// ConflictMemory is the time without a repeated change after which the conflict is forgotten.
	ConflictMemory = 2 * MaxConflictDelay

	// startupWindow is how long a Ready status from before a boot is ignored, and how long the guard treats a Node
	// as new or rebooted.
	startupWindow = 30 * time.Second
	// ineligibleDelay is how long the taint stays on a Node that should run no agent. The Node may be waiting
	// for a label, or the DaemonSet may be being recreated.
	ineligibleDelay = 30 * time.Second
	// missingDaemonSetDelay replaces ineligibleDelay if the Node registered with the taint and a DaemonSet has
	// not been installed yet.
	missingDaemonSetDelay = 10 * time.Minute
)

// Reason is the cause for tainting a Node.
type Reason string

// The values of Reason are metric labels.
const (
	ReasonNewNode      Reason = "NewNode"
	ReasonReboot       Reason = "Reboot"
	ReasonAgentMissing Reason = "AgentMissing"
)

// Reasons lists all values of Reason.
var Reasons = []Reason{ReasonNewNode, ReasonReboot, ReasonAgentMissing}

// Phase identifies the rule of [Decide] that applies to a Node.
type Phase string

// Some values of Phase are labels of the metric aether_guard_held_open_nodes.
const (
	PhaseNotTolerated Phase = "NotTolerated"
	PhaseNotEligible  Phase = "NotMeant"
	PhaseAgentReady   Phase = "Serving"
	PhaseExpired      Phase = "Expired"
	PhaseNeverReady   Phase = "NeverServed"
	PhaseGivingWay    Phase = "GivingWay"
	PhaseStarting     Phase = "Starting"
	PhaseNodeNotReady Phase = "NodeNotReady"
	PhaseMissing      Phase = "Missing"
	PhaseLimitReached Phase = "MaxClosed"
)

// Decision is the result of evaluating one Node.
type Decision struct {
	Phase Phase
	// AddReason is the reason to add the startup taint now. It is empty if no taint should be added.
	AddReason Reason
	// Remove is true if the startup taint should be removed now.
	Remove bool
	// WaitingFor lists the agents that should run on the Node but do not count as Ready.
	WaitingFor []Agent
	// UnmetConditions lists the required Node conditions that do not match or are left over from an earlier boot.
	UnmetConditions []v1alpha1.NodeGateCondition
	// Untargeted is true if the gate selects the Node, but none of its DaemonSets does.
	Untargeted bool
	// down is true if something is known not to work, as opposed to having a status that does not count yet.
	down bool
	// RequeueAfter is the delay before the Node is evaluated again. Zero means no requeue.
	RequeueAfter time.Duration
	// State is the Node's state to store for the next evaluation.
	State NodeState
}

// Decide determines whether to add or remove a Node's startup taint. The caller writes the taint, and stores the
// returned state for the next call.
//
// Only a NodeGate has a deadline.
func Decide(in Input) Decision {
	agents := in.eligibleAgents()
	d := in.collectEvidence(agents)
	if !in.IsAetherGuard {
		in.trackWait(&d.State, agents)
	}

	graceLeft := in.graceEnd(d.State).Sub(in.Now)
	in.choosePhase(&d, agents, graceLeft)

	if in.Key.Tainted(in.Node) {
		d.AddReason = ""
		d.Remove, d.RequeueAfter = in.decideRemoval(d)
		d.State.removing = d.Remove
		return d
	}

	if d.AddReason == "" {
		d.RequeueAfter = Sooner(d.RequeueAfter, in.untilNextChange(d))
	}
	in.markHeldOpen(&d, graceLeft)
	return d
}

// choosePhase sets the phase of the first matching case. It sets AddReason and RequeueAfter as for an untainted Node,
// and Decide replaces them for a tainted one. graceLeft is the time until the grace period ends.
func (in Input) choosePhase(d *Decision, agents []Agent, graceLeft time.Duration) {
	switch {
	case in.NotTolerated:
		// The taint would block a Pod that is needed to remove it: an agent, another gate's agent or the manager.
		d.Phase = PhaseNotTolerated
	case !d.State.Eligible: // The gate does not apply to the Node.
		d.Phase = PhaseNotEligible
	case d.State.AgentReady:
		d.Phase = PhaseAgentReady
	case d.State.Startup.expired: // A NodeGate's deadline has passed, and the Node has not been ready since.
		d.Phase = PhaseExpired
	case !in.Held && in.wasInUseBeforeRequirement(d.State, agents):
		// The Node was in use before the gate, an agent or a required condition was added, and has not passed since.
		// Do not taint it, so that such an addition cannot take a working Node out of service. A Node that
		// still has the pending taint has not been in use.
		d.Phase = PhaseNeverReady
		d.RequeueAfter = max(graceLeft, 0)
	case in.GivesWay: // The taint would block a Pod that the Node needs to start.
		d.Phase = PhaseGivingWay
	case in.needsStartupTaint(*d):
		d.Phase = PhaseStarting
		d.AddReason = d.State.Startup.Reason
	case !d.down: // A Ready status predates the last boot, or is too recent.
		d.Phase = PhaseStarting
	case HasNotReadyTaint(in.Node):
		// The taint of Kubernetes already keeps Pods off the Node.
		d.Phase = PhaseNodeNotReady
	case graceLeft > 0:
		d.Phase = PhaseMissing
		d.RequeueAfter = graceLeft
	case in.Counts.GatedNodes >= in.Limit(in.Counts.Nodes):
		d.Phase = PhaseLimitReached
		d.RequeueAfter = RecheckInterval
	default: // The grace period has ended, and the limit allows another gated Node.
		d.Phase = PhaseMissing
		d.AddReason = ReasonAgentMissing
	}
}

// markHeldOpen records why an untainted Node accepts Pods although it lacks an agent or a condition. The guard and
// NodeGates report that in an Event. EventEmitted is carried over, so that they do not repeat it.
func (in Input) markHeldOpen(d *Decision, graceLeft time.Duration) {
	// A Node that was released at its deadline accepts Pods without an agent, unless it is unreachable.
	if d.Phase == PhaseExpired && !IsUnreachable(in.Node) {
		d.State.HeldOpenBy = d.Phase
		d.State.EventEmitted = in.State.EventEmitted
	}

	// In these phases, a Node whose agent is missing stays untainted. It counts as held open after its grace period.
	exempt := slices.Contains([]Phase{PhaseNotTolerated, PhaseNeverReady, PhaseLimitReached}, d.Phase)
	if exempt && !d.State.MissingSince.IsZero() {
		if graceLeft > 0 {
			d.RequeueAfter = Sooner(d.RequeueAfter, graceLeft)
		} else {
			d.State.HeldOpenBy = d.Phase
			d.State.EventEmitted = in.State.EventEmitted
		}
	}
}

// wasInUseBeforeRequirement reports whether the Node ran before the gate or one of its requirements was added, and has not
// been ready since.
func (in Input) wasInUseBeforeRequirement(s NodeState, agents []Agent) bool {
	if !s.EverReady && in.Predates(agents) {
		return true
	}
	return s.Startup.finished && in.hasNewRequirement(s)
}

// needsStartupTaint reports whether the Node is still starting after it joined or rebooted, and so must have the
// taint regardless of the grace period and MaxGated.
func (in Input) needsStartupTaint(d Decision) bool {
	startup := d.State.Startup
	switch {
	case in.IsAetherGuard:
		return startup.NeedsTaint(in.Now) // Aether's guard taints once per start, and only within startupWindow.
	case d.State.removals > 0:
		return false // Someone else has removed the taint, so the grace period applies.
	case in.Held:
		return true // The pending taint has kept Pods off the Node since it registered.
	case startup.finished:
		return false // The start is over, so a failure gets the grace period.
	default:
		// A start that nobody observed may have ended long ago, so a Ready status of unknown age is no reason to take
		// the Node out of service.
		return d.down || !startup.unobserved
	}
}

// decideRemoval determines whether to remove the taint from a gated Node, or when to evaluate it again.
func (in Input) decideRemoval(d Decision) (remove bool, requeueAfter time.Duration) {
	addedByGate := in.Key.TaintedByGate(in.Node)
	guardMayRemove := addedByGate && (d.Phase == PhaseNotEligible || d.Phase == PhaseGivingWay)
	if in.IsAetherGuard && !guardMayRemove {
		// The guard removes only its own taint, and only if no agent will. If another controller added the taint,
		// that controller would probably add it back.
		return false, 0
	}

	switch d.Phase {
	case PhaseNotEligible:
		// The Node may soon need an agent after all: a label may arrive, or the DaemonSet may be recreated. A Node that
		// registered with the taint waits longer for a DaemonSet that has yet to be installed.
		delay := ineligibleDelay
		awaitsInstallation := !addedByGate && in.DaemonSetMissing
		if awaitsInstallation && in.Exclusion(in.Node) == "" {
			delay = missingDaemonSetDelay
		}
		remaining := max(d.State.IneligibleSince.Add(delay).Sub(in.Now), 0)
		return remaining == 0, remaining
	case PhaseNotTolerated, PhaseAgentReady, PhaseExpired:
		return true, 0
	case PhaseGivingWay:
		if addedByGate { // A taint with which the Node has registered stays.
			return true, 0
		}
		fallthrough
	default: // The taint stays, even in a phase that would not have added it.
		return false, Sooner(RecheckInterval, in.untilNextChange(d))
	}
}

// graceEnd returns when the grace period of a Node without a Ready agent ends. Some agents remove the taint
// before their Pod is Ready. That restarts the grace period, and each further removal doubles it.
func (in Input) graceEnd(s NodeState) time.Time {
	if in.IsAetherGuard || s.removals == 0 {
		return s.MissingSince.Add(in.GracePeriod)
	}

	start := instants.Latest(s.MissingSince, s.removedAt)
	period := max(in.GracePeriod, ConflictDelay(in.GracePeriod, s.removals))
	return start.Add(period)
}

// ConflictDelay returns initial for the first conflict. It doubles with each further conflict, up to
// MaxConflictDelay.
func ConflictDelay(initial time.Duration, conflicts int) time.Duration {
	delay := initial
	for n := 1; n < conflicts && delay < MaxConflictDelay; n++ {
		delay *= 2
	}
	return min(delay, MaxConflictDelay)
}

// untilNextChange returns the time until the deadline passes or a Ready Pod starts to count, or zero if neither
// will happen.
func (in Input) untilNextChange(d Decision) (delay time.Duration) {
	delay = in.untilDeadline(d.State.Startup)
	for _, agent := range d.WaitingFor {
		for _, pod := range agent.Pods {
			if pod.Ready {
				delay = Sooner(delay, d.State.Startup.untilPodCounts(agent, pod, in.Now))
			}
		}
	}
	return delay
}

// Sooner returns the shorter of two requeue delays, where zero means no requeue.
func Sooner(a, b time.Duration) time.Duration {
	if a == 0 {
		return b
	}
	if b == 0 {
		return a
	}
	return min(a, b)
}
