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

package guard

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

const (
	// grace is how long a Node may be without a Ready agent. Within it a routine roll replaces
	// a Pod, image and all, and so never taints. It is no longer than that, because Pods that
	// are bound to the Node meanwhile cannot start there.
	gracePeriod = 30 * time.Second
	// recheck is after how long a Node is decided about again that is held open for the sake of
	// others.
	recheckInterval = 10 * time.Second
	// patience is how long a standby leaves the taint of a boot to the leader, which adds
	// it within milliseconds. The leader may have been on the very node that went down,
	// and its lease outlives it by far.
	standbyDelay = 900 * time.Millisecond // The taint is there within a second.
)

// reason is why a Node is closed; it labels the metric.
type reason string

const (
	reasonNewNode      reason = "NewNode"
	reasonReboot       reason = "Reboot"
	reasonAgentMissing reason = "AgentMissing"
)

// state is how a Node does. Where it stays open though its agent is missing, that labels the metric.
type phase string

const (
	phaseNotEligible   phase = "NotMeant"
	phaseAgentReady    phase = "Serving"
	phaseNothingServes phase = "NothingServes"
	phaseNeverServed   phase = "NeverServed"
	phaseStarting      phase = "Starting"
	phaseNodeNotReady  phase = "NodeNotReady"
	phaseMissing       phase = "Missing"
	phaseMaxClosed     phase = "MaxClosed"
)

// decision is what follows from facts.
type decision struct {
	phase phase
	// add is why the startup taint is to be added now; empty: it is not.
	addReason reason
	// open says whether that which the guard has added is to be withdrawn now.
	remove bool
	// why says to people why it is, or is not though the agent is missing, and since when.
	message string
	// wait is after what time to decide again; zero: nothing happens by itself.
	requeueAfter time.Duration
	// seen is what to remember.
	state nodeState
}

// decide goes by the first of its rows that fits. Where an agent is meant to be nothing here opens a
// Node: the agent does.
func decide(in decisionInput) decision {
	agents := in.agentPods()
	d := decision{state: in.nextState(agents)}
	remaining := d.state.missingSince.Add(gracePeriod).Sub(in.now)
	switch {
	case !d.state.eligible:
		d.phase = phaseNotEligible
	case d.state.agentReady:
		d.phase = phaseAgentReady
	case in.clusterOutage:
		d.phase, d.requeueAfter = phaseNothingServes, recheckInterval
	case !d.state.everReady && in.node.CreationTimestamp.Before(&in.daemonSet.CreationTimestamp):
		// It had Pods before it was to have an agent.
		d.phase, d.requeueAfter = phaseNeverServed, max(remaining, 0)
	case d.state.startup.needsTaint(in.now):
		d.phase, d.addReason = phaseStarting, d.state.startup.reason
	case slices.ContainsFunc(agents, gate.Serves): // On paper.
		d.phase, d.requeueAfter = phaseStarting, d.state.startup.at.Add(gracePeriod).Sub(in.now)
	case hasNotReadyTaint(in.node):
		d.phase = phaseNodeNotReady
	case remaining > 0:
		d.phase, d.requeueAfter = phaseMissing, remaining
	case in.limitMessage() != "":
		d.phase, d.requeueAfter = phaseMaxClosed, recheckInterval
	default:
		d.phase, d.addReason = phaseMissing, reasonAgentMissing
	}
	if gate.Tainted(in.node) {
		d.addReason, d.requeueAfter = "", 0
		// Whoever else has closed a Node that is to have no agent has a reason, and would do it again.
		if d.phase == phaseNotEligible && gate.Added(in.node) {
			d.requeueAfter = max(d.state.ineligibleSince.Add(gracePeriod).Sub(in.now), 0)
			d.remove = d.requeueAfter == 0
			d.message = "Pods may come to the Node: no agent has been meant for it since " + formatTime(d.state.ineligibleSince)
		}
		return d
	}
	if cause := in.heldOpenCause(d.phase); cause != "" && !d.state.missingSince.IsZero() && remaining <= 0 {
		d.state.heldOpenBy, d.state.eventEmitted = d.phase, in.state.eventEmitted
		d.message = fmt.Sprintf("%s. The Node stays open to Pods, as %s. %s", missingAgentMessage(d.state.missingSince, agents), cause, heldOpenRemedy)
	}
	switch d.addReason {
	case reasonNewNode:
		d.message = "The Node is new, seen at " + formatTime(d.state.startup.at)
	case reasonReboot:
		d.message = "The Node has rebooted, seen at " + formatTime(d.state.startup.at)
	case reasonAgentMissing:
		d.message = missingAgentMessage(d.state.missingSince, agents)
	}
	return d
}

// heldOpen says why a Node stays open in a state in which its agent may be missing for long.
func (in decisionInput) heldOpenCause(s phase) string {
	switch s {
	case phaseNothingServes:
		return "no agent serves on any Node"
	case phaseNeverServed:
		return "none has ever served there"
	case phaseMaxClosed:
		return in.limitMessage()
	default:
		return ""
	}
}

// leftToLeader is for how long a standby leaves the taint to the leader. That of a missing agent
// it never adds: two that count would close more than one that does. Nor does it open a Node.
func (d decision) standbyWait(now time.Time) time.Duration {
	if d.addReason == reasonAgentMissing || d.remove {
		return recheckInterval
	}
	return d.state.startup.at.Add(standbyDelay).Sub(now)
}

// remedy is for an agent that is missing where others may be as well.
const heldOpenRemedy = "`kubectl -n " + agent.Namespace + " describe pods` and the agents' logs name the cause; " +
	"where many fail it is a common one, such as their image, a setting or the CNI configuration"

// lacking says since when no agent has served, and what is wrong with those that there are.
func missingAgentMessage(since time.Time, agents []*corev1.Pod) string {
	return fmt.Sprintf("No agent has been Ready since %s: %s", formatTime(since), describeUnreadyPods(agents))
}

func formatTime(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// describe says what is wrong with agents none of which serves.
func describeUnreadyPods(agents []*corev1.Pod) string {
	if len(agents) == 0 {
		return "no Pod of the DaemonSet is on the Node"
	}
	var texts []string
	for _, pod := range agents {
		if pod.DeletionTimestamp.IsZero() {
			texts = append(texts, fmt.Sprintf("Pod %s is not Ready", pod.Name))
		} else {
			texts = append(texts, fmt.Sprintf("Pod %s is being deleted", pod.Name))
		}
	}
	return strings.Join(texts, ", ")
}
