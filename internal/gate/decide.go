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

	"k8s.io/apimachinery/pkg/util/intstr"
)

const (
	// DefaultGracePeriod is how long a Node may have no Ready agent before it is tainted. It gives a rolling
	// update time to pull an image and replace the agent. It is kept short, because Pods that are scheduled to
	// a Node without an agent cannot start.
	DefaultGracePeriod = 30 * time.Second
	// RecheckInterval is the requeue delay for a Node whose taint depends on the state of other Nodes.
	RecheckInterval = 10 * time.Second
	// MaxConflictDelay limits the backoff when another controller keeps undoing a NodeGate's writes.
	MaxConflictDelay = 5 * time.Minute

	// startupWindow is how long a Node counts as new or rebooted.
	startupWindow = 30 * time.Second
	// ineligibleDelay is how long the taint stays on a Node that should run no agent. The Node may be waiting
	// for a label, or the DaemonSet may be being recreated.
	ineligibleDelay = 30 * time.Second
	// missingDaemonSetDelay replaces ineligibleDelay if the Node registered with the taint and a DaemonSet has
	// not been installed yet.
	missingDaemonSetDelay = 10 * time.Minute
)

// Policy holds the settings of one gate.
type Policy struct {
	Key         Key
	GracePeriod time.Duration
	// MaxGated is the number or percentage of gated Nodes at which failing agents cause no more taints.
	MaxGated intstr.IntOrString
	// AgentRemovesTaint is true for Aether. Otherwise the gate itself removes the taint, regardless of who
	// added it.
	AgentRemovesTaint bool
	// Since is when a NodeGate first applied to the cluster.
	Since time.Time
}

// AetherPolicy returns the Policy of Aether's guard.
func AetherPolicy(maxGated intstr.IntOrString) Policy {
	return Policy{Key: Aether, GracePeriod: DefaultGracePeriod, MaxGated: maxGated, AgentRemovesTaint: true}
}

// Limit converts MaxGated to a number of Nodes, given the total number. A percentage is rounded up.
func (p Policy) Limit(nodes int) int {
	n, _ := intstr.GetScaledValueFromIntOrPercent(&p.MaxGated, nodes, true) // The flag parser or the CRD has validated the value.
	return n
}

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
	PhaseNotTolerated  Phase = "NotTolerated"
	PhaseNotEligible   Phase = "NotMeant"
	PhaseAgentReady    Phase = "Serving"
	PhaseClusterOutage Phase = "NothingServes"
	PhaseNeverReady    Phase = "NeverServed"
	PhaseColdStart     Phase = "ColdStart"
	PhaseStarting      Phase = "Starting"
	PhaseNodeNotReady  Phase = "NodeNotReady"
	PhaseMissing       Phase = "Missing"
	PhaseLimitReached  Phase = "MaxClosed"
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
	// RequeueAfter is the delay before the Node is evaluated again. Zero means no requeue.
	RequeueAfter time.Duration
	// State is the Node's state to store for the next evaluation.
	State NodeState
}

// Decide determines whether to add or remove a Node's startup taint. The first matching case wins.
func Decide(in Input) Decision {
	agents := in.eligibleAgents()
	var d Decision
	d.State, d.WaitingFor = in.nextState(agents)
	remaining := in.graceEnd(d.State).Sub(in.Now)
	// A held Node has never been open to Pods, so it counts as new regardless of its age.
	heldAndNew := in.Held && !d.State.Startup.tainted
	switch {
	case in.NotTolerated:
		d.Phase = PhaseNotTolerated
	case !d.State.Eligible:
		d.Phase = PhaseNotEligible
	case d.State.AgentReady:
		d.Phase = PhaseAgentReady
	case in.ClusterOutage:
		d.Phase, d.RequeueAfter = PhaseClusterOutage, RecheckInterval
	case !d.State.EverReady && !in.Held && in.Predates(agents):
		// The Node was in use before the gate or the agent was installed. Do not taint it until it has had a Ready
		// agent, so that an installation cannot take a working Node out of service.
		d.Phase, d.RequeueAfter = PhaseNeverReady, max(remaining, 0)
	case in.ColdStart:
		d.Phase, d.RequeueAfter = PhaseColdStart, RecheckInterval
	case heldAndNew || d.State.Startup.NeedsTaint(in.Now):
		d.Phase, d.AddReason = PhaseStarting, d.State.Startup.Reason
	case !slices.ContainsFunc(agents, Agent.IsDown): // A Ready status predates the last boot, or is too recent.
		d.Phase = PhaseStarting
	case HasNotReadyTaint(in.Node):
		d.Phase = PhaseNodeNotReady
	case remaining > 0:
		d.Phase, d.RequeueAfter = PhaseMissing, remaining
	case in.Counts.GatedNodes >= in.Limit(in.Counts.Nodes):
		d.Phase, d.RequeueAfter = PhaseLimitReached, RecheckInterval
	default:
		d.Phase, d.AddReason = PhaseMissing, ReasonAgentMissing
	}
	if in.Key.Tainted(in.Node) {
		d.AddReason = ""
		d.Remove, d.RequeueAfter = in.decideRemoval(d)
		return d
	}
	if d.AddReason == "" {
		d.RequeueAfter = Sooner(d.RequeueAfter, d.untilAgentCounts(in.Now))
	}
	exempt := slices.Contains([]Phase{PhaseNotTolerated, PhaseClusterOutage, PhaseNeverReady, PhaseLimitReached}, d.Phase)
	if exempt && !d.State.MissingSince.IsZero() {
		if remaining > 0 {
			d.RequeueAfter = Sooner(d.RequeueAfter, remaining)
		} else {
			d.State.HeldOpenBy, d.State.EventEmitted = d.Phase, in.State.EventEmitted
		}
	}
	return d
}

// decideRemoval determines whether to remove the taint from a gated Node, or when to evaluate it again.
func (in Input) decideRemoval(d Decision) (remove bool, requeueAfter time.Duration) {
	own := in.Key.TaintedByGate(in.Node)
	switch {
	case in.AgentRemovesTaint && (d.Phase != PhaseNotEligible || !own):
		// The guard removes only its own taint, and only if no agent will. If another controller added the taint,
		// that controller would probably add it back.
		return false, 0
	case d.Phase == PhaseNotEligible:
		delay := ineligibleDelay
		if !own && in.DaemonSetMissing {
			delay = missingDaemonSetDelay
		}
		remaining := max(d.State.IneligibleSince.Add(delay).Sub(in.Now), 0)
		return remaining == 0, remaining
	case d.Phase == PhaseNotTolerated, d.Phase == PhaseAgentReady, d.Phase == PhaseClusterOutage:
		return true, 0
	default:
		return false, Sooner(RecheckInterval, d.untilAgentCounts(in.Now))
	}
}

// graceEnd returns when the grace period of a Node without a Ready agent ends. Some agents remove the taint
// before their Pod is Ready. That restarts the grace period, and each further removal doubles it.
func (in Input) graceEnd(s NodeState) time.Time {
	if in.AgentRemovesTaint || s.removals == 0 {
		return s.MissingSince.Add(in.GracePeriod)
	}
	return maxTime(s.MissingSince, s.removedAt).Add(max(in.GracePeriod, ConflictDelay(in.GracePeriod, s.removals)))
}

// ConflictDelay returns initial for the first conflict. It doubles with each further conflict, up to
// MaxConflictDelay.
func ConflictDelay(initial time.Duration, conflicts int) time.Duration {
	for ; conflicts > 1 && initial < MaxConflictDelay; conflicts-- {
		initial *= 2
	}
	return min(initial, MaxConflictDelay)
}

// untilAgentCounts returns the time until the next Ready Pod starts to count, or zero if there is no such Pod.
func (d Decision) untilAgentCounts(now time.Time) (delay time.Duration) {
	for _, agent := range d.WaitingFor {
		for _, pod := range agent.Pods {
			if pod.Ready {
				delay = Sooner(delay, d.State.Startup.untilCounts(agent, pod, now))
			}
		}
	}
	return delay
}

// Sooner returns the shorter of two requeue delays, where zero means no requeue.
func Sooner(a, b time.Duration) time.Duration {
	if a == 0 || b == 0 {
		return a + b
	}
	return min(a, b)
}
